/// <reference lib="dom" />
// When the Alerts page shows new alerts, in Chromium against the built server. The tests advance the clock of the
// browser.
// @module-tag browser

import type { Locator, Page, Route } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { groupTitles, type PageFixture, pageFixture } from '../support/page-fixture.ts'

const configuration = `
route: { receiver: ops, group_by: [alertname], group_wait: 0s, group_interval: 1h }
receivers: [{ name: ops }]
`

let fixture: PageFixture

beforeAll(async () => {
  fixture = await pageFixture({ configuration })
})

afterAll(() => fixture?.[Symbol.asyncDispose]())

const pillOf = (page: Page): Locator => page.getByText(/\d (new|removed)/)

/** Fires one alert that stays, and opens the page with only the alerts of the test. */
async function openWith(team: string) {
  await fixture.fire({ labels: { alertname: 'First', team, severity: 'warning' } })
  const opened = await fixture.open(`/alerts?filter={team="${team}"}`)
  const { page } = opened
  await page.getByText('live', { exact: true }).waitFor()
  await expect.poll(() => groupTitles(page)).toEqual(['First'])
  await page.clock.install()
  return opened
}

test('new alerts show at once, and are marked as new for a minute', async () => {
  await using opened = await openWith('a')
  const { page } = opened
  const icon = (): Promise<string | null> => page.locator('link[rel=icon]').getAttribute('href')
  const before = await icon()
  await fixture.fire(
    { labels: { alertname: 'Second', team: 'a', severity: 'critical' } },
    { labels: { alertname: 'Elsewhere', team: 'b', severity: 'critical' } },
  )
  await expect.poll(() => groupTitles(page)).toEqual(['Second', 'First'])
  expect(await page.getByText('new', { exact: true }).count()).toBe(1)
  // The title and the icon count the alerts that match the filter.
  await expect.poll(() => page.title()).toBe('(2) Alerts · Tocsin')
  expect(await icon()).not.toBe(before)
  await page.clock.fastForward(60_000)
  await expect.poll(() => page.getByText('new', { exact: true }).count()).toBe(0)
  expect(opened.complaints).toEqual([])
})

test.each<[string, (page: Page) => Promise<unknown>, (page: Page) => Promise<unknown>]>([
  [
    'the pointer moves over the list',
    (page) => page.getByRole('button', { name: 'First' }).last().hover(),
    (page) => page.clock.fastForward(5_000),
  ],
  [
    'a field has the focus',
    (page) => page.getByRole('combobox', { name: 'Filter alerts' }).click(),
    (page) => page.clock.fastForward(30_000),
  ],
  [
    'an alert is selected',
    (page) => page.getByRole('checkbox', { name: /^Select First/ }).check(),
    (page) => page.clock.fastForward(30_000),
  ],
  [
    'an alert is open',
    (page) => page.locator('[aria-expanded][class*=opener]').click(),
    async (page) => {
      await page.clock.fastForward(6_000)
      expect(await pillOf(page).count()).toBe(1)
      await page.keyboard.press('Escape')
      await page.clock.fastForward(5_000)
    },
  ],
])('new alerts wait while %s', async (team, use, leave) => {
  await using opened = await openWith(team)
  const { page } = opened
  await use(page)
  await fixture.fire(
    { labels: { alertname: 'Second', team, severity: 'critical' } },
    { labels: { alertname: 'Third', team, severity: 'info' } },
    { labels: { alertname: 'First', team, severity: 'warning' }, ends: -1 },
  )
  await page.getByText('2 new, 1 critical, 1 removed').waitFor()
  expect(await groupTitles(page)).toEqual(['First'])
  await expect.poll(() => page.title()).toBe('(2) Alerts · Tocsin')
  await leave(page)
  await expect.poll(() => groupTitles(page)).toEqual(['Second', 'Third'])
  expect(await pillOf(page).count()).toBe(0)
})

test('new alerts wait while the page is scrolled down, until the user returns to its top', async () => {
  const many = Array.from({ length: 30 }, (_, index) => ({
    labels: { alertname: 'First', team: 'm', n: String(index) },
  }))
  await fixture.fire(...many)
  await using opened = await openWith('m')
  const { page } = opened
  await page.evaluate(() => window.scrollTo({ top: 300 }))
  await fixture.fire({ labels: { alertname: 'Second', team: 'm', severity: 'critical' } })
  await page.getByRole('button', { name: '1 new critical' }).waitFor()
  await page.clock.fastForward(6_000)
  expect(await pillOf(page).count()).toBe(1)
  await page.evaluate(() => window.scrollTo({ top: 0 }))
  await expect.poll(async () => (await groupTitles(page))[0]).toBe('Second')
})

test('an alert that arrives during the first request shows at once', async () => {
  await fixture.fire({ labels: { alertname: 'First', team: 'slow' } })
  await using opened = await fixture.open('/status')
  const { page } = opened
  await page.goto('about:blank')
  const delay = async (route: Route): Promise<void> => {
    const response = await route.fetch()
    await fixture.fire({ labels: { alertname: 'Second', team: 'slow' } })
    // Longer than the live stream waits before it sends a change.
    await new Promise((resolve) => setTimeout(resolve, 500))
    await route.fulfill({ response })
  }
  await page.route('**/api/tocsin/v1/groups?*', delay, { times: 1 })
  await page.goto(`${fixture.router.url}/#/alerts?filter={team="slow"}`)
  await expect.poll(() => groupTitles(page)).toHaveLength(2)
})
