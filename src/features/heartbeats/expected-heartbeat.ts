// A dead man's switch: fires an alert while no matching alert arrives. That alert is an ordinary one in the alert
// store, so it is routed, silenced, persisted and shared like any other. Every instance of a cluster raises the same
// alert, as if Prometheus had sent it to all of them.

import type { AlertStore } from '../../alerting/alerts/alert-store.ts'
import type { HeartbeatConfig } from '../../alerting/config/schema/heartbeat-schema.ts'
import { type Alert, isResolvedAt } from '../../model/alert.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import { type HeartbeatState, missingHeartbeatName } from '../../model/heartbeat.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { formatMatchers } from '../../model/matchers/matcher.ts'
import { formatDuration } from '../../model/time/duration.ts'
import { type Duration, day, type Instant, minute, second } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import type { Clock, Timer } from '../../platform/event-loop/clock.ts'
import type { RecordCollection } from '../../platform/records/record-collection.ts'
import { StorageError } from '../../platform/storage/storage-error.ts'

/** No heartbeat could arrive while the server was down. Prometheus resends within this time after the start. */
const startGracePeriod: Duration = 2 * minute

const minCheckInterval: Duration = second

/** How long the alert fires unless it is renewed. It must not resolve only because the server was down for a while. */
const alertLifetime: Duration = 7 * day

/** Since when a heartbeat is awaited: its last receipt, or else the time at which it was first configured. */
export interface AwaitedSince {
  readonly at: Instant
  readonly isReceipt: boolean
}

export interface ExpectedHeartbeatOptions {
  readonly clock: Clock
  readonly bus: EventBus
  readonly alerts: Pick<AlertStore, 'get' | 'put'>
  /** What all instances know, by the name of the heartbeat. */
  readonly saved: RecordCollection<AwaitedSince>
  /** Whether this instance is still catching up with the others. */
  readonly isSettling: () => boolean
  readonly externalURL: () => string
}

/** One entry of the section `heartbeats`. */
export class ExpectedHeartbeat {
  readonly config: HeartbeatConfig
  /** The labels of the alert. */
  readonly labels: LabelSet
  readonly #options: ExpectedHeartbeatOptions
  #startedAt: Instant
  /**
   * The last receipt that is not saved yet. Only the checks save receipts, because there may be thousands in a second.
   */
  #unsaved: Instant | undefined
  #checkedAt: Instant = 0
  #timer: Timer | undefined

  /** @param previous the heartbeat with the same name before a reload */
  constructor(config: HeartbeatConfig, options: ExpectedHeartbeatOptions, previous: ExpectedHeartbeat | undefined) {
    this.config = config
    this.labels = LabelSet.fromEntries([
      ...config.labels,
      ['alertname', missingHeartbeatName],
      ['heartbeat', config.name],
    ]).filter((_, value) => value !== '')
    this.#options = options
    this.#startedAt = previous ? previous.#startedAt : options.clock.now()
    this.#unsaved = previous ? previous.#unsaved : undefined
    this.#checkAt(options.clock.now())
  }

  get state(): HeartbeatState {
    const { name, matchers, expectEvery } = this.config
    const { at, isReceipt } = this.#awaitedSince()
    return {
      name,
      matchers,
      expectEvery,
      lastReceived: isReceipt ? at : undefined,
      isMissing: this.#firingAlert() !== undefined,
      labels: this.labels,
    }
  }

  /** Call this with the time at which an instance has received a matching alert. */
  received(at: Instant): void {
    const isFirst = this.#unsaved === undefined
    this.#unsaved = Math.max(at, this.#unsaved ?? at)
    if (!isFirst) return
    // A receipt that a crash loses would make the alert fire early. One that ends the alert must come before the next
    // flush.
    const pause = this.#firingAlert() === undefined ? minCheckInterval : 0
    this.#checkAt(Math.max(this.#options.clock.now(), this.#checkedAt + pause))
  }

  /** Keeps the remaining time after the wall clock was changed by `by` milliseconds. */
  clockStepped(by: Duration): void {
    const { saved } = this.#options
    const since = saved.get(this.config.name)
    if (since !== undefined) void saved.set(this.config.name, { ...since, at: since.at + by })
    if (this.#unsaved !== undefined) this.#unsaved += by
    this.#startedAt += by
    this.#checkedAt += by
  }

  stop(): void {
    this.#timer?.cancel()
  }

  get #checkInterval(): Duration {
    return Math.min(this.config.expectEvery / 10, minute)
  }

  #checkAt(at: Instant): void {
    this.#timer?.cancel()
    this.#timer = this.#options.clock.at(at, () => this.#check())
  }

  #check(): void {
    const { clock, saved, isSettling } = this.#options
    const { name, expectEvery } = this.config
    const now = clock.now()
    this.#checkedAt = now
    const since = this.#awaitedSince()
    const dueAt = since.at + expectEvery
    const firesAt = Math.max(dueAt, this.#startedAt + Math.min(expectEvery, startGracePeriod))
    const nextCheck = now + this.#checkInterval
    this.#checkAt(firesAt > now ? Math.min(firesAt, nextCheck) : nextCheck)
    if (isSettling()) return
    if (since !== saved.get(name)) void saved.set(name, since)
    this.#unsaved = undefined
    if (now < dueAt) this.#resolve()
    else if (now >= firesAt) this.#fire(since, now)
  }

  #awaitedSince(): AwaitedSince {
    const now = this.#options.clock.now()
    const saved = this.#options.saved.get(this.config.name)
    const at = this.#unsaved
    if (at !== undefined && (!saved?.isReceipt || at > saved.at)) return { at, isReceipt: true }
    if (saved === undefined) return { at: this.#startedAt, isReceipt: false }
    // A time from a clock that was ahead must not postpone the alert.
    return saved.at > now ? { ...saved, at: now } : saved
  }

  #firingAlert(): Alert | undefined {
    const alert = this.#options.alerts.get(this.labels.fingerprint)
    return alert && !isResolvedAt(alert, this.#options.clock.now()) ? alert : undefined
  }

  #fire(since: AwaitedSince, now: Instant): void {
    const { bus, alerts, externalURL } = this.#options
    const { name, matchers, expectEvery, annotations } = this.config
    const firing = this.#firingAlert()
    if (firing === undefined) bus.emit({ type: 'heartbeat changed', name, isMissing: true })
    const description = `An alert that matches ${formatMatchers(matchers)} is expected every ${formatDuration(expectEvery)}. None has arrived since ${timestampOf(since.at).text}.`
    void put(alerts, {
      labels: this.labels,
      annotations: LabelSet.fromEntries([
        ['summary', `The heartbeat ${name} is missing`],
        ['description', description],
        ...annotations,
      ]),
      startsAt: firing?.startsAt ?? timestampOf(now),
      endsAt: timestampOf(now + alertLifetime),
      updatedAt: timestampOf(now),
      generatorURL: `${externalURL()}/#/status`,
      timeout: false,
    })
  }

  #resolve(): void {
    const firing = this.#firingAlert()
    if (firing === undefined) return
    this.#options.bus.emit({ type: 'heartbeat changed', name: this.config.name, isMissing: false })
    resolveAlert(firing, this.#options)
  }
}

/** Ends a firing alert now. */
export function resolveAlert(
  alert: Alert,
  { alerts, clock }: Pick<ExpectedHeartbeatOptions, 'alerts' | 'clock'>,
): void {
  const now = timestampOf(clock.now())
  void put(alerts, { ...alert, endsAt: now, updatedAt: now })
}

async function put(alerts: Pick<AlertStore, 'put'>, alert: Alert): Promise<void> {
  try {
    await alerts.put([alert])
  } catch (error) {
    // The store has dispatched the alert all the same, and retries the write.
    if (!(error instanceof StorageError)) throw error
  }
}
