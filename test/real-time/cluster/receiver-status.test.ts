// What each of three replicas says about a receiver, although only one of them sends each notification.

import { expect, test } from 'vitest'
import type { WireReceiverRecord } from '../../../src/api/tocsin/schema.ts'
import { receiverRows } from '../../../src/ui/pages/status/receiver-rows.ts'
import { type AlertRouter, startRouter } from '../../support/processes/alert-router.ts'
import { startRedisServer } from '../../support/processes/redis-server.ts'
import { startEngineCluster, startTocsinCluster } from '../../support/processes/tocsin-cluster.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { recordingServer } from '../../support/servers/recording-server.ts'

async function setUp(opened: AsyncDisposableStack) {
  const scratch = opened.use(await scratchDirectory())
  /** A replica is known by the external URL in its requests. */
  const service = { refuses: (_url: string) => false, accepted: [] as string[] }
  const server = await recordingServer(({ body }, response) => {
    const { externalURL } = JSON.parse(body)
    const isRefused = service.refuses(externalURL)
    if (!isRefused) service.accepted.push(externalURL)
    response.writeHead(isRefused ? 403 : 200).end()
  })
  opened.defer(() => server.close())
  const configFile = await scratch.write(
    'alertmanager.yml',
    `
route: { receiver: team, group_by: [alertname], group_wait: 1s, group_interval: 2s }
receivers: [{ name: team, webhook_configs: [{ url: '${server.url}' }] }]`,
  )
  return { scratch, service, configFile }
}

const rowOf = async (router: AlertRouter) =>
  receiverRows((await router.get('/api/tocsin/v1/receivers')) as WireReceiverRecord[])[0]
const fire = (routers: readonly AlertRouter[], alertname: string) =>
  Promise.all(routers.map((router) => router.post('/api/v2/alerts', [{ labels: { alertname } }])))
const isOf = (index: number, url: string) => url.includes(`member${index}`)

for (const engine of [false, true])
  test(`three replicas on ${engine ? 'Redis' : 'gossip'}`, { tags: engine ? ['redis'] : [] }, async () => {
    await using opened = new AsyncDisposableStack()
    const { scratch, service, configFile } = await setUp(opened)
    const redis = engine ? opened.use(await startRedisServer(scratch)) : undefined
    const { routers } = opened.use(
      await (redis
        ? startEngineCluster(scratch, configFile, [`--cluster.engine=redis://127.0.0.1:${redis.port}`])
        : startTocsinCluster(scratch, configFile)),
    )
    const states = async () => (await Promise.all(routers.map(rowOf))).map((row) => row?.state)
    expect(await states()).toEqual(['unused', 'unused', 'unused'])

    await fire(routers, 'Page')
    await expect.poll(states).toEqual(['working', 'working', 'working'])
    for (const [index, router] of routers.entries()) {
      const { lastSent, lastSentByOther } = (await rowOf(router))?.integration ?? {}
      expect(lastSent !== undefined).toBe(service.accepted.some((url) => isOf(index, url)))
      expect(lastSentByOther !== undefined).toBe(service.accepted.some((url) => !isOf(index, url)))
    }

    service.refuses = () => true
    await fire(routers, 'Outage')
    await expect.poll(states).toEqual(['failing', 'failing', 'failing'])

    // Each replica in turn is the only one that gets through. The others keep their problem until then.
    for (const index of routers.keys()) {
      service.refuses = (url) => !isOf(index, url)
      if (index > 0) await fire(routers, `Only${index}`)
      await expect
        .poll(async () => (await states()).slice(index))
        .toEqual(['working', 'failed here', 'failed here'].slice(0, 3 - index))
      for (const other of routers.slice(index + 1))
        await expect.poll(() => other.metric('tocsin_problem{rule="TocsinNotificationsFailing"}')).toBe(1)
    }
  })

test('a single server takes nothing from its engine for the work of another, also after a restart', {
  tags: ['redis'],
}, async () => {
  await using opened = new AsyncDisposableStack()
  const { scratch, service, configFile } = await setUp(opened)
  const redis = opened.use(await startRedisServer(scratch))
  const flags = [`--cluster.engine=redis://127.0.0.1:${redis.port}`]
  // The last start has no data of its own, so all its entries come from the engine.
  for (const [index, directory] of ['kept', 'kept', 'empty'].entries()) {
    await using router = await startRouter('tocsin', { configFile, directory: `${scratch.path}/${directory}`, flags })
    await fire([router], `Page${index}`)
    await expect.poll(async () => (await rowOf(router))?.state).toBe('working')
    expect((await rowOf(router))?.integration).not.toHaveProperty('lastSentByOther')
  }
  expect(service.accepted.length).toBeGreaterThanOrEqual(3)
})
