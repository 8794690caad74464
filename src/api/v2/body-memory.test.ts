import { expect, test } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { minute, second } from '../../model/time/instant.ts'
import { BodyMemory, type BodySource } from './body-memory.ts'

const mebibyte = 1_048_576

/** A memory, a log of what happens to bodies, and a function that begins a body. Sizes are in MiB. */
function setUp(limit: number) {
  const clock = new ManualClock()
  const memory = new BodyMemory(clock, limit * mebibyte)
  const log: string[] = []
  const begin = (name: string, size: number): BodySource => {
    const source: BodySource = {
      pause: () => log.push(`${name} waits`),
      resume: () => log.push(`${name} continues`),
      refuse: () => log.push(`${name} is refused`),
    }
    memory.add(source, size * mebibyte)
    return source
  }
  return { clock, memory, log, begin }
}

test('a body waits for memory until an older one is handled, however long that takes', async () => {
  const { clock, memory, log, begin } = setUp(32)
  const a = begin('a', 30)
  const b = begin('b', 10)
  memory.complete(a)
  await clock.advance(minute)
  expect(log.splice(0)).toEqual(['b waits'])
  memory.release(a)
  expect(log.splice(0)).toEqual(['b continues'])
  // The oldest body never waits.
  memory.add(b, 30 * mebibyte)
  expect(log).toEqual([])
})

test('without memory, bodies arrive one after another', () => {
  const { memory, log, begin } = setUp(0)
  const a = begin('a', 0)
  const b = begin('b', 0)
  begin('c', 0)
  memory.add(a as BodySource, 30 * mebibyte)
  expect(log.splice(0)).toEqual(['b waits', 'c waits'])
  memory.release(a as BodySource)
  expect(log.splice(0)).toEqual(['b continues'])
  memory.release(b as BodySource)
  memory.release(b as BodySource)
  expect(log).toEqual(['c continues'])
})

test('clients that stop in the middle of their bodies are refused when others wait, the oldest first', async () => {
  const { clock, log, begin } = setUp(32)
  begin('a', 20)
  await clock.advance(second)
  begin('b', 12.5)
  await clock.advance(minute)
  expect(log.splice(0)).toEqual(['b waits', 'b continues', 'a is refused'])
  expect(clock.pending).toBe(0)
})

test('a body is not refused while it keeps arriving', async () => {
  const { clock, memory, log, begin } = setUp(0)
  const a = begin('a', 0)
  begin('b', 0)
  for (let i = 0; i < 20; i++) {
    await clock.advance(second)
    memory.add(a, mebibyte)
  }
  expect(log).toEqual(['b waits'])
  await clock.advance(3 * second)
  expect(log).toEqual(['b waits', 'b continues', 'a is refused'])
})
