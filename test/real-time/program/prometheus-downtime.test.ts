// Downtimes and replicas with a real Prometheus. It resends its alerts every three seconds, and they are valid for
// eight.
// @module-tag prometheus
// @module-tag redis

import { setTimeout as sleep } from 'node:timers/promises'
import { type ExpectStatic, test, vi } from 'vitest'
import { type AlertRouter, startRouter } from '../../support/processes/alert-router.ts'
import { freePort } from '../../support/processes/free-port.ts'
import { startPrometheusWith } from '../../support/processes/prometheus.ts'
import { startRedisServer } from '../../support/processes/redis-server.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { openWebhookSink } from '../../support/servers/webhook-sink.ts'

const validity = 8000
const patience = { timeout: 90_000, interval: 200 }

interface SceneOptions {
  readonly replicas: number
  /** The replicas to which Prometheus sends. */
  readonly reached: readonly number[]
  /** The value of `for`. */
  readonly hold?: string
  /** The port of a Redis, through which the replicas form their cluster. */
  readonly engine?: number
}

async function openScene({ replicas, reached, hold = '0s', engine }: SceneOptions) {
  const opened = new AsyncDisposableStack()
  const scratch = opened.use(await scratchDirectory())
  const sink = opened.use(await openWebhookSink())
  const ports = () => Promise.all(Array.from({ length: replicas }, () => freePort()))
  const web = await ports()
  const gossip = await ports()
  const configFile = await scratch.write(
    'alertmanager.yml',
    `
route: { receiver: hook, group_by: [alertname], group_wait: 1s, group_interval: 1s, repeat_interval: 1h }
receivers: [{ name: hook, webhook_configs: [{ url: '${sink.url}' }] }]
`,
  )
  await scratch.write('rules.yml', `groups: [{ name: e2e, rules: [{ alert: Broken, expr: vector(1), for: ${hold} }] }]`)
  const targets = reached.map((index) => `127.0.0.1:${web[index]}`)
  const prometheusFile = await scratch.write(
    'prometheus.yml',
    `
global: { evaluation_interval: 1s }
rule_files: [rules.yml]
alerting: { alertmanagers: [{ static_configs: [{ targets: ${JSON.stringify(targets)} }] }] }
`,
  )
  const clusterFlags = (index: number) => [
    `--cluster.listen-address=127.0.0.1:${gossip[index]}`,
    ...gossip.map((port) => `--cluster.peer=127.0.0.1:${port}`),
  ]
  return {
    sent: () => sink.arrivals.map(({ payload }) => payload.status),
    paged: () => sink.waitFor(() => true, patience.timeout),
    startPrometheus: async () => opened.use(await startPrometheusWith(prometheusFile, await freePort())),
    async start(index: number) {
      const flags = engine ? [`--cluster.engine=redis://127.0.0.1:${engine}`] : replicas > 1 ? clusterFlags(index) : []
      const options = { configFile, directory: `${scratch.path}/${index}`, port: web[index] as number, flags }
      return opened.use(await startRouter('tocsin', options))
    },
    [Symbol.asyncDispose]: () => opened.disposeAsync(),
  }
}

/** Resolves when a replica has got the alert from Prometheus this many times since its start. */
function resent(router: AlertRouter, times: number, expect: ExpectStatic): Promise<void> {
  const received = () => router.metric('alertmanager_alerts_received_total{status="firing",version="v2"}')
  return vi.waitFor(async () => expect(await received()).toBeGreaterThanOrEqual(times), patience)
}

test.concurrent('a reboot resolves no alert that is pending again', async ({ expect }) => {
  await using scene = await openScene({ replicas: 1, reached: [0], hold: '12s' })
  const before = [await scene.start(0), await scene.startPrometheus()]
  await scene.paged()
  await resent(before[0] as AlertRouter, 2, expect)
  for (const program of before) await program[Symbol.asyncDispose]()
  const router = await scene.start(0)
  await scene.startPrometheus()
  await resent(router, 2, expect)
  expect(scene.sent()).toEqual(['firing'])
})

test.concurrent('two replicas that start one after the other resolve nothing', async ({ expect }) => {
  await using scene = await openScene({ replicas: 2, reached: [0, 1] })
  const [first, second] = await Promise.all([scene.start(0), scene.start(1)])
  const prometheus = await scene.startPrometheus()
  await scene.paged()
  await resent(first, 2, expect)
  await first.process.stop()
  // The second replica stores a later post than the first.
  await sleep(validity / 2)
  await second.process.stop()
  await prometheus[Symbol.asyncDispose]()
  await sleep(validity)
  const routers = [await scene.start(0), await scene.start(1)]
  await scene.startPrometheus()
  for (const router of routers) await resent(router, 2, expect)
  expect(scene.sent()).toEqual(['firing'])
})

test.concurrent('a replica that Prometheus does not reach resolves no old alert', async ({ expect }) => {
  await using scene = await openScene({ replicas: 2, reached: [0] })
  const [reached] = await Promise.all([scene.start(0), scene.start(1)])
  await scene.startPrometheus()
  await scene.paged()
  // Prometheus' own posts are merged with this one, and keep its start.
  const times = { startsAt: new Date(Date.now() - 5 * 86_400_000), endsAt: new Date(Date.now() + validity / 2) }
  await reached.post('/api/v2/alerts', [
    { labels: { alertname: 'Broken' }, generatorURL: 'http://p.example', ...times },
  ])
  await resent(reached, 20, expect)
  expect(await reached.get('/api/v2/alerts')).toMatchObject([{ startsAt: times.startsAt.toISOString() }])
  expect(scene.sent()).toEqual(['firing'])
})

test.concurrent('a replica that Prometheus does not reach resolves no alert while Redis is down', async ({
  expect,
}) => {
  await using scratch = await scratchDirectory()
  const engine = await freePort()
  await using redis = await startRedisServer(scratch, { engine: 'redis', port: engine })
  await using scene = await openScene({ replicas: 2, reached: [0], engine })
  const [reached, other] = await Promise.all([scene.start(0), scene.start(1)])
  await scene.startPrometheus()
  await scene.paged()
  await resent(reached, 3, expect)
  expect(await other.get('/api/v2/alerts')).toHaveLength(1)
  await redis.process.stop()
  await resent(reached, 10, expect)
  expect(scene.sent()).toEqual(['firing'])
})
