// Finds the destinations that still have a group's alerts as firing. It changes nothing.
//
// `day-shift` is paged for `DiskFull` at 17:50, and goes off call at 18:00. Its path is now *retired*, as after a
// reload that changes a rota, a step or a fallback. No flush reaches it any more, but its incident is still open.

import { type Alert, compareAlerts, isResolvedAt } from '../../model/alert.ts'
import { type Destination, idOf, isIndirect } from '../../model/delivery-path.ts'
import { addressedTo, type Notification, routeReceiverOf } from '../../model/notification.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { DeliveryChain } from '../delivery/delivery-chain.ts'
import type { GroupHandle } from '../delivery/delivery-layer.ts'
import { isResolutionPending } from '../delivery/pending-resolutions.ts'
import type { Recipient, Target } from '../delivery/retries/delivery-loops.ts'
import { type Group, groupKeyFor, snapshotOf } from '../dispatch/group.ts'
import { stepsOf } from '../escalation/steps.ts'
import type { Generation } from '../generation/generation.ts'
import type { NotificationLog } from '../notification-log/notification-log.ts'
import { closingTime } from '../pipeline/resolved-when-muted.ts'
import { groupLabelsFor, type Route } from '../routing/route.ts'

export interface IncidentSources {
  readonly notificationLog: NotificationLog
  readonly deliveries: DeliveryChain
  readonly current: () => Generation
}

/** A group's notification for one destination, and the integrations there. */
export interface Incident {
  readonly notification: Notification
  readonly recipients: readonly Recipient[]
}

/** Resolved alerts of a group, which need not exist any more. */
type EndedGroup = Pick<Group, 'key' | 'labels'> & { readonly alerts: readonly Alert[] }

/** One integration's incident, with the resolutions that it lacks and the routes that lead to it. */
export interface LeftOpen extends Pick<Target, 'integration' | 'last'> {
  readonly notification: Notification
  readonly routes: readonly Route[]
}

export class OpenIncidents {
  readonly #sources: IncidentSources

  constructor(sources: IncidentSources) {
    this.#sources = sources
  }

  /**
   * Returns where the group may have incidents: on indirect paths and, if a reload has put a rota in place of a plain
   * receiver, at that receiver. As in Alertmanager, a receiver that another plain one has replaced gets nothing.
   */
  of(snapshot: Notification, further: readonly Destination[] = []): readonly Incident[] {
    const { notificationLog, deliveries, current } = this.#sources
    const { loops, statuses } = deliveries
    const { path } = snapshot
    const { config, receivers } = current()
    const earlier = (config.rotas.has(snapshot.receiver) ? [...receivers] : []).filter(([receiver, integrations]) =>
      integrations.some(({ name, index }) => notificationLog.find(path.group, { receiver, name, index })),
    )
    const destinations = [
      ...further,
      ...notificationLog.indirectDestinationsOf(path.group),
      ...loops.indirectAttemptsOf(path.group),
      ...earlier.map(([receiver]) => ({ path, receiver })),
    ]
    return Array.from(new Map(destinations.map((each) => [idOf(each), each])).values(), (destination) => {
      const notification = addressedTo(snapshot, destination)
      const recipients = loops
        .targetsOf(notification, undefined)
        .map((each) => ({ ...each, deliveryStatusOf: statuses.of(notification.groupKey, each.integration) }))
      return { notification, recipients }
    })
  }

  /**
   * Returns the incidents that lack the resolutions of these alerts, and get them after their group has closed.
   * @param routes by default, those that would form the group now
   */
  leftOpen(group: EndedGroup, now: Instant, routes = this.#routesOf(group)): readonly LeftOpen[] {
    const all = routes.flatMap((route) => {
      const own = snapshotOf({ ...group, route, alerts: [], nextFlush: now + route.groupInterval }, now)
      return this.of(own, [own]).map((incident) => ({ ...incident, route }))
    })
    return [...Map.groupBy(all, ({ notification }) => idOf(notification)).values()].flatMap((found) => {
      // Routes with the same matchers see each other's paths. A path gets the settings of the route at which it begins.
      const own = found.filter(({ notification, route }) => route.receiver === routeReceiverOf(notification))
      const { notification, recipients } = own.at(-1) ?? (found[0] as Incident)
      const leading = own.length > 0 ? own.map(({ route }) => route) : routes
      if (!leading.some((route) => closingTime(route) === 'after the group')) return []
      return recipients.flatMap((target) => {
        const { last, alerts } = this.lackedBy(target, { ...notification, alerts: group.alerts })
        return alerts.length === 0
          ? []
          : { ...target, last, notification: { ...notification, alerts }, routes: leading }
      })
    })
  }

  /** Returns the resolved alerts that would close an integration's incident, and its last message, however old. */
  lackedBy(target: Target, { groupKey, alerts }: Pick<Notification, 'groupKey' | 'alerts'>) {
    const last = target.last ?? this.#sources.notificationLog.expired?.last(groupKey, target.integration)
    return { last, alerts: last && target.sendResolved ? last.stillOpenAmong(alerts).toSorted(compareAlerts) : [] }
  }

  /**
   * Returns the incidents that are retired, and that this group has to close. Routes with the same matchers have groups
   * with the same key, and only one of these may close an incident: the group whose receiver the path begins at. If a
   * reload has removed that receiver, it is the group of the rota that has replaced it, or else the first group.
   */
  retired(snapshot: Notification, all = this.of(snapshot)): readonly Incident[] {
    if (all.length === 0) return all
    const generation = this.#sources.current()
    const { config, dispatcher } = generation
    const { alerts, path, receiver, routeId, now } = snapshot
    const groups = dispatcher.groupsWithKey(path.group)
    const matching = alerts[0] === undefined ? [] : dispatcher.routesOf(alerts[0].labels)
    const own = matching.find(({ id }) => id === routeId)
    const routes = [
      ...new Set([...groups.map(({ route }) => route), ...matching.filter(({ key }) => key === own?.key)]),
    ]
    // The day shift's route has escalated `DiskFull` at 17:50, and is muted from 18:00. It cannot send the step's
    // resolution at 19:00, so the night shift's route with the same receiver does.
    const sending = routes.filter(
      (route) => route.id === routeId || route.receiver !== receiver || generation.mutedBy(route, now).length === 0,
    )
    const inUse = new Set(sending.flatMap((route) => this.#destinationsOf(route, snapshot)).map(idOf))
    // A reload renames a rota, so its member has two incidents. If another group closed the old one at 10:10, and the
    // alert returned before the rota's flush at 10:13, the member's last message would say "resolved".
    const first = groups.find(({ route }) => config.rotas.has(route.receiver)) ?? groups[0]
    const isFirst = (first?.route.id ?? routeId) === routeId
    return all.filter(({ notification }) => {
      const from = routeReceiverOf(notification)
      const isAdopted = isFirst && !routes.some((route) => route.receiver === from)
      return (from === receiver || !isIndirect(notification.path) || isAdopted) && !inUse.has(idOf(notification))
    })
  }

  /** Whether an integration on a retired path still lacks the resolution of one of the group's alerts. */
  hasRetiredOpen(snapshot: Notification): boolean {
    const retired = this.retired(snapshot)
    return snapshot.alerts.some((alert) => isPendingAt(retired, alert, snapshot.now))
  }

  /**
   * Returns a notification as it goes to a new member of a rota at the time `at`. `DiskFull` resolves at 17:59, and
   * stays in its group because the day shift's service is down. The night shift never got it, so it is left out.
   */
  forNewMember(snapshot: Notification, group: GroupHandle, at: Instant): Notification {
    if (!snapshot.alerts.some((alert) => isResolvedAt(alert, snapshot.now))) return snapshot
    const notification = { ...snapshot, now: at }
    const recipients = this.#sources.deliveries.rotaDelivery.recipientsOf(notification, group)
    // If a message to the new member is being sent, it may have these alerts as firing, so they stay.
    if (recipients.some(({ activity }) => activity?.attempt !== undefined)) return snapshot
    const all = this.of(notification)
    const isForOthers = (alert: Alert): boolean =>
      isResolvedAt(alert, at) && isPendingAt(all, alert, at) && !isPendingAt([{ notification, recipients }], alert, at)
    return { ...snapshot, alerts: snapshot.alerts.filter((alert) => !isForOthers(alert)) }
  }

  /** A group that a reload has moved keeps its old key, so a route with another key counts if none has this one. */
  #routesOf({ key, labels, alerts }: EndedGroup): readonly Route[] {
    const { dispatcher } = this.#sources.current()
    const matching = alerts.flatMap((alert) =>
      dispatcher.routesOf(alert.labels).filter((route) => groupLabelsFor(route, alert.labels).equals(labels)),
    )
    return [...Map.groupBy(new Set(matching), ({ receiver }) => receiver).values()].flatMap((ofReceiver) => {
      const withKey = ofReceiver.filter((route) => groupKeyFor(route, labels) === key)
      return withKey.length > 0 ? withKey : ofReceiver
    })
  }

  /** Returns where a route sends a group now: its receiver and steps, or whoever is on call, and their fallbacks. */
  #destinationsOf(route: Route, { path, groupLabels: labels, now }: Notification): readonly Destination[] {
    const { deliveries, current } = this.#sources
    const own = snapshotOf({ route, key: path.group, labels, alerts: [] }, now)
    const steps = stepsOf(route, current()).map((step) =>
      addressedTo(own, { path: { ...path, step }, receiver: step.receiver }),
    )
    return [own, ...steps].flatMap((notification) => deliveries.rotaDelivery.inUse(notification))
  }
}

/** Whether any of these incidents has an alert as firing. */
export function isPendingAt(incidents: readonly Incident[], alert: Alert, now: Instant): boolean {
  return incidents.some(({ recipients }) => recipients.some((each) => isResolutionPending(each, alert, now)))
}
