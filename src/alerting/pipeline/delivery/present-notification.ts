// Brings a notification that has waited up to date.

import { type Alert, compareAlerts } from '../../../model/alert.ts'
import { isNoticeAlert } from '../../../model/notice.ts'
import type { Notification } from '../../../model/notification.ts'
import type { Instant } from '../../../model/time/instant.ts'
import { withListedAlerts } from '../outbox/digest-summary.ts'
import type { PresentState, ReviewedAlert } from '../present-state.ts'
import { annotate } from './fallback-notification.ts'

/**
 * Returns the notification with the alerts that a flush would send now, and those of its own that have ended since. It may have none.
 * `PresentState.prepare` must have been called.
 */
export function presentNotification(waiting: Notification, present: PresentState, now: Instant): Notification {
  if (waiting.closesDigest) return waiting
  const alerts = presentAlerts(waiting, present)
  const notification = { ...waiting, now, alerts }
  const summarized = waiting.digestOf ? withListedAlerts({ ...waiting, now }, alerts) : notification
  return waiting.fallbackFor === undefined ? summarized : annotate(summarized)
}

/** Like `PresentState.review`, for the alerts of a digest, among which there may be notices. */
export function reviewHeld(held: readonly Alert[], receiver: string, present: PresentState): readonly ReviewedAlert[] {
  const reviewed = present.review(
    held.filter((alert) => !isNoticeAlert(alert)),
    receiver,
  )
  let next = 0
  return held.map((copy) => {
    const result: ReviewedAlert = isNoticeAlert(copy)
      ? { alert: copy, verdict: 'passes' }
      : (reviewed[next++] as ReviewedAlert)
    return present.isOutdated(result.alert) ? { ...result, verdict: 'suppressed' } : result
  })
}

function presentAlerts(waiting: Notification, present: PresentState): readonly Alert[] {
  const { alerts, receiver, fallbackFor = receiver, isNotice, digestOf } = waiting
  if (digestOf !== undefined)
    return reviewHeld(alerts.slice(1), fallbackFor, present).flatMap(({ alert, verdict }) =>
      verdict === 'passes' ? alert : [],
    )
  if (isNotice) return alerts.filter((alert) => !present.isOutdated(alert))
  const all = new Map([...alerts, ...present.groupOf(waiting)].map((alert) => [alert.labels.fingerprint, alert]))
  // The receiver of a removed step must go on seeing the alerts that it knows, or it would take them for resolved.
  const withheld = new Set(waiting.escalation?.withheld)
  return present
    .review([...all.values()], fallbackFor)
    .filter(
      ({ alert, verdict }) =>
        verdict === 'passes' || (verdict === 'rerouted' && withheld.has(alert.labels.fingerprint)),
    )
    .map(({ alert }) => alert)
    .sort(compareAlerts)
}
