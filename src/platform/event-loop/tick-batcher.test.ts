import { setImmediate as nextIteration } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { TickBatcher } from './tick-batcher.ts'

/**
 * Submits jobs that take so many milliseconds each, all at once. Resolves with the event loop iteration in which each
 * ran.
 */
async function turnsOf(jobs: Readonly<Record<string, number>>): Promise<Readonly<Record<string, number>>> {
  const clock = new ManualClock(0)
  const batcher = new TickBatcher(clock)
  let iteration = 0
  let left = Object.keys(jobs).length
  const count = (): void => {
    iteration++
    if (left > 0) setImmediate(count)
  }
  setImmediate(count) // before any other of its turn
  const ran = Object.entries(jobs).map(([name, milliseconds]) =>
    batcher.run(async () => {
      clock.step(clock.now() + milliseconds)
      left--
      return [name, iteration] as const
    }),
  )
  return Object.fromEntries(await Promise.all(ran))
}

test('jobs that take less than 5 ms together run in one iteration', async () => {
  expect(await turnsOf({ a: 1, b: 1, c: 1 })).toEqual({ a: 0, b: 0, c: 0 })
})

test('jobs beyond the budget wait for the next iterations, in order', async () => {
  expect(await turnsOf({ a: 8, b: 8, c: 1 })).toEqual({ a: 0, b: 1, c: 2 })
})

test('waiting jobs share iterations', async () => {
  expect(await turnsOf({ a: 8, b: 2, c: 2, d: 2, e: 2 })).toEqual({ a: 0, b: 1, c: 1, d: 1, e: 2 })
})

test('a new job does not run before those that wait', async () => {
  const clock = new ManualClock(0)
  const batcher = new TickBatcher(clock)
  const ran: string[] = []
  const run = (name: string): Promise<void> =>
    batcher.run(async () => {
      ran.push(name)
      clock.step(clock.now() + 8)
    })
  const first = [run('a'), run('b'), run('c')]
  await nextIteration()
  await Promise.all([...first, run('d')])
  expect(ran).toEqual(['a', 'b', 'c', 'd'])
})

test('a failing job rejects only its own promise', async () => {
  const clock = new ManualClock(0)
  const batcher = new TickBatcher(clock)
  const failing = async (): Promise<void> => {
    clock.step(clock.now() + 8)
    throw new Error('not this one')
  }
  const jobs = [batcher.run(failing), batcher.run(failing), batcher.run(async () => {})]
  const results = await Promise.allSettled(jobs)
  expect(results.map(({ status }) => status)).toEqual(['rejected', 'rejected', 'fulfilled'])
})
