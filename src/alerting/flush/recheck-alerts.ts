// Implements `CurrentState`: looks up the alerts of a waiting message again, and asks the stages about them.

import { type Alert, isResolvedAt } from '../../model/alert.ts'
import { isFromOutbox } from '../../model/delivery-path.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { withMarks } from '../../model/marks.ts'
import { type Notification, namedReceiver } from '../../model/notification.ts'
import { type Instant, second, zeroTimestamp } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import type { RecheckedAlert, RecheckScope } from '../delivery/current-state.ts'
import type { Dispatcher } from '../dispatch/dispatcher.ts'
import { snapshotOf } from '../dispatch/group.ts'
import { matchRoutes, type Route } from '../routing/route.ts'
import type { FlushContext } from './flush-context.ts'

type Sources = FlushContext & { readonly now: Instant }

/** See `CurrentState.recheck`. An alert passes if any of its routes lets it pass. */
export function recheckAlerts(
  copies: readonly Alert[],
  scopeOf: (alert: Alert) => RecheckScope,
  context: FlushContext,
): readonly RecheckedAlert[] {
  const { generation, escalator, clock } = context
  const { pipeline, config } = generation
  const now = clock.now()
  const sources = { ...context, now }
  const rechecks = copies.map(
    (copy): { alert: Alert; scope: RecheckScope; verdict: RecheckedAlert['verdict']; lacksRoute?: boolean } => ({
      alert: currentVersion(copy, sources),
      scope: scopeOf(copy),
      verdict: 'rerouted',
    }),
  )
  // A reload removes the route of `DiskFull` while its resolution waits in a digest. The resolution is still sent.
  const removedRoute: Route = { ...config.route, muteTimeIntervals: [], activeTimeIntervals: [] }
  const routed = rechecks.flatMap((recheck) => {
    const own = routesOf(recheck.alert, recheck.scope, sources)
    const routes = own.length === 0 && isResolvedAt(recheck.alert, now) ? [removedRoute] : own
    if (routes.length > 0) recheck.verdict = 'suppressed'
    else recheck.lacksRoute = true
    return routes.map((route) => ({ route, recheck }))
  })
  for (const [route, own] of Map.groupBy(routed, ({ route }) => route)) {
    const alerts = own.map(({ recheck }) => recheck.alert)
    const passing = new Set(
      pipeline.unsuppressed({ ...snapshotOf({ route, key: '', labels: LabelSet.empty, alerts: [] }, now), alerts }),
    )
    for (const { recheck } of own) {
      const { alert, scope } = recheck
      const isSentAnyway = scope.isInDigest && route.notifyResolvedWhenMuted && isResolvedAt(alert, now)
      if (!(passing.has(alert) || isSentAnyway) || recheck.verdict === 'passes') continue
      const isDue =
        scope.from === undefined || isResolvedAt(alert, now) || escalator.isDue(alert, route, scope.receiver)
      recheck.verdict = isDue ? 'passes' : 'rerouted'
    }
  }
  return rechecks
}

/** See `CurrentState.groupOf`. */
export function alertsInGroupOf(notification: Notification, dispatcher: Pick<Dispatcher, 'groupsOf'>): Iterable<Alert> {
  const {
    alerts: [first],
    path,
  } = notification
  if (first === undefined || isFromOutbox(path)) return []
  const from = path.step?.from ?? namedReceiver(notification)
  const groups = dispatcher.groupsOf(first.labels)
  return groups.find(({ key, route }) => route.receiver === from && key === path.group)?.alerts ?? []
}

function routesOf(
  { labels }: Alert,
  { receiver, from = receiver, groupKey }: RecheckScope,
  { generation: { config, dispatcher }, rotas, now }: Sources,
): readonly Route[] {
  const routes = matchRoutes(config.route, labels).filter((route) => rotas.leadsTo(route.receiver, from, now))
  if (groupKey === undefined || routes.length < 2) return routes
  const own = routes.filter((route) => dispatcher.findGroup(route, labels)?.key === groupKey)
  return own.length > 0 ? own : routes
}

function currentVersion(copy: Alert, { alerts, now }: Sources): Alert {
  const stored = alerts.find(copy.labels.fingerprint)
  // The store has forgotten the alert, so it has resolved. It ends a second ago, because the caller's `now` may be
  // older.
  if (stored === undefined) return isResolvedAt(copy, now) ? copy : { ...copy, endsAt: timestampOf(now - second) }
  const alert = isResolvedAt(stored, now) ? stored : { ...stored, endsAt: zeroTimestamp }
  return copy.marks === undefined ? alert : withMarks(alert, copy.marks)
}
