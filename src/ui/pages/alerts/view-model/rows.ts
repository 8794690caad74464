// Converts the groups to rows for the virtualizer. A group has a header row, then a row per alert. Long groups show
// only their first alerts. The functions are pure.

import { type Severity, severities } from '../../../alerts/severity.ts'
import { isAnswered } from './entries.ts'
import type { StableEntry, StableGroup, StableOrder } from './stable-order.ts'

/** How many alerts a group shows at first. More would bury the next group. */
const maxAlerts = { amongOthers: 5, alone: 25 }

/** If the server sends only some alerts, it sends at most this many of a group that is shown in full. */
const maxSentOfGroup = 2000

export type Row =
  | { readonly kind: 'group'; readonly key: string; readonly group: StableGroup }
  | { readonly kind: 'alert'; readonly key: string; readonly group: StableGroup; readonly line: StableEntry }
  | {
      readonly kind: 'more'
      readonly key: string
      readonly group: StableGroup
      readonly hidden: number
      /** How many of the hidden alerts appear when the group is shown in full. */
      readonly available: number
    }

export interface Expansion {
  /** Ids of the groups that are shown in full. */
  readonly groups: ReadonlySet<string>
  /** Fingerprints of the alerts whose details are shown. The list never hides these alerts. */
  readonly alerts: ReadonlySet<string>
}

export function toRows({ groups }: StableOrder, expanded: Expansion): readonly Row[] {
  return groups.flatMap((group): readonly Row[] => {
    const { id } = group.group
    const { entries } = group
    const wanted = groups.length > 1 ? Math.max(maxAlerts.amongOthers, urgentCount(entries)) : maxAlerts.alone
    const limit = Math.min(wanted, maxAlerts.alone)
    const count = expanded.groups.has(id) ? entries.length : visibleCount(entries, { limit, open: expanded.alerts })
    // The server has not sent all alerts of a large group. It does so when the group is shown in full.
    const hidden = entries.length - count + group.group.more
    const available = group.group.more === 0 ? hidden : Math.min(hidden, Math.max(0, maxSentOfGroup - count))
    return [
      { kind: 'group', key: `g ${id}`, group },
      ...entries.slice(0, count).map((line): Row => {
        return { kind: 'alert', key: `a ${line.entry.alert.fingerprint} ${id}`, group, line }
      }),
      ...(hidden === 0 ? [] : [{ kind: 'more', key: `m ${id}`, group, hidden, available } as const]),
    ]
  })
}

/** Returns how many lines it takes, in any order, to show an unanswered alert of the highest severity that has one. */
function urgentCount(entries: readonly StableEntry[]): number {
  const firstOf = (severity: Severity): number =>
    entries.findIndex(({ entry }) => !isAnswered(entry) && entry.severity === severity)
  return (severities.map(firstOf).find((index) => index >= 0) ?? -1) + 1
}

function visibleCount(
  entries: readonly StableEntry[],
  { limit, open }: { readonly limit: number; readonly open: ReadonlySet<string> },
): number {
  // Hiding a single alert would save no space, because the button that shows hidden alerts also takes a row.
  if (entries.length <= limit + 1) return entries.length
  const lastOpen = open.size === 0 ? -1 : entries.findLastIndex(({ entry }) => open.has(entry.alert.fingerprint))
  return Math.max(limit, lastOpen + 1)
}
