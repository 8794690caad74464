// The metrics of the event loop's lag. Node.js samples it with a timer of its own, so this needs real time.

import { setTimeout as sleep } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { observeProcess, withUsualLag } from '../../../src/platform/telemetry/process-metrics.ts'

function lagIn(metrics: string, statistic: string): number {
  return Number(new RegExp(`^nodejs_eventloop_lag_${statistic}_seconds (.*)`, 'm').exec(metrics)?.[1])
}

const scrape = observeProcess()

test.each([0, 250])('a stall of 500 ms is reported if it begins %d ms after a scrape', async (delay) => {
  await scrape()
  await sleep(delay)
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 500)
  await sleep(250)
  expect(lagIn(await scrape(), 'max')).toBeGreaterThan(0.4)
})

test('a scrape right after another one has valid statistics', async () => {
  const [, metrics] = await Promise.all([scrape(), scrape()])
  for (const statistic of ['min', 'mean', 'p99', 'max']) expect(lagIn(metrics, statistic)).toBeCloseTo(0.01, 6)
  expect(lagIn(metrics, 'stddev')).toBe(0)
})

test.each([
  ['min', 0.1, 0.01],
  ['mean', 0.1, 0.01],
  ['p99', 0.6, 0.51],
  ['min', 0.05, 0],
  ['stddev', 0.1, 0.1],
])('a sampled %s of %d is reported as %d', (statistic, sampled, reported) => {
  expect(lagIn(withUsualLag(`nodejs_eventloop_lag_${statistic}_seconds ${sampled}\n`, 0.1), statistic)).toBeCloseTo(
    reported,
    6,
  )
})
