// A group counts as notified as soon as its alerts are held. Its entry in the notification log is therefore corrected if the digest says something
// else in the end, or nothing.

import { type AlertStatus, isResolvedAt } from '../../../model/alert.ts'
import type { IntegrationRef } from '../../../model/integration-name.ts'
import type { Instant } from '../../../model/time/instant.ts'
import { entryKey, type LogEntry } from '../../notification-log/log-entry.ts'
import { holdIn, markIfDropped, withHold } from '../delivery/entry-data.ts'
import { identityIn, loggedStates } from '../delivery/notification-update.ts'
import { isOpen, type Receipt } from '../delivery/receipts.ts'
import type { DeliverySources } from '../delivery-sources.ts'
import type { QueuedEntry } from '../outbox/queued-notices.ts'

/** What a digest has done with an entry of the outbox. */
export interface Correction {
  readonly entry: QueuedEntry
  /** From the digest. */
  readonly receipt: Receipt
  /** What the integration really has of the alert. Undefined if the notification log is right about that. */
  readonly status: AlertStatus | 'nothing' | undefined
}

/** Returns the correction for an entry that leaves the outbox without having been sent. */
export function unsent(entry: QueuedEntry): Correction {
  return { entry, receipt: { state: 'none' }, status: entry.source?.isNew ? 'nothing' : undefined }
}

interface Context extends Pick<DeliverySources, 'notificationLog' | 'alerts'> {
  readonly integration: IntegrationRef
  readonly now: Instant
}

/** Resolves when the corrections are on disk. */
export function correctLog(corrections: readonly Correction[], context: Context): Promise<unknown> {
  const { integration, notificationLog } = context
  const byGroup = Map.groupBy(corrections, ({ entry }) => entry.source?.groupKey)
  const writes = Array.from(byGroup, ([groupKey, all]) => {
    const last = groupKey === undefined ? undefined : notificationLog.get(entryKey(groupKey, integration))
    if (last === undefined) return undefined
    const own = all.filter((correction) => isLatestNews(correction, last, context))
    const entry = corrected(last, own)
    return entry === last ? undefined : notificationLog.correct(entry)
  })
  return Promise.all(writes)
}

/** A later notification of the group has all of its alerts again, unless this digest has been accepted later still. */
function isLatestNews({ entry, receipt }: Correction, last: LogEntry, { alerts, now }: Context): boolean {
  const hold = holdIn(last.data)
  const isLater = receipt.state !== 'none' && (receipt.at ?? 0) > last.at
  if (hold !== undefined) return hold.dueAt <= entry.envelope.dueAt || isLater
  // Only an alert that still fires is sure to have a group that will record its end.
  const stored = alerts.get(entry.alert.labels.fingerprint)
  return isLater && isOpen(receipt) && stored !== undefined && !isResolvedAt(stored, now)
}

/** Returns the same object if the entry is right. */
function corrected(last: LogEntry, corrections: readonly Correction[]): LogEntry {
  const dueAt = corrections[0]?.entry.envelope.dueAt
  if (dueAt === undefined) return last
  const identityOf = identityIn(last, false)
  const statusOf = loggedStates(last, false)
  // Only what the digest has said may add an alert. The incident that had it may have been closed since.
  const valid = corrections.filter(({ entry, receipt }) => receipt.state !== 'none' || statusOf(entry.alert.labels))
  const byIdentity = new Map(valid.map((each) => [identityOf(each.entry.alert.labels), each]))
  const listOf = (status: AlertStatus): readonly string[] => {
    const kept = last[status].filter((identity) => (byIdentity.get(identity)?.status ?? status) === status)
    return [
      ...new Set([...kept, ...byIdentity.keys().filter((identity) => byIdentity.get(identity)?.status === status)]),
    ]
  }
  const [firing, resolved] = [listOf('firing'), listOf('resolved')]
  const marked = markIfDropped(last, (identity) => byIdentity.get(identity)?.receipt.state === 'none')
  if (`${firing} ${resolved}` === `${last.firing} ${last.resolved}`) return marked
  // The hold leads the receipts to the digest.
  const hold = holdIn(marked.data) ?? { dueAt, hasIncident: last.firing.length > 0, sentAt: undefined }
  return { ...marked, firing, resolved, data: withHold(last.data, hold) }
}
