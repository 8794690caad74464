import { expect, test } from 'vitest'
import { randomNumbers } from '../../../test/support/random.ts'
import { budgets } from './budgets.ts'
import { TimerQueue } from './timer-queue.ts'

test('a timer that is due already runs in the next iteration, in order, unless it is cancelled', async () => {
  const timers = new TimerQueue(() => performance.now())
  const order: string[] = []
  const done = new Promise<void>((resolve) => {
    timers.set(0, () => order.push('first'))
    timers.set(0, () => order.push('cancelled')).cancel()
    timers.set(-1, () => resolve(void order.push('second')))
  })
  order.push('this iteration')
  await done
  expect(order).toEqual(['this iteration', 'first', 'second'])
})

test('timers that are due together do not block the event loop, and run in order', async () => {
  let now = 0
  const timers = new TimerQueue(() => now)
  const order: number[] = []
  const perTurn = [0]
  const count = 20
  const done = new Promise<void>((resolve) => {
    for (let timer = 0; timer < count; timer++) {
      timers.set(now, () => {
        now += budgets.timers / 2
        order.push(timer)
        perTurn[perTurn.length - 1] = (perTurn.at(-1) ?? 0) + 1
        if (order.length === count) resolve()
      })
    }
  })
  const countTurn = (): void => {
    perTurn.push(0)
    if (order.length < count) setImmediate(countTurn)
  }
  setImmediate(countTurn)
  await done
  expect(order).toEqual(Array.from({ length: count }, (_, timer) => timer))
  expect(Math.max(...perTurn)).toBe(2)
})

test('a timer that throws does not keep the next ones from running', async () => {
  const timers = new TimerQueue(() => performance.now())
  const thrown = new Promise((resolve) => process.once('uncaughtException', resolve))
  const listeners = process.listeners('uncaughtException').slice(0, -1)
  for (const listener of listeners) process.off('uncaughtException', listener)
  const next = new Promise<void>((resolve) => {
    timers.set(0, () => {
      throw new Error('a bug')
    })
    timers.set(0, resolve)
  })
  await next
  expect(await thrown).toEqual(new Error('a bug'))
  for (const listener of listeners) process.on('uncaughtException', listener)
})

test('timers run in the order of their times, whichever others are cancelled', async () => {
  let now = 0
  const queue = new TimerQueue(() => now)
  const random = randomNumbers(1)
  const ran: number[] = []
  const all = Array.from({ length: 2000 }, (_, id) => {
    const due = 1 + random(300)
    return { id, due, timer: queue.set(due, () => ran.push(id)), isCancelled: random(3) === 0 }
  })
  for (const { timer, isCancelled } of [...all, ...all]) if (isCancelled) timer.cancel()
  now = 1000
  await new Promise<void>((resolve) => queue.set(now, resolve))
  const remaining = all.filter(({ isCancelled }) => !isCancelled)
  expect(ran).toEqual(remaining.toSorted((a, b) => a.due - b.due).map(({ id }) => id))
})

test('parties take turns among the due timers, and a timer can be cancelled while it awaits its turn', async () => {
  const timers = new TimerQueue(() => 0)
  const order: string[] = []
  await new Promise<void>((resolve) => {
    timers.set(0, () => cancelled.cancel(), 'storm')
    for (const name of ['storm 1', 'storm 2']) timers.set(0, () => order.push(name), 'storm')
    const cancelled = timers.set(0, () => order.push('cancelled'), 'storm')
    timers.set(0, resolve, 'storm')
    for (const name of ['page 1', 'page 2']) timers.set(0, () => order.push(name), 'pager')
  })
  expect(order).toEqual(['page 1', 'storm 1', 'page 2', 'storm 2'])
})
