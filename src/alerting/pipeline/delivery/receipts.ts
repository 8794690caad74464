// Answers what an integration really has of an alert. The notification log alone does not say: its entry lists an alert that waits for a
// digest, or that did not fit into the message, as if it had been sent.

import type { AlertStatus } from '../../../model/alert.ts'
import type { IntegrationRef } from '../../../model/integration-name.ts'
import type { LabelSet } from '../../../model/labels/label-set.ts'
import { fallbackKey } from '../../../model/origin.ts'
import type { Instant } from '../../../model/time/instant.ts'
import type { LastNotification } from '../../notification-log/last-notification.ts'
import type { DeliverySources } from '../delivery-sources.ts'
import { digestEnvelope, partKey } from '../outbox/outbox-entry.ts'
import type { QueuedNotice, QueuedNotices } from '../outbox/queued-notices.ts'

/** What an integration has of an alert. */
export type Receipt = { readonly state: 'none' } | Held | Accepted

/** The alert waits for a digest. */
interface Held {
  readonly state: 'held'
  /** The state of the alert when it was held. */
  readonly status: AlertStatus
  readonly at: Instant
  readonly dueAt: Instant
  /** True if the digest has failed, and `dueAt` is its next attempt. */
  readonly isRetried?: boolean
  readonly digestKey: string
  /** Present if the integration has the alert as firing from an earlier message. */
  readonly earlier: Accepted | undefined
}

/** The integration has accepted a message. It has named the alert, or only counted it, because there was no room. */
export interface Accepted {
  readonly state: 'named' | 'left out'
  readonly status: AlertStatus
  /** Undefined if it is not known. */
  readonly at: Instant | undefined
  /** Present if the message was a digest. */
  readonly digestKey?: string
  /** Present if another member of the cluster has sent the message: its name, or '' if that is not known. */
  readonly sender?: string
}

export type ReceiptOf = (labels: LabelSet) => Receipt

const none: Receipt = { state: 'none' }

/** Returns the message from which the integration has an alert as firing, if there is one. */
export function firingMessage(receipt: Receipt): Accepted | undefined {
  if (receipt.state === 'held') return receipt.earlier
  return receipt.state !== 'none' && receipt.status === 'firing' ? receipt : undefined
}

/** Whether the integration has an alert as firing, or is about to get it so. It is then owed the resolution. */
export function isOpen(receipt: Receipt): boolean {
  return receipt.state !== 'none' && receipt.status === 'firing'
}

/**
 * Whether a firing alert is new to the integration, and waits for a digest that has not been tried.
 * @param since messages before this time do not count
 */
export function awaitsFirstAttempt(receipt: Receipt, since: Instant = 0): boolean {
  if (receipt.state !== 'held' || !isOpen(receipt) || receipt.isRetried) return false
  return receipt.earlier === undefined || (receipt.earlier.at ?? 0) < since
}

export interface ReceiptsOptions extends Pick<DeliverySources, 'clock' | 'notificationLog'> {
  readonly queue: Pick<QueuedNotices, 'digestsOf'>
  /** When a digest is tried next. */
  readonly dueAtOf: (digest: QueuedNotice) => Instant
  /** Undefined if the configuration does not use the integration. */
  readonly sendsResolved: (integration: IntegrationRef) => boolean | undefined
}

export class Receipts {
  readonly #options: ReceiptsOptions

  constructor(options: ReceiptsOptions) {
    this.#options = options
  }

  /** Returns the receipts of an integration for the alerts of a group, a step, a fallback or a digest. They are those of this moment. */
  of(groupKey: string, integration: IntegrationRef): ReceiptOf {
    const { notificationLog, queue, clock } = this.#options
    const last = notificationLog.last(groupKey, integration)
    const listed = this.#inMessage(last, integration)
    const hold = last?.hold
    const waiting = queue.digestsOf(integration).map((digest) => ({
      ...digest,
      dueAt: this.#options.dueAtOf(digest),
      sent: this.#inDigest(digest.envelope.groupKey, integration),
    }))
    if (hold === undefined && waiting.length === 0) return listed
    const heldIn = hold && digestEnvelope(integration, hold.dueAt).groupKey
    const inDigest = heldIn === undefined ? () => none : this.#inDigest(heldIn, integration)
    // The digest of the group's last notification is asked first. On a route that escalates, it may be due before an older one.
    const isLast = ({ envelope }: QueuedNotice): number => Number(envelope.dueAt === hold?.dueAt)
    const newestFirst = waiting.toReversed().sort((one, other) => isLast(other) - isLast(one))
    const earlier: Accepted = { state: 'named', status: 'firing', at: hold ? hold.sentAt : last?.at }
    return (labels) => {
      const receipt = listed(labels)
      // A message of another member has named the alert. That member's removal of the alert from the digest may not have arrived yet.
      if (hold === undefined && last?.receivedAt !== undefined && receipt.state !== 'none') return receipt
      for (const { envelope, entries, dueAt, sent } of newestFirst) {
        const entry = entries.get(labels.fingerprint)?.find(({ source }) => source?.groupKey === groupKey)
        if (entry === undefined) continue
        const accepted = sent(labels)
        if (accepted.state !== 'none') return accepted
        // A message of the group has named this episode, and the member that has held the alert did not know that.
        if (!hold && entry.source?.isNew && isOpen(receipt) && (last?.at ?? 0) >= entry.alert.startsAt.at)
          return receipt
        // The entry says when the alert was sent only if it lists the alert.
        const hasTime = hold ? receipt.state !== 'none' : isOpen(receipt)
        const status = isOpen(receipt) ? 'firing' : 'resolved'
        // Without send_resolved, an earlier message no longer counts once the group has recorded that nothing fires.
        const hasEnded = last?.has('firing') === false && this.#options.sendsResolved(integration) === false
        return {
          state: 'held',
          status,
          at: last?.at ?? clock.now(),
          dueAt,
          isRetried: envelope.dueAt <= clock.now() && dueAt > clock.now(),
          digestKey: envelope.groupKey,
          earlier: entry.source?.isNew || hasEnded ? undefined : { ...earlier, ...(!hasTime && { at: undefined }) },
        }
      }
      if (hold === undefined || heldIn === undefined || last === undefined || receipt.state === 'none') return receipt
      const accepted = inDigest(labels)
      if (accepted.state !== 'none') return accepted
      // Another member has held the alert, and the records of its digest have not arrived yet.
      if (last.receivedAt !== undefined && hold.dueAt > clock.now())
        return {
          state: 'held',
          status: receipt.status,
          at: last.at,
          dueAt: hold.dueAt,
          digestKey: heldIn,
          earlier: undefined,
        }
      if (receipt.status === 'resolved') return none
      // No digest lists the alert any more, so some earlier message has had it. Its time is known only if the digest has dropped the alert.
      return hold.isDropped ? earlier : { ...earlier, at: undefined }
    }
  }

  /** Like `of`, for questions about the alerts of many groups. The entry of each group is read once. */
  byGroup(integration: IntegrationRef): (groupKey: string) => ReceiptOf {
    const known = new Map<string, ReceiptOf>()
    return (groupKey) => {
      const receiptOf = known.get(groupKey) ?? this.of(groupKey, integration)
      known.set(groupKey, receiptOf)
      return receiptOf
    }
  }

  /**
   * Like `of`, for an integration of a fallback. It may also have got an alert with a digest that its receiver has not accepted.
   * @param failed the receipts of that receiver's integrations
   */
  atFallback(
    own: ReceiptOf,
    integration: IntegrationRef,
    failed: { readonly receiver: string; readonly receipts: readonly ReceiptOf[] },
  ): ReceiptOf {
    const digests = new Map<string, ReceiptOf>()
    return (labels) => {
      const receipt = own(labels)
      if (receipt.state !== 'none') return receipt
      const latest = failed.receipts
        .map((of) => of(labels))
        .flatMap((each) => (each.state !== 'none' && each.digestKey) || [])
      const waiting = this.#options.queue.digestsOf(failed).filter(({ entries }) => entries.has(labels.fingerprint))
      for (const groupKey of [...latest, ...waiting.map(({ envelope }) => envelope.groupKey).toReversed()]) {
        const key = fallbackKey({ groupKey, receiver: failed.receiver })
        const inDigest = digests.get(key) ?? this.#inDigest(key, integration)
        digests.set(key, inDigest)
        if (inDigest(labels).state !== 'none') return inDigest(labels)
      }
      return none
    }
  }

  /** Returns the receipts from all parts of a digest. The parts are read only when an alert is asked for, which is rare. */
  #inDigest(digestKey: string, integration: IntegrationRef): ReceiptOf {
    const entries: LastNotification[] = []
    for (;;) {
      const entry = this.#options.notificationLog.last(partKey(digestKey, entries.length + 1), integration)
      if (entry === undefined) break
      entries.push(entry)
    }
    let parts: readonly ReceiptOf[] | undefined
    return (labels) => {
      parts ??= entries.map((entry) => this.#inMessage(entry, integration))
      return parts.map((part) => part(labels)).find(({ state }) => state !== 'none') ?? none
    }
  }

  /** Returns the receipts as if an entry stood for a message that was sent, and not held. */
  #inMessage(last: LastNotification | undefined, integration: IntegrationRef): ReceiptOf {
    if (last === undefined) return () => none
    const { isSentByOther, sender = '' } = last.sender
    const sendsResolved = this.#options.sendsResolved(integration) === true
    const message = {
      at: last.at,
      ...(last.origin.kind === 'digest' && { digestKey: last.groupKey }),
      ...(isSentByOther && { sender }),
    }
    return (labels) => {
      const status = last.statusOf(labels)
      // Without send_resolved, an entry lists resolutions that were not sent.
      if (status === undefined || (status === 'resolved' && !sendsResolved)) return none
      if (status === 'resolved' && last.isResolutionOmitted(labels))
        return { state: 'named', status, ...message, at: undefined }
      return { state: last.isLeftOut(labels) ? 'left out' : 'named', status, ...message }
    }
  }
}
