// Converts the groups to rows for the virtualizer. A group has a header row, then a row per alert. Long groups show only their first
// alerts. The functions are pure.

import { type Severity, severities } from '../../../alerts/severity.ts'
import { isAnswered } from './entries.ts'
import type { StableEntry, StableGroup, StableOrder } from './stable-order.ts'

const maxAlertsPerGroup = 25

/** When the list has more than `minAlerts` alerts, each group shows fewer alerts, so the next group is not too far away. */
const longList = { minAlerts: 1000, maxAlertsPerGroup: 10 }

/** How many lines follow the last urgent alert of a group. More would bury the next group. */
const maxLessUrgent = 5

export type Row =
  | { readonly kind: 'group'; readonly key: string; readonly group: StableGroup }
  | { readonly kind: 'alert'; readonly key: string; readonly group: StableGroup; readonly line: StableEntry }
  | { readonly kind: 'more'; readonly key: string; readonly group: StableGroup; readonly hidden: number }

export interface Expansion {
  /** Ids of the groups that are shown in full. */
  readonly groups: ReadonlySet<string>
  /** Fingerprints of the alerts whose details are shown. The list never hides these alerts. */
  readonly alerts: ReadonlySet<string>
}

export function toRows({ groups }: StableOrder, expanded: Expansion): readonly Row[] {
  const total = groups.reduce((sum, { entries }) => sum + entries.length, 0)
  const limit = total > longList.minAlerts ? longList.maxAlertsPerGroup : maxAlertsPerGroup
  return groups.flatMap((group): readonly Row[] => {
    const { id } = group.group
    const { entries } = group
    const count = expanded.groups.has(id)
      ? entries.length
      : visibleCount(entries, {
          limit: groups.length > 1 ? Math.min(limit, urgentCount(entries) + maxLessUrgent) : limit,
          open: expanded.alerts,
        })
    // The server has not sent all alerts of a large group. It does so when the group is shown in full.
    const hidden = entries.length - count + group.group.more
    return [
      ...(isLone(group) ? [] : [{ kind: 'group', key: `g ${id}`, group } as const]),
      ...entries.slice(0, count).map((line): Row => {
        return { kind: 'alert', key: `a ${line.entry.alert.fingerprint} ${id}`, group, line }
      }),
      ...(hidden === 0 ? [] : [{ kind: 'more', key: `m ${id}`, group, hidden } as const]),
    ]
  })
}

/** Whether the line of a group's only alert says all that its header would. */
export function isLone({ group: { title, more, routed }, entries }: StableGroup): boolean {
  return entries.length + more === 1 && routed.length === 0 && Object.keys(title).join() === 'alertname'
}

/** Returns how many lines it takes, in any order, to show the unanswered alerts of the highest severity that has some. */
function urgentCount(entries: readonly StableEntry[]): number {
  const lastOf = (severity: Severity): number =>
    entries.findLastIndex(({ entry }) => !isAnswered(entry) && entry.severity === severity)
  return (severities.map(lastOf).find((index) => index >= 0) ?? -1) + 1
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
