// Compares responses from warm caches with those of a server that has no memory for caches.

import { expect, test, vi } from 'vitest'
import { type ApiFixture, apiFixture } from '../../../test/support/api-fixture.ts'
import { bulkIf } from '../../../test/support/bulk.ts'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { randomNumbers } from '../../../test/support/random.ts'
import { hour, minute } from '../../model/time/instant.ts'
import { ReadModel, reservedMemory } from './read-model.ts'

const filters = ['', '?silenced=false', '?filter=team%3Ddb', `?filter=${encodeURIComponent('team=~"db|web"')}`]

async function expectSameResponses({ server, newServer }: ApiFixture, cause: string): Promise<void> {
  const coldServer = newServer({ memoryLimit: 1 })
  for (const path of ['/api/v2/alerts', '/api/v2/alerts/groups']) {
    for (const filter of filters) {
      const [warm, cold] = await Promise.all([server.inject(path + filter), coldServer.inject(path + filter)])
      expect(warm.statusCode).toBe(200)
      expect(warm.body === cold.body, `${path}${filter} after ${cause}`).toBe(true)
    }
  }
}

for (const rounds of [1, 8])
  test(`cached responses are the same as new ones after ${rounds} rounds of changes`, bulkIf(rounds > 1), async () => {
    const clock = new ManualClock()
    const fixture = apiFixture({ clock })
    const random = randomNumbers(5)
    const post = async (path: string, body: unknown) => {
      const { statusCode } = await fixture.server.inject({
        method: 'POST',
        url: `/api/v2/${path}`,
        payload: body as object,
      })
      expect(statusCode).toBe(200)
    }
    const alert = (index: number, summary: string) => ({
      labels: {
        alertname: `Alert${index % 9}`,
        instance: `host-${index}`,
        team: ['db', 'ops', 'web'][index % 3],
        cluster: `集群${index % 40}`,
        severity: index % 5 === 0 ? 'critical' : 'warning',
      },
      annotations: { summary, description: '警报🔥\ud800' },
      endsAt: new Date(clock.now() + (1 + random(20)) * minute).toISOString(),
      ...(random(2) === 0 ? { generatorURL: 'http://prometheus.example/graph' } : {}),
    })

    await post(
      'alerts',
      Array.from({ length: 700 }, (_, index) => alert(index, 'first')),
    )
    await expectSameResponses(fixture, 'new alerts')
    for (let round = 0; round < rounds; round++) {
      await post(
        'alerts',
        Array.from({ length: 20 }, () => alert(random(800), `round ${random(3)}`)),
      )
      await expectSameResponses(fixture, 'changed alerts')
      clock.step(clock.now() + minute)
      await expectSameResponses(fixture, 'a minute')
      await post('silences', {
        matchers: [{ name: 'instance', value: `host-${random(700)}`, isRegex: false, isEqual: true }],
        startsAt: new Date(clock.now() + random(2) * minute).toISOString(),
        endsAt: new Date(clock.now() + 5 * minute).toISOString(),
        createdBy: 'me',
        comment: 'maintenance',
      })
      await expectSameResponses(fixture, 'a new silence')
      if (round % 4 === 3) fixture.alerts.collectGarbage()
      await expectSameResponses(fixture, 'a garbage collection')
      if (round % 3 === 2) await clock.advance(6 * minute)
      await expectSameResponses(fixture, 'an eviction')
    }
  })

test('the caches are dropped when the alerts have become too many for the memory', async () => {
  const { server, deps } = apiFixture({ deps: { memoryLimit: reservedMemory + 20_000 } })
  const add = (alertname: string) =>
    server.inject({ method: 'POST', url: '/api/v2/alerts', payload: [{ labels: { alertname } }] })
  const listed = async () => (await server.inject('/api/v2/alerts')).json().length
  await add('one')
  await add('two')
  expect([await listed(), deps.bus.hasListeners('alert removed')]).toEqual([2, true])
  await add('three')
  expect([await listed(), deps.bus.hasListeners('alert removed')]).toEqual([3, false])
})

test('a response that waits for evicted caches is answered although alerts keep arriving', async () => {
  const { server, deps, alerts } = apiFixture()
  await server.inject({ method: 'POST', url: '/api/v2/alerts', payload: [{ labels: { alertname: 'one' } }] })
  const readModel = new ReadModel(deps)
  const stored = [...alerts.all()]
  // The store changes during each of the first hundred passes over it.
  const all = vi.spyOn(alerts, 'all').mockImplementation(() => {
    readModel[Symbol.dispose]()
    if (all.mock.calls.length < 100) void alerts.put(stored)
    return stored
  })
  await readModel.open([], deps.scheduler.startJob())
  expect(all).toHaveBeenCalledOnce()
})

test('the caches are evicted five minutes after the last read', async () => {
  const clock = new ManualClock()
  const { deps } = apiFixture({ clock })
  using readModel = new ReadModel(deps)

  const timers = clock.pending
  await readModel.open([], deps.scheduler.startJob())
  expect(deps.bus.hasListeners('alert removed')).toBe(true)
  await clock.advance(4 * minute)
  await readModel.open([], deps.scheduler.startJob())
  await clock.advance(4 * minute)
  expect(deps.bus.hasListeners('alert removed')).toBe(true)
  await clock.advance(minute)
  expect(deps.bus.hasListeners('alert removed')).toBe(false)
  expect(clock.pending).toBe(timers)
})

test('a response that is being made can still be finished when the caches are evicted', async () => {
  const clock = new ManualClock()
  const { server, deps } = apiFixture({ clock })
  const endsAt = new Date(clock.now() + hour).toISOString()
  const post = (...names: readonly string[]) =>
    server.inject({
      method: 'POST',
      url: '/api/v2/alerts',
      payload: names.map((alertname) => ({ labels: { alertname }, endsAt })),
    })
  using readModel = new ReadModel(deps)
  await post('one', 'two')
  const reader = await readModel.open([], deps.scheduler.startJob())
  await clock.advance(6 * minute)
  await post('two', 'three')
  const budget = deps.scheduler.startJob()
  const groups = await reader.sortGroups(await deps.groups(budget), budget)
  const names = new Set<string>()
  for (const { group, chunks } of groups) {
    for (const chunk of await chunks.of(group, budget))
      for (const { alert } of chunk.alerts) names.add(alert.labels.get('alertname'))
  }
  expect([...names].sort()).toEqual(['one', 'three', 'two'])
})
