import { expect, test } from 'vitest'
import { ManualClock } from '../../test/support/manual-clock.ts'
import { EventBus } from '../model/events/event-bus.ts'
import { second } from '../model/time/instant.ts'
import { MemberClocks } from './member-clocks.ts'

/** @param others for each other instance, the differences that its messages showed, in seconds */
function setUp(others: Readonly<Record<string, readonly number[]>> = {}) {
  const clock = new ManualClock()
  const bus = new EventBus()
  const reports: number[] = []
  const corrections: (number | undefined)[] = []
  bus.on('cluster clocks compared', ({ offset }) => reports.push(offset / second))
  const correctClock = (by: number | undefined): number => corrections.push(by && by / second)
  const clocks = new MemberClocks({ clock, bus, correctClock })
  const receive = (name: string, ahead: number): void => clocks.received(name, clock.now() + ahead * second)
  for (const [name, differences] of Object.entries(others)) for (const ahead of differences) receive(name, ahead)
  return { clock, clocks, receive, reports, corrections }
}

test.each<[string, others: Parameters<typeof setUp>[0], offset: number, correction: number | undefined]>([
  ['no one to compare with', {}, 0, undefined],
  ['two instances agree', { b: [1] }, 1, 0],
  ['another instance is wrong', { b: [0], c: [600] }, 0, 0],
  ['this instance is wrong', { b: [600], c: [601] }, 600, 600],
  ['a small difference is no fault', { b: [1], c: [-1], d: [1] }, 1, 0],
  ['two instances cannot know which of them is wrong', { b: [600] }, 600, undefined],
  ['a message that took long says less than one that did not', { b: [90, 100, 20], c: [100, 50] }, 100, 100],
  ['an old comparison is forgotten', { b: [100, 0, 0, 0, 0, 0, 0], c: [0] }, 0, 0],
])('%s', (_, others, offset, correction) => {
  const { clocks, corrections } = setUp(others)
  expect([clocks.offset / second, corrections.at(-1)]).toEqual([offset, correction])
})

test('a wrong clock is reported once, and again when it is right', () => {
  const { clock, clocks, receive, reports, corrections } = setUp({ b: [600], c: [600] })
  receive('b', 600)
  expect(reports).toEqual([600])
  clock.step(clock.now() + 600 * second)
  expect(clocks.offset).toBe(0)
  receive('b', 0)
  expect(reports).toEqual([600, 0])
  clocks.forget('b')
  expect([clocks.offsetOf('b'), corrections.at(-1)]).toEqual([undefined, 0])
  clocks.forget('c')
  expect(corrections.at(-1)).toBeUndefined()
})
