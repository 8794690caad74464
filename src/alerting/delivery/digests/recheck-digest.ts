// Decides what happens to each entry of a due digest. Collects the facts for `decideHeldAlert`, and changes nothing.

import type { Alert } from '../../../model/alert.ts'
import type { IntegrationRef } from '../../../model/integration-name.ts'
import { retryInterval } from '../../../model/longest-waits.ts'
import type { Instant } from '../../../model/time/instant.ts'
import type { DeliverySources } from '../delivery-sources.ts'
import type { DeliveryStatuses } from '../delivery-status.ts'
import type { QueuedEntry } from '../outbox/queued-notices.ts'
import { type Outcome, unsent } from './correct-log.ts'
import { isForStep, recheckHeld } from './held-alert.ts'
import { type DigestFacts, decideHeldAlert } from './held-alert-decision.ts'

export interface DigestContext
  extends Pick<DeliverySources, 'notificationLog' | 'currentState'>,
    Pick<DigestFacts, 'sendResolved' | 'hasNext'> {
  readonly groupKey: string
  readonly integration: IntegrationRef
  readonly statuses: DeliveryStatuses
  readonly now: Instant
}

export interface RecheckedDigest {
  /** The alerts that the digest must send now. */
  readonly listed: readonly Alert[]
  /** The entries that are no longer needed. */
  readonly finished: readonly QueuedEntry[]
  /** The entries that move to the next digest. */
  readonly late: readonly QueuedEntry[]
  /** The alerts that become a dead letter. */
  readonly lost: readonly Alert[]
  /** The corrections for the notification log. Write them before entries are removed from the outbox. */
  readonly outcomes: readonly Outcome[]
}

/** Every instance of a cluster does this for each digest. */
export function recheckDigest(entries: readonly QueuedEntry[], context: DigestContext): RecheckedDigest {
  const { groupKey, integration, sendResolved, hasNext, notificationLog, statuses, currentState, now } = context
  const digest = { now, sendResolved, hasNext, isDigestSent: notificationLog.last(groupKey, integration) !== undefined }
  const deliveryStatusOf = statuses.of(groupKey, integration)
  const inGroup = statuses.byGroup(integration)
  const listed = new Map<string, Alert>()
  const lost = new Map<string, Alert>()
  const finished: QueuedEntry[] = []
  const late: QueuedEntry[] = []
  const outcomes: Outcome[] = []
  const copies = entries.map(({ alert }) => alert)
  for (const [index, held] of recheckHeld(copies, integration.receiver, currentState).entries()) {
    const entry = entries[index] as QueuedEntry
    const { source, envelope } = entry
    const { labels } = held.alert
    const status = deliveryStatusOf(labels)
    const decision = decideHeldAlert(held, {
      ...digest,
      isNew: source?.isNew,
      status,
      statusInGroup: () => (source ? inGroup(source.groupKey)(labels) : { state: 'none' }),
      awaitsHolder: () =>
        now < envelope.dueAt + retryInterval &&
        !!source &&
        notificationLog.last(source.groupKey, integration)?.receivedAt !== undefined,
    })
    if (decision === 'await holder') continue
    if (decision === 'list') {
      // If a route and its step have both held the alert, the route's copy is listed. An acknowledgement drops only the
      // step's.
      if (!listed.has(labels.fingerprint) || !isForStep(held.copy)) listed.set(labels.fingerprint, held.alert)
      continue
    }
    if (decision === 'too late' || decision === 'pending at step') late.push(entry)
    else finished.push(entry)
    if (decision === 'dead letter') lost.set(labels.fingerprint, held.alert)
    if (decision === 'drop' || decision === 'dead letter') outcomes.push(unsent(entry))
    else if (decision === 'rerouted' || decision === 'pending at step')
      outcomes.push({ entry, status, alertStatus: 'firing' })
    else if (decision === 'sent by digest' && status.state !== 'none')
      outcomes.push({ entry, status, alertStatus: status.alertStatus })
  }
  return { listed: [...listed.values()], finished, late, lost: [...lost.values()], outcomes }
}
