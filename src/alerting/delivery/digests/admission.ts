// Decides whether a rate limit lets a notification pass, or holds it for a digest. The functions are pure.

import { isResolvedAt } from '../../../model/alert.ts'
import type { Notification, NotificationReason } from '../../../model/notification.ts'
import type { Duration, Instant } from '../../../model/time/instant.ts'
import type { NotificationUpdate } from '../deduplication/notification-update.ts'
import { awaitsFirstAttempt, type DeliveryStatus, firingMessage, isOpen } from '../delivery-status.ts'

export type Admission =
  /** The notification is sent, and does not count towards the limit of the window. */
  | { readonly kind: 'free' }
  /** The notification is sent, and counts towards the limit of the window. */
  | { readonly kind: 'counted' }
  | { readonly kind: 'held'; readonly dueAt: Instant }

type Update = Pick<NotificationUpdate, 'alerts' | 'reason' | 'hasIncident' | 'lastNotified'>
type Limited = Pick<Notification, 'path' | 'digestOf' | 'now' | 'nextStep' | 'renotify'>

/**
 * The current rate limit window of an integration, and the integration's delivery statuses for the alerts of the
 * update.
 */
export interface WindowFacts {
  readonly per: Duration
  readonly isFull: boolean
  /** Whether an earlier attempt of the same notification, by any instance, has already been counted in this window. */
  readonly isCounted: boolean
  /** In the order of the update's alerts. */
  readonly statuses: () => readonly DeliveryStatus[]
  /** See `CurrentState.lastMinuteOnDuty`. */
  readonly lastMinuteOnDuty: (dueAt: Instant) => Instant | undefined
}

/** Notifications with these reasons have no new firing alert. */
const reasonsWithoutPage: readonly NotificationReason[] = [
  'repeat interval elapsed',
  'some alerts resolved',
  'all alerts resolved',
]

export function admissionOf(update: Update, notification: Limited, window: WindowFacts): Admission {
  const { alerts, reason, hasIncident } = update
  const { path, digestOf } = notification
  const isResolution = reason === 'all alerts resolved'
  // A digest is never held. Nor is the message that closes a group's incident, which a digest cannot do.
  if (alerts.length === 0 || digestOf !== undefined || (hasIncident && isResolution)) return { kind: 'free' }
  const held = { kind: 'held', dueAt: digestTime(notification, window.per) } as const
  // `DiskFull` escalates to the team lead at 10:15, but the rate limit delays that page. It resolves at 10:17. The lead
  // never got it, so the resolution is not sent either: it goes into the digest, which drops it.
  if (path.step && isResolution && !window.statuses().some(firingMessage)) return held
  if (window.isCounted) return { kind: 'free' }
  if (!window.isFull || isUrgent(update, notification, held.dueAt, window)) return { kind: 'counted' }
  // `DiskFull` is held at 16:10, and its route is muted from 17:00. The digest of 17:00 would drop it, so it goes into
  // one at 16:59. `isUrgent` is asked about 17:00, or it would hold a page that passes because a step is due then.
  const earlier = window.lastMinuteOnDuty(held.dueAt)
  return earlier !== undefined && hasUnsentAlert(update, notification, window) ? { ...held, dueAt: earlier } : held
}

/**
 * Whether the integration lacks one of the firing alerts. Reminders and resolutions are worth no extra digest. An alert
 * that returns while its resolution is held is a new outage, which the integration lacks too.
 */
function hasUnsentAlert({ alerts }: Update, { now }: Limited, window: WindowFacts): boolean {
  const isSent = window.statuses().map((status) => isOpen(status) && firingMessage(status) !== undefined)
  return alerts.some((alert, index) => !isResolvedAt(alert, now) && !isSent[index])
}

/**
 * Returns the end of the window that contains `at`. Windows begin at multiples of their length, so all instances of a
 * cluster agree on them.
 */
export function windowEnd(per: Duration, at: Instant): Instant {
  return (Math.floor(at / per) + 1) * per
}

/**
 * Returns when the digest is due: normally at the end of the window. If a step follows after 10 minutes, the digest
 * waits for 5 minutes at most, so that the receiver has time to answer.
 */
function digestTime({ now, nextStep }: Limited, per: Duration): Instant {
  return Math.min(windowEnd(per, now), windowEnd(nextStep ? Math.ceil(nextStep.after / 2) : per, now))
}

/**
 * Whether a notification must be sent although the window is full. This happens only if an escalation step follows, and
 * in two cases:
 * - An acknowledgement has ended.
 * - The integration has not got one of the firing alerts yet, and the next step would be due no later than the digest.
 */
function isUrgent(
  { reason, lastNotified = 0 }: Update,
  { nextStep, renotify }: Limited,
  dueAt: Instant,
  { statuses }: WindowFacts,
): boolean {
  if (nextStep === undefined) return false
  if (renotify?.reason === 'acknowledgement ended' && (reason === renotify.reason || renotify.at > lastNotified))
    return true
  return (
    dueAt >= nextStep.at &&
    (!reasonsWithoutPage.includes(reason) || statuses().some((each) => awaitsFirstAttempt(each)))
  )
}
