/// <reference lib="dom" />
// Planning, finding and editing a silence for work on hosts that have no alert now, in Chromium against the built
// server.
// @module-tag browser

import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { type PageFixture, pageFixture, seriousFaults } from '../support/page-fixture.ts'

const configuration = 'route: { receiver: team-db }\nreceivers: [{ name: team-db }]'
const hosts = ['db-1.example.org:9100', 'db-2.example.org:9100']
const tomorrow = new Date(Date.now() + 86_400_000).toISOString().slice(0, 10)
let fixture: PageFixture

const preview = (page: Page) => page.getByRole('region', { name: 'Preview' })
const submit = (page: Page) => page.locator('button[type=submit]').click()

async function enter(page: Page, text: string): Promise<void> {
  await page.getByRole('combobox', { name: 'Matchers' }).fill(text)
  await page.keyboard.press('Enter')
}

beforeAll(async () => {
  fixture = await pageFixture({ configuration })
  const lastWeek = { age: 7 * 24 * 60, ends: -6 * 24 * 60 }
  await fixture.fire(
    ...hosts.flatMap((instance) =>
      ['Down', 'Slow'].map((alertname) => ({ labels: { alertname, instance }, ...lastWeek })),
    ),
    ...['web-1', 'web-2', 'web-3'].map((instance) => ({ labels: { alertname: 'Load', instance } })),
  )
})

afterAll(() => fixture?.[Symbol.asyncDispose]())

test('one person silences two hosts for a night from suggestions, and another finds and extends the silence', async () => {
  await using first = await fixture.open('/silences/new', { timezoneId: 'UTC' })
  const { page } = first
  for (const host of hosts) {
    await page.getByRole('combobox', { name: 'Matchers' }).pressSequentially(host.slice(0, 4))
    await page.getByRole('option', { name: host }).click()
  }
  await page.getByRole('button', { name: `instance="${hosts[0]}" or "${hosts[1]}"` }).waitFor()
  const { entries } = (await fixture.router.get('/api/tocsin/v1/history?filter=instance=~db.*')) as {
    entries: { alerts: { fingerprint: string }[] }[]
  }
  const { size } = new Set(entries.flatMap(({ alerts }) => alerts.map(({ fingerprint }) => fingerprint)))
  await preview(page).getByText(`${size} alerts of 2 rules`).waitFor()
  expect(await preview(page).getByText('2 alerts', { exact: true }).count()).toBe(2)
  expect(await preview(page).innerText()).not.toContain('spelling')
  expect(await seriousFaults(page)).toEqual([])

  await page.getByText('Later', { exact: true }).click()
  await page.getByLabel('Start time').fill(`${tomorrow}T21:00`)
  await page.getByText('Custom end').click()
  await page.getByLabel('End', { exact: true }).fill(`${tomorrow}T01:00`)
  await page.getByText('The end must be after the start.').waitFor()
  await page.getByRole('button', { name: 'End the next day' }).click()
  await page.getByLabel('Start time').fill(`${tomorrow}T22:00`)
  expect(await page.getByLabel('End', { exact: true }).inputValue()).toMatch(/T02:00$/)
  await page.getByLabel('Creator').fill('planner')
  await page.getByLabel('Comment').fill('new disks')
  await submit(page)
  await page.getByText(new RegExp(`^\\w{3} ${Number(tomorrow.slice(8))} .* 22:00, for 4 h$`)).waitFor()

  await using second = await fixture.open('/silences/new?filter={job="other"}', { timezoneId: 'UTC' })
  await second.page.getByLabel('Creator').fill('night shift')
  await submit(second.page)
  await second.page.getByRole('link', { name: 'All silences' }).click()
  await second.page.getByRole('searchbox').fill('db-1.example.org')
  await second.page.getByRole('button', { name: /^Extend instance/ }).click()
  expect(await second.page.getByRole('menuitem').allInnerTexts()).not.toContain('Extend until 9:00')
  await second.page.getByRole('menuitem', { name: 'Extend by 1 h' }).click()
  await second.page.getByText(/^Extended until/).waitFor()
  await second.page.getByRole('link', { name: 'History' }).first().click()
  await second.page
    .getByText(/^night shift changed a silence created by planner \(end from .* 02:00 to .* 03:00\): new disks$/)
    .waitFor()
  await second.page.getByText(/^from .* 22:00 until .* 02:00 · planner: new disks/).waitFor()
  expect([...first.complaints, ...second.complaints]).toEqual([])
})

test('only a near value raises doubts about the spelling, and a contradiction is refused', async () => {
  await using opened = await fixture.open('/silences/new')
  const { page } = opened
  await enter(page, 'instance=db-1.example.org')
  await page.getByRole('button', { name: `Did you mean instance="${hosts[0]}"?` }).click()
  await enter(page, 'instance=db-3.example.org:9100, env=new')
  await preview(page).getByText('No matches in the last').waitFor()
  await page.waitForLoadState('networkidle')
  expect(await preview(page).innerText()).not.toContain('spelling')
  await enter(page, 'env!=new')
  await page.getByText('No alert can satisfy all matchers for env.').waitFor()
})

test('an exclusion gets the offers of its opposite, and "and" separates matchers', async () => {
  await using opened = await fixture.open('/silences/new?createdBy=spare-db')
  const { page } = opened
  await enter(page, 'instance!=db-2 and alertname=Slow')
  await page.getByRole('button', { name: /^instance!~"db-2/ }).click()
  await submit(page)
  await expect
    .poll(() => fixture.router.get('/api/v2/silences?filter=alertname="Slow"'))
    .toMatchObject([
      {
        matchers: [
          { name: 'instance', value: String.raw`db-2(\.example\.org)?(:[0-9]+)?`, isRegex: true, isEqual: false },
          { name: 'alertname', value: 'Slow' },
        ],
      },
    ])
})

test.each([
  ['before "Later"', ['end', 'Later']],
  ['after "Later"', ['Later', 'end']],
  ['before a reload', ['Later', 'end', 'reload']],
])('an end that was entered %s does not follow the start', async (_, steps) => {
  await using opened = await fixture.open('/silences/new?filter={instance="db-7"}')
  const { page } = opened
  await page.getByText('Custom end').waitFor()
  for (const step of steps) {
    if (step === 'reload') await page.reload()
    else await page.getByText(step === 'end' ? 'Custom end' : step, { exact: true }).click()
    if (step === 'end') await page.getByLabel('End', { exact: true }).fill('2099-01-11T02:00')
  }
  for (const start of ['2099-01-10T12:00', '2099-01-10T22:00']) await page.getByLabel('Start time').fill(start)
  await page.getByText('Sat 10 Jan 2099 22:00 to Sun 11 Jan 02:00, for 4 h.').waitFor()
})

test("an edit of a colleague's silence names the alerts that it releases, takes no name, and leaves a way to the successor", async () => {
  const response = await fixture.router.post('/api/v2/silences', {
    matchers: [{ name: 'instance', value: 'web-1|web-2', isRegex: true }],
    startsAt: new Date().toISOString(),
    endsAt: new Date(Date.now() + 3_600_000).toISOString(),
    createdBy: 'colleague',
    comment: 'load test',
  })
  const { silenceID } = (await response.json()) as { silenceID: string }
  await using opened = await fixture.open(`/silences/${silenceID}/edit`)
  const { page } = opened
  await enter(page, 'instance!=web-2')
  await page.getByRole('region', { name: 'Alerts that will no longer be silenced' }).getByText('web-2').waitFor()
  await submit(page)
  await page.getByText('Active', { exact: true }).waitFor()
  const successor = page.url()
  await page.goto(`${fixture.router.url}/#/silences/${silenceID}`)
  await expect.poll(() => page.url()).toBe(successor)
  await page.goto(`${fixture.router.url}/#/history`)
  await page.getByText(/^Someone replaced a silence created by colleague \(matchers were /).waitFor()
  await page.goto(`${fixture.router.url}/#/silences/new`)
  expect(await page.getByLabel('Creator').inputValue()).toBe('')
})

test.each([
  [1280, 600],
  [390, 664],
])('in a window of %i×%i, the button of a planned silence is in sight, on one line', async (width, height) => {
  await using opened = await fixture.open('/silences/new?filter={instance="db-7"}', { viewport: { width, height } })
  const { page } = opened
  await page.getByText('Later', { exact: true }).click()
  await page.getByText('Custom end').click()
  await page.getByLabel('Start time').fill('2099-01-10T22:00')
  await page.getByText('Sat 10 Jan 2099 22:00 to 23:00, for 1 h.').waitFor()
  await page.evaluate(() => scrollTo(0, 0))
  const button = await page.locator('main [type=submit]').boundingBox()
  expect(button?.height).toBe((await page.getByRole('button', { name: 'Cancel' }).boundingBox())?.height)
  expect((button?.y ?? height) + (button?.height ?? 0)).toBeLessThanOrEqual(height)
})
