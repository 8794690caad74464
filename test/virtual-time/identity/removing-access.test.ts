// An edit that takes access away applies, whatever it leaves behind, and never lets anyone else in.
// @module-tag bulk

import { hashSync } from 'bcryptjs'
import { describe, expect, test } from 'vitest'
import { minute } from '../../../src/model/time/instant.ts'
import {
  basic,
  bearer,
  mutualTls,
  type SecuredServer,
  securedServer,
  tokenEntries,
  tokenOf,
} from '../../support/identity/secured-server.ts'
import { createCertificate } from '../../support/servers/certificates.ts'
import { authority, certificateFor } from '../../support/servers/listening-server.ts'
import { protocols } from '../../support/servers/status-clients.ts'

const hash = hashSync('secret', 4)
const passwords = { basic_auth_users: { ada: hash, bob: hash } }
const ada = basic('ada', 'secret')
const bob = basic('bob', 'secret')
const ci = bearer(tokenOf('ci'))
const proxied = { 'x-user': 'eve' }
const forToken = { role: 'admin', tokens: ['ci'] }
const forAda = { role: 'admin', users: ['ada'] }
const tokenRoles = { tokens: tokenEntries('ci'), role_bindings: [forToken] }
const proxy = { addresses: ['127.0.0.1'], user_header: 'X-User', groups_header: 'X-Groups' }
const proxyRoles = {
  trusted_proxy: proxy,
  role_bindings: [{ role: 'admin', source: 'trusted_proxy', all_users: true }],
}
const withToken = { tocsin: tokenRoles }
const withAda = { ...passwords, tocsin: { role_bindings: [forAda] } }
const withProxy = { tocsin: proxyRoles }
const ready = { method: 'GET', path: '/-/ready', headers: {} }

function statuses(server: SecuredServer, ...clients: readonly Record<string, string>[]): Promise<number[]> {
  return Array.fromAsync(clients, async (headers) => (await server.whoAmI(headers)).status)
}

function logged(server: SecuredServer, text: string): string[] {
  return server.log.filter((line) => line.includes(text))
}

test.each([
  ['one of two tokens', withToken, { tocsin: { ...tokenRoles, tokens: tokenEntries('other') } }, ci, 401],
  ['the last token', withToken, { tocsin: { ...tokenRoles, tokens: null } }, ci, 401],
  [
    'the last name of a binding',
    withToken,
    { tocsin: { ...tokenRoles, role_bindings: [{ ...forToken, tokens: [] }] } },
    ci,
    403,
  ],
  ['the last binding', withToken, { tocsin: { ...tokenRoles, role_bindings: [] } }, ci, 403],
  ['the last token and the last binding', withToken, { tocsin: { tokens: null, role_bindings: null } }, ci, 401],
  ['the last binding for passwords', withAda, { ...passwords, tocsin: { role_bindings: null } }, ada, 403],
  ['one of two users', withAda, { ...withAda, basic_auth_users: { bob: hash } }, ada, 401],
  ['the last user', withAda, { ...withAda, basic_auth_users: {} }, ada, 401],
  ['a source', withProxy, { tocsin: { ...proxyRoles, trusted_proxy: undefined } }, proxied, 401],
  [
    'the last proxy',
    withProxy,
    { tocsin: { ...proxyRoles, trusted_proxy: { ...proxy, addresses: [] } } },
    proxied,
    401,
  ],
  [
    "the proxy's header",
    withProxy,
    { tocsin: { ...proxyRoles, trusted_proxy: { ...proxy, user_header: undefined } } },
    proxied,
    401,
  ],
])('deleting %s applies with a warning, also at a start', async (_, before, after, client, status) => {
  await using server = await securedServer(before)
  expect(await statuses(server, client)).toEqual([200])
  await server.configure(after)
  expect(await statuses(server, client, {})).toEqual([status, 401])
  const warnings = logged(server, 'may not work as intended').length
  expect(warnings).toBeGreaterThan(0)
  await server.restart()
  expect(await statuses(server, client, {})).toEqual([status, 401])
  expect(logged(server, 'may not work as intended')).toHaveLength(2 * warnings)
})

test.each([
  ['the key role_bindings beside tokens', withToken, { tocsin: { tokens: tokenRoles.tokens } }, ci, 403],
  ['the key role_bindings beside passwords', withAda, { ...passwords, tocsin: {} }, ada, 403],
  ['all lines of the section tocsin', withAda, { ...passwords, tocsin: null }, ada, 403],
  ['all lines of a section with only tokens', withToken, { tocsin: null }, ci, 401],
  ['the last user of a file without roles', passwords, { basic_auth_users: null }, ada, 401],
  [
    'the last user of a file with a policy',
    { ...passwords, tocsin: {} },
    { basic_auth_users: {}, tocsin: {} },
    ada,
    401,
  ],
])('deleting %s applies, and the log says that a restart differs', async (_, before, after, client, status) => {
  await using server = await securedServer(before)
  for (const config of [after, { ...after, basic_auth_excluded_paths: ['/-/ready'] }]) {
    await server.configure(config)
    expect(await statuses(server, client, {})).toEqual([status, 401])
  }
  expect(logged(server, 'may not work as intended')[0]).toMatch(/web\.yml:1:\d+: .* a restart/)
  await server.configure(before)
  expect(await statuses(server, client, {})).toEqual([200, 401])
})

test.each([
  ['is empty', passwords, '', 200],
  ['has lost its users', passwords, { http_server_config: {} }, 200],
  ['has lost the section tocsin', withAda, passwords, 403],
  [
    'has gained a token, but no role bindings yet',
    passwords,
    { ...passwords, tocsin: { tokens: tokenRoles.tokens } },
    200,
  ],
])('a file that %s keeps the last settings', async (_, before, after, statusOfBob) => {
  await using server = await securedServer(before)
  await server.configure(after)
  expect(await statuses(server, ada, bob, {})).toEqual([200, statusOfBob, 401])
  const { problems } = (await server.send('GET /api/tocsin/v1/operation', ada)).json()
  expect(problems).toMatchObject([{ rule: 'TocsinWebConfigurationRefused' }])
  expect(logged(server, 'has changed')).toEqual([])
})

test('the log names what an edit has added, removed and changed, but no secret', async () => {
  const tokens = tokenEntries('ci', 'cd')
  await using server = await securedServer({
    ...passwords,
    tocsin: { tokens: [tokens[0]], role_bindings: [forToken, forAda] },
  })
  const newHash = hashSync('other', 4)
  const bounded = { role: 'silencer', tokens: ['cd', tokenOf('cd')], matchers: ['team="db"'] }
  const edited = {
    basic_auth_users: { ada: newHash },
    tocsin: { tokens: [tokens[1]], role_bindings: [forToken, bounded] },
  }
  for (const config of [edited, { ...edited, http_server_config: {} }]) {
    await server.configure(config)
    await server.whoAmI({})
  }
  const lines = logged(server, 'The web configuration has changed')
  expect(lines).toHaveLength(1)
  const role = 'role silencer within {team=\\"db\\"} for'
  expect(lines[0]).toContain(`added="token cd; ${role} token cd; ${role} an unknown token"`)
  expect(lines[0]).toContain('removed="user bob; token ci; role admin for user ada" changed="user ada"')
  for (const secret of [hash, newHash, tokenOf('cd'), ...tokens.map(({ sha256 }) => sha256)])
    expect(server.log.join()).not.toContain(secret)
})

describe('a live stream', () => {
  const open = (server: SecuredServer, headers: Record<string, string>): Promise<Response> =>
    fetch(`${server.url}/api/tocsin/v1/live`, { headers })

  test.each([
    ['token', withToken, { tocsin: { ...tokenRoles, tokens: [] } }, ci],
    ['password', passwords, { basic_auth_users: { bob: hash } }, ada],
    ['anonymous access', {}, passwords, {}],
  ])('ends with its %s', async (_, before, after, client) => {
    await using server = await securedServer(before)
    const stream = await open(server, client)
    await server.configure(after)
    expect(await statuses(server, client)).toEqual([401])
    await expect(stream.text()).rejects.toThrow('terminated')
  })

  test('of another user goes on, and uses up no rate limit', async () => {
    const rate_limit = { interval: '24h', burst: 2 }
    await using server = await securedServer({ ...passwords, rate_limit })
    const stream = await open(server, bob)
    await server.configure({ basic_auth_users: { bob: hash }, rate_limit })
    await server.clock.advance(3 * minute)
    const alerts = [{ labels: { alertname: 'DiskFull' } }]
    expect((await server.send('POST /api/v2/alerts', bob, alerts)).status).toBe(200)
    await server.restart()
    await expect(stream.text()).resolves.toContain('event:')
  })
})

describe.each(['HTTP/1.1 over TLS', 'HTTP/2'] as const)('an open connection with %s', (protocol) => {
  const tls = {
    ...mutualTls,
    client_auth_type: 'RequireAndVerifyClientCert',
    client_allowed_sans: ['a.example', 'b.example'],
  }
  const certificate = certificateFor('client', ['a.example'])
  const other = createCertificate({ name: 'other authority' }).cert

  test.each([
    ['its name is deleted', { client_allowed_sans: ['b.example'] }, authority.cert, 'closed'],
    ['its authority is deleted', {}, other, 'closed'],
    ['the last authority is deleted', {}, '', 'closed'],
    ['another name is deleted', { client_allowed_sans: ['a.example'] }, authority.cert, 200],
    ['an authority is added', {}, other + authority.cert, 200],
  ])('when %s', async (_, change, authorities, expected) => {
    await using server = await securedServer({ tls_server_config: tls })
    using send = protocols[protocol].open(server.port, certificate)
    expect(await send(ready)).toBe(200)
    await server.configure({ tls_server_config: { ...tls, ...change } })
    await server.directory.write('ca.crt', authorities)
    expect(await send(ready).catch(() => 'closed')).toBe(expected)
  })
})

test.each(['', '{}'])('a port with TLS still requires a certificate when its file becomes %j', async (text) => {
  await using server = await securedServer({
    tls_server_config: { ...mutualTls, client_auth_type: 'RequireAndVerifyClientCert' },
  })
  await server.configure(text)
  using anonymous = protocols['HTTP/1.1 over TLS'].open(server.port)
  using known = protocols['HTTP/1.1 over TLS'].open(server.port, certificateFor('client'))
  expect([await anonymous(ready).catch(() => 'closed'), await known(ready)]).toEqual(['closed', 200])
})
