// Sorts the entries of a due digest by their fates. This file gathers the facts for `fateOf`, and changes nothing.

import type { Alert } from '../../../model/alert.ts'
import type { IntegrationRef } from '../../../model/integration-name.ts'
import { retryInterval } from '../../../model/longest-waits.ts'
import type { Instant } from '../../../model/time/instant.ts'
import type { DeliverySources } from '../delivery-sources.ts'
import type { Receipts } from '../delivery-status.ts'
import type { QueuedEntry } from '../outbox/queued-notices.ts'
import { type Outcome, unsent } from './correct-log.ts'
import { isForStep, reviewHeld } from './held-alert.ts'
import { type DigestFacts, fateOf } from './held-alert-decision.ts'

export interface DigestContext
  extends Pick<DeliverySources, 'notificationLog' | 'present'>,
    Pick<DigestFacts, 'sendResolved' | 'hasNext'> {
  readonly groupKey: string
  readonly integration: IntegrationRef
  readonly receipts: Receipts
  readonly now: Instant
}

export interface DigestReview {
  /** The alerts that the digest must send now. */
  readonly listed: readonly Alert[]
  /** The entries that are no longer needed. */
  readonly finished: readonly QueuedEntry[]
  /** The entries that move to the next digest. */
  readonly late: readonly QueuedEntry[]
  /** The alerts that become a dead letter. */
  readonly lost: readonly Alert[]
  /**
   * The corrections for the notification log. Write them before the `finished` and `late` entries are removed from the
   * outbox.
   */
  readonly outcomes: readonly Outcome[]
}

/** Every instance of a cluster reviews each digest. */
export function reviewDigest(entries: readonly QueuedEntry[], context: DigestContext): DigestReview {
  const { groupKey, integration, sendResolved, hasNext, notificationLog, receipts, present, now } = context
  const digest = { now, sendResolved, hasNext, isDigestSent: notificationLog.last(groupKey, integration) !== undefined }
  const receiptOf = receipts.of(groupKey, integration)
  const inGroup = receipts.byGroup(integration)
  const [listed, lost] = [new Map<string, Alert>(), new Map<string, Alert>()]
  const [finished, late, outcomes]: [QueuedEntry[], QueuedEntry[], Outcome[]] = [[], [], []]
  const copies = entries.map(({ alert }) => alert)
  for (const [index, held] of reviewHeld(copies, integration.receiver, present).entries()) {
    const entry = entries[index] as QueuedEntry
    const { source, envelope } = entry
    const { labels } = held.alert
    const receipt = receiptOf(labels)
    const fate = fateOf(held, {
      ...digest,
      isNew: source?.isNew,
      receipt,
      groupReceipt: () => (source ? inGroup(source.groupKey)(labels) : { state: 'none' }),
      awaitsHolder: () =>
        now < envelope.dueAt + retryInterval &&
        !!source &&
        notificationLog.last(source.groupKey, integration)?.receivedAt !== undefined,
    })
    if (fate === 'await holder') continue
    if (fate === 'list') {
      // If a route and a step have both held the alert, list the route's copy. Unlike the step's copy, it is still sent
      // after an acknowledgement.
      if (!listed.has(labels.fingerprint) || !isForStep(held.copy)) listed.set(labels.fingerprint, held.alert)
      continue
    }
    if (fate === 'too late' || fate === 'owed to step') late.push(entry)
    else finished.push(entry)
    if (fate === 'dead letter') lost.set(labels.fingerprint, held.alert)
    if (fate === 'drop' || fate === 'dead letter') outcomes.push(unsent(entry))
    else if (fate === 'rerouted' || fate === 'owed to step') outcomes.push({ entry, receipt, status: 'firing' })
    else if (fate === 'sent by digest' && receipt.state !== 'none')
      outcomes.push({ entry, receipt, status: receipt.status })
  }
  return { listed: [...listed.values()], finished, late, lost: [...lost.values()], outcomes }
}
