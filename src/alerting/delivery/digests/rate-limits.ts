// Limits how many notifications an integration sends in a fixed window. The alerts of further notifications go into a
// digest, which the outbox sends at the end of the window. admission.ts has the rule; this file keeps the counts.

import { hash } from 'node:crypto'
import * as v from 'valibot'
import type { Alert } from '../../../model/alert.ts'
import type { DeliveryPolicy, DeliveryState, RateLimit } from '../../../model/delivery-policy.ts'
import type { EventOf } from '../../../model/events/event.ts'
import type { IntegrationRef } from '../../../model/integration-name.ts'
import { LabelSet } from '../../../model/labels/label-set.ts'
import { noticeLabel } from '../../../model/notice.ts'
import type { DeliveryData, Notification } from '../../../model/notification.ts'
import type { Instant } from '../../../model/time/instant.ts'
import type { RecordCollection } from '../../../platform/records/record-collection.ts'
import { decoderOf } from '../../../platform/records/stored-fields.ts'
import { withHold } from '../../notification-log/last-notification.ts'
import type { NotificationUpdate } from '../deduplication/notification-update.ts'
import type { DeliverySources } from '../delivery-sources.ts'
import {
  type DeliveryStatus,
  type DeliveryStatuses,
  type DeliveryStatusesOptions,
  firingMessage,
} from '../delivery-status.ts'
import { digestEnvelope, type Envelope } from '../outbox/outbox-entry.ts'
import type { QueuedEntry, QueuedNotices } from '../outbox/queued-notices.ts'
import { admissionOf, windowEnd } from './admission.ts'
import { afterSending } from './withdrawal.ts'

export interface RateLimitsOptions
  extends Pick<DeliverySources, 'clock' | 'bus' | 'records' | 'notificationLog' | 'currentState'>,
    Pick<DeliveryStatusesOptions, 'dueAtOf'> {
  readonly statuses: DeliveryStatuses
  readonly queue: QueuedNotices
}

/**
 * A notification that counts towards the limit of a window. `groupKey`, the key of the window's digest, identifies the
 * window. `dueAt` is its end.
 */
type CountedNotification = Pick<Envelope, 'groupKey' | 'dueAt'>

/** Where a notification goes: into the count of a window, or into a digest. */
interface Placement {
  /**
   * The key of the record that counts the notification. All attempts in this window share the key, on every instance,
   * so they count only once.
   */
  readonly key: string
  readonly counted: CountedNotification
  readonly digest: Envelope | undefined
  /** Returns the delivery statuses of the update's alerts, which are looked up only once. */
  readonly statuses: () => readonly DeliveryStatus[]
}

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

  /** Replaces the limits with those of a new configuration. */
  configure(policies: readonly DeliveryPolicy[]): void {
    this.#limits = new Map(policies.flatMap(({ name, rateLimit }) => (rateLimit ? [[name, rateLimit]] : [])))
  }

  /** Returns the end of the receiver's window that contains `at`. Undefined if the receiver has no rate limit. */
  windowEnd(receiver: string, at: Instant): Instant | undefined {
    const limit = this.#limits.get(receiver)
    return limit && windowEnd(limit.per, at)
  }

  /**
   * Returns the digest that would hold the update at `notification.now`, or undefined if the update would be sent.
   * Changes nothing.
   */
  digestFor(update: NotificationUpdate, notification: Notification, integration: IntegrationRef): Envelope | undefined {
    return this.#placementOf(update, notification, integration)?.digest
  }

  /**
   * Returns undefined if the update may be sent, and counts it towards the limit where `admissionOf` says so.
   * Otherwise, adds its alerts to a digest, and resolves with the data for the notification log, or with undefined if
   * the write has failed.
   */
  hold(
    update: NotificationUpdate,
    notification: Notification,
    integration: IntegrationRef,
  ): Promise<DeliveryData | undefined> | undefined {
    if (!this.#limits.has(integration.receiver)) return undefined
    const { clock, bus, queue, notificationLog } = this.#options
    const placement = this.#placementOf(update, { ...notification, now: clock.now() }, integration)
    if (placement === undefined) return undefined
    const { digest: envelope, key, counted, statuses } = placement
    if (envelope === undefined) return void this.#counted.set(key, counted, { expiresAt: counted.dueAt })
    const { dueAt } = envelope
    const { alerts, reason, previous, hasIncident } = update
    const { groupKey, path } = notification
    bus.emit({ type: 'notification held', integration, groupKey, alerts, reason, until: dueAt })
    const earlier = statuses().map(firingMessage)
    const last = notificationLog.last(groupKey, integration)
    const entries = alerts.map((alert, index) =>
      path.kind === 'notice'
        ? { envelope, alert: withNoticeLabel(alert, notification) }
        : { envelope, alert, source: { groupKey, isNew: earlier[index] === undefined && !last?.hasOverlooked(alert) } },
    )
    // The log entry has room for only one `sentAt`. If the alerts were last sent at different times, `sentAt` stays
    // undefined.
    const [sentAt, ...others] = new Set(earlier.flatMap((message) => (message ? [message.at] : [])))
    const hold = { dueAt, hasIncident, sentAt: others.length === 0 ? sentAt : undefined }
    return queue.add(entries).then((isWritten) => (isWritten ? withHold(previous, hold) : undefined))
  }

  /**
   * Returns how many alerts wait for the digests of a receiver, and the time of the next digest. The count is that of
   * the integration with the most alerts.
   */
  digestOf(receiver: string): DeliveryState['digest'] {
    const digests = this.#options.queue.digestsOf({ receiver })
    if (digests.length === 0) return undefined
    const byIntegration = Map.groupBy(digests, ({ envelope: { digestOf } }) => `${digestOf?.name}[${digestOf?.index}]`)
    const counts = Array.from(byIntegration.values(), (own) => own.reduce((sum, { entries }) => sum + entries.size, 0))
    return { alerts: Math.max(...counts), dueAt: Math.min(...digests.map(this.#options.dueAtOf)) }
  }

  /** Returns undefined if the update is neither counted nor held. */
  #placementOf(
    update: NotificationUpdate,
    notification: Notification,
    integration: IntegrationRef,
  ): Placement | undefined {
    const limit = this.#limits.get(integration.receiver)
    if (limit === undefined) return undefined
    const { groupKey, now } = notification
    const { groupKey: name, dueAt: end } = digestEnvelope(integration, windowEnd(limit.per, now))
    const key = hash('sha256', `${name}${groupKey} ${update.lastNotified}`, 'base64url')
    let known: readonly DeliveryStatus[] | undefined
    const statuses = (): readonly DeliveryStatus[] =>
      (known ??= update.alerts.map(({ labels }) => labels).map(this.#options.statuses.of(groupKey, integration)))
    const admission = admissionOf(update, notification, {
      per: limit.per,
      isFull: (this.#windows.get(name)?.count ?? 0) >= limit.notifications,
      isCounted: this.#counted.get(key) !== undefined,
      statuses,
      lastMinuteOnDuty: (dueAt) => this.#options.currentState.lastMinuteOnDuty(notification, dueAt),
    })
    if (admission.kind === 'free') return undefined
    const digest = admission.kind === 'held' ? this.#unsentDigest(integration, admission.dueAt) : undefined
    return { key, counted: { groupKey: name, dueAt: end }, digest, statuses }
  }

  /**
   * Returns the first digest from `dueAt` on that has not been sent. If a reload shortens the window, the digest for
   * 11:00 may be sent at 10:20.
   */
  #unsentDigest(integration: IntegrationRef, dueAt: Instant): Envelope {
    const envelope = digestEnvelope(integration, dueAt)
    const isSent = this.#options.notificationLog.last(envelope.groupKey, integration) !== undefined
    return isSent ? this.#unsentDigest(integration, dueAt + 1) : envelope
  }

  /**
   * An integration has just accepted a message. Removes or updates the copies of the message's alerts that wait in the
   * integration's other digests.
   */
  #withdraw({ integration, notification: { groupKey, path }, alerts }: EventOf<'notification sent'>): void {
    const { queue, clock } = this.#options
    for (const { envelope, entries } of queue.digestsOf(integration)) {
      if (envelope.groupKey === groupKey) continue
      const needless: QueuedEntry[] = []
      const changed: QueuedEntry[] = []
      for (const alert of alerts) {
        for (const entry of entries.get(alert.labels.fingerprint) ?? []) {
          const next = afterSending(entry, { groupKey, path, alert }, clock.now())
          if (next === undefined) needless.push(entry)
          else if (next !== entry) changed.push(next)
        }
      }
      void queue.remove(needless)
      void queue.add(changed)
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

function withNoticeLabel(alert: Alert, { groupKey }: Notification): Alert {
  const id = hash('sha256', groupKey).slice(0, 16)
  return { ...alert, labels: LabelSet.fromEntries([...alert.labels, [noticeLabel, id]]) }
}

const decodeCounted = decoderOf(v.object({ groupKey: v.string(), dueAt: v.number() }))
