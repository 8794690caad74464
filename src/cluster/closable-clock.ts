// A clock for a component that has many timers at once. Closing the clock cancels all of these timers, so that none of
// them keeps the process from ending.

import type { Duration, Instant } from '../model/time/instant.ts'
import type { Clock, Timer } from '../platform/event-loop/clock.ts'
import type { QueueKey } from '../platform/event-loop/fair-queue.ts'

export class ClosableClock implements Clock {
  readonly #clock: Clock
  readonly #timers = new Set<Timer>()
  #isClosed = false

  constructor(clock: Clock) {
    this.#clock = clock
  }

  now(): Instant {
    return this.#clock.now()
  }

  /** Does not run the task once the clock is closed. */
  at(when: Instant, task: () => void, queueKey?: QueueKey): Timer {
    if (this.#isClosed) return { cancel: () => undefined }
    const timer = this.#clock.at(
      when,
      () => {
        this.#timers.delete(timer)
        task()
      },
      queueKey,
    )
    this.#timers.add(timer)
    return {
      cancel: () => {
        this.#timers.delete(timer)
        timer.cancel()
      },
    }
  }

  onStep(listener: (by: Duration) => void): void {
    this.#clock.onStep(listener)
  }

  onSuspension(listener: (length: Duration) => void): void {
    this.#clock.onSuspension((length) => this.#isClosed || listener(length))
  }

  close(): void {
    this.#isClosed = true
    for (const timer of this.#timers) timer.cancel()
    this.#timers.clear()
  }
}
