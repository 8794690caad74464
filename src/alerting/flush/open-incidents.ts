// Closes the incidents that a group leaves open because its alerts have resolved while suppressed. `DiskFull` is paged
// at 10:00, silenced at 10:05, and resolves at 10:30. The next flush sends nothing, and the group closes. Each
// integration that still has the alert as firing then gets its resolution from here.
//
// This is the default for a route without `notify_resolved_when_muted`. The resolved alerts wait outside their group.
// So they cannot cause a message about an alert that fires, and the next alert opens a new group with its own timer.

import { keepsIncidents } from '../../integrations/registry.ts'
import { type Alert, compareAlerts, isResolvedAt } from '../../model/alert.ts'
import { type Destination, idOf } from '../../model/delivery-path.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import type { Fingerprint } from '../../model/labels/fingerprint.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import { type Notification, routeReceiverOf } from '../../model/notification.ts'
import type { Duration, Instant } from '../../model/time/instant.ts'
import type { Clock, Timer } from '../../platform/event-loop/clock.ts'
import type { TimeBudget } from '../../platform/event-loop/time-budget.ts'
import type { AlertStore } from '../alerts/alert-store.ts'
import type { DeliveryChain } from '../delivery/delivery-chain.ts'
import type { Target } from '../delivery/retries/delivery-loops.ts'
import { type Group, groupKeyFor, snapshotOf } from '../dispatch/group.ts'
import type { Generation } from '../generation/generation.ts'
import { ExpiredEntries, type ExpiredEntriesOptions } from '../notification-log/expired-entries.ts'
import type { LastNotification } from '../notification-log/last-notification.ts'
import type { LogEntry } from '../notification-log/log-entry.ts'
import { mutedByTimes, type TimedRoute } from '../pipeline/time-intervals.ts'
import { groupLabelsFor, matchRoutes, type Route } from '../routing/route.ts'
import { markedForPath } from './marked-for-path.ts'
import type { RetiredPaths } from './retired-paths.ts'

interface OpenIncidentsOptions extends ExpiredEntriesOptions {
  readonly clock: Clock
  readonly bus: EventBus
  readonly alerts: Pick<AlertStore, 'find' | 'includingPendingResolves'>
  readonly deliveries: Pick<DeliveryChain, 'loops' | 'currentState'>
  readonly retiredPaths: Pick<RetiredPaths, 'incidentsOf'>
  readonly current: () => Generation
  /** Nothing is sent before this time. */
  readonly startAt: () => Instant
  /** How long a resolution that fails is retried. */
  readonly retention: Duration
}

type GroupIdentity = Pick<Group, 'route' | 'key' | 'labels'>

/** The resolved alerts that have left the groups with one key, and that an integration still has as firing. */
interface Withheld extends Pick<Group, 'key' | 'labels'> {
  readonly alerts: Map<Fingerprint, Alert>
  /** A `GroupHandle` for each destination that is being notified, by `idOf`. */
  readonly handles: Map<string, { readonly groupKey: string }>
  /** For the next attempt to close the incidents. */
  timer: Timer | undefined
  retriedUntil: Instant
}

/** An integration whose last message was firing, and the notification with the resolutions that it lacks. */
interface OpenIncident {
  readonly notification: Notification
  readonly target: Target
  /** The routes that lead to it. There are several if routes have the same matchers and receiver. */
  readonly routes: readonly Route[]
}

export class OpenIncidents {
  readonly #options: OpenIncidentsOptions
  readonly #expiredEntries: ExpiredEntries
  /** By the key of the group. */
  readonly #withheld = new Map<string, Withheld>()
  #isStopped = false

  constructor(options: OpenIncidentsOptions) {
    this.#options = options
    this.#expiredEntries = new ExpiredEntries(options)
  }

  /** Call this when resolved alerts leave a group. Keeps those whose resolution an integration lacks. */
  keep(resolved: readonly Alert[], { route, key, labels }: GroupIdentity): void {
    if (!route.closesSuppressedIncidents) return
    const incidents = this.#incidentsOn([route], { key, labels }, resolved)
    if (incidents.length === 0) return
    const withheld = this.#withheld.get(key) ?? newWithheld({ key, labels })
    this.#withheld.set(key, withheld)
    for (const { notification } of incidents)
      for (const alert of notification.alerts) withheld.alerts.set(alert.labels.fingerprint, alert)
  }

  /** Call this when a group has closed, or a reload has stopped it. */
  groupStopped({ key, route }: Pick<Group, 'key' | 'route'>): void {
    const { clock, retention } = this.#options
    const withheld = this.#withheld.get(key)
    if (withheld === undefined || this.#isStopped) return
    withheld.retriedUntil = clock.now() + retention
    this.#closeAt(clock.now(), withheld, route)
  }

  /** Call this at a start, once the groups are open. Continues with the alerts that the last process has kept. */
  start(): void {
    const { alerts, clock, current } = this.#options
    const { config, dispatcher } = current()
    const now = clock.now()
    const resolved = Iterator.from(alerts.includingPendingResolves()).filter((alert) => isResolvedAt(alert, now))
    const assigned = resolved.flatMap((alert) =>
      matchRoutes(config.route, alert.labels).flatMap((route) => {
        const group = dispatcher.findGroup(route, alert.labels)
        const labels = groupLabelsFor(route, alert.labels)
        const key = group?.key ?? groupKeyFor(route, labels)
        return group?.has(alert.labels.fingerprint) ? [] : [{ alert, route, key, labels }]
      }),
    )
    for (const ofGroup of Map.groupBy(assigned, ({ route, key }) => `${route.id} ${key}`).values()) {
      const [group] = ofGroup as [GroupIdentity & { readonly alert: Alert }]
      this.keep(
        Array.from(ofGroup, ({ alert }) => alert),
        group,
      )
      this.groupStopped(group)
    }
  }

  /** The alerts that must stay on disk for `start`. */
  fingerprints(): Iterable<Fingerprint> {
    return this.#withheld.values().flatMap(({ alerts }) => alerts.keys())
  }

  /**
   * If no alert of a notification's group fires any more, returns all its resolved alerts, including those that have
   * left it. Otherwise returns none.
   */
  endedAlertsOf({ path, routeId, now }: Notification): readonly Alert[] {
    const groups = this.#options.current().dispatcher.groupsWithKey(path.group)
    const group = groups.find(({ route }) => route.id === routeId)
    const alerts = group?.route.closesSuppressedIncidents ? [...group.alerts] : []
    if (alerts.length === 0 || !alerts.every((alert) => isResolvedAt(alert, now))) return []
    const left = this.#withheld.get(path.group)?.alerts.values() ?? []
    return [...alerts, ...Array.from(left).filter(({ labels }) => !group?.has(labels.fingerprint))]
  }

  /**
   * For a forecast: returns the resolutions that an integration gets if a flush at `at` sends it nothing.
   * @param snapshot the group, or one of its steps, as it is now
   */
  expectedAt(at: Instant, snapshot: Notification, target: Target): readonly Alert[] {
    const alerts = this.endedAlertsOf(snapshot)
    if (alerts.length === 0 || this.#isMuted(target, [snapshot], at)) return []
    return lackedBy(this.#lastOf(snapshot.groupKey, target), target, alerts)
  }

  /**
   * Await this just before the garbage collection of the notification log. Forgets the alerts that no integration has as
   * firing any more, and saves the log entries that are still needed for a resolution.
   */
  async gc(budget: TimeBudget): Promise<void> {
    await this.#expiredEntries.update((entry) => this.#awaitsResolution(entry), this.#options.clock.now(), budget)
    for (const withheld of this.#withheld.values()) {
      const lacked = new Set(this.#incidentsOf(withheld).flatMap(({ notification }) => notification.alerts))
      for (const [fingerprint, alert] of withheld.alerts) if (!lacked.has(alert)) withheld.alerts.delete(fingerprint)
      if (lacked.size === 0 && withheld.timer === undefined) this.#withheld.delete(withheld.key)
      if (budget.countItem()) await budget.yield()
    }
  }

  /** Stops retrying. */
  stop(): void {
    this.#isStopped = true
    for (const withheld of this.#withheld.values()) this.#stopRetries(withheld)
  }

  #closeAt(at: Instant, withheld: Withheld, { receiver }: Route): void {
    const { clock, startAt } = this.#options
    withheld.timer?.cancel()
    withheld.timer = clock.at(Math.max(at, startAt()), () => void this.#close(withheld), receiver)
  }

  /** Like a group's flush, this replaces the previous attempts, and is repeated after `group_interval`. */
  async #close(withheld: Withheld): Promise<void> {
    const { clock, current, deliveries } = this.#options
    const { timer: elapsed } = withheld
    await deliveries.currentState.prepare([...withheld.alerts.values()])
    if (withheld.timer !== elapsed) return
    for (const handle of withheld.handles.values()) deliveries.loops.drop(handle)
    const isRetried = clock.now() <= withheld.retriedUntil
    const due = isRetried ? this.#incidentsOf(withheld).filter((incident) => this.#isDue(incident, withheld)) : []
    const route = due[0]?.routes[0]
    if (route !== undefined) this.#closeAt(clock.now() + route.groupInterval, withheld, route)
    const { timer: next } = withheld
    const results = await Promise.all(due.map((incident) => this.#send(incident, withheld)))
    if (withheld.timer !== next || !results.every(Boolean)) return
    this.#stopRetries(withheld)
    if (current().dispatcher.groupsWithKey(withheld.key).length === 0) this.#withheld.delete(withheld.key)
  }

  #isDue({ notification, target, routes }: OpenIncident, withheld: Withheld): boolean {
    const last = this.#lastOf(notification.groupKey, target)
    if (last?.mayStillFire(notification.alerts)) return false
    // The time intervals of a route apply only to its own receiver, not to one that a reload has replaced.
    const own = routes.filter(({ receiver }) => receiver === routeReceiverOf(notification))
    return !this.#hasGroup(routes, withheld) && !this.#isMuted(target, own, notification.now)
  }

  /** A mute time promises quiet. Closing an incident disturbs no one, but a chat message or a mail does. */
  #isMuted({ integration }: Target, routes: readonly TimedRoute[], at: Instant): boolean {
    if (keepsIncidents(integration.name) || routes.length === 0) return false
    const { timeIntervals } = this.#options.current().config
    return routes.every((route) => mutedByTimes(route, timeIntervals, at).length > 0)
  }

  #hasGroup(routes: readonly Route[], { key }: Withheld): boolean {
    const groups = this.#options.current().dispatcher.groupsWithKey(key)
    return groups.some((group) => routes.some(({ receiver }) => receiver === group.route.receiver))
  }

  async #send({ notification, target, routes }: OpenIncident, withheld: Withheld): Promise<boolean> {
    const { current, deliveries } = this.#options
    const { timer } = withheld
    const { integration } = target
    const { groupKey, routeId } = notification
    const route = routes.find(({ id }) => id === routeId) as Route
    const { labels: routeLabels } = await current().renderRouteLabels({ ...notification, receiver: route.receiver })
    if (withheld.timer !== timer) return false
    this.#expiredEntries.restore(groupKey, integration)
    const handle = withheld.handles.get(idOf(notification)) ?? { groupKey }
    withheld.handles.set(idOf(notification), handle)
    const marked = markedForPath({ ...notification, routeLabels }, route, current())
    const isReopened = (): boolean => this.#hasGroup(routes, withheld)
    return deliveries.loops.closeIncident({ integration, notification: marked, isReopened }, handle)
  }

  #stopRetries(withheld: Withheld): void {
    const { bus, deliveries } = this.#options
    withheld.timer?.cancel()
    withheld.timer = undefined
    for (const handle of withheld.handles.values()) {
      deliveries.loops.release(handle)
      bus.emit({ type: 'deliveries ended', groupKey: handle.groupKey })
    }
    withheld.handles.clear()
  }

  /** The routes are looked up anew, because a reload may have changed them. An alert that fires again is left out. */
  #incidentsOf(withheld: Withheld): readonly OpenIncident[] {
    const { alerts, clock, current } = this.#options
    const { key, labels } = withheld
    const resolved = [...withheld.alerts.values()].filter((alert) =>
      isResolvedAt(alerts.find(alert.labels.fingerprint) ?? alert, clock.now()),
    )
    const matching = resolved.flatMap((alert) =>
      matchRoutes(current().config.route, alert.labels).filter((route) =>
        groupLabelsFor(route, alert.labels).equals(labels),
      ),
    )
    // A group that a reload has moved keeps its old key, so another key only counts if no route has this one.
    const routes = [...Map.groupBy(new Set(matching), ({ receiver }) => receiver).values()].flatMap((ofReceiver) => {
      const withKey = ofReceiver.filter((route) => groupKeyFor(route, labels) === key)
      return withKey.length > 0 ? withKey : ofReceiver
    })
    return this.#incidentsOn(routes, withheld, resolved).filter((incident) =>
      incident.routes.some((route) => route.closesSuppressedIncidents),
    )
  }

  /** Covers the receivers of these routes, and the steps, rota members and fallbacks that the group has notified. */
  #incidentsOn(
    routes: readonly Route[],
    { key, labels }: Pick<Group, 'key' | 'labels'>,
    resolved: readonly Alert[],
  ): readonly OpenIncident[] {
    const { clock, deliveries, retiredPaths } = this.#options
    const now = clock.now()
    const byDestination = new Map<string, Notification>()
    for (const route of routes) {
      const own = snapshotOf({ route, key, labels, alerts: [], nextFlush: now + route.groupInterval }, now)
      for (const each of [own, ...retiredPaths.incidentsOf(own).map(({ notification }) => notification)])
        if (!byDestination.has(idOf(each)) || routeReceiverOf(each) === route.receiver)
          byDestination.set(idOf(each), each)
    }
    return [...byDestination.values()].flatMap((notification) =>
      deliveries.loops.targetsOf(notification, undefined).flatMap((target) => {
        const alerts = lackedBy(this.#lastOf(notification.groupKey, target), target, resolved)
        if (alerts.length === 0) return []
        return { notification: { ...notification, alerts }, target, routes: routesTo(notification, routes) }
      }),
    )
  }

  #lastOf(groupKey: string, { integration, last }: Target): LastNotification | undefined {
    return last ?? this.#expiredEntries.last(groupKey, integration)
  }

  /** Entries on other paths need no saving, because the log keeps them while their group fires. */
  #awaitsResolution({ groupKey, receiver, integration: name, index }: LogEntry): boolean {
    const { current, deliveries } = this.#options
    const groups = current().dispatcher.groupsWithKey(groupKey)
    const hasGroup = groups.some(({ route }) => route.receiver === receiver && route.closesSuppressedIncidents)
    const isClosing = this.#withheld.get(groupKey)?.timer !== undefined
    return (hasGroup || isClosing) && deliveries.loops.sendsResolved({ receiver, name, index }) === true
  }
}

function newWithheld({ key, labels }: { readonly key: string; readonly labels: LabelSet }): Withheld {
  return { key, labels, alerts: new Map(), handles: new Map(), timer: undefined, retriedUntil: 0 }
}

/** Returns the routes at which a path begins, or all routes if a reload has replaced its receiver. */
function routesTo(destination: Destination, routes: readonly Route[]): readonly Route[] {
  const own = routes.filter(({ receiver }) => receiver === routeReceiverOf(destination))
  return own.length > 0 ? own : routes
}

/** Returns the resolved alerts that an integration needs in order to close the group's incident. */
function lackedBy(
  last: LastNotification | undefined,
  { sendResolved }: Target,
  resolved: readonly Alert[],
): readonly Alert[] {
  return last && sendResolved ? last.stillOpenAmong(resolved).toSorted(compareAlerts) : []
}
