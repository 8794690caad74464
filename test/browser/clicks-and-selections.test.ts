/// <reference lib="dom" />
// A click or an action on a selection changes what the user has seen and chosen, and nothing else.
// @module-tag browser

import type { Locator, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { chooseInView, type PageFixture, pageFixture } from '../support/page-fixture.ts'

const phone = { viewport: { width: 375, height: 667 }, isMobile: true, hasTouch: true }
let fixture: PageFixture

beforeAll(async () => {
  fixture = await pageFixture({
    configuration: '{ route: { receiver: ops, group_wait: 1h }, receivers: [{ name: ops }] }',
  })
  await fixture.fire(
    ...Array.from({ length: 20 }, (_, index) => ({ labels: { alertname: 'Down', instance: `web-${index}` } })),
  )
})
afterAll(() => fixture?.[Symbol.asyncDispose]())

async function silenceHosts(...hosts: readonly string[]): Promise<void> {
  const [startsAt, endsAt] = [0, 3_600_000].map((offset) => new Date(Date.now() + offset).toISOString())
  for (const value of hosts) {
    const matchers = [{ name: 'instance', value, isRegex: false }]
    await fixture.router.post('/api/v2/silences', { matchers, startsAt, endsAt, createdBy: 'ann', comment: 'work' })
  }
}

const lines = (page: Page): Locator => page.getByRole('list', { name: 'Silences' }).getByRole('listitem')
const boxes = (page: Page): Locator => page.getByRole('checkbox', { name: /^Select (?!all of)/ })
const selection = (page: Page): Promise<string[]> => page.locator('[data-selection-bar] [role=status]').allInnerTexts()

async function centreOf(element: Locator): Promise<readonly [number, number]> {
  const { x = 0, y = 0, width = 0, height = 0 } = (await element.boundingBox()) ?? {}
  return [x + width / 2, y + height / 2]
}

test('the second click of a double click spares the silence that has moved under the pointer', async () => {
  await silenceHosts('twice-1', 'twice-2', 'twice-3')
  await using opened = await fixture.open('/silences?search=twice')
  const { page } = opened
  const expire = page.getByRole('button', { name: /^Expire / }).first()
  await page.mouse.click(...(await centreOf(expire)))
  await expect.poll(() => lines(page).count()).toBe(2)
  await page.mouse.down({ clickCount: 2 })
  await page.mouse.up({ clickCount: 2 })
  // This change is sent after any that the second click has caused.
  await page
    .getByRole('button', { name: /^Expire / })
    .last()
    .press('Enter')
  await expect.poll(() => page.getByRole('alertdialog').count()).toBeGreaterThan(1)
  await page.reload()
  await page.getByRole('radio', { name: /^Expired\s*[23]/ }).waitFor({ state: 'attached' })
  expect(await lines(page).count()).toBe(1)
})

test('quick taps on neighbours and on one box all count', async () => {
  await using opened = await fixture.open('/alerts', { ...phone, hasQuickTaps: true })
  const { page } = opened
  const places = await Promise.all([0, 1, 2, 2, 2].map((index) => centreOf(boxes(page).nth(index))))
  for (const place of places) await page.touchscreen.tap(...place)
  await expect.poll(() => selection(page)).toEqual(['3 selected'])
})

test('a double click steps through the calendar twice', async () => {
  await using opened = await fixture.open('/silences/calendar')
  const { page } = opened
  await page.getByRole('button', { name: 'Next week' }).dblclick({ delay: 100 })
  await expect.poll(() => page.url()).toContain('week=2')
})

test('on a phone, a toast covers no button of the selection bar, and the last row can be reached', async () => {
  await using opened = await fixture.open('/alerts', phone)
  const { page } = opened
  await page.evaluate(() => localStorage.setItem('tocsin-creator', 'Ann'))
  await page.reload()
  await boxes(page).first().tap()
  const bar = page.getByRole('region', { name: 'Selected alerts' })
  await bar.getByRole('button', { name: 'Acknowledge' }).tap()
  const toast = page.getByRole('alertdialog')
  const { y: top = 0, height = 0 } = (await toast.boundingBox()) ?? {}
  expect(top + height).toBeLessThanOrEqual((await bar.boundingBox())?.y ?? 0)
  expect(await toast.innerText()).toContain('Acknowledged Down web-0.')
  await expect
    .poll(async () => {
      await page.evaluate(() => scrollTo(0, document.body.scrollHeight))
      return page.locator('[data-virtual-list]').evaluate((list) => list.getBoundingClientRect().bottom)
    })
    .toBeLessThanOrEqual(top)
})

test('Copy copies the selected alerts', async () => {
  await using opened = await fixture.open('/alerts', { permissions: ['clipboard-read', 'clipboard-write'] })
  const { page } = opened
  for (const index of [0, 1, 2]) await boxes(page).nth(index).check()
  await chooseInView(page, 'Copy', 'As JSON')
  await page.getByText('Copied').waitFor()
  expect(JSON.parse(await page.evaluate(() => navigator.clipboard.readText()))).toHaveLength(3)
})

test('the selection outlasts a cancelled form, but not a saved one', async () => {
  await using opened = await fixture.open('/alerts')
  const { page } = opened
  for (const index of [0, 1]) await boxes(page).nth(index).check()
  await page.getByRole('button', { name: 'Silence 2' }).click()
  await page.getByRole('button', { name: 'Cancel' }).click()
  await boxes(page).first().waitFor()
  expect(await selection(page)).toEqual(['2 selected'])
  await page.keyboard.press('s')
  await page.getByLabel('Comment').fill('work')
  await page.getByLabel('Creator').fill('Ann')
  await page.getByRole('button', { name: /^Silence 2 alerts/ }).click()
  await page.getByRole('combobox', { name: 'Filter alerts' }).waitFor()
  expect(await selection(page)).toEqual([])
})

test('a search for a host lists that host, and offers the others', async () => {
  await silenceHosts('db-4:9100', 'db-40:9100', 'db-41:9100')
  await using opened = await fixture.open('/silences?search=db-4', phone)
  const { page } = opened
  await lines(page).first().waitFor()
  expect(await lines(page).count()).toBe(1)
  await page.getByRole('button', { name: 'Show 2 more silences that contain this text' }).tap()
  await expect.poll(() => lines(page).count()).toBe(3)
})

test('a search that has only partial matches offers them', async () => {
  await silenceHosts('web-7:9100', 'web-70:9100')
  await using opened = await fixture.open('/silences?search=web-7')
  const { page } = opened
  await lines(page)
    .getByRole('button', { name: /^Expire/ })
    .click()
  await page.getByText('No exact match. Show 1 more silence').waitFor()
  expect(await page.getByText('No current silence matches').count()).toBe(0)
})

test('the key e extends the selected silences', async () => {
  await silenceHosts('longer-1', 'longer-2', 'longer-3')
  await using opened = await fixture.open('/silences?search=longer')
  const { page } = opened
  for (const index of [0, 1]) await boxes(page).nth(index).check()
  await page.keyboard.press('e')
  expect(await page.getByRole('alertdialog').innerText()).toContain('2 silences')
})
