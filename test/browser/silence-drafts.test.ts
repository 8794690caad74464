// What the silence form begins with, what it makes of pasted text, and what its button says.
// @module-tag browser

import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { type PageFixture, pageFixture } from '../support/page-fixture.ts'

let fixture: PageFixture

beforeAll(async () => {
  fixture = await pageFixture({ configuration: 'route: { receiver: ops }\nreceivers: [{ name: ops }]' })
  await fixture.fire(...['payments', 'staging', 'shop'].map((namespace) => ({ labels: { alertname: 'A', namespace } })))
})

afterAll(() => fixture?.[Symbol.asyncDispose]())

const button = (page: Page) => page.locator('main button[type=submit]')
const expectButton = (page: Page, text: string) => expect.poll(() => button(page).innerText()).toBe(text)
const choose = (page: Page, text: string) => page.getByText(text, { exact: true }).click()

async function enter(page: Page, text: string): Promise<void> {
  await page.getByRole('combobox', { name: 'Matchers' }).fill(text)
  await page.keyboard.press('Enter')
}

test('the button has the length, and says if the silence is planned', async () => {
  await using opened = await fixture.open('/silences/new?filter={namespace="shop"}&createdBy=a', { timezoneId: 'UTC' })
  const { page } = opened
  await choose(page, 'Until 9:00')
  await expect.poll(() => button(page).innerText()).toMatch(/^Silence 1 alert for \d+ [dhm]/)
  await choose(page, '4 h')
  await choose(page, 'Later')
  await page.getByLabel('Start time').fill(new Date(Date.now() - 90 * 60_000).toISOString().slice(0, 16))
  await expect.poll(() => button(page).innerText()).toMatch(/^Silence 1 alert for 2 h \d+ m$/)
  await page.getByLabel('Start time').fill('2099-01-10T22:00')
  await expectButton(page, 'Plan silence: 1 alert for 4 h')
  await button(page).click()
  await page.getByRole('link', { name: 'Edit' }).click()
  await expectButton(page, 'Update silence: 1 alert for 4 h (planned)')
})

test('a new silence starts blank, while Back and a reload keep a draft', async () => {
  await using opened = await fixture.open('/silences/new')
  const { page } = opened
  await page.getByLabel('Comment').fill('abandoned')
  await enter(page, 'namespace=staging')
  await choose(page, 'Later')
  await page.reload()
  await expectButton(page, 'Plan silence: 1 alert for 1 h')
  await page.getByRole('link', { name: /^Silences/ }).click()
  await page.getByRole('link', { name: 'New silence' }).click()
  await enter(page, 'namespace=payments')
  await expectButton(page, 'Silence 1 alert for 1 h')
  expect(await page.getByLabel('Comment').inputValue()).toBe('')
  await page.goBack()
  await page.goBack()
  await expectButton(page, 'Plan silence: 1 alert for 1 h')
  expect(await page.getByLabel('Comment').inputValue()).toBe('abandoned')
})

test('Back and a reload keep a draft that has no matcher yet', async () => {
  await using opened = await fixture.open('/silences')
  const { page } = opened
  const leave = async () => {
    await page.getByRole('link', { name: /^Silences/ }).click()
    await page.getByRole('link', { name: 'Calendar' }).waitFor()
  }
  await page.getByRole('link', { name: 'New silence' }).click()
  await choose(page, 'Later')
  await leave()
  await page.goBack()
  await page.reload()
  await expectButton(page, 'Plan silence: future alerts for 1 h')
  await leave()
  await page.getByRole('link', { name: 'New silence' }).click()
  await expectButton(page, 'Silence future alerts for 1 h')
})

test('replacing the only matcher keeps the draft, but a link to a new silence in the open form does not', async () => {
  await using opened = await fixture.open('/silences/new')
  const { page } = opened
  await enter(page, 'namespace=staging')
  await choose(page, 'Later')
  await page.getByRole('button', { name: /^Remove namespace/ }).click()
  await page.waitForURL(/new$/)
  await enter(page, 'namespace=payments')
  await expectButton(page, 'Plan silence: 1 alert for 1 h')
  await page.waitForURL(/payments/)
  await page.goto(`${fixture.router.url}/#/silences/new`)
  await expectButton(page, 'Silence future alerts for 1 h')
})

test('a new schedule starts blank, while Back and a reload keep a draft', async () => {
  await using opened = await fixture.open('/silences/calendar')
  const { page } = opened
  const values = () => Promise.all(['Comment', 'Duration'].map((label) => page.getByLabel(label).inputValue()))
  await page.getByRole('link', { name: 'New schedule' }).click()
  await page.getByLabel('Comment').fill('abandoned')
  await page.getByLabel('Duration').fill('5h')
  await page.reload()
  await page.getByRole('link', { name: /^Silences/ }).click()
  await page.getByRole('link', { name: 'Calendar' }).waitFor()
  await page.goBack()
  expect(await values()).toEqual(['abandoned', '5h'])
  await page.goBack()
  await page.getByRole('link', { name: 'New schedule' }).click()
  expect(await values()).toEqual(['', '2h'])
})

test('values with "or" become a list when the suggestion is accepted', async () => {
  await using opened = await fixture.open('/silences/new')
  const { page } = opened
  await enter(page, 'namespace=payments or staging')
  await page.getByText('"payments or staging"', { exact: true }).waitFor()
  await expectButton(page, 'Silence future alerts for 1 h')
  await page.getByRole('button', { name: 'namespace="payments" or "staging"' }).click()
  await expectButton(page, 'Silence 2 alerts for 1 h')
})

test('a command is refused, also after a reload', async () => {
  await using opened = await fixture.open('/silences/new?createdBy=pasting')
  const { page } = opened
  await enter(page, 'amtool silence add namespace=payments --duration=2h')
  await page.getByText('This is a command: enter only its matchers').waitFor()
  await page.reload()
  await page.getByText('This is a command: enter only its matchers').waitFor()
  await button(page).click()
  await page.getByText('Fix or remove the invalid matcher.').waitFor()
})
