// The only code of the page that reads the time or sets timers. It returns the server's time, so ages and countdowns
// are correct even when the clock of the user's computer is wrong.

import type { Duration, Instant } from '../model/time/instant.ts'

/**
 * The largest difference between the server's and the browser's clock that the page ignores. It can come from a slow
 * response.
 */
export const clockTolerance: Duration = 3_000

export class PageClock {
  /** How far the server's clock is ahead of the browser's. */
  #skew: Duration = 0

  /** Returns the server's time. Before the first response, returns the browser's time. */
  now(): Instant {
    return Date.now() + this.#skew
  }

  /** Converts a time that a library has read from the browser's clock. */
  toServerTime(browserTime: Instant): Instant {
    return browserTime + this.#skew
  }

  /** @param serverNow the time in a response that has just arrived */
  synchronize(serverNow: Instant): void {
    const skew = serverNow - Date.now()
    this.#skew = Math.abs(skew) > clockTolerance ? skew : 0
  }

  /** Returns a monotonic time, to measure how long something takes. */
  elapsed(): Duration {
    return performance.now()
  }

  /** Runs `task` once after `delay`. Returns a function that cancels it. */
  after(delay: Duration, task: () => void): () => void {
    const handle = setTimeout(task, delay)
    return () => clearTimeout(handle)
  }

  /** Runs `task` every `interval`. Returns a function that stops it. */
  every(interval: Duration, task: () => void): () => void {
    const handle = setInterval(task, interval)
    return () => clearInterval(handle)
  }
}
