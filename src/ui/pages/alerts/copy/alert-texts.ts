// Converts the alerts in the list to texts for other programs: chats, tickets, spreadsheets and scripts. The functions
// are pure.

import { t } from '@lingui/core/macro'
import type { WireAlert } from '../../../../api/v2/schema.ts'
import { formatCsv } from '../../../../model/csv.ts'
import type { Instant } from '../../../../model/time/instant.ts'
import { compareAlerts } from '../../../alerts/alert-comparison.ts'
import { formatAge } from '../../../components/time/format-time.ts'
import { type Label, labelOf, summaryOf } from '../../../filter/labels.ts'
import { severityNames } from '../../../i18n/terms.ts'
import { type DisplayGroup, titleLabels } from '../view-model/grouping.ts'

/** Returns a list in Markdown, with a paragraph for each group. */
export function toMarkdown(groups: readonly DisplayGroup[], now: Instant): string {
  return toList(groups, { now, escapeText: escapeMarkdown, emphasis: '**' })
}

/** Returns the same list without markup, for a chat. */
export function toPlainText(groups: readonly DisplayGroup[], now: Instant): string {
  return toList(groups, { now, escapeText: (text) => text, emphasis: '' })
}

interface ListFormat {
  readonly now: Instant
  readonly escapeText: (text: string) => string
  readonly emphasis: string
}

function toList(groups: readonly DisplayGroup[], { now, escapeText, emphasis }: ListFormat): string {
  const inOneLine = (text: string): string => escapeText(text.replace(/\s+/g, ' '))
  return groups
    .map((group) => {
      const comparison = compareAlerts(
        group.entries.map(({ alert }) => alert),
        { title: group.title, isPartial: group.more > 0, lineLength: 160 },
      )
      const others = comparison.sharedOthers.map(({ name, value }): Label => [name, value])
      const title = [...titleLabels(group.title), ...comparison.sharedLabels, ...others].map(labelText)
      const lines = group.entries.map(({ alert, severity, startsAt }) => {
        const { object, tags } = comparison.rowOf(alert)
        const names = [
          comparison.nameOf(alert),
          ...object.map(({ value }) => value),
          ...tags.map(({ name, value }) => labelText([name, value])),
        ]
        const text = [names.join(' ').trim(), summaryOf(alert.annotations)].filter((part) => part !== '').join(': ')
        return `- ${severityNames[severity]}: ${inOneLine(text || labelOf(alert.labels, 'alertname'))} (${formatAge(now - startsAt)})`
      })
      return [`${emphasis}${inOneLine(title.join(' ') || t`All alerts`)}${emphasis}`, ...lines].join('\n')
    })
    .join('\n\n')
}

function labelText([name, value]: Label): string {
  return name === 'alertname' ? value : `${name}=${value}`
}

/** Escapes all characters that have a meaning in Markdown, so a label can contain neither a link nor HTML. */
function escapeMarkdown(text: string): string {
  return text.replace(/[\\`*_{}[\]<>()#!|~&]/g, '\\$&')
}

/** Returns a table with a column for each label. */
export function toCsv(alerts: readonly WireAlert[]): string {
  const names = [...new Set(alerts.flatMap(({ labels }) => Object.keys(labels)))]
  const rows = alerts.map(({ labels, annotations, startsAt, status }) => [
    startsAt,
    status.state,
    ...names.map((name) => labelOf(labels, name)),
    summaryOf(annotations),
  ])
  return formatCsv([['startsAt', 'state', ...names, 'summary'], ...rows])
}
