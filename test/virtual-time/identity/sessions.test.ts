// Logins, sessions and logouts against a provider that misbehaves on request. test/browser/login.test.ts has a real
// one.
// @module-tag bulk

import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { hour, minute, second } from '../../../src/model/time/instant.ts'
import { type SecuredServer, securedServer } from '../../support/identity/secured-server.ts'
import {
  cookieOf,
  forgeries,
  sessionSecret,
  signingKey,
  type TokenIssuer,
  tokenIssuer,
} from '../../support/identity/token-issuer.ts'

const ada = { email: 'ada@example.com', groups: ['sre'], sub: 'ada', sid: 'laptop' }
const externalURL = 'https://tocsin.example'

let issuer: TokenIssuer
let server: SecuredServer

const config = (oidc: object = {}) => ({
  tocsin: { oidc: { ...issuer.oidc, ...oidc }, role_bindings: [{ role: 'admin', groups: ['sre'] }] },
})
const status = async ({ cookie }: { readonly cookie: string }) => (await server.whoAmI({ cookie })).status

async function logIn(claims: object, options: Parameters<TokenIssuer['beginLogin']>[2] = {}) {
  const { callback, cookie } = await issuer.beginLogin(server, claims, options)
  return server.send(callback, { cookie })
}

beforeEach(async () => {
  issuer = await tokenIssuer()
  server = await securedServer(config(), { externalURL })
})

afterEach(async () => {
  await server[Symbol.asyncDispose]()
  await issuer[Symbol.asyncDispose]()
  expect(server.log.join()).not.toMatch(/eyJ|the-client-secret|a-secret-for/)
})

describe('a login', () => {
  test('sets a protected cookie, even for a user with a thousand groups', async () => {
    const { headers } = await logIn({ ...ada, groups: ['sre', ...Array.from({ length: 1000 }, (_, i) => `g${i}`)] })
    expect(headers.getSetCookie()[0]).toMatch(
      /^__Host-tocsin-session=[^;]{1,999}; Path=\/; Max-Age=28800; HttpOnly; SameSite=Lax; Secure$/,
    )
  })

  test('returns to a route of the page, and nowhere else', async () => {
    const target = async (wanted: string) =>
      (await logIn(ada, { query: `?return=${encodeURIComponent(wanted)}` })).headers.get('location')
    expect(await target('#/silences?a=%22b%22')).toBe(`${externalURL}/#/silences?a=%22b%22`)
    for (const wanted of [
      '//evil.example',
      'https://evil.example',
      '#\r\nset-cookie: a=b',
      '#é',
      `#${'"'.repeat(2000)}`,
    ])
      expect(await target(wanted)).toBe(`${externalURL}/`)
  })

  test('refuses a state that is foreign, replayed or old', async () => {
    const own = await issuer.beginLogin(server, ada)
    const foreign = await issuer.beginLogin(server, ada)
    const finish = async (callback: string, cookie: string) => (await server.send(callback, { cookie })).status
    expect(await finish(foreign.callback, '')).toBe(403)
    expect(await finish(foreign.callback, own.cookie)).toBe(403)
    expect(await finish(foreign.callback, `${foreign.cookie.split('=')[0]}=${own.cookie.split('=')[1]}`)).toBe(403)
    expect(await finish(own.callback, own.cookie)).toBe(302)
    expect(await finish(own.callback, own.cookie)).toBe(403)
    await server.clock.advance(11 * minute)
    expect(await finish(foreign.callback, foreign.cookie)).toBe(403)
  })

  test('refuses forged ID tokens', async () => {
    for (const [name, forge] of Object.entries(forgeries)) {
      const response = await logIn(ada, { issue: (claims) => forge(issuer, claims) })
      expect([response.status, cookieOf(response.headers)], name).toEqual([403, ''])
    }
  })

  test.each([
    ['an HMAC with the public key', ['HS256'], 'choose a signing key'],
    ['an HMAC with the public key', ['RS256'], 'choose a signing key'],
    ['a start in the future', ['ES256'], 'not valid yet: compare the clock'],
    ['an expiry in the past', ['ES256'], 'expired already: compare the clock'],
  ])('says what to do about %s if the provider offers %s', async (name, algorithms, remedy) => {
    issuer.more.metadata = { id_token_signing_alg_values_supported: algorithms }
    const response = await logIn(ada, { issue: (claims) => forgeries[name]!(issuer, claims) })
    expect(response).toMatchObject({ status: 403, text: expect.stringContaining(remedy) })
  })

  test.each([
    [{ nonce: 'of another login' }, 'nonce'],
    [{ email_verified: false }, 'has not verified the address ada@example.com. An admin can have the provider mark it'],
    [{ email_verified: undefined }, 'has not verified'],
    [{ email: 'ada\nlevel=INFO' }, 'check username_claim'],
    [{ email: '<script>', groups: 'sre-fans' }, '&#60;script&#62; has no role'],
  ])('refuses the claims %j', async (claims, text) => {
    expect(await logIn({ ...ada, ...claims })).toMatchObject({ status: 403, text: expect.stringContaining(text) })
  })

  test('says that the provider is down, while sessions go on, and follows a new key afterwards', async () => {
    const session = await issuer.logIn(server, ada)
    const { callback, cookie } = await issuer.beginLogin(server, ada)
    issuer.state.isDown = true
    const unavailable = { status: 503, text: expect.stringContaining('The identity provider is not available') }
    expect(await server.send(callback, { cookie })).toMatchObject(unavailable)
    await server.restart()
    expect(await server.send('GET /-/login')).toMatchObject(unavailable)
    expect(await status(session)).toBe(200)
    expect((await server.send('POST /-/logout', session)).json()).toEqual({ location: `${externalURL}/-/logout/done` })
    Object.assign(issuer.state, { isDown: false, key: signingKey() })
    await server.clock.advance(10 * second)
    expect((await logIn(ada)).status).toBe(302)
  })
})

describe('a session', () => {
  test('cannot be forged or moved to another provider', async () => {
    const session = await issuer.logIn(server, ada)
    const [head, body = '', signature] = session.cookie.split('.')
    const edited = Buffer.from(Buffer.from(body, 'base64url').toString().replace('ada@', 'bob@')).toString('base64url')
    expect(await status({ cookie: `${head}.${edited}.${signature}` })).toBe(401)
    expect(await status({ cookie: `__Host-tocsin-session=eyJhbGciOiJub25lIn0.${body}.` })).toBe(401)
    const pending = (await issuer.beginLogin(server, ada)).cookie
    expect(await status({ cookie: pending.replace(/login-[^=]+/, 'session') })).toBe(401)
    await server.configure(config({ issuer: 'https://other.example' }))
    expect(await status(session)).toBe(401)
  })

  test('writes only with its own CSRF token', async () => {
    const own = await issuer.logIn(server, ada)
    const other = await issuer.logIn(server, ada)
    const reload = async (headers: Record<string, string>) => (await server.send('POST /-/reload', headers)).status
    const { cookie } = own
    expect([await reload({ cookie }), await reload({ ...other, cookie }), await reload(own)]).toEqual([403, 403, 200])
  })

  test('ends when it is idle, and at its maximum age however often it is used', async () => {
    await server.configure(config({ session_idle_timeout: '30m', session_max_age: '1h' }))
    const first = await issuer.logIn(server, ada)
    let { cookie } = first
    for (let i = 0; i < 2; i++) {
      await server.clock.advance(hour / 3)
      expect(cookieOf((await server.send('GET /favicon.svg', { cookie })).headers)).toBe('')
      cookie = cookieOf((await server.whoAmI({ cookie })).headers)
    }
    expect([await status(first), await status({ cookie })]).toEqual([401, 200])
    await server.clock.advance(hour / 3)
    expect(await status({ cookie })).toBe(401)
  })

  test('moves to a new secret', async () => {
    const old = await issuer.logIn(server, ada)
    await server.directory.write('secrets', `new-${sessionSecret}\n${sessionSecret}\n`)
    await server.configure(config({ session_secret: undefined, session_secret_file: 'secrets' }))
    await server.clock.advance(minute)
    const cookie = cookieOf((await server.whoAmI(old)).headers)
    await server.directory.write('secrets', `new-${sessionSecret}\n`)
    expect([await status(old), await status({ cookie })]).toEqual([401, 200])
  })
})

describe('a logout', () => {
  const events = { 'http://schemas.openid.net/event/backchannel-logout': {} }
  const backChannel = async (token: Promise<string>) => {
    const headers = { 'content-type': 'application/x-www-form-urlencoded' }
    return (
      await server.send('POST /-/logout/back-channel', headers, new URLSearchParams({ logout_token: await token }))
    ).status
  }

  test('ends copies of the cookie and the live stream, and outlasts a restart', async () => {
    const session = await issuer.logIn(server, ada)
    const other = await issuer.logIn(server, ada)
    const stream = await fetch(`${server.url}/api/tocsin/v1/live`, { headers: session })
    await server.send('POST /-/logout', session)
    await expect(stream.text()).rejects.toThrow('terminated')
    await server.restart()
    expect([await status(session), await status(other)]).toEqual([401, 200])
  })

  test('by the back channel ends one session or all of a user, but no later one', async () => {
    const laptop = await issuer.logIn(server, ada)
    const phone = await issuer.logIn(server, { ...ada, sid: 'phone' })
    expect(await backChannel(issuer.sign({ events, sub: 'ada', sid: 'laptop' }))).toBe(200)
    expect([await status(laptop), await status(phone)]).toEqual([401, 200])
    const everywhere = issuer.sign({ events, sub: 'ada' })
    await backChannel(everywhere)
    await server.clock.advance(second)
    const later = await issuer.logIn(server, ada)
    expect([await backChannel(everywhere), await status(phone), await status(later)]).toEqual([400, 401, 200])
  })

  test('by the back channel needs a genuine logout token', async () => {
    const session = await issuer.logIn(server, ada)
    for (const [name, forge] of Object.entries(forgeries))
      expect(await backChannel(forge(issuer, { events, ...ada })), name).toBe(400)
    for (const claims of [ada, { events }, { events, ...ada, nonce: 'n' }, { events, ...ada, iat: 1 }])
      expect(await backChannel(issuer.sign(claims))).toBe(400)
    expect(await backChannel(Promise.resolve('a'.repeat(20_000)))).toBe(413)
    expect(await status(session)).toBe(200)
  })

  test('by the front channel needs the session, and no other issuer', async () => {
    const laptop = await issuer.logIn(server, ada)
    const phone = await issuer.logIn(server, { ...ada, sid: 'phone' })
    for (const query of ['', 'iss=https://other.example&sid=laptop', `iss=${issuer.url}&sid=guess`])
      await server.send(`GET /-/logout/front-channel?${query}`, laptop)
    expect(await status(laptop)).toBe(200)
    await server.send(`GET /-/logout/front-channel?iss=${issuer.url}&sid=laptop`)
    await server.restart()
    await server.send(`GET /-/logout/front-channel?iss=${issuer.url}&sid=phone`)
    expect([await status(laptop), await status(phone)]).toEqual([401, 401])
  })
})
