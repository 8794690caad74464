// A token bucket, for the rate limits of the web configuration.

import type { Duration, Instant } from '../../model/time/instant.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'

export class RateLimiter {
  readonly #clock: Clock
  readonly #interval: Duration
  readonly #burst: number
  #tokens: number
  #refilledAt: Instant

  /** @param limit allows `burst` requests at once, and then one for each interval */
  constructor(clock: Clock, limit: { readonly interval: Duration; readonly burst: number }) {
    this.#clock = clock
    this.#interval = limit.interval
    this.#burst = limit.burst
    this.#tokens = limit.burst
    this.#refilledAt = clock.now()
  }

  /** How long after a refused request the next one is accepted. */
  get retryAfter(): Duration {
    return (1 - this.#tokens) * this.#interval
  }

  /** Returns false when the request exceeds the limit. */
  tryAcquire(): boolean {
    const now = this.#clock.now()
    this.#tokens = Math.min(this.#burst, this.#tokens + Math.max(0, now - this.#refilledAt) / this.#interval)
    this.#refilledAt = now
    if (this.#tokens < 1) return false
    this.#tokens--
    return true
  }
}
