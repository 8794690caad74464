// Finds the integrations that still have a group's resolved alerts as firing: at the group's receiver, and at the
// steps, rota members and fallbacks that it has notified. The functions change nothing.

import { type Alert, compareAlerts } from '../../model/alert.ts'
import { type Destination, idOf } from '../../model/delivery-path.ts'
import { type Notification, routeReceiverOf } from '../../model/notification.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import type { DeliveryChain } from '../delivery/delivery-chain.ts'
import type { Target } from '../delivery/retries/delivery-loops.ts'
import { type Group, groupKeyFor, snapshotOf } from '../dispatch/group.ts'
import type { ExpiredEntries } from '../notification-log/expired-entries.ts'
import { groupLabelsFor, matchRoutes, type Route } from '../routing/route.ts'
import type { RetiredPaths } from './retired-paths.ts'

export interface IncidentSources {
  readonly clock: Clock
  readonly deliveries: Pick<DeliveryChain, 'loops'>
  readonly retiredPaths: Pick<RetiredPaths, 'incidentsOf'>
  readonly expiredEntries: ExpiredEntries
}

/** Resolved alerts of a group, which need not exist any more. */
export interface ResolvedGroup extends Pick<Group, 'key' | 'labels'> {
  readonly resolved: readonly Alert[]
}

/** An integration whose last message was firing, and the notification with the resolutions that it lacks. */
export interface OpenIncident {
  readonly notification: Notification
  /** Its `last` may have expired. */
  readonly target: Target
  /** The routes that lead to it. There are several if routes have the same matchers and receiver. */
  readonly routes: readonly Route[]
}

/** Returns the incidents that a group has opened through these routes. */
export function findOpenIncidents(
  { key, labels, resolved }: ResolvedGroup,
  routes: readonly Route[],
  { clock, deliveries, retiredPaths, expiredEntries }: IncidentSources,
): readonly OpenIncident[] {
  const now = clock.now()
  const byDestination = new Map<string, Notification>()
  for (const route of routes) {
    const own = snapshotOf({ route, key, labels, alerts: [], nextFlush: now + route.groupInterval }, now)
    // Routes with the same matchers see each other's paths. A path gets the settings of the route at which it begins.
    for (const each of [own, ...retiredPaths.incidentsOf(own).map(({ notification }) => notification)])
      if (!byDestination.has(idOf(each)) || routeReceiverOf(each) === route.receiver)
        byDestination.set(idOf(each), each)
  }
  return [...byDestination.values()].flatMap((notification) =>
    deliveries.loops.targetsOf(notification, undefined).flatMap((found) => {
      const target = withExpiredEntry(found, notification.groupKey, expiredEntries)
      const alerts = lackedBy(target, resolved)
      if (alerts.length === 0) return []
      return { notification: { ...notification, alerts }, target, routes: routesTo(notification, routes) }
    }),
  )
}

/** Returns the routes that would form a group with these labels from its alerts. */
export function routesOfGroup({ key, labels, resolved }: ResolvedGroup, root: Route): readonly Route[] {
  const matching = resolved.flatMap((alert) =>
    matchRoutes(root, alert.labels).filter((route) => groupLabelsFor(route, alert.labels).equals(labels)),
  )
  // A group that a reload has moved keeps its old key, so a route with another key counts if none has this one.
  return [...Map.groupBy(new Set(matching), ({ receiver }) => receiver).values()].flatMap((ofReceiver) => {
    const withKey = ofReceiver.filter((route) => groupKeyFor(route, labels) === key)
    return withKey.length > 0 ? withKey : ofReceiver
  })
}

/** Returns the target with its last notification, even if the notification log no longer has that. */
export function withExpiredEntry(target: Target, groupKey: string, expiredEntries: ExpiredEntries): Target {
  return target.last ? target : { ...target, last: expiredEntries.last(groupKey, target.integration) }
}

/** Returns the resolved alerts that an integration needs in order to close the group's incident. */
export function lackedBy({ last, sendResolved }: Target, resolved: readonly Alert[]): readonly Alert[] {
  return last && sendResolved ? last.stillOpenAmong(resolved).toSorted(compareAlerts) : []
}

/** Returns the routes at which a path begins, or all routes if a reload has replaced its receiver. */
function routesTo(destination: Destination, routes: readonly Route[]): readonly Route[] {
  const own = routes.filter(({ receiver }) => receiver === routeReceiverOf(destination))
  return own.length > 0 ? own : routes
}
