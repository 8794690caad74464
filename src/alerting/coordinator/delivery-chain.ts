// The way from the end of the pipeline to the integrations: fallbacks, rate limits, the outbox and the delivery loops. It outlives a reload, so
// that a notification that is being retried is neither lost nor sent twice.

import type { DeliveryState } from '../../model/delivery-policy.ts'
import type { Notice } from '../../model/notice.ts'
import type { Duration } from '../../model/time/instant.ts'
import type { RecordStore } from '../../platform/records/record-store.ts'
import type { AlertStore } from '../alerts/alert-store.ts'
import type { DeliveriesOptions } from '../pipeline/delivery/deliveries.ts'
import { Deliveries } from '../pipeline/delivery/deliveries.ts'
import { Fallbacks } from '../pipeline/delivery/fallbacks.ts'
import { RateLimits } from '../pipeline/delivery/rate-limits.ts'
import type { Redelivery } from '../pipeline/delivery/redeliver.ts'
import { Outbox } from '../pipeline/outbox/outbox.ts'
import type { SilenceStore } from '../silences/silence-store.ts'
import type { Generation } from './generation.ts'

export interface DeliveryChainOptions extends Omit<DeliveriesOptions, 'hold'> {
  readonly records: RecordStore
  readonly alerts: AlertStore
  readonly silences: SilenceStore
  readonly retention: Duration
  readonly externalURL: () => string
}

export class DeliveryChain {
  /** Where the pipeline hands its notifications over. */
  readonly entry: Fallbacks
  readonly #deliveries: Deliveries
  readonly #outbox: Outbox
  readonly #rateLimits: RateLimits

  constructor(options: DeliveryChainOptions) {
    this.#deliveries = new Deliveries({ ...options, hold: (...update) => this.#rateLimits.hold(...update) })
    this.entry = new Fallbacks({ ...options, deliveries: this.#deliveries })
    this.#outbox = new Outbox({ ...options, deliveries: this.entry })
    this.#rateLimits = new RateLimits({ ...options, outbox: this.#outbox })
  }

  /** Applies a configuration to all further attempts. */
  configure({ config, receivers }: Pick<Generation, 'config' | 'receivers'>): void {
    this.#deliveries.replaceIntegrations(receivers)
    this.entry.configure(config.receivers)
    this.#rateLimits.configure(config.receivers)
    this.#outbox.start(config.receiversInUse)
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

  /** See `Deliveries.redeliver`. */
  redeliver(redelivery: Redelivery): Promise<string | undefined> {
    return this.#deliveries.redeliver(redelivery)
  }

  /** Stops retrying. Current attempts continue until `close`. */
  stop(): void {
    this.entry.stop()
    this.#outbox.stop()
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
