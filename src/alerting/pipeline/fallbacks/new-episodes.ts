// An alert may resolve and fire again while a receiver or its fallback is down. The one that was down still has it as firing, so it would not be
// notified, and the last message that a person sees would be the other's "resolved". These functions find such alerts. They are pure.

import { type Alert, isResolvedAt } from '../../../model/alert.ts'
import { type Notification, withRenotification } from '../../../model/notification.ts'
import type { Instant } from '../../../model/time/instant.ts'
import type { LastNotification } from '../../notification-log/last-notification.ts'
import type { Recipient } from '../delivery/delivery-loops.ts'

/**
 * Returns a function that says when the present episode of an alert began, if the receiver has been notified without the alert since an earlier
 * episode. A message to a fallback from before that time is about the earlier episode. The function returns 0 if any message counts.
 * @param last the entry of an integration of the receiver
 */
export function episodeStarts(last: LastNotification | undefined): (alert: Alert) => Instant {
  return ({ labels, startsAt }) => (last && last.statusOf(labels) !== 'firing' ? Math.min(startsAt.at, last.at) : 0)
}

/** Like `episodeStarts`, for a message to the receiver. Takes an integration of a fallback. */
export function episodeStartsAfterFallback({ receiptOf, last }: Recipient): (alert: Alert) => Instant {
  return ({ labels, startsAt }) => {
    const receipt = receiptOf(labels)
    // Only a resolution in the group's own message counts, because a digest does not close the group's incident.
    const hasEnd = receipt.state === 'named' && receipt.status === 'resolved' && receipt.digestKey === undefined
    return hasEnd ? Math.min(startsAt.at, last?.at ?? 0) : 0
  }
}

/** Has the notification sent again to each integration that was last notified before the present episode of one of its firing alerts. */
export function withNewEpisodes(
  notification: Notification,
  starts: readonly ((alert: Alert) => Instant)[],
): Notification {
  let at = 0
  for (const alert of notification.alerts)
    if (!isResolvedAt(alert, notification.now)) at = Math.max(at, ...starts.map((startOf) => startOf(alert)))
  return withRenotification(notification, [{ at, reason: 'new alerts added' }])
}
