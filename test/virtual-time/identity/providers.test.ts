// The providers that companies have, each as a mock with the claims of its documentation.
// @module-tag bulk

import { readdirSync, readFileSync } from 'node:fs'
import { decodeJwt } from 'jose'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { type SecuredServer, securedServer } from '../../support/identity/secured-server.ts'
import { cookieOf, type TokenIssuer, tokenIssuer } from '../../support/identity/token-issuer.ts'

let issuer: TokenIssuer
let server: SecuredServer

const bindings = [
  { role: 'admin', groups: ['sre'] },
  { role: 'silencer', users: ['kim@example.com', 'Grace'] },
]
const configure = (oidc: object = {}, more: readonly object[] = []) =>
  server.configure({ tocsin: { oidc: { ...issuer.oidc, ...oidc }, role_bindings: [...bindings, ...more] } })

/** Returns the role after a login with these claims, or else the page with the refusal. */
async function outcome(claims: object): Promise<string> {
  const { callback, cookie } = await issuer.beginLogin(server, { email_verified: undefined, ...claims })
  const { status, text, headers } = await server.send(callback, { cookie })
  return status === 302 ? (await server.whoAmI({ cookie: cookieOf(headers) })).json().role : text
}

beforeEach(async () => {
  issuer = await tokenIssuer()
  server = await securedServer({ tocsin: { oidc: issuer.oidc, role_bindings: bindings } })
})

afterEach(async () => {
  await server[Symbol.asyncDispose]()
  await issuer[Symbol.asyncDispose]()
  expect(server.log.join()).not.toContain('eyJ')
})

describe('Entra ID', () => {
  const member = { tid: 'tenant', ver: '2.0', email: 'Kim@Example.com', preferred_username: 'kim@example.com' }
  const overage = { _claim_names: { groups: 'src1' }, _claim_sources: { src1: { endpoint: 'https://graph.example' } } }
  const other = { ...member, email: 'ada@example.com', preferred_username: 'ada@example.com' }

  test.each([
    ['a member', member, /^silencer$/],
    ['another sign-in name', { ...member, preferred_username: 'k123@example.com' }, /not verified.*xms_edov/],
    [
      'another sign-in name with xms_edov',
      { ...member, preferred_username: 'k123@example.com', xms_edov: true },
      /^silencer$/,
    ],
    ['xms_edov as "1"', { ...member, preferred_username: 'k123@example.com', xms_edov: '1' }, /^silencer$/],
    ['an unverified domain', { ...member, xms_edov: false }, /not verified/],
    ['xms_edov as "0"', { ...member, xms_edov: '0' }, /not verified/],
    ['a guest', { ...member, idp: 'https://sts.example/other/' }, /not verified.*xms_edov/],
    ["a member's claims from another provider", { ...member, tid: undefined }, /not verified.*username_claim/],
    ['no mailbox', { ...member, email: undefined }, /has sent a name in: preferred_username/],
    ['more than 200 groups', { ...other, ...overage }, /has no role. The identity provider has sent no groups.*200/],
  ])('%s', async (_, claims, expected) => {
    expect(await outcome(claims)).toMatch(expected)
  })

  test('the log says why a user with too many groups has only the role of everyone', async () => {
    await configure({}, [{ role: 'viewer', all_users: true }])
    expect(await outcome({ ...other, ...overage })).toBe('viewer')
    expect(server.log.join()).toMatch(/ada@example.com: The identity provider has sent no groups/)
  })

  test('a logout by the front channel has no iss', async () => {
    const session = await issuer.logIn(server, { ...member, sid: 'laptop' })
    expect((await server.send('GET /-/logout/front-channel?sid=laptop')).status).toBe(200)
    expect((await server.whoAmI(session)).status).toBe(401)
  })
})

describe('Okta', () => {
  const kim = { sub: '00u1', email: 'kim@example.com', groups: ['sre'] }
  const logOut = async (session: Record<string, string>) =>
    new URL((await server.send('POST /-/logout', session)).json().location)

  beforeEach(() => {
    issuer.more.metadata = { end_session_endpoint: `${issuer.url}/logout` }
  })

  test('only UserInfo says that the address is verified', async () => {
    issuer.more.userInfo = (response) => response.end(JSON.stringify({ ...kim, email_verified: true }))
    expect(await outcome(kim)).toBe('admin')
  })

  test('the logout has the ID token as its hint, also after a restart, and the disk does not show it', async () => {
    const first = await issuer.logIn(server, kim)
    const second = await issuer.logIn(server, { ...kim, sub: '00u2' })
    await server.restart()
    const data = `${server.directory.path}/data`
    for (const file of readdirSync(data).filter((name) => name.includes('.db')))
      expect(readFileSync(`${data}/${file}`, 'latin1')).not.toContain('eyJhbGci')
    const hintOf = async (session: typeof first) =>
      decodeJwt(`${(await logOut(session)).searchParams.get('id_token_hint')}`)
    expect([await hintOf(second), await hintOf(first)]).toMatchObject([{ sub: '00u2' }, { sub: '00u1' }])
  })

  test('provider_logout: false stays at Tocsin', async () => {
    await configure({ provider_logout: false })
    expect((await logOut(await issuer.logIn(server, kim))).href).toBe(`${server.url}/-/logout/done`)
  })
})

describe.each([{}, { 'www-authenticate': 'Bearer error="invalid_token"' }])(
  'AD FS refuses UserInfo with %j',
  (headers) => {
    test.each([
      ['kim@example.com', /^silencer$/],
      ['ada@example.com', /has no role. .*UserInfo has answered with status 401/],
    ])('%s', async (upn, expected) => {
      issuer.more.userInfo = (response) => response.writeHead(401, headers).end()
      await configure({ username_claim: 'upn' })
      expect(await outcome({ upn })).toMatch(expected)
    })
  },
)

test.each([{}, { 'www-authenticate': 'Basic realm="id"' }])(
  'invalid_client with %j names the keys to check',
  async (headers) => {
    issuer.more.token = (response) => response.writeHead(401, headers).end('{"error":"invalid_client"}')
    expect(await outcome({ email: 'kim@example.com' })).toContain('client_id, client_secret and client_auth_method')
  },
)

test.each([
  ['realm_access.roles', { realm_access: { roles: ['sre'] } }],
  ['resource_access.alerts.example.roles', { resource_access: { 'alerts.example': { roles: ['sre'] } } }],
  ['https://example.org/groups', { 'https://example.org/groups': ['sre'] }],
])('groups in %s', async (claim, claims) => {
  await configure({ groups_claim: claim })
  expect(await outcome({ email: 'ada@example.com', email_verified: true, ...claims })).toBe('admin')
})

test.each([
  ['KIM@example.COM', /^silencer$/],
  ['\u212aim@example.com', /has no role/],
  ['grace', /has no role/],
])('only addresses are compared without regard to case: %s', async (upn, expected) => {
  await configure({ username_claim: 'upn' })
  expect(await outcome({ upn })).toMatch(expected)
})

describe('a browser with many tabs', () => {
  const kim = { email: 'kim@example.com' }

  test('20 that log in at once have less than 2 kB of cookies, and each returns to its route', async () => {
    const tabs = await Promise.all(
      Array.from({ length: 20 }, (_, tab) => issuer.beginLogin(server, kim, { query: `?return=%23/silences/${tab}` })),
    )
    const cookie = tabs.map((tab) => tab.cookie).join('; ')
    expect(cookie.length).toBeLessThan(2000)
    for (const [tab, { callback }] of tabs.entries())
      expect((await server.send(callback, { cookie })).headers.get('location')).toBe(`${server.url}/#/silences/${tab}`)
  })

  test('new logins with long routes delete the cookies of the oldest', async () => {
    const jar = new Set<string>()
    for (let tab = 0; tab < 50; tab++) {
      const { headers } = await server.send(`GET /-/login?return=%23${'a'.repeat(500)}`, {
        cookie: [...jar].join('; '),
      })
      jar.add(cookieOf(headers))
      for (const deleted of headers.getSetCookie().slice(1))
        for (const cookie of jar) if (cookie.startsWith(`${deleted.split(';')[0]}`)) jar.delete(cookie)
    }
    expect(jar.size).toBe(4)
  })

  test('a tab whose login has expired goes to the page if another one has logged in', async () => {
    const { callback } = await issuer.beginLogin(server, kim)
    const { status, headers } = await server.send(callback, await issuer.logIn(server, kim))
    expect([status, headers.get('location'), headers.getSetCookie()]).toEqual([302, `${server.url}/`, []])
  })
})
