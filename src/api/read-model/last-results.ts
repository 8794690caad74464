// Records the last notification result of each integration, both for each group and over all groups. The results come
// from events and are kept only in memory. When there are too many, the oldest results are evicted.

import type { EventOf } from '../../model/events/event.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import { type IntegrationRef, integrationName } from '../../model/integration-name.ts'
import type { FailureReason, NotificationReason } from '../../model/notification.ts'
import { day, type Instant } from '../../model/time/instant.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'

/** The result of an integration's last notification about a group. */
export type NotificationResult =
  | {
      readonly result: 'sent'
      readonly at: Instant
      readonly reason: NotificationReason | undefined
      /** What did not arrive with it, such as the mail for one of its recipients. */
      readonly problem?: string | undefined
      /** If the notification went into a digest: when that digest is due. */
      readonly digestAt?: Instant | undefined
      /** Whether another instance of the cluster has sent the notification. */
      readonly isByOther?: boolean
      /** The name of that instance, if it is known. */
      readonly sender?: string
    }
  | {
      /** `retrying`: the last attempt failed and will be retried. */
      readonly result: 'failed' | 'retrying'
      readonly at: Instant
      readonly reason: FailureReason | undefined
      readonly error: string
      /** When the integration last notified successfully about this group; undefined when that is unknown. */
      readonly lastSent: Instant | undefined
    }

/** The last success and the last failure of an integration. */
export interface IntegrationRecord {
  /** Present if nothing can be sent to its receiver, because no route uses it. */
  readonly isUnused?: true
  readonly lastSent?: { readonly at: Instant; readonly groupKey: string }
  /** The last success of any other instance of the cluster. The other fields are only about this instance. */
  readonly lastSentByOther?: { readonly at: Instant; readonly groupKey: string }
  /** The last test that has succeeded. */
  readonly lastTested?: { readonly at: Instant }
  /** The last test, if it has failed. */
  readonly failedTest?: { readonly at: Instant; readonly error: string }
  /** The last reload that has given it another destination after a failure. */
  readonly lastChanged?: { readonly at: Instant }
  /** Removed by a successful test, and by a change of the destination. */
  readonly lastFailed?: {
    readonly at: Instant
    readonly groupKey: string
    readonly error: string
    /** Absent while the notification is being retried. */
    readonly reason?: FailureReason
    /** Present if the notification was sent, but without a recipient or a field. */
    readonly isPartial?: true
  }
}

/** An integration of a receiver. `destination` is equal for those that send to the same place. */
interface Entry extends Omit<IntegrationRef, 'receiver'> {
  readonly destination: string
}

export interface LastResultsOptions {
  readonly clock: Clock
  readonly bus: EventBus
  /** At least this many results of the last day are kept in memory, and at most twice as many. */
  readonly capacity?: number
}

const defaultCapacity = 20_000

export class LastResults implements Disposable {
  readonly #clock: Clock
  readonly #capacity: number
  /**
   * The latest results. When this map has `capacity` entries or is a day old, it replaces `#previous`, and a new map
   * begins.
   */
  #recent = new Map<string, NotificationResult>()
  #recentSince: Instant
  /**
   * Older results. They are evicted all at once, because a Map becomes slow when its first entries are deleted one by
   * one.
   */
  #previous: ReadonlyMap<string, NotificationResult> = new Map()
  readonly #records = new Map<string, IntegrationRecord>()
  /**
   * When the failure of an integration was last ended, until an attempt that began later fails. A notification may fail
   * at 10:00 and be given up at 10:05, with the same error. That says nothing about a repair at 10:04.
   */
  readonly #repairedAt = new Map<string, Instant>()
  readonly #unsubscribe: readonly (() => void)[]

  constructor({ clock, bus, capacity = defaultCapacity }: LastResultsOptions) {
    this.#clock = clock
    this.#capacity = capacity
    this.#recentSince = clock.now()
    this.#unsubscribe = [
      bus.on('notification sent', (event) => this.#sent(event)),
      bus.on('remainder sent', (event) => this.#sent(event)),
      bus.on('notification held', ({ integration, groupKey, reason, until }) =>
        this.#remember(groupKey, integration, { result: 'sent', at: clock.now(), reason, digestAt: until }),
      ),
      bus.on('notification failed', (failed) =>
        this.#failed('failed', { ...failed, error: failed.lastError }, failed.reason),
      ),
      bus.on('notification attempted', ({ error, retry, isRemainder, ...attempt }) => {
        if (error !== undefined) this.#attemptFailed(attempt)
        // While only some recipients are retried, the mail stays one that was sent in part.
        if (error !== undefined && retry === true && !isRemainder)
          this.#failed('retrying', { ...attempt, error }, undefined)
      }),
      // A test that fails makes no integration a failing one: its labels or the allowed addresses may be the cause.
      bus.on('receiver tested', ({ integration, error }) => {
        if (error !== undefined) this.#record(integration, { failedTest: { at: clock.now(), error } })
        else this.#endFailure(integration, { ...this.recordOf(integration), lastTested: { at: clock.now() } })
      }),
    ]
  }

  /**
   * Returns the last result of an integration for a group. Returns undefined when there was no notification since the
   * server started, or when the result was evicted.
   */
  find(groupKey: string, integration: IntegrationRef): NotificationResult | undefined {
    const key = keyOf(groupKey, integration)
    return this.#recent.get(key) ?? this.#previous.get(key)
  }

  /**
   * Returns the last success and failure of an integration. Both are absent if it has not notified since the server
   * started.
   */
  recordOf(integration: IntegrationRef): IntegrationRecord {
    return this.#records.get(keyOf('', integration)) ?? {}
  }

  /** Notes that another instance has delivered a notification. Its clock may be fast, and its news may come late. */
  sentByOther(integration: IntegrationRef, { at, groupKey }: NonNullable<IntegrationRecord['lastSent']>): void {
    if (at < (this.recordOf(integration).lastSentByOther?.at ?? 0)) return
    this.#record(integration, { lastSentByOther: { at: Math.min(at, this.#clock.now()), groupKey } })
  }

  /**
   * Follows a reload. A record moves with its destination to another index. An integration with a new destination keeps
   * the successes at its index, but not the failure.
   */
  reconfigured(receiver: string, before: readonly Entry[], after: readonly Entry[]): void {
    const refOf = ({ name, index }: Entry): IntegrationRef => ({ receiver, name, index })
    const without = (entries: readonly Entry[], others: readonly Entry[]) =>
      entries.filter(
        ({ index, destination }) => !others.some((it) => it.index === index && it.destination === destination),
      )
    const left = without(before, after).map((entry) => ({ ...entry, record: this.recordOf(refOf(entry)) }))
    for (const entry of left) this.#records.delete(keyOf('', refOf(entry)))
    for (const entry of without(after, before)) {
      const moved = left.find(({ destination }) => destination === entry.destination)
      const replaced = left.find((it) => it.name === entry.name && it.index === entry.index)
      const isChanged = replaced && !after.some(({ destination }) => destination === replaced.destination)
      this.#endFailure(
        refOf(entry),
        isChanged && !moved ? { ...replaced.record, lastChanged: { at: this.#clock.now() } } : {},
      )
      if (moved) this.#record(refOf(entry), moved.record)
    }
  }

  [Symbol.dispose](): void {
    for (const unsubscribe of this.#unsubscribe) unsubscribe()
  }

  #sent(event: EventOf<'notification sent' | 'remainder sent'>): void {
    const { integration, reason, problem } = event
    const { groupKey } = event.notification
    const at = this.#clock.now()
    this.#remember(groupKey, integration, { result: 'sent', at, reason, ...(problem && { problem: problem.error }) })
    this.#record(integration, {
      lastSent: { at, groupKey },
      ...(problem && { lastFailed: { at, groupKey, ...problem, isPartial: true } }),
    })
  }

  #failed(
    result: 'failed' | 'retrying',
    failed: { readonly integration: IntegrationRef; readonly groupKey: string; readonly error: string },
    reason: FailureReason | undefined,
  ): void {
    const { integration, groupKey, error } = failed
    const at = this.#clock.now()
    const before = this.find(groupKey, integration)
    const lastSent = before?.result === 'sent' ? before.at : before?.lastSent
    this.#remember(groupKey, integration, { result, at, reason, error, lastSent })
    if (this.#repairedAt.has(keyOf('', integration))) return
    this.#record(integration, { lastFailed: { at, groupKey, error, ...(reason !== undefined && { reason }) } })
  }

  #attemptFailed({ integration, took }: Pick<EventOf<'notification attempted'>, 'integration' | 'took'>): void {
    const key = keyOf('', integration)
    const now = this.#clock.now()
    const repairedAt = this.#repairedAt.get(key) ?? 0
    // The repair is in the future if the clock was set back.
    if (repairedAt <= now - took || repairedAt > now) this.#repairedAt.delete(key)
  }

  #endFailure(integration: IntegrationRef, { lastFailed, failedTest, ...rest }: IntegrationRecord): void {
    this.#records.set(keyOf('', integration), rest)
    this.#repairedAt.set(keyOf('', integration), this.#clock.now())
  }

  #remember(groupKey: string, integration: IntegrationRef, result: NotificationResult): void {
    this.#recent.set(keyOf(groupKey, integration), result)
    if (this.#recent.size < this.#capacity && result.at < this.#recentSince + day) return
    this.#recentSince = result.at
    this.#previous = this.#recent
    this.#recent = new Map()
  }

  #record(integration: IntegrationRef, change: IntegrationRecord): void {
    const key = keyOf('', integration)
    this.#records.set(key, { ...this.#records.get(key), ...change })
  }
}

function keyOf(groupKey: string, { receiver, name, index }: IntegrationRef): string {
  return `${receiver}\0${integrationName({ name, index })}\0${groupKey}`
}
