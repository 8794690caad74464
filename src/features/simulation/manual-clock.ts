// A Clock whose time stands still until its owner advances it. Simulations and tests run in its time.

import type { Duration, Instant } from '../../model/time/instant.ts'
import type { Clock, Timer } from '../../platform/event-loop/clock.ts'
import { nextIteration } from '../../platform/event-loop/next-iteration.ts'

interface Entry {
  when: Instant
  readonly task: () => void
}

/** Virtual time. Timers run when they are due. Timers for the same instant run in the order in which they were set. */
export class ManualClock implements Clock {
  #now: Instant
  /** The timer that runs next is the last one. */
  readonly #entries: Entry[] = []
  readonly #settle: () => Promise<void>
  readonly #suspensionListeners: ((length: Duration) => void)[] = []
  readonly #listeners: ((by: Duration) => void)[] = []

  /** @param settled resolves when the work that a timer has started is complete */
  constructor(start: Instant = Date.UTC(2026, 0, 5, 12, 0, 0), settled = settle) {
    this.#settle = settled
    this.#now = start
  }

  now(): Instant {
    return this.#now
  }

  at(when: Instant, task: () => void): Timer {
    const entry: Entry = { when, task }
    this.#entries.splice(this.#countLater(when), 0, entry)
    return {
      cancel: () => {
        const index = this.#entries.indexOf(entry, this.#countLater(entry.when))
        if (index >= 0) this.#entries.splice(index, 1)
      },
    }
  }

  /** The number of pending timers. */
  get pending(): number {
    return this.#entries.length
  }

  /** Moves time forward by `span`, and runs the timers that become due. Promises settle around each of them. */
  async advance(span: Duration): Promise<void> {
    await this.advanceTo(this.#now + span)
  }

  /**
   * Like `advance`, but to an instant.
   * @param shouldStop called before each timer. If it returns true, time stands still at the previous timer.
   */
  async advanceTo(target: Instant, shouldStop?: () => boolean): Promise<void> {
    await this.#settle()
    for (;;) {
      if (shouldStop?.() === true) return
      const next = this.#entries.at(-1)
      if (next === undefined || next.when > target) break
      this.#entries.pop()
      this.#now = Math.max(this.#now, next.when)
      next.task()
      await this.#settle()
    }
    this.#now = Math.max(this.#now, target)
    await this.#settle()
  }

  /**
   * Moves time forward as if the process were suspended: timers that become due do not run before the next call of
   * `advance`.
   */
  suspend(span: Duration): void {
    this.#now += span
    for (const listener of this.#suspensionListeners) listener(span)
  }

  onSuspension(listener: (length: Duration) => void): void {
    this.#suspensionListeners.push(listener)
  }

  onStep(listener: (by: Duration) => void): void {
    this.#listeners.push(listener)
  }

  /** Changes the wall clock without running timers. Their remaining time does not change. */
  step(to: Instant): void {
    const by = to - this.#now
    this.#now = to
    for (const entry of this.#entries) entry.when += by
    for (const listener of this.#listeners) listener(by)
  }

  /** Counts the timers that are due after `when`, by a binary search. */
  #countLater(when: Instant): number {
    let low = 0
    let high = this.#entries.length
    while (low < high) {
      const middle = (low + high) >> 1
      if ((this.#entries[middle] as Entry).when > when) low = middle + 1
      else high = middle
    }
    return low
  }
}

/** Waits until pending promises, ticks and immediates have run. */
export async function settle(): Promise<void> {
  for (let round = 0; round < 6; round++) await nextIteration()
}
