// Building blocks of the default templates. All functions return the text of a template.

import { acknowledgedByAnnotation, escalationAnnotations } from '../../../model/marks.ts'

/** Defines a template: `{{ define … }}`. */
export function define(name: string, body: string): string {
  return `{{ define "${name}" }}${body}{{ end }}\n`
}

/**
 * Defines a default text, which `message_style: readable` replaces by one of Tocsin's templates.
 * @param readable that template: `text` for a field beside a title, and `message` for one that must include the title
 */
export function defineText(name: string, readable: 'title' | 'text' | 'message' | 'mail', body: string): string {
  return define(name, `{{ if .IsReadable }}${call(`tocsin.${readable}`)}{{ else }}${body}{{ end }}`)
}

/** Defines a template with the same content as another one. */
export function alias(name: string, of: string): string {
  return define(name, call(of))
}

/**
 * Includes another template.
 * @param data the data of the included template, by default that of the including template
 */
export function call(name: string, data = '.'): string {
  return `{{ template "${name}" ${data} }}`
}

/** The values of the common annotations in one line. A bare name would say nothing there. */
export const commonAnnotations = `{{ (.CommonAnnotations.Remove (stringSlice "${acknowledgedByAnnotation}" "${escalationAnnotations.isUnreached}")).Values | join " " }}\n`

/**
 * Prints `from on-call after 15m` or `from on-call by day-shift` between two texts if the notification is an
 * escalation with a firing alert, and otherwise nothing.
 */
export function escalated(before: string, after: string): string {
  const cause = `{{ with .${escalationAnnotations.by} }} by {{ . }}{{ else }}{{ with .${escalationAnnotations.after} }} after {{ . }}{{ end }}{{ end }}`
  const text = `${before}from {{ .${escalationAnnotations.from} }}${cause}${after}`
  return `{{ with .CommonAnnotations }}{{ if and .${escalationAnnotations.from} (eq $.Status "firing") }}${text}{{ end }}{{ end }}`
}

/**
 * Prints a text in which `.` is the link to acknowledge, if there is one. It comes before the alerts, so that no limit
 * cuts it off.
 */
export function withAcknowledgeLink(text: string): string {
  return `{{ with .AcknowledgeURL }}${text}{{ end }}`
}

/**
 * Prints `Acknowledged by day-shift until 04:22: the note` between two texts if any of the alerts is acknowledged, and
 * otherwise nothing.
 */
export function acknowledgedBy(before: string, after: string, { isBrief = false } = {}): string {
  const details = isBrief
    ? ''
    : '{{ with .AcknowledgedUntil }} until {{ . }}{{ end }}{{ with .AcknowledgedNote }}: {{ . }}{{ end }}'
  return `{{ if .AcknowledgedBy }}${before}Acknowledged by {{ .AcknowledgedBy }}${details}${after}{{ end }}`
}

/** The link as plain text, which phones make clickable, and who has acknowledged. */
export const acknowledgeLines = withAcknowledgeLink('Acknowledge: {{ . }}\n') + acknowledgedBy('', '\n')

interface Section {
  readonly data: string
  readonly heading: string
}

const sections: readonly Section[] = [
  { data: '.Alerts.Firing', heading: 'Alerts Firing:\n' },
  { data: '.Alerts.Resolved', heading: 'Alerts Resolved:\n' },
]

/** Lists the firing alerts and then the resolved alerts, separated by empty lines. */
export function spacedSections(): string {
  const texts = sections.map(({ data, heading }) => {
    return `{{ with ${data} }}\n${heading}${call('__text_alert_list')}\n{{ end }}\n`
  })
  return texts.join('')
}

/** Lists the firing alerts and then the resolved alerts, in Markdown. */
export function markdownSections(): string {
  const texts = sections.map(({ data, heading }) => {
    return `{{ with ${data} }}\n# ${heading}${call('__text_alert_list_markdown')}\n{{ end }}\n`
  })
  return `\n${texts.join('')}`
}

/** Lists the firing alerts and then the resolved alerts, separated by a single line break. */
export function denseSections(): string {
  const texts = sections.map(({ data, heading }) => {
    return `{{ with ${data} }}${heading}${call('__text_alert_list')}{{ end }}`
  })
  return texts.join('\n')
}
