// Decides what becomes of each entry of a digest that is due.

import { type Alert, isResolvedAt } from '../../../model/alert.ts'
import { escalatedFromAnnotation } from '../../../model/escalation.ts'
import type { IntegrationRef } from '../../../model/integration-name.ts'
import type { Instant } from '../../../model/time/instant.ts'
import { reviewHeld } from '../delivery/present-notification.ts'
import { isOpen, type Receipt, type Receipts } from '../delivery/receipts.ts'
import type { DeliverySources } from '../delivery-sources.ts'
import { retryInterval } from '../outbox/outbox-entry.ts'
import type { QueuedEntry } from '../outbox/queued-notices.ts'
import { type Correction, correctLog, unsent } from './correct-log.ts'

export interface DigestContext extends DeliverySources {
  readonly groupKey: string
  readonly integration: IntegrationRef
  /** Undefined if the configuration no longer has the integration. */
  readonly sendResolved: boolean | undefined
  readonly receipts: Receipts
  readonly windowEnd: (receiver: string, at: Instant) => Instant | undefined
  readonly now: Instant
}

export interface DigestReview {
  /** What the digest has to say now. */
  readonly listed: readonly Alert[]
  /** The entries that are no longer needed. */
  readonly finished: readonly QueuedEntry[]
  /** The entries that have come too late for a digest that was sent, or whose end is not final yet. They belong in the next one. */
  readonly late: readonly QueuedEntry[]
  /** The alerts that the integration will never get, because they have ended, and it has no `send_resolved`. */
  readonly lost: readonly Alert[]
  /** Resolves when the corrections are on disk. Only then may the entries be removed. */
  readonly corrected?: Promise<unknown>
}

/** Sorts the entries, and corrects the notification log for those that are finished. Every member of a cluster does this. */
export function reviewDigest(entries: readonly QueuedEntry[], context: DigestContext): DigestReview {
  const { groupKey, integration, sendResolved, notificationLog, receipts, present, now } = context
  const isSent = notificationLog.last(groupKey, integration) !== undefined
  const receiptOf = receipts.of(groupKey, integration)
  const inGroup = receipts.byGroup(integration)
  const hasNext = context.windowEnd(integration.receiver, now) !== undefined
  const corrections: Correction[] = []
  const [listed, lost] = [new Map<string, Alert>(), new Map<string, Alert>()]
  const [finished, late]: [QueuedEntry[], QueuedEntry[]] = [[], []]
  const reviewed = reviewHeld(
    entries.map(({ alert }) => alert),
    integration.receiver,
    present,
  )
  for (const [index, { alert, verdict, lacksRoute }] of reviewed.entries()) {
    const entry = entries[index] as QueuedEntry
    const { fingerprint } = alert.labels
    const receipt = receiptOf(alert.labels)
    // Beyond a partition, another member may have sent what this one has held.
    if (!isSent && entry.source?.isNew && isDirectPage(inGroup(entry.source.groupKey)(alert.labels), entry)) {
      finished.push(entry)
      continue
    }
    if (lacksRoute && receipt.state === 'none' && isLeftToHolder(entry, context)) continue
    // No step is woken for an alert that has ended before the step has got it.
    const isUnsentStep = entry.source?.isNew === true && alert.annotations.has(escalatedFromAnnotation)
    // A firing alert of an integration that is gone reaches the new integrations through its group.
    const isWanted = isResolvedAt(alert, now) ? sendResolved !== false && !isUnsentStep : sendResolved !== undefined
    // A member with another configuration may have sent the digest before this one has held the end.
    const isLaterEnd = isOpen(receipt) && isResolvedAt(entry.alert, now) && isResolvedAt(alert, now)
    if ((receipt.state === 'none' || isLaterEnd) && verdict === 'passes' && isWanted) {
      if (isSent) late.push(entry)
      // The copy of a route stays valid if the alert is acknowledged, and that of a step does not.
      else if (!listed.has(fingerprint) || !alert.annotations.has(escalatedFromAnnotation))
        listed.set(fingerprint, alert)
      continue
    }
    if (receipt.state === 'none' && verdict === 'rerouted' && hasNext && sendResolved && isEndOwedToStep(entry, now)) {
      late.push(entry)
      corrections.push({ entry, receipt, status: 'firing' })
      continue
    }
    finished.push(entry)
    if (receipt.state !== 'none') corrections.push({ entry, receipt, status: receipt.status })
    else if (verdict === 'rerouted' && !entry.source?.isNew) corrections.push({ entry, receipt, status: 'firing' })
    else corrections.push(unsent(entry))
    if (
      receipt.state === 'none' &&
      entry.source?.isNew &&
      verdict === 'passes' &&
      sendResolved === false &&
      !isUnsentStep
    )
      lost.set(fingerprint, alert)
  }
  return {
    listed: [...listed.values()],
    finished,
    late,
    lost: [...lost.values()],
    corrected: correctLog(corrections, context),
  }
}

/** During a rolling reload, the member that has held an alert may have a route that this one lacks. It gets the time until the next flush. */
function isLeftToHolder(
  { source, envelope }: QueuedEntry,
  { notificationLog, integration, now }: DigestContext,
): boolean {
  const last = source && notificationLog.last(source.groupKey, integration)
  return last?.receivedAt !== undefined && now < envelope.dueAt + retryInterval
}

/** Whether a message of the group itself has had the firing alert of an entry. */
function isDirectPage(receipt: Receipt, { alert }: QueuedEntry): boolean {
  return receipt.state === 'named' && isOpen(receipt) && !receipt.digestKey && (receipt.at ?? 0) >= alert.startsAt.at
}

/** A step is owed the end of an alert that fires again without having reached it. Its group may have closed since, so only this entry knows that. */
function isEndOwedToStep({ alert, source }: QueuedEntry, now: Instant): boolean {
  return source?.isNew === false && isResolvedAt(alert, now) && alert.annotations.has(escalatedFromAnnotation)
}
