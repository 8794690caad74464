// Groups and sorts the entries. The user chooses between the server's groups and groups by other labels. All functions
// are pure.

import type { WireGroup } from '../../../../api/tocsin/schema.ts'
import type { WireAlertWindow, WireGroupWindow } from '../../../../api/tocsin/window/window-schema.ts'
import { urgencyOf } from '../../../../model/severity.ts'
import { type Instant, second } from '../../../../model/time/instant.ts'
import { type Severity, severities } from '../../../alerts/severity.ts'
import { type Labels, labelOf } from '../../../filter/labels.ts'
import { naturalKey } from '../../../natural-key.ts'
import type { AlertSortOrder } from '../alerts-view.ts'
import { type AlertEntry, type GroupEntries, isAnswered } from './entries.ts'

/** A group as the page shows it. */
export interface DisplayGroup {
  readonly id: string
  /** The grouping labels, with their values in this group. */
  readonly title: Labels
  readonly entries: readonly AlertEntry[]
  readonly worst: Severity
  /** Number of alerts by severity. They include those that the server has not sent. */
  readonly counts: Readonly<Record<Severity, number>>
  /** Number of alerts that the server has not sent. */
  readonly more: number
  /** Number of alerts that no one has acknowledged, including those that the server has not sent. */
  readonly unacknowledged: number
  /** When the newest alert began, in RFC 3339 format. Undefined unless the server has left that alert out. */
  readonly newestUnsent?: string | undefined
  /**
   * The groups in the server's response, which differ only in their receivers. Empty when the user has chosen to group
   * by labels.
   */
  readonly routed: readonly WireGroup[]
  /** The groups of the server that have its alerts, each with only these. */
  readonly sources: readonly GroupEntries[]
}

export interface Grouping {
  /** The label names to group by. Undefined means the server's groups, which the routes define. */
  readonly groupBy: readonly string[] | undefined
  readonly order: AlertSortOrder
  /** The sizes of the groups by `groupBy`, if the server has not sent all alerts. */
  readonly regrouped?: WireAlertWindow['regrouped']
}

export function groupAndSort(
  groups: readonly GroupEntries[],
  { groupBy, order, regrouped }: Grouping,
): readonly DisplayGroup[] {
  const contents = groupBy === undefined ? mergeEqualGroups(groups) : groupByLabels(groups, groupBy)
  return sortGroups(
    contents.map((content) =>
      toDisplayGroup({ ...content, window: content.routed[0]?.window ?? regrouped?.[content.id] }, order),
    ),
    order,
  )
}

type GroupContent = Pick<DisplayGroup, 'id' | 'title' | 'entries' | 'routed' | 'sources'>

/** Groups with the same labels and alerts become one, because they would look the same. */
function mergeEqualGroups(groups: readonly GroupEntries[]): readonly GroupContent[] {
  return [...Map.groupBy(groups, contentKey).values()].flatMap((equal) => {
    // The order of the response may change, and the id must not.
    const sorted = equal.toSorted(
      (a, b) => compareText(a.group.receiver, b.group.receiver) || compareText(a.group.id, b.group.id),
    )
    const routed = sorted.map(({ group }) => group)
    return sorted
      .slice(0, 1)
      .map(({ group, entries }) => ({ id: group.id, title: group.labels, entries, routed, sources: sorted }))
  })
}

function contentKey({ group, entries }: GroupEntries): string {
  // The alerts that the server has not sent may differ.
  if ((group.window?.more ?? 0) > 0) return group.id
  return JSON.stringify([titleLabels(group.labels), group.mutedBy, entries.map(({ alert }) => alert.fingerprint)])
}

function groupByLabels(groups: readonly GroupEntries[], names: readonly string[]): readonly GroupContent[] {
  const byId = new Map<
    string,
    { title: Labels; entries: Map<string, AlertEntry>; sources: Map<WireGroup, AlertEntry[]> }
  >()
  for (const { group, entries } of groups) {
    for (const entry of entries) {
      const title: Record<string, string> = Object.create(null)
      for (const name of names) title[name] = labelOf(entry.alert.labels, name)
      const id = JSON.stringify(names.map((name) => title[name]))
      let found = byId.get(id)
      if (found === undefined) {
        found = { title, entries: new Map(), sources: new Map() }
        byId.set(id, found)
      }
      const { fingerprint } = entry.alert
      found.entries.set(fingerprint, leastMuted(found.entries.get(fingerprint), entry))
      const own = found.sources.get(group) ?? []
      own.push(entry)
      found.sources.set(group, own)
    }
  }
  return [...byId].map(([id, { title, entries, sources }]) => ({
    id,
    title,
    entries: [...entries.values()],
    routed: [],
    sources: Array.from(sources, ([group, entries]) => ({ group, entries })),
  }))
}

/**
 * Returns an entry that is not muted, if there is one. So an alert in several groups counts as muted only when all of
 * them are muted.
 */
function leastMuted(known: AlertEntry | undefined, entry: AlertEntry): AlertEntry {
  if (known === undefined) return entry
  return known.mutedBy.length <= entry.mutedBy.length ? known : entry
}

function toDisplayGroup(
  { window, ...content }: GroupContent & { readonly window: WireGroupWindow | undefined },
  order: AlertSortOrder,
): DisplayGroup {
  const entries = content.entries.toSorted(entryComparator(order))
  const counts: Record<Severity, number> = { critical: 0, warning: 0, info: 0, other: 0 }
  for (const { severity } of entries) counts[severity]++
  const worst = severities.find((severity) => (window?.severities ?? counts)[severity] > 0) ?? 'other'
  const more = window?.more ?? 0
  const acknowledged = window?.acknowledged ?? entries.filter(({ isAcknowledged }) => isAcknowledged).length
  return {
    ...content,
    entries,
    more,
    newestUnsent: window?.newest,
    unacknowledged: entries.length + more - acknowledged,
    counts: window?.severities ?? counts,
    worst,
  }
}

function entryComparator(order: AlertSortOrder): (a: AlertEntry, b: AlertEntry) => number {
  switch (order) {
    case 'severity':
      return (a, b) => urgency(a) - urgency(b) || newestFirst(a, b)
    case 'newest':
      return newestFirst
    case 'oldest':
      return (a, b) => secondOf(a) - secondOf(b) || byLabels(a, b)
    case 'name':
      return byLabels
    default:
      return order satisfies never
  }
}

function urgency(entry: AlertEntry): number {
  return urgencyOf(entry.rank, isAnswered(entry))
}

function newestFirst(a: AlertEntry, b: AlertEntry): number {
  return secondOf(b) - secondOf(a) || byLabels(a, b)
}

/** Alerts that have started in the same second look equally old. */
function secondOf({ startsAt }: AlertEntry): number {
  return Math.floor(startsAt / second)
}

function byLabels({ alert: a }: AlertEntry, { alert: b }: AlertEntry): number {
  return compareText(keyOf(a.labels), keyOf(b.labels)) || compareText(a.fingerprint, b.fingerprint)
}

const keys = new WeakMap<Labels, string>()

function keyOf(labels: Labels): string {
  const known = keys.get(labels)
  if (known !== undefined) return known
  const first = ['alertname', 'job', 'instance'].map((name) => labelOf(labels, name))
  const key = naturalKey([...first, ...Object.values(labels)].join('\0'))
  keys.set(labels, key)
  return key
}

function sortGroups(groups: readonly DisplayGroup[], order: AlertSortOrder): readonly DisplayGroup[] {
  const keyed = groups.map((group) => ({
    group,
    name: naturalKey(titleText(group.title)),
    urgency: group.entries[0] ? urgency(group.entries[0]) : 0,
    ...startRange(group),
  }))
  keyed.sort((a, b) => {
    const byName = compareText(a.name, b.name) || compareText(a.group.id, b.group.id)
    switch (order) {
      case 'severity':
        return a.urgency - b.urgency || b.newest - a.newest || byName
      case 'newest':
        return b.newest - a.newest || byName
      case 'oldest':
        return a.oldest - b.oldest || byName
      case 'name':
        return byName
      default:
        return order satisfies never
    }
  })
  return keyed.map(({ group }) => group)
}

function compareText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0
}

function startRange({ entries }: DisplayGroup): { readonly oldest: Instant; readonly newest: Instant } {
  let oldest = Number.POSITIVE_INFINITY
  let newest = Number.NEGATIVE_INFINITY
  for (const { startsAt } of entries) {
    if (startsAt < oldest) oldest = startsAt
    if (startsAt > newest) newest = startsAt
  }
  return { oldest, newest }
}

/** Returns the labels of a group's title in display order, which starts with `alertname`. */
export function titleLabels(title: Labels): readonly (readonly [name: string, value: string])[] {
  return Object.entries(title).sort(([a], [b]) => Number(b === 'alertname') - Number(a === 'alertname'))
}

function titleText(title: Labels): string {
  return titleLabels(title)
    .map(([name, value]) => `${name}=${value}`)
    .join(' ')
}
