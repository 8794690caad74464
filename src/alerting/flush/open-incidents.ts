// Closes the incidents that a group leaves open because its alerts have resolved while suppressed. `DiskFull` is paged
// at 10:00, silenced at 10:05, and resolves at 10:30. The next flush sends nothing, and the group closes. Each
// integration that still has the alert as firing then gets its resolution from here.
//
// This is the default for a route without `notify_resolved_when_muted`. The resolved alerts wait outside their group.
// So they cannot cause a message about an alert that fires, and the next alert opens a new group with its own timer.

import { keepsIncidents } from '../../integrations/registry.ts'
import { type Alert, isResolvedAt } from '../../model/alert.ts'
import { idOf } from '../../model/delivery-path.ts'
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
import { type Group, groupKeyFor } from '../dispatch/group.ts'
import type { Generation } from '../generation/generation.ts'
import { ExpiredEntries, type ExpiredEntriesOptions } from '../notification-log/expired-entries.ts'
import type { LogEntry } from '../notification-log/log-entry.ts'
import { mutedByTimes, type TimedRoute } from '../pipeline/time-intervals.ts'
import { groupLabelsFor, matchRoutes, type Route } from '../routing/route.ts'
import {
  findOpenIncidents,
  type IncidentSources,
  lackedBy,
  type OpenIncident,
  routesOfGroup,
  withExpiredEntry,
} from './find-open-incidents.ts'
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

export class OpenIncidents {
  readonly #options: OpenIncidentsOptions
  readonly #sources: IncidentSources
  /** By the key of the group. */
  readonly #withheld = new Map<string, Withheld>()
  #isStopped = false

  constructor(options: OpenIncidentsOptions) {
    this.#options = options
    const { clock, deliveries, retiredPaths } = options
    this.#sources = { clock, deliveries, retiredPaths, expiredEntries: new ExpiredEntries(options) }
  }

  /** Call this when resolved alerts leave a group. Keeps those whose resolution an integration lacks. */
  keep(resolved: readonly Alert[], { route, key, labels }: GroupIdentity): void {
    if (!route.closesSuppressedIncidents) return
    const incidents = findOpenIncidents({ key, labels, resolved }, [route], this.#sources)
    if (incidents.length === 0) return
    const withheld = this.#withheld.get(key) ?? newWithheld({ key, labels })
    this.#withheld.set(key, withheld)
    for (const { notification } of incidents)
      for (const alert of notification.alerts) withheld.alerts.set(alert.labels.fingerprint, alert)
  }

  /** Whether resolved alerts of the group with this key are kept. */
  has(key: string): boolean {
    return this.#withheld.has(key)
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

  /** Returns the resolved alerts that have left the groups with this key, and whose resolution is still owed. */
  withheldOf(groupKey: string): readonly Alert[] {
    return [...(this.#withheld.get(groupKey)?.alerts.values() ?? [])]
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
    return [...alerts, ...this.withheldOf(path.group).filter(({ labels }) => !group?.has(labels.fingerprint))]
  }

  /**
   * For a forecast: returns the resolutions that an integration gets if a flush at `at` sends it nothing.
   * @param snapshot the group, or one of its steps, as it is now
   */
  expectedAt(at: Instant, snapshot: Notification, target: Target): readonly Alert[] {
    const alerts = this.endedAlertsOf(snapshot)
    if (alerts.length === 0 || this.#isMuted(target, [snapshot], at)) return []
    return lackedBy(withExpiredEntry(target, snapshot.groupKey, this.#sources.expiredEntries), alerts)
  }

  /**
   * Await this just before the garbage collection of the notification log. Forgets the alerts that no integration has
   * as firing any more, and saves the log entries that are still needed for a resolution.
   */
  async gc(budget: TimeBudget): Promise<void> {
    await this.#sources.expiredEntries.update(
      (entry) => this.#awaitsResolution(entry),
      this.#options.clock.now(),
      budget,
    )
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
    if (target.last?.mayStillFire(notification.alerts)) return false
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
    this.#sources.expiredEntries.restore(groupKey, integration)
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
    const group = { key, labels, resolved }
    const incidents = findOpenIncidents(group, routesOfGroup(group, current().config.route), this.#sources)
    return incidents.filter(({ routes }) => routes.some((route) => route.closesSuppressedIncidents))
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
