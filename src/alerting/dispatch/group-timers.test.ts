import { expect, test } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { memoryStorage } from '../../../test/support/storage/memory-storage.ts'
import { minute, second } from '../../model/time/instant.ts'
import { GroupTimers } from './group-timers.ts'

function setUp() {
  const clock = new ManualClock()
  const storage = memoryStorage()
  const open = (): GroupTimers => new GroupTimers({ clock, storage })
  const timer = (wait: number, flushes = 0) => ({
    nextFlush: clock.now() + wait,
    flushes,
    resolvedNotifiedThrough: 0,
    isDelivered: true,
  })
  return { clock, open, timer }
}

test('a restarted process knows where a group was 100 ms before the end', async () => {
  const { clock, open, timer } = setUp()
  const timers = open()
  timers.save('a', { ...timer(30 * second), groupKey: '{}:{}' })
  await clock.advance(second)
  expect(open().get('a')).toMatchObject({ nextFlush: clock.now() + 29 * second, flushes: 0, groupKey: '{}:{}' })
  timers.save('a', timer(5 * minute, 1))
  await clock.advance(99)
  expect(open().get('a')).toMatchObject({ flushes: 0 })
  await clock.advance(1)
  expect(open().get('a')).toMatchObject({ flushes: 1 })
  timers.forget('a')
  await clock.advance(second)
  expect(open().get('a')).toBeUndefined()
})

test('the timer of a new group is written with the next commit', async () => {
  const { clock, open, timer } = setUp()
  const timers = open()
  for (const name of ['a', 'b', 'c']) timers.save(name, timer(0))
  await clock.advance(0)
  expect(['a', 'b', 'c'].map((name) => open().get(name)?.flushes)).toEqual([0, 0, 0])
})

test('only the timers of existing groups are retained', async () => {
  const { clock, open, timer } = setUp()
  const timers = open()
  for (const name of ['a', 'b', 'c']) timers.save(name, timer(minute))
  timers.retain(new Set(['b']))
  await clock.advance(second)
  expect(['a', 'b', 'c'].map((name) => open().get(name) !== undefined)).toEqual([false, true, false])
})

test.each([
  [{}, true],
  [{ isDelivered: 'yes' }, false],
  [{ groupKey: 7 }, false],
  [{ nextFlush: null }, false],
])('whether a stored timer with %o is read', async (fault: object, isRead) => {
  const { clock, open, timer } = setUp()
  open().save('a', { ...timer(0), ...fault })
  await clock.advance(second)
  expect(open().get('a') !== undefined).toBe(isRead)
})
