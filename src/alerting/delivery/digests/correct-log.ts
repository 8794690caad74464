// The notification log lists `DiskFull` as sent when a rate limit holds it at 10:00. If it is silenced at 10:05, the
// digest drops it. This file then corrects the group's log entry, so that the first flush after the silence sends it.
// The entry is also corrected if the digest sends an alert as resolved that was held as firing.

import { type AlertStatus, isResolvedAt } from '../../../model/alert.ts'
import type { IntegrationRef } from '../../../model/integration-name.ts'
import type { Instant } from '../../../model/time/instant.ts'
import type { LastNotification } from '../../notification-log/last-notification.ts'
import { entryKey } from '../../notification-log/log-entry.ts'
import type { DeliverySources } from '../delivery-sources.ts'
import { type DeliveryStatus, isOpen } from '../delivery-status.ts'
import type { QueuedEntry } from '../outbox/queued-notices.ts'

/** What a digest has done with an entry of the outbox. */
export interface Outcome {
  readonly entry: QueuedEntry
  /** The delivery status for the alert from the digest. Its state is `none` if the digest did not send the alert. */
  readonly status: DeliveryStatus
  /**
   * The status that the group's log entry should list for the alert. `nothing` removes the alert, and undefined leaves
   * the log entry as it is.
   */
  readonly alertStatus: AlertStatus | 'nothing' | undefined
}

/** Returns the outcome of an entry that leaves the outbox without having been sent. */
export function unsent(entry: QueuedEntry): Outcome {
  return { entry, status: { state: 'none' }, alertStatus: entry.source?.isNew ? 'nothing' : undefined }
}

interface Context extends Pick<DeliverySources, 'notificationLog' | 'alerts'> {
  readonly integration: IntegrationRef
  readonly now: Instant
}

/** Corrects the log entries of the groups whose alerts were held. Resolves when the corrections are on disk. */
export function correctLog(outcomes: readonly Outcome[], context: Context): Promise<unknown> {
  const { integration, notificationLog } = context
  const byGroup = Map.groupBy(outcomes, ({ entry }) => entry.source?.groupKey)
  const writes = Array.from(byGroup, ([groupKey, all]) => {
    const last = groupKey === undefined ? undefined : notificationLog.last(groupKey, integration)
    const own = last === undefined ? [] : all.filter((outcome) => isLatestOutcome(outcome, last, context))
    if (last === undefined || own[0] === undefined) return undefined
    const changes = last.corrected(
      own.map(({ entry, status, alertStatus }) => ({
        labels: entry.alert.labels,
        isSent: status.state !== 'none',
        status: alertStatus,
      })),
      own[0].entry.envelope.dueAt,
    )
    return changes && notificationLog.correct(entryKey(last.groupKey, integration), changes)
  })
  return Promise.all(writes)
}

/**
 * Whether an outcome is recent enough to correct the group's log entry, `last`. If `last` was held for this digest or
 * an earlier digest, the answer is yes. Otherwise, the digest must have been sent after `last`.
 */
function isLatestOutcome({ entry, status }: Outcome, last: LastNotification, { alerts, now }: Context): boolean {
  const { hold } = last
  const isLater = status.state !== 'none' && (status.at ?? 0) > last.at
  if (hold !== undefined) return hold.dueAt <= entry.envelope.dueAt || isLater
  // The group has sent a message of its own since. An alert that has resolved is not added to that entry: its group may
  // be gone, and nothing would remove it again.
  const stored = alerts.get(entry.alert.labels.fingerprint)
  return isLater && isOpen(status) && stored !== undefined && !isResolvedAt(stored, now)
}
