import { expect, test } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { budgets } from './budgets.ts'
import { FairScheduler } from './fair-scheduler.ts'

test('only one long job continues in each iteration of the event loop', async () => {
  const scheduler = new FairScheduler(new ManualClock())
  const order: string[] = []
  const ticking = setInterval(() => order.push('others'), 0)
  const run = async (name: string): Promise<void> => {
    const budget = scheduler.startJob()
    for (let slot = 0; slot < 3; slot++) {
      await budget.yield()
      order.push(name)
      const end = performance.now() + 3
      while (performance.now() < end);
    }
  }
  await Promise.all([run('a'), run('b')])
  clearInterval(ticking)
  expect(order.filter((name) => name !== 'others')).toEqual(['a', 'b', 'a', 'b', 'a', 'b'])
  for (let i = 1; i < order.length; i++) expect(order[i] !== 'others' && order[i - 1] !== 'others').toBe(false)
})

test('a yield gives the job a new budget', async () => {
  const clock = new ManualClock()
  const budget = new FairScheduler(clock).startJob()
  expect(budget.isExhausted).toBe(false)
  clock.step(clock.now() + budgets.longJob)
  expect(budget.isExhausted).toBe(true)
  await budget.yield()
  expect(budget.isExhausted).toBe(false)
})

test('counting short items reads the clock less and less often', () => {
  const clock = new ManualClock()
  const budget = new FairScheduler(clock).startJob()
  clock.step(clock.now() + budgets.longJob)
  const answers = Array.from({ length: 2 * budgets.itemsPerClockReading }, () => budget.countItem())
  expect(answers.flatMap((answer, index) => (answer ? [index + 1] : []))).toEqual([1, 2, 4, 8, 16, 32, 64, 128])
})

test('counting long items reads the clock after each of them', async () => {
  const clock = new ManualClock()
  const budget = new FairScheduler(clock).startJob()
  for (let i = 0; i < budgets.itemsPerClockReading; i++) budget.countItem()
  await budget.yield()
  const answers = Array.from({ length: 100 }, () => {
    clock.step(clock.now() + budgets.longJob / 2)
    return budget.countItem()
  })
  expect(answers.slice(-10)).toEqual(Array(10).fill(true))
})
