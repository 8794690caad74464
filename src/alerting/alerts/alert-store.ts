// Stores the received alerts in memory and on disk. Merges each update with the stored alert by Alertmanager's rules.

import { type Alert, isFromRule, isResolvedAt } from '../../model/alert.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import type { Fingerprint } from '../../model/labels/fingerprint.ts'
import { alertNameLabel } from '../../model/labels/label-set.ts'
import { type Duration, type Instant, minute, second, type Timestamp } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import { type Clock, every, type Timer } from '../../platform/event-loop/clock.ts'
import type { RowMeter, Storage } from '../../platform/storage/storage.ts'
import { type Reloadable, WriteBehindTable } from '../../platform/storage/write-behind-table.ts'
import { alertSegments } from './alert-segments.ts'
import { AlertnameLimit } from './alertname-limit.ts'
import { arrivalAfterEnd, planUpdate, type UpdateContext, type UpdatePlan } from './plan-update.ts'

/** The longest time until a resend or a deletion is written to disk. */
const writeDelay: Duration = second

/** How long a removed alert is remembered after its end was last posted. Prometheus resends an end for this long. */
export const endRetention: Duration = 15 * minute

/** Called by `put` with the merged alerts, before `put` returns its promise. */
export type AlertsListener = (alerts: readonly Alert[], now: Instant) => void

export interface AlertStoreOptions {
  readonly clock: Clock
  readonly bus: EventBus
  readonly storage: Storage
  /** The interval at which the store removes resolved alerts. */
  readonly gcInterval: Duration
  /** The maximum number of alerts with the same alertname. 0 or less means no limit. */
  readonly perAlertnameLimit: number
  /** Without it, memory is not limited. */
  readonly meter?: AlertMeter | undefined
}

export interface AlertMeter extends RowMeter<Alert> {
  /** Returns what there is room for: the alert, the alert with the annotations of `stored`, or nothing. */
  admit(alert: Alert, stored: Alert | undefined, context: UpdateContext): Alert | undefined
  /** Called for an alert that the limit for its alertname has refused. */
  limited(alert: Alert, now: Instant): void
}

/** Returns the fingerprints of the alerts that groups still hold, or undefined if there are no groups yet. */
export type ReferenceSource = () => ReadonlySet<Fingerprint> | undefined

/**
 * Holds the alerts by fingerprint. A new or changed alert survives a crash of the process once the promise of `put` has
 * resolved.
 */
export class AlertStore implements AsyncDisposable {
  readonly #clock: Clock
  readonly #bus: EventBus
  readonly #limit: AlertnameLimit | undefined
  readonly #meter: AlertMeter | undefined
  readonly #gcTimer: Timer
  /** All alerts, including those in `#pendingResolves`. */
  readonly #alerts: WriteBehindTable<Alert>
  /**
   * Resolved alerts that the garbage collection has removed. They stay on disk until their groups have sent the
   * resolution, and while Prometheus may resend it. `get` and `all` do not return them, and a new alert with the same
   * labels is not merged with them.
   */
  readonly #pendingResolves = new Set<Fingerprint>()
  /** The alerts that were loaded from disk at the start, and that no client has resent since. */
  readonly #restored = new Set<Fingerprint>()
  /** The alerts whose current version has come from another instance. */
  readonly #copies = new Set<Fingerprint>()
  /** When clients last repeated the ends of resolved alerts. */
  readonly #repeatedAt = new Map<Fingerprint, Instant>()
  #referenceSource: ReferenceSource = () => new Set()
  #version = 0
  #listeners: readonly AlertsListener[] = []

  constructor({ clock, bus, storage, gcInterval, perAlertnameLimit, meter }: AlertStoreOptions) {
    this.#meter = meter
    this.#clock = clock
    this.#bus = bus
    this.#limit = perAlertnameLimit > 0 ? new AlertnameLimit(perAlertnameLimit) : undefined
    this.#gcTimer = every(clock, gcInterval, () => this.collectGarbage())
    this.#alerts = new WriteBehindTable({
      clock,
      storage,
      name: 'alert_journal',
      format: alertSegments(),
      delay: writeDelay,
      meter,
    })
    this.#restore()
  }

  /** For a start whose data does not fit into memory. */
  readonly table: Reloadable<Alert> = {
    unload: () => this.#alerts.unload(),
    rewrite: () => this.#alerts.rewrite(),
    reload: (filter) => {
      this.#alerts.reload(filter)
      this.#version++
      this.#restore()
    },
  }

  /**
   * Merges received alerts with the stored ones, and calls the listeners with the results before it returns its
   * promise. Drops an alert that exceeds the limit for its alertname, and emits an event about it. Resolves with the
   * firing alerts that were dropped for lack of memory.
   *
   * The promise resolves when new and changed alerts are on disk. It does not wait for resent alerts. If the write
   * fails, the promise rejects with a StorageError. The alerts are processed nevertheless, and the store retries the
   * write. Until a retry succeeds, the alerts would not survive a crash.
   *
   * Follows Alertmanager's provider/mem/mem.go (Put).
   * @param from who has sent the alerts: see `isCopy`
   */
  async put(alerts: readonly Alert[], from: UpdateContext['from'] = 'client'): Promise<readonly Alert[]> {
    const context = { from, now: this.#clock.now() }
    const accepted: Alert[] = []
    const refused: Alert[] = []
    let mustWait = false
    for (const update of alerts) {
      const plan = this.#admit(update, context)
      if (plan === 'no room' && !isResolvedAt(update, context.now)) refused.push(update)
      if (typeof plan === 'string') continue
      // Groups also get the ends that Prometheus repeats, because a silence may have withheld the first.
      accepted.push(plan.after)
      if (this.#write(plan)) mustWait = true
      this.#noteReceipt(plan, context)
    }
    if (accepted.length === 0) return refused
    this.#version++
    // The flush is requested before the listeners run. So the writes of the listeners are committed together with the
    // alerts or later, but never earlier.
    const written = mustWait ? this.#alerts.flush() : undefined
    for (const listener of this.#listeners) listener(accepted, context.now)
    await written
    return refused
  }

  get(fingerprint: Fingerprint): Alert | undefined {
    return this.#isRemoved(fingerprint) ? undefined : this.#alerts.get(fingerprint)
  }

  /** Returns all alerts in no particular order, including resolved alerts that were not removed yet. */
  all(): Iterable<Alert> {
    return this.#pendingResolves.size === 0 ? this.#alerts.values() : this.#present()
  }

  get size(): number {
    return this.#alerts.size - this.#pendingResolves.size
  }

  /** Like `get`, but also returns a removed alert that is still on disk: see `#pendingResolves`. */
  find(fingerprint: Fingerprint): Alert | undefined {
    return this.#alerts.get(fingerprint)
  }

  /** Like `all`, but also returns the removed alerts that are still on disk. */
  includingPendingResolves(): Iterable<Alert> {
    return this.#alerts.values()
  }

  /** Changes whenever the result of `all` changes. */
  get version(): number {
    return this.#version
  }

  /**
   * Adjusts all alerts after the wall clock was changed by `by` milliseconds. Resolved alerts stay resolved, and those
   * of scripts keep at least their remaining time. `UnconfirmedAlerts` has already extended the others.
   * `updatedAt` changes, so that the next update of an alert is newer than the stored alert.
   */
  clockStepped(by: Duration): void {
    const now = this.#clock.now()
    this.#version++
    for (const alert of this.#alerts.values()) {
      const isFiring = alert.endsAt.at > now - by
      const isMoved = by > 0 ? isFiring && !isFromRule(alert) : !isFiring && alert.endsAt.at > now
      const endsAt = isMoved ? movedBy(alert.endsAt, by) : alert.endsAt
      this.#alerts.touch({ ...alert, endsAt, updatedAt: movedBy(alert.updatedAt, by) })
    }
  }

  /** Replaces stored alerts by versions with other ends. The listeners are not called. */
  replace(alerts: readonly Alert[]): void {
    for (const alert of alerts) {
      this.#alerts.set(alert)
      this.#pendingResolves.delete(alert.labels.fingerprint)
    }
    this.#version++
    // The table retries a write that fails.
    this.#alerts.flush().catch(() => undefined)
  }

  /** True for an alert that was loaded from disk at the start, until a client resends it. */
  isRestored(fingerprint: Fingerprint): boolean {
    return this.#restored.has(fingerprint)
  }

  /** True for an alert that has come from another instance, until a client resends it to this one. */
  isCopy(fingerprint: Fingerprint): boolean {
    return this.#copies.has(fingerprint)
  }

  /**
   * Sets the function that returns the alerts that groups still hold. These alerts stay on disk, even after the garbage
   * collection has removed them.
   */
  setReferenceSource(source: ReferenceSource): void {
    this.#referenceSource = source
  }

  /** Calls `listener` for each `put`. Returns a function that removes the listener. */
  subscribe(listener: AlertsListener): () => void {
    this.#listeners = [...this.#listeners, listener]
    return () => {
      this.#listeners = this.#listeners.filter((other) => other !== listener)
    }
  }

  /** Removes resolved alerts. They stay on disk for `endRetention`, and until their groups have sent the resolution. */
  collectGarbage(): void {
    const referenced = this.#referenceSource()
    // During the start, nothing is removed: an alert that has timed out during the downtime may yet be extended.
    if (referenced === undefined) return
    const now = this.#clock.now()
    for (const alert of [...this.all()]) if (isResolvedAt(alert, now)) this.#remove(alert)
    this.#deleteUnreferenced(referenced)
    this.#limit?.dropStale(now)
  }

  /** Deletes a resolved alert at once, to free its memory. No group or receiver may be waiting for it. */
  release(alert: Alert): void {
    const { fingerprint } = alert.labels
    if (!this.#isRemoved(fingerprint)) this.#remove(alert)
    this.#delete(fingerprint)
  }

  /**
   * Deletes the alerts that were last received before `time`, without a notification. Must be called before the groups
   * are opened. Resolves when the change is on disk, and rejects with a StorageError if it cannot be written.
   */
  async forgetOlderThan(time: Instant): Promise<void> {
    const outdated = [...this.#alerts.values()].filter(({ updatedAt }) => updatedAt.at < time)
    if (outdated.length === 0) return
    this.#version++
    for (const {
      labels: { fingerprint },
    } of outdated) {
      this.#restored.delete(fingerprint)
      this.#alerts.delete(fingerprint)
    }
    await this.#alerts.flush()
  }

  /** Stops the garbage collection, and writes the changes that are not on disk yet. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#gcTimer.cancel()
    await this.#alerts[Symbol.asyncDispose]()
  }

  #admit(received: Alert, context: UpdateContext): UpdatePlan | 'no room' | 'limited' {
    const { fingerprint } = received.labels
    const stored = this.find(fingerprint)
    const update = this.#meter === undefined ? received : this.#meter.admit(received, stored, context)
    if (update === undefined) return 'no room'
    const plan = planUpdate(update, stored, this.#isRemoved(fingerprint), context)
    const late = arrivalAfterEnd(update, plan.before, context)
    if (late) this.#bus.emit({ type: 'alert received ended', ...late })
    if (this.#limit === undefined) return plan
    const { labels, endsAt } = plan.repeatedEnd ?? plan.after
    const alertname = labels.get(alertNameLabel)
    if (this.#limit.admit({ alertname, fingerprint, endsAt: endsAt.at, now: context.now })) return plan
    this.#bus.emit({ type: 'alert limited', alertname })
    this.#meter?.limited(update, context.now)
    return 'limited'
  }

  /** Returns whether the response has to wait for the disk. */
  #write({ before, after, isResend }: UpdatePlan): boolean {
    const mustWait = !isResend || !this.#alerts.isWritten(after.labels.fingerprint)
    if (mustWait) this.#alerts.set(after)
    else if (after !== before) this.#alerts.touch(after)
    return mustWait
  }

  #noteReceipt({ before, after, repeatedEnd }: UpdatePlan, { from, now }: UpdateContext): void {
    const { fingerprint } = after.labels
    if (repeatedEnd) this.#repeatedAt.set(fingerprint, now)
    if (from === 'other instance') this.#copies.add(fingerprint)
    else if (this.#copies.size > 0) this.#copies.delete(fingerprint)
    if (this.#pendingResolves.size > 0) this.#pendingResolves.delete(fingerprint)
    const isConfirmedAfterRestart = this.#restored.size > 0 && this.#restored.delete(fingerprint)
    const alert = repeatedEnd ?? after
    this.#bus.emit({ type: 'alert changed', alert, previous: before, now, isConfirmedAfterRestart })
  }

  #deleteUnreferenced(referenced: ReadonlySet<Fingerprint>): void {
    const retainedAfter = this.#clock.now() - endRetention
    for (const fingerprint of this.#pendingResolves) {
      const { endsAt, updatedAt } = this.find(fingerprint) ?? {}
      // A timeout comes after the last post. A posted end may be an hour older than its post.
      const lastChange = Math.max(endsAt?.at ?? 0, updatedAt?.at ?? 0, this.#repeatedAt.get(fingerprint) ?? 0)
      if (!referenced.has(fingerprint) && lastChange <= retainedAfter) this.#delete(fingerprint)
    }
  }

  #remove(alert: Alert): void {
    const { fingerprint } = alert.labels
    this.#version++
    this.#restored.delete(fingerprint)
    this.#copies.delete(fingerprint)
    this.#pendingResolves.add(fingerprint)
    this.#bus.emit({ type: 'alert removed', alert })
  }

  #delete(fingerprint: Fingerprint): void {
    this.#repeatedAt.delete(fingerprint)
    this.#pendingResolves.delete(fingerprint)
    this.#alerts.delete(fingerprint)
  }

  #isRemoved(fingerprint: Fingerprint): boolean {
    return this.#pendingResolves.size > 0 && this.#pendingResolves.has(fingerprint)
  }

  *#present(): Generator<Alert> {
    for (const alert of this.#alerts.values()) if (!this.#pendingResolves.has(alert.labels.fingerprint)) yield alert
  }

  /** Marks all alerts that were loaded from disk as restored, and counts them for the limit per alertname. */
  #restore(): void {
    const now = this.#clock.now()
    this.#restored.clear()
    for (const { labels, endsAt } of this.#alerts.values()) {
      const { fingerprint } = labels
      if (!this.#copies.has(fingerprint)) this.#restored.add(fingerprint)
      this.#limit?.admit({ alertname: labels.get(alertNameLabel), fingerprint, endsAt: endsAt.at, now })
    }
  }
}

function movedBy({ at }: Timestamp, by: Duration): Timestamp {
  return timestampOf(at + by)
}
