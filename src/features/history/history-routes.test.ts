import { expect, test } from 'vitest'
import { apiFixture } from '../../../test/support/api-fixture.ts'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { encodeBatch, memoryHistory } from '../../../test/support/storage/history.ts'
import { createServer } from '../../api/server.ts'
import { historyRoutes } from './history-routes.ts'
import type { WireHistory } from './schema.ts'
import type { HistoryReader } from './searchable-history.ts'

function serverWith(history: HistoryReader | undefined) {
  const { deps } = apiFixture({ clock: new ManualClock(0) })
  return createServer(deps, { routes: historyRoutes(history, deps) })
}

test('the history: entries, pages and lines', async () => {
  const clock = new ManualClock(0)
  await using history = memoryHistory(clock)
  const alerts = [{ fingerprint: 'f', labels: { names: ['alertname'], values: ['A'] } }]
  const entries = [1, 2, 3].map((id) => ({ id, at: id * 1000, kind: 'alert firing' as const, alerts }))
  await history.write(encodeBatch({ entries, repetitions: [{ id: 1, until: 9000, times: 4 }] }))
  const server = serverWith(history)
  const get = (query: string) => server.inject(`/api/tocsin/v1/history${query}`)
  const first: WireHistory = (await get('?filter=alertname=A&limit=2')).json()
  expect(first.entries.map(({ id }) => id)).toEqual([3, 2])
  const second: WireHistory = (await get(`?limit=2&cursor=${first.next}`)).json()
  expect(second).toEqual({
    entries: [
      {
        id: 1,
        at: '1970-01-01T00:00:01.000Z',
        until: '1970-01-01T00:00:09.000Z',
        times: 4,
        kind: 'alert firing',
        text: 'The alert started firing.',
        alerts: [{ fingerprint: 'f', labels: { alertname: 'A' } }],
        alertCount: 1,
      },
    ],
  })
  const lines = await get('?format=jsonl')
  expect(lines.headers['content-type']).toBe('application/jsonl')
  expect(lines.body.trimEnd().split('\n')).toHaveLength(3)
})

test.each([
  ['kind=x', /^"kind must be one of: alert firing, /],
  ['from=yesterday', /^"from must be a time such as /],
  ['limit=1001', /^"limit must be a number from 1 to 1000"/],
  ['cursor=x', /^"cursor must be the value of `next`/],
  ['filter=%7B', /^"/],
])('the history refuses %s', async (query, message) => {
  await using history = memoryHistory(new ManualClock(0))
  const response = await serverWith(history).inject(`/api/tocsin/v1/history?${query}`)
  expect([response.statusCode, response.body]).toEqual([400, expect.stringMatching(message)])
})

test('without a history, the response says how to get one', async () => {
  const response = await serverWith(undefined).inject('/api/tocsin/v1/history')
  expect([response.statusCode, response.json()]).toEqual([404, expect.stringContaining('--history.retention')])
})

test('past alerts are counted once, with their receivers, and old labels are found by their beginning', async () => {
  await using history = memoryHistory(new ManualClock(0))
  const alertOn = (instance: string, alertname = 'Down') => ({
    fingerprint: alertname + instance,
    labels: { names: ['alertname', 'instance'], values: [alertname, instance] },
  })
  const old = [alertOn('db-1:9100'), alertOn('db-1:9100', 'Slow'), alertOn('db-2:9100')]
  const entries = [
    { id: 1, at: 1000, kind: 'alert firing' as const, alerts: old },
    { id: 2, at: 2000, kind: 'notification sent' as const, receiver: 'team-db', alerts: old.slice(0, 1) },
    {
      id: 3,
      at: 3000,
      kind: 'notification sent' as const,
      receiver: 'web',
      alerts: Array.from({ length: 3000 }, (_, i) => alertOn(`web-${i}`)),
    },
  ]
  await history.write(encodeBatch({ entries, repetitions: [] }))
  const server = serverWith(history)
  const get = async (path: string) => (await server.inject(`/api/tocsin/v1/history/${path}`)).json()
  for (const filter of ['instance=~"db-1:9100|db-2:9100"', 'instance=~"db-.*"']) {
    const found = await get(`alerts?${new URLSearchParams({ filter })}`)
    expect(found).toMatchObject({ count: 3, rules: 2, receivers: ['team-db'], isPartial: false })
    expect(found.alerts[0]).toMatchObject({ fingerprint: 'Downdb-1:9100', lastAt: '1970-01-01T00:00:02.000Z' })
  }
  expect(await get('alerts?filter=instance=db-1')).toMatchObject({ count: 0 })
  expect((await get('labels')).labels.instance['db-1:9100']).toBeUndefined()
  expect((await get('labels?near=db-1')).labels.instance['db-1:9100']).toBe(2)
})
