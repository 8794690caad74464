// The way from the end of the pipeline to the integrations: fallbacks, rate limits, the outbox and the delivery loops. It outlives a reload, so
// that a notification that is being retried is neither lost nor sent twice.

import { type Alert, type AlertStatus, isResolvedAt } from '../../model/alert.ts'
import type { DeliveryState } from '../../model/delivery-policy.ts'
import type { LabelSet } from '../../model/labels/label-set.ts'
import type { Notice } from '../../model/notice.ts'
import type { IntegrationRef, Notification } from '../../model/notification.ts'
import type { Duration, Instant } from '../../model/time/instant.ts'
import type { RecordStore } from '../../platform/records/record-store.ts'
import type { AlertStore } from '../alerts/alert-store.ts'
import { entryKey } from '../notification-log/log-entry.ts'
import type { DeliveriesOptions } from '../pipeline/delivery/deliveries.ts'
import { Deliveries } from '../pipeline/delivery/deliveries.ts'
import { Fallbacks } from '../pipeline/delivery/fallbacks.ts'
import { loggedStates } from '../pipeline/delivery/notification-update.ts'
import { presentNotification } from '../pipeline/delivery/present-notification.ts'
import { RateLimits } from '../pipeline/delivery/rate-limits.ts'
import type { Redelivery } from '../pipeline/delivery/redeliver.ts'
import { OpenDigests } from '../pipeline/outbox/open-digests.ts'
import { Outbox } from '../pipeline/outbox/outbox.ts'
import { digestEnvelope, type Envelope } from '../pipeline/outbox/outbox-entry.ts'
import type { PresentState } from '../pipeline/present-state.ts'
import type { Generation } from './generation.ts'

export interface DeliveryChainOptions extends Omit<DeliveriesOptions, 'hold' | 'refresh'> {
  readonly records: RecordStore
  readonly alerts: AlertStore
  readonly present: PresentState
  readonly retention: Duration
  readonly externalURL: () => string
}

/** A digest with a certain alert. */
export interface FoundDigest extends Pick<Envelope, 'groupKey' | 'dueAt'> {
  /** When it was accepted, and how it named the alert. Undefined while it waits. */
  readonly sent: { readonly at: Instant; readonly state: AlertStatus } | undefined
}

export class DeliveryChain {
  /** Where the pipeline hands its notifications over. */
  readonly entry: Fallbacks
  readonly present: PresentState
  readonly #options: DeliveryChainOptions
  readonly #deliveries: Deliveries
  readonly #outbox: Outbox
  readonly #openDigests: OpenDigests
  readonly #rateLimits: RateLimits

  constructor(options: DeliveryChainOptions) {
    this.#options = options
    this.present = options.present
    this.#deliveries = new Deliveries({
      ...options,
      hold: (...update) => this.#rateLimits.hold(...update),
      refresh: (waiting) =>
        this.present.prepare(waiting.alerts)
          ? waiting
          : presentNotification(waiting, this.present, options.clock.now()),
    })
    this.entry = new Fallbacks({ ...options, deliveries: this.#deliveries })
    this.#outbox = new Outbox({
      ...options,
      deliveries: this.entry,
      sendsResolved: (integration) => this.sendsResolved(integration),
      windowEnd: (receiver, at) => this.#rateLimits.windowEnd(receiver, at),
    })
    this.#openDigests = new OpenDigests({ ...options, deliveries: this.#deliveries })
    this.#rateLimits = new RateLimits({ ...options, queue: this.#outbox.queue })
  }

  /** Applies a configuration to all further attempts. */
  configure({ config, receivers }: Pick<Generation, 'config' | 'receivers'>): void {
    this.#deliveries.replaceIntegrations(receivers)
    this.entry.configure(config.receivers)
    this.#rateLimits.configure(config.receivers)
    this.#outbox.start(new Set(receivers.keys()))
    this.#openDigests.start()
  }

  /** How many notifications are waiting or being sent. */
  get pending(): number {
    return this.#deliveries.pending
  }

  /** See `SendNotice`. */
  sendNotice(notice: Notice): Promise<void> {
    return this.#outbox.send(notice)
  }

  /** The current effects of a receiver's fallback and rate limit. */
  stateOf(receiver: string): DeliveryState {
    return { fallbackSince: this.entry.standsInSince(receiver), digest: this.#rateLimits.digestOf(receiver) }
  }

  /** See `Deliveries.sendsResolved`. */
  sendsResolved(integration: IntegrationRef | undefined): boolean | undefined {
    return this.#deliveries.sendsResolved(integration)
  }

  /**
   * Returns the firing alerts of a notification that neither the integration nor a fallback knows, according to the notification log.
   * @param since if the notification is an earlier one: when it failed. The end of an alert that was sent later has named it, too.
   */
  unnamed(notification: Notification, integration: IntegrationRef, since?: Instant): readonly Alert[] {
    const last = this.#options.notificationLog.get(entryKey(notification.groupKey, integration))
    const stateOf = loggedStates(last, notification)
    const countsEnds = since !== undefined && last !== undefined && last.at >= since && this.sendsResolved(integration)
    const atFallback = this.entry.knownToFallbacks(notification)
    return notification.alerts.filter((alert) => {
      const state = stateOf(alert.labels)
      const isNamed = state === 'firing' || (state === 'resolved' && countsEnds) || atFallback.has(alert)
      return !isNamed && (since !== undefined || !isResolvedAt(alert, notification.now))
    })
  }

  /**
   * Returns the digest in which an alert waits, or else the one that was due at `heldUntil` if it has named the alert.
   * @param heldUntil when the digest was due into which the last notification of the alert's group went
   */
  findDigest(labels: LabelSet, integration: IntegrationRef, heldUntil: Instant | undefined): FoundDigest | undefined {
    const describe = ({ groupKey, dueAt }: Envelope): FoundDigest => {
      const sent = this.#options.notificationLog.get(entryKey(groupKey, integration))
      const state = loggedStates(sent, { isNotice: true })(labels)
      return { groupKey, dueAt, sent: sent && state && { at: sent.at, state } }
    }
    const waiting = this.#rateLimits.digestsWith(labels, integration).map(describe)
    const last = heldUntil === undefined ? undefined : describe(digestEnvelope(integration, heldUntil))
    return waiting.find(({ sent }) => sent === undefined) ?? (last?.sent && last)
  }

  /** Makes one attempt with the present state of an earlier notification. Resolves with the reason if nothing was sent. */
  async redeliver(redelivery: Redelivery): Promise<string | undefined> {
    const { present, clock } = this.#options
    await present.prepare([...redelivery.notification.alerts, ...present.groupOf(redelivery.notification)])
    const problem = await this.#deliveries.redeliver(redelivery, (waiting) =>
      presentNotification(waiting, present, clock.now()),
    )
    if (problem === undefined) this.#outbox.reconsider(redelivery.notification.groupKey)
    return problem
  }

  /** Stops retrying. Current attempts continue until `close`. */
  stop(): void {
    this.entry.stop()
    this.#outbox.stop()
    this.#openDigests.stop()
  }

  /** Resolves when all current attempts are complete. */
  async drained(): Promise<void> {
    await this.#deliveries.drained()
  }

  /** Aborts the current attempts. */
  async close(): Promise<void> {
    await this.#deliveries.close()
  }
}
