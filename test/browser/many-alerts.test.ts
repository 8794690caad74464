/// <reference lib="dom" />
// The Alerts page with more alerts than the server sends at once.
// @module-tag browser

import { afterAll, beforeAll, expect, test } from 'vitest'
import { manyAlerts } from '../support/many-alerts.ts'
import { chooseInView, type PageFixture, pageFixture, seriousFaults } from '../support/page-fixture.ts'

const configuration = `
route: { receiver: ops, group_by: [alertname, cluster], group_wait: 1h }
receivers: [{ name: ops, acknowledge_links: true }]
`

let fixture: PageFixture

beforeAll(async () => {
  fixture = await pageFixture({ configuration })
  const alerts = manyAlerts({ count: 6000, groups: 200, now: Date.now() })
  const { status } = await fixture.router.post('/api/v2/alerts', alerts)
  expect(status).toBe(200)
})

afterAll(() => fixture?.[Symbol.asyncDispose]())

test('the list begins with the most severe groups, and loads others when the user asks for them', async () => {
  await using opened = await fixture.open('/alerts?byRoute=true')
  const { page } = opened
  const requests: string[] = []
  page.on('request', (request) => requests.push(request.url()))
  await page.getByText('Showing the first 25 of 200 groups.').waitFor({ state: 'attached' })
  // All numbers are about all alerts.
  await expect.poll(() => page.title()).toBe('(6000) Alerts · Tocsin')
  await page.getByRole('navigation', { name: 'Pages' }).getByRole('link', { name: 'Alerts 6,000' }).waitFor()
  await page.getByRole('search').getByRole('button', { name: '3,000 warning' }).waitFor()
  const first = page.locator('[data-index]').first()
  await first.getByText('30 critical').waitFor()

  await page.getByRole('button', { name: 'Show 25 more' }).first().click()
  await expect.poll(() => requests.some((url) => url.includes('expand='))).toBe(true)
  // The group then has all of its alerts.
  await page.locator('[data-index="20"] [aria-expanded]').waitFor()

  await page.keyboard.press('End')
  await page.getByRole('button', { name: 'Show more', exact: true }).click()
  await page.getByText('Showing the first 48 of 200 groups.').waitFor({ state: 'attached' })

  await page.goto(`${fixture.router.url}/#/alerts?filter={instance="host-5999:9100"}`)
  await page.getByText('Something is wrong on host-5999').waitFor()
  await page.getByRole('link', { name: 'Silence this alert' }).click()
  await page.getByText('Silences 1 of 6,000 firing alerts').waitFor()
  expect(await seriousFaults(page)).toEqual([])
  expect(opened.complaints).toEqual([])
})

test('the wall display shows the alerts of its view, even if they are not among the first of all alerts', async () => {
  await using opened = await fixture.open('/wall?filter={severity="info"}')
  await opened.page.getByText('1,500 info').waitFor()
  expect(await opened.page.getByRole('listitem').first().innerText()).toMatch(/^60 × Alert/)
})

test('the overview and a grouping by labels count all alerts', async () => {
  await using opened = await fixture.open('/alerts?group=job')
  const { page } = opened
  await expect
    .poll(() => page.locator('[data-index="0"]').innerText())
    .toMatch(/500 critical\s*1,000 warning\s*500 info/)
  await page.getByRole('button', { name: 'Show 1,995 more' }).first().waitFor()
  await chooseInView(page, 'Label counts')
  await page.getByRole('button', { name: 'postgres 2,000' }).waitFor()
})

test('the page uses the response that index.html preloads', async () => {
  await using opened = await fixture.open('/alerts')
  const { page } = opened
  await page.locator('[data-index]').first().waitFor()
  const initiators = await page.evaluate(() =>
    (performance.getEntriesByType('resource') as PerformanceResourceTiming[])
      .filter(({ name }) => name.includes('/groups'))
      .map(({ initiatorType }) => initiatorType),
  )
  expect(initiators).toEqual(['link'])
})

test('words find an alert that the list has not loaded', async () => {
  await using opened = await fixture.open('/alerts')
  const { page } = opened
  await page.getByRole('combobox', { name: 'Filter alerts' }).fill('WRONG on host-5999')
  await page.keyboard.press('Enter')
  await page.getByRole('link', { name: 'Silence this alert' }).click()
  await page.getByText('Silences 1 of 6,000 firing alerts').waitFor()
})

test('pages that wait for the same window do not exceed --web.get-concurrency', async () => {
  const status = async () => (await fetch(`${fixture.router.url}/api/tocsin/v1/groups?window=5000&labels=true`)).status
  expect(new Set(await Promise.all(Array.from({ length: 100 }, status)))).toEqual(new Set([200]))
})

test('the actions of a group also cover the alerts that the list has not loaded', async () => {
  await using opened = await fixture.open('/alerts')
  const { page } = opened
  await page
    .getByRole('button', { name: /^Acknowledge \d+$/ })
    .first()
    .click()
  await page.getByLabel('Your name').fill('storage')
  await page.keyboard.press('Enter')
  await page.getByText('Acknowledged 60 alerts (').waitFor()
  await page
    .getByRole('link', { name: /^Silence \d+$/ })
    .first()
    .click()
  await page.getByText('Silences 60 of 6,000 firing alerts').waitFor()
})

test('selecting a group or the list includes the alerts that are not loaded, and Copy copies these', async () => {
  await using opened = await fixture.open('/alerts', { permissions: ['clipboard-read', 'clipboard-write'] })
  const { page } = opened
  const group = page.getByRole('checkbox', { name: /^Select all of/ }).first()
  const bar = page.getByRole('region', { name: 'Selected alerts' })
  await group.click()
  await expect.poll(() => bar.getByRole('status').innerText()).toBe('60 selected')
  expect(await bar.innerText()).not.toContain('not in this list')
  await chooseInView(page, 'Copy', 'As JSON')
  await page.getByText('Copied').waitFor()
  expect(JSON.parse(await page.evaluate(() => navigator.clipboard.readText()))).toHaveLength(60)
  await group.click()
  await bar.waitFor({ state: 'hidden' })
  await page
    .getByRole('checkbox', { name: /^Select (?!all of)/ })
    .first()
    .click()
  await bar.getByRole('button', { name: 'Select all' }).click()
  await expect.poll(() => bar.getByRole('status').innerText()).toMatch(/^6,?000 selected/)
})
