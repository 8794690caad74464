// The metrics of the event loop's lag. Node.js samples it with a timer of its own, so this needs real time.

import { setTimeout as sleep } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { observeProcess, withUsualLag } from '../../../src/platform/telemetry/process-metrics.ts'

function lagIn(metrics: string, statistic: string): number {
  return Number(new RegExp(`^nodejs_eventloop_lag_${statistic}_seconds (.*)`, 'm').exec(metrics)?.[1])
}

test('a stall of 500 ms is reported', async () => {
  const scrape = observeProcess()
  // There must be a sample before the stall, and one after it.
  await sleep(250)
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 500)
  await sleep(250)
  expect(lagIn(await scrape(), 'max')).toBeGreaterThan(0.4)
})

test.each([
  ['min', 0.1, 0.01],
  ['mean', 0.1, 0.01],
  ['p99', 0.6, 0.51],
  ['max', 0, 0],
  ['stddev', 0.1, 0.1],
])('a sampled %s of %d is reported as %d', (statistic, sampled, reported) => {
  expect(lagIn(withUsualLag(`nodejs_eventloop_lag_${statistic}_seconds ${sampled}\n`), statistic)).toBeCloseTo(
    reported,
    6,
  )
})
