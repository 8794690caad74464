/// <reference lib="dom" />
// The page with blocked cookies, a password in its address, a translation, and a touch screen.
// @module-tag browser

import { afterAll, beforeAll, expect, test } from 'vitest'
import { openPage, type PageFixture, pageFixture } from '../support/page-fixture.ts'

let fixture: PageFixture

beforeAll(async () => {
  fixture = await pageFixture({ configuration: 'route: { receiver: ops }\nreceivers: [{ name: ops }]' })
  await fixture.fire({ labels: { alertname: 'DiskFull', severity: 'critical' } })
})

afterAll(() => fixture?.[Symbol.asyncDispose]())

test('with cookies blocked, a silence can be saved', async () => {
  await using opened = await openPage(fixture.browser, 'about:blank')
  const { page } = opened
  await page.addInitScript(() => {
    const get = () => {
      throw new DOMException('Access is denied for this document.', 'SecurityError')
    }
    Object.defineProperties(window, { localStorage: { get }, sessionStorage: { get } })
  })
  await page.goto(`${fixture.router.url}/#/silences/new?filter={job="backup"}`)
  await page.getByLabel('Creator').fill('on-call')
  await page.locator('button[type=submit]').click()
  await page.getByText('Active', { exact: true }).waitFor()
  expect(opened.complaints).toEqual([])
})

test.each(['/', '/#/alerts?search=disk'])('with a password in the address %s, other tabs open', async (path) => {
  await using opened = await openPage(fixture.browser, fixture.router.url.replace('//', '//user:password@') + path)
  const { page } = opened
  await page.getByRole('heading', { name: 'DiskFull' }).waitFor()
  await page.getByRole('link', { name: 'Silences' }).click()
  await page.getByRole('link', { name: 'New silence' }).click()
  await page.getByLabel('Comment').waitFor()
})

/** Runs in the browser. Like Chrome's translation, it replaces each text node by an element. */
function translate(): void {
  const texts = [...document.body.querySelectorAll<HTMLElement>('*')]
    .filter((element) => element.translate)
    .flatMap((element) => [...element.childNodes].filter((node) => node instanceof Text))
  for (const text of texts) text.replaceWith(Object.assign(document.createElement('font'), { textContent: text.data }))
}

test('a translated page says when it is offline', async () => {
  await using opened = await fixture.open('/alerts')
  const { page } = opened
  await page.getByText('live', { exact: true }).waitFor()
  await page.evaluate(translate)
  await page.route('**/api/**', (route) => route.abort())
  await fixture.fire({ labels: { alertname: 'Other' } })
  expect(await page.locator('[data-state=offline]').innerText()).toBe('offline')
})

test('a translated wall follows the alerts', async () => {
  await using opened = await fixture.open('/wall')
  const { page } = opened
  const labels = (instance: string) => ({ alertname: 'NodeDown', instance, severity: 'warning' })
  await fixture.fire({ labels: labels('db-1') })
  await page.getByText('db-1').waitFor()
  await page.evaluate(translate)
  await fixture.fire({ labels: labels('db-2') })
  await page.getByText('2 ×').waitFor()
  expect(await page.getByRole('list').locator('font').count()).toBe(0)
  expect(opened.complaints).toEqual([])
})

test.each(['/alerts', '/silences', '/silences/new', '/silences/schedules/new', '/history'])(
  'on a touch screen, no field of %s makes an iPhone zoom in',
  async (address) => {
    const phone = { viewport: { width: 375, height: 667 }, isMobile: true, hasTouch: true }
    await using opened = await fixture.open(address, phone)
    const fields = opened.page.locator('main :is(input, select, textarea)')
    await fields.first().waitFor({ state: 'attached' })
    const sizes = await fields.evaluateAll((all) => all.map((field) => getComputedStyle(field).fontSize))
    expect([...new Set(sizes)]).toEqual(['16px'])
    expect(await opened.page.evaluate(() => document.documentElement.scrollWidth)).toBe(375)
  },
)
