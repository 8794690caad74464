/// <reference lib="dom" />
// Views with names on the Alerts page, in Chromium against the built server.
// @module-tag browser

import { readFileSync } from 'node:fs'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { chooseInView, groupTitles, type PageFixture, pageFixture, seriousFaults } from '../support/page-fixture.ts'

const configuration = `
route: { receiver: ops, group_by: [alertname], group_wait: 0s, group_interval: 1h }
receivers: [{ name: ops }]
`
const views = `
default: Databases
views:
  - { name: Databases, matchers: [team="db"], group_by: [team] }
  - { name: '<img src=x onerror=alert(1)>', matchers: ['team=~"w[aeiou]b"'] }
  - { name: Machines, group_by: [], columns: [team], density: compact }
labels:
  team: { link: 'https://wiki.example/{value}', colors: { db: blue } }
tickets: { OPS-: 'https://tracker.example/{ticket}' }
`

let fixture: PageFixture

beforeAll(async () => {
  fixture = await pageFixture({ configuration, views })
  await fixture.fire(
    { labels: { alertname: 'DiskFull', team: 'db', severity: 'critical' } },
    { labels: { alertname: 'Lag', team: 'db', severity: 'warning' } },
    { labels: { alertname: 'Slow', team: 'web', severity: 'warning' } },
  )
})

afterAll(() => fixture?.[Symbol.asyncDispose]())

const hash = (page: Page): string => decodeURIComponent(new URL(page.url()).hash)

test('the page begins with the default view of the server, and shows the others in a menu', async () => {
  await using opened = await fixture.open('/')
  const { page } = opened
  await expect.poll(() => groupTitles(page)).toEqual(['team=db'])
  expect(hash(page)).toBe('#/alerts?view=Databases')
  await expect.poll(() => page.title()).toBe('(2) Databases · Tocsin')
  await page.getByRole('button', { name: 'View: Databases' }).click()
  expect(await seriousFaults(page, ['aria-hidden-focus'])).toEqual([])
  await page.getByRole('menuitemradio', { name: '<img src=x' }).click()
  await expect.poll(() => groupTitles(page)).toEqual(['Slow'])
  await page.getByRole('button', { name: 'View: <img' }).click()
  await page.getByRole('menuitem', { name: 'All active alerts' }).click()
  await expect.poll(() => groupTitles(page)).toHaveLength(3)
  // Another filter is another view.
  await page.goto(`${fixture.router.url}/#/alerts?view=Databases`)
  await expect.poll(() => groupTitles(page)).toEqual(['team=db'])
  await page.getByRole('button', { name: 'Remove team="db"' }).click()
  await expect.poll(() => hash(page)).toBe('#/alerts?group=team&customGrouping=true')
  await page.getByRole('button', { name: 'View', exact: true }).waitFor()
  await page.goto(`${fixture.router.url}/#/wall?view=Databases`)
  await expect
    .poll(() => page.getByRole('listitem').allInnerTexts())
    .toEqual([expect.stringMatching(/^DiskFull db/), expect.stringMatching(/^Lag db/)])
  expect(opened.complaints).toEqual([])
})

test('the user saves a view in the browser, exports, deletes and imports it', async () => {
  await using opened = await fixture.open('/alerts?filter={severity="warning"}&order=name')
  const { page } = opened
  const openDialog = async (): Promise<void> => {
    await page.getByRole('button', { name: /^View/ }).click()
    await page.getByRole('menuitem', { name: 'Save or delete views…' }).click()
  }
  await openDialog()
  await page.getByRole('textbox').fill('Warnings')
  await page.keyboard.press('Enter')
  await page.getByRole('button', { name: 'View: Warnings' }).waitFor()
  await page.goto(`${fixture.router.url}/#/alerts`)
  await page.reload()
  await page.getByRole('button', { name: 'View', exact: true }).click()
  await page.getByRole('menuitemradio', { name: 'Warnings' }).click()
  await expect.poll(() => hash(page)).toBe('#/alerts?filter={severity="warning"}&order=name')

  await openDialog()
  expect(await seriousFaults(page)).toEqual([])
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Export' }).click(),
  ])
  const exported = readFileSync(await download.path())
  expect(JSON.parse(String(exported))).toEqual({
    views: [{ name: 'Warnings', matchers: ['severity="warning"'], group_by: ['alertname'], order: 'name' }],
  })
  await page.getByRole('button', { name: 'Delete Warnings' }).click()
  await expect.poll(() => page.getByText('Warnings', { exact: true }).count()).toBe(0)
  const file = page.locator('input[type=file]')
  await file.setInputFiles({ name: 'views.json', mimeType: 'application/json', buffer: Buffer.from('nonsense') })
  await page.getByText('The file is not valid JSON.').waitFor()
  await file.setInputFiles({ name: 'views.json', mimeType: 'application/json', buffer: exported })
  await page.getByRole('button', { name: 'Delete Warnings' }).waitFor()
  expect(opened.complaints).toEqual([])
})

test('a view has columns, and labels have links and colours', async () => {
  await using opened = await fixture.open('/alerts?view=Machines')
  const { page } = opened
  const line = page.getByRole('button', { name: /^DiskFull/, expanded: false })
  await line.waitFor()
  // Where the text of each cell begins.
  const lefts = await page
    .getByTitle(/^team="/)
    .evaluateAll((cells) =>
      cells.map((cell) => cell.getBoundingClientRect().left + Number.parseFloat(getComputedStyle(cell).paddingLeft)),
    )
  expect([lefts.length, new Set(lefts).size]).toEqual([3, 1])
  await page.locator('[data-color=blue]').first().waitFor()
  await line.click()
  const link = page.getByRole('link', { name: 'team db' })
  expect(await link.getAttribute('href')).toBe('https://wiki.example/db')
  // The rows below move when the details have arrived.
  await expect.poll(() => seriousFaults(page)).toEqual([])
  await page.keyboard.press('Escape')
  await chooseInView(page, 'Columns', 'severity')
  await page.getByTitle('severity="critical"', { exact: true }).waitFor()
  expect(hash(page)).toBe('#/alerts?group=&customGrouping=true&columns=team,severity&compact=true')
  expect(opened.complaints).toEqual([])
})

test('tickets in the comment of a silence are links', async () => {
  await fixture.router.post('/api/v2/silences', {
    matchers: [{ name: 'team', value: 'none', isRegex: false, isEqual: true }],
    startsAt: new Date().toISOString(),
    endsAt: new Date(Date.now() + 3_600_000).toISOString(),
    createdBy: 'ann',
    comment: 'new disks (OPS-412)',
  })
  await using opened = await fixture.open('/silences')
  const link = opened.page.getByRole('link', { name: 'OPS-412' })
  expect(await link.getAttribute('href')).toBe('https://tracker.example/OPS-412')
})

test('two tabs keep the views of each other, and an import asks before it replaces one', async () => {
  await using opened = await fixture.open('/alerts?order=name')
  const { page } = opened
  const second = await page.context().newPage()
  await second.goto(`${fixture.router.url}/#/alerts?order=oldest`)
  const stored = async (): Promise<readonly string[]> =>
    JSON.parse(await page.evaluate(() => localStorage['tocsin-views'])).views.map(
      ({ name, order }: Record<string, string>) => `${name} ${order}`,
    )
  for (const tab of [page, second]) await chooseInView(tab, 'Save or delete')
  for (const [index, tab] of [page, second].entries()) {
    await tab.getByRole('textbox').fill(`Tab${index}`)
    await tab.keyboard.press('Enter')
    await tab.getByText(`Saved the view Tab${index}`).waitFor()
  }
  await expect.poll(stored).toEqual(['Tab0 name', 'Tab1 oldest'])

  await chooseInView(page, 'Save or delete')
  await page.getByRole('button', { name: 'Delete Tab1' }).waitFor()
  const imported = ['Tab0', 'Tab1', 'New'].map((name) => ({ name, order: 'newest' }))
  const buffer = Buffer.from(JSON.stringify({ views: imported }))
  await page.locator('input[type=file]').setInputFiles({ name: 'views.json', mimeType: 'application/json', buffer })
  await expect.poll(stored).toEqual(['Tab0 name', 'Tab1 oldest', 'New newest'])
  const question = (name: string) => page.getByRole('alert').filter({ hasText: `different view named ${name}` })
  await question('Tab1').getByRole('button', { name: 'Replace' }).click()
  await question('Tab0').getByRole('button', { name: 'Keep mine' }).press('Enter')
  expect(await stored()).toEqual(['Tab0 name', 'Tab1 newest', 'New newest'])
})
