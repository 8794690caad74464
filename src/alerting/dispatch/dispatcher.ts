// Adds alerts to the groups of the routes that they match, and opens and closes these groups.

import { type Alert, isTimedOutAt } from '../../model/alert.ts'
import type { GroupRef } from '../../model/events/event.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import type { Notification } from '../../model/notification.ts'
import { type Duration, type Instant, minute } from '../../model/time/instant.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import { groupLabelsFor, matchRoutes, type Route } from '../routing/route.ts'
import { groupName, routeIdentities } from '../routing/route-identity.ts'
import { Group, type GroupOwner } from './group.ts'
import { GroupIndex } from './group-index.ts'
import type { GroupTimer, GroupTimers } from './group-timers.ts'
import { type HasNotified, movedTimers } from './moved-timers.ts'
import { Placements } from './placements.ts'
import { type AdoptedGroup, type GroupAssignment, type PlannedGroup, planAdoption } from './plan-adoption.ts'

export interface DispatcherOptions extends Pick<GroupOwner, 'settling' | 'delayedUntil' | 'heldUntil'> {
  readonly clock: Clock
  readonly bus: EventBus
  /** The root of the route tree. */
  readonly route: Route
  /** Returns the routes of an alert if they are known already, because matching may take longer than all the rest. */
  readonly knownRoutes?: (root: Route, labels: LabelSet) => readonly Route[] | undefined
  /** The saved timers of all groups. */
  readonly timers: GroupTimers
  readonly hasNotified?: HasNotified
  /** Returns when a reload has brought a route back. */
  readonly restoredAt?: (route: Route) => Instant | undefined
  /** See `KnownGroups`. */
  readonly isPendingOnRetiredPath?: (assignment: GroupAssignment) => boolean
  /** How long a group keeps a resolved alert whose notification cannot be delivered. */
  readonly retention: Duration
  /** Runs the phases of a flush (flush/flush-phases.ts). Resolves with true if nothing is left to deliver. */
  readonly notify: (notification: Notification, group: Group) => Promise<boolean>
  /** Called when resolved alerts have left a group. */
  readonly onResolved?: GroupOwner['onResolved']
  /** Called with each group that has stopped. */
  readonly onGroupStop: (group: Group) => void
}

/** Manages the groups of one configuration. A reload creates a new dispatcher, which adopts the groups. */
export class Dispatcher {
  readonly #options: DispatcherOptions
  readonly #routeIdentities: ReadonlyMap<Route, string>
  readonly #groups = new GroupIndex()
  readonly #owner: GroupOwner

  constructor(options: DispatcherOptions) {
    this.#options = options
    this.#routeIdentities = routeIdentities(options.route)
    this.#owner = {
      notify: (notification, group) => {
        options.bus.assert(this.#groups.find(group.route, group.labels) === group, 'only an open group is flushed')
        const timedOut = notification.alerts.filter((alert) => isTimedOutAt(alert, notification.now))
        if (timedOut.length > 0) options.bus.emit({ type: 'alerts timed out', alerts: timedOut })
        options.bus.emit({ type: 'group flushed', notification })
        return options.notify(notification, group)
      },
      onTimerChange: (group) => options.timers.save(group.name, group.timer),
      onResolved: (alerts, group) => {
        options.onResolved?.(alerts, group)
        options.bus.emit({ type: 'resolved alerts removed', alerts, group: referenceTo(group) })
      },
      onEmpty: (group) => this.#close(group),
      settling: options.settling,
      delayedUntil: options.delayedUntil,
      heldUntil: options.heldUntil,
      onStop: options.onGroupStop,
    }
  }

  /** Adds new and updated alerts to their groups. */
  dispatch(alerts: Iterable<Alert>, now: Instant): void {
    const { clock, bus } = this.#options
    const startedAt = clock.now()
    const isGroupingObserved = bus.hasListeners('alert grouped')
    let routed = 0
    for (const alert of alerts) {
      for (const route of this.routesOf(alert.labels)) {
        const group = this.#groups.find(route, alert.labels) ?? this.#openFor(alert, route, now)
        group.insert(alert)
        if (isGroupingObserved) bus.emit({ type: 'alert grouped', alert, group: referenceTo(group) })
      }
      routed++
    }
    bus.emit({ type: 'alerts routed', alerts: routed, took: clock.now() - startedAt })
  }

  /**
   * Continues the groups of another dispatcher after a reload, or the groups of an earlier process after a restart. The
   * groups keep their timers and keys, and undelivered notifications are sent again. `planAdoption` decides which
   * groups continue.
   * @param alerts all alerts, including resolved alerts that may still need a notification
   * @param placements for this dispatcher's route tree
   */
  adoptGroups(
    predecessor: Dispatcher | undefined,
    alerts: Iterable<Alert>,
    now: Instant,
    placements = new Placements(this.#options.route),
  ): void {
    const { timers, hasNotified = () => false, isPendingOnRetiredPath = () => false } = this.#options
    const assignments: GroupAssignment[] = []
    for (const alert of alerts) {
      for (const { route, labels, name } of placements.of(alert.labels))
        assignments.push({ alert, route, labels, name })
    }
    if (predecessor === undefined)
      for (const moved of movedTimers(assignments, timers.all(), hasNotified)) timers.save(...moved)
    const groups = new Map([...(predecessor?.groups() ?? [])].map((group) => [group.name, group]))
    const timerOf = (name: string): GroupTimer | undefined => timers.get(name)
    const { adopted, opened } = planAdoption(assignments, { groups, timerOf, isPendingOnRetiredPath }, now)
    // Groups that keep their keys are added first, so that `unusedKeyFor` does not give such a key to a new group.
    for (const plan of adopted) this.#adopt(plan, now)
    const isMoved = ({ name }: PlannedGroup): number => Number(timerOf(name)?.groupKey !== undefined)
    for (const plan of opened.toSorted((one, other) => isMoved(other) - isMoved(one))) this.#reopen(plan, now)
    // The new configuration may have repaired a receiver, so undelivered notifications are sent again at once.
    for (const { group } of adopted) group.resume(now)
    predecessor?.stop()
    for (const group of groups.values()) if (group.owner !== this.#owner) group.release()
    timers.retain(new Set([...this.#groups].map(({ name }) => name)))
  }

  /** Returns all groups, route by route. The groups of a route are in the order in which they were opened. */
  groups(): Iterable<Group> {
    return this.#groups
  }

  /**
   * Returns a group of a route, or undefined if there is none.
   * @param labels the labels of the group or of any alert in the group
   */
  findGroup(route: Route, labels: LabelSet): Group | undefined {
    return this.#groups.find(route, labels)
  }

  /** Returns the open groups to which an alert with these labels belongs. */
  groupsOf(labels: LabelSet): readonly Group[] {
    return this.routesOf(labels).flatMap((route) => this.findGroup(route, labels) ?? [])
  }

  /** Returns the result of `matchRoutes`. For a stored alert, no matcher has to run. */
  routesOf(labels: LabelSet): readonly Route[] {
    const { route: root, knownRoutes } = this.#options
    return knownRoutes?.(root, labels) ?? matchRoutes(root, labels)
  }

  /** Returns the open groups with this key. There are several if routes have the same matchers. */
  groupsWithKey(key: string): readonly Group[] {
    return this.#groups.withKey(key)
  }

  get groupCount(): number {
    return this.#groups.size
  }

  /** Returns why groups are not being flushed, or undefined if they are. */
  findProblem(): string | undefined {
    const { clock, delayedUntil, heldUntil, settling } = this.#options
    const now = clock.now()
    if (now < delayedUntil()) return 'the start delay has not elapsed'
    if (settling?.() !== undefined) return 'this replica is catching up with its cluster'
    const earliest = Math.max(delayedUntil(), heldUntil?.() ?? 0)
    for (const { nextFlush } of this.#groups) {
      if (Math.max(nextFlush, earliest) < now - minute) return 'the flush of a group is more than a minute late'
    }
    return undefined
  }

  /** Stops all groups except those that another dispatcher has adopted. */
  stop(): void {
    for (const group of this.#groups) if (group.owner === this.#owner) group.stop()
  }

  #adopt({ group, route, name, alerts }: AdoptedGroup<Group>, now: Instant): void {
    group.moveTo(route, { name, owner: this.#owner, now })
    this.#groups.add(group)
    this.#options.timers.save(name, group.timer)
    this.#restoreAlerts(group, alerts, now)
    group.retain(new Set(alerts.map(({ labels }) => labels.fingerprint)))
  }

  /**
   * Opens a group, and continues its saved timer if there is one. If the route's interval has become shorter since the
   * timer was saved, the next flush happens earlier than the timer says.
   */
  #reopen({ route, labels, name, alerts }: PlannedGroup, now: Instant): void {
    const { timers, clock } = this.#options
    const timer = timers.get(name)
    const latest = now + (timer !== undefined && timer.flushes > 0 ? route.groupInterval : route.groupWait)
    const group = this.#open({
      route,
      labels,
      openedAt: now,
      timer,
      firstFlush: Math.min(timer?.nextFlush ?? latest, latest),
    })
    this.#restoreAlerts(group, alerts, now)
    if (timer?.isDelivered === false) clock.at(now, () => group.resume(clock.now()), route.receiver)
  }

  /**
   * Adds the alerts from before a restart or reload to a group. group_wait counts from the time at which an alert was
   * received, so the restart or reload does not delay the group's first flush.
   */
  #restoreAlerts(group: Group, alerts: readonly Alert[], now: Instant): void {
    for (const alert of alerts) {
      group.restore(alert, Math.max(this.#firstFlush(alert, group.route, alert.updatedAt.at), now))
    }
  }

  /**
   * Returns the time of the first flush of a group that `alert` opens. If the alert started more than group_wait ago,
   * the group is flushed at once. Follows Alertmanager's dispatch/dispatch.go (groupAlert).
   */
  #firstFlush(alert: Alert, route: Route, receivedAt: Instant): Instant {
    const isOld = alert.startsAt.at + route.groupWait < receivedAt
    return Math.max(isOld ? receivedAt : receivedAt + route.groupWait, this.#options.delayedUntil())
  }

  #openFor(alert: Alert, route: Route, now: Instant): Group {
    const labels = groupLabelsFor(route, alert.labels)
    const firstFlush = this.#firstFlush(alert, route, now)
    return this.#open({ route, labels, openedAt: alert.updatedAt.at, firstFlush })
  }

  #open(opening: {
    readonly route: Route
    readonly labels: LabelSet
    readonly openedAt: Instant
    readonly firstFlush: Instant
    readonly timer?: GroupTimer | undefined
  }): Group {
    const { route, labels, timer, ...instants } = opening
    const { clock, bus, retention, timers } = this.#options
    const group = new Group({
      route,
      labels,
      name: groupName(this.#routeIdentities, route, labels),
      key: timer?.groupKey ?? this.#groups.unusedKeyFor(route, labels),
      clock,
      owner: this.#owner,
      ...instants,
      routeRestoredAt: this.#options.restoredAt?.(route),
      retention,
      ...(timer && { timer }),
    })
    this.#groups.add(group)
    timers.save(group.name, group.timer)
    const isContinued = timer !== undefined
    bus.emit({
      type: 'group opened',
      groupKey: group.key,
      receiver: route.receiver,
      groups: this.groupCount,
      isContinued,
    })
    return group
  }

  #close(group: Group): void {
    this.#groups.delete(group)
    group.release()
    this.#options.timers.forget(group.name)
    this.#options.bus.emit({ type: 'group closed', groupKey: group.key, groups: this.groupCount })
  }
}

function referenceTo({ key, labels, route }: Group): GroupRef {
  return { groupKey: key, groupLabels: labels, receiver: route.receiver }
}
