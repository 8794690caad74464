// Limits how many notifications an integration sends in a fixed window. The alerts of further notifications go into a digest, which the outbox
// sends at the end of the window. Windows begin at multiples of their length, so the members of a cluster agree on them.

import { hash } from 'node:crypto'
import type { Alert } from '../../../model/alert.ts'
import type { DeliveryPolicy, DeliveryState, RateLimit } from '../../../model/delivery-policy.ts'
import type { IntegrationRef } from '../../../model/events/event.ts'
import type { EventBus } from '../../../model/events/event-bus.ts'
import { LabelSet } from '../../../model/labels/label-set.ts'
import type { DeliveryData, Notification } from '../../../model/notification.ts'
import type { Instant } from '../../../model/time/instant.ts'
import type { Clock } from '../../../platform/event-loop/clock.ts'
import type { RecordCollection } from '../../../platform/records/record-collection.ts'
import type { RecordStore } from '../../../platform/records/record-store.ts'
import type { Outbox } from '../outbox/outbox.ts'
import { digestEnvelope, type Envelope } from '../outbox/outbox-entry.ts'
import { hasOwnMessage, withDigest } from './held-update.ts'
import type { NotificationUpdate } from './notification-update.ts'

export interface RateLimitsOptions {
  readonly clock: Clock
  readonly bus: EventBus
  readonly records: RecordStore
  readonly outbox: Pick<Outbox, 'add' | 'digestsOf'>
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
  }

  /** Takes over the limits of a configuration. */
  configure(policies: readonly DeliveryPolicy[]): void {
    this.#limits = new Map(policies.flatMap(({ name, rateLimit }) => (rateLimit ? [[name, rateLimit]] : [])))
  }

  /** See `HoldUpdate`. */
  hold(
    update: NotificationUpdate,
    notification: Notification,
    integration: IntegrationRef,
  ): Promise<DeliveryData | undefined> | undefined {
    const { alerts, reason, lastNotified } = update
    if (alerts.length === 0 || notification.digestOf !== undefined) return undefined
    this.#updateDigests(integration, alerts)
    const limit = this.#limits.get(integration.receiver)
    if (limit === undefined) return undefined
    const { clock, bus, outbox } = this.#options
    const envelope = digestEnvelope(integration, (Math.floor(clock.now() / limit.per) + 1) * limit.per)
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
    const held = notification.isNotice ? alerts.map((alert) => withNoticeLabel(alert, notification)) : alerts
    return outbox.add(envelope, held).then((isWritten) => (isWritten ? withDigest(update, envelope.dueAt) : undefined))
  }

  /** Returns what waits for the digests of a receiver. The number is that of the integration with the most alerts. */
  digestOf(receiver: string): DeliveryState['digest'] {
    const digests = [...this.#options.outbox.digestsOf(receiver)]
    if (digests.length === 0) return undefined
    const byIntegration = Map.groupBy(digests, ({ envelope: { digestOf } }) => `${digestOf?.name}[${digestOf?.index}]`)
    const counts = Array.from(byIntegration.values(), (own) => own.reduce((sum, { alerts }) => sum + alerts.size, 0))
    return {
      alerts: Math.max(...counts),
      dueAt: digests.reduce((first, { envelope }) => Math.min(first, envelope.dueAt), Number.POSITIVE_INFINITY),
    }
  }

  /** A digest that arrives after a notification must not contradict it. It may be from an earlier window, or from a limit that is gone. */
  #updateDigests({ receiver, name, index }: IntegrationRef, alerts: readonly Alert[]): void {
    const { outbox } = this.#options
    for (const { envelope, alerts: held } of outbox.digestsOf(receiver)) {
      if (envelope.digestOf?.name !== name || envelope.digestOf.index !== index) continue
      const changed = alerts.filter(({ labels, endsAt }) => {
        const earlier = held.get(labels.fingerprint)
        return earlier !== undefined && earlier.endsAt.at !== endsAt.at
      })
      void outbox.add(envelope, changed)
    }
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

/** Different notices may have the same labels, and would then replace each other in a digest. */
function withNoticeLabel(alert: Alert, { groupKey }: Notification): Alert {
  const id = hash('sha256', groupKey).slice(0, 16)
  return { ...alert, labels: LabelSet.fromEntries([...alert.labels, ['tocsin_notice', id]]) }
}

function decodeCounted(json: unknown): CountedNotification | undefined {
  const { groupKey, dueAt } = json as Record<string, unknown> // For null, this throws, and the record is ignored.
  return typeof groupKey === 'string' && typeof dueAt === 'number' ? { groupKey, dueAt } : undefined
}
