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
  readonly lastSent?: { readonly at: Instant; readonly groupKey: string }
  /** The last success of any other instance of the cluster. The other fields are only about this instance. */
  readonly lastSentByOther?: { readonly at: Instant; readonly groupKey: string }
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
        // While only some recipients are retried, the mail stays one that was sent in part.
        if (error !== undefined && retry === true && !isRemainder)
          this.#failed('retrying', { ...attempt, error }, undefined)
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
    this.#record(integration, { lastFailed: { at, groupKey, error, ...(reason !== undefined && { reason }) } })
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
