// The wall display stays open for weeks, so its memory must not grow while alerts come and go. By default, the storm
// lasts half a minute:
//
//   WALL_MINUTES=60 npx vitest run test/browser/wall-storm.test.ts --reporter=verbose
// @module-tag browser

import { setTimeout as sleep } from 'node:timers/promises'
import type { CDPSession } from 'playwright-core'
import { expect, test } from 'vitest'
import { type FiredAlert, pageFixture, skipFirstMinutes } from '../support/page-fixture.ts'

const duration = Number(process.env.WALL_MINUTES ?? 0.5) * 60_000
const sampleCount = 15
const firing = 600
const replacedPerSecond = 20

const configuration = `
route: { receiver: ops, group_by: [alertname], group_wait: 0s, group_interval: 10s }
receivers: [{ name: ops }]
`

/** No alert and no group ever returns, so anything that the page remembers about them accumulates. */
function alerts(first: number, count: number, ends: number): FiredAlert[] {
  return Array.from({ length: count }, (_, offset) => {
    const index = first + offset
    const severity = index % 30 < 10 ? 'critical' : 'warning'
    const labels = { alertname: `Alert${Math.floor(index / 10)}`, instance: `host-${index}`, severity }
    return { labels, annotations: { summary: `Something is wrong on host-${index}` }, age: 1, ends }
  })
}

/** The counters include nodes that have left the document but are still referenced. */
async function memoryOf(session: CDPSession) {
  await session.send('HeapProfiler.collectGarbage')
  const { usedSize } = await session.send('Runtime.getHeapUsage')
  const { nodes, jsEventListeners } = await session.send('Memory.getDOMCounters')
  return { kilobytes: Math.round(usedSize / 1000), nodes, listeners: jsEventListeners }
}

test('heap, nodes and listeners stay level in a storm', { timeout: duration + 300_000 }, async ({ annotate }) => {
  await using fixture = await pageFixture({
    configuration,
    views: 'views: [{ name: Storm, matchers: [severity!="info"] }]',
  })
  await fixture.fire(...alerts(0, firing, 60))
  await using opened = await fixture.open('/wall?view=Storm')
  const { page } = opened
  await skipFirstMinutes(page)
  await page.getByRole('listitem').first().waitFor()
  const loadedAt = await page.evaluate(() => performance.timeOrigin)
  const session = await page.context().newCDPSession(page)

  const samples: Awaited<ReturnType<typeof memoryOf>>[] = []
  const start = performance.now()
  let oldest = 0
  while (samples.length < sampleCount) {
    await fixture.fire(...alerts(oldest, replacedPerSecond, -0.01), ...alerts(oldest + firing, replacedPerSecond, 60))
    oldest += replacedPerSecond
    await sleep(1000)
    if (performance.now() - start >= ((samples.length + 1) * duration) / sampleCount)
      samples.push(await memoryOf(session))
  }

  for (const [key, tolerance] of [
    ['kilobytes', 1000],
    ['nodes', 50],
    ['listeners', 10],
  ] as const) {
    const values = samples.map((sample) => sample[key])
    await annotate(`${key}: ${values.join(' ')}`)
    // The first third is the warm-up. A response in flight raises single samples, whereas a leak also raises the lowest
    // one.
    const before = values.slice(sampleCount / 3, -sampleCount / 3)
    const after = values.slice(-sampleCount / 3)
    expect.soft(Math.min(...after), key).toBeLessThanOrEqual(Math.min(...before) + tolerance)
  }
  // The page still follows the server, and has not freed its memory by reloading.
  await fixture.fire(...alerts(oldest, firing, -0.01))
  await page.getByText('All quiet').waitFor()
  expect(await page.evaluate(() => performance.timeOrigin)).toBe(loadedAt)
  expect(opened.complaints).toEqual([])
})
