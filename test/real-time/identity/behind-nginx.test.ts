// The block of docs/guides/production.md, in two real nginx in a row.
// @module-tag nginx

import { readFileSync } from 'node:fs'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { clientOf, securedServer, type TestClient } from '../../support/identity/secured-server.ts'
import { type TokenIssuer, tokenIssuer } from '../../support/identity/token-issuer.ts'
import { codeBlocks } from '../../support/markdown.ts'
import { freePort } from '../../support/processes/free-port.ts'
import { startNginx } from '../../support/processes/nginx.ts'

const groups = Array.from({ length: 100 }, (_, index) => `${index}`.padStart(36, 'a'))

const resources = new AsyncDisposableStack()
let issuer: TokenIssuer
let url: string
let client: TestClient

beforeAll(async () => {
  const guide = readFileSync(new URL('../../../docs/guides/production.md', import.meta.url), 'utf8')
  const block = codeBlocks(guide).find(({ language }) => language === 'nginx')?.text ?? ''
  const inner = await freePort()
  const outer = await freePort()
  url = `http://127.0.0.1:${outer}/alerts`
  client = clientOf(url)
  issuer = resources.use(await tokenIssuer())
  const web = { tocsin: { oidc: issuer.oidc, role_bindings: [{ role: 'viewer', groups }] } }
  const flags = ['--web.route-prefix=/', '--history.retention=0s']
  const server = resources.use(await securedServer(web, { externalURL: url, flags }))
  resources.use(await startNginx(inner, block.replace('127.0.0.1:9093', `127.0.0.1:${server.port}`)))
  resources.use(await startNginx(outer, block.replace('127.0.0.1:9093', `127.0.0.1:${inner}/alerts`)))
})

afterAll(() => resources.disposeAsync())

test('a login with the largest cookie leads to the longest link', async () => {
  const link = `#/${'x'.repeat(2390)}`
  const query = `?return=${encodeURIComponent(link)}`
  const claims = { email: 'ada@example.com', groups: groups.slice(0, 68) }
  const { callback, cookie } = await issuer.beginLogin(client, claims, { query })
  const { status, headers } = await client.send(callback, { cookie })
  expect([status, headers.get('location')]).toEqual([302, `${url}/${link}`])
  expect(headers.getSetCookie()[0]?.length).toBeGreaterThan(4000)
})

test('the live stream is not held back', async () => {
  const headers = await issuer.logIn(client, { email: 'ada@example.com', groups: groups.slice(0, 1) })
  const { body } = await fetch(`${url}/api/tocsin/v1/live`, { headers })
  const reader = body!.pipeThrough(new TextDecoderStream()).getReader()
  expect((await reader.read()).value).toContain('event: hello')
  await reader.cancel()
})
