// Tells the notifications that other instances of the cluster have made from the other entries that they share.

import type { Duration, Instant } from '../../model/time/instant.ts'
import { LastNotification } from './last-notification.ts'
import type { LogEntry } from './log-entry.ts'
import type { NotificationLog } from './notification-log.ts'

/** Each correction of an entry makes it one millisecond younger. It is no new notification. */
export const maxCorrections: Duration = 10

/** Calls `listener` with each received entry about a notification that was made or held at `since` or later. */
export function onReceivedNotification(
  log: Pick<NotificationLog, 'onMerge'>,
  since: Instant,
  listener: (entry: LogEntry, last: LastNotification) => void,
): void {
  log.onMerge((entry, known) => {
    const last = new LastNotification(entry)
    const isCorrection =
      known &&
      entry.at - known.at <= maxCorrections &&
      (last.anyResolvedWhileSuppressed || (last.hold && new LastNotification(known).hold))
    if (entry.at >= since && !isCorrection) listener(entry, last)
  })
}
