/// <reference lib="dom" />
// The History page in Chromium: what has happened, found by labels, words, receiver and time.
// @module-tag browser

import type { Locator, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { type PageFixture, pageFixture, seriousFaults } from '../support/page-fixture.ts'
import { smtpPeer } from '../support/servers/smtp-peer.ts'
import { openWebhookSink, type WebhookSink } from '../support/servers/webhook-sink.ts'

const configuration = (url: string): string => `
route:
  receiver: ops
  group_by: [alertname]
  group_wait: 0s
  routes: [{ receiver: broken, matchers: [team="db"] }]
receivers:
  - { name: ops, webhook_configs: [{ url: '${url}' }] }
  # Nothing listens there.
  - { name: broken, webhook_configs: [{ url: 'http://127.0.0.1:1/' }] }
`

let stack: AsyncDisposableStack
let sink: WebhookSink
let fixture: PageFixture
let silenceId: string

beforeAll(async () => {
  stack = new AsyncDisposableStack()
  sink = stack.use(await openWebhookSink())
  fixture = stack.use(await pageFixture({ configuration: configuration(sink.url) }))
  silenceId = await silence('Quiet')
  await fixture.fire(
    { labels: { alertname: 'Disk', instance: 'db-1', severity: 'critical' } },
    { labels: { alertname: 'Disk', instance: 'db-2', severity: 'critical' } },
    { labels: { alertname: 'Lag', team: 'db' }, annotations: { summary: '47 s behind' } },
    { labels: { alertname: 'Quiet' } },
  )
  await sink.waitFor(() => true)
})

afterAll(() => stack.disposeAsync())

async function silence(alertname: string): Promise<string> {
  const response = await fixture.router.post('/api/v2/silences', {
    matchers: [{ name: 'alertname', value: alertname, isRegex: false, isEqual: true }],
    startsAt: new Date().toISOString(),
    endsAt: new Date(Date.now() + 3_600_000).toISOString(),
    createdBy: 'ann',
    comment: 'new disks <b>arrive</b>',
  })
  return ((await response.json()) as { silenceID: string }).silenceID
}

const entries = (page: Page): Locator => page.getByRole('listitem').filter({ has: page.locator('time') })
const entry = (page: Page, text: string | RegExp): Locator => entries(page).filter({ hasText: text }).first()
const toggle = (page: Page, text: string) => entry(page, text).getByRole('button').first().click()
const hash = (page: Page): string => decodeURIComponent(new URL(page.url()).hash)

describe('the list', () => {
  test('says what has happened, newest first, with a heading for each day', async () => {
    await using opened = await fixture.open('/history')
    const { page } = opened
    await entry(page, 'ops (webhook) · first notification').getByText('2 alerts: db-1, db-2').waitFor()
    await entry(page, /Failed.*Lag.*broken · .*ECONNREFUSED/).waitFor()
    await entry(page, 'ann: new disks <b>arrive</b>').getByText('Quiet').waitFor()
    await page.getByRole('heading', { name: /^Today, / }).waitFor()
    expect(await entries(page).last().innerText()).toMatch(/The server started/)
    await toggle(page, 'ops · silenced by')
    await entry(page, 'ops was not notified: silenced by').getByRole('link', { name: 'new disks' }).click()
    await page.getByRole('heading', { name: 'new disks <b>arrive</b>' }).waitFor()
    expect(opened.complaints).toEqual([])
  })

  test('a label filters the list, and with Shift excludes its alerts', async () => {
    await using opened = await fixture.open('/history?show=alerts')
    const { page } = opened
    await toggle(page, 'db-1')
    await entry(page, 'db-1').getByRole('button', { name: 'alertname=Disk' }).click()
    await expect.poll(() => entries(page).count()).toBe(2)
    await toggle(page, 'db-1')
    await entry(page, 'db-1')
      .getByRole('button', { name: 'instance=db-1' })
      .click({ modifiers: ['Shift'] })
    await expect.poll(() => entries(page).count()).toBe(1)
    expect(hash(page)).toBe('#/history?filter={alertname="Disk",instance!="db-1"}&show=alerts')
    await page.goBack()
    await expect.poll(() => entries(page).count()).toBe(2)
  })

  test('an entry about several alerts shows them all', async () => {
    await using opened = await fixture.open('/history?show=notifications&receiver=ops')
    const { page } = opened
    await page.getByRole('button', { name: '2 alerts' }).click()
    await page.getByRole('button', { name: 'instance=db-2' }).waitFor()
    await page.getByRole('button', { name: '2 alerts' }).click()
    await page.getByRole('button', { name: 'instance=db-2' }).waitFor({ state: 'detached' })
  })

  test('an entry about a notification shows what was sent', async () => {
    await using opened = await fixture.open('/history?show=notifications&receiver=ops')
    const { page } = opened
    await entry(page, 'first notification').getByRole('button', { name: '2 alerts' }).click()
    const payload = page.getByRole('region', { name: 'What was sent' })
    await payload.getByText('"receiver": "ops"').waitFor()
    expect(await seriousFaults(page)).toEqual([])
    expect(opened.complaints).toEqual([])
  })

  test('a sent mail is shown as a mail', async () => {
    await using smtp = await smtpPeer()
    const email = `{ to: a@example.org, from: b@example.org, smarthost: '127.0.0.1:${smtp.port}', require_tls: false }`
    await using own = await pageFixture({
      configuration: `{ route: { receiver: a, group_wait: 0s }, receivers: [{ name: a, message_style: readable, email_configs: [${email}] }] }`,
    })
    await own.fire({ labels: { alertname: 'Disk', instance: '主机' } })
    await smtp.received()
    await using opened = await own.open('/history?show=notifications')
    await entry(opened.page, 'first notification').getByRole('button', { expanded: false }).last().click()
    await opened.page.frameLocator('iframe').getByRole('heading', { name: 'Disk on 主机' }).waitFor()
    expect(opened.complaints).toEqual([])
  })

  test('loads older entries while one scrolls, although the server finds none at first', async () => {
    await fixture.fire(
      ...Array.from({ length: 400 }, (_, index) => ({ labels: { alertname: 'Many', index: `i${index}` } })),
    )
    await using opened = await fixture.open('/alerts')
    const { page } = opened
    let requests = 0
    await page.route('**/api/tocsin/v1/history?*', async (route) => {
      requests++
      const cursor = new URL(route.request().url()).searchParams.get('cursor')
      // A search stops after a time limit and returns where it continues: here before the newest entry.
      if (cursor === null) await route.fulfill({ json: { entries: [], next: '9999999999999-1' } })
      else await route.continue()
    })
    await page.getByRole('navigation').getByRole('link', { name: 'History' }).click()
    await entry(page, 'Many').waitFor()
    expect(requests).toBeLessThan(5)
    const oldest = page.getByText(/^The configuration .* was loaded/)
    await expect
      .poll(async () => {
        await page.mouse.wheel(0, 5000)
        return oldest.count()
      })
      .toBe(1)
    expect(requests).toBeGreaterThan(4)
    expect(await page.getByText('Searching older entries').count()).toBe(0)
  })

  test('adds new entries at the top, and moves nothing further down', async () => {
    await fixture.fire(
      ...Array.from({ length: 150 }, (_, index) => ({ labels: { alertname: 'Filler', index: `${index}` } })),
    )
    await using opened = await fixture.open('/history?show=alerts')
    const { page } = opened
    await entry(page, 'Filler').waitFor()
    await fixture.fire({ labels: { alertname: 'First' } })
    await entry(page, 'First').waitFor()
    await page.mouse.wheel(0, 2000)
    await expect.poll(() => page.evaluate(() => window.scrollY)).toBeGreaterThan(1000)
    const requests: string[] = []
    page.on('request', (request) => requests.push(request.url()))
    const seen = await entries(page).nth(20).innerText()
    await fixture.fire({ labels: { alertname: 'Second' } })
    // The page has received the change when it has read the alerts again.
    await expect.poll(() => requests.some((url) => url.includes('/groups?'))).toBe(true)
    expect(await entries(page).nth(20).innerText()).toBe(seen)
    await page.evaluate(() => window.scrollTo(0, 0))
    await entry(page, 'Second').waitFor()
  })
})

test('the overview counts notifications and failures, and leads to them', async () => {
  await using opened = await fixture.open('/history')
  const { page } = opened
  await page.getByText(/^Last 24 hours: \d+ notifications?, \d+ failed attempts?$/).click()
  await page.getByRole('row', { name: /^broken webhook / }).waitFor()
  const disk = page.getByRole('row', { name: /^Disk/ })
  await disk.getByRole('link', { name: '1', exact: true }).click()
  await expect.poll(() => hash(page)).toMatch(/^#\/history\?filter={alertname="Disk"}&show=notifications&from=/)
  await expect.poll(() => entries(page).count()).toBe(1)
  expect(opened.complaints).toEqual([])
})

describe('the search', () => {
  test('its conditions are in the URL', async () => {
    await using opened = await fixture.open('/history')
    const { page } = opened
    await entries(page).first().waitFor()
    await page.getByText('Failures', { exact: true }).click()
    await expect.poll(() => entries(page).count()).toBe(1)
    await page.getByLabel('Receiver', { exact: true }).selectOption('broken')
    await page.getByLabel('Time', { exact: true }).selectOption('hour')
    await page.keyboard.press('Escape')
    await page.getByLabel('Time', { exact: true }).blur()
    await page.keyboard.press('/')
    await page.keyboard.type('econnref', { delay: 15 })
    await page.keyboard.press('Enter')
    await expect.poll(() => hash(page)).toBe('#/history?search=econnref&show=failures&receiver=broken&range=hour')
    await page.reload()
    await entry(page, 'ECONNREFUSED').waitFor()
    await page.getByLabel('Time', { exact: true }).selectOption('exact')
    await page.getByLabel('To', { exact: true }).fill('2020-01-01T00:00')
    await page.getByRole('button', { name: 'Search all time' }).click()
    await entry(page, 'ECONNREFUSED').waitFor()
  })

  test('that finds nothing says which condition to remove', async () => {
    await using opened = await fixture.open('/history?filter={alertname="Disk"}&search=nonsense&receiver=ops')
    const { page } = opened
    await page.getByRole('button', { name: 'Search without “nonsense”' }).waitFor()
    expect(await page.getByRole('button', { name: /^Search without alertname/ }).count()).toBe(0)
    await page.getByRole('button', { name: 'Search without “nonsense”' }).click()
    await entry(page, 'Disk').waitFor()
    expect(await page.getByText('“nonsense”').count()).toBe(0)
  })

  test('explains a failure, and how to turn the history on', async () => {
    await using opened = await fixture.open('/status')
    const { page } = opened
    let status = 404
    await page.route('**/api/tocsin/v1/history?*', (route) => route.fulfill({ status, json: 'too slow' }))
    await page.getByRole('navigation').getByRole('link', { name: 'History' }).click()
    await page.getByText('--history.retention=40d').waitFor()
    status = 400
    await page.getByRole('radiogroup').getByText('Alerts', { exact: true }).click()
    await page.getByRole('alert').getByText('too slow').waitFor()
  })
})

test('a group, an alert, a silence and a receiver lead to their history', async () => {
  await using opened = await fixture.open('/alerts?filter={alertname="Lag"}')
  const { page } = opened
  await page.getByText('47 s behind').click()
  await page.getByText('Timeline and routes').click()
  await page.getByTitle('History of this group').click()
  await entries(page).first().waitFor()
  expect(await entries(page).filter({ hasText: 'was opened' }).count()).toBe(0)
  await page.getByLabel('Also show groups').click()
  await entry(page, 'A group for broken was opened').waitFor()
  expect(await entries(page).filter({ hasText: 'of ops' }).count()).toBe(0)
  await page.goBack()
  await page.goBack()
  await page.getByText('Timeline and routes').click()
  await page.getByText('Routing path').click()
  await page.getByText('team="db" → broken: assigned').waitFor()
  await page.getByRole('link', { name: 'Full history of this alert' }).click()
  await page.getByText('Only the alert Lag').waitFor()
  expect(await entries(page).filter({ hasNotText: 'Lag' }).count()).toBe(0)
  await page.goto(`${fixture.router.url}/#/silences/${silenceId}`)
  await page.getByRole('main').getByRole('link', { name: 'History', exact: true }).click()
  await entry(page, 'ops · silenced by').getByText('Quiet').waitFor()
  await page.goBack()
  await page.getByRole('region', { name: 'Suppressed notifications' }).getByRole('link', { name: 'Quiet' }).waitFor()
  await page.getByRole('heading', { name: /^Suppressed notifications \d+ alerts?$/ }).waitFor()
  await page.goto(`${fixture.router.url}/#/status`)
  await page.getByRole('link', { name: 'History of broken' }).first().click()
  await entry(page, 'ECONNREFUSED').waitFor()
  expect(await entries(page).filter({ hasText: 'of ops' }).count()).toBe(0)
})

describe('accessibility', () => {
  test('the keyboard moves from entry to entry, and to their labels', async () => {
    await using opened = await fixture.open('/history?show=alerts&filter={alertname="Disk"}')
    const { page } = opened
    await entries(page).nth(1).waitFor()
    const focused = (): Promise<string | undefined> => page.evaluate(() => document.activeElement?.textContent ?? '')
    const [first, second] = await entries(page).allTextContents()
    await page.keyboard.press('j')
    await expect.poll(focused).toBe(first)
    await page.keyboard.press('j')
    await expect.poll(focused).toBe(second)
    await page.keyboard.press('k')
    await expect.poll(focused).toBe(first)
    await page.keyboard.press('Enter')
    await page.keyboard.press('Tab')
    expect(await focused()).toBe('alertname Disk')
  })

  test.each(['light', 'dark'] as const)('axe reports nothing serious on a phone: %s', async (colorScheme) => {
    const viewport = { width: 360, height: 740 }
    await using opened = await fixture.open('/history?receiver=ops', { colorScheme, viewport })
    const { page } = opened
    await page
      .getByRole('button', { name: /\d alerts/ })
      .first()
      .click()
    expect(await seriousFaults(page)).toEqual([])
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(viewport.width)
  })
})
