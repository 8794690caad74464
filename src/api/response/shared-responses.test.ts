import { expect, test } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { SharedResponses } from './shared-responses.ts'

test('a response is shared while it is made, and ten times as long afterwards', async () => {
  const clock = new ManualClock(0)
  const responses = new SharedResponses(clock)
  let made = 0
  const get = async (key: string, took = 20): Promise<string> =>
    String(
      await responses.get(key, async () => {
        const text = `${key}${++made}`
        await new Promise<void>((resolve) => clock.at(clock.now() + took, resolve))
        return Buffer.from(text)
      }),
    )
  const first = [get('a'), get('a'), get('b')]
  await clock.advance(20)
  expect(await Promise.all(first)).toEqual(['a1', 'a1', 'b2'])
  await clock.advance(199)
  expect(await get('a')).toBe('a1')
  await clock.advance(1)
  const next = get('a', 5000)
  await clock.advance(5000)
  expect(await next).toBe('a3')
  await clock.advance(4999)
  expect(await get('a')).toBe('a3')
  await clock.advance(1)
  const last = get('a')
  await clock.advance(20)
  expect(await last).toBe('a4')
})

test('a failure is not shared', async () => {
  const responses = new SharedResponses(new ManualClock(0))
  await expect(responses.get('a', () => Promise.reject(new Error('no')))).rejects.toThrow('no')
  expect(String(await responses.get('a', async () => Buffer.from('yes')))).toBe('yes')
})

test('a minimum lifetime applies even to a response that took no time', async () => {
  const clock = new ManualClock(0)
  const responses = new SharedResponses<number>(clock, () => 60_000)
  const get = () => responses.get('a', async () => clock.now())
  await get()
  await clock.advance(59_999)
  expect(await get()).toBe(0)
  await clock.advance(1)
  expect(await get()).toBe(60_000)
})
