import { once } from 'node:events'
import { request } from 'node:http'
import { gunzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { apiFixture, fixtureConfig } from '../../../test/support/api-fixture.ts'
import { memoryStorage } from '../../../test/support/storage/memory-storage.ts'
import { SystemClock } from '../../platform/event-loop/clock.ts'
import { listen } from '../listen.ts'
import type { ApiServer } from '../server.ts'
import type { WireGroups } from './schema.ts'

const json = { 'content-type': 'application/json' }
const groups = '/api/tocsin/v1/groups'

function withAlerts() {
  const config = fixtureConfig()
  const receivers = config.receivers.map((receiver) => ({ ...receiver, integrations: [{ name: 'webhook', index: 0 }] }))
  const fixture = apiFixture({
    config: { ...config, receivers },
    deps: {
      lastResult: (_, { receiver }) =>
        receiver === 'db'
          ? { result: 'failed', at: 1000, reason: 'serverError', error: '503', lastSent: 500 }
          : { result: 'sent', at: 0, reason: 'first notification' },
      integrationRecord: ({ receiver }) => (receiver === 'db' ? { lastSent: { at: 500, groupKey: 'g' } } : {}),
    },
  })
  const post = (...alerts: object[]) =>
    fixture.server.inject({ method: 'POST', url: '/api/v2/alerts', headers: json, payload: JSON.stringify(alerts) })
  return { ...fixture, post }
}

test('groups with the last result of each integration, and each alert once', async () => {
  const { server, post } = withAlerts()
  await post({ labels: { alertname: 'A', team: 'db' } }, { labels: { alertname: 'B' } })
  const response: WireGroups = (await server.inject(groups)).json()
  expect(response.groups.map(({ receiver, alerts, counts }) => [receiver, alerts.length, counts.active])).toEqual([
    ['db', 1, 1],
    ['ops', 1, 1],
    ['default', 1, 1],
  ])
  expect(response.groups[0]?.integrations).toEqual([
    {
      name: 'webhook',
      index: 0,
      last: {
        result: 'failed',
        at: '1970-01-01T00:00:01.000Z',
        reason: 'serverError',
        error: '503',
        lastSent: '1970-01-01T00:00:00.500Z',
      },
    },
  ])
  expect(response.groups[1]?.integrations[0]?.last).toMatchObject({ result: 'sent', reason: 'first notification' })
  const listed = (await server.inject('/api/v2/alerts')).json()
  expect([...response.alerts].sort((a, b) => (a.fingerprint < b.fingerprint ? -1 : 1))).toEqual(listed)
  expect(new Set(response.groups.map(({ id }) => id)).size).toBe(3)
})

test('with ?alerts=false, groups still have their counts', async () => {
  const { server, post } = withAlerts()
  await post({ labels: { alertname: 'A', severity: 'critical' } }, { labels: { alertname: 'A', severity: 'warning' } })
  const response: WireGroups = (await server.inject(`${groups}?alerts=false`)).json()
  expect(response.alerts).toEqual([])
  expect(response.groups.map(({ counts }) => counts)).toEqual([{ active: 1, silenced: 0, inhibited: 1 }])
})

test('restored alerts are listed until they are received again, and never by /api/v2', async () => {
  const storage = memoryStorage()
  const post = (server: ApiServer, ...names: readonly string[]) => {
    const payload = JSON.stringify(names.map((alertname) => ({ labels: { alertname } })))
    return server.inject({ method: 'POST', url: '/api/v2/alerts', headers: json, payload })
  }
  await post(apiFixture({ storage }).server, 'A', 'B')

  const { server } = apiFixture({ storage })
  const restored = async () => {
    const response: WireGroups = (await server.inject(groups)).json()
    const names = new Map(response.alerts.map(({ fingerprint, labels }) => [fingerprint, labels.alertname]))
    return response.restored.map((fingerprint) => names.get(fingerprint)).sort()
  }
  expect(await restored()).toEqual(['A', 'B'])
  await post(server, 'B', 'C')
  expect(await restored()).toEqual(['A'])
  expect((await server.inject('/api/v2/alerts')).body).not.toContain('restored')
})

test('without alerts, the response has the end of the last one', async () => {
  const { server, post } = withAlerts()
  expect((await server.inject(groups)).json().lastEnded).toBeUndefined()
  await post({ labels: { alertname: 'A' }, startsAt: '2026-01-01T00:00:00Z', endsAt: '2026-01-02T00:00:00Z' })
  expect((await server.inject(groups)).json()).toMatchObject({ alerts: [], lastEnded: '2026-01-02T00:00:00.000Z' })
})

test('responses are compressed for clients that accept it', async () => {
  const { server, post } = withAlerts()
  await post({ labels: { alertname: 'A' } })
  const response = await server.inject({ url: groups, headers: { 'accept-encoding': 'br, gzip' } })
  expect(response.headers['content-encoding']).toBe('gzip')
  expect(JSON.parse(String(gunzipSync(response.rawPayload))).alerts).toHaveLength(1)
})

test('receivers with what their integrations last did', async () => {
  const { server } = withAlerts()
  const records = (await server.inject('/api/tocsin/v1/receivers')).json()
  expect(records).toEqual([
    { name: 'default', integrations: [{ name: 'webhook', index: 0 }] },
    {
      name: 'db',
      integrations: [{ name: 'webhook', index: 0, lastSent: { at: '1970-01-01T00:00:00.500Z', groupKey: 'g' } }],
    },
    { name: 'ops', integrations: [{ name: 'webhook', index: 0 }] },
  ])
})

test.each([
  ['POST', groups, 405],
  ['DELETE', '/api/tocsin/v1/live', 405],
  ['GET', '/api/tocsin/v1', 404],
  ['GET', '/api/tocsin/v1/', 404],
  ['GET', '/api/tocsin/v1/constructor', 404],
  ['GET', '/api/tocsin/v1/groups/x', 404],
] as const)('%s %s: %d', async (method, url, status) => {
  const { server } = withAlerts()
  expect((await server.inject({ method, url })).statusCode).toBe(status)
})

test('the live stream does not count towards the concurrency limit, and has no timeout', async () => {
  const clock = new SystemClock()
  const { server } = apiFixture({ clock, options: { getConcurrency: 1, timeout: 50 } })
  const target = { kind: 'tcp', host: '127.0.0.1', port: 0, text: '' } as const
  const listeners = await listen(server, { targets: [target], webConfig: undefined, clock })
  const root = `http://127.0.0.1:${listeners.addresses[0]?.port}`
  const sent = request(`${root}/api/tocsin/v1/live`).end()
  const [response] = await once(sent, 'response')
  expect([response.statusCode, response.headers['content-type']]).toEqual([200, 'text/event-stream'])
  expect(String((await once(response, 'data'))[0])).toMatch(/event: hello/)
  for (let round = 0; round < 3; round++) expect((await fetch(`${root}/api/v2/status`)).status).toBe(200)
  let isClosed = false
  response.on('close', () => {
    isClosed = true
  })
  await new Promise((resolve) => setTimeout(resolve, 150))
  expect(isClosed).toBe(false)
  sent.destroy()
  await listeners.close()
})
