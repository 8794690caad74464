// Limits how many notifications an integration sends in a fixed window. The alerts of further notifications go into a digest, which the outbox
// sends at the end of the window. Windows begin at multiples of their length, so the members of a cluster agree on them.

import { hash } from 'node:crypto'
import { type Alert, isResolvedAt } from '../../../model/alert.ts'
import type { DeliveryPolicy, DeliveryState, RateLimit } from '../../../model/delivery-policy.ts'
import type { EventOf } from '../../../model/events/event.ts'
import type { IntegrationRef } from '../../../model/integration-name.ts'
import { LabelSet } from '../../../model/labels/label-set.ts'
import { noticeLabel } from '../../../model/notice.ts'
import type { DeliveryData, Notification, NotificationReason } from '../../../model/notification.ts'
import type { Instant } from '../../../model/time/instant.ts'
import type { RecordCollection } from '../../../platform/records/record-collection.ts'
import { withHold } from '../../notification-log/last-notification.ts'
import type { NotificationUpdate } from '../delivery/notification-update.ts'
import {
  awaitsFirstAttempt,
  firingMessage,
  type Receipt,
  type Receipts,
  type ReceiptsOptions,
} from '../delivery/receipts.ts'
import type { DeliverySources } from '../delivery-sources.ts'
import { digestEnvelope, type Envelope } from '../outbox/outbox-entry.ts'
import type { QueuedEntry, QueuedNotices } from '../outbox/queued-notices.ts'

export interface RateLimitsOptions
  extends Pick<DeliverySources, 'clock' | 'bus' | 'records' | 'notificationLog'>,
    Pick<ReceiptsOptions, 'dueAtOf'> {
  readonly receipts: Receipts
  readonly queue: QueuedNotices
}

/** A notification that counts towards the limit of a window. The group key of a window's digest identifies the window. */
type CountedNotification = Pick<Envelope, 'groupKey' | 'dueAt'>

/** What may wait for a digest although an escalation step is due before it. It pages the step for nothing that the receiver lacks. */
const patientReasons: readonly NotificationReason[] = [
  'repeat interval elapsed',
  'some alerts resolved',
  'all alerts resolved',
]

/** The rate limits of all receivers. */
export class RateLimits {
  readonly #options: RateLimitsOptions
  readonly #counted: RecordCollection<CountedNotification>
  readonly #windows = new Map<string, { readonly end: Instant; count: number }>()
  #limits: ReadonlyMap<string, RateLimit> = new Map()

  constructor(options: RateLimitsOptions) {
    this.#options = options
    this.#counted = options.records.collection({ name: 'rate-limits', decode: decodeCounted })
    for (const counted of this.#counted.values()) this.#count(counted)
    this.#counted.subscribe(({ value, previous }) => {
      if (value !== undefined && previous === undefined) this.#count(value)
    })
    options.bus.on('notification sent', (event) => this.#withdraw(event))
  }

  /** Takes over the limits of a configuration. */
  configure(policies: readonly DeliveryPolicy[]): void {
    this.#limits = new Map(policies.flatMap(({ name, rateLimit }) => (rateLimit ? [[name, rateLimit]] : [])))
  }

  /** Returns the end of the receiver's window that contains this time. Undefined if it has no rate limit. */
  windowEnd(receiver: string, at: Instant): Instant | undefined {
    const limit = this.#limits.get(receiver)
    return limit && windowEnd(limit, at)
  }

  /** If an update would be held at this time, because its window is used up already, returns the digest into which it would go. */
  digestFor(update: NotificationUpdate, notification: Notification, integration: IntegrationRef): Envelope | undefined {
    return this.#windowOf(update, notification, integration)?.digest
  }

  /** See `HoldUpdate`. */
  hold(
    update: NotificationUpdate,
    notification: Notification,
    integration: IntegrationRef,
  ): Promise<DeliveryData | undefined> | undefined {
    if (!this.#limits.has(integration.receiver)) return undefined
    const { clock, bus, queue, receipts, notificationLog } = this.#options
    const window = this.#windowOf(update, { ...notification, now: clock.now() }, integration)
    if (window === undefined) return undefined
    const { digest: envelope, key, counted } = window
    if (envelope === undefined) return void this.#counted.set(key, counted, { expiresAt: counted.dueAt })
    const { dueAt } = envelope
    const { alerts, reason, previous, hasIncident } = update
    const { groupKey, origin } = notification
    bus.emit({ type: 'notification held', integration, groupKey, alerts, reason, until: dueAt })
    const receiptOf = receipts.of(groupKey, integration)
    const earlier = alerts.map(({ labels }) => firingMessage(receiptOf(labels)))
    const last = notificationLog.last(groupKey, integration)
    const entries = alerts.map((alert, index) =>
      origin.kind === 'notice'
        ? { envelope, alert: withNoticeLabel(alert, notification) }
        : { envelope, alert, source: { groupKey, isNew: earlier[index] === undefined && !last?.hasOverlooked(alert) } },
    )
    // An entry has room for one time, and the alerts may have come in different messages.
    const [sentAt, ...others] = new Set(earlier.flatMap((message) => (message ? [message.at] : [])))
    const hold = { dueAt, hasIncident, sentAt: others.length === 0 ? sentAt : undefined }
    return queue.add(entries).then((isWritten) => (isWritten ? withHold(previous, hold) : undefined))
  }

  /** Returns what waits for the digests of a receiver. The number is that of the integration with the most alerts. */
  digestOf(receiver: string): DeliveryState['digest'] {
    const digests = this.#options.queue.digestsOf({ receiver })
    if (digests.length === 0) return undefined
    const byIntegration = Map.groupBy(digests, ({ envelope: { digestOf } }) => `${digestOf?.name}[${digestOf?.index}]`)
    const counts = Array.from(byIntegration.values(), (own) => own.reduce((sum, { entries }) => sum + entries.size, 0))
    return { alerts: Math.max(...counts), dueAt: Math.min(...digests.map(this.#options.dueAtOf)) }
  }

  /** Returns the window in which an update still has to find a place. `key` is the same for all attempts in that window, whichever member makes them. */
  #windowOf(
    { alerts, reason, hasIncident, lastNotified }: NotificationUpdate,
    { groupKey, origin, now, nextStep, renotify }: Notification,
    integration: IntegrationRef,
  ) {
    const limit = this.#limits.get(integration.receiver)
    if (limit === undefined || alerts.length === 0 || 'of' in origin) return undefined
    // A pager closes an incident only for a notification with the key of the group that has opened it.
    if (hasIncident && reason === 'all alerts resolved') return undefined
    const { groupKey: name, dueAt: end } = digestEnvelope(integration, windowEnd(limit, now))
    const key = hash('sha256', `${name}${groupKey} ${lastNotified}`, 'base64url')
    // The receiver gets at least half of the time until the next step to answer.
    const dueAt = nextStep ? Math.min(end, windowEnd({ per: Math.ceil(nextStep.after / 2) }, now)) : end
    const receipts = (): readonly Receipt[] =>
      alerts.map(({ labels }) => labels).map(this.#options.receipts.of(groupKey, integration))
    const mayWait = (): boolean =>
      patientReasons.includes(reason) && !receipts().some((receipt) => awaitsFirstAttempt(receipt))
    const followsAcknowledgement =
      renotify?.reason === 'acknowledgement ended' && (reason === renotify.reason || renotify.at > (lastNotified ?? 0))
    const isUrgent = nextStep && (followsAcknowledgement || (dueAt >= nextStep.at && !mayWait()))
    // The digest drops the ends of what a step has never got.
    const isInVain = origin.kind === 'step' && reason === 'all alerts resolved' && !receipts().some(firingMessage)
    if (!isInVain && this.#counted.get(key) !== undefined) return undefined
    const isHeld = isInVain || (!isUrgent && (this.#windows.get(name)?.count ?? 0) >= limit.notifications)
    return {
      key,
      counted: { groupKey: name, dueAt: end },
      digest: isHeld ? this.#unsentDigest(integration, dueAt) : undefined,
    }
  }

  /** A reload that shortens the windows has a digest sent before the time in its key. */
  #unsentDigest(integration: IntegrationRef, dueAt: Instant): Envelope {
    const envelope = digestEnvelope(integration, dueAt)
    const isSent = this.#options.notificationLog.last(envelope.groupKey, integration) !== undefined
    return isSent ? this.#unsentDigest(integration, dueAt + 1) : envelope
  }

  /** What an integration has accepted need not be in its digests. A group's own message is newer than anything that it has had held. */
  #withdraw({ integration, notification: { groupKey, origin }, alerts }: EventOf<'notification sent'>): void {
    const { queue, clock } = this.#options
    for (const { envelope, entries } of queue.digestsOf(integration)) {
      if (envelope.groupKey === groupKey) continue
      const [said, owed]: [QueuedEntry[], QueuedEntry[]] = [[], []]
      for (const alert of alerts) {
        for (const entry of entries.get(alert.labels.fingerprint) ?? []) {
          const { source } = entry
          const isDigest = origin.kind === 'digest'
          if (isDigest ? isCoveredBy(entry.alert, alert, clock.now()) : (source?.groupKey ?? groupKey) === groupKey)
            said.push(entry)
          // This digest has changed what the integration had when the other state was held.
          else if (isDigest && source && source.isNew !== isResolvedAt(alert, clock.now()))
            owed.push({ ...entry, source: { ...source, isNew: !source.isNew } })
        }
      }
      void queue.remove(said)
      void queue.add(owed)
    }
  }

  #count({ groupKey, dueAt }: CountedNotification): void {
    const window = this.#windows.get(groupKey)
    if (window !== undefined) {
      window.count++
      return
    }
    const now = this.#options.clock.now()
    for (const [key, { end }] of this.#windows) if (end <= now) this.#windows.delete(key)
    this.#windows.set(groupKey, { end: dueAt, count: 1 })
  }
}

/** Whether a held copy adds nothing to the one that was sent: it has the same state, or an earlier one. */
function isCoveredBy(held: Alert, sent: Alert, now: Instant): boolean {
  // In both copies, only a resolved alert has an end.
  if (isResolvedAt(sent, now)) return isResolvedAt(held, now) || held.updatedAt.at < sent.endsAt.at
  return !isResolvedAt(held, now) || held.updatedAt.at < sent.updatedAt.at
}

function windowEnd({ per }: Pick<RateLimit, 'per'>, at: Instant): Instant {
  return (Math.floor(at / per) + 1) * per
}

function withNoticeLabel(alert: Alert, { groupKey }: Notification): Alert {
  const id = hash('sha256', groupKey).slice(0, 16)
  return { ...alert, labels: LabelSet.fromEntries([...alert.labels, [noticeLabel, id]]) }
}

function decodeCounted(json: unknown): CountedNotification | undefined {
  const { groupKey, dueAt } = json as Record<string, unknown> // For null, this throws, and the record is ignored.
  return typeof groupKey === 'string' && typeof dueAt === 'number' ? { groupKey, dueAt } : undefined
}
