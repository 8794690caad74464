/// <reference lib="dom" />
// The Status page in Chromium: failing receivers, a rejected configuration, and the state of the server.
// @module-tag browser

import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Browser } from 'playwright-core'
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import { accessibilityFaults, type OpenPage, openPage, seriousFaults } from '../support/page-fixture.ts'
import { type AlertRouter, dataDirectory, startRouter } from '../support/processes/alert-router.ts'
import { openBrowser } from '../support/processes/browser.ts'
import { freePort } from '../support/processes/free-port.ts'
import { type ScratchDirectory, scratchDirectory } from '../support/scratch-directory.ts'
import { recordingServer } from '../support/servers/recording-server.ts'
import { openWebhookSink, type WebhookSink } from '../support/servers/webhook-sink.ts'

const configuration = (url: string): string => `
global: { http_config: { basic_auth: { username: u, password: hunter2 } } }
route:
  receiver: works
  group_by: [alertname]
  group_wait: 0s
  routes: [{ receiver: broken, matchers: [team="db"] }]
receivers:
  - { name: works, webhook_configs: [{ url: '${url}hook' }] }
  # Nothing listens there.
  - { name: broken, webhook_configs: [{ url: 'http://127.0.0.1:1/<script>alert(1)</script>' }] }
  - { name: none }
`

let stack: AsyncDisposableStack
let scratch: ScratchDirectory
let sink: WebhookSink
let router: AlertRouter
let browser: Browser

beforeAll(async () => {
  stack = new AsyncDisposableStack()
  scratch = stack.use(await scratchDirectory())
  sink = stack.use(await openWebhookSink())
  const configFile = await scratch.write('alertmanager.yml', configuration(sink.url))
  // What was there before is no database: it is quarantined.
  const data = dataDirectory('tocsin', scratch.path)
  await mkdir(data)
  await writeFile(join(data, 'alerts.db'), 'garbage')
  router = stack.use(await startRouter('tocsin', { configFile, directory: scratch.path }))
  browser = await openBrowser()
  stack.defer(() => browser.close())
  const startsAt = new Date().toISOString()
  await router.post('/api/v2/alerts', [
    { labels: { alertname: 'Fine' }, startsAt },
    { labels: { alertname: 'Lost', team: 'db' }, startsAt },
  ])
  await sink.waitFor(() => true)
})

beforeEach(async () => {
  await scratch.write('alertmanager.yml', configuration(sink.url))
  await router.post('/-/reload')
})

afterAll(() => stack.disposeAsync())

const open = (options = {}): Promise<OpenPage> => openPage(browser, `${router.url}/#/status`, options)

describe('the page', () => {
  test('lists the last result of each receiver, failing ones first', async () => {
    await using opened = await open()
    const { page } = opened
    const rows = page.locator('tbody tr')
    await rows.filter({ hasText: 'failing' }).waitFor()
    const texts = (await rows.allInnerTexts()).map((text) => text.replace(/\s+/g, ' '))
    expect(texts).toEqual([
      expect.stringMatching(/^broken webhook failing · nothing delivered yet Test History$/),
      expect.stringMatching(/^works webhook sent \d+ s ago Test History$/),
      expect.stringMatching(/^none notifies no one/),
    ])
    const card = page.locator('section', { has: page.getByRole('heading', { name: /^broken is failing.*retrying$/ }) })
    expect(await card.innerText()).toContain('ECONNREFUSED')
    expect(await page.getByText('ECONNREFUSED').count()).toBe(1)
    expect(await page.getByRole('heading').nth(1).innerText()).toBe('Damaged data was quarantined')
    expect(opened.complaints).toEqual([])
  })

  test('shows version, uptime, cluster and storage, and reports a quarantined file', async () => {
    await using opened = await open()
    const { page } = opened
    await page.getByText(/^Tocsin \d+\.\d+\.\d+ · compatible with Alertmanager 0\.35\.1 · node/).waitFor()
    await page.getByText(/s · since \d{4}-\d\d-\d\d/).waitFor()
    await page.getByText('disabled', { exact: true }).waitFor()
    await page.getByText('writable').waitFor()
    await page.getByRole('heading', { name: 'Damaged data was quarantined' }).waitFor()
  })

  test('shows the configuration with highlighted syntax and without secrets', async () => {
    await using opened = await open()
    const { page } = opened
    await page.getByText('Configuration file').click()
    const config = page.getByRole('region', { name: 'Configuration' }).locator('pre')
    await config.getByText('group_wait').first().waitFor()
    const text = await config.innerText()
    expect(text).toContain('password: <secret>')
    expect(text).not.toContain('hunter2')
    expect(text.trim()).toBe(
      ((await router.get('/api/v2/status')) as { config: { original: string } }).config.original.trim(),
    )
    expect(await config.locator('[class*=secret]').count()).toBeGreaterThan(0)
    expect(await config.locator('script').count()).toBe(0)
    expect(opened.complaints).toEqual([])
  })

  test('reports a rejected configuration until a valid one is loaded', async () => {
    await using opened = await open()
    const { page } = opened
    await page.getByText('Server', { exact: true }).waitFor()
    await scratch.write(
      'alertmanager.yml',
      'route: { receiver: none }\nreceivers:\n  - name: <img src=x onerror=alert(1)>\n    webhook_confgis: []\n',
    )
    expect((await router.post('/-/reload')).status).toBe(500)
    await page.getByRole('heading', { name: /Configuration rejected at \d\d:\d\d/ }).waitFor()
    const report = await page.locator('section', { hasText: 'Configuration rejected' }).locator('pre').innerText()
    expect(report).toMatch(/alertmanager\.yml:4:\d+: .*webhook_confgis/)
    // Lines of the file may contain secrets, so only `tocsin check-config` quotes them.
    expect(report).not.toContain('[]')
    await page.getByText('The previous configuration is still in effect.').waitFor()
    expect(await seriousFaults(page)).toEqual([])
    await scratch.write('alertmanager.yml', configuration(sink.url))
    await router.post('/-/reload')
    await page.getByRole('heading', { name: /rejected/ }).waitFor({ state: 'detached' })
    expect(opened.complaints).toEqual([])
  })
})

test('a failure is told once above its dead letters, which outlast a recovery and a removal', async () => {
  let status = 401
  const service = await recordingServer(({ body }, response) =>
    body.includes('Malformed')
      ? response.writeHead(400).end('bad field')
      : response.writeHead(status).end('token expired'),
  )
  onTestFinished(() => service.close())
  const withReceiver = (name: string) => `
route: { receiver: ${name}, group_by: [alertname, instance], group_wait: 0s }
receivers: [{ name: ${name}, webhook_configs: [{ url: '${service.url}' }] }]`
  await using own = await scratchDirectory()
  await using server = await startRouter('tocsin', {
    configFile: await own.write('a.yml', withReceiver('tickets')),
    directory: own.path,
  })
  await using opened = await openPage(browser, `${server.url}/#/status`)
  const { page } = opened
  const fire = (alertname: string, ...hosts: string[]) =>
    server.post(
      '/api/v2/alerts',
      hosts.map((instance) => ({ labels: { alertname, instance, severity: 'warning' } })),
    )
  const heading = (name: RegExp) => page.getByRole('heading', { name }).waitFor()

  await fire('<b>DiskFull</b>', 'db-1', 'db-2', 'db-3', 'db-4', 'db-5')
  await heading(/^tickets is failing.*5 dead letters$/)
  expect(await page.getByText('token expired').count()).toBe(1)
  expect(await page.getByRole('button', { name: 'Send again' }).count()).toBe(5)
  const letter = page.locator('details', { hasText: 'db-3' })
  expect(await letter.innerText()).toMatch(/^<b>DiskFull<\/b>\s+db-3 warning$/)
  await letter.locator('summary').press('Enter')
  expect(await letter.innerText()).toContain('severity=warning')
  expect(await accessibilityFaults(page)).toEqual([])

  await fire('Malformed', 'db-1')
  await heading(/6 dead letters$/)
  await page.getByRole('button', { name: 'Show 1 more' }).click()
  await expect
    .poll(() => page.locator('[data-severity] pre').allInnerTexts())
    .toEqual([expect.stringContaining('bad field'), expect.stringContaining('token expired')])

  status = 200
  await fire('Fine', 'db-1')
  await heading(/^tickets works again, but has dead letters/)
  const row = page.getByRole('row', { name: /tickets/ })
  await row.getByText(/^failed/).click()
  expect(await row.innerText()).toContain('bad field')

  await own.write('a.yml', withReceiver('renamed'))
  await server.post('/-/reload')
  await heading(/^tickets has dead letters from a removed integration/)
  expect(await page.getByRole('button', { name: 'Test tickets' }).count()).toBe(0)
  const removed = page.locator('section', { hasText: 'from a removed integration' })
  expect(await removed.getByRole('button', { name: 'Send again' }).count()).toBe(0)
  expect(await removed.getByRole('button', { name: 'Discard' }).count()).toBe(6)
  expect(opened.complaints).toEqual([])
})

test('a successful test removes the card of a failure, and its result stays open', async () => {
  const service = await recordingServer(({ body }, response) =>
    body.includes('TocsinTest') ? response.end() : response.writeHead(429, { 'retry-after': '600' }).end(),
  )
  onTestFinished(() => service.close())
  await using own = await scratchDirectory()
  const text = `route: { receiver: chat, group_wait: 0s }
receivers: [{ name: chat, webhook_configs: [{ url: '${service.url}' }] }]`
  await using server = await startRouter('tocsin', {
    configFile: await own.write('a.yml', text),
    directory: own.path,
    flags: ['--receiver-test.allow=127.0.0.1'],
  })
  await server.post('/api/v2/alerts', [{ labels: { alertname: 'DiskFull' } }])
  await using opened = await openPage(browser, `${server.url}/#/status`)
  const { page } = opened
  const card = page.locator('section', { hasText: 'chat is failing' })
  await card.getByRole('button', { name: 'Test chat' }).click()
  await page.getByRole('button', { name: 'Send test' }).click()
  await page.getByText('test succeeded').waitFor()
  expect(await card.count()).toBe(0)
  await page.getByRole('dialog').getByText('accepted in').first().waitFor()
  // The alert has still not arrived, but the receiver is no longer at fault.
  await page.goto(`${server.url}/#/alerts`)
  await expect.poll(() => page.getByTitle(/^webhook: /).allInnerTexts()).toEqual(['not delivered to chat'])
})

test('each state of a receiver has its dot, its text, and a card only if it has a problem', async () => {
  await using opened = await open()
  const { page } = opened
  const ago = (minutes: number) => ({ at: new Date(Date.now() - (minutes + 0.1) * 60_000).toISOString(), groupKey: '' })
  const earlier = ago(20)
  const later = ago(10)
  const results = {
    down: { lastFailed: { ...later, error: 'x' } },
    refused: { lastFailed: { ...earlier, error: 'x' }, lastSentByOther: later },
    partial: { lastFailed: { ...later, error: 'x', isPartial: true }, lastSent: later },
    recovered: { lastFailed: { ...earlier, error: 'x' }, lastSent: later },
    idle: { lastSent: earlier, lastSentByOther: later },
  }
  const json = Object.entries(results).map(([name, own]) => ({
    name,
    integrations: [{ name: 'email', index: 0, ...own }],
  }))
  await page.route(/\/tocsin\/v1\/receivers$/, (route) => route.fulfill({ json }))
  await page.reload()
  const rows = page.locator('tbody tr')
  await rows.filter({ hasText: 'idle' }).waitFor()
  expect((await rows.allInnerTexts()).map((text) => text.replace(/\s+/g, ' ').replace(/ Test History$/, ''))).toEqual([
    'down email failing · nothing delivered yet',
    'refused email failed on this replica · sent 10 m ago by another replica',
    'partial email only partly sent · sent 10 m ago',
    'recovered email sent 10 m ago failed 20 m ago',
    'idle email sent 10 m ago by another replica',
  ])
  const dots = await rows
    .locator('th')
    .evaluateAll((cells) => cells.map((cell) => getComputedStyle(cell, '::before').backgroundColor))
  const colorOf = (token: string) =>
    page.evaluate((token) => {
      const probe = document.body.appendChild(document.createElement('i'))
      probe.style.color = `var(--${token})`
      return getComputedStyle(probe).color
    }, token)
  expect(dots).toEqual(await Promise.all(['critical', 'warning', 'critical', 'good-text', 'good-text'].map(colorOf)))
  const cards = page.locator('section', {
    has: page.getByRole('link', { name: /^History of/ }),
    hasNot: page.getByRole('table'),
  })
  expect(
    await cards.evaluateAll((all) =>
      all.map((card) => `${card.dataset.severity} ${card.querySelector('h2')?.firstChild?.textContent}`),
    ),
  ).toEqual([
    'critical down is failing',
    'warning refused failed on this replica, but another one has delivered since',
    'warning partial was only partly notified',
  ])
  expect(await page.getByText(/Failed deliveries|dead letter/).count()).toBe(0)
})

describe('a dead letter', () => {
  /** Opens the Status page of a server whose receiver accepts the first `accepted` notifications, and no later one. */
  async function refusing(opened: AsyncDisposableStack, accepted: number, options = {}) {
    const service = await recordingServer((_, response) => response.writeHead(accepted-- > 0 ? 200 : 400).end())
    opened.defer(() => service.close())
    const own = opened.use(await scratchDirectory())
    const configFile = await own.write(
      'a.yml',
      `
route: { receiver: tickets, group_wait: 0s, group_interval: 1s }
receivers: [{ name: tickets, webhook_configs: [{ url: '${service.url}' }] }]`,
    )
    const server = opened.use(await startRouter('tocsin', { configFile, directory: own.path }))
    const { page } = opened.use(await openPage(browser, `${server.url}/#/status`, options))
    const post = (count: number, times = {}) =>
      server.post(
        '/api/v2/alerts',
        Array.from({ length: count }, (_, n) => ({
          labels: { alertname: 'JobFailed', instance: `db-${n}` },
          ...times,
        })),
      )
    return { page, post, service, row: page.locator('details', { hasText: 'JobFailed' }) }
  }

  test.each([
    [2, /^JobFailed\s+2 alerts: db-0, db-1\s+resolved$/],
    [12, /^JobFailed\s+First 5 of 12 alerts: db-0, [^·]* more\s*$/],
  ])('with %i resolved alerts says only what is true of all', async (count, text) => {
    await using opened = new AsyncDisposableStack()
    const { post, service, row } = await refusing(opened, 1)
    await post(count)
    await expect.poll(() => service.requests).toHaveLength(1)
    await post(count, { endsAt: new Date().toISOString() })
    await expect.poll(() => row.innerText()).toMatch(text)
  })

  test('has buttons for a thumb on a narrow phone, and does not say "firing"', async () => {
    await using opened = new AsyncDisposableStack()
    const { page, post, row } = await refusing(opened, 0, {
      viewport: { width: 320, height: 640 },
      hasTouch: true,
      isMobile: true,
    })
    await post(2)
    await row.locator('summary').click()
    expect(await row.innerText()).not.toMatch(/firing|resolved/)
    const [resend, discard] = await page
      .getByRole('button', { name: /^(Send again|Discard)$/ })
      .evaluateAll((buttons) => buttons.map((button) => button.getBoundingClientRect().toJSON()))
    expect([resend.height, discard.height, discard.top]).toEqual([40, 40, resend.top])
    expect(discard.left - resend.right).toBeGreaterThanOrEqual(8)
    // In every row, Discard is at the end, also if the buttons are below a longer text.
    await page.getByText(/^failed .* ago$/).evaluate((text) => text.append(' and long before'))
    const wrapped = await page.getByRole('button', { name: 'Discard' }).boundingBox()
    expect(wrapped?.x).toBeCloseTo(discard.left)
    expect(discard.right).toBeLessThanOrEqual(320)
  })
})

test('a cluster port that goes around the logins causes a warning', async () => {
  await using own = await scratchDirectory()
  const trustedProxy = { addresses: ['127.0.0.1'], user_header: 'X-User' }
  const web = { tocsin: { trusted_proxy: trustedProxy, role_bindings: [{ role: 'viewer', all_users: true }] } }
  const webFile = await own.write('web.yml', JSON.stringify({ ...web, basic_auth_excluded_paths: ['/-/ready'] }))
  await using secured = await startRouter('tocsin', {
    configFile: await own.write('alertmanager.yml', configuration(sink.url)),
    directory: own.path,
    flags: [`--web.config.file=${webFile}`, `--cluster.listen-address=127.0.0.1:${await freePort()}`],
  })
  await using opened = await openPage(browser, `${secured.url}/#/status`, { extraHTTPHeaders: { 'X-User': 'ada' } })
  await opened.page.getByRole('heading', { name: 'The cluster port has no authentication' }).waitFor()
  expect(await seriousFaults(opened.page)).toEqual([])
})

test('a cluster port that may keep the replicas of an Alertmanager out names the missing flag', async () => {
  await using opened = await open()
  const { page } = opened
  const missingClusterFlag = '--cluster.listen-address=0.0.0.0:9094'
  const operation = await (await fetch(`${router.url}/api/tocsin/v1/operation`)).json()
  await page.route('**/v1/operation', (route) => route.fulfill({ json: { ...operation, missingClusterFlag } }))
  await page.reload()
  await page.getByRole('heading', { name: 'Replicas may be unable to join' }).waitFor()
  await page.getByText(missingClusterFlag).waitFor()
})

test('axe reports nothing serious on a phone', async () => {
  const viewport = { width: 360, height: 740 }
  await using opened = await open({ viewport })
  const { page } = opened
  await page.locator('tbody tr').first().waitFor()
  await page.getByText('Configuration file').click()
  await page.getByRole('region', { name: 'Configuration' }).locator('pre').getByText('group_wait').first().waitFor()
  expect(await seriousFaults(page)).toEqual([])
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(viewport.width)
})

test.each([
  ['127.0.0.1', 0],
  ['tocsin-0', 1],
])('a default external URL with the host %s causes %i warnings', async (host, count) => {
  const operation = (await router.get('/api/tocsin/v1/operation')) as object
  await using page = await browser.newPage()
  // A test cannot choose the name of the machine.
  const json = { ...operation, defaultExternalURL: router.url.replace('127.0.0.1', host) }
  await page.route('**/v1/operation', (route) => route.fulfill({ json }))
  await page.goto(`${router.url}/#/status`)
  await page.getByText('Damaged data was quarantined').waitFor()
  expect(await page.getByText('Links in notifications may not work').count()).toBe(count)
})
