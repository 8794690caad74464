// Determines how long to wait before a failed attempt is retried.

import { maxBackoff } from '../../../model/longest-waits.ts'
import { type Duration, second } from '../../../model/time/instant.ts'

const initial: Duration = 0.5 * second
const multiplier = 1.5
const randomization = 0.5

/**
 * Exponential back-off with jitter. It has the defaults of github.com/cenkalti/backoff, which Alertmanager uses. The
 * interval starts at 0.5 s and grows by half each time, up to a minute. Each wait differs at random from the interval,
 * by up to half of it.
 */
export class Backoff {
  readonly #random: () => number
  #interval: Duration = initial

  /** @param random returns numbers from 0 up to but not including 1, as Math.random does */
  constructor(random: () => number) {
    this.#random = random
  }

  /**
   * Returns how long to wait before the next attempt. Each call increases the interval for the following call.
   * @param failures how many attempts have failed, including those of other instances
   */
  next(failures = 0): Duration {
    const interval = Math.min(Math.max(this.#interval, initial * multiplier ** failures), maxBackoff)
    this.#interval = Math.min(interval * multiplier, maxBackoff)
    return interval * (1 - randomization + 2 * randomization * this.#random())
  }

  /** Resets the interval to its initial value. */
  reset(): void {
    this.#interval = initial
  }
}
