// The rows of the list on the History page: a heading for each day, and the entries of that day.

import type { WireHistoryEntry } from '../../../../features/history/schema.ts'
import { formatDate } from '../../../components/time/format-time.ts'
import { type Labels, labelOf } from '../../../filter/labels.ts'
import type { TimeZone } from '../../../settings/settings.ts'

export type HistoryRow =
  | { readonly kind: 'day'; readonly key: string; readonly date: string }
  | { readonly kind: 'entry'; readonly key: string; readonly entry: WireHistoryEntry }

/** @param entries newest first */
export function toRows(entries: readonly WireHistoryEntry[], zone: TimeZone): readonly HistoryRow[] {
  const rows: HistoryRow[] = []
  let lastDate: string | undefined
  for (const entry of entries) {
    const date = formatDate(Date.parse(entry.at), zone)
    if (date !== lastDate) rows.push({ kind: 'day', key: date, date })
    lastDate = date
    rows.push({ kind: 'entry', key: String(entry.id), entry })
  }
  return rows
}

/** Returns the labels that all of these alerts have with the same value. The name of the alert is the first label. */
export function sharedLabels(alerts: WireHistoryEntry['alerts']): readonly (readonly [string, string])[] {
  const [first, ...others] = alerts
  return nameFirst(first?.labels ?? {}).filter(([name, value]) =>
    others.every(({ labels }) => labelOf(labels, name) === value),
  )
}

/** Returns the labels with `alertname` as the first. */
export function nameFirst(labels: Labels): readonly (readonly [string, string])[] {
  const entries = Object.entries(labels)
  return [...entries.filter(([name]) => name === 'alertname'), ...entries.filter(([name]) => name !== 'alertname')]
}
