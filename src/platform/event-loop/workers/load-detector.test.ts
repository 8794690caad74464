import { expect, test } from 'vitest'
import { LoadDetector } from './load-detector.ts'

function openDetector() {
  const state = { now: 1_000_000, utilization: 0 }
  const detector = new LoadDetector({ clock: { now: () => state.now }, utilization: () => state.utilization })
  /** Counts tasks at a steady rate, and returns whether the load is high afterwards. */
  function run({ rate, utilization, seconds = 1 }: { rate: number; utilization: number; seconds?: number }): boolean {
    state.utilization = utilization
    for (let i = 0; i < rate * seconds; i++) {
      state.now += 1000 / rate
      detector.count()
    }
    return detector.isHigh
  }
  return { state, detector, run }
}

test.each([
  ['many tasks keep the main thread busy', { rate: 1000, utilization: 0.9 }, true],
  ['the main thread has time for many tasks', { rate: 1000, utilization: 0.4 }, false],
  ['the main thread is busy with something else', { rate: 100, utilization: 1 }, false],
  ['a burst is short', { rate: 5000, utilization: 1, seconds: 0.4 }, false],
])('when %s', (_, load, isHigh) => {
  expect(openDetector().run(load)).toBe(isHigh)
})

test('the load stays high while the worker thread relieves the main thread, and for a minute afterwards', () => {
  const { run } = openDetector()
  run({ rate: 1000, utilization: 1 })
  expect(run({ rate: 1000, utilization: 0.3, seconds: 100 })).toBe(true)
  expect(run({ rate: 10, utilization: 0, seconds: 58 })).toBe(true)
  expect(run({ rate: 10, utilization: 0, seconds: 3 })).toBe(false)
})

test('a suspension lasts for a minute', () => {
  const { detector, run } = openDetector()
  run({ rate: 1000, utilization: 1 })
  detector.suspend()
  expect(run({ rate: 1000, utilization: 1, seconds: 59 })).toBe(false)
  expect(run({ rate: 1000, utilization: 1, seconds: 2 })).toBe(true)
})

test('setting the wall clock back prolongs neither a suspension nor high load', () => {
  const { state, detector, run } = openDetector()
  detector.suspend()
  state.now -= 300_000
  expect(run({ rate: 1000, utilization: 1, seconds: 62 })).toBe(true)
  state.now -= 300_000
  expect(run({ rate: 10, utilization: 0, seconds: 62 })).toBe(false)
})
