// One large input takes no other with it, and its work is in proportion.

import { afterEach, expect, test, vi } from 'vitest'
import { Location } from '../../../src/formats/go/time/location.ts'
import { Matcher } from '../../../src/model/matchers/matcher.ts'
import { runCommand } from '../../support/run-command.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { listeningServer } from '../../support/servers/listening-server.ts'

afterEach(() => vi.restoreAllMocks())

async function serve() {
  const server = await listeningServer()
  const url = `http://127.0.0.1:${server.port}`
  const headers = { 'content-type': 'application/json' }
  return {
    url,
    post: (path: string, body: unknown) => fetch(url + path, { method: 'POST', headers, body: JSON.stringify(body) }),
    alerts: async () => (await fetch(`${url}/api/v2/alerts`)).json(),
    [Symbol.asyncDispose]: async () => void (await server.listeners.close()),
  }
}

const ordinary = { labels: { alertname: 'Ordinary' } }

test('a text above the limit is cut, and both alerts are taken', async () => {
  await using server = await serve()
  const large = { labels: { alertname: 'Large' }, annotations: { log: '"ü\n'.repeat(300_000), next: 'kept' } }
  expect((await server.post('/api/v2/alerts', [large, ordinary])).status).toBe(200)
  const annotations = (await server.alerts()).map((alert: typeof large) => alert.annotations)
  expect(annotations).toHaveLength(2)
  expect(annotations).toContainEqual({ log: expect.stringMatching(/^"ü\n.*…\(cut\)$/s), next: 'kept' })
})

test('an alert with too many labels is refused alone', async () => {
  await using server = await serve()
  const labels = Object.fromEntries(Array.from({ length: 100_500 }, (_, n) => [`l${n}`, 'v']))
  const response = await server.post('/api/v2/alerts', [{ labels }, ordinary])
  expect([response.status, await response.text()]).toEqual([400, expect.stringContaining('more than 100000 labels')])
  expect(await server.alerts()).toMatchObject([ordinary])
})

test('a silence with too many matchers is refused', async () => {
  await using server = await serve()
  const matchers = Array.from({ length: 1001 }, (_, n) => ({ name: `l${n}`, value: 'v', isRegex: false }))
  const times = { startsAt: new Date(), endsAt: '2100-01-01T00:00:00Z' }
  const response = await server.post('/api/v2/silences', { matchers, ...times, createdBy: 'a', comment: 'b' })
  expect([response.status, await response.text()]).toEqual([400, expect.stringContaining('at most 1000 matchers')])
})

test.each([
  [1500, 200],
  [10_000, 200],
  [10_001, 400],
])('a query with %i filters gets %i', async (length, status) => {
  await using server = await serve()
  await server.post('/api/v2/alerts', [ordinary])
  const filters = Array.from({ length }, (_, n) => `filter=instance!=h${n}`)
  expect((await fetch(`${server.url}/api/v2/alerts?${filters.join('&')}`)).status).toBe(status)
})

async function check(routes: readonly object[], more: object = {}): Promise<void> {
  await using scratch = await scratchDirectory()
  const receivers = ['a', 'b'].map((name) => ({ name, webhook_configs: [{ url: 'http://127.0.0.1:1' }] }))
  const text = JSON.stringify({ route: { receiver: 'a', routes }, receivers, ...more }, undefined, 1)
  expect((await runCommand(['check-config', await scratch.write('a.yml', text)])).code).toBe(0)
}

const escalate = [{ after: '5m', receiver: 'b' }]

test.each<[string, (n: number) => object]>([
  ['a regular expression', (n) => ({ matchers: [`service=~"s${n}-.*"`] })],
  ['continue and escalate', (n) => ({ matchers: [`service="s${n}"`], continue: true, escalate })],
])('the matchers of sibling routes with %s are not read again for each pair', async (_, route) => {
  const reads = vi.spyOn(Matcher.prototype, 'onlyValues', 'get')
  await check(Array.from({ length: 200 }, (_, n) => route(n)))
  expect(reads.mock.calls.length).toBeLessThan(200 * 40)
})

test('the calendar of a route is played only up to its first long period', async () => {
  const reads = vi.spyOn(Location.prototype, 'civilTimeAt')
  const times = [{ start_time: '01:00', end_time: '02:00' }]
  await check([{ matchers: ['a=b'], mute_time_intervals: ['night'] }], {
    time_intervals: [{ name: 'night', time_intervals: [{ times }] }],
  })
  expect(reads.mock.calls.length).toBeGreaterThan(0)
  expect(reads.mock.calls.length).toBeLessThan(100)
})
