// Decides whether a rate limit lets a notification pass, or holds it for a digest. The functions are pure.

import type { Notification, NotificationReason } from '../../../model/notification.ts'
import { isOfDigest } from '../../../model/origin.ts'
import type { Duration, Instant } from '../../../model/time/instant.ts'
import type { NotificationUpdate } from '../delivery/notification-update.ts'
import { awaitsFirstAttempt, firingMessage, type Receipt } from '../delivery/receipts.ts'

export type Admission =
  /** It is sent, and takes no place in the window. */
  | { readonly kind: 'free' }
  /** It is sent, and takes a place. */
  | { readonly kind: 'counted' }
  | { readonly kind: 'held'; readonly dueAt: Instant }

type Update = Pick<NotificationUpdate, 'alerts' | 'reason' | 'hasIncident' | 'lastNotified'>
type Limited = Pick<Notification, 'origin' | 'now' | 'nextStep' | 'renotify'>

/** The present window of an integration, and what the integration has of the alerts of the update. */
export interface WindowFacts {
  readonly per: Duration
  readonly isFull: boolean
  /** Whether an earlier attempt of the same notification, by any member, has taken a place. */
  readonly hasPlace: boolean
  readonly receipts: () => readonly Receipt[]
}

/** Notifications with these reasons have no new firing alert. */
const reasonsWithoutPage: readonly NotificationReason[] = [
  'repeat interval elapsed',
  'some alerts resolved',
  'all alerts resolved',
]

export function admissionOf(update: Update, notification: Limited, window: WindowFacts): Admission {
  const { alerts, reason, hasIncident } = update
  const { origin } = notification
  const isResolution = reason === 'all alerts resolved'
  // A digest is never held again. Nor is the message that closes a group's incident, because a digest cannot close it.
  if (alerts.length === 0 || isOfDigest(origin) || (hasIncident && isResolution)) return { kind: 'free' }
  const held = { kind: 'held', dueAt: digestTime(notification, window.per) } as const
  // A step that was never sent these alerts must not be woken by their resolution. The digest drops it.
  if (origin.kind === 'step' && isResolution && !window.receipts().some(firingMessage)) return held
  if (window.hasPlace) return { kind: 'free' }
  return window.isFull && !isUrgent(update, notification, held.dueAt, window) ? held : { kind: 'counted' }
}

/** Returns the end of the window that contains a time. Windows begin at multiples of their length, so the members of a cluster agree on them. */
export function windowEnd(per: Duration, at: Instant): Instant {
  return (Math.floor(at / per) + 1) * per
}

/** A digest is due at the end of the window. On a route that escalates, it comes early enough to leave the receiver half of its time to answer. */
function digestTime({ now, nextStep }: Limited, per: Duration): Instant {
  return Math.min(windowEnd(per, now), windowEnd(nextStep ? Math.ceil(nextStep.after / 2) : per, now))
}

/**
 * Whether a notification is sent although the window is full. On a route that escalates, it is if an acknowledgement has ended, or if the next step
 * would otherwise be notified first.
 */
function isUrgent(
  { reason, lastNotified = 0 }: Update,
  { nextStep, renotify }: Limited,
  dueAt: Instant,
  { receipts }: WindowFacts,
): boolean {
  if (nextStep === undefined) return false
  if (renotify?.reason === 'acknowledgement ended' && (reason === renotify.reason || renotify.at > lastNotified))
    return true
  return (
    dueAt >= nextStep.at &&
    (!reasonsWithoutPage.includes(reason) || receipts().some((each) => awaitsFirstAttempt(each)))
  )
}
