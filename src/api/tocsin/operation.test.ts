import { expect, test } from 'vitest'
import { apiFixture } from '../../../test/support/api-fixture.ts'
import { ManualClock } from '../../../test/support/manual-clock.ts'

const healthy = {
  directory: 'data/',
  problem: undefined,
  loaded: undefined,
  refused: undefined,
  quarantined: [],
  clockDifference: undefined,
  quarantinedFiles: [],
}
const at = Date.parse('2026-11-21T12:00:00.250Z')
const now = new ManualClock().now()
const damage = { file: 'a.db', to: 'a.db.corrupt-1', count: 1, error: 'damaged', recoveredRows: 3 }
const wireDamage = { ...damage, at: '2026-11-21T12:00:00.250Z' }

test.each([
  ['no problems', {}, { config: {}, storage: { directory: 'data/', quarantined: [], quarantinedFiles: [] } }],
  [
    'a full disk',
    { problem: 'the disk is full' },
    {
      config: {},
      storage: { directory: 'data/', problem: 'the disk is full', quarantined: [], quarantinedFiles: [] },
    },
  ],
  [
    'a refused configuration',
    { loaded: { at, file: 'a.yml', warnings: ['w'] }, refused: { at, file: 'a.yml', error: 'a.yml:1:2: no' } },
    {
      config: {
        loaded: { at: '2026-11-21T12:00:00.250Z', file: 'a.yml', warnings: ['w'] },
        refused: { at: '2026-11-21T12:00:00.250Z', file: 'a.yml', error: 'a.yml:1:2: no' },
      },
      storage: { directory: 'data/', quarantined: [], quarantinedFiles: [] },
    },
  ],
  [
    'clients with another clock',
    { clockDifference: { at: now - 60_000, behind: 61_234 } },
    {
      clockDifference: 61,
      config: {},
      storage: { directory: 'data/', quarantined: [], quarantinedFiles: [] },
    },
  ],
  [
    'clients that had another clock',
    { clockDifference: { at: now - 3_600_000, behind: 61_234 } },
    { config: {}, storage: { directory: 'data/', quarantined: [], quarantinedFiles: [] } },
  ],
  [
    'a quarantined file',
    { quarantinedFiles: [{ path: 'data/a.db.corrupt-1', at, bytes: 7 }] },
    {
      config: {},
      storage: {
        directory: 'data/',
        quarantined: [],
        quarantinedFiles: [{ path: 'data/a.db.corrupt-1', at: '2026-11-21T12:00:00.250Z', bytes: 7 }],
      },
    },
  ],
  [
    'quarantined rows',
    { quarantined: [{ ...damage, at }] },
    {
      config: {},
      storage: { directory: 'data/', quarantined: [wireDamage], quarantinedFiles: [] },
    },
  ],
])('%s', async (_name, change, expected) => {
  const { server } = apiFixture({ deps: { operation: () => ({ ...healthy, ...change }) } })
  const response = await server.inject('/api/tocsin/v1/operation')
  expect(response.json()).toEqual({ now: expect.any(String), startedAt: expect.any(String), ...expected })
})

test('the cluster, with what matters of its clocks', async () => {
  const cluster = {
    name: 'a',
    state: 'ready',
    problem: 'an instance cannot be reached',
    engine: { problem: 'it does not answer' },
    clockOffset: -600_100,
    members: [
      { name: 'a', address: '10.0.0.1:9094', since: at, version: '1.2.3' },
      { name: 'b', address: '10.0.0.2:9094', since: at, version: '1.2.4', clockOffset: -600_100 },
      { name: 'c', address: '10.0.0.3:9094', since: at },
    ],
  } as const
  const { server } = apiFixture({ deps: { operation: () => healthy, cluster: () => cluster } })
  const since = '2026-11-21T12:00:00.250Z'
  expect((await server.inject('/api/tocsin/v1/operation')).json()).toMatchObject({
    cluster: {
      problem: 'an instance cannot be reached',
      engine: { problem: 'it does not answer' },
      clockOffset: -600,
      members: [
        { name: 'a', address: '10.0.0.1:9094', isSelf: true, since, version: '1.2.3' },
        { name: 'b', address: '10.0.0.2:9094', since, version: '1.2.4', clockOffset: -600.1 },
        { name: 'c', address: '10.0.0.3:9094', since },
      ],
    },
  })
  expect((await server.inject('/api/v2/status')).json()).toMatchObject({
    cluster: { name: 'a', status: 'ready', peers: [{ name: 'a', address: '10.0.0.1:9094' }, {}, {}] },
  })
})
