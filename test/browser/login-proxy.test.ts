// The page behind a proxy that handles logins, and redirects requests when its session has expired.
// @module-tag browser

import type { IncomingMessage, ServerResponse } from 'node:http'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { openPage, type PageFixture, pageFixture } from '../support/page-fixture.ts'
import { roundRobinProxy } from '../support/servers/round-robin-proxy.ts'

let fixture: PageFixture

beforeAll(async () => {
  fixture = await pageFixture({ configuration: 'route: { receiver: ops }\nreceivers: [{ name: ops }]' })
})

afterAll(() => fixture?.[Symbol.asyncDispose]())

/** The server's own port is another origin than the proxy's. */
function redirectToLogin(_: IncomingMessage, response: ServerResponse): void {
  response.writeHead(302, { location: `${fixture.router.url}/login` }).end()
}

test('a redirect to another host is an expired login, and a broken connection is not', async () => {
  using proxy = await roundRobinProxy([fixture.router.url])
  await using opened = await openPage(fixture.browser, proxy.url)
  const { page } = opened
  await page.getByText('live', { exact: true }).waitFor()
  proxy.intercept = (request) => request.socket.destroy()
  await fixture.fire({ labels: { alertname: 'First' } })
  await page.getByText('Server unreachable since').waitFor()
  proxy.intercept = redirectToLogin
  await fixture.fire({ labels: { alertname: 'Second' } })
  await page.getByText('Login expired since').waitFor()
  proxy.intercept = undefined
  await fixture.fire({ labels: { alertname: 'Third' } })
  await page.getByRole('heading', { name: 'Third' }).waitFor()
  await page.getByText('Login expired since').waitFor({ state: 'detached' })
})

test('a form says that the session has expired, and posts only once', async () => {
  using proxy = await roundRobinProxy([fixture.router.url])
  await using opened = await openPage(fixture.browser, `${proxy.url}/#/silences/new?filter={job="a"}&createdBy=b`)
  const { page } = opened
  await page.getByText('No firing alerts match').waitFor()
  const posts: string[] = []
  proxy.intercept = (request, response) => {
    if (request.method === 'POST') posts.push(request.url ?? '')
    redirectToLogin(request, response)
  }
  await page.locator('button[type=submit]').click()
  await page.getByText(/Your session has expired.*Your input has been kept/).waitFor()
  expect(posts).toEqual(['/api/v2/silences'])
})

test('a proxy can renew the session with a redirect to itself', async () => {
  using proxy = await roundRobinProxy([fixture.router.url])
  await using opened = await openPage(fixture.browser, proxy.url)
  await opened.page.getByText('live', { exact: true }).waitFor()
  proxy.intercept = ({ url = '' }, response) => {
    const original = /^\/renew(.*)/.exec(url)?.[1]
    if (original !== undefined) proxy.intercept = undefined
    response.writeHead(307, { location: original ?? `/renew${url}` }).end()
  }
  await fixture.fire({ labels: { alertname: 'Renewed' } })
  await opened.page.getByRole('heading', { name: 'Renewed' }).waitFor()
})
