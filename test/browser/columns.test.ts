/// <reference lib="dom" />
// The Alerts page is a table, and its lines and the previews of silences name what an alert is about.
// @module-tag browser

import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { accessibilityFaults, type PageFixture, pageFixture } from '../support/page-fixture.ts'
import { openWebhookSink } from '../support/servers/webhook-sink.ts'

let fixture: PageFixture
let sink: Awaited<ReturnType<typeof openWebhookSink>>
const wide = { viewport: { width: 1440, height: 900 } }
const phone = { viewport: { width: 360, height: 740 }, isMobile: true, hasTouch: true }

const alert = (alertname: string, labels: Record<string, string>, summary: string, age = 5) => ({
  labels: { alertname, severity: 'critical', monitor: 'main', ...labels },
  annotations: { summary },
  age,
})

beforeAll(async () => {
  sink = await openWebhookSink()
  fixture = await pageFixture({
    configuration: `
route:
  receiver: team
  routes: [{ matchers: [team=db], escalate: [{ after: 1h, receiver: second-line-of-the-database-team }] }]
receivers:
  - { name: team, webhook_configs: [{ url: '${sink.url}' }] }
  - { name: second-line-of-the-database-team, webhook_configs: [{ url: '${sink.url}' }] }`,
  })
  const image = 'registry.example.org/platform/images/database-server:2026.1-noble'
  await fixture.fire(
    ...Array.from({ length: 24 }, (_, n) => alert('InstanceDown', { instance: `cmp-${n + 10}` }, 'No answer.', 1)),
    alert('LowDiskSpace', { instance: 'ctl-01', mountpoint: '/srv', region: 'ams1' }, 'ctl-01 is low on space'),
    alert('ContainerKilled', { instance: 'ctl-02', image, name: 'mariadb' }, 'A container has disappeared'),
    ...['a', 'b'].map((site) => alert('LoginFails', { service: 'ssh', site, host: `gate-${site}` }, 'ssh is down')),
    alert('ReplicaLags', { instance: 'db-1', team: 'db' }, 'The replica is more than five minutes behind its primary.'),
    alert(`Long${'g'.repeat(3000)}`, { ['n'.repeat(3000)]: 'v'.repeat(3000) }, 's'.repeat(6000), 50),
    ...['1', '2'].map((n) => alert('L'.repeat(3000), { n, pod: 'p'.repeat(3000) }, 's'.repeat(6000), 60)),
  )
})

afterAll(async () => {
  await fixture?.[Symbol.asyncDispose]()
  await sink?.[Symbol.asyncDispose]()
})

const lineOf = (page: Page, name: RegExp) => page.getByRole('button', { name, expanded: false }).locator('..')
const edges = (page: Page, selector: string, side: 'left' | 'right') =>
  page
    .locator(selector)
    .evaluateAll((all, side) => [...new Set(all.map((each) => each.getBoundingClientRect()[side]))], side)

test('the columns line up, and one group leaves room for the others', async () => {
  // A name that is longer than its column moves the text of its own line.
  await using opened = await fixture.open('/alerts?filter={alertname!~"Long.*|LLL.*"}', wide)
  const { page } = opened
  await page.getByRole('button', { name: 'Show 19 more' }).waitFor()
  expect(await edges(page, 'h2, [class*=opener]', 'left')).toHaveLength(1)
  expect(await edges(page, '[data-column=text]', 'left')).toHaveLength(1)
  expect(await edges(page, '[data-index] a[href*="silences/new"]', 'right')).toHaveLength(1)
  for (const name of ['InstanceDown', 'LowDiskSpace', 'ContainerKilled', 'LoginFails', 'ReplicaLags'])
    expect((await page.getByText(name).first().boundingBox())?.y).toBeLessThan(860)
  await page.getByRole('search').waitFor()
  expect(await accessibilityFaults(page)).toEqual([])
})

test('a line has the labels that tell it apart, and not those that all alerts share', async () => {
  await using opened = await fixture.open('/alerts', wide)
  const { page } = opened
  expect(await lineOf(page, /LowDiskSpace/).innerText()).toMatch(/ctl-01\s*\/srv.*ams1/s)
  expect(await lineOf(page, /ContainerKilled/).innerText()).toMatch(/mariadb.*image/s)
  await lineOf(page, /gate-a/).waitFor()
  expect(await lineOf(page, /ContainerKilled/).innerText()).not.toContain('monitor')
})

test.for([wide, phone])(
  'a single alert has Silence in its header, and Acknowledge where the route escalates: %#',
  async (options) => {
    await using opened = await fixture.open('/alerts', options)
    const { page } = opened
    const inSight = (name: RegExp) =>
      page
        .locator('[data-index]', { has: page.getByRole('heading', { name }) })
        .locator('a, button:not(h2 *)')
        .evaluateAll((all) =>
          all.flatMap((each) => (each.checkVisibility({ opacityProperty: true }) ? each.textContent : [])),
        )
    await expect.poll(() => inSight(/LowDiskSpace/)).toEqual(['Silence'])
    await expect.poll(() => inSight(/ReplicaLags/)).toEqual(['Acknowledge', 'Silence'])
    await page.evaluate(() => window.scrollTo(0, 100_000))
    await page.getByText('LLLL').first().waitFor()
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(options.viewport.width)
  },
)

test.for(['instance="cmp-2*"', 'instance=~"cmp-2*"'])('%s is offered as a wildcard', async (matcher) => {
  for (const address of ['/alerts', '/silences/new']) {
    await using opened = await fixture.open(`${address}?filter={${matcher}}`, wide)
    await opened.page.getByRole('button', { name: 'Did you mean instance=~"cmp-2.*"?' }).click()
    if (address !== '/alerts') await opened.page.locator('summary', { hasText: 'cmp-2' }).click()
    await opened.page.getByText('cmp-29', { exact: true }).and(opened.page.locator(':not(option)')).waitFor()
  }
})

test('a preview has a name once, with the objects and the count', async () => {
  await using opened = await fixture.open('/silences/new?filter={alertname="LoginFails"}', wide)
  const preview = opened.page.getByRole('region', { name: 'Alerts to be silenced' })
  expect(await preview.innerText()).toMatch(/^LoginFails\s+gate-., gate-.\s+2 alerts$/)
})

test('the keyboard keeps its place after a matcher is edited, and the creator is asked for once', async () => {
  await using opened = await fixture.open('/silences/new?filter={instance="absent-1"}', wide)
  const { page } = opened
  await page.getByRole('button', { name: 'instance="absent-1"', exact: true }).click()
  await page.getByLabel(/^Edit instance/).fill('instance="absent-2"')
  await page.keyboard.press('Enter')
  await page.locator('main [type=submit]:enabled').waitFor()
  await page.keyboard.press('Control+Enter')
  await page.getByText('Enter your name').waitFor()
  await page.keyboard.type('ada')
  await page.keyboard.press('Control+Enter')
  await expect
    .poll(() => fixture.router.get('/api/v2/silences'))
    .toMatchObject([{ createdBy: 'ada', matchers: [{ value: 'absent-2' }] }])
})

test('a search that is typed before its field has loaded runs no shortcut', async () => {
  await using opened = await fixture.open('/status', wide)
  const { page } = opened
  const { promise, resolve } = Promise.withResolvers<void>()
  await page.route('**/alerts-toolbar*', (route) => promise.then(() => route.continue()))
  await page.goto(`${fixture.router.url}/#/alerts`)
  await lineOf(page, /LowDiskSpace/).waitFor()
  await page.keyboard.type('/mar')
  resolve()
  await page.getByRole('search').waitFor()
  await page.keyboard.type('iadb\n')
  await expect.poll(() => page.url()).toContain('search=mariadb')
})

test('a silence until the year 9999 can be edited east of Greenwich', async () => {
  const endsAt = '9999-12-31T23:59:59.000Z'
  const matchers = [{ name: 'instance', value: 'forever', isRegex: false }]
  const silence = { matchers, startsAt: new Date(), endsAt, createdBy: 'ada', comment: 'old' }
  const { silenceID } = await (await fixture.router.post('/api/v2/silences', silence)).json()
  await using opened = await fixture.open(`/silences/${silenceID}/edit`, { ...wide, timezoneId: 'Asia/Tokyo' })
  await opened.page.getByLabel('Comment').fill('new')
  await opened.page.locator('main [type=submit]').click()
  await expect.poll(() => fixture.router.get(`/api/v2/silence/${silenceID}`)).toMatchObject({ comment: 'new', endsAt })
})
