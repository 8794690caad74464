// Converts the alerts of a response to entries, which have all properties that the page filters and sorts by. All functions are pure.

import type { WireGroup, WireGroups } from '../../../../api/tocsin/schema.ts'
import type { WireSeverityCounts } from '../../../../api/tocsin/window/window-schema.ts'
import type { WireAlert } from '../../../../api/v2/schema.ts'
import type { Matcher } from '../../../../model/matchers/matcher.ts'
import type { Regexp } from '../../../../model/matchers/regexp.ts'
import type { Instant } from '../../../../model/time/instant.ts'
import { type Severity, severityOf } from '../../../alerts/severity.ts'
import { matchesAll } from '../../../filter/labels.ts'
import type { AlertState } from '../alerts-view.ts'

/** One alert in one group. An alert that matches several routes has an entry in each of their groups. */
export interface AlertEntry {
  readonly alert: WireAlert
  readonly severity: Severity
  readonly startsAt: Instant
  readonly states: readonly AlertState[]
  /** Names of the time intervals that mute the group. */
  readonly mutedBy: readonly string[]
  /** Whether the server read the alert from disk when it started, and has not received the alert since then. */
  readonly isRestored: boolean
}

/** A group in the server's response, with its entries. */
export interface GroupEntries {
  readonly group: WireGroup
  readonly entries: readonly AlertEntry[]
}

const active: readonly AlertState[] = ['active']

/** @param cache the entries of earlier responses. An unchanged alert keeps its entry, so its line does not render again */
export function toEntries(data: WireGroups, cache: WeakMap<WireAlert, AlertEntry>): readonly GroupEntries[] {
  const alerts = new Map(data.alerts.map((alert) => [alert.fingerprint, alert]))
  const restored = new Set(data.restored)
  return data.groups.map((group) => {
    const entries: AlertEntry[] = []
    for (const fingerprint of group.alerts) {
      const alert = alerts.get(fingerprint)
      if (alert === undefined) continue
      const entry = toEntry(alert, restored.has(fingerprint), cache)
      entries.push(group.mutedBy.length === 0 ? entry : withMuting(entry, group.mutedBy))
    }
    return { group, entries }
  })
}

function toEntry(alert: WireAlert, isRestored: boolean, cache: WeakMap<WireAlert, AlertEntry>): AlertEntry {
  const cached = cache.get(alert)
  if (cached?.isRestored === isRestored) return cached
  const entry: AlertEntry = {
    alert,
    severity: severityOf(alert.labels),
    startsAt: Date.parse(alert.startsAt),
    states: statesOf(alert, []),
    mutedBy: [],
    isRestored,
  }
  cache.set(alert, entry)
  return entry
}

function withMuting(entry: AlertEntry, mutedBy: readonly string[]): AlertEntry {
  return { ...entry, states: statesOf(entry.alert, mutedBy), mutedBy }
}

function statesOf({ status }: WireAlert, mutedBy: readonly string[]): readonly AlertState[] {
  const states: AlertState[] = []
  if (status.silencedBy.length > 0) states.push('silenced')
  if (status.inhibitedBy.length > 0) states.push('inhibited')
  if (mutedBy.length > 0) states.push('muted')
  return states.length === 0 ? active : states
}

export interface EntryFilter {
  readonly matchers: readonly Matcher[]
  /** Must match the name of the receiver. Undefined selects all receivers. */
  readonly receiver: Regexp | undefined
}

/** Returns the entries that match the filter. Omits groups without such entries. */
export function filterEntries(
  groups: readonly GroupEntries[],
  { matchers, receiver }: EntryFilter,
): readonly GroupEntries[] {
  const ofReceiver = receiver === undefined ? groups : groups.filter(({ group }) => receiver.matches(group.receiver))
  if (matchers.length === 0) return ofReceiver.filter(({ entries }) => entries.length > 0)
  return filterGroups(ofReceiver, ({ alert }) => matchesAll(matchers, alert.labels))
}

/** Returns the entries that are in at least one of the states. */
export function filterByState(
  groups: readonly GroupEntries[],
  states: ReadonlySet<AlertState>,
): readonly GroupEntries[] {
  return filterGroups(groups, (entry) => entry.states.some((state) => states.has(state)))
}

function filterGroups(
  groups: readonly GroupEntries[],
  matches: (entry: AlertEntry) => boolean,
): readonly GroupEntries[] {
  const filtered: GroupEntries[] = []
  for (const { group, entries } of groups) {
    const matching = entries.filter(matches)
    if (matching.length > 0) filtered.push({ group, entries: matching })
  }
  return filtered
}

export type StateCounts = Readonly<Record<AlertState, number>>

/** Returns the number of alerts in each state. An alert that is in several groups counts only once per state. */
export function countStates(groups: readonly GroupEntries[]): StateCounts {
  const counts = { active: 0, silenced: 0, inhibited: 0, muted: 0 }
  const counted = new Map<string, readonly AlertState[]>()
  for (const { entries } of groups) {
    for (const { alert, states } of entries) {
      const before = counted.get(alert.fingerprint)
      for (const state of states) if (!before?.includes(state)) counts[state]++
      counted.set(alert.fingerprint, before === undefined ? states : [...before, ...states])
    }
  }
  return counts
}

export function countSeverities(alerts: readonly WireAlert[]): WireSeverityCounts {
  const counts = { critical: 0, warning: 0, info: 0, other: 0 }
  for (const { labels } of alerts) counts[severityOf(labels)]++
  return counts
}

/** Returns each alert once, even if it is in several groups. */
export function uniqueAlerts(groups: readonly GroupEntries[]): readonly WireAlert[] {
  const alerts = new Map<string, WireAlert>()
  for (const { entries } of groups) for (const { alert } of entries) alerts.set(alert.fingerprint, alert)
  return [...alerts.values()]
}
