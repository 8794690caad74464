/// <reference lib="dom" />
// The Alerts page in Chromium, against the built server. Each test is one thing that a person does.
// @module-tag browser

import type { Locator, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import {
  chooseInView,
  groupTitles,
  openPage,
  type PageFixture,
  pageFixture,
  seriousFaults,
} from '../support/page-fixture.ts'
import { startRouterProcess } from '../support/processes/alert-router.ts'
import { freePort } from '../support/processes/free-port.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'

const configuration = `
route:
  receiver: ops
  group_by: [alertname, cluster]
  group_wait: 0s
  group_interval: 1h
  routes:
    - { matchers: [team="db"], receiver: db }
    - { matchers: [team="web"], receiver: web, mute_time_intervals: [always] }
inhibit_rules:
  - { source_matchers: [alertname="ClusterDown"], target_matchers: [severity="warning"], equal: [cluster] }
time_intervals:
  - { name: always, time_intervals: [{}] }
receivers:
  - name: ops
  - name: db
    webhook_configs: [{ url: 'http://127.0.0.1:1/' }]
  - name: web
`

const diskFull = { alertname: 'DiskFull', cluster: 'eu', team: 'db', severity: 'critical' }
const hostile = [
  '<img src=x onerror=alert(1)>',
  '"><script>alert(2)</script>',
  '<svg/onload=alert(3)>',
  "';alert(4)//",
  'javascript:alert(5)',
  '{{constructor.constructor("alert(6)")()}}',
  '\u202e\u0000</style><iframe srcdoc="<script>alert(7)</script>">',
  '<a href="javascript:alert(8)">x</a> https://good.example/"onmouseover=alert(9)',
]

let fixture: PageFixture

beforeAll(async () => {
  fixture = await pageFixture({ configuration })
  await fixture.fire(
    { labels: { ...diskFull, instance: 'db-7' }, annotations: { summary: '92 % full' }, age: 14 },
    {
      labels: { ...diskFull, instance: 'db-9' },
      annotations: { summary: '95 % full', runbook: 'see https://runbooks.example/disk' },
      age: 3,
      generatorURL: 'http://prometheus.example/graph',
    },
    { labels: { alertname: 'Lag', cluster: 'eu', team: 'db', severity: 'warning', instance: 'db-9' }, age: 30 },
    { labels: { alertname: 'Slow', cluster: 'us', team: 'web', severity: 'info' }, age: 1 },
    { labels: { alertname: 'ClusterDown', cluster: 'ap', severity: 'critical' }, age: 9 },
    { labels: { alertname: 'NodeDown', cluster: 'ap', severity: 'warning', instance: 'n1' }, age: 9 },
    { labels: { alertname: 'Backup', cluster: 'eu', severity: 'warning' }, age: 99 },
  )
  await fixture.router.post('/api/v2/silences', {
    matchers: [{ name: 'alertname', value: 'Backup', isRegex: false, isEqual: true }],
    startsAt: new Date().toISOString(),
    endsAt: new Date(Date.now() + 3_600_000).toISOString(),
    createdBy: 'ana',
    comment: 'known',
  })
})

afterAll(() => fixture?.[Symbol.asyncDispose]())

const filterOf = (page: Page): Locator => page.getByRole('combobox', { name: 'Filter alerts' })
const linesOf = (page: Page): Locator => page.locator('[aria-expanded][class*=opener]')
const hash = (page: Page): string => decodeURIComponent(new URL(page.url()).hash)

describe('the list', () => {
  test('shows the alerts by their names, the most severe first, with their failed notifications', async () => {
    await using opened = await fixture.open('/alerts')
    const { page } = opened
    await linesOf(page).first().waitFor()
    expect(await groupTitles(page)).toEqual(['DiskFull', 'ClusterDown', 'Lag'])
    expect(await page.getByText('2 critical').count()).toBe(1)
    await page
      .getByTitle(/^webhook: .*ECONNREFUSED/)
      .getByText('db is failing')
      .first()
      .waitFor()
    await expect.poll(() => page.title()).toBe('(4) Alerts · Tocsin')
    expect(await page.locator('link[rel=icon]').getAttribute('href')).toMatch(/^data:image\/png/)
    expect(opened.complaints).toEqual([])
  })

  test('filters by state, and links to what suppresses an alert', async () => {
    await using opened = await fixture.open('/alerts')
    const { page } = opened
    for (const [state, count] of [
      ['Silenced', 1],
      ['Inhibited', 1],
      ['Muted', 1],
    ]) {
      await page.getByText(`${state} ${count}`, { exact: true }).waitFor()
    }
    await page.getByRole('checkbox', { name: 'silenced' }).check()
    await page.getByRole('checkbox', { name: 'active 4' }).uncheck()
    expect(hash(page)).toBe('#/alerts?active=false&silenced=true')
    await linesOf(page).first().click()
    await page.getByRole('link', { name: 'View silence' }).click()
    await page.waitForURL(/#\/silences\/[0-9a-f-]{36}$/)
    await page.goBack()
    await page.getByRole('checkbox', { name: 'silenced' }).uncheck()
    await page.getByRole('checkbox', { name: 'inhibited' }).check()
    await linesOf(page).first().click()
    await page.getByRole('link', { name: 'ClusterDown' }).click()
    await expect.poll(() => groupTitles(page)).toEqual(['ClusterDown'])
    expect(opened.complaints).toEqual([])
  })

  test('shows the details of an alert in place, with labels that filter', async () => {
    await using opened = await fixture.open('/alerts')
    const { page } = opened
    await linesOf(page).first().click()
    await page.getByRole('link', { name: 'https://runbooks.example/disk' }).waitFor()
    await page.getByText('Timeline and routes').click()
    await page.getByText('Latest events').click()
    await page.getByText('The alert started firing.').waitFor()
    expect(hash(page)).toMatch(/open=[0-9a-f]{16}$/)
    await page.reload()
    await page.getByRole('button', { name: 'Copy', exact: true }).waitFor()
    await page.getByRole('button', { name: 'instance=db-9' }).click()
    await expect.poll(() => linesOf(page).count()).toBe(2)
    expect(hash(page)).toBe('#/alerts?filter={instance="db-9"}')
    await linesOf(page).first().click()
    await page.getByRole('button', { name: 'severity=critical' }).click({ modifiers: ['Shift'] })
    await expect.poll(() => hash(page)).toBe('#/alerts?filter={instance="db-9",severity!="critical"}')
    await page.goBack()
    await expect.poll(() => linesOf(page).count()).toBe(2)
  })
})

describe('the filter bar', () => {
  test('completes names, operators and values with the keyboard alone', async () => {
    await using opened = await fixture.open('/alerts')
    const { page } = opened
    await linesOf(page).first().waitFor()
    await page.keyboard.press('/')
    await filterOf(page).waitFor()
    await page.keyboard.type('sever')
    await page.keyboard.press('ArrowDown')
    await page.keyboard.press('Enter')
    expect(await filterOf(page).inputValue()).toBe('severity')
    for (const name of ['= is', '!= is not', '=~ matches', '!~ does not match']) {
      await page.getByRole('option', { name, exact: true }).waitFor()
    }
    await page.keyboard.press('ArrowDown')
    await page.keyboard.press('Enter')
    await page.getByRole('option', { name: 'critical 3' }).waitFor()
    await page.keyboard.type('cri')
    await page.keyboard.press('ArrowDown')
    await page.keyboard.press('Enter')
    await expect.poll(() => hash(page)).toBe('#/alerts?filter={severity="critical"}')
    await expect.poll(() => linesOf(page).count()).toBe(3)
    // Backspace takes the last matcher back into the input.
    await page.keyboard.press('Backspace')
    expect(await filterOf(page).inputValue()).toBe('severity="critical"')
  })

  test('accepts a pasted set of matchers, which can be edited and removed one by one', async () => {
    await using opened = await fixture.open('/alerts')
    const { page } = opened
    await filterOf(page).focus()
    await page.evaluate(() => {
      const clipboardData = new DataTransfer()
      clipboardData.setData('text/plain', '{team="db",instance=~"db-(7|9)",alertname!="Lag"}')
      document.activeElement?.dispatchEvent(
        new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }),
      )
    })
    await expect.poll(() => hash(page)).toBe('#/alerts?filter={team="db",instance=~"db-(7|9)",alertname!="Lag"}')
    await expect.poll(() => linesOf(page).count()).toBe(2)
    await page.getByRole('button', { name: 'instance=~"db-(7|9)"', exact: true }).click()
    await page.keyboard.press('ControlOrMeta+a')
    await page.keyboard.type('instance!~".*7"')
    await page.keyboard.press('Enter')
    await expect.poll(() => linesOf(page).count()).toBe(1)
    await page.getByRole('button', { name: 'Remove alertname!="Lag"' }).click()
    await expect.poll(() => linesOf(page).count()).toBe(2)
    await page.getByRole('link', { name: 'Silence these 2' }).click()
    await expect.poll(() => hash(page)).toBe('#/silences/new?filter={team="db",instance!~".*7"}&listed=all')
  })

  test('marks a syntax error, and applies the other matchers', async () => {
    await using opened = await fixture.open('/alerts?filter={severity="critical"}')
    const { page } = opened
    await filterOf(page).fill('instance=~"("')
    await page.keyboard.press('Enter')
    await page
      .getByRole('alert')
      .getByText(/missing closing \)/)
      .waitFor()
    await expect.poll(() => linesOf(page).count()).toBe(3)
  })

  test('offers to remove matchers when nothing matches', async () => {
    await using opened = await fixture.open('/alerts?filter={severity="critical",cluster="mars"}')
    const { page } = opened
    await page.getByText('3 alerts').waitFor()
    await page.getByRole('button', { name: 'Show without cluster="mars"' }).click()
    await expect.poll(() => linesOf(page).count()).toBe(3)
  })
})

test.each([
  ['/alerts?receiver=db', ['DiskFull cluster=eu', 'Lag cluster=eu']],
  ['/alerts?receiver=d.%7Cx&silenced=false', ['DiskFull', 'Lag']],
  ['/alerts?silenced=true&inhibited=true&muted=true&active=false', ['NodeDown', 'Backup', 'Slow']],
  ['/alerts?filter=%7Balertname%3D~%22L.%2Bg%7CSlow%22%7D&muted=true', ['Lag', 'Slow']],
  ['/alerts?filter={alertname=~"L.+g|Slow"}&muted=true', ['Lag', 'Slow']],
  ['/?filter={alertname="Lag"}', ['Lag']],
  ['/alerts?group=team&customGrouping=true', ['team=db', 'team=none']],
  ['/alerts?group=&customGrouping=true', ['All alerts']],
  ['/alerts?byRoute=true', ['DiskFull cluster=eu', 'ClusterDown', 'Lag cluster=eu']],
  ['/alerts?order=oldest', ['Lag', 'DiskFull', 'ClusterDown']],
  ['/alerts?order=name', ['ClusterDown', 'DiskFull', 'Lag']],
])('the URL %s', async (address, expected) => {
  await using opened = await fixture.open(address)
  const titles = async (): Promise<readonly string[]> =>
    (await groupTitles(opened.page)).map((title, index) => title.slice(0, expected[index]?.length))
  await expect.poll(titles).toEqual(expected)
})

test('receiver, grouping and order are stored in the URL', async () => {
  await using opened = await fixture.open('/alerts')
  const { page } = opened
  await chooseInView(page, 'Receiver', 'db')
  await chooseInView(page, 'Sort by', 'Newest')
  await chooseInView(page, 'Group by', 'instance')
  await expect
    .poll(() => hash(page))
    .toBe('#/alerts?receiver=db&group=alertname,instance&customGrouping=true&order=newest')
  await expect.poll(() => groupTitles(page)).toHaveLength(3)
})

test('keyboard shortcuts, help and command palette', async () => {
  await using opened = await fixture.open('/alerts')
  const { page } = opened
  await linesOf(page).first().waitFor()
  await page.keyboard.press('j')
  await page.keyboard.press('j')
  await page.keyboard.press('k')
  await page.keyboard.press('x')
  await page.keyboard.press('j')
  await page.keyboard.press('x')
  await page.getByText('2 selected').waitFor()
  await page.keyboard.press('Enter')
  await page.getByRole('button', { name: 'Copy', exact: true }).waitFor()
  await page.keyboard.press('Escape')
  await expect.poll(() => page.getByText('2 selected').count()).toBe(0)
  await page.keyboard.press('x')
  await page.keyboard.press('k')
  await page.keyboard.press('x')
  await page.keyboard.press('s')
  await expect
    .poll(() =>
      page
        .locator('form [data-invalid=false] > :first-child')
        .evaluateAll((chips) => chips.map((chip) => chip.ariaLabel ?? chip.textContent)),
    )
    .toEqual(['alertname="DiskFull"', 'instance="db-7" or "db-9"', 'cluster="eu"', 'team="db"', 'severity="critical"'])
  await page.goBack()
  await linesOf(page).first().waitFor()
  await page.keyboard.press('?')
  await page.getByRole('dialog', { name: 'Help and settings' }).getByText('Next alert').waitFor()
  await page.keyboard.press('Escape')
  await expect.poll(() => page.getByRole('dialog').count()).toBe(0)
  await page.keyboard.press('Control+k')
  const palette = page.getByPlaceholder('Search commands, views, alerts…')
  // Without a pause before Enter: the first result need not be highlighted yet.
  await palette.fill('routes')
  await palette.press('Enter')
  await page.waitForURL(/#\/routes$/)
})

test('time zone and theme are persisted', async () => {
  await using opened = await fixture.open('/alerts', { timezoneId: 'Asia/Tokyo' })
  const { page } = opened
  await linesOf(page).first().click()
  await page.getByText('Timeline and routes').click()
  await page.getByRole('button', { name: 'Help and settings' }).click()
  await page.getByLabel('Time zone').selectOption('UTC')
  await page.getByText(/^[0-9-]+ [0-9:]+ UTC \(/).waitFor({ state: 'attached' })
  await page.getByLabel('Theme').selectOption('dark')
  await page.reload()
  await page.getByText('Timeline and routes').click()
  await page.getByText(/^[0-9-]+ [0-9:]+ UTC \(/).waitFor()
  expect(await page.locator('html').getAttribute('data-theme')).toBe('dark')
})

test.each([
  ['light', { colorScheme: 'light' }],
  ['dark', { colorScheme: 'dark' }],
  ['phone', { viewport: { width: 360, height: 740 }, isMobile: true, hasTouch: true }],
] as const)('axe reports nothing serious: %s', async (_, options) => {
  await using opened = await fixture.open(
    '/alerts?silenced=true&inhibited=true&muted=true&filter={cluster=~".+"}',
    options,
  )
  const { page } = opened
  await linesOf(page).first().click()
  await page.getByRole('button', { name: 'Copy', exact: true }).waitFor()
  await page.getByText('Timeline and routes').click()
  // axe keeps the positions that it has measured, so nothing may arrive while it runs.
  await page.getByText('Routing path').waitFor()
  await page.getByRole('search').waitFor()
  await page.evaluate(() => scrollTo(0, 0))
  expect(await seriousFaults(page)).toEqual([])
  await filterOf(page).click()
  await page.getByRole('listbox').getByRole('option').first().waitFor()
  // React Aria hides the rest of the page from screen readers while the list is open. axe objects that it can be
  // focused; but the list closes when the focus leaves the input.
  expect(await seriousFaults(page, ['aria-hidden-focus'])).toEqual([])
  await page.keyboard.press('Tab')
  expect(await page.locator('[aria-hidden=true] :focus').count()).toBe(0)
  expect(await seriousFaults(page)).toEqual([])
  expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0)
  await page.keyboard.press('Escape')
  await page.getByRole('button', { name: 'Help and settings' }).click()
  expect(await seriousFaults(page)).toEqual([])
  expect(opened.complaints).toEqual([])
})

test('hostile labels stay text: no script runs, and only harmless URLs become links', async () => {
  await using hostileFixture = await pageFixture({ configuration })
  await hostileFixture.fire(
    ...hostile.map((text, index) => ({
      labels: { alertname: text, [text]: text, n: String(index), severity: text },
      annotations: { summary: text, [text]: text },
      generatorURL: `javascript:alert(${index})`,
    })),
  )
  await using opened = await hostileFixture.open('/alerts?group=n&customGrouping=true', {
    // The list renders only what is near the window, and all details are opened.
    viewport: { width: 1280, height: 4000 },
  })
  const { page } = opened
  await expect.poll(() => linesOf(page).count()).toBe(hostile.length)
  for (let index = 0; index < hostile.length; index++) await linesOf(page).nth(index).click()
  await expect.poll(() => page.getByRole('button', { name: 'Copy', exact: true }).count()).toBeGreaterThan(1)
  const hrefs = await page
    .locator('a[href]')
    .evaluateAll((links) => links.map((link) => (link as HTMLAnchorElement).href))
  expect(hrefs.filter((href) => !/^https?:/.test(href))).toEqual([])
  expect(hrefs.filter((href) => href.includes('good.example'))).toContain('https://good.example/')
  await filterOf(page).click()
  await filterOf(page).pressSequentially('alertname=')
  await page.getByRole('listbox').getByRole('option').first().waitFor()
  expect(await page.locator('main img, main script, main iframe, main svg[onload]').count()).toBe(0)
  expect(opened.complaints).toEqual([])
})

test('without alerts: how to send one, and later when the last one resolved', async () => {
  await using quiet = await pageFixture({ configuration })
  await using opened = await quiet.open('/alerts')
  const { page } = opened
  await page.getByRole('heading', { name: 'Waiting for alerts' }).waitFor()
  expect(await page.locator('pre').innerText()).toContain(`${quiet.router.url}/api/v2/alerts`)
  await quiet.fire({ labels: { alertname: 'Short' } })
  await expect.poll(() => linesOf(page).count()).toBe(1)
  await quiet.fire({ labels: { alertname: 'Short' }, ends: -1 })
  await page.getByText(/The last one resolved .* ago/).waitFor()
})

test('while the server is down the page keeps its data, and afterwards it marks restored alerts', async () => {
  await using scratch = await scratchDirectory()
  const configFile = await scratch.write('alertmanager.yml', configuration)
  const port = await freePort()
  const url = `http://127.0.0.1:${port}`
  const start = async () => {
    const server = startRouterProcess('tocsin', { configFile, directory: scratch.path, port })
    await server.printed(/Listening/)
    return server
  }
  const send = (): Promise<Response> => {
    const body = JSON.stringify([{ labels: { alertname: 'Stays' } }])
    return fetch(`${url}/api/v2/alerts`, { method: 'POST', headers: { 'content-type': 'application/json' }, body })
  }
  const first = await start()
  await send()
  await using opened = await openPage(fixture.browser, `${url}/#/alerts`)
  const { page } = opened
  await expect.poll(() => linesOf(page).count()).toBe(1)
  await filterOf(page).fill('half a ma')
  await first.stop()
  await page.getByText(/Server unreachable since .* The data below is from then/).waitFor()
  expect(await linesOf(page).count()).toBe(1)
  await using _second = await start()
  await expect.poll(() => page.getByText(/Server unreachable/).count()).toBe(0)
  await page.getByText('live', { exact: true }).waitFor()
  expect(await filterOf(page).inputValue()).toBe('half a ma')
  await filterOf(page).fill('')
  await filterOf(page).blur()
  await page.getByText('not resent').waitFor()
  await send()
  await expect.poll(() => page.getByText('not resent').count()).toBe(0)
  // If the server has stopped while scripts were loading, the page reloads once the filter has lost the focus.
  await expect.poll(() => linesOf(page).count()).toBe(1)
})

test('while alerts are being rejected, neither the page nor the wall says that all is quiet', async () => {
  await using rejecting = await pageFixture({ configuration })
  using _ = setInterval(() => void rejecting.router.post('/api/v1/alerts', []).catch(() => undefined), 1000)
  await using list = await rejecting.open('/alerts')
  await using wall = await rejecting.open('/wall')
  await list.page.getByRole('heading', { name: 'Alerts are not reaching Tocsin' }).waitFor()
  await wall.page.getByText('alerts are being rejected').waitFor()
  for (const { page } of [list, wall]) expect(await page.getByText(/All quiet|Waiting for alerts/).count()).toBe(0)
})

test('below a prefix', async () => {
  await using prefixed = await pageFixture({ configuration, prefix: '/am/x' })
  await using opened = await openPage(prefixed.browser, `${prefixed.router.url}/am/x/#/alerts`)
  await opened.page.getByRole('heading', { name: 'Waiting for alerts' }).waitFor()
  await opened.page.getByText('live', { exact: true }).waitFor()
  expect(opened.complaints).toEqual([])
})

test.each([
  '/alertmanager/api/v2/status',
  '/alerts',
  '/index.html',
  '/assets/',
  '/assets/none.js',
  '/api/tocsin/v1/none',
])('%s is not found, and never the page', async (path) => {
  expect((await fetch(fixture.router.url + path)).status).toBe(404)
})

test('browsers revalidate the page, and cache its assets', async () => {
  const index = await fetch(`${fixture.router.url}/`)
  expect(index.headers.get('cache-control')).toBe('no-cache')
  expect(index.headers.get('content-security-policy')).toMatch(
    /default-src 'none'; script-src 'self' 'nonce-[^']+'; style-src 'self' 'nonce-/,
  )
  const [script = ''] = /assets\/index-[\w-]+\.js/.exec(await index.text()) ?? []
  const asset = await fetch(`${fixture.router.url}/${script}`)
  expect(asset.headers.get('cache-control')).toBe('public, max-age=31536000, immutable')
  expect(asset.headers.get('content-encoding')).toBe('gzip')
  expect((await fetch(`${fixture.router.url}/favicon.ico`)).headers.get('content-type')).toBe('image/svg+xml')
})
