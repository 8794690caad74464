// Implements `CurrentState`: looks up the alerts of a waiting message again, and asks the stages about them.

import { type Alert, isResolvedAt } from '../../model/alert.ts'
import { isFromOutbox } from '../../model/delivery-path.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { withMarks } from '../../model/marks.ts'
import { type Notification, routeReceiverOf } from '../../model/notification.ts'
import { type Instant, second, zeroTimestamp } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import type { RecheckedAlert, RecheckScope } from '../delivery/current-state.ts'
import type { Dispatcher } from '../dispatch/dispatcher.ts'
import { snapshotOf } from '../dispatch/group.ts'
import { matchRoutes, type Route } from '../routing/route.ts'
import type { FlushContext } from './flush-context.ts'

type Sources = FlushContext & { readonly now: Instant; readonly removedRoute: Route }
type Unsuppressed = ReadonlyMap<Route, ReadonlySet<Alert>>
type Recheck = Readonly<{ alert: Alert; scope: RecheckScope; routes: readonly Route[] }>

/** See `CurrentState.recheck`. An alert passes if any of its routes lets it pass. */
export function recheckAlerts(
  copies: readonly Alert[],
  scopeOf: (alert: Alert) => RecheckScope,
  context: FlushContext,
): readonly RecheckedAlert[] {
  const removedRoute = { ...context.generation.config.route, muteTimeIntervals: [], activeTimeIntervals: [] }
  const sources = { ...context, now: context.clock.now(), removedRoute }
  const rechecks = copies.map((copy) => {
    const alert = currentVersion(copy, sources)
    const scope = scopeOf(copy)
    return { alert, scope, routes: routesOf(alert, scope, sources) }
  })
  const unsuppressed = unsuppressedByRoute(rechecks, sources)
  return rechecks.map((recheck) => {
    const { alert, routes } = recheck
    if (routes.length === 0) return { alert, verdict: 'rerouted', lacksRoute: true }
    const verdicts = routes.map((route) => verdictOn(route, recheck, { ...sources, unsuppressed }))
    return { alert, verdict: verdicts.find((each) => each === 'passes') ?? verdicts.findLast(Boolean) ?? 'suppressed' }
  })
}

/** Asks the stages once for each route. They need only the route's settings, so the group's key stays empty. */
function unsuppressedByRoute(rechecks: readonly Recheck[], { generation, now }: Sources): Unsuppressed {
  const pairs = rechecks.flatMap(({ alert, routes }) => routes.map((route) => ({ route, alert })))
  const byRoute = Array.from(
    Map.groupBy(pairs, ({ route }) => route),
    ([route, own]) => {
      const empty = snapshotOf({ route, key: '', labels: LabelSet.empty, alerts: [] }, now)
      const alerts = generation.pipeline.unsuppressed({ ...empty, alerts: own.map(({ alert }) => alert) })
      return [route, new Set(alerts)] as const
    },
  )
  return new Map(byRoute)
}

/** Returns undefined if the alert is suppressed on this route. */
function verdictOn(
  route: Route,
  { alert, scope }: Recheck,
  { escalator, unsuppressed, now }: Sources & { readonly unsuppressed: Unsuppressed },
): 'passes' | 'rerouted' | undefined {
  const isResolved = isResolvedAt(alert, now)
  const isSentAnyway = scope.isInDigest && route.notifyResolvedWhenMuted && isResolved
  if (!unsuppressed.get(route)?.has(alert) && !isSentAnyway) return undefined
  return scope.from === undefined || isResolved || escalator.isDue(alert, route, scope.receiver) ? 'passes' : 'rerouted'
}

/** See `CurrentState.groupOf`. */
export function alertsInGroupOf(notification: Notification, dispatcher: Pick<Dispatcher, 'groupsOf'>): Iterable<Alert> {
  const {
    alerts: [first],
    path,
  } = notification
  if (first === undefined || isFromOutbox(path)) return []
  const from = routeReceiverOf(notification)
  const groups = dispatcher.groupsOf(first.labels)
  return groups.find(({ key, route }) => route.receiver === from && key === path.group)?.alerts ?? []
}

function routesOf(
  alert: Alert,
  { receiver, from = receiver, groupKey }: RecheckScope,
  { generation: { config, dispatcher }, rotas, now, removedRoute }: Sources,
): readonly Route[] {
  const { labels } = alert
  const routes = matchRoutes(config.route, labels).filter((route) => rotas.leadsTo(route.receiver, from, now))
  // A reload removes the route of `DiskFull` while its resolution waits in a digest. The resolution is still sent.
  if (routes.length === 0 && isResolvedAt(alert, now)) return [removedRoute]
  if (groupKey === undefined || routes.length < 2) return routes
  const own = routes.filter((route) => dispatcher.findGroup(route, labels)?.key === groupKey)
  return own.length > 0 ? own : routes
}

function currentVersion(copy: Alert, { alerts, mayLack, now }: Sources): Alert {
  const stored = alerts.find(copy.labels.fingerprint)
  if (stored === undefined && mayLack(copy.labels)) return copy
  // The store has forgotten the alert, so it has resolved. It ends a second ago, because the caller's `now` may be
  // older.
  if (stored === undefined) return isResolvedAt(copy, now) ? copy : { ...copy, endsAt: timestampOf(now - second) }
  const alert = isResolvedAt(stored, now) ? stored : { ...stored, endsAt: zeroTimestamp }
  return copy.marks === undefined ? alert : withMarks(alert, copy.marks)
}
