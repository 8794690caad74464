/// <reference lib="dom" />
// Every screen marks old data, behind a real nginx whose upstream begins to fail.
// @module-tag browser
// @module-tag nginx

import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import { openPage, type PageFixture, pageFixture, skipFirstMinutes } from '../support/page-fixture.ts'
import { freePort } from '../support/processes/free-port.ts'
import { startNginx } from '../support/processes/nginx.ts'
import { roundRobinProxy } from '../support/servers/round-robin-proxy.ts'

const configuration = `
route: { receiver: ops, group_by: [alertname], group_wait: 0s }
receivers: [{ name: ops }, { name: db-team }]
`

const resources = new AsyncDisposableStack()
let fixture: PageFixture
let upstream: Awaited<ReturnType<typeof roundRobinProxy>>
let url: string

beforeAll(async () => {
  fixture = resources.use(await pageFixture({ configuration }))
  await fixture.fire({ labels: { alertname: 'DiskFull', severity: 'critical' } })
  upstream = resources.use(await roundRobinProxy([fixture.router.url]))
  const port = await freePort()
  resources.use(await startNginx(port, `location / { proxy_pass ${upstream.url}; proxy_buffering off; }`))
  url = `http://127.0.0.1:${port}`
})

beforeEach(() => {
  upstream.intercept = undefined
})

afterAll(() => resources.disposeAsync())

const respondWith = (status: number) => (_: IncomingMessage, response: ServerResponse) =>
  void response.writeHead(status, { 'content-type': 'application/json' }).end('{"message":"upstream failed"}')

const faults = {
  '500': respondWith(500),
  '403': respondWith(403),
  'a JSON 503': respondWith(503),
  'a closed connection': (request: IncomingMessage) => void request.socket.destroy(),
}

const barOf = (page: Page) => page.getByText(/data below is from|These alerts are from|Some data could not be loaded/)

/** Makes the page read its data now, instead of at the next poll. */
const refresh = (page: Page) => page.evaluate(() => dispatchEvent(new Event('online')))

const screens = [
  '/alerts',
  '/wall',
  '/matrix',
  '/silences',
  '/silences/unknown',
  '/silences/calendar',
  '/silences/new',
  '/silences/schedules/new',
  '/history',
  '/history/report',
  '/on-call',
  '/routes',
  '/simulation',
  '/status',
  '/acknowledge/unknown',
]

test.each(screens.map((path, index) => [path, Object.keys(faults)[index % 4] as keyof typeof faults]))(
  '%s has the bar after %s, until the server is back',
  async (path, fault) => {
    await using opened = await openPage(fixture.browser, `${url}/#${path}`)
    const { page } = opened
    await page.locator('h1').waitFor({ state: 'attached' })
    await expect.poll(() => page.title()).toMatch(/^\(1\) /)
    expect(await barOf(page).count()).toBe(0)
    upstream.intercept = faults[fault]
    await refresh(page)
    await barOf(page).waitFor()
    await expect.poll(() => page.title()).toMatch(/^\(1\?\) /)
    upstream.intercept = undefined
    await refresh(page)
    await barOf(page).waitFor({ state: 'detached' })
  },
)

test.each([
  ['/wall?receiver=db-team', 'All quiet', 'No current data'],
  ['/alerts?receiver=db-team', 'No matching alerts', 'No current data'],
  ['/matrix?receiver=db-team', 'No matching alerts', 'empty at the last update'],
  ['/silences', 'Create one from', 'empty at the last update'],
  ['/history?search=absent', 'Nothing found', 'empty at the last update'],
])('%s stops saying "%s"', async (path, current, outdated) => {
  await using opened = await openPage(fixture.browser, `${url}/#${path}`)
  const { page } = opened
  await skipFirstMinutes(page)
  await page.getByText(current).waitFor()
  upstream.intercept = faults['500']
  await refresh(page)
  await page.getByText(outdated).waitFor()
  expect(await page.getByText(current).count()).toBe(0)
})
