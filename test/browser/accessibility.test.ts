/// <reference lib="dom" />
// Every page in both languages and themes, and for people who use a screen reader, a high zoom level, forced colours or
// a printer. With SCREENSHOTS=FOLDER, the tests also save pictures of what they check.
// @module-tag browser

import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { createSilences, nightAlerts, nightConfiguration } from '../support/night.ts'
import { accessibilityFaults, type PageFixture, pageFixture } from '../support/page-fixture.ts'
import { recordingServer } from '../support/servers/recording-server.ts'
import { backup, schedulesPath } from '../support/timeline/schedule-timeline.ts'

const resources = new AsyncDisposableStack()
let fixture: PageFixture

/**
 * Adds what has sections of its own on the pages: a receiver that refuses, with a fallback and a rate limit, and a
 * missing heartbeat.
 */
function configuration(url: string): string {
  const night = nightConfiguration(url).replace(
    '  routes:\n',
    '  routes:\n    - { matchers: [team="shop"], receiver: team-shop }\n',
  )
  return `${night}
  - name: team-shop
    webhook_configs: [{ url: '${url}/gone' }]
    fallback: team-ops
    fallback_after: 1s
    rate_limit: { notifications: 10, per: 1h }
heartbeats: [{ name: backup, matchers: [alertname=BackupDone], expect_every: 1s }]
`
}

beforeAll(async () => {
  const service = await recordingServer(({ url }, response) => response.writeHead(url === '/gone' ? 410 : 200).end())
  resources.defer(() => service.close())
  fixture = resources.use(
    await pageFixture({ configuration: configuration(service.url), flags: ['--receiver-test.allow=127.0.0.1'] }),
  )
  const { router } = fixture
  await fixture.fire(...nightAlerts)
  await createSilences(fixture)
  await router.post(schedulesPath, { ...backup, cron: '@daily' })
  const alerts = (await router.get('/api/v2/alerts?filter=instance="db-7"')) as readonly { fingerprint: string }[]
  const fingerprints = alerts.map(({ fingerprint }) => fingerprint)
  await router.post('/api/tocsin/v1/acknowledgements', { fingerprints, createdBy: 'ana', comment: 'On it' })
})

afterAll(() => resources.disposeAsync())

interface State {
  readonly name: string
  readonly url: string
  /** What to click, in this order. The selectors work in both languages. */
  readonly clicks?: readonly string[]
  readonly act?: (page: Page) => Promise<unknown>
  /** Selects an element that appears when the page is in this state. */
  readonly shows: string
}

const opener = '[class*=opener]'
const viewsMenu = 'search [aria-haspopup=true]'

async function goOffline(page: Page): Promise<void> {
  await page.context().setOffline(true)
  // On a machine without a network, the browser was offline before, and sends no event.
  await page.evaluate(() => dispatchEvent(new Event('offline')))
}

async function removeAlerts(page: Page): Promise<void> {
  const json = { ...((await fixture.router.get('/api/tocsin/v1/groups')) as object), groups: [], alerts: [] }
  await page.route('**/api/tocsin/v1/groups?*', (route) => route.fulfill({ json }))
  const { heartbeats, ...operation } = (await fixture.router.get('/api/tocsin/v1/operation')) as { heartbeats: unknown }
  await page.route('**/api/tocsin/v1/operation', (route) => route.fulfill({ json: operation }))
  await page.reload()
}

const states: readonly State[] = [
  {
    name: 'alerts',
    url: '/alerts?silenced=true&inhibited=true&muted=true',
    clicks: [
      viewsMenu,
      '[role=menuitemcheckbox]',
      viewsMenu,
      '[role=menuitemcheckbox] >> nth=1',
      opener,
      '[data-index] [data-toolbar] [aria-expanded]',
      '[data-index] input',
    ],
    shows: '[data-selection-bar]',
  },
  { name: 'no-match', url: '/alerts?filter={a="b"}&filter=wrong', shows: '[data-invalid=true]' },
  { name: 'all-quiet', url: '/alerts', act: removeAlerts, shows: 'main pre' },
  { name: 'menu', url: '/alerts', clicks: [viewsMenu], shows: '[role=menu]' },
  { name: 'views', url: '/alerts', clicks: [viewsMenu, '[role=menuitem] >> nth=-1'], shows: '[role=dialog] form' },
  {
    name: 'help',
    url: '/alerts',
    clicks: ['header button', '[role=dialog] input'],
    shows: '[role=dialog] select >> nth=4',
  },
  {
    name: 'palette',
    url: '/alerts',
    clicks: [opener],
    act: (page) => page.keyboard.press('Control+k'),
    shows: '[role=menuitem]',
  },
  {
    name: 'acknowledge',
    url: '/alerts?filter={instance="db-7"}',
    clicks: [opener],
    act: (page) => page.keyboard.press('Shift+A'),
    shows: '[role=dialog] form',
  },
  {
    name: 'offline',
    url: '/alerts',
    clicks: ['search input[type=checkbox] >> nth=1'],
    act: goOffline,
    shows: '[data-state=offline]',
  },
  { name: 'matrix', url: '/matrix', shows: 'td a' },
  { name: 'wall', url: '/wall', shows: 'li' },
  { name: 'wall-offline', url: '/wall', clicks: ['li'], act: goOffline, shows: '[role=alert] p' },
  {
    name: 'silences',
    url: '/silences',
    clicks: ['[data-silence]', '[data-index="0"] button >> nth=-1'],
    shows: '[role=alertdialog]',
  },
  { name: 'silence', url: '/silences', clicks: ['[data-silence]', 'a.mono'], shows: 'h1:not(.visually-hidden)' },
  {
    name: 'silence-form',
    url: '/silences/new?filter={cluster=""}',
    clicks: ['form summary', '[type=submit]'],
    shows: 'form p[role=alert]',
  },
  {
    name: 'edit-silence',
    url: '/silences',
    clicks: ['[data-silence]', 'a[href$="/edit"]'],
    shows: '[type=submit]',
  },
  { name: 'calendar', url: '/silences/calendar', clicks: ['article summary'], shows: 'article li' },
  {
    name: 'schedule-form',
    url: '/silences/calendar',
    clicks: ['article a[href*=schedules]'],
    shows: 'main section li',
  },
  {
    name: 'history',
    url: '/history?show=notifications&receiver=team-ops',
    clicks: ['[data-kind="notification sent"] [aria-expanded]'],
    shows: '[data-kind] pre',
  },
  { name: 'routes', url: '/routes?filter={team="db",alertname="BackupFailed"}', shows: '[role=status] time' },
  { name: 'simulation', url: '/simulation', clicks: ['main button[class*=primary]'], shows: 'main table' },
  { name: 'status', url: '/status', shows: 'section[data-severity] details' },
  {
    name: 'receiver-test',
    url: '/status',
    clicks: ['main table button', '[role=dialog] [type=submit]'],
    shows: '[role=dialog] [aria-live] strong',
  },
  { name: 'not-found', url: '/nowhere', shows: 'h1' },
]

async function screenshot(page: Page, name: string): Promise<void> {
  if (process.env.SCREENSHOTS) await page.screenshot({ path: join(process.env.SCREENSHOTS, `${name}.png`) })
}

describe.each(['en', 'zh-CN'])('in %s', (locale) => {
  test.each(states)(
    '$name passes axe in both themes, fits 320 px, and does not move',
    async ({ name, url, clicks = [], act, shows }) => {
      await using opened = await fixture.open(url, { locale, reducedMotion: 'reduce' })
      const { page } = opened
      for (const selector of clicks) await page.locator(selector).first().click()
      await act?.(page)
      await page.locator(shows).first().waitFor()
      expect(await page.evaluate(() => [document.documentElement.lang, document.getAnimations().length])).toEqual([
        locale,
        0,
      ])
      for (const colorScheme of ['dark', 'light'] as const) {
        await page.emulateMedia({ colorScheme })
        expect.soft(await accessibilityFaults(page), colorScheme).toEqual([])
        await screenshot(page, `${name}-${locale}-${colorScheme}`)
      }
      await page.setViewportSize({ width: 320, height: 640 })
      await expect
        .poll(() => page.evaluate(() => document.documentElement.scrollWidth), { timeout: 5000 })
        .toBeLessThanOrEqual(320)
      await screenshot(page, `${name}-${locale}-320`)
    },
  )
})

test("the language is the browser's until the user switches it", async () => {
  await using opened = await fixture.open('/alerts?filter={alertname="DiskFull"}', { locale: 'zh-SG' })
  const { page } = opened
  await page.getByRole('link', { name: /^静默这 \d 条告警$/ }).waitFor()
  await page.getByRole('button', { name: '帮助与设置' }).click()
  await page.getByLabel('语言').selectOption('English')
  await page.getByRole('link', { name: /^Silence these \d$/ }).waitFor()
  expect(opened.complaints).toEqual([])
})

test('a screen reader finds navigation, filter, group, alert and details in this order', async () => {
  await using opened = await fixture.open('/alerts?filter={alertname="DiskFull"}')
  const { page } = opened
  await page.getByRole('search').waitFor()
  await page.locator(opener).first().click()
  await page.getByText('Timeline and routes').click()
  await page.getByText('Last received').waitFor()
  let unread = await page.locator('body').ariaSnapshot()
  for (const expected of [
    'button "Skip to content"',
    'navigation "Pages"',
    'main:',
    'heading "Alerts" [level=1]',
    'combobox "Filter alerts"',
    'group "States"',
    'heading "DiskFull',
    'critical',
    'checkbox "Select DiskFull',
    '[expanded]',
    'link "Silence"',
    'term: Started',
    'checkbox "Select DiskFull',
  ]) {
    expect(unread).toContain(expected)
    unread = unread.slice(unread.indexOf(expected) + expected.length)
  }
})

test('at a zoom of 400 %, the header leaves the window to the alerts, and they can be silenced', async () => {
  await using opened = await fixture.open('/alerts', { viewport: { width: 320, height: 200 }, deviceScaleFactor: 4 })
  const { page } = opened
  await page.getByRole('search').waitFor()
  await page.locator(opener).first().click()
  expect(await page.getByRole('banner').evaluate((header) => header.getBoundingClientRect().bottom)).toBeLessThan(0)
  await screenshot(page, 'zoom')
  await page.getByRole('link', { name: 'Silence', exact: true }).first().click()
  await page.getByRole('button', { name: 'Silence 1 alert' }).click({ trial: true })
})

test('on a phone, the labels of a line are not cut off', async () => {
  await using opened = await fixture.open('/alerts?filter={instance="db-9"}', { viewport: { width: 320, height: 640 } })
  const labels = opened.page.locator(`${opener} [title]`)
  await labels.first().waitFor()
  expect(await labels.evaluateAll((all) => all.filter((each) => each.scrollWidth > each.clientWidth).length)).toBe(0)
})

test('with forced colours, the current page and the current choice stand out', async () => {
  await using opened = await fixture.open('/silences', { forcedColors: 'active', colorScheme: 'dark' })
  const { page } = opened
  const style = (selector: string, property: string) =>
    page
      .locator(selector)
      .first()
      .evaluate((element, property) => getComputedStyle(element).getPropertyValue(property), property)
  expect(await style('nav [aria-current]', 'border-bottom-color')).not.toBe(await style('nav a', 'border-bottom-color'))
  expect(await style('label[data-selected]', 'background-color')).not.toBe(await style('body', 'background-color'))
  await screenshot(page, 'forced-colours')
})

test('a label that is written from right to left does not reorder its neighbours', async () => {
  await fixture.fire({ labels: { alertname: 'שרת\u202e', instance: 'خادم-١', script: 'rtl' } })
  await using opened = await fixture.open('/wall?filter={script="rtl"}')
  const { page } = opened
  const leftOf = async (text: string) => (await page.getByText(text).last().boundingBox())?.x ?? Number.NaN
  expect(await leftOf('שרת')).toBeLessThan(await leftOf('خادم'))
  await screenshot(page, 'right-to-left')
})

test('a printout is dark on white, and has the rows outside of the window too', async () => {
  await fixture.fire(
    ...Array.from({ length: 60 }, (_, index) => ({ labels: { alertname: `Printed${index}`, on: 'paper' } })),
  )
  await using opened = await fixture.open('/alerts?filter={on="paper"}', { colorScheme: 'dark' })
  const { page } = opened
  await page.locator(opener).first().waitFor()
  expect(await page.locator(opener).count()).toBeLessThan(60)
  const printed = await page.evaluateHandle((opener) => {
    const printed = { rows: 0 }
    addEventListener('beforeprint', () => {
      printed.rows = document.querySelectorAll(opener).length
    })
    return printed
  }, opener)
  await page.pdf(process.env.SCREENSHOTS ? { path: join(process.env.SCREENSHOTS, 'print.pdf') } : {})
  expect(await printed.jsonValue()).toEqual({ rows: 60 })
  await page.emulateMedia({ media: 'print' })
  expect(await page.evaluate(() => getComputedStyle(document.body).backgroundColor)).toBe('rgb(255, 255, 255)')
})
