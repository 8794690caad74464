/// <reference lib="dom" />
// The wall display in Chromium, against the built server. The tests advance the clock of the browser.
// @module-tag browser

import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { type PageFixture, pageFixture, seriousFaults } from '../support/page-fixture.ts'
import { recordingServer } from '../support/servers/recording-server.ts'

const configuration = `
route: { receiver: ops, group_by: [alertname], group_wait: 0s, group_interval: 1h }
receivers: [{ name: ops }]
`

let fixture: PageFixture

beforeAll(async () => {
  fixture = await pageFixture({ configuration })
  // The ages that are shown are not whole minutes, because the clock of the page may be a moment behind.
  await fixture.fire(
    {
      labels: { alertname: 'DiskFull', severity: 'critical', instance: 'a' },
      annotations: { summary: '95 %' },
      age: 14.1,
    },
    { labels: { alertname: 'DiskFull', severity: 'critical', instance: 'b' }, age: 70 },
    { labels: { alertname: 'Lag', severity: 'warning', instance: 'c' }, age: 1.1 },
    ...Array.from({ length: 30 }, (_, index) => ({
      labels: { alertname: `Many${index}`, severity: 'info' },
      age: 600,
    })),
  )
})

afterAll(() => fixture?.[Symbol.asyncDispose]())

const wide = { viewport: { width: 1920, height: 1080 } }

test('shows the alerts of the filter with their age in words, and marks new ones', async () => {
  await using opened = await fixture.open('/wall?filter={severity!="info"}', wide)
  const { page } = opened
  await page.getByRole('listitem').first().waitFor()
  expect((await page.getByRole('listitem').allInnerTexts()).map((text) => text.replace(/\s+/g, ' '))).toEqual([
    '2 × DiskFull 95 % and 1 more 14 minutes',
    'Lag c new 1 minute',
  ])
  await expect.poll(() => page.title()).toBe('(3) Wall · Tocsin')
  expect(await seriousFaults(page)).toEqual([])
  expect(await page.locator('button, a, input, select').count()).toBe(0)
  expect(opened.complaints).toEqual([])
})

test.each([
  { width: 1920, height: 1080 },
  { width: 1080, height: 1920 },
  { width: 360, height: 740 },
])('turns its pages by itself, and each fits the screen: %j', async (viewport) => {
  await using opened = await fixture.open('/wall', { viewport })
  const { page } = opened
  await page.clock.install()
  await page.reload()
  await page.getByRole('listitem').first().waitFor()
  const seen = new Set<string>()
  const showNextPage = async (): Promise<number> => {
    // A locator finds the lines first and reads them later. If the page turns in between, their text has no breaks.
    // biome-ignore lint/performance/useDomNodeTextContent: the text as it is shown
    const texts = await page.evaluate(() => [...document.querySelectorAll('li')].map(({ innerText }) => innerText))
    for (const text of texts) seen.add(text.split('\n')[0] ?? '')
    expect(await page.getByRole('listitem').first().innerText()).toContain('DiskFull')
    const overflow = await page.evaluate(() => {
      const last = [...document.querySelectorAll('li')].at(-1)?.getBoundingClientRect()
      return [document.documentElement.scrollHeight - innerHeight, (last?.bottom ?? 0) - innerHeight]
    })
    expect(Math.max(...overflow)).toBeLessThanOrEqual(0)
    await page.clock.runFor(10_000)
    return seen.size
  }
  await expect.poll(showNextPage).toBe(32)
})

test('warns when the connection is lost, or the data is older than a minute', async () => {
  await using opened = await fixture.open('/wall', wide)
  const { page } = opened
  await page.getByRole('listitem').first().waitFor()
  const warning = page.getByRole('alert').getByText(/These alerts are from \d\d:\d\d/)
  // If a part of the page failed to load, the page would reload once it is online, and have no alerts.
  await page.waitForLoadState('networkidle')
  await page.context().setOffline(true)
  await warning.waitFor()
  expect(await page.getByRole('listitem').count()).toBeGreaterThan(0)
  await page.context().setOffline(false)
  await warning.waitFor({ state: 'detached' })
  // The server accepts requests, but responds to none.
  await page.route('**/api/**', () => {})
  // A response that is still on its way would make the data new again after the clock has jumped.
  await Promise.all([page.waitForRequest('**/groups?*'), page.evaluate(() => dispatchEvent(new Event('online')))])
  await page.clock.install()
  await page.clock.fastForward(62_000)
  await warning.waitFor()
})

test('keeps the screen on, also after the browser has released the lock', async () => {
  await using opened = await fixture.open('/status', wide)
  const { page } = opened
  const requests = await page.evaluateHandle(() => {
    const requests: string[] = []
    const request = async (type: string) => ({ release() {}, count: requests.push(type) })
    Object.defineProperty(navigator, 'wakeLock', { value: { request } })
    location.hash = '/wall'
    return requests
  })
  await expect.poll(() => requests.jsonValue()).toEqual(['screen'])
  await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')))
  expect(await requests.jsonValue()).toEqual(['screen', 'screen'])
})

test('loads again after an error in the page', async () => {
  await using opened = await fixture.open('/wall', wide)
  const { page } = opened
  await page.getByRole('listitem').first().waitFor()
  await page.route('**/api/tocsin/v1/groups?*', (route) => route.fulfill({ json: { groups: 1, alerts: 1 } }))
  await page.clock.install()
  await page.reload()
  await page.getByText('This page ran into an error.').waitFor()
  await page.unroute('**/api/tocsin/v1/groups?*')
  await page.clock.runFor(10_000)
  await page.getByRole('listitem').first().waitFor()
})

test('a title has its room before a summary does', async () => {
  const alertname = 'KubePodCrashLooping prod-eu-west-1'
  await fixture.fire({ labels: { alertname }, annotations: { summary: 'A pod is restarting. '.repeat(9) } })
  await using opened = await fixture.open('/wall?filter={severity=""}', { viewport: { width: 1400, height: 900 } })
  const lines = await opened.page.getByText(alertname).evaluate((text) => {
    const room = text.parentElement?.getBoundingClientRect().right ?? 0
    // A line can consist of several boxes. The last one says where it ends.
    const ends = new Map([...text.getClientRects()].map(({ top, right }) => [top, right]))
    return [...ends.values()].map((right) => (right <= room + 1 ? 'whole' : 'cut'))
  })
  expect(lines).toEqual(['whole'])
})

test('beside a long title, a summary breaks only between its words', async () => {
  const summary = 'PersistentVolume data-postgres-0 is filling up.'
  const labels = { alertname: 'KubePersistentVolumeFillingUp', instance: 'orders-primary.storage.example.org', a: 'b' }
  await fixture.fire({ labels: { ...labels, severity: 'warning' }, annotations: { summary } })
  await using opened = await fixture.open('/wall?filter={a="b"}', wide)
  const broken = await opened.page.getByText(summary).evaluate((element) => {
    const range = document.createRange()
    const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT)
    const words: string[] = []
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      for (const { 0: word, index } of (node.textContent ?? '').matchAll(/\S+/g)) {
        range.setStart(node, index)
        range.setEnd(node, index + word.length)
        const { height, right } = range.getBoundingClientRect()
        const isCut = right > element.getBoundingClientRect().right
        if (isCut || height > (range.getClientRects()[0]?.height ?? 0)) words.push(word)
      }
    }
    return words
  })
  expect(broken).toEqual([])
})

test('in a storm of newer warnings, the critical groups come first in any order', async () => {
  await using storm = await pageFixture({ configuration })
  await storm.fire(
    ...Array.from({ length: 5400 }, (_, index) => ({ labels: { alertname: `Lag${index}`, severity: 'warning' } })),
    { labels: { alertname: 'ZoneDown', severity: 'critical' }, age: 30 },
  )
  for (const order of ['newest', 'name']) {
    await using opened = await storm.open(`/wall?order=${order}`, wide)
    await expect.poll(() => opened.page.getByRole('listitem').first().innerText()).toContain('ZoneDown')
  }
})

test('in a storm, the numbers of acknowledged and of undelivered alerts are about all alerts, each once', async () => {
  const service = await recordingServer((_, response) => response.writeHead(404).end())
  onTestFinished(() => service.close())
  await using storm = await pageFixture({
    configuration: `
route:
  receiver: ops
  group_by: [alertname]
  group_wait: 0s
  routes: [{ matchers: [team="db"], receiver: db, continue: true }, { matchers: [team="db"], receiver: chat }]
receivers:
  - { name: ops }
${['db', 'chat'].map((name) => `  - { name: ${name}, webhook_configs: [{ url: '${service.url}' }] }`).join('\n')}
`,
  })
  const many = (length: number, labels: Readonly<Record<string, string>>) =>
    Array.from({ length }, (_, index) => ({ labels: { ...labels, instance: String(index) } }))
  await storm.fire(
    ...many(5400, { alertname: 'Lag' }),
    ...many(30, { alertname: 'Down', severity: 'critical', team: 'db' }),
  )
  const down = (await storm.router.get('/api/v2/alerts?filter=team="db"')) as readonly { fingerprint: string }[]
  const fingerprints = down.slice(0, 25).map(({ fingerprint }) => fingerprint)
  await storm.router.post('/api/tocsin/v1/acknowledgements', { fingerprints, createdBy: 'Ada' })
  await using opened = await storm.open('/wall', wide)
  const { page } = opened
  await expect.poll(() => page.getByText('not delivered').allInnerTexts()).toEqual(['30 not delivered'])
  expect(await page.getByRole('listitem').first().innerText()).toContain('✓ 25/30')
})

test('in a storm, a line has the age of its newest alert, and a list says that a slow filter is not applied', async () => {
  await using storm = await pageFixture({ configuration })
  const startsAt = new Date(Date.now() - 3.5 * 3_600_000).toISOString()
  const old = Array.from({ length: 5400 }, (_, n) => ({ labels: { alertname: 'Lag', instance: String(n) }, startsAt }))
  await storm.router.post('/api/v2/alerts', [...old, { labels: { alertname: 'Lag', instance: 'last' } }])
  await using opened = await storm.open('/wall?order=oldest', wide)
  const { page } = opened
  await page.getByRole('listitem').getByText('new', { exact: true }).waitFor()

  await page.goto(`${storm.router.url}/#/alerts`)
  await page.getByText('Lag').first().waitFor()
  const answer = Promise.withResolvers<void>()
  await page.route(/groups\?.*shop/, (route) => answer.promise.then(() => route.continue()))
  await page.goto(`${storm.router.url}/#/alerts?filter={team="shop"}`)
  const notice = page.getByText('The list does not show your last change yet.')
  await notice.waitFor()
  answer.resolve()
  await notice.waitFor({ state: 'detached' })
})
