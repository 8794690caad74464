// Three Tocsins notify while their engine, a real Redis or Valkey, is stopped, killed or emptied.
// @module-tag redis
// @module-tag valkey

import { expect, test } from 'vitest'
import { freePort } from '../../support/processes/free-port.ts'
import { type Engine, type RedisServer, startRedisServer } from '../../support/processes/redis-server.ts'
import { startEngineCluster } from '../../support/processes/tocsin-cluster.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { openWebhookSink } from '../../support/servers/webhook-sink.ts'

/** How often each fault occurs. */
const rounds = Number(process.env.ENGINE_FAULTS ?? 1)

test.each<{ name: string; engine: Engine; hasPeers: boolean; most: number }>([
  {
    name: 'without peers, each state is notified at most once by each member',
    engine: 'redis',
    hasPeers: false,
    most: 3,
  },
  { name: 'with peers, each state is notified once', engine: 'valkey', hasPeers: true, most: 1 },
])('$name, and none is lost', { timeout: rounds * 180_000 }, async ({ engine, hasPeers, most }) => {
  await using scratch = await scratchDirectory()
  await using sink = await openWebhookSink()
  const configFile = await scratch.write(
    'alertmanager.yml',
    `
route: { receiver: team, group_by: [alertname], group_wait: 200ms, group_interval: 1h }
receivers: [{ name: team, webhook_configs: [{ url: '${sink.url}' }] }]
`,
  )
  const port = await freePort()
  await using servers = new AsyncDisposableStack()
  let redis: RedisServer = servers.use(await startRedisServer(scratch, { engine, port }))
  await using cluster = await startEngineCluster(scratch, configFile, [`--cluster.engine=redis://127.0.0.1:${port}`], {
    hasPeers,
  })
  const { routers } = cluster
  /** Posts new alerts to all members, for half a second. */
  const post = async (name: string): Promise<void> => {
    for (let part = 0; part < 5; part++) {
      const alerts = Array.from({ length: 10 }, (_, index) => ({ labels: { alertname: `${name}-${part}-${index}` } }))
      await Promise.all(routers.map((router) => router.post('/api/v2/alerts', alerts)))
      await new Promise((resolve) => setTimeout(resolve, 100))
    }
  }
  /** How many groups were notified once, twice, and so on. */
  const arrived = (name: string): readonly number[] => {
    const counts = new Map<string, number>()
    for (const { payload } of sink.arrivals) {
      const group = payload.groupLabels.alertname ?? ''
      if (group.startsWith(`${name}-`)) counts.set(group, (counts.get(group) ?? 0) + 1)
    }
    const result: number[] = []
    for (const count of counts.values()) result[count - 1] = (result[count - 1] ?? 0) + 1
    return Array.from(result, (count) => count ?? 0)
  }
  const all = (name: string): number => arrived(name).reduce((sum, count) => sum + count, 0)
  const isUp = async (): Promise<boolean> => {
    const states = await Promise.all(routers.map((router) => router.metric('tocsin_engine_up')))
    return states.every((state) => state === 1)
  }
  const faults = {
    emptied: async () => void (await redis.command('FLUSHALL')),
    stopped: async () => {
      redis.process.signal('SIGSTOP')
      await new Promise((resolve) => setTimeout(resolve, 4000))
      redis.process.signal('SIGCONT')
    },
    killed: async () => {
      await redis[Symbol.asyncDispose]()
      await new Promise((resolve) => setTimeout(resolve, 2000))
      redis = servers.use(await startRedisServer(scratch, { engine, port }))
    },
  }
  await expect.poll(isUp).toBe(true)
  for (let round = 0; round < rounds; round++) {
    for (const [fault, cause] of Object.entries(faults)) {
      const name = `${fault}${round}`
      await Promise.all([post(name), cause()])
      await expect.poll(() => all(name)).toBe(50)
      await expect.poll(isUp).toBe(true)
      // Longer than the peer timeout, after which a member would notify that does not know of the others'
      // notifications.
      await new Promise((resolve) => setTimeout(resolve, 6000))
      expect(arrived(name).length).toBeLessThanOrEqual(fault === 'emptied' ? 1 : most)
      await post(`after-${name}`)
      await expect.poll(() => arrived(`after-${name}`)).toEqual([50])
    }
  }
})
