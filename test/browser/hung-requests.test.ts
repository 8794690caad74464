/// <reference lib="dom" />
// The page does not say "live" while its requests hang, and catches up afterwards.
// @module-tag browser

import { afterAll, beforeAll, expect, test } from 'vitest'
import { type PageFixture, pageFixture } from '../support/page-fixture.ts'

let fixture: PageFixture

beforeAll(async () => {
  fixture = await pageFixture({ configuration: 'route: { receiver: ops }\nreceivers: [{ name: ops }]' })
  await fixture.fire({ labels: { alertname: 'First' } })
})

afterAll(() => fixture?.[Symbol.asyncDispose]())

type Fault = 'none' | 'no headers' | 'slow body' | 'stalled body'

/** Opens the list with a clock that the test advances, and with a fault that it can switch on for the groups. */
async function openList() {
  const opened = await fixture.open('/alerts')
  const { page } = opened
  await page.clock.install()
  await page.addInitScript(() => {
    const realFetch = window.fetch
    const state = Object.assign(window, { fault: 'none', faults: 0 })
    state.fetch = async (url, init) => {
      const { fault } = state
      if (fault === 'none' || !String(url).includes('v1/groups')) return realFetch(url, init)
      const aborted = new Promise<never>((_, reject) => init?.signal?.addEventListener('abort', reject))
      const text = await (await realFetch(url, init)).text()
      // A refresh may begin just before the test's alert arrives, and must not be the slow one.
      if (fault === 'slow body' && !text.includes('Large')) return new Response(text)
      state.faults++
      if (fault === 'no headers') return aborted
      const parts = [text.slice(0, 10), text.slice(10)]
      const pull = async (stream: ReadableStreamDefaultController) => {
        await Promise.race([aborted, new Promise((resolve) => fault === 'slow body' && setTimeout(resolve, 45_000))])
        stream.enqueue(new TextEncoder().encode(parts.shift()))
        if (parts.length === 0) stream.close()
      }
      return new Response(new ReadableStream({ pull }))
    }
  })
  await page.reload()
  await page.getByText('live', { exact: true }).waitFor()
  return {
    ...opened,
    setFault: (fault: Fault) => page.evaluate((fault) => void Object.assign(window, { fault }), fault),
    /** Waits until so many requests have had a fault. */
    awaitFaults: (count: number) => expect.poll(() => page.evaluate('window.faults')).toBeGreaterThanOrEqual(count),
    state: () => page.locator('header [data-state]').first().getAttribute('data-state'),
  }
}

test.each([
  ['no headers', 20],
  ['stalled body', 60],
] as const)('a request with %s is given up after %i seconds, and the list catches up', async (fault, seconds) => {
  await using list = await openList()
  const { page } = list
  await list.setFault(fault)
  await fixture.fire({ labels: { alertname: `After ${seconds}` } })
  await list.awaitFaults(1)
  await page.clock.fastForward(seconds * 1000)
  await expect.poll(list.state).toBe('offline')

  // Another query of the page succeeds, while that of the groups hangs again.
  await list.awaitFaults(2)
  await page.getByRole('link', { name: /^Routes/ }).click()
  await page.locator('main').getByText('ops').first().waitFor()
  await list.setFault('none')
  expect(await list.state()).toBe('offline')

  await page.goBack()
  await page.clock.fastForward(seconds * 1000)
  await page.getByRole('heading', { name: `After ${seconds}` }).waitFor()
  await expect.poll(list.state).toBe('live')
})

test('a body that arrives slowly is awaited', async () => {
  await using list = await openList()
  await list.setFault('slow body')
  await fixture.fire({ labels: { alertname: 'Large' } })
  await list.awaitFaults(1)
  await list.page.clock.fastForward(46_000)
  await list.page.clock.fastForward(46_000)
  // Had the page given up, its retry would need another 90 seconds.
  await list.page.getByRole('heading', { name: 'Large' }).waitFor()
  // A jump of the clock times out any other request that happens to be under way, until that one is retried.
  await expect.poll(list.state).toBe('live')
})

test('"Retry now" reconnects before the next poll', async () => {
  await using list = await openList()
  const { page } = list
  // Requests fail until the click, so the page cannot reconnect before it.
  await page.evaluate(() => {
    const realFetch = window.fetch
    window.fetch = () => Promise.reject(new TypeError('down'))
    addEventListener('click', () => (window.fetch = realFetch), { capture: true })
    dispatchEvent(new Event('online'))
  })
  const banner = page.getByText('Server unreachable since')
  await banner.waitFor()
  // With the clock stopped, the page does not poll. It only gets the time to end its pause between two refreshes.
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 20_000)
  await page.clock.runFor(2_000)
  // The page may refetch outdated groups by itself, but nothing else.
  const refetched = page.waitForRequest('**/identity')
  await page.getByRole('button', { name: 'Retry now' }).click()
  await page.clock.runFor(3_000)
  await refetched
  await banner.waitFor({ state: 'detached' })
})
