// Finds out what an integration has really received about an alert. The notification log is not enough for that: an
// entry also lists alerts that wait for a digest, or that did not fit into the message, as if they had been sent.

import type { AlertStatus } from '../../model/alert.ts'
import { type FallbackOnWay, keyOf, toFallbackOf, wayOfKey } from '../../model/delivery-path.ts'
import type { IntegrationRef } from '../../model/integration-name.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { LastNotification } from '../notification-log/last-notification.ts'
import type { DeliverySources } from './delivery-sources.ts'
import { digestEnvelope, partKey } from './outbox/outbox-entry.ts'
import type { QueuedNotice, QueuedNotices } from './outbox/queued-notices.ts'

/** How far an alert has got towards an integration. */
export type Receipt = { readonly state: 'none' } | Held | Accepted

/** The alert waits for a digest. */
interface Held {
  readonly state: 'held'
  /** The state of the alert when it was held. */
  readonly status: AlertStatus
  readonly at: Instant
  readonly dueAt: Instant
  /** True if the digest is overdue, as after a failed attempt. `dueAt` is then the time of its next attempt. */
  readonly isRetried?: boolean
  /** True while an attempt of the digest is under way. The integration may then have the alert already. */
  readonly isBeingSent?: boolean
  readonly digestKey: string
  /** The earlier message that reported the alert to the integration as firing, if there was such a message. */
  readonly earlier: Accepted | undefined
}

/**
 * The integration has accepted a message that either named the alert (`named`), or only counted it for lack of room
 * (`left out`).
 */
export interface Accepted {
  readonly state: 'named' | 'left out'
  readonly status: AlertStatus
  /** The time at which the integration accepted the message. Undefined if the time is not known. */
  readonly at: Instant | undefined
  /** Present if the message was a digest. */
  readonly digestKey?: string
  /**
   * Present if another instance of the cluster has sent the message: the instance's name, or '' if the name is not
   * known.
   */
  readonly sender?: string
  /** Present if some recipients of a mail were refused permanently: which, and why. */
  readonly refusal?: string
  /** Present if the outage that the message reported is over, and its resolution was withheld. */
  readonly isOver?: true
}

export type ReceiptOf = (labels: LabelSet) => Receipt

const none: Receipt = { state: 'none' }

/** Returns the accepted message from which the integration knows of the alert's present outage, if there is one. */
export function firingMessage(receipt: Receipt): Accepted | undefined {
  if (receipt.state === 'held') return receipt.earlier
  return receipt.state !== 'none' && receipt.status === 'firing' && !receipt.isOver ? receipt : undefined
}

/** Whether the integration knows of the alert's present outage, or will learn of it from a waiting digest. */
export function hasOutage(receipt: Receipt): boolean {
  return receipt.state === 'held' ? isOpen(receipt) : firingMessage(receipt) !== undefined
}

/**
 * Whether the integration knows the alert as firing, or will learn so from a waiting digest. The integration is then
 * owed the resolution.
 */
export function isOpen(receipt: Receipt): boolean {
  return receipt.state !== 'none' && receipt.status === 'firing'
}

/** Whether the alert waits for a digest, and no message with it can have reached the integration. */
export function isOnlyHeld(receipt: Receipt): boolean {
  return receipt.state === 'held' && receipt.earlier === undefined && !receipt.isBeingSent
}

/**
 * Whether a firing alert is new to the integration, and waits for a digest that has not been tried.
 * @param since the alert still counts as new if the integration was last notified of it before this time
 */
export function awaitsFirstAttempt(receipt: Receipt, since: Instant = 0): boolean {
  if (receipt.state !== 'held' || !isOpen(receipt) || receipt.isRetried) return false
  return receipt.earlier === undefined || (receipt.earlier.at ?? 0) < since
}

export interface ReceiptsOptions extends Pick<DeliverySources, 'clock' | 'notificationLog'> {
  readonly queue: Pick<QueuedNotices, 'digestsOf'>
  /** Returns the time at which a digest is tried next. */
  readonly dueAtOf: (digest: QueuedNotice) => Instant
  /** Whether an attempt of a digest is under way. */
  readonly isBeingSent: (digest: QueuedNotice) => boolean
  /** Whether an integration has `send_resolved: true`. Undefined if the configuration does not use the integration. */
  readonly sendsResolved: (integration: IntegrationRef) => boolean | undefined
}

export class Receipts {
  readonly #options: ReceiptsOptions

  constructor(options: ReceiptsOptions) {
    this.#options = options
  }

  /**
   * Returns an integration's receipts for the alerts of a group, a step, a fallback or a digest. Call it again after a
   * change, or they are outdated.
   */
  of(groupKey: string, integration: IntegrationRef): ReceiptOf {
    const last = this.#options.notificationLog.last(groupKey, integration)
    const receiptOf = this.#inMessageOrDigest(last, groupKey, integration)
    return (labels) => {
      const receipt = receiptOf(labels)
      if (receipt.state === 'none' || receipt.status === 'resolved' || !last?.isOver(labels)) return receipt
      return receipt.state === 'held' ? { ...receipt, earlier: undefined } : { ...receipt, isOver: true }
    }
  }

  #inMessageOrDigest(last: LastNotification | undefined, groupKey: string, integration: IntegrationRef): ReceiptOf {
    const { queue, clock } = this.#options
    const listed = this.#inMessage(last, integration)
    const hold = last?.hold
    const waiting = queue.digestsOf(integration).map((digest) => ({
      ...digest,
      dueAt: this.#options.dueAtOf(digest),
      isBeingSent: this.#options.isBeingSent(digest),
      sent: this.#inDigest(digest.envelope.groupKey, integration),
    }))
    if (hold === undefined && waiting.length === 0) return listed
    const heldIn = hold && digestEnvelope(integration, hold.dueAt).groupKey
    const inDigest = heldIn === undefined ? () => none : this.#inDigest(heldIn, integration)
    // Search the digest that holds the group's last notification first. On a route that escalates, that digest may be
    // due before an older digest.
    const isLast = ({ envelope }: QueuedNotice): number => Number(envelope.dueAt === hold?.dueAt)
    const newestFirst = waiting.toReversed().sort((one, other) => isLast(other) - isLast(one))
    const earlier: Accepted = { state: 'named', status: 'firing', at: hold ? hold.sentAt : last?.at }
    return (labels) => {
      const receipt = listed(labels)
      // Another instance has sent the alert in a message. Ignore the waiting digests: the alert's removal from them may
      // not have arrived here yet.
      if (hold === undefined && last?.receivedAt !== undefined && receipt.state !== 'none') return receipt
      for (const { envelope, entries, dueAt, isBeingSent, sent } of newestFirst) {
        const entry = entries.get(labels.fingerprint)?.find(({ source }) => source?.groupKey === groupKey)
        if (entry === undefined) continue
        const accepted = sent(labels)
        if (accepted.state !== 'none') return accepted
        // The alert was held as new, but a message of the group has already reported this episode. The instance that
        // held the alert did not know of the message, so the message counts.
        if (!hold && entry.source?.isNew && isOpen(receipt) && (last?.at ?? 0) >= entry.alert.startsAt.at)
          return receipt
        // The time in the log entry applies to this alert only if the log entry lists the alert.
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
          isBeingSent,
          digestKey: envelope.groupKey,
          earlier: entry.source?.isNew || hasEnded ? undefined : { ...earlier, ...(!hasTime && { at: undefined }) },
        }
      }
      if (hold === undefined || heldIn === undefined || last === undefined || receipt.state === 'none') return receipt
      const accepted = inDigest(labels)
      if (accepted.state !== 'none') return accepted
      // Another instance has held the alert, and the records of the digest have not arrived here yet. Report the alert
      // as held anyway.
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
      // No digest lists the alert any more, so an earlier message must have reported it. The time of that message is
      // known only if the digest has dropped all firing alerts of the group.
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
   * Returns the receipts of a fallback's integration. Besides the group's notifications, the fallback may have got an
   * alert in a digest that the failing receiver did not accept.
   * @param own the result of `of` for the fallback's integration
   * @param hop how the fallback was reached, and the receipts of the failing receiver's integrations
   */
  atFallback(
    own: ReceiptOf,
    integration: IntegrationRef,
    hop: FallbackOnWay & { readonly receipts: readonly ReceiptOf[] },
  ): ReceiptOf {
    const digests = new Map<string, ReceiptOf>()
    return (labels) => {
      const receipt = own(labels)
      if (receipt.state !== 'none') return receipt
      const latest = hop.receipts
        .map((of) => of(labels))
        .flatMap((each) => (each.state !== 'none' && each.digestKey) || [])
      const waiting = this.#options.queue
        .digestsOf({ receiver: hop.failed })
        .filter(({ entries }) => entries.has(labels.fingerprint))
      for (const groupKey of [...latest, ...waiting.map(({ envelope }) => envelope.groupKey).toReversed()]) {
        const key = keyOf(toFallbackOf(wayOfKey(groupKey), hop.failed, hop.member))
        const inDigest = digests.get(key) ?? this.#inDigest(key, integration)
        digests.set(key, inDigest)
        if (inDigest(labels).state !== 'none') return inDigest(labels)
      }
      return none
    }
  }

  /**
   * Returns the receipts from all parts of a digest. They are built only on the first question about an alert, because
   * most callers never ask.
   */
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

  /**
   * Returns the receipts that follow from one log entry. Treats the entry as a sent message, even if the notification
   * was held.
   */
  #inMessage(last: LastNotification | undefined, integration: IntegrationRef): ReceiptOf {
    if (last === undefined) return () => none
    const { isSentByOther, sender = '' } = last.sender
    const sendsResolved = this.#options.sendsResolved(integration) === true
    const message = {
      at: last.at,
      ...(last.way.kind === 'digest' && { digestKey: last.groupKey }),
      ...(isSentByOther && { sender }),
      ...(last.refusal && { refusal: last.refusal }),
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
