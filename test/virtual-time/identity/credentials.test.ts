// Passwords, tokens, proxies and certificates, with the attacks on each, and the rate limit.
// @module-tag bulk

import { once } from 'node:events'
import { request } from 'node:http'
import { connect } from 'node:tls'
import { hashSync } from 'bcryptjs'
import { describe, expect, test } from 'vitest'
import { networkOf } from '../../../src/api/identity/network-of.ts'
import { minute, second } from '../../../src/model/time/instant.ts'
import {
  basic,
  bearer,
  mutualTls,
  securedServer,
  tokenEntries,
  tokenOf,
} from '../../support/identity/secured-server.ts'
import { createCertificate } from '../../support/servers/certificates.ts'
import { authority, certificateFor } from '../../support/servers/listening-server.ts'
import { protocols } from '../../support/servers/status-clients.ts'

const roles = {
  tokens: tokenEntries('viewer', 'admin'),
  role_bindings: [
    { role: 'viewer', tokens: ['viewer'] },
    { role: 'admin', tokens: ['admin'] },
  ],
}
const viewer = bearer(tokenOf('viewer'))
const admin = bearer(tokenOf('admin'))
const passwords = { ada: hashSync('secret', 4), bob: hashSync('secret', 4) }

describe('routes', () => {
  test('a route that declares nothing is for admins', async () => {
    await using server = await securedServer({ tocsin: roles })
    const undeclared = server.routes.filter(({ permission }) => permission === undefined)
    expect(undeclared).not.toEqual([])
    for (const { method, path } of undeclared)
      expect([path, (await server.send(`${method} ${path}`, viewer)).status]).toEqual([path, 403])
  })

  test('only admins may check and simulate configurations', async () => {
    const tocsin = {
      tokens: tokenEntries('viewer', 'silencer', 'admin'),
      role_bindings: [...roles.role_bindings, { role: 'silencer', tokens: ['silencer'] }],
    }
    await using server = await securedServer({ tocsin })
    // The handlers respond to POST with 415, because the body is not YAML.
    for (const [method, path, status] of [
      ['POST', '', 415],
      ['POST', '/check', 415],
      ['GET', '/config', 200],
      ['GET', '/schema.json', 200],
    ]) {
      const responses = [{}, viewer, bearer(tokenOf('silencer')), admin].map((headers) =>
        server.send(`${method} /api/tocsin/v1/simulation${path}`, headers),
      )
      expect((await Promise.all(responses)).map((response) => response.status)).toEqual([401, 403, 403, status])
    }
  })

  test('no other spelling of a path gets around its role', async () => {
    const config = { tocsin: roles, basic_auth_excluded_paths: ['/am/-/ready'] }
    await using server = await securedServer(config, { externalURL: 'http://tocsin.example/am' })
    using send = protocols['HTTP/1.1'].open(server.port)
    const paths = ['/am/-/reload', '/am/-/%72eload', '/%61m/-/reload', 'http://a/am/-/reload', '/am/-/reload?/-/login']
    for (const path of [...paths, '/am/api/v2/silences/', '/am/api/v2/alerts/'])
      expect([path, await send({ method: 'POST', path, headers: viewer })]).toEqual([path, 403])
    for (const path of ['/am/-/ready/../../metrics', '/am/metrics#/am/-/ready', '/am/-/ready;/x', '/', '/am/-/login'])
      expect([path, await send({ method: 'GET', path, headers: {} })]).toEqual([path, 401])
    expect((await server.send('GET /am/-/ready')).status).toBe(200)
    expect((await server.send('GET /am/api/v2/status', viewer)).status).toBe(200)
    expect((await server.send('GET /am/-/login', viewer)).status).toBe(404)
  })

  test('an excluded path opens no write but that of alerts', async () => {
    const excluded = ['/api/v2/alerts', '/api/v2/silences', '/-/reload']
    await using server = await securedServer({ tocsin: roles, basic_auth_excluded_paths: excluded })
    const responses = await Promise.all(excluded.map((path) => server.send(`POST ${path}`, {}, [])))
    expect(responses.map(({ status }) => status)).toEqual([200, 401, 401])
  })

  test('changes of the file apply at once, but an empty file does not open the server', async () => {
    await using server = await securedServer({ tocsin: roles })
    await server.configure('')
    expect((await server.whoAmI({})).status).toBe(401)
    await server.configure({ tocsin: { ...roles, role_bindings: roles.role_bindings.slice(1) } })
    expect((await server.whoAmI(viewer)).text).toBe('Forbidden: viewer has no role in role_bindings\n')
    expect((await server.whoAmI(admin)).json()).toEqual({ name: 'admin', source: 'tokens', role: 'admin' })
  })

  test('a page of another origin cannot write with the password that the browser remembers', async () => {
    await using server = await securedServer({ basic_auth_users: passwords, tocsin: {} })
    const post = async (origin: string) =>
      (await server.send('POST /api/v2/alerts', { ...basic('ada', 'secret'), origin }, [])).status
    expect([await post('https://evil.example'), await post('null'), await post(server.url)]).toEqual([403, 403, 200])
  })
})

describe('guessing', () => {
  test('after ten wrong passwords, not even the right one shows, and other users go on', async () => {
    await using server = await securedServer({ basic_auth_users: passwords, tocsin: {} })
    const status = async (user: string, password: string) => (await server.whoAmI(basic(user, password))).status
    for (let i = 0; i < 15; i++) expect(await status('bob', 'outdated')).toBe(401)
    expect(await status('ada', 'secret')).toBe(200)
    const guesses = await Promise.all(Array.from({ length: 30 }, (_, i) => status('ada', `guess${i}`)))
    expect(guesses.filter((found) => found === 401)).toHaveLength(10)
    const refused = await server.whoAmI({ ...basic('ada', 'secret'), 'x-forwarded-for': '192.0.2.1' })
    expect([refused.status, refused.headers.get('retry-after'), await status('bob', 'secret')]).toEqual([
      429,
      '60',
      200,
    ])
    await server.clock.advance(minute)
    expect(await status('ada', 'secret')).toBe(200)
    expect(server.log.join()).not.toMatch(/guess|outdated/)
  })

  test('an enormous password is refused without a comparison, which would accept it by its first 72 bytes', async () => {
    await using server = await securedServer({ basic_auth_users: { ada: hashSync('a'.repeat(72), 4) } })
    const status = async (length: number) => (await server.whoAmI(basic('ada', 'a'.repeat(length)))).status
    expect([await status(100), await status(10_000)]).toEqual([200, 401])
  })

  test('wrong tokens lock out no right one, and the hash is not a token', async () => {
    await using server = await securedServer({ tocsin: roles })
    expect((await server.whoAmI(bearer(roles.tokens[0]?.sha256 ?? ''))).status).toBe(401)
    for (let i = 0; i < 9; i++) await server.whoAmI(bearer(tokenOf(`guess${i}`)))
    expect((await server.whoAmI(bearer(tokenOf('another')))).status).toBe(429)
    const { text } = await server.send('GET /metrics', viewer)
    expect(text).toContain('tocsin_access_denied_total{reason="invalid credentials"} 10')
  })

  test.each([
    ['192.0.2.1', '192.0.2.1'],
    ['::ffff:192.0.2.1', '192.0.2.1'],
    ['2001:0DB8:0:1:a:b:c:d', '2001:db8:0:1'],
    ['2001:db8::1:a:b:c:d', '2001:db8:0:1'],
    ['::1', '0:0:0:0'],
  ])('%s counts as %s', (address, network) => expect(networkOf(address)).toBe(network))
})

describe('a trusted proxy', () => {
  const behind = (address: string) => ({
    basic_auth_users: passwords,
    tocsin: {
      tokens: roles.tokens,
      trusted_proxy: { addresses: [address], user_header: 'X-User', groups_header: 'X-Groups' },
      role_bindings: [
        { role: 'silencer', source: 'trusted_proxy', groups: ['sre'] },
        { role: 'admin', source: 'basic_auth_users', users: ['ada'], tokens: ['admin'] },
      ],
    },
  })

  test('names the user and the groups, but no user of another source', async () => {
    await using server = await securedServer(behind('127.0.0.0/8'))
    const headers = { 'x-user': Buffer.from('zoë').toString('latin1'), 'x-groups': 'dev, sre' }
    expect((await server.whoAmI(headers)).json()).toMatchObject({ name: 'zoë', role: 'silencer' })
    for (const name of ['ada', 'admin']) expect((await server.whoAmI({ 'x-user': name })).status).toBe(403)
    const twice = request(server.url, { headers: { 'x-user': ['eve', 'bob'], 'x-groups': 'sre' }, agent: false }).end()
    expect((await once(twice, 'response'))[0].resume().statusCode).toBe(401)
  })

  test('is not whoever claims to be forwarded by it', async () => {
    await using server = await securedServer(behind('10.0.0.1'))
    const { text } = await server.whoAmI({ 'x-user': 'eve', 'x-groups': 'sre', 'x-forwarded-for': '10.0.0.1' })
    expect(text).toBe('Unauthorized: 127.0.0.1 may not set x-user: it is not in trusted_proxy.addresses\n')
  })
})

describe('client certificates', () => {
  const config = {
    tls_server_config: mutualTls,
    tocsin: {
      client_certificates: ['CN=ada', 'CN=bob,O=Example'].map((subject) => ({ subject, name: 'ada' })),
      role_bindings: [{ role: 'admin', users: ['ada'] }],
    },
  }

  test.each([
    ['a listed subject', certificateFor('ada'), 200],
    ['a name that imitates two attributes', certificateFor('bob,O=Example'), 401],
    [
      'another authority',
      createCertificate({ name: 'ada', issuer: createCertificate({ name: 'authority' }) }),
      'closed',
    ],
  ])('%s', async (_, certificate, expected) => {
    await using server = await securedServer(config)
    using send = protocols['HTTP/1.1 over TLS'].open(server.port, certificate)
    expect(await send({ method: 'GET', path: '/-/ready', headers: {} }).catch(() => 'closed')).toBe(expected)
  })

  test('cannot be replaced by a renegotiation', async () => {
    await using server = await securedServer(config)
    const socket = connect(server.port, '127.0.0.1', { ca: authority.cert, maxVersion: 'TLSv1.2' }).resume()
    await once(socket, 'secureConnect')
    const outcome = await new Promise((resolve) => socket.on('error', resolve).renegotiate({}, resolve))
    socket.destroy()
    expect(String(outcome)).toMatch(/no renegotiation/)
  })
})

describe('the rate limit', () => {
  const limit = { requests_per_second: 0.5, burst: 1 }

  test.each([false, true])('is for each identity, with include_alerts: %s', async (include_alerts) => {
    await using server = await securedServer({ tocsin: { ...roles, rate_limit: { ...limit, include_alerts } } })
    expect((await server.whoAmI(admin)).status).toBe(200)
    const refused = await server.whoAmI(admin)
    expect([refused.status, refused.headers.get('retry-after')]).toEqual([429, '2'])
    expect((await server.whoAmI(viewer)).status).toBe(200)
    expect((await server.send('POST /api/v2/alerts', admin, [])).status).toBe(include_alerts ? 429 : 200)
    await server.clock.advance(2 * second)
    expect((await server.whoAmI(admin)).status).toBe(200)
  })

  test('is for each address without identities, and ignores addresses that a client has made up', async () => {
    await using server = await securedServer({
      tocsin: { rate_limit: limit, trusted_proxy: { addresses: ['127.0.0.1'] } },
    })
    const from = async (hops: string) => (await server.whoAmI({ 'x-forwarded-for': hops })).status
    expect([await from('192.0.2.1'), await from('192.0.2.2'), await from('192.0.2.9, 192.0.2.1')]).toEqual([
      200, 200, 429,
    ])
    const withPorts = ['192.0.2.3:4711', '192.0.2.4:4711', '[2001:db8::1]:4711', '192.0.2.3:4712', '2001:db8::1']
    expect(await Array.fromAsync(withPorts, from)).toEqual([200, 200, 200, 429, 429])
  })
})
