// Runs the reviews of all groups one after the other. They share one time budget, because thousands may be due at once. Two reviews of the same group must
// not overlap, or alerts that are due together would be sent in separate messages.

import { runWithinBudget } from '../../platform/event-loop/chunked.ts'
import type { FairScheduler } from '../../platform/event-loop/fair-scheduler.ts'
import type { TimeBudget } from '../../platform/event-loop/time-budget.ts'

export class ReviewQueue {
  readonly #scheduler: FairScheduler
  #last: Promise<unknown> = Promise.resolve()
  #length = 0
  #budget: TimeBudget | undefined

  constructor(scheduler: FairScheduler) {
    this.#scheduler = scheduler
  }

  /** Runs a generator after all generators that were added before it have finished. Resolves with its return value. */
  add<T>(steps: Generator<void, T, void>): Promise<T> {
    const budget = (this.#length++ > 0 && this.#budget) || this.#scheduler.startJob()
    this.#budget = budget
    const result = this.#last.then(() => runWithinBudget(steps, budget))
    const leave = (): void => void this.#length--
    this.#last = result.then(leave, leave)
    return result
  }
}
