// Adds the fields to a notification that tell the delivery what the alerts alone do not:
//
// - `renotify`: why the alerts are sent again before `repeat_interval`, such as the end of an acknowledgement
// - `nextStep`: when the group escalates, so that no rate limit holds the alerts until then
// - `notDue` and `isUnconfirmed`: which alerts wait for their resends after a downtime
//
// This file only collects the facts. The functions that it calls have the rules.

import type { Alert } from '../../model/alert.ts'
import { isFromOutbox } from '../../model/delivery-path.ts'
import { type Notification, namedReceiver } from '../../model/notification.ts'
import { hour } from '../../model/time/instant.ts'
import { withNextStep } from '../escalation/escalation-state.ts'
import { isShift, startOfShift } from '../pipeline/shifts.ts'
import type { FlushContext } from './flush-context.ts'
import { type RenotifyTriggers, withRenotify } from './renotify-triggers.ts'
import { withUnconfirmed } from './unconfirmed-rules.ts'

/** Call this after the stages have removed the suppressed alerts. */
export function withDeliveryHints(notification: Notification, context: FlushContext): Notification {
  const { escalator, deliveries, unconfirmed, clock } = context
  const { path, now, alerts } = notification
  if (isFromOutbox(path)) return notification
  const dutyStart = deliveries.rotaDelivery.dutyStartOf(notification)
  const escalation = escalator.escalationStateOf(notification)
  // A step needs no further triggers: `escalation.newWaits` covers the same events.
  const others = path.step === undefined && alerts.length > 0 ? triggersOfRoute(notification, context) : undefined
  const hinted = withRenotify(withNextStep(notification, escalation), { ...others, dutyStart, escalation })
  // After a click on "Escalate now", the step is paged even if Prometheus has not resent the alert yet.
  const isRequested = path.step !== undefined && escalation?.requested.includes(path.step.id)
  const isWaiting = (alert: Alert): boolean => !isRequested && unconfirmed.waitsUntil(alert, now) > now
  return withUnconfirmed(hinted, isWaiting, clock.now())
}

function triggersOfRoute(notification: Notification, context: FlushContext): RenotifyTriggers {
  const { generation, deliveries, endedSilences, retention } = context
  const { path, routeId, now, repeatInterval } = notification
  const { timeIntervals } = generation.config
  // If a shift began longer ago than this, an ordinary repeat is due anyway.
  const within = Math.min(Math.max(repeatInterval, hour), retention)
  const group = generation.dispatcher.groupsWithKey(path.group).find(({ route }) => route.id === routeId)
  return {
    silenceEnd: endedSilences.lastEnd(notification, generation.receiverLabels.get(namedReceiver(notification))),
    shiftStart: isShift(notification, timeIntervals)
      ? startOfShift(notification, timeIntervals, { now, within })
      : undefined,
    routeRestoredAt: group?.routeRestoredAt,
    episodeStarts: deliveries.fallbacks.episodeStartsOf(deliveries.rotaDelivery.toOnCall(notification)),
  }
}
