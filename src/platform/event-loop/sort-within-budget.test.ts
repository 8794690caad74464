import { expect, test } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { FairScheduler } from './fair-scheduler.ts'
import { mergeWithinBudget, sortWithinBudget } from './sort-within-budget.ts'
import { RequestAborted, type TimeBudget } from './time-budget.ts'

/** Each reading shows 2 ms more, so the budget is exhausted whenever it is checked. */
class RunningClock extends ManualClock {
  override now(): number {
    this.step(super.now() + 2)
    return super.now()
  }
}

function startJob(isAborted?: () => boolean): TimeBudget {
  return new FairScheduler(new RunningClock()).startJob(isAborted)
}

test('sorts as the built-in sort does, and keeps the order of equal items', async () => {
  const items = Array.from({ length: 10_000 }, (_, index) => ({ key: (index * 7919) % 101, index }))
  const sorted = await sortWithinBudget(items, (a, b) => a.key - b.key, startJob())
  expect(sorted).toEqual(items.toSorted((a, b) => a.key - b.key))
})

test('yields to the event loop', async () => {
  let timers = 0
  const ticking = setInterval(() => timers++, 0)
  const items = Array.from({ length: 50_000 }, (_, index) => (index * 7919) % 50_021)
  await sortWithinBudget(items, (a, b) => a - b, startJob())
  clearInterval(ticking)
  expect(timers).toBeGreaterThan(0)
})

test('stops when the request is aborted', async () => {
  const items = Array.from({ length: 5_000 }, (_, index) => -index)
  const aborted = startJob(() => true)
  await expect(sortWithinBudget(items, (a, b) => a - b, aborted)).rejects.toThrow(RequestAborted)
})

test('merges two sorted lists; of equal items, those of the first list come first', async () => {
  const list = (side: string, step: number) =>
    Array.from({ length: 3_000 }, (_, index) => ({ key: Math.floor(index / step), side }))
  const left = list('left', 2)
  const right = list('right', 3)
  const compare = (a: { key: number }, b: { key: number }) => a.key - b.key
  const merged = await mergeWithinBudget(left, right, { compare, budget: startJob() })
  expect(merged).toEqual([...left, ...right].sort(compare))
})
