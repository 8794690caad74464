// `DiskFull` is held at 10:00 for the digest of 10:10. At 10:05, its group sends it after all, because a step is due.
// These pure functions decide what happens to the copy that still waits for the digest.

import { type Alert, isResolvedAt } from '../../../model/alert.ts'
import type { Notification } from '../../../model/notification.ts'
import type { Instant } from '../../../model/time/instant.ts'
import type { OutboxEntry } from '../outbox/outbox-entry.ts'

/** An alert as it was sent, with the group key and the path of the message. */
interface SentAlert extends Pick<Notification, 'groupKey' | 'path'> {
  readonly alert: Alert
}

/**
 * Returns undefined if the outbox entry is no longer needed, a new entry if `source.isNew` must change, and otherwise
 * the same object.
 */
export function afterSending<Entry extends OutboxEntry>(
  entry: Entry,
  sent: SentAlert,
  now: Instant,
): Entry | undefined {
  const { source } = entry
  // A group's own message replaces whatever was held for that group. An entry that was held for another group stays.
  if (sent.path.kind !== 'digest') return (source?.groupKey ?? sent.groupKey) === sent.groupKey ? undefined : entry
  if (isCoveredBy(entry.alert, sent.alert, now)) return undefined
  // Another digest has sent an older state, so the entry stays. If that was a resolution, the alert is new again.
  const isNew = isResolvedAt(sent.alert, now)
  return source === undefined || source.isNew === isNew ? entry : { ...entry, source: { ...source, isNew } }
}

/** Whether the held copy adds nothing to the sent alert: both have the same status, or the held copy is older. */
function isCoveredBy(held: Alert, sent: Alert, now: Instant): boolean {
  // The outbox does not store `updatedAt`, so the age of a held copy is that of its start or its end.
  if (isResolvedAt(sent, now)) return isResolvedAt(held, now) || held.startsAt.at < sent.endsAt.at
  return !isResolvedAt(held, now) || held.endsAt.at < sent.updatedAt.at
}
