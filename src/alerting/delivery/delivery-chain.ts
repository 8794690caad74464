// Builds and connects the delivery: the three `DeliveryLayer`s, the rate limits and the outbox. All of these outlive a
// reload, so that a notification that is being retried is neither lost nor sent twice.

import type { Integration } from '../../integrations/integration.ts'
import { pathOfKey } from '../../model/delivery-path.ts'
import type { DeliveryPolicy, DeliveryState } from '../../model/delivery-policy.ts'
import type { Notice } from '../../model/notice.ts'
import { membersOf } from '../../model/rota.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { LogEntry } from '../notification-log/log-entry.ts'
import type { RotaStore } from '../rotas/rota-store.ts'
import type { CurrentState } from './current-state.ts'
import type { DeliverySources } from './delivery-sources.ts'
import { DeliveryStatuses } from './delivery-status.ts'
import { OpenDigests } from './digests/open-digests.ts'
import { RateLimits } from './digests/rate-limits.ts'
import { isNeedlessDigest } from './fallbacks/fallback-digest.ts'
import { Fallbacks } from './fallbacks/fallbacks.ts'
import { Outbox } from './outbox/outbox.ts'
import { type QueuedNotice, QueuedNotices } from './outbox/queued-notices.ts'
import { prepareWithGroup, recheckNotification, withoutSuppressed } from './recheck-notification.ts'
import { DeliveryLoops, type DeliveryOptions } from './retries/delivery-loops.ts'
import type { Redelivery } from './retries/redelivery.ts'
import { RotaDelivery } from './rotas/rota-delivery.ts'

export type DeliveryChainOptions = DeliverySources &
  Omit<DeliveryOptions, 'hold' | 'prepare' | 'refresh' | 'withoutSuppressed' | 'statusesOf'> & {
    readonly rotas: RotaStore
  }

export class DeliveryChain {
  /** The first layer, which gets the notifications of all flushes. */
  readonly rotaDelivery: RotaDelivery
  readonly fallbacks: Fallbacks
  readonly loops: DeliveryLoops
  readonly rateLimits: RateLimits
  readonly statuses: DeliveryStatuses
  readonly currentState: CurrentState
  readonly #queue: QueuedNotices
  readonly #outbox: Outbox
  readonly #openDigests: OpenDigests
  readonly #options: DeliveryChainOptions
  #policies: readonly DeliveryPolicy[] = []

  constructor(options: DeliveryChainOptions) {
    const { alerts, bus, clock, externalURL, isAcknowledged, notificationLog, currentState, random } = options
    const { records, retention, rotas, startAt, traceStage, turns } = options
    this.#options = options
    this.currentState = currentState
    this.loops = new DeliveryLoops({
      incompleteNames: options.incompleteNames,
      bus,
      clock,
      isAcknowledged,
      notificationLog,
      random,
      traceStage,
      turns,
      hold: (...update) => this.rateLimits.hold(...update),
      statusesOf: (...target) => this.statuses.of(...target),
      endedAlertsOf: options.endedAlertsOf,
      prepare: (waiting) => prepareWithGroup(waiting, currentState),
      withoutSuppressed: (waiting) => withoutSuppressed(waiting, currentState),
      refresh: (waiting) => {
        const notification = recheckNotification(this.#queue.stillQueued(waiting), currentState, clock.now())
        return isNeedlessDigest(notification, { loops, queue, statuses })
          ? { ...notification, alerts: [] }
          : notification
      },
    })
    this.#queue = new QueuedNotices({ records, retention, onChange: (notice) => this.#outbox.changed(notice) })
    const dueAtOf = (digest: QueuedNotice): Instant => this.#outbox.dueAtOf(digest)
    this.statuses = new DeliveryStatuses({
      alerts,
      clock,
      notificationLog,
      queue: this.#queue,
      sendsResolved: (integration) => this.loops.sendsResolved(integration),
      dueAtOf,
      isBeingSent: (digest) => this.loops.activityOf(digest)?.attempt !== undefined,
    })
    const { loops, statuses } = this
    const queue = this.#queue
    const sources = {
      alerts,
      bus,
      clock,
      externalURL,
      loops,
      notificationLog,
      currentState,
      records,
      retention,
      startAt,
      turns,
    }
    this.fallbacks = new Fallbacks({ ...sources, queue, statuses })
    this.rotaDelivery = new RotaDelivery({ bus, notificationLog, rotas, fallbacks: this.fallbacks })
    this.#openDigests = new OpenDigests({ ...sources, incompleteNames: options.incompleteNames })
    this.rateLimits = new RateLimits({ bus, clock, currentState, notificationLog, queue, statuses, records, dueAtOf })
    this.#outbox = new Outbox({
      ...sources,
      queue,
      statuses,
      delivery: this.rotaDelivery,
      fallbacks: this.fallbacks,
      windowEnd: (...when) => this.rateLimits.windowEnd(...when),
    })
  }

  /** Applies a configuration to all further attempts. */
  configure(policies: readonly DeliveryPolicy[], receivers: ReadonlyMap<string, readonly Integration[]>): void {
    this.loops.replaceIntegrations(receivers)
    this.#policies = policies
    this.resolveFallbacks()
    this.rateLimits.configure(policies)
    this.#outbox.start(new Set(receivers.keys()))
    this.#openDigests.start()
  }

  /**
   * Gives each fallback that is a rota the member that is on call now. To `Fallbacks`, a handover is like a reload that
   * names another fallback.
   */
  resolveFallbacks(): void {
    const { rotas, clock } = this.#options
    const fallbacks = this.#policies.flatMap(({ name, fallback }) => {
      if (fallback === undefined) return []
      const receiver = rotas.resolve(fallback.receiver, clock.now())
      return [[name, { ...fallback, receiver, isMember: receiver !== fallback.receiver }] as const]
    })
    this.fallbacks.configure(new Map(fallbacks))
  }

  /**
   * The receivers that may have open incidents from a step, a rota, a fallback or a digest. They stay in use after a
   * reload that no longer refers to them, so that they get their resolutions.
   */
  receiversWithIncidents({ hasRotas }: { readonly hasRotas: boolean }): readonly string[] {
    const { notificationLog, rotas } = this.#options
    return [
      // If a rota replaces a plain receiver, that receiver still gets its resolutions.
      ...notificationLog.openReceivers(hasRotas ? 'all paths' : 'indirect'),
      ...this.loops.receiversOfIndirectAttempts(),
      // During a rolling reload, other instances may still page the members of the old rotas.
      ...rotas.all.values().flatMap(membersOf),
      ...this.#queue.receiversOfDigests(),
      ...this.#openDigests.receivers(),
    ]
  }

  /** Returns the fingerprints of the alerts that wait for a digest. */
  heldFingerprints(): Iterable<string> {
    return Iterator.from(this.#queue.all()).flatMap(({ entries }) => entries.keys())
  }

  /** Whether the log entry of a notice or a digest is still in use: it waits to be sent, or its incident is open. */
  needsEntry({ key, groupKey }: Pick<LogEntry, 'key' | 'groupKey'>): boolean {
    return this.#queue.get(pathOfKey(groupKey).group) !== undefined || this.#openDigests.has(key)
  }

  /** See `SendNotice`. */
  sendNotice(notice: Notice): Promise<void> {
    return this.#outbox.send(notice)
  }

  /** The current effects of a receiver's rota, fallback and rate limit. */
  stateOf(receiver: string): DeliveryState {
    const { rotas, clock } = this.#options
    return {
      onCall: rotas.dutyAt(receiver, clock.now())?.receiver,
      fallbackSince: this.fallbacks.standsInSince(receiver),
      digest: this.rateLimits.digestOf(receiver),
    }
  }

  /** Sends a dead letter again, with the current state of its alerts. Resolves with the reason if nothing was sent. */
  async redeliver(redelivery: Redelivery): Promise<string | undefined> {
    const { notification } = redelivery
    await prepareWithGroup(notification, this.currentState)
    const problem = await this.loops.redeliver(redelivery)
    if (problem === undefined) this.#outbox.reconsider(notification.groupKey)
    return problem
  }

  /** Stops retrying. Current attempts continue until the loops are closed. */
  stop(): void {
    this.fallbacks.stop()
    this.#outbox.stop()
    this.#openDigests.stop()
  }
}
