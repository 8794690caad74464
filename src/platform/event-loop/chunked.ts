// Long computations that are written as generators. The caller decides whether a computation runs synchronously or
// yields to the event loop between its steps.

import { budgets } from './budgets.ts'
import { nextIteration } from './next-iteration.ts'
import type { TimeBudget } from './time-budget.ts'

/**
 * How long the step after a `yield` takes. Thousands of short steps can run in one event loop iteration. A long step
 * gets an iteration of its own.
 */
export type NextStep = 'short' | 'long'

/** A computation in steps. The generator yields the length of each step before the step, and returns the result. */
export type Chunked<T> = Generator<NextStep, T, void>

/** Runs all steps synchronously, and returns the result. */
export function runSync<T>(steps: Chunked<T>): T {
  let step = steps.next()
  while (!step.done) step = steps.next()
  return step.value
}

/** Runs all steps, and yields to the event loop between two steps whenever the budget is exhausted. */
export async function runWithinBudget<T>(steps: Generator<unknown, T, void>, budget: TimeBudget): Promise<T> {
  for (;;) {
    const step = steps.next()
    if (step.done) return step.value
    if (budget.isExhausted) await budget.yield()
  }
}

/**
 * Runs all steps, and resolves with the result. Yields to the event loop before each long step, and once in
 * `budgets.shortSteps` steps.
 */
export async function runChunked<T>(steps: Chunked<T>): Promise<T> {
  for (let count = 1; ; count++) {
    const step = steps.next()
    if (step.done) return step.value
    if (step.value === 'long' || count % budgets.shortSteps === 0) await nextIteration()
  }
}

/** Like `Array.map`, for a function that computes in steps. It also takes a step for each item. */
export function* mapChunked<T, R>(items: readonly T[], map: (item: T, index: number) => Chunked<R>): Chunked<R[]> {
  const results: R[] = []
  for (const [index, item] of items.entries()) {
    yield 'short'
    results.push(yield* map(item, index))
  }
  return results
}
