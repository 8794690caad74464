// Limits how many notifications an integration sends in a fixed window. The alerts of further notifications go into a digest, which the outbox
// sends at the end of the window. Windows begin at multiples of their length, so the members of a cluster agree on them.

import { hash } from 'node:crypto'
import type { Alert } from '../../../model/alert.ts'
import { isResolvedAt } from '../../../model/alert.ts'
import type { DeliveryPolicy, DeliveryState, RateLimit } from '../../../model/delivery-policy.ts'
import type { EventOf, IntegrationRef } from '../../../model/events/event.ts'
import type { EventBus } from '../../../model/events/event-bus.ts'
import { LabelSet } from '../../../model/labels/label-set.ts'
import { noticeLabel } from '../../../model/notice.ts'
import type { DeliveryData, Notification } from '../../../model/notification.ts'
import type { Instant } from '../../../model/time/instant.ts'
import type { Clock } from '../../../platform/event-loop/clock.ts'
import type { RecordCollection } from '../../../platform/records/record-collection.ts'
import type { RecordStore } from '../../../platform/records/record-store.ts'
import { entryKey } from '../../notification-log/log-entry.ts'
import type { NotificationLog } from '../../notification-log/notification-log.ts'
import { digestEnvelope, type Envelope, type OutboxEntry } from '../outbox/outbox-entry.ts'
import type { QueuedNotice, QueuedNotices } from '../outbox/queued-notices.ts'
import { hasOwnMessage, withDigest } from './held-update.ts'
import type { NotificationUpdate } from './notification-update.ts'
import { isEscalatedAgain, loggedStates } from './notification-update.ts'

export interface RateLimitsOptions {
  readonly clock: Clock
  readonly bus: EventBus
  readonly records: RecordStore
  readonly notificationLog: Pick<NotificationLog, 'get'>
  readonly queue: QueuedNotices
}

/** A notification that counts towards the limit of a window. The group key of a window's digest identifies the window. */
type CountedNotification = Pick<Envelope, 'groupKey' | 'dueAt'>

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

  /** See `HoldUpdate`. */
  hold(
    update: NotificationUpdate,
    notification: Notification,
    integration: IntegrationRef,
  ): Promise<DeliveryData | undefined> | undefined {
    const { alerts, reason, lastNotified } = update
    if (alerts.length === 0 || notification.digestOf !== undefined) return undefined
    const limit = this.#limits.get(integration.receiver)
    if (limit === undefined) return undefined
    const { clock, bus, queue } = this.#options
    const envelope = digestEnvelope(integration, windowEnd(limit, clock.now()))
    // A pager closes an incident only for a notification with the key of the group that has opened it.
    if (hasOwnMessage(update) && reason === 'all alerts resolved') return undefined
    if (this.#admit(`${notification.groupKey} ${lastNotified}`, envelope, limit)) return undefined
    bus.emit({
      type: 'notification held',
      integration,
      groupKey: notification.groupKey,
      alerts,
      reason,
      until: envelope.dueAt,
    })
    const originOf = this.#origins(notification, integration)
    const entries = alerts.map((alert) =>
      notification.isNotice
        ? { envelope, alert: withNoticeLabel(alert, notification) }
        : { envelope, alert, origin: originOf(alert) },
    )
    return queue.add(entries).then((isWritten) => (isWritten ? withDigest(update, envelope.dueAt) : undefined))
  }

  /** Returns what waits for the digests of a receiver. The number is that of the integration with the most alerts. */
  digestOf(receiver: string): DeliveryState['digest'] {
    const digests = [...this.#options.queue.digestsOf(receiver)]
    if (digests.length === 0) return undefined
    const byIntegration = Map.groupBy(digests, ({ envelope: { digestOf } }) => `${digestOf?.name}[${digestOf?.index}]`)
    const counts = Array.from(byIntegration.values(), (own) => own.reduce((sum, { entries }) => sum + entries.size, 0))
    return {
      alerts: Math.max(...counts),
      dueAt: digests.reduce((first, { envelope }) => Math.min(first, envelope.dueAt), Number.POSITIVE_INFINITY),
    }
  }

  /** Returns the digests of an integration in which an alert waits. */
  digestsWith({ fingerprint }: LabelSet, integration: IntegrationRef): readonly Envelope[] {
    return this.#digestsOf(integration).flatMap(({ envelope, entries }) => (entries.has(fingerprint) ? envelope : []))
  }

  /** An alert stays new for as long as it has only been held. */
  #origins(notification: Notification, integration: IntegrationRef): (alert: Alert) => OutboxEntry['origin'] {
    const { groupKey } = notification
    const last = this.#options.notificationLog.get(entryKey(groupKey, integration))
    const stateOf = loggedStates(last, {})
    const digests = this.#digestsOf(integration)
    return (alert) => {
      const { labels } = alert
      const isUnknown = stateOf(labels) !== 'firing' || isEscalatedAgain(alert, notification, last)
      const held = digests.flatMap(({ entries }) => entries.get(labels.fingerprint)?.origin ?? [])
      return { groupKey, isNew: held.length > 0 ? held.every(({ isNew }) => isNew) : isUnknown }
    }
  }

  /** What an integration has accepted need not be in its digests. A group's own message is newer than anything that was held. */
  #withdraw({ integration, notification, alerts }: EventOf<'notification sent'>): void {
    const { groupKey, digestOf } = notification
    // In both copies, only a resolved alert has an end.
    const now = this.#options.clock.now()
    for (const { envelope, entries } of this.#digestsOf(integration)) {
      if (envelope.groupKey === groupKey) continue
      const said = alerts.flatMap((alert) => {
        const entry = entries.get(alert.labels.fingerprint)
        return entry && (digestOf === undefined || isResolvedAt(entry.alert, now) === isResolvedAt(alert, now))
          ? [entry]
          : []
      })
      void this.#options.queue.remove(said)
    }
  }

  #digestsOf({ receiver, name, index }: IntegrationRef): readonly QueuedNotice[] {
    const all = [...this.#options.queue.digestsOf(receiver)]
    return all.filter(({ envelope: { digestOf } }) => digestOf?.name === name && digestOf.index === index)
  }

  /** @param id the same for all attempts of a notification, whichever member makes them */
  #admit(id: string, { groupKey, dueAt }: Envelope, limit: RateLimit): boolean {
    const key = hash('sha256', groupKey + id, 'base64url')
    if (this.#counted.get(key) !== undefined) return true
    if ((this.#windows.get(groupKey)?.count ?? 0) >= limit.notifications) return false
    void this.#counted.set(key, { groupKey, dueAt }, { expiresAt: dueAt })
    return true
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

function windowEnd({ per }: RateLimit, at: Instant): Instant {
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
