// What the API says about a group as a whole: when it is flushed and notified next, and what it has not sent yet.

import type { Alert } from '../../model/alert.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { TimeSpan } from '../../model/time/zoned-time.ts'
import { runSync } from '../../platform/event-loop/chunked.ts'
import { firingMessage } from '../delivery/delivery-status.ts'
import { type Group, snapshotOf } from '../dispatch/group.ts'
import type { FlushContext } from '../flush/flush-context.ts'
import { type Flushes, Forecaster } from './forecast.ts'

/** A forecast costs as much as a flush, does not yield to the event loop, and is asked for far more often. */
export const maxForecastAlerts = 1000

/** Returns when a group is flushed from now on. */
export function flushesOf(group: Group, { clock, startAt, escalator, handovers }: FlushContext): Flushes {
  const { nextFlush: phase, route } = group
  const from = Math.max(clock.now(), startAt())
  const { waits, steps = [], nextStepAt, flushBeforeStep = phase } = escalator.viewOf(group) ?? {}
  const handoverIn = (span: TimeSpan): Instant | undefined => handovers.firstIn(route, span)
  const handover = group.timer.flushes > 0 ? handoverIn({ first: clock.now() + 1, last: phase }) : undefined
  const first = Math.max(Math.min(handover ?? phase, flushBeforeStep), from)
  // The escalation of a new group is first evaluated at its flush.
  const escalation =
    waits && steps.length > 0 ? { waits, nextStepAt, from: escalator.of(group) ? from : first } : undefined
  return { first, phase, interval: route.groupInterval, handoverIn, escalation }
}

/** Returns when a group's receiver gets its next message. Undefined if none is expected, or the group is too large. */
export function nextNotification(group: Group, now: Instant, context: FlushContext): Instant | undefined {
  if (group.size > maxForecastAlerts) return undefined
  const { deliveries, rotas, closer } = context
  const snapshot = snapshotOf(group, now)
  const firstMessageAt = (at: Instant): Instant | undefined => {
    const duty = rotas.dutyAt(snapshot.receiver, at)
    const forMember = duty ? closer.incidents.forNewMember(snapshot, group, at) : snapshot
    const forecaster = new Forecaster(forMember, { ...flushesOf(group, context), duty }, context)
    const targets = deliveries.rotaDelivery.targetsOf({ ...snapshot, now: at }, group)
    const times = targets.flatMap((target) => runSync(forecaster.next(target))?.at ?? [])
    return times.length === 0 ? undefined : Math.min(...times)
  }
  const handover = rotas.dutyAt(snapshot.receiver, now)?.endsAt
  return firstMessageAt(now) ?? (handover && Number.isFinite(handover) ? firstMessageAt(handover) : undefined)
}

/** Returns a test for the alerts of a group that no integration of its receiver has been sent as firing. */
export function isUnsentIn(group: Group, now: Instant, { deliveries }: FlushContext): (alert: Alert) => boolean {
  const { route, key, labels } = group
  const targets = deliveries.rotaDelivery.targetsOf(snapshotOf({ route, key, labels, alerts: [] }, now))
  return (alert) => !targets.some((each) => firingMessage(each.deliveryStatusOf(alert.labels)))
}
