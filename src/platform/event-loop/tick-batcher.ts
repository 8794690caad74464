// Runs many short jobs in one event loop turn, up to a time budget. Without the budget, a burst of requests would delay timers and all
// other requests.

import { AsyncResource } from 'node:async_hooks'
import type { Instant } from '../../model/time/instant.ts'
import { budgets } from './budgets.ts'
import type { Clock } from './clock.ts'
import { runInNextTurn } from './next-turn.ts'

export class TickBatcher {
  readonly #clock: Clock
  readonly #waiting: (() => void)[] = []
  /** The time at which the budget of this turn is exhausted. Undefined before the first job of the turn. */
  #deadline: Instant | undefined

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /**
   * Runs `job` now, or in a later turn when the budget of this turn is exhausted. Jobs start in the order in which they were passed to this
   * method. Only the synchronous part of a job counts towards the budget.
   */
  run<T>(job: () => Promise<T>): Promise<T> {
    if (this.#waiting.length === 0 && this.#hasTime()) return job()
    // Without its own context, a job that has waited would continue the trace of another request.
    const context = new AsyncResource('TickBatcher')
    return new Promise((resolve) => this.#waiting.push(() => resolve(context.runInAsyncScope(job))))
  }

  #hasTime(): boolean {
    const now = this.#clock.now()
    if (this.#deadline === undefined) {
      this.#deadline = now + budgets.shortJobs
      runInNextTurn(() => this.#startTurn())
    }
    return now < this.#deadline
  }

  #startTurn(): void {
    this.#deadline = undefined
    while (this.#waiting.length > 0 && this.#hasTime()) this.#waiting.shift()?.()
  }
}
