// Requests every route with every method, as every kind of identity with every role, over each protocol.

import { hashSync } from 'bcryptjs'
import { expect, test } from 'vitest'
import { tocsinRoot } from '../../../src/api/api-route.ts'
import {
  basic,
  bearer,
  mutualTls,
  securedServer,
  tokenEntries,
  tokenOf,
} from '../../support/identity/secured-server.ts'
import { signingKey, tokenIssuer } from '../../support/identity/token-issuer.ts'
import type { KeyAndCertificate } from '../../support/servers/certificates.ts'
import { certificateFor } from '../../support/servers/listening-server.ts'
import { methods, protocols } from '../../support/servers/status-clients.ts'

/** Each user is named after its role. `guest` has none, and `sender` is a viewer with `post_alerts`. */
const users = ['guest', 'viewer', 'sender', 'silencer', 'admin']

const loginPaths = {
  '/-/login': ['GET'],
  '/-/login/callback': ['GET'],
  '/-/logout': ['POST'],
  '/-/logout/done': ['GET'],
  '/-/logout/back-channel': ['POST'],
  '/-/logout/front-channel': ['GET'],
}

const routes = await (async () => {
  await using server = await securedServer({})
  const declared = [...Map.groupBy(server.routes, ({ path }) => path)].map(([path, list]) => ({
    path,
    known: list.map(({ method }): string => method),
  }))
  const others: Record<string, readonly string[]> = {
    ...loginPaths,
    '/favicon.svg': ['GET'],
    '/assets/a.js': ['GET'],
    '/other': [],
  }
  return [...declared, ...Object.entries(others).map(([path, known]) => ({ path, known }))]
})()

const readable =
  /^\/(?:groups|identity|receivers|routes|operation|views|history.*|report|escalations.*|explain|shifts|handovers|silence\/:id\/latest|live|openapi\.json)$/

/** Says who may send a request, independently of the server's own table. */
function allowedUsers(method: string, { path, known }: (typeof routes)[number]): readonly string[] | 'anyone' {
  const withRole = users.slice(1)
  if (!known.includes(method) || path === '/-/logout') return withRole
  if (['acknowledgements', 'escalations', 'overrides'].some((name) => path === `${tocsinRoot}/${name}`))
    return method === 'GET' ? withRole : ['silencer', 'admin']
  if (path === `${tocsinRoot}/dead-letters` && method === 'GET') return withRole
  if (path in loginPaths) return 'anyone'
  if (path.startsWith(`${tocsinRoot}/schedule`)) return method === 'GET' ? withRole : ['silencer', 'admin']
  if (path.startsWith(tocsinRoot) && !readable.test(path.slice(tocsinRoot.length))) return ['admin']
  if (method === 'GET' || method === 'HEAD') return withRole
  if (/^\/api\/v\d\/silence/.test(path)) return ['silencer', 'admin']
  return /^\/api\/v\d\/alerts$/.test(path) ? ['sender', 'admin'] : ['admin']
}

function bindingsOf(user: string, sources: readonly string[]): readonly object[] {
  const grant = ['guest', 'sender'].includes(user) ? { role: 'viewer', post_alerts: true } : { role: user }
  const subjects = { users: [user], groups: [`system:serviceaccounts:${user}`], tokens: [user] }
  return sources.map((source) => ({ ...grant, ...subjects, source }))
}

interface Client {
  readonly kind: string
  /** Absent for a client that has to be refused as unauthenticated. */
  readonly user?: string
  readonly headers?: Readonly<Record<string, string>>
  readonly certificate?: KeyAndCertificate
}

const runs = [
  { over: 'HTTP/1.1', identities: 'tokens', usesAll: false },
  ...Object.keys(protocols).map((over) => ({ over, identities: 'all identities', usesAll: true })),
]

for (const { over, identities, usesAll } of runs)
  test(`every route, method and role with ${identities} over ${over}`, async () => {
    const { isTls, open } = protocols[over as keyof typeof protocols]
    await using issuer = await tokenIssuer()
    const config = (bound: readonly string[], tls: boolean) => {
      const sources = [
        'basic_auth_users',
        'oidc',
        'kubernetes',
        'trusted_proxy',
        ...(tls ? ['client_certificates'] : []),
      ]
      return {
        ...(tls && { tls_server_config: mutualTls }),
        basic_auth_users: Object.fromEntries(users.map((user) => [user, hashSync('secret', 4)])),
        tocsin: {
          tokens: tokenEntries(...users),
          oidc: issuer.oidc,
          kubernetes: { audiences: ['tocsin'], api_server: issuer.url },
          trusted_proxy: { addresses: ['127.0.0.1'], user_header: 'X-User' },
          client_certificates: tls ? users.map((name) => ({ subject: `CN=${name}`, name })) : [],
          role_bindings: bound.flatMap((user) => bindingsOf(user, sources)),
        },
      }
    }
    // The sessions come from another instance, at which the guest still had a role.
    await using other = await securedServer(config(users, false))
    await using server = await securedServer(config(users.slice(1), isTls))
    const account = (user: string) => ({ sub: `system:serviceaccount:${user}:default` })
    const clients: Client[] = [
      { kind: 'no credentials' },
      { kind: 'wrong password', headers: basic('admin', 'wrong') },
      { kind: 'wrong token', headers: bearer(tokenOf('wrong')) },
      { kind: 'forged service account', headers: bearer(await issuer.sign(account('admin'), signingKey())) },
      { kind: 'forged session', headers: { cookie: `tocsin-session=${await issuer.sign({ aud: 'session' })}` } },
      ...(isTls ? [{ kind: 'unknown certificate', certificate: certificateFor('unknown') }] : []),
    ]
    for (const user of users) {
      clients.push(
        { user, kind: 'password', headers: basic(user, 'secret') },
        { user, kind: 'token', headers: bearer(tokenOf(user)) },
        { user, kind: 'service account', headers: bearer(await issuer.sign(account(user))) },
        { user, kind: 'proxy', headers: { 'x-user': user } },
        { user, kind: 'session', headers: await issuer.logIn(other, { email: user }) },
        ...(isTls ? [{ user, kind: 'certificate', certificate: certificateFor(user) }] : []),
      )
    }
    // The logout ends the session, so it comes last.
    const requests = routes
      .flatMap((route) => methods.map((method) => ({ route, method, line: `${method} ${route.path}` })))
      .sort((a, b) => Number(a.line === 'POST /-/logout') - Number(b.line === 'POST /-/logout'))
    const wrong: string[] = []
    for (const { kind, user, headers = {}, certificate } of clients.filter(({ kind }) => usesAll || kind === 'token')) {
      using send = open(server.port, certificate)
      for (const { route, method, line } of requests) {
        const status = await send({ method, headers, path: route.path.replace(/:\w+/, '0'.repeat(32)) })
        const allowed = allowedUsers(method, route)
        const isAllowed = allowed === 'anyone' || allowed.includes(user ?? '')
        // The callback refuses a request that continues no login, unless another tab has logged in.
        const isStrayCallback = line === 'GET /-/login/callback' && (kind !== 'session' || user === undefined)
        const refusal = isStrayCallback ? 403 : isAllowed ? undefined : user === undefined ? 401 : 403
        const found = [401, 403, 429].includes(status) || status >= 500 ? status : undefined
        if (found !== refusal) wrong.push(`${line} as ${user} by ${kind}: ${status}`)
      }
    }
    expect(wrong).toEqual([])
  })
