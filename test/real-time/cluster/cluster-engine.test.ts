// Three Tocsins that reach each other only through a real Redis server.
// @module-tag redis

import { expect, test } from 'vitest'
import { startRedisServer } from '../../support/processes/redis-server.ts'
import { startEngineCluster } from '../../support/processes/tocsin-cluster.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { openWebhookSink } from '../../support/servers/webhook-sink.ts'

test('members with an engine notify once of each state, share silences, and go on without the engine', async () => {
  await using scratch = await scratchDirectory()
  await using sink = await openWebhookSink()
  await using redis = await startRedisServer(scratch)
  const configFile = await scratch.write(
    'alertmanager.yml',
    `
route: { receiver: team, group_by: [alertname], group_wait: 500ms, group_interval: 500ms }
receivers: [{ name: team, webhook_configs: [{ url: '${sink.url}' }] }]
`,
  )
  await using cluster = await startEngineCluster(scratch, configFile, [
    `--cluster.engine=redis://127.0.0.1:${redis.port}`,
  ])
  const { routers } = cluster
  const groups = Array.from({ length: 50 }, (_, index) => `Group${index}`)
  const post = (parts: readonly string[], endsAt?: string) =>
    Promise.all(
      routers.map((router) =>
        router.post(
          '/api/v2/alerts',
          groups.flatMap((alertname) =>
            parts.map((part) => ({ labels: { alertname, part }, ...(endsAt && { endsAt }) })),
          ),
        ),
      ),
    )
  const arrived = () =>
    groups.map((group) =>
      sink.arrivals
        .filter(({ payload }) => payload.groupLabels.alertname === group)
        .map(({ payload }) => `${payload.status} ${payload.alerts.length}`),
    )
  await post(['a'])
  await expect.poll(arrived).toEqual(groups.map(() => ['firing 1']))
  await post(['a', 'b'])
  await expect.poll(arrived).toEqual(groups.map(() => ['firing 1', 'firing 2']))
  await post(['a', 'b'], new Date().toISOString())
  await expect.poll(arrived).toEqual(groups.map(() => ['firing 1', 'firing 2', 'resolved 2']))

  const [first, second] = routers
  await first.post('/api/v2/silences', {
    matchers: [{ name: 'alertname', value: 'Group0', isRegex: false, isEqual: true }],
    startsAt: new Date().toISOString(),
    endsAt: new Date(Date.now() + 3_600_000).toISOString(),
    createdBy: 'test',
    comment: 'test',
  })
  // A member that has not read the silence when the engine dies would rightly notify.
  for (const router of routers) await expect.poll(() => router.get('/api/v2/silences')).toHaveLength(1)

  redis.process.signal('SIGKILL')
  await expect.poll(() => second.metric('tocsin_cluster_degraded')).toBe(1)
  await post(['c'])
  await expect
    .poll(() =>
      arrived()
        .slice(1)
        .every((states) => states.includes('firing 1', 3)),
    )
    .toBe(true)
  expect(arrived()[0]).toHaveLength(3)
})
