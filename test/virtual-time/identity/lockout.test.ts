// Prometheus is locked out, or the web configuration is broken: the server says so, and resolves nothing.
// @module-tag bulk

import { expect, test } from 'vitest'
import { minute, second } from '../../../src/model/time/instant.ts'
import {
  bearer,
  type SecuredServer,
  securedServer,
  tokenEntries,
  tokenOf,
} from '../../support/identity/secured-server.ts'

const admin = bearer(tokenOf('admin'))
const prometheus = bearer(tokenOf('prometheus'))

function webConfig(role: string, postsAlerts = true) {
  const role_bindings = [
    { role, tokens: ['admin'] },
    { role: 'viewer', tokens: ['prometheus'], post_alerts: postsAlerts },
  ]
  return { tocsin: { tokens: tokenEntries('admin', 'prometheus'), role_bindings } }
}

/** Posts an alert as Prometheus does, and lets a minute pass. Returns the status. */
async function resend(server: SecuredServer, headers = prometheus, path = '/api/v2/alerts') {
  const endsAt = new Date(server.clock.now() + 4 * minute).toISOString()
  const alert = { labels: { alertname: 'NodeDown' }, endsAt, generatorURL: 'http://prometheus.example/graph' }
  const { status } = await server.send(`POST ${path}`, headers, [alert])
  await server.clock.advance(minute)
  return status
}

async function problems(server: SecuredServer) {
  const { problems } = (await server.send('GET /api/tocsin/v1/operation', admin)).json()
  return problems.map(({ rule, detail }: Record<string, string>) => `${rule}: ${detail}`)
}

const firing = async (server: SecuredServer) => (await server.send('GET /api/v2/alerts', admin)).json().length
const logged = (server: SecuredServer, rule: string) => server.log.filter((line) => line.includes(`rule=${rule}`))

test.each([
  [401, bearer(tokenOf('unknown')), '/api/v2/alerts', 'the password or token is missing or wrong'],
  [404, prometheus, '/alerts/api/v2/alerts', 'the path is wrong'],
  [410, prometheus, '/api/v1/alerts', 'API v1'],
])('alerts that keep getting status %s are announced, and do not time out', async (status, headers, path, cause) => {
  await using server = await securedServer(webConfig('admin'))
  await resend(server)
  for (let count = 0; count < 20; count++) await resend(server, headers, path)
  expect(await firing(server)).toBe(1)
  expect(await problems(server)).toEqual([expect.stringMatching(`^TocsinAlertsRefused: 127.0.0.1: status .*${cause}`)])
  expect(logged(server, 'TocsinAlertsRefused')).toEqual([expect.stringContaining(`status ${status}`)])

  expect(await resend(server)).toBe(200)
  await server.clock.advance(4 * minute)
  expect([await problems(server), await firing(server)]).toEqual([[], 0])
})

test('a client that is accepted does not hide a refused one with the same address', async () => {
  await using server = await securedServer(webConfig('admin'))
  await resend(server)
  for (let count = 0; count < 20; count++) {
    expect((await server.send('POST /api/v2/alerts', admin, [])).status).toBe(200)
    await resend(server, bearer(tokenOf('unknown')))
  }
  expect(await firing(server)).toBe(1)
})

test.each([
  ['tries another wrong token', (count: number) => (count < 6 ? 'old' : 'typo')],
  ['has a new wrong token each time', (count: number) => `token${count}`],
  ['is accepted once in between', (count: number) => (count === 2 ? 'prometheus' : 'old')],
])('an alert does not time out if its client %s', async (_, tokenAt) => {
  await using server = await securedServer(webConfig('admin'))
  await resend(server)
  for (let count = 0; count < 14; count++) await resend(server, bearer(tokenOf(tokenAt(count))))
  expect([await firing(server), await problems(server)]).toEqual([1, [expect.stringContaining('status 401')]])
})

test('an alert does not time out if another client with the same address was refused first, and is accepted again', async () => {
  await using server = await securedServer(webConfig('admin'))
  for (let count = 0; count < 15; count++) {
    await server.send('POST /api/v2/alerts', count < 5 ? bearer(tokenOf('first')) : admin, [])
    await server.clock.advance(2 * second)
    await resend(server, count < 3 ? prometheus : bearer(tokenOf('second')))
  }
  expect(await firing(server)).toBe(1)
})

test('an alert does not time out if the body of its posts cannot be read', async () => {
  await using server = await securedServer(webConfig('admin'))
  await resend(server)
  for (let count = 0; count < 10; count++) {
    expect((await server.send('POST /api/v2/alerts', prometheus, 'no list')).status).toBe(400)
    await server.clock.advance(minute)
  }
  expect(await firing(server)).toBe(1)
})

test.each([
  ['the same token', () => 'unknown'],
  ['a new token each time', (count: number) => `token${count}`],
])(
  'an alert times out if its Prometheus is still accepted, although a client with %s is refused',
  async (_, tokenAt) => {
    await using server = await securedServer(webConfig('admin'))
    await resend(server, bearer(tokenOf('unknown')))
    await resend(server)
    for (let count = 0; count < 5; count++) {
      const other = { labels: { alertname: 'Other' }, generatorURL: 'http://prometheus.example/graph?g0.expr=other' }
      expect((await server.send('POST /api/v2/alerts', prometheus, [other])).status).toBe(200)
      await resend(server, bearer(tokenOf(tokenAt(count))))
    }
    const alerts = (await server.send('GET /api/v2/alerts', admin)).json()
    expect(alerts).toMatchObject([{ labels: { alertname: 'Other' } }])
  },
)

test('an invalid alert beside valid ones is announced, but keeps no other alert firing', async () => {
  await using server = await securedServer(webConfig('admin'))
  await resend(server)
  for (let count = 0; count < 5; count++) {
    const alerts = [{ labels: {} }, { labels: { alertname: 'Valid' } }]
    expect((await server.send('POST /api/v2/alerts', prometheus, alerts)).status).toBe(400)
    await server.clock.advance(minute)
  }
  expect([await firing(server), await problems(server)]).toEqual([1, [expect.stringContaining('status 400')]])
})

test('a stray request is no problem', async () => {
  await using server = await securedServer(webConfig('admin'))
  for (let count = 0; count < 3; count++) {
    expect((await server.send('POST /api/v2/alerts', {}, [])).status).toBe(401)
    await server.clock.advance(2 * second)
  }
  expect([await problems(server), logged(server, 'TocsinAlertsRefused')]).toEqual([[], []])
})

test('a misspelled role keeps the last valid web configuration in force, and is announced', async () => {
  await using server = await securedServer(webConfig('admin'))
  await server.configure(webConfig('amdin', false))
  expect([await resend(server), await resend(server)]).toEqual([200, 200])
  expect(await problems(server)).toEqual([
    expect.stringMatching(/^TocsinWebConfigurationRefused: .*web.yml:1:.*amdin/s),
  ])
  expect(logged(server, 'TocsinWebConfigurationRefused')).toHaveLength(1)

  await server.configure(webConfig('admin', false))
  expect([await resend(server), await problems(server)]).toEqual([403, []])
})

test('a refused web configuration applies once the file that it names is there', async () => {
  await using server = await securedServer(webConfig('admin'))
  const { tocsin } = webConfig('admin', false)
  const oidc = {
    issuer: 'http://127.0.0.1:1',
    client_id: 'tocsin',
    client_secret_file: 'secret',
    session_secret: 'ab'.repeat(32),
  }
  await server.configure({ tocsin: { ...tocsin, oidc } })
  expect([await resend(server), await problems(server)]).toEqual([200, [expect.stringContaining('ENOENT')]])
  await server.directory.write('secret', 'now it is there')
  await server.clock.advance(second)
  expect([await resend(server), await problems(server)]).toEqual([403, []])
})
