// What a message that an integration has accepted means for a copy of the same alert that still waits for a digest. The functions are pure.

import { type Alert, isResolvedAt } from '../../../model/alert.ts'
import type { Notification } from '../../../model/notification.ts'
import type { Instant } from '../../../model/time/instant.ts'
import type { OutboxEntry } from '../outbox/outbox-entry.ts'

/** An alert as a message has had it. */
interface SentAlert extends Pick<Notification, 'groupKey' | 'origin'> {
  readonly alert: Alert
}

/** Returns undefined if the entry is no longer needed, a changed entry if the message has changed its meaning, and otherwise the same object. */
export function afterSending<Entry extends OutboxEntry>(
  entry: Entry,
  sent: SentAlert,
  now: Instant,
): Entry | undefined {
  const { source } = entry
  // A group's own message is newer than anything that was held for that group.
  if (sent.origin.kind !== 'digest') return (source?.groupKey ?? sent.groupKey) === sent.groupKey ? undefined : entry
  if (isCoveredBy(entry.alert, sent.alert, now)) return undefined
  // The entry has a later state than the other digest, so that digest now decides whether the integration has the alert as firing.
  const isNew = isResolvedAt(sent.alert, now)
  return source === undefined || source.isNew === isNew ? entry : { ...entry, source: { ...source, isNew } }
}

/** Whether a held copy adds nothing to the one that was sent: it has the same state, or an earlier one. */
function isCoveredBy(held: Alert, sent: Alert, now: Instant): boolean {
  if (isResolvedAt(sent, now)) return isResolvedAt(held, now) || held.updatedAt.at < sent.endsAt.at
  return !isResolvedAt(held, now) || held.updatedAt.at < sent.updatedAt.at
}
