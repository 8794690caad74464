// Finds the *delivery status* of an alert at an integration: not sent, held for a digest, left out of a message, or
// named in one. The notification log is not enough for that, because it lists held and left-out alerts as if they were
// sent.

import { type AlertStatus, isResolvedAt } from '../../model/alert.ts'
import { type FallbackOnPath, keyOf, pathOfKey, toFallbackOf } from '../../model/delivery-path.ts'
import type { IntegrationRef } from '../../model/integration-name.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { LastNotification } from '../notification-log/last-notification.ts'
import type { DeliverySources } from './delivery-sources.ts'
import { digestEnvelope, type OutboxEntry, partKey } from './outbox/outbox-entry.ts'
import type { QueuedNotice, QueuedNotices } from './outbox/queued-notices.ts'

export type DeliveryStatus = { readonly state: 'none' } | Held | Accepted

/** The alert waits for a digest. */
interface Held {
  readonly state: 'held'
  /** The state of the alert when it was held. */
  readonly alertStatus: AlertStatus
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
  readonly alertStatus: AlertStatus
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
  /**
   * Present if the alert has resolved since, under a suppression or in a message that may have arrived. If it fires
   * now, the message was about an earlier episode.
   */
  readonly resolvedSince?: true
}

export type DeliveryStatusOf = (labels: LabelSet) => DeliveryStatus

const none: DeliveryStatus = { state: 'none' }

/** Returns the accepted message that has told the integration of the alert's current episode, if there is one. */
export function firingMessage(status: DeliveryStatus): Accepted | undefined {
  if (status.state === 'held') return status.earlier
  return status.state !== 'none' && status.alertStatus === 'firing' && !status.resolvedSince ? status : undefined
}

/** Whether the integration knows of the alert's current episode, or will learn of it from a waiting digest. */
export function hasCurrentEpisode(status: DeliveryStatus): boolean {
  return status.state === 'held' ? isOpen(status) : firingMessage(status) !== undefined
}

/** Whether the integration has the alert as firing, or will from a waiting digest. If so, it needs the resolution. */
export function isOpen(status: DeliveryStatus): boolean {
  return status.state !== 'none' && status.alertStatus === 'firing'
}

/** Whether the alert waits for a digest, and no message with it can have reached the integration. */
export function isOnlyHeld(status: DeliveryStatus): boolean {
  return status.state === 'held' && status.earlier === undefined && !status.isBeingSent
}

/**
 * Whether a firing alert is new to the integration, and waits for a digest that has not been tried.
 * @param since the alert still counts as new if the integration was last notified of it before this time
 */
export function awaitsFirstAttempt(status: DeliveryStatus, since: Instant = 0): boolean {
  if (status.state !== 'held' || !isOpen(status) || status.isRetried) return false
  return status.earlier === undefined || (status.earlier.at ?? 0) < since
}

export interface DeliveryStatusesOptions extends Pick<DeliverySources, 'clock' | 'notificationLog'> {
  readonly alerts: Pick<DeliverySources['alerts'], 'get'>
  readonly queue: Pick<QueuedNotices, 'digestsOf'>
  /** Returns the time at which a digest is tried next. */
  readonly dueAtOf: (digest: QueuedNotice) => Instant
  /** Whether an attempt of a digest is under way. */
  readonly isBeingSent: (digest: QueuedNotice) => boolean
  /** Whether an integration has `send_resolved: true`. Undefined if the configuration does not use the integration. */
  readonly sendsResolved: (integration: IntegrationRef) => boolean | undefined
}

export class DeliveryStatuses {
  readonly #options: DeliveryStatusesOptions

  constructor(options: DeliveryStatusesOptions) {
    this.#options = options
  }

  /** Returns the statuses of the alerts that were sent under a key. They are outdated after any change. */
  of(groupKey: string, integration: IntegrationRef): DeliveryStatusOf {
    const last = this.#options.notificationLog.last(groupKey, integration)
    const deliveryStatusOf = this.#inMessageOrDigest(last, groupKey, integration)
    return (labels) => {
      const status = deliveryStatusOf(labels)
      if (status.state === 'none' || status.alertStatus === 'resolved' || !last?.resolvedSince(labels)) return status
      // The resolution of `DiskFull` gets a 504, and may also have been lost. Unless the alert returns, the integration
      // still counts as having it, so that the resolution is retried. A step counts as having it even then, because
      // the alert may end again before it is due there.
      if (!last.resolvedWhileSuppressed(labels) && (last.path.step || !this.#isFiring(labels))) return status
      return status.state === 'held' ? { ...status, earlier: undefined } : { ...status, resolvedSince: true }
    }
  }

  #isFiring({ fingerprint }: LabelSet): boolean {
    const alert = this.#options.alerts.get(fingerprint)
    return alert !== undefined && !isResolvedAt(alert, this.#options.clock.now())
  }

  #inMessageOrDigest(
    last: LastNotification | undefined,
    groupKey: string,
    integration: IntegrationRef,
  ): DeliveryStatusOf {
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
    // The digest that holds the group's last notification is searched first. It need not be the one that is due last,
    // because an escalation can shorten the wait.
    const isLast = ({ envelope }: QueuedNotice): number => Number(envelope.dueAt === hold?.dueAt)
    const newestFirst = waiting.toReversed().sort((one, other) => isLast(other) - isLast(one))
    const sendResolved = this.#options.sendsResolved(integration)
    return (labels) => {
      const logged = { last, status: listed(labels), now: clock.now() }
      // Instance A holds `DiskFull` at 10:00, and B sends it at 10:01. B's log entry may arrive before its removal of
      // the alert from the digest, so the entry counts.
      if (hold === undefined && last?.receivedAt !== undefined && logged.status.state !== 'none') return logged.status
      for (const { envelope, entries, dueAt, isBeingSent, sent } of newestFirst) {
        const entry = entries.get(labels.fingerprint)?.find(({ source }) => source?.groupKey === groupKey)
        if (entry)
          return statusWhileQueued(logged, { entry, envelope, dueAt, isBeingSent, sendResolved, sent: sent(labels) })
      }
      if (heldIn === undefined || logged.status.state === 'none') return logged.status
      return statusAfterHold(logged, { digestKey: heldIn, sent: inDigest(labels) })
    }
  }

  /** Like `of`, for questions about the alerts of many groups. The entry of each group is read once. */
  byGroup(integration: IntegrationRef): (groupKey: string) => DeliveryStatusOf {
    const known = new Map<string, DeliveryStatusOf>()
    return (groupKey) => known.getOrInsertComputed(groupKey, () => this.of(groupKey, integration))
  }

  /**
   * Returns the delivery statuses of a fallback's integration. Besides the group's notifications, the fallback may have
   * got an alert in a digest that the failing receiver did not accept.
   * @param own the result of `of` for the fallback's integration
   * @param hop how the fallback was reached, and the delivery statuses of the failing receiver's integrations
   */
  atFallback(
    own: DeliveryStatusOf,
    integration: IntegrationRef,
    hop: FallbackOnPath & { readonly statuses: readonly DeliveryStatusOf[] },
  ): DeliveryStatusOf {
    const digests = new Map<string, DeliveryStatusOf>()
    return (labels) => {
      const status = own(labels)
      if (status.state !== 'none') return status
      const latest = hop.statuses
        .map((of) => of(labels))
        .flatMap((each) => (each.state !== 'none' && each.digestKey) || [])
      const waiting = this.#options.queue
        .digestsOf({ receiver: hop.failed })
        .filter(({ entries }) => entries.has(labels.fingerprint))
      for (const groupKey of [...latest, ...waiting.map(({ envelope }) => envelope.groupKey).toReversed()]) {
        const key = keyOf(toFallbackOf(pathOfKey(groupKey), hop.failed, hop.member))
        const inDigest = digests.getOrInsertComputed(key, () => this.#inDigest(key, integration))
        if (inDigest(labels).state !== 'none') return inDigest(labels)
      }
      return none
    }
  }

  /** Returns the statuses from all parts of a digest. They are built on demand, because most callers never ask. */
  #inDigest(digestKey: string, integration: IntegrationRef): DeliveryStatusOf {
    const entries: LastNotification[] = []
    for (;;) {
      const entry = this.#options.notificationLog.last(partKey(digestKey, entries.length + 1), integration)
      if (entry === undefined) break
      entries.push(entry)
    }
    let parts: readonly DeliveryStatusOf[] | undefined
    return (labels) => {
      parts ??= entries.map((entry) => this.#inMessage(entry, integration))
      return parts.map((part) => part(labels)).find(({ state }) => state !== 'none') ?? none
    }
  }

  /** Returns the statuses that follow from one log entry, as if its notification had been sent and not held. */
  #inMessage(last: LastNotification | undefined, integration: IntegrationRef): DeliveryStatusOf {
    if (last === undefined) return () => none
    const { isSentByOther, sender = '' } = last.sender
    const sendsResolved = this.#options.sendsResolved(integration) === true
    const message = {
      at: last.at,
      ...(last.path.kind === 'digest' && { digestKey: last.groupKey }),
      ...(isSentByOther && { sender }),
      ...(last.refusal && { refusal: last.refusal }),
    }
    return (labels) => {
      const alertStatus = last.statusOf(labels)
      // Without send_resolved, an entry lists resolutions that were not sent.
      if (alertStatus === undefined || (alertStatus === 'resolved' && !sendsResolved)) return none
      if (alertStatus === 'resolved' && last.isResolutionOmitted(labels))
        return { state: 'named', alertStatus, ...message, at: undefined }
      return { state: last.isLeftOut(labels) ? 'left out' : 'named', alertStatus, ...message }
    }
  }
}

/** What the log entry of an alert's group says about it. */
interface Logged {
  readonly last: LastNotification | undefined
  /** The status as if the entry's notification had been sent and not held. */
  readonly status: DeliveryStatus
  readonly now: Instant
}

interface Queued extends Pick<QueuedNotice, 'envelope'>, Required<Pick<Held, 'dueAt' | 'isBeingSent'>> {
  readonly entry: Pick<OutboxEntry, 'alert' | 'source'>
  /** The status by the log entries of the digest. */
  readonly sent: DeliveryStatus
  readonly sendResolved: boolean | undefined
}

/** Returns the status of an alert that has an entry in a waiting digest. */
function statusWhileQueued(logged: Logged, queued: Queued): DeliveryStatus {
  const { last, status, now } = logged
  const { entry, envelope, dueAt, isBeingSent, sent, sendResolved } = queued
  if (sent.state !== 'none') return sent
  const isNew = entry.source?.isNew
  // During a partition, A holds `DiskFull` as new, while B sends it. B's message counts.
  if (!last?.hold && isNew && isOpen(status) && (last?.at ?? 0) >= entry.alert.startsAt.at) return status
  // `DiskFull` is sent at 10:00, resolves without `send_resolved`, and is held at 11:00. The message of 10:00 was about
  // another episode.
  const hasEnded = last?.has('firing') === false && sendResolved === false
  return {
    state: 'held',
    alertStatus: isOpen(status) ? 'firing' : 'resolved',
    at: last?.at ?? now,
    dueAt,
    isRetried: envelope.dueAt <= now && dueAt > now,
    isBeingSent,
    digestKey: envelope.groupKey,
    earlier: isNew || hasEnded ? undefined : { state: 'named', alertStatus: 'firing', at: timeOfEarlier(logged) },
  }
}

/** The entry has the time of the earlier message only if it lists the alert: as held, or else as firing. */
function timeOfEarlier({ last, status }: Logged): Instant | undefined {
  if (last?.hold) return status.state === 'none' ? undefined : last.hold.sentAt
  return isOpen(status) ? last?.at : undefined
}

/** Returns the status of an alert that its group's entry lists as held, but that is in no waiting digest. */
function statusAfterHold(
  { last, status, now }: Logged,
  { digestKey, sent }: Pick<Held, 'digestKey'> & Pick<Queued, 'sent'>,
): DeliveryStatus {
  if (last?.hold === undefined || status.state === 'none') return status
  if (sent.state !== 'none') return sent
  const { dueAt, sentAt, isDropped } = last.hold
  const { alertStatus } = status
  // Instance A holds `DiskFull`, and its log entry arrives here before the digest's records do.
  if (last.receivedAt !== undefined && dueAt > now)
    return { state: 'held', alertStatus, at: last.at, dueAt, digestKey, earlier: undefined }
  // `DiskFull` is sent at 10:00, and its repeat is held at 11:00. The digest drops it, so the message of 10:00 is the
  // last. Its time is known only if the digest has dropped all firing alerts of the group.
  return alertStatus === 'resolved' ? none : { state: 'named', alertStatus, at: isDropped ? sentAt : undefined }
}
