// Notices that this process did not run for some seconds: the machine was asleep, or had no processor time for it. In the meantime, the other
// members may have notified without this one, and their messages may have got lost.

import { type Duration, type Instant, second } from '../../model/time/instant.ts'
import { type Clock, every } from '../../platform/event-loop/clock.ts'

/** A process that did not run for this long was suspended. After some five seconds, the other members consider it dead. */
const minSuspension: Duration = 3 * second

export interface SuspensionDetectorOptions {
  readonly clock: Clock
  readonly onResumed: () => void
}

export class SuspensionDetector {
  readonly #options: SuspensionDetectorOptions
  #lastCheck: Instant

  constructor(options: SuspensionDetectorOptions) {
    const { clock, onResumed } = options
    this.#options = options
    this.#lastCheck = clock.now()
    every(clock, second, () => this.check())
    // The monotonic clock stands still while the machine sleeps, so that sleep is a step of the wall clock.
    clock.onStep((by) => {
      this.#lastCheck += by
      onResumed()
    })
  }

  /** Calls `onResumed` if the process was suspended since the last check. The timers that are due after a suspension run in any order. */
  check(): void {
    const now = this.#options.clock.now()
    const isResumed = now - this.#lastCheck >= minSuspension
    this.#lastCheck = now
    if (isResumed) this.#options.onResumed()
  }
}
