// An alert may resolve and fire again while a receiver is down. The fallback gets the resolution, but the receiver
// still has the alert as firing, and so would not be notified of the new episode. The last message that a person sees
// would say "resolved". The same can happen with the two roles swapped. These functions find such alerts, so that the
// notification is sent again. They are pure.

import type { Alert } from '../../../model/alert.ts'
import type { Instant } from '../../../model/time/instant.ts'
import type { LastNotification } from '../../notification-log/last-notification.ts'
import type { Recipient } from '../retries/delivery-loops.ts'

/** Returns the start of an alert's present episode, or 0 if no message about an earlier one is in the way. */
export type EpisodeStart = (alert: Alert) => Instant

/**
 * Returns a function that gives the start of an alert's present episode. A message to a fallback before that time was
 * about an earlier episode. The function returns 0, so that nothing is sent again, if `last` is missing or lists the
 * alert as firing.
 * @param last the log entry of one of the receiver's integrations
 */
export function episodeStarts(last: LastNotification | undefined): EpisodeStart {
  return ({ labels, startsAt }) => (last && last.statusOf(labels) !== 'firing' ? Math.min(startsAt.at, last.at) : 0)
}

/**
 * Like `episodeStarts`, with the roles swapped: finds the resolutions that an integration of a fallback got, so that
 * the receiver is notified again.
 */
export function episodeStartsAfterFallback({ deliveryStatusOf, last }: Recipient): EpisodeStart {
  return ({ labels, startsAt }) => {
    const status = deliveryStatusOf(labels)
    // Only a resolution in the group's own message counts, because a digest does not close the group's incident.
    const hasEnd = status.state === 'named' && status.alertStatus === 'resolved' && status.digestKey === undefined
    return hasEnd ? Math.min(startsAt.at, last?.at ?? 0) : 0
  }
}
