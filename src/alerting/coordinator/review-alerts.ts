// Answers `PresentState` from the alert store, and from the routes and stages of the configuration in force.

import { type Alert, isResolvedAt, withAnnotations } from '../../model/alert.ts'
import { fallbackAnnotation, isKeyOf } from '../../model/delivery-policy.ts'
import { escalatedAfterAnnotation, escalatedFromAnnotation } from '../../model/escalation.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import type { Notification } from '../../model/notification.ts'
import { type Instant, zeroTimestamp } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import type { AlertStore } from '../alerts/alert-store.ts'
import type { Dispatcher } from '../dispatch/dispatcher.ts'
import { notificationOf } from '../dispatch/group.ts'
import type { Pipeline } from '../pipeline/pipeline.ts'
import type { ReviewedAlert } from '../pipeline/present-state.ts'
import { matchRoutes, type Route } from '../routing/route.ts'

interface ReviewSources {
  readonly root: Route
  readonly alerts: Pick<AlertStore, 'find'>
  readonly pipeline: Pick<Pipeline, 'unsuppressed'>
  readonly now: Instant
}

/** See `PresentState.review`. An alert passes if any route to the receiver lets it pass. */
export function reviewAlerts(
  copies: readonly Alert[],
  receiver: string,
  sources: ReviewSources,
): readonly ReviewedAlert[] {
  const { root, pipeline, now } = sources
  const alerts = copies.map((copy) => presentVersion(copy, sources))
  // An end is still owed after its route is gone.
  const formerRoute: Route = { ...root, receiver, muteTimeIntervals: [], activeTimeIntervals: [] }
  const routed = alerts.flatMap((alert) => {
    const origin =
      alert.annotations.get(escalatedFromAnnotation) || alert.annotations.get(fallbackAnnotation) || receiver
    const routes = matchRoutes(root, alert.labels).filter((route) => route.receiver === origin)
    return (routes.length === 0 && isResolvedAt(alert, now) ? [formerRoute] : routes).map((route) => ({ route, alert }))
  })
  const verdicts = new Map<string, ReviewedAlert['verdict']>(
    routed.map(({ alert }) => [alert.labels.fingerprint, 'suppressed']),
  )
  for (const [route, own] of Map.groupBy(routed, ({ route }) => route)) {
    const flush = { groupKey: '', groupLabels: LabelSet.empty, now, untilNextFlush: 0, flush: 0 }
    const notification = notificationOf(route, { ...flush, alerts: own.map(({ alert }) => alert) })
    for (const alert of pipeline.unsuppressed(notification)) {
      const isRerouted = !isResolvedAt(alert, now) && lacksStep(route, alert, receiver)
      verdicts.set(alert.labels.fingerprint, isRerouted ? 'rerouted' : 'passes')
    }
  }
  return alerts.map((alert) => ({ alert, verdict: verdicts.get(alert.labels.fingerprint) ?? 'rerouted' }))
}

/** Whether a copy was escalated by a step that the route no longer has. */
function lacksStep({ escalate }: Route, { annotations }: Alert, receiver: string): boolean {
  const intended = annotations.get(fallbackAnnotation) || receiver
  return annotations.has(escalatedFromAnnotation) && !escalate.some((step) => step.receiver === intended)
}

/** See `PresentState.groupOf`. */
export function alertsInGroupOf(
  { alerts, groupKey, receiver, fallbackFor = receiver }: Notification,
  { root, dispatcher }: { readonly root: Route; readonly dispatcher: Pick<Dispatcher, 'findGroup'> },
): Iterable<Alert> {
  const [first] = alerts
  if (first === undefined) return []
  const groups = matchRoutes(root, first.labels).flatMap((route) => dispatcher.findGroup(route, first.labels) ?? [])
  return groups.find(({ key, route }) => route.receiver === fallbackFor && isKeyOf(key, groupKey))?.alerts ?? []
}

function presentVersion(copy: Alert, { alerts, now }: ReviewSources): Alert {
  const stored = alerts.find(copy.labels.fingerprint)
  if (stored === undefined) return isResolvedAt(copy, now) ? copy : { ...copy, endsAt: timestampOf(now) }
  const alert = isResolvedAt(stored, now) ? stored : { ...stored, endsAt: zeroTimestamp }
  const added = copy.annotations.only([escalatedAfterAnnotation, escalatedFromAnnotation, fallbackAnnotation])
  return added.size === 0 ? alert : withAnnotations(alert, added)
}
