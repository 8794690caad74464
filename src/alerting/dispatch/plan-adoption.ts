// Plans which groups a new route tree needs after a reload or a restart, and which existing group each of them
// continues. The functions are pure. `Dispatcher.adoptGroups` carries out the plan.

import { type Alert, isResolvedAt } from '../../model/alert.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { Route } from '../routing/route.ts'
import type { Group } from './group.ts'
import type { GroupTimer } from './group-timers.ts'

/** An alert and one of the groups to which it belongs in the new route tree. */
export interface GroupAssignment {
  readonly alert: Alert
  readonly route: Route
  /** The group's labels. */
  readonly labels: LabelSet
  /**
   * The group's name: the name of its route (routing/route-identity.ts) with the group's labels. A group keeps its name
   * after a reload if the new configuration still has the route.
   */
  readonly name: string
}

/** The properties of an existing group that planAdoption uses. */
export type ExistingGroup = Pick<Group, 'route' | 'labels' | 'has'>

/** The groups from before the reload or restart. */
export interface KnownGroups<G extends ExistingGroup> {
  /** The groups of the replaced configuration, by name. Empty after a restart. */
  readonly groups: ReadonlyMap<string, G>
  /** Returns the saved timer of a group, or undefined if there is none. */
  readonly timerOf: (name: string) => GroupTimer | undefined
  /**
   * Whether a resolved alert must still close an incident on a retired path, such as that of a rota before its
   * renaming.
   */
  readonly isPendingOnRetiredPath?: (assignment: GroupAssignment) => boolean
}

/** A group of the new route tree, with at least one alert. */
export interface PlannedGroup extends Omit<GroupAssignment, 'alert'> {
  readonly alerts: readonly Alert[]
}

/** A planned group that continues an existing one. */
export interface AdoptedGroup<G extends ExistingGroup> extends PlannedGroup {
  readonly group: G
}

export interface AdoptionPlan<G extends ExistingGroup> {
  readonly adopted: readonly AdoptedGroup<G>[]
  readonly opened: readonly PlannedGroup[]
}

/**
 * Plans the groups to which the new route tree has assigned the alerts.
 *
 * An existing group continues if the new route tree still has its route. The group also continues if its alerts now
 * belong to another route that has the same receiver and groups by the same labels. All other groups stop.
 *
 * The planned groups contain all firing alerts. They contain a resolved alert only if the receiver has not yet been
 * notified that it resolved.
 */
export function planAdoption<G extends ExistingGroup>(
  assignments: readonly GroupAssignment[],
  { groups, timerOf, isPendingOnRetiredPath }: KnownGroups<G>,
  now: Instant,
): AdoptionPlan<G> {
  const continued = matchGroups(assignments, groups, now)
  const planned = new Map<string, PlannedGroup & { readonly alerts: Alert[] }>()
  for (const assignment of assignments) {
    const { alert, route, labels, name } = assignment
    const existing = continued.get(name)
    const needsAlert =
      !isResolvedAt(alert, now) ||
      (existing === undefined ? isResolvePending(alert, timerOf(name)) : existing.has(alert.labels.fingerprint)) ||
      (existing === undefined && isPendingOnRetiredPath?.(assignment) === true)
    if (!needsAlert) continue
    const group = planned.get(name)
    if (group === undefined) planned.set(name, { name, route, labels, alerts: [alert] })
    else group.alerts.push(alert)
  }
  const opened: PlannedGroup[] = []
  const adopted: AdoptedGroup<G>[] = []
  for (const plan of planned.values()) {
    const group = continued.get(plan.name)
    if (group === undefined) opened.push(plan)
    else adopted.push({ ...plan, group })
  }
  return { adopted, opened }
}

/** Returns the existing groups that continue in the new configuration, keyed by their names there. */
function matchGroups<G extends ExistingGroup>(
  assignments: readonly GroupAssignment[],
  groups: ReadonlyMap<string, G>,
  now: Instant,
): ReadonlyMap<string, G> {
  const continued = new Map<string, G>()
  for (const { alert, name } of assignments) {
    const group = groups.get(name)
    if (group === undefined) continue
    if (!isResolvedAt(alert, now) || group.has(alert.labels.fingerprint)) continued.set(name, group)
  }
  if (continued.size === groups.size) return continued
  const unmatched = Map.groupBy(
    [...groups].filter(([name]) => !continued.has(name)).map(([, group]) => group),
    ({ route, labels }) => receiverAndLabels(route, labels),
  )
  for (const { alert, route, labels, name } of assignments) {
    if (continued.has(name)) continue
    const candidates = unmatched.get(receiverAndLabels(route, labels))
    const group = candidates?.find((each) => each.has(alert.labels.fingerprint))
    if (candidates === undefined || group === undefined) continue
    continued.set(name, group)
    candidates.splice(candidates.indexOf(group), 1)
  }
  return continued
}

function receiverAndLabels({ receiver }: Route, labels: LabelSet): string {
  return `${receiver}:${labels}`
}

/** True if the receiver had not yet been notified of the alert's resolution when the group's timer was saved. */
function isResolvePending({ endsAt, updatedAt }: Alert, timer: GroupTimer | undefined): boolean {
  return timer !== undefined && Math.max(endsAt.at, updatedAt.at) > timer.resolvedNotifiedThrough
}
