// Selects the first items of an order without sorting all of them, which would stall the event loop.

import type { TimeBudget } from '../../../platform/event-loop/time-budget.ts'

interface Selection<T> {
  readonly count: number
  readonly compare: (a: T, b: T) => number
  readonly budget: TimeBudget
}

/** Returns the same as `[...items].sort(compare).slice(0, count)`. */
export async function smallest<T extends object>(
  items: Iterable<T>,
  { count, compare, budget }: Selection<T>,
): Promise<T[]> {
  let kept: T[] = []
  let limit: T | undefined
  for (const item of items) {
    if (limit === undefined || compare(item, limit) < 0) kept.push(item)
    if (kept.length >= 2 * count) {
      kept = kept.sort(compare).slice(0, count)
      limit = kept.at(-1)
    }
    if (budget.countItem()) await budget.yield()
  }
  return kept.sort(compare).slice(0, count)
}
