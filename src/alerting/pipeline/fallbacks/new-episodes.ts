// An alert may resolve and fire again while a receiver or its fallback is down. The one that has missed the end finds no news in its entry of the
// notification log, and the last word of the other would stay "resolved". The functions are pure.

import { type Alert, isResolvedAt } from '../../../model/alert.ts'
import { type Notification, withRenotification } from '../../../model/notification.ts'
import type { Instant } from '../../../model/time/instant.ts'
import type { LastNotification } from '../../notification-log/last-notification.ts'
import type { Recipient } from '../delivery/delivery-loops.ts'

/**
 * Returns a function that says from when on a message to a fallback is about the present episode of an alert. An earlier one is not, because the
 * receiver has since been notified without the alert.
 * @param last the entry of an integration of the receiver
 */
export function episodeStarts(last: LastNotification | undefined): (alert: Alert) => Instant {
  return ({ labels, startsAt }) => (last && last.statusOf(labels) !== 'firing' ? Math.min(startsAt.at, last.at) : 0)
}

/** Like `episodeStarts`, for a message to the receiver. Takes an integration of a fallback. */
export function episodeStartsAfterFallback({ receiptOf, last }: Recipient): (alert: Alert) => Instant {
  return ({ labels, startsAt }) => {
    const receipt = receiptOf(labels)
    // An end in a digest does not close the incident of the group.
    const hasEnd = receipt.state === 'named' && receipt.status === 'resolved' && receipt.digestKey === undefined
    return hasEnd ? Math.min(startsAt.at, last?.at ?? 0) : 0
  }
}

/** Makes the firing alerts of a notification news to whoever was last notified before their episodes. */
export function withNewEpisodes(
  notification: Notification,
  starts: readonly ((alert: Alert) => Instant)[],
): Notification {
  let at = 0
  for (const alert of notification.alerts)
    if (!isResolvedAt(alert, notification.now)) at = Math.max(at, ...starts.map((startOf) => startOf(alert)))
  return withRenotification(notification, [{ at, reason: 'new alerts added' }])
}
