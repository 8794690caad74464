// Building blocks of the default templates. All functions return the text of a template.

/** Defines a template: `{{ define … }}`. */
export function define(name: string, body: string): string {
  return `{{ define "${name}" }}${body}{{ end }}\n`
}

/** Defines a template with the same content as another one. */
export function alias(name: string, of: string): string {
  return define(name, call(of))
}

/** Includes another template. @param data the data of the included template, by default that of the including template */
export function call(name: string, data = '.'): string {
  return `{{ template "${name}" ${data} }}`
}

/** The values of the common annotations in one line. */
export const commonAnnotations = '{{ .CommonAnnotations.Values | join " " }}\n'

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
