/// <reference lib="dom" />
// The Simulation page in Chromium: the editor, and the difference to the history of a real server.
// @module-tag browser

import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { type PageFixture, pageFixture, seriousFaults } from '../support/page-fixture.ts'
import { untilRecorded } from '../support/processes/until-recorded.ts'
import { openWebhookSink, type WebhookSink } from '../support/servers/webhook-sink.ts'

const resources = new AsyncDisposableStack()
let sink: WebhookSink
let fixture: PageFixture

const dropping = (team: string) => `route:
  receiver: on-call
  group_by: [alertname]
  group_wait: 0s
  routes:
    - matchers: [team="${team}"]
      receiver: none
receivers:
  - name: none
  - name: on-call
    webhook_configs:
      - url: ${sink.url}/hidden
`

beforeAll(async () => {
  sink = resources.use(await openWebhookSink())
  fixture = resources.use(await pageFixture({ configuration: dropping('web') }))
  const teams = { DiskFull: 'db', '<b>Lag</b>': 'db', SlowPages: 'web', HighLoad: 'ops' }
  await fixture.fire(...Object.entries(teams).map(([alertname, team]) => ({ labels: { alertname, team } })))
  await untilRecorded(fixture.router, 3)
})

afterAll(() => resources.disposeAsync())

const editorOf = (page: Page) => page.getByRole('textbox', { name: 'Configuration' })
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })

async function upload(page: Page, text: string): Promise<void> {
  const before = await editorOf(page).innerText()
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button(page, 'Open a file…').click()])
  await chooser.setFiles({ name: 'new.yml', mimeType: 'application/yaml', buffer: Buffer.from(text) })
  await expect.poll(() => editorOf(page).innerText()).not.toBe(before)
}

test('the editor is only loaded with its page, and starts with the configuration in force', async () => {
  await using opened = await fixture.open('/routes')
  const { page } = opened
  const hasEditorCode = () =>
    page.evaluate(async () => {
      const scripts = performance.getEntriesByType('resource').filter(({ name }) => name.endsWith('.js'))
      const texts = await Promise.all(scripts.map(async ({ name }) => (await fetch(name)).text()))
      return texts.some((text) => text.includes('cm-scroller'))
    })
  const link = page.getByRole('link', { name: 'Try a configuration' })
  await link.waitFor()
  expect(await hasEditorCode()).toBe(false)
  await link.click()
  expect(await editorOf(page).innerText()).toContain('url: <secret>')
  expect(await hasEditorCode()).toBe(true)
  await button(page, 'Simulate').click()
  await page.getByText('No difference.').waitFor()
  const columns = () => page.getByRole('table', { name: 'By receiver' }).getByRole('columnheader').allInnerTexts()
  expect((await columns()).slice(1, 3)).toEqual(['Running', 'Edited'])
  await page.getByText('Failures, fallbacks, overrides and Escalate now are not replayed.').waitFor()
  await page.getByLabel('Compare with').selectOption('What was sent')
  expect(await columns()).toContain('Running')
  const [request] = await Promise.all([page.waitForRequest(/simulation\?/), button(page, 'Simulate').click()])
  expect(request.url()).toContain('compare_with=sent')
  await expect.poll(async () => (await columns()).slice(1, 3)).toEqual(['Sent', 'Simulated'])
  expect(await page.getByText('are not replayed').count()).toBe(0)
  expect(opened.complaints).toEqual([])
})

test('the editor completes keys, marks errors where they are, and asks before its text is lost', async () => {
  await using opened = await fixture.open('/simulation')
  const { page } = opened
  await editorOf(page).getByText('group_wait').click()
  await page.keyboard.press('End')
  await page.keyboard.type('\nrepe')
  await page.getByRole('option', { name: 'repeat_interval' }).click()
  await page.keyboard.type('soon')
  await expect.poll(() => page.locator('.cm-lintRange-error').allInnerTexts()).toEqual(['soon'])
  expect(await button(page, 'Simulate').isDisabled()).toBe(true)
  expect(await seriousFaults(page)).toEqual([])
  await button(page, 'Error in line 5').click()
  await page.keyboard.type('7h')
  await expect.poll(() => page.getByRole('list', { name: 'Routes' }).innerText()).toMatch(/7\s?h/)
  await Promise.all([page.waitForEvent('dialog'), page.getByRole('link', { name: 'Status' }).click()])
  expect(await editorOf(page).innerText()).toContain('repeat_interval: 7h')
  expect(opened.complaints).toEqual([expect.stringContaining('discard your edits to the configuration?')])
})

test.each([
  ['light', 1280],
  ['dark', 360],
] as const)('an uploaded file shows its difference, and nothing is sent: %s, %i px', async (colorScheme, width) => {
  await using opened = await fixture.open('/simulation', { colorScheme, viewport: { width, height: 800 } })
  const { page } = opened
  await upload(page, dropping('db'))
  await button(page, 'Simulate').click()
  await page.getByText('33 % fewer notifications: 2 instead of 3.').waitFor()
  const card = (name: string) => page.locator('section', { has: page.getByRole('heading', { name }) })
  const rows = async (name: string) =>
    (await card(name).locator('div:has(> details)').allInnerTexts()).map((text) => text.replace(/\s+/g, ' ')).sort()
  expect(await rows('2 alerts would have reached no receiver')).toEqual([
    '<b>Lag</b> team=db on-call → no one',
    'DiskFull team=db on-call → no one',
  ])
  expect(await rows('1 more alert would have been sent')).toEqual(['SlowPages team=web → on-call'])
  expect(await page.getByRole('row', { name: 'on-call' }).getByRole('cell').allInnerTexts()).toEqual([
    '3',
    '2',
    '2',
    '1',
    '0',
  ])
  expect(await seriousFaults(page)).toEqual([])
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(width)
  expect(sink.arrivals).toHaveLength(3)
  expect(opened.complaints).toEqual([])
})

test('the result begins with the alerts that no route would take', async () => {
  await using opened = await fixture.open('/simulation')
  const { page } = opened
  await upload(page, dropping('ops').replace('receiver: on-call', 'receiver: none'))
  await button(page, 'Simulate').click()
  const lost = page.getByRole('heading', { name: '2 alerts would have had no route' })
  await lost.waitFor()
  expect(await page.getByRole('main').innerText()).toMatch(/had no route.*DiskFull team=db.*fewer notifications/s)
})

test('a count of the first hundred alerts is not shown as their total', async () => {
  await using opened = await fixture.open('/simulation')
  const { page } = opened
  const at = new Date().toISOString()
  const none = { count: 0, alerts: [] }
  const alerts = Array.from({ length: 100 }, (_, index) => ({
    labels: { alertname: 'Down', instance: `db-${index}` },
    at,
    receivers: ['on-call'],
  }))
  const result = {
    from: at,
    to: at,
    events: 250,
    total: { sent: 1, simulated: 0, removed: 1, added: 0, moved: 0 },
    noLongerNotified: { count: 250, alerts },
    newlyNotified: none,
    rerouted: none,
    receivers: [],
    hours: [],
    escalations: [],
    failures: [],
    caveats: ['overrides'],
  }
  await page.route(/\/v1\/simulation\?/, (route) =>
    route.fulfill({ contentType: 'application/jsonl', body: `${JSON.stringify({ result })}\n` }),
  )
  await button(page, 'Simulate').click()
  await page
    .getByRole('heading', { name: '250 alerts would have reached no receiver Only the first 100 are listed.' })
    .waitFor()
  await page.getByText('at least 100 alerts: db-0, db-1, db-2').waitFor()
  await page.getByText('Overrides are not replayed').waitFor()
})

test.each([
  ['flood', 'stopped early, because the configuration causes a flood'],
  ['timeout', 'stopped early, because it took too long'],
  ['running floods', 'the running configuration causes a flood'],
])('a simulation that has stopped with %s says so, and lists the changed receivers first', async (stopped, text) => {
  await using opened = await fixture.open('/simulation')
  const { page } = opened
  const counts = { sent: 1, simulated: 1, removed: 0, added: 0, moved: 0 }
  const receivers = [
    { ...counts, receiver: 'same' },
    { ...counts, receiver: 'later', moved: 1 },
  ]
  await page.route(/\/v1\/simulation\?/, async (route) => {
    expect(route.request().url()).toContain('compare_with=running')
    const { result } = JSON.parse((await (await route.fetch()).text()).trim().split('\n').at(-1) ?? '')
    await route.fulfill({
      contentType: 'application/jsonl',
      body: `${JSON.stringify({ result: { ...result, stopped, receivers } })}\n`,
    })
  })
  await button(page, 'Simulate').click()
  await page.getByText(text).waitFor()
  const names = () => page.getByRole('table', { name: 'By receiver' }).getByRole('rowheader').allInnerTexts()
  expect(await names()).toEqual(['later'])
  await button(page, 'Show 1 more').click()
  expect(await names()).toEqual(['later', 'same'])
})

test('a long simulation shows its progress, and can be cancelled', async () => {
  await using opened = await fixture.open('/simulation')
  const { page } = opened
  await upload(
    page,
    dropping('db')
      .replace('group_by: [alertname]', 'group_interval: 1ms')
      .replace('hidden', '{{ range 99999999 }}{{ end }}'),
  )
  await button(page, 'Simulate').click()
  await page.getByRole('progressbar', { name: 'Simulating…' }).waitFor()
  await button(page, 'Cancel').click()
  await upload(page, dropping('web'))
  await button(page, 'Simulate').click()
  await page.getByText('No difference.').waitFor()
})

test('the tab Messages follows the typing, and a mail loads nothing', async () => {
  await using opened = await fixture.open('/simulation')
  const { page } = opened
  const html = `{{ template "tocsin.mail" . }}<img src="${sink.url}/tracker"><script>document.body.remove()</script>`
  await editorOf(page).waitFor()
  await upload(
    page,
    `route: { receiver: team }
receivers:
  - name: team
    message_style: readable
    email_configs: [{ to: a@example.org, from: b@example.org, smarthost: 'mail.example.org:25', html: '${html}' }]
    slack_configs:
      - api_url: https://slack.example/key
        footer: '{{ .CommonLabels.owner }}'
        title: Hello`,
  )
  const loaded: string[] = []
  page.on('response', (response) => loaded.push(response.url()))
  await page.getByRole('tab', { name: 'Messages' }).click()
  const chat = page.getByRole('article', { name: 'slack' })
  await chat.getByText('NEW <b>Lag</b>').first().waitFor()
  await page.getByText("none of this receiver's alerts have: .CommonLabels.owner").waitFor()
  const state = page.frameLocator('iframe').getByText('4 new', { exact: true })
  expect(await state.evaluate((element) => getComputedStyle(element).color)).toBe('rgb(255, 255, 255)')
  await editorOf(page).press('Control+End')
  await page.keyboard.insertText(' again')
  await chat.getByText('Hello again').first().waitFor()
  expect(loaded.filter((url) => url.includes('tracker'))).toEqual([])
})

test('a receiver with another setting is named, although the notifications are the same', async () => {
  await using opened = await fixture.open('/simulation')
  const { page } = opened
  await editorOf(page).waitFor()
  await upload(page, `${dropping('web')}        max_alerts: 50`)
  await button(page, 'Simulate').click()
  await page.getByText('Receivers whose settings differ from the running configuration: on-call').waitFor()
  expect(await page.getByText('No difference.').count()).toBe(0)
})

test('the tab Messages shows no earlier message for another receiver, or after an error', async () => {
  await using opened = await fixture.open('/simulation')
  const { page } = opened
  await editorOf(page).waitFor()
  await upload(page, `${dropping('web')}  - { name: chat, slack_configs: [{ api_url: 'https://slack.example' }] }`)
  await page.getByRole('tab', { name: 'Messages' }).click()
  await page.getByRole('article', { name: 'webhook' }).waitFor()
  const held = Promise.withResolvers<void>()
  await page.route(/receiver=chat/, (route) => held.promise.then(() => route.continue()))
  await page.getByRole('combobox', { name: 'Receiver' }).selectOption('chat')
  expect(await page.getByRole('article').count()).toBe(0)
  held.resolve()
  await page.getByRole('article', { name: 'slack' }).waitFor()
  await editorOf(page).press('Control+End')
  await page.keyboard.insertText(' oops')
  await page.getByRole('tabpanel').getByRole('alert').waitFor()
  expect(await page.getByRole('article').count()).toBe(0)
})
