// Passes notifications on to the delivery loops, and also sends them to the receiver's fallback if they are not delivered in time. It does not
// matter whether an integration fails, refuses or hangs, or which member of the cluster has made the attempts. The receiver itself is retried as
// usual, so it takes over again as soon as it works.

import { type Alert, isResolvedAt } from '../../../model/alert.ts'
import { type DeliveryPolicy, type Fallback, fallbackKey } from '../../../model/delivery-policy.ts'
import type { EventBus } from '../../../model/events/event-bus.ts'
import type { Notification } from '../../../model/notification.ts'
import { type Duration, hour, type Instant, second } from '../../../model/time/instant.ts'
import type { Clock, Timer } from '../../../platform/event-loop/clock.ts'
import type { RecordCollection } from '../../../platform/records/record-collection.ts'
import type { RecordStore } from '../../../platform/records/record-store.ts'
import type { PresentState } from '../present-state.ts'
import type { Deliveries, GroupHandle, IntegrationPreview } from './deliveries.ts'
import { annotate, redirect } from './fallback-notification.ts'
import { presentNotification } from './present-notification.ts'

/** How long a receiver has for each notification, even if its fallback already stands in. It may have recovered. */
const gracePeriod: Duration = 10 * second

/** How long a receiver counts as failing after alerts have resolved that it never accepted, unless it accepts others. */
const failureMemory: Duration = hour

export interface FallbacksOptions {
  readonly clock: Clock
  readonly bus: EventBus
  readonly records: RecordStore
  readonly deliveries: Deliveries
  readonly present: PresentState
}

/** What a fallback does for a group. */
export interface FallbackPreview {
  readonly receiver: string
  readonly groupKey: string
  /** When it is notified at the latest, unless the receiver before it recovers. Undefined if it is not about to stand in. */
  readonly dueAt: Instant | undefined
  readonly integrations: readonly IntegrationPreview[]
}

/** The latest notification of a group, while it is not delivered. */
interface Undelivered {
  notification: Notification
  /** When the first of the undelivered notifications was flushed. */
  since: Instant
  /** Whether an earlier one of the undelivered notifications had firing alerts. */
  wasFiring: boolean
  timer: Timer | undefined
  /** When the timer fires. */
  checkAt: Instant
}

/** The time during which a fallback stands in for at least one group. */
interface Outage {
  readonly since: Instant
  readonly fallback: string
  readonly groups: Set<GroupHandle>
}

/** Decorates `Deliveries`, which documents the methods that both have. */
export class Fallbacks {
  readonly #options: FallbacksOptions
  readonly #undelivered = new Map<GroupHandle, Undelivered>()
  /** The values of `Undelivered.since` by `fallbackKey`, so that restarts do not postpone a fallback. */
  readonly #saved: RecordCollection<Instant>
  /** Since when each receiver has failed groups that no longer wait. Otherwise, short alerts would never reach a fallback. */
  readonly #failingSince: RecordCollection<Instant>
  /** The handle under which a group is delivered to the fallback. The fallback of a fallback treats it as a group again. */
  readonly #redirected = new Map<GroupHandle, { readonly groupKey: string }>()
  readonly #outages = new Map<string, Outage>()
  #fallbacks: ReadonlyMap<string, Fallback> = new Map()

  constructor(options: FallbacksOptions) {
    this.#options = options
    const decode = (json: unknown) => (typeof json === 'number' ? json : undefined)
    this.#saved = options.records.collection({ name: 'undelivered', decode })
    this.#failingSince = options.records.collection({ name: 'failing receivers', decode })
    options.clock.onStep((by) => {
      for (const undelivered of this.#undelivered.values()) undelivered.since += by
    })
  }

  /** Takes over the fallbacks of a configuration. They must not form a cycle. */
  configure(policies: readonly DeliveryPolicy[]): void {
    const previous = this.#fallbacks
    this.#fallbacks = new Map(policies.flatMap(({ name, fallback }) => (fallback ? [[name, fallback]] : [])))
    for (const [group, { notification, since }] of [...this.#undelivered]) {
      const fallback = this.#fallbacks.get(notification.receiver)
      if (fallback?.receiver === previous.get(notification.receiver)?.receiver || !this.#undelivered.has(group))
        continue
      this.#releaseFallback(group)
      if (fallback !== undefined) this.#watch(notification, group, fallback).since = since
    }
  }

  notify(notification: Notification, group: GroupHandle): Promise<boolean> {
    const fallback = this.#fallbacks.get(notification.receiver)
    const delivered = this.#options.deliveries.notify(notification, group)
    if (fallback === undefined) return delivered
    this.#watch(notification, group, fallback)
    return delivered.then((isDelivered) => isDelivered && this.#delivered(notification, group))
  }

  notifiedAsFiring(notification: Notification): ReadonlySet<Alert> {
    const known = this.#options.deliveries.notifiedAsFiring(notification)
    return this.#fallbacks.has(notification.receiver) ? known.union(this.knownToFallbacks(notification)) : known
  }

  /** Like `notifiedAsFiring`, for the fallbacks of the receiver alone. */
  knownToFallbacks(notification: Notification): ReadonlySet<Alert> {
    const fallback = this.#fallbacks.get(notification.receiver)
    return fallback ? this.notifiedAsFiring(redirect(notification, fallback)) : new Set()
  }

  preview(notification: Notification, group: GroupHandle | undefined): readonly IntegrationPreview[] {
    return this.#options.deliveries.preview(notification, group)
  }

  drop(group: GroupHandle): void {
    this.#options.deliveries.drop(group)
    this.#standDown(group)
  }

  release(group: GroupHandle): void {
    this.#options.deliveries.release(group)
    this.#releaseFallback(group)
  }

  /** Returns what the receiver's fallback does for a group, followed by the fallbacks of that fallback. */
  previewFallbacks(notification: Notification, group: GroupHandle | undefined): readonly FallbackPreview[] {
    const fallback = this.#fallbacks.get(notification.receiver)
    if (fallback === undefined) return []
    const next = redirect(notification, fallback)
    const redirected = group && this.#redirected.get(group)
    const isStandingIn = group && this.#outages.get(notification.receiver)?.groups.has(group)
    const undelivered = group && !isStandingIn ? this.#undelivered.get(group) : undefined
    const integrations = this.preview(next, redirected)
    // After a restart, the outage may be overdue, and the fallback may know everything already.
    const hasNews = integrations.some(({ reason }) => reason !== undefined)
    const dueAt = undelivered && hasNews ? Math.max(undelivered.since + fallback.after, undelivered.checkAt) : undefined
    return [
      { receiver: next.receiver, groupKey: next.groupKey, dueAt, integrations },
      ...this.previewFallbacks(next, redirected),
    ]
  }

  /** Returns since when the fallback of a receiver stands in. Undefined if it does not. */
  standsInSince(receiver: string): Instant | undefined {
    return this.#outages.get(receiver)?.since
  }

  /** Call this at the shutdown before the groups are released, so that the next process continues their outages. */
  stop(): void {
    for (const { timer } of this.#undelivered.values()) timer?.cancel()
    this.#undelivered.clear()
  }

  #watch(notification: Notification, group: GroupHandle, { after }: Fallback): Undelivered {
    const { clock } = this.#options
    const now = clock.now()
    const undelivered = this.#undelivered.get(group) ?? {
      notification,
      since: Math.min(
        now,
        this.#saved.get(fallbackKey(notification)) ?? now,
        this.#failingSince.get(notification.receiver) ?? now,
      ),
      wasFiring: false,
      timer: undefined,
      checkAt: now,
    }
    this.#undelivered.set(group, undelivered)
    undelivered.wasFiring ||= undelivered.notification !== notification && isFiring(undelivered.notification)
    undelivered.notification = notification
    if (undelivered.timer === undefined) this.#checkAt(now + Math.min(gracePeriod, after), undelivered, group)
    return undelivered
  }

  #checkAt(time: Instant, undelivered: Undelivered, group: GroupHandle): void {
    undelivered.checkAt = time
    undelivered.timer = this.#options.clock.at(time, () => this.#check(undelivered, group))
  }

  #check(undelivered: Undelivered, group: GroupHandle): void {
    const { clock } = this.#options
    const { notification, since } = undelivered
    const fallback = this.#fallbacks.get(notification.receiver)
    undelivered.timer = undefined
    if (fallback === undefined) return
    // Another member, or a person with the dead letter, may have delivered what was refused here.
    if (!this.#isNeeded(notification)) {
      this.#standDown(group)
      return
    }
    const now = clock.now()
    const key = fallbackKey(notification)
    if (this.#saved.get(key) === undefined) void this.#saved.set(key, since, { expiresAt: now + fallback.after + hour })
    const dueAt = since + fallback.after
    if (now >= dueAt || this.#outages.has(notification.receiver)) void this.#standIn(undelivered, group, fallback)
    else this.#checkAt(Math.min(dueAt, now + gracePeriod), undelivered, group)
  }

  #isNeeded(notification: Notification): boolean {
    return (
      notification.alerts.length > 0 && this.preview(notification, undefined).some(({ reason }) => reason !== undefined)
    )
  }

  #standDown(group: GroupHandle): void {
    this.#unwatch(group)
    const redirected = this.#redirected.get(group)
    if (redirected !== undefined) this.drop(redirected)
  }

  async #standIn(undelivered: Undelivered, group: GroupHandle, fallback: Fallback): Promise<void> {
    const { clock, bus, present } = this.#options
    const preparing = present.prepare([
      ...undelivered.notification.alerts,
      ...present.groupOf(undelivered.notification),
    ])
    if (preparing !== undefined) await preparing
    if (this.#undelivered.get(group) !== undelivered) return
    const notification = presentNotification(undelivered.notification, present, clock.now())
    if (!this.#isNeeded(notification)) return
    const { receiver } = notification
    const outage = this.#outages.get(receiver) ?? { since: clock.now(), fallback: fallback.receiver, groups: new Set() }
    this.#outages.set(receiver, outage)
    if (outage.groups.size === 0) bus.emit({ type: 'fallback started', receiver, fallback: fallback.receiver })
    outage.groups.add(group)
    const next = redirect(notification, fallback)
    void this.notify(annotate(next), this.#handleFor(next, group))
  }

  /** Resolves with true if the fallbacks need no further notification either. */
  async #delivered(notification: Notification, group: GroupHandle): Promise<boolean> {
    const undelivered = this.#undelivered.get(group)
    if (undelivered === undefined) return this.#sendResolved(notification, group)
    this.#updateFailingSince(notification, undelivered)
    // A slow receiver may always be one flush behind, which is no failure.
    if (undelivered.notification !== notification) undelivered.since = this.#options.clock.now()
    else this.drop(group)
    return this.#sendResolved(notification, group)
  }

  /** A notification also counts as delivered if its alerts have resolved before the receiver has heard of them. That is no recovery. */
  #updateFailingSince(notification: Notification, { since, wasFiring }: Undelivered): void {
    const { receiver } = notification
    const known = this.#failingSince.get(receiver)
    const hasEnded = wasFiring && !isFiring(notification)
    if (known === undefined && !hasEnded) return
    const first = known ?? since
    const hasAccepted = this.preview(notification, undefined).some(({ lastNotified = 0 }) => lastNotified >= first)
    if (hasAccepted) void this.#failingSince.delete(receiver)
    else if (hasEnded)
      void this.#failingSince.set(receiver, first, { expiresAt: this.#options.clock.now() + failureMemory })
  }

  /** Notifies the fallbacks that alerts have resolved which they know as firing. Their incidents would stay open otherwise. */
  async #sendResolved(delivered: Notification, group: GroupHandle): Promise<boolean> {
    const { deliveries, present, clock } = this.#options
    const fallback = this.#fallbacks.get(delivered.receiver)
    if (fallback === undefined || !delivered.alerts.some((alert) => isResolvedAt(alert, delivered.now))) return true
    await present.prepare([...delivered.alerts, ...present.groupOf(delivered)])
    const next = redirect(presentNotification(delivered, present, clock.now()), fallback)
    const isResolved = (alert: Alert): boolean => isResolvedAt(alert, next.now)
    const redirected = this.#handleFor(next, group)
    const alerts = [...deliveries.notifiedAsFiring(next)]
    // The receiver works, so the fallback gets neither a repeat nor a new episode of an escalation.
    const onlyEnds = {
      repeatInterval: Number.MAX_SAFE_INTEGER,
      ...(next.escalation && { escalation: { ...next.escalation, waitedFrom: 0 } }),
    }
    const results = await Promise.all([
      !alerts.some(isResolved) || deliveries.notify(annotate({ ...next, alerts, ...onlyEnds }), redirected),
      this.#sendResolved(next, redirected),
    ])
    return results.every(Boolean)
  }

  #handleFor({ groupKey }: Notification, group: GroupHandle): GroupHandle {
    const redirected = this.#redirected.get(group) ?? { groupKey }
    this.#redirected.set(group, redirected)
    return redirected
  }

  #releaseFallback(group: GroupHandle): void {
    this.#unwatch(group)
    const redirected = this.#redirected.get(group)
    if (redirected === undefined) return
    this.#redirected.delete(group)
    this.release(redirected)
    this.#options.bus.emit({ type: 'deliveries ended', groupKey: redirected.groupKey })
  }

  #unwatch(group: GroupHandle): void {
    const undelivered = this.#undelivered.get(group)
    if (undelivered === undefined) return
    this.#undelivered.delete(group)
    undelivered.timer?.cancel()
    void this.#saved.delete(fallbackKey(undelivered.notification))
    const { receiver } = undelivered.notification
    const outage = this.#outages.get(receiver)
    if (!outage?.groups.delete(group) || outage.groups.size > 0) return
    this.#outages.delete(receiver)
    this.#options.bus.emit({ type: 'fallback ended', receiver, fallback: outage.fallback })
  }
}

function isFiring({ alerts, now }: Notification): boolean {
  return alerts.some((alert) => !isResolvedAt(alert, now))
}
