// Sorts and merges long lists, and yields to the event loop whenever the time budget is exhausted.

import type { TimeBudget } from './time-budget.ts'

/**
 * The number of items that are sorted or merged between two checks of the budget. They take much less than a
 * millisecond.
 */
const chunkLength = 1024

type Compare<T> = (a: T, b: T) => number

/** Returns a sorted copy of `items`. The sort is stable, like `Array.prototype.sort`. */
export async function sortWithinBudget<T>(
  items: readonly T[],
  compare: Compare<T>,
  budget: TimeBudget,
): Promise<readonly T[]> {
  if (items.length <= chunkLength) return items.toSorted(compare)
  // All passes use these two arrays. A new one for each pass would leave many times their size as garbage.
  let from = items.slice()
  let to = items.slice()
  for (let start = 0; start < from.length; start += chunkLength) {
    let next = start
    for (const item of from.slice(start, start + chunkLength).sort(compare)) from[next++] = item
    if (budget.isExhausted) await budget.yield()
  }
  for (let width = chunkLength; width < from.length; width *= 2) {
    for (let start = 0; start < from.length; start += 2 * width) {
      let left = start
      const middle = Math.min(start + width, from.length)
      let right = middle
      const end = Math.min(start + 2 * width, from.length)
      for (let next = start; next < end;) {
        const takeLeft = right >= end || (left < middle && compare(from[left] as T, from[right] as T) <= 0)
        to[next++] = from[takeLeft ? left++ : right++] as T
        if (next % chunkLength === 0 && budget.isExhausted) await budget.yield()
      }
    }
    ;[from, to] = [to, from]
  }
  return from
}

/** Returns the merged items of two sorted lists. Where items are equal, those of `left` come first. */
export async function mergeWithinBudget<T>(
  left: readonly T[],
  right: readonly T[],
  { compare, budget }: { readonly compare: Compare<T>; readonly budget: TimeBudget },
): Promise<readonly T[]> {
  if (left.length === 0) return right
  if (right.length === 0) return left
  const merged: T[] = []
  let next = 0
  for (const item of left) {
    while (next < right.length && compare(right[next] as T, item) < 0) merged.push(right[next++] as T)
    merged.push(item)
    if (merged.length % chunkLength === 0 && budget.isExhausted) await budget.yield()
  }
  while (next < right.length) merged.push(right[next++] as T)
  return merged
}
