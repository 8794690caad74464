import { expect, test } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { hour, millisecond, minute } from '../../model/time/instant.ts'
import { every, SystemClock } from './clock.ts'

/** A system clock whose wall clock the test can set. */
function settableClock() {
  const state = { setBy: 0 }
  const clock = new SystemClock({
    wall: () => performance.timeOrigin + performance.now() + state.setBy,
    monotonic: () => performance.now(),
  })
  return { clock, state }
}

// A timer that followed the wall clock would fire at once, or not before the test's time limit.
test.each([hour, -hour])('a timer keeps its delay when the clock is set by %i ms', async (by) => {
  const { clock, state } = settableClock()
  const start = performance.now()
  const fired = new Promise<void>((resolve) => clock.at(clock.now() + 30 * millisecond, resolve))
  state.setBy = by
  await fired
  expect(performance.now() - start).toBeGreaterThanOrEqual(29)
})

test('listeners learn of a step before anyone reads the new time', () => {
  const { clock, state } = settableClock()
  const steps: number[] = []
  clock.onStep((by) => steps.push(Math.round(by / 1000)))
  clock.now()
  state.setBy = -hour
  clock.now()
  clock.now()
  state.setBy += 10
  clock.now()
  expect(steps).toEqual([-3600])
})

test('timers run every quarter of an hour at the same times, whenever they were started', async () => {
  const noon = Date.UTC(2026, 0, 5, 12)
  const clock = new ManualClock(noon + 7 * minute + 3)
  const times: number[] = []
  const timer = every(clock, 15 * minute, () => times.push((clock.now() - noon) / minute))
  await clock.advance(40 * minute)
  timer.cancel()
  await clock.advance(hour)
  expect(times).toEqual([15, 30, 45])
})
