// The receiver gets `DiskFull` at 10:00, and goes down. The fallback gets the resolution at 10:30. At 11:00, the
// receiver is back and `DiskFull` fires again. The receiver still has it as firing, so nothing would be sent, and the
// last message would say "resolved". The roles can also be swapped. These pure functions find such alerts.

import type { Alert } from '../../../model/alert.ts'
import type { Instant } from '../../../model/time/instant.ts'
import type { LastNotification } from '../../notification-log/last-notification.ts'
import type { Recipient } from '../retries/delivery-loops.ts'

/** Returns when an alert has fired again, if a message from before then is outdated. Otherwise returns 0. */
export type EpisodeStart = (alert: Alert) => Instant

/**
 * For a message to a fallback: finds the alerts whose resolution the receiver has got.
 * @param last the log entry of one of the receiver's integrations
 */
export function episodeStarts(last: LastNotification | undefined): EpisodeStart {
  return ({ labels, startsAt }) => (last && last.statusOf(labels) !== 'firing' ? Math.min(startsAt.at, last.at) : 0)
}

/** For a message to the receiver: finds the alerts whose resolution an integration of its fallback has got. */
export function episodeStartsAfterFallback({ deliveryStatusOf, last }: Recipient): EpisodeStart {
  return ({ labels, startsAt }) => {
    const status = deliveryStatusOf(labels)
    // Only a resolution in the group's own message counts, because a digest does not close the group's incident.
    const hasEnd = status.state !== 'none' && status.alertStatus === 'resolved' && status.digestKey === undefined
    return hasEnd ? Math.min(startsAt.at, last?.at ?? 0) : 0
  }
}
