// Converts the alerts of a response to entries, which have all properties that the page filters and sorts by. All
// functions are pure.

import type { WireGroup, WireGroups } from '../../../../api/tocsin/schema.ts'
import type { WireSeverityCounts } from '../../../../api/tocsin/window/window-schema.ts'
import type { WireAlert } from '../../../../api/v2/schema.ts'
import type { Matcher } from '../../../../model/matchers/matcher.ts'
import { Regexp } from '../../../../model/matchers/regexp.ts'
import { textSearch } from '../../../../model/text-search.ts'
import type { Instant } from '../../../../model/time/instant.ts'
import { rankOf, type Severity, severityOf } from '../../../alerts/severity.ts'
import { labelOf, matchesAll } from '../../../filter/labels.ts'
import type { AlertState } from '../alerts-view.ts'

/** One alert in one group. An alert that matches several routes has an entry in each of their groups. */
export interface AlertEntry {
  readonly alert: WireAlert
  readonly severity: Severity
  /** Lower for a more severe alert. */
  readonly rank: number
  readonly isAcknowledged: boolean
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

/**
 * @param cache the entries of earlier responses. An unchanged alert keeps its entry, so its line does not render again
 */
export function toEntries(data: WireGroups, cache: WeakMap<WireAlert, AlertEntry>): readonly GroupEntries[] {
  const alerts = new Map(data.alerts.map((alert) => [alert.fingerprint, alert]))
  const restored = new Set(data.restored)
  const acknowledged = new Set(data.acknowledged)
  return data.groups.map((group) => {
    const entries: AlertEntry[] = []
    for (const fingerprint of group.alerts) {
      const alert = alerts.get(fingerprint)
      if (alert === undefined) continue
      const entry = toEntry(
        alert,
        { isRestored: restored.has(fingerprint), isAcknowledged: acknowledged.has(fingerprint) },
        cache,
      )
      entries.push(group.mutedBy.length === 0 ? entry : withMuting(entry, group.mutedBy))
    }
    return { group, entries }
  })
}

function toEntry(
  alert: WireAlert,
  marks: Pick<AlertEntry, 'isRestored' | 'isAcknowledged'>,
  cache: WeakMap<WireAlert, AlertEntry>,
): AlertEntry {
  const cached = cache.get(alert)
  if (cached?.isRestored === marks.isRestored && cached.isAcknowledged === marks.isAcknowledged) return cached
  const entry: AlertEntry = {
    alert,
    severity: severityOf(alert.labels),
    rank: rankOf(alert.labels),
    startsAt: Date.parse(alert.startsAt),
    states: statesOf(alert, []),
    mutedBy: [],
    ...marks,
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

/** Whether an alert needs no one, because someone has taken it or it is suppressed. */
export function isAnswered({ isAcknowledged, states }: AlertEntry): boolean {
  return isAcknowledged || !states.includes('active')
}

export interface EntryFilter {
  readonly matchers: readonly Matcher[]
  /** See `textSearch`. */
  readonly search?: string
  /**
   * A regular expression for a receiver that the alert reaches: by its route, as a step or as a fallback. '' selects
   * all.
   */
  readonly receiver: string
}

/** Returns the entries that match the filter. Omits groups without such entries. */
export function filterEntries(
  groups: readonly GroupEntries[],
  { matchers, search = '', receiver }: EntryFilter,
): readonly GroupEntries[] {
  const finds = textSearch(search)
  if (matchers.length === 0 && receiver === '' && finds === undefined)
    return groups.filter(({ entries }) => entries.length > 0)
  const pattern = receiverRegexp(receiver)
  const reaches = ({ fingerprint }: WireAlert, group: WireGroup): boolean =>
    pattern === undefined ||
    [group.receiver, ...(group.furtherReceivers?.[fingerprint] ?? [])].some((name) => pattern.matches(name))
  const isFound = ({ labels, annotations }: WireAlert): boolean =>
    finds?.(Object.values(labels), { get: (name) => labelOf(annotations, name) }) ?? true
  return filterGroups(
    groups,
    ({ alert }, group) => reaches(alert, group) && matchesAll(matchers, alert.labels) && isFound(alert),
  )
}

/** An invalid regular expression matches no receiver, as in Alertmanager. */
export function receiverRegexp(receiver: string): Regexp | undefined {
  if (receiver === '') return undefined
  try {
    return new Regexp(receiver)
  } catch {
    return new Regexp('[^\\s\\S]')
  }
}

/** Returns the receivers that the alerts reach by their routes, as escalation steps or as fallbacks. */
export function receiversOf(groups: readonly GroupEntries[]): readonly string[] {
  return groups.flatMap(({ group }) => [group.receiver, ...Object.values(group.furtherReceivers ?? {}).flat()])
}

/** Returns the entries that are in at least one of the states. */
export function filterByState(
  groups: readonly GroupEntries[],
  states: ReadonlySet<AlertState>,
): readonly GroupEntries[] {
  return filterGroups(groups, (entry) => entry.states.some((state) => states.has(state)))
}

export function filterGroups(
  groups: readonly GroupEntries[],
  matches: (entry: AlertEntry, group: WireGroup) => boolean,
): readonly GroupEntries[] {
  const filtered: GroupEntries[] = []
  for (const { group, entries } of groups) {
    const matching = entries.filter((entry) => matches(entry, group))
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

/** Returns the number of active alerts in groups whose last notification has failed. */
export function countUndelivered(groups: readonly GroupEntries[]): number {
  const failing = groups.filter(({ group }) =>
    group.integrations.some(({ last }) => last !== undefined && last.result !== 'sent'),
  )
  return countStates(failing).active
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
