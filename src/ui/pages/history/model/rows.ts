// The rows of the list on the History page: a heading for each day, and the entries of that day.

import type { WireHistoryEntry } from '../../../../features/history/schema.ts'
import { formatDate } from '../../../components/time/format-time.ts'
import type { TimeZone } from '../../../settings/settings.ts'

export type HistoryRow =
  | { readonly kind: 'day'; readonly key: string; readonly date: string }
  /** @property earlier if the entry is a failure: those of the same notification before it on that day, newest first */
  | {
      readonly kind: 'entry'
      readonly key: string
      readonly entry: WireHistoryEntry
      readonly earlier?: readonly WireHistoryEntry[]
    }

const failureKinds: readonly WireHistoryEntry['kind'][] = [
  'attempt unanswered',
  'attempt failed',
  'notification failed',
]

/**
 * The failures of one group at one integration share a row, unless a success lies between them.
 * @param entries newest first
 */
export function toRows(entries: readonly WireHistoryEntry[], zone: TimeZone): readonly HistoryRow[] {
  const days = Map.groupBy(entries, ({ at }) => formatDate(Date.parse(at), zone))
  return [...days].flatMap(([date, ofDay]) => [{ kind: 'day', key: date, date }, ...foldFailures(ofDay, date)])
}

function* foldFailures(entries: readonly WireHistoryEntry[], date: string): Generator<HistoryRow> {
  const successes = new Map<string, number>()
  const byKey = Map.groupBy(entries, ({ id, kind, groupKey, receiver, integration }) => {
    const notification = JSON.stringify([date, groupKey, receiver, integration])
    if (kind === 'notification sent') successes.set(notification, id)
    // The key stays the same when another failure arrives, so an open row stays open.
    return failureKinds.includes(kind) ? `${notification} ${successes.get(notification)}` : String(id)
  })
  for (const [key, [entry, ...earlier]] of byKey) {
    if (entry !== undefined) yield { kind: 'entry', key, entry, ...(earlier.length > 0 && { earlier }) }
  }
}
