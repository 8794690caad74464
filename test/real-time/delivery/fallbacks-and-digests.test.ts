// Fallbacks, digests and heartbeats with real processes: after kill -9, and in clusters.
// @module-tag redis

import { setTimeout as sleep } from 'node:timers/promises'
import { test } from 'vitest'
import { type AlertRouter, startRouter } from '../../support/processes/alert-router.ts'
import { startRedisServer } from '../../support/processes/redis-server.ts'
import { startEngineCluster, startTocsinCluster } from '../../support/processes/tocsin-cluster.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { openWebhookSink, type WebhookSink } from '../../support/servers/webhook-sink.ts'

/** The length of the rate limit's window, in milliseconds. */
const windowLength = 10_000
const patience = { timeout: 30_000 }

const configuration = (url: string, expectEvery: string) => `
route:
  receiver: none
  group_by: [alertname]
  group_wait: 0s
  group_interval: 1s
  routes:
    - { receiver: broken, matchers: [alertname=Page] }
    - { receiver: chat, matchers: ['alertname=~"First|Held"'] }
    - { receiver: ops, matchers: [heartbeat=prometheus] }
receivers:
  - { name: none }
  - { name: broken, webhook_configs: [{ url: 'http://127.0.0.1:1/' }], fallback: ops, fallback_after: 5s }
  - { name: chat, webhook_configs: [{ url: '${url}' }], rate_limit: { notifications: 1, per: ${windowLength}ms } }
  - { name: ops, webhook_configs: [{ url: '${url}' }] }
heartbeats: [{ name: prometheus, matchers: [alertname=Watchdog], expect_every: ${expectEvery} }]
`

const post = (router: AlertRouter, alertname: string) => router.post('/api/v2/alerts', [{ labels: { alertname } }])
const arrived = ({ arrivals }: WebhookSink) =>
  arrivals
    .map(({ payload }) => `${payload.receiver}: ${payload.alerts.map(({ labels }) => labels.alertname).join(' ')}`)
    .sort()
const stateOf = async (router: AlertRouter) =>
  JSON.stringify([await router.get('/api/tocsin/v1/receivers'), await router.get('/api/tocsin/v1/operation')])
const delivered = ['chat: First', 'chat: TocsinDigest Held', 'ops: Page']

/** Uses up the limit at the beginning of a window. */
async function exhaustLimit(router: AlertRouter, sink: WebhookSink): Promise<void> {
  await sleep(windowLength - (Date.now() % windowLength))
  await post(router, 'First')
  await sink.waitFor(({ payload }) => payload.receiver === 'chat')
}

test.concurrent('a digest, a pending fallback and the last heartbeat survive kill -9', async ({ expect }) => {
  await using scratch = await scratchDirectory()
  await using sink = await openWebhookSink()
  const options = { configFile: await scratch.write('a.yml', configuration(sink.url, '1h')), directory: scratch.path }
  await using killed = await startRouter('tocsin', options)
  await post(killed, 'Watchdog')
  // A heartbeat is saved up to a second after it arrives, and the next window may begin sooner than that.
  await sleep(2000)
  await exhaustLimit(killed, sink)
  await post(killed, 'Held')
  await expect.poll(() => killed.metric('tocsin_notifications_held_total{receiver="chat"}'), patience).toBe(1)
  await post(killed, 'Page')
  killed.process.signal('SIGKILL')
  await killed.process.exited
  await using router = await startRouter('tocsin', options)
  await expect.poll(() => arrived(sink), patience).toEqual(delivered)
  expect(await stateOf(router)).toContain('lastReceived')
  expect(await router.metric('tocsin_fallback_active{receiver="broken"}')).toBe(1)
  await router.process.printed(/A receiver fails, notifying its fallback/)
}, 90_000)

test.concurrent.for(['peers', 'an engine'])(
  'a cluster with %s sends each of them once, although a member dies',
  { timeout: 90_000 },
  async (kind, { expect }) => {
    await using scratch = await scratchDirectory()
    await using sink = await openWebhookSink()
    await using redis = kind === 'peers' ? undefined : await startRedisServer(scratch)
    const configFile = await scratch.write('a.yml', configuration(sink.url, '1h'))
    await using cluster = await (redis
      ? startEngineCluster(scratch, configFile, [`--cluster.engine=redis://127.0.0.1:${redis.port}`])
      : startTocsinCluster(scratch, configFile))
    const [first, killed, third] = cluster.routers
    await exhaustLimit(first, sink)
    await expect
      .poll(async () => JSON.stringify(await killed.get('/api/tocsin/v1/groups')), patience)
      .toContain('"sent"')
    await post(killed, 'Held')
    await post(killed, 'Watchdog')
    for (const router of [first, third]) {
      await expect.poll(() => stateOf(router), patience).toMatch(/"digest".*lastReceived/)
      await expect
        .poll(async () => JSON.stringify(await router.get('/api/tocsin/v1/groups')), patience)
        .toContain('digestAt')
    }
    killed.process.signal('SIGKILL')
    await post(first, 'Page')
    await scratch.write('a.yml', configuration(sink.url, '2s'))
    for (const router of [first, third]) await router.post('/-/reload')
    await expect.poll(() => sink.arrivals.length, patience).toBeGreaterThanOrEqual(4)
    for (const router of [first, third]) await expect.poll(() => stateOf(router), patience).not.toContain('"digest"')
    expect(arrived(sink)).toEqual([...delivered, 'ops: TocsinHeartbeatMissing'])
  },
)
