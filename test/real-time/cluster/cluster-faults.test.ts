// Three Tocsins notify as one, although a receiver is slow and one of them is killed.

import { expect, test } from 'vitest'
import type { ListedGroup } from '../../support/crash/notification-checker.ts'
import type { AlertRouter } from '../../support/processes/alert-router.ts'
import { startTocsinCluster } from '../../support/processes/tocsin-cluster.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { openWebhookSink } from '../../support/servers/webhook-sink.ts'

/** Returns the number of groups that have been notified, as far as this member knows. */
async function groupsNotified(router: AlertRouter): Promise<number> {
  const { groups } = (await router.get('/api/tocsin/v1/groups')) as { readonly groups: readonly ListedGroup[] }
  return groups.filter(({ integrations: [webhook] }) => webhook?.last !== undefined).length
}

test('every group is notified once', async () => {
  await using scratch = await scratchDirectory()
  await using sink = await openWebhookSink()
  const configFile = await scratch.write(
    'alertmanager.yml',
    `
route: { receiver: team, group_by: [alertname], group_wait: 1s, group_interval: 1h }
receivers: [{ name: team, webhook_configs: [{ url: '${sink.url}' }] }]
`,
  )
  await using cluster = await startTocsinCluster(scratch, configFile)
  const { routers } = cluster
  const post = (name: string, count: number) => {
    const alerts = Array.from({ length: count }, (_, index) => ({ labels: { alertname: `${name}${index}` } }))
    return Promise.all(
      routers.filter(({ process }) => process.running).map((router) => router.post('/api/v2/alerts', alerts)),
    )
  }
  const arrived = (name: string): readonly string[] =>
    sink.arrivals
      .map(({ payload }) => payload.groupLabels.alertname ?? '')
      .filter((group) => group.startsWith(name))
      .sort()
  const groups = (name: string, count: number) => Array.from({ length: count }, (_, index) => `${name}${index}`).sort()

  // Longer than the peer timeout.
  sink.delayResponses(7000)
  await post('Slow', 20)
  await expect.poll(() => arrived('Slow'), { timeout: 10_000 }).toEqual(groups('Slow', 20))
  await new Promise((resolve) => setTimeout(resolve, 8000))
  expect(arrived('Slow')).toEqual(groups('Slow', 20))
  sink.delayResponses(0)

  await post('Storm', 500)
  await expect.poll(() => arrived('Storm'), { timeout: 15_000 }).toEqual(groups('Storm', 500))
  // A member that is killed between the receiver's response and sharing its log entry causes a repeat, which is
  // allowed.
  for (const router of routers) await expect.poll(() => groupsNotified(router)).toBe(520)

  await post('Killed', 20)
  routers[0].process.signal('SIGKILL')
  await expect.poll(() => arrived('Killed').length, { timeout: 15_000 }).toBe(20)
  await new Promise((resolve) => setTimeout(resolve, 6000))
  expect(arrived('Killed')).toEqual(groups('Killed', 20))
  expect(arrived('Storm')).toEqual(groups('Storm', 500))
})
