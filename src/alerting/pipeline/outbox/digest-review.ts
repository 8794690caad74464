// Decides what becomes of each entry of a digest that is due. A group counts as notified as soon as its alerts are held, so the group's entry in
// the notification log is corrected if the digest says something else in the end, or nothing.

import { type Alert, type AlertStatus, isResolvedAt } from '../../../model/alert.ts'
import { escalatedFromAnnotation } from '../../../model/escalation.ts'
import type { IntegrationRef } from '../../../model/integration-name.ts'
import type { Instant } from '../../../model/time/instant.ts'
import { entryKey } from '../../notification-log/log-entry.ts'
import { holdIn, withHold } from '../delivery/entry-data.ts'
import { identityIn } from '../delivery/notification-update.ts'
import { reviewHeld } from '../delivery/present-notification.ts'
import { isOpen, type Receipts } from '../delivery/receipts.ts'
import type { DeliverySources } from '../delivery-sources.ts'
import type { QueuedEntry } from './queued-notices.ts'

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

/** Sorts the entries, and corrects the notification log for those that are finished. Every member of a cluster does this, with the same result. */
export function reviewDigest(entries: readonly QueuedEntry[], context: DigestContext): DigestReview {
  const { groupKey, integration, sendResolved, notificationLog, receipts, present, now } = context
  const isSent = notificationLog.get(entryKey(groupKey, integration)) !== undefined
  const receiptOf = receipts.of(groupKey, integration)
  const hasNext = context.windowEnd(integration.receiver, now) !== undefined
  const corrections = new Map<QueuedEntry, AlertStatus | undefined>()
  const [listed, lost] = [new Map<string, Alert>(), new Map<string, Alert>()]
  const [finished, late]: [QueuedEntry[], QueuedEntry[]] = [[], []]
  const reviewed = reviewHeld(
    entries.map(({ alert }) => alert),
    integration.receiver,
    present,
  )
  for (const [index, { alert, verdict }] of reviewed.entries()) {
    const entry = entries[index] as QueuedEntry
    const { fingerprint } = alert.labels
    const receipt = receiptOf(alert.labels)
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
      corrections.set(entry, 'firing')
      continue
    }
    finished.push(entry)
    if (receipt.state !== 'none') corrections.set(entry, receipt.status)
    else if (entry.source?.isNew) corrections.set(entry, undefined)
    else if (verdict === 'rerouted') corrections.set(entry, 'firing')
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

/** A step is owed the end of an alert that fires again without having reached it. Its group may have closed since, so only this entry knows that. */
function isEndOwedToStep({ alert, source }: QueuedEntry, now: Instant): boolean {
  return source?.isNew === false && isResolvedAt(alert, now) && alert.annotations.has(escalatedFromAnnotation)
}

/** @param corrections what the integration really has of the alerts */
function correctLog(
  corrections: ReadonlyMap<QueuedEntry, AlertStatus | undefined>,
  { integration, notificationLog, receipts, alerts, now, groupKey: digestKey }: DigestContext,
): Promise<unknown> {
  const receiptOf = receipts.of(digestKey, integration)
  const writes: Promise<void>[] = []
  for (const [groupKey, all] of Map.groupBy(corrections, ([{ source }]) => source?.groupKey)) {
    const last = groupKey === undefined ? undefined : notificationLog.get(entryKey(groupKey, integration))
    const hold = holdIn(last?.data)
    if (last === undefined) continue
    // A later notification of the group has all of its alerts again, unless this digest has been accepted later still.
    const own = all.filter(([{ envelope, alert }]) => {
      const receipt = receiptOf(alert.labels)
      const isLater = receipt.state !== 'none' && (receipt.at ?? 0) > last.at
      if (hold !== undefined) return hold.dueAt <= envelope.dueAt || isLater
      // Only an alert that still fires is sure to have a group that will record its end.
      const stored = alerts.get(alert.labels.fingerprint)
      return isLater && isOpen(receipt) && stored !== undefined && !isResolvedAt(stored, now)
    })
    const dueAt = own[0]?.[0].envelope.dueAt
    if (dueAt === undefined) continue
    // The hold leads the receipts to the digest.
    const data = hold
      ? undefined
      : withHold(last.data, { dueAt, hasIncident: last.firing.length > 0, sentAt: undefined })
    const identityOf = identityIn(last, false)
    const states = new Map(own.map(([{ alert }, status]) => [identityOf(alert.labels), status]))
    writes.push(notificationLog.correct(last.key, states, data))
  }
  return Promise.all(writes)
}
