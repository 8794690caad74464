// A cluster whose members receive different alerts, for example because a load balancer distributes the requests.

import { setTimeout as sleep } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { startTocsinCluster } from '../../support/processes/tocsin-cluster.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { openWebhookSink } from '../../support/servers/webhook-sink.ts'

test('alerts of one group that arrive at different members are in one notification, and every member has them', async () => {
  await using scratch = await scratchDirectory()
  await using sink = await openWebhookSink()
  const configFile = await scratch.write(
    'alertmanager.yml',
    `
route: { receiver: team, group_by: [alertname], group_wait: 5s, group_interval: 8s }
receivers: [{ name: team, webhook_configs: [{ url: '${sink.url}' }] }]
`,
  )
  await using cluster = await startTocsinCluster(scratch, configFile)
  const { routers } = cluster
  const groups = Array.from({ length: 20 }, (_, index) => `Group${index}`)
  const post = (endsAt?: string) =>
    Promise.all(
      routers.map((router, index) =>
        router.post(
          '/api/v2/alerts',
          groups.map((alertname) => ({ labels: { alertname, part: `${index}` }, ...(endsAt && { endsAt }) })),
        ),
      ),
    )
  const arrived = () =>
    groups.map((group) =>
      sink.arrivals
        .filter(({ payload }) => payload.groupLabels.alertname === group)
        .map(({ payload }) => `${payload.status} ${payload.alerts.length}`),
    )
  await post()
  await expect.poll(arrived).toEqual(groups.map(() => ['firing 3']))
  for (const router of routers) expect(await router.get('/api/v2/alerts')).toHaveLength(3 * groups.length)
  // All members have flushed by then, and learn of the resolved alerts long before their next flush.
  await sleep(2000)
  await post(new Date().toISOString())
  await expect.poll(arrived).toEqual(groups.map(() => ['firing 3', 'resolved 3']))
})
