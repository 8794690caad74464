// Keeps groups and alerts in place while the user reads the list. New alerts stay hidden until the user asks for them.
// Alerts that would disappear stay visible, and are marked as removed. The functions are pure.

import { type AlertEntry, isAnswered } from './entries.ts'
import type { DisplayGroup } from './grouping.ts'

export interface StableEntry {
  readonly entry: AlertEntry
  /** Whether the alert has resolved, or no longer passes the filter. */
  readonly isRemoved: boolean
}

export interface StableGroup {
  readonly group: DisplayGroup
  readonly entries: readonly StableEntry[]
}

export interface StableOrder {
  readonly groups: readonly StableGroup[]
  /** The new alerts that are not shown yet. An alert in several groups is included once. */
  readonly added: readonly AlertEntry[]
  /** Number of alerts that are still visible but marked as removed. An alert in several groups counts once. */
  readonly removed: number
  /** Whether an alert that needs someone would now stand elsewhere, or one that no longer does. */
  readonly isOutdated: boolean
}

/** Returns the groups and alerts in the order of `current`. No alert is hidden or marked as removed. */
export function inFreshOrder(current: readonly DisplayGroup[]): StableOrder {
  const groups = current.map((group) => ({
    group,
    entries: group.entries.map((entry) => ({ entry, isRemoved: false })),
  }))
  return { groups, added: [], removed: 0, isOutdated: false }
}

/** Returns the groups and alerts in the order of `shown`, but with the latest data, which is in `current`. */
export function keepOrder(shown: readonly DisplayGroup[], current: readonly DisplayGroup[]): StableOrder {
  if (shown === current) return inFreshOrder(current)
  const currentGroups = new Map(current.flatMap((group) => idsOf(group).map((id) => [id, group] as const)))
  const notShown = new Set(current)
  const added = new Map<string, AlertEntry>()
  const removed = new Set<string>()
  let isOutdated = false
  const groups = shown.map((old): StableGroup => {
    const [group] = idsOf(old).flatMap((id) => currentGroups.get(id) ?? [])
    if (group !== undefined) notShown.delete(group)
    // The server sends only the first alerts of a large group. One that is missing may just have moved down.
    const isComplete = (group?.more ?? 0) === 0
    const remaining = new Map(group?.entries.map((entry) => [entry.alert.fingerprint, entry]))
    const entries = old.entries.map((oldEntry): StableEntry => {
      const { fingerprint } = oldEntry.alert
      const entry = remaining.get(fingerprint)
      remaining.delete(fingerprint)
      const isRemoved = entry === undefined && isComplete
      if (isRemoved) removed.add(fingerprint)
      isOutdated ||= entry !== undefined && isAnswered(entry) !== isAnswered(oldEntry)
      return { entry: entry ?? oldEntry, isRemoved }
    })
    for (const [fingerprint, entry] of remaining) added.set(fingerprint, entry)
    return { group: group === undefined ? emptied(old) : { ...group, id: old.id }, entries }
  })
  for (const { entries } of notShown) {
    for (const entry of entries) added.set(entry.alert.fingerprint, entry)
  }
  return { groups, added: [...added.values()], removed: removed.size, isOutdated }
}

/** Returns a group whose alerts have all gone. Their lines remain, but its header must not count them. */
function emptied(group: DisplayGroup): DisplayGroup {
  const counts = { critical: 0, warning: 0, info: 0, other: 0 }
  return { ...group, entries: [], sources: [], counts, more: 0, unacknowledged: 0 }
}

/**
 * A group is known by the id of each group of the server in it, because these merge and part as their alerts change.
 */
export function idsOf({ id, routed }: DisplayGroup): readonly string[] {
  return routed.length === 0 ? [id] : routed.map((group) => group.id)
}
