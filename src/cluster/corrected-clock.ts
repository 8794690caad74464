// A clock that shows the time of a cluster when the machine's own clock is wrong.

import type { Duration, Instant } from '../model/time/instant.ts'
import type { Clock, Timer } from '../platform/event-loop/clock.ts'
import type { QueueKey } from '../platform/event-loop/fair-queue.ts'

/** A correction that differs by less than this from the one in force has no effect. */
const minChange: Duration = 1000

/**
 * A correction that changes by less than this is not reported as a step of the clock. Such a change comes from an
 * inexact comparison of clocks, and the stores need not move their times because of it.
 */
const minStep: Duration = 5000

export class CorrectedClock implements Clock {
  readonly #clock: Clock
  readonly #listeners: ((by: Duration) => void)[] = []
  /** What is added to the time of the machine's clock. Undefined until the clock is compared with others. */
  #correction: Duration | undefined

  constructor(clock: Clock) {
    this.#clock = clock
    clock.onStep((by) => {
      // The correction cancels out the step of this machine's clock, so the time of the cluster does not jump.
      if (this.#correction !== undefined) this.#correction -= by
      else this.#stepped(by)
    })
  }

  now(): Instant {
    return this.#clock.now() + (this.#correction ?? 0)
  }

  at(when: Instant, task: () => void, queueKey?: QueueKey): Timer {
    return this.#clock.at(when - (this.#correction ?? 0), task, queueKey)
  }

  onStep(listener: (by: Duration) => void): void {
    this.#listeners.push(listener)
  }

  onSuspension(listener: (length: Duration) => void): void {
    this.#clock.onSuspension(listener)
  }

  /**
   * Sets the difference between the correct time and the machine's clock. If this makes the time jump, the listeners
   * for steps are called. The first correction does not call them, because it comes right after the start, before any
   * decision was based on the wrong time.
   * @param by undefined when there is no clock left to compare with
   */
  correct(by: Duration | undefined): void {
    const previous = this.#correction
    const change = (by ?? 0) - (previous ?? 0)
    if (previous !== undefined && by !== undefined && Math.abs(change) < minChange) return
    this.#correction = by
    if (previous !== undefined && Math.abs(change) >= minStep) this.#stepped(change)
  }

  #stepped(by: Duration): void {
    for (const listener of this.#listeners) listener(by)
  }
}
