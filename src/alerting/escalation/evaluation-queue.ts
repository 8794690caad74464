// Runs the evaluations of all groups one after the other, and lets their receivers take turns. They share one time
// budget, because thousands may be due at once. Two evaluations of the same group must not overlap, or alerts that are
// due together would be sent in separate messages.

import { runWithinBudget } from '../../platform/event-loop/chunked.ts'
import { FairQueue, type QueueKey } from '../../platform/event-loop/fair-queue.ts'
import type { FairScheduler } from '../../platform/event-loop/fair-scheduler.ts'
import type { TimeBudget } from '../../platform/event-loop/time-budget.ts'

export class EvaluationQueue {
  readonly #scheduler: FairScheduler
  readonly #waiting = new FairQueue<(budget: TimeBudget) => Promise<void>>()
  #isRunning = false

  constructor(scheduler: FairScheduler) {
    this.#scheduler = scheduler
  }

  /** Runs a generator after those that were added before it for the same key. Resolves with its return value. */
  add<T>(steps: Generator<void, T, void>, queueKey?: QueueKey): Promise<T> {
    return new Promise((resolve, reject) => {
      this.#waiting.add((budget) => runWithinBudget(steps, budget).then(resolve, reject), queueKey)
      if (!this.#isRunning) void this.#run()
    })
  }

  async #run(): Promise<void> {
    const budget = this.#scheduler.startJob()
    this.#isRunning = true
    // The caller of `add` may be in the middle of a flush, which an evaluation must not see.
    await undefined
    for (let evaluate = this.#waiting.take(); evaluate !== undefined; evaluate = this.#waiting.take()) {
      await evaluate(budget)
      if (budget.isExhausted) await budget.yield()
    }
    this.#isRunning = false
  }
}
