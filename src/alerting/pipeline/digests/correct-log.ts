// A group counts as notified as soon as its alerts are held. Its entry in the notification log is therefore corrected if the digest says something
// else in the end, or nothing.

import { type AlertStatus, isResolvedAt } from '../../../model/alert.ts'
import type { IntegrationRef } from '../../../model/integration-name.ts'
import type { Instant } from '../../../model/time/instant.ts'
import type { LastNotification } from '../../notification-log/last-notification.ts'
import { entryKey } from '../../notification-log/log-entry.ts'
import { isOpen, type Receipt } from '../delivery/receipts.ts'
import type { DeliverySources } from '../delivery-sources.ts'
import type { QueuedEntry } from '../outbox/queued-notices.ts'

/** What a digest has done with an entry of the outbox. */
export interface Outcome {
  readonly entry: QueuedEntry
  /** What the integration has of the alert from the digest. */
  readonly receipt: Receipt
  /** What the integration really has of the alert. Undefined if the notification log is right about that. */
  readonly status: AlertStatus | 'nothing' | undefined
}

/** Returns the outcome of an entry that leaves the outbox without having been sent. */
export function unsent(entry: QueuedEntry): Outcome {
  return { entry, receipt: { state: 'none' }, status: entry.source?.isNew ? 'nothing' : undefined }
}

interface Context extends Pick<DeliverySources, 'notificationLog' | 'alerts'> {
  readonly integration: IntegrationRef
  readonly now: Instant
}

/** Resolves when the corrections are on disk. */
export function correctLog(outcomes: readonly Outcome[], context: Context): Promise<unknown> {
  const { integration, notificationLog } = context
  const byGroup = Map.groupBy(outcomes, ({ entry }) => entry.source?.groupKey)
  const writes = Array.from(byGroup, ([groupKey, all]) => {
    const last = groupKey === undefined ? undefined : notificationLog.last(groupKey, integration)
    const own = last === undefined ? [] : all.filter((outcome) => isLatestNews(outcome, last, context))
    if (last === undefined || own[0] === undefined) return undefined
    const changes = last.corrected(
      own.map(({ entry, receipt, status }) => ({
        labels: entry.alert.labels,
        isSent: receipt.state !== 'none',
        status,
      })),
      own[0].entry.envelope.dueAt,
    )
    return changes && notificationLog.correct(entryKey(last.groupKey, integration), changes)
  })
  return Promise.all(writes)
}

/** An outcome corrects an entry that was held for this digest or an earlier one. It corrects any other entry only if the digest was sent after it. */
function isLatestNews({ entry, receipt }: Outcome, last: LastNotification, { alerts, now }: Context): boolean {
  const { hold } = last
  const isLater = receipt.state !== 'none' && (receipt.at ?? 0) > last.at
  if (hold !== undefined) return hold.dueAt <= entry.envelope.dueAt || isLater
  // An alert is added as firing only while it fires. Otherwise, its group may have closed, and nothing would record its resolution.
  const stored = alerts.get(entry.alert.labels.fingerprint)
  return isLater && isOpen(receipt) && stored !== undefined && !isResolvedAt(stored, now)
}
