// Clusters of Tocsins and real Alertmanagers. Every alert is posted to all members, as Prometheus does, and every
// notification is sent once.
// @module-tag alertmanager
// @module-tag redis

import { setTimeout as sleep } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { writeClusterTlsConfig } from '../../support/cluster/tls-config.ts'
import { type AlertRouter, type RouterKind, startRouter } from '../../support/processes/alert-router.ts'
import { freePort } from '../../support/processes/free-port.ts'
import { startRedisServer } from '../../support/processes/redis-server.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'
import { openWebhookSink } from '../../support/servers/webhook-sink.ts'

interface ClusterStatus {
  readonly name: string
  readonly status: string
  readonly peers: readonly { readonly name: string; readonly address: string }[]
}

const statusOf = async (router: AlertRouter): Promise<ClusterStatus> =>
  ((await router.get('/api/v2/status')) as { readonly cluster: ClusterStatus }).cluster

test.each<[name: string, kinds: readonly RouterKind[], link?: 'TLS' | 'engine']>([
  ['one Tocsin with two Alertmanagers', ['alertmanager', 'tocsin', 'alertmanager']],
  ['two Tocsins with one Alertmanager, with TLS', ['tocsin', 'alertmanager', 'tocsin'], 'TLS'],
  ['two Tocsins that also use an engine, with one Alertmanager', ['tocsin', 'alertmanager', 'tocsin'], 'engine'],
])('%s', async (_, kinds, link) => {
  // Log entries that need several packets may not get from one Alertmanager to another: see
  // docs/architecture/cluster.md.
  const length = kinds.filter((kind) => kind === 'alertmanager').length > 1 ? 5 : 20
  const groups = Array.from({ length }, (_, index) => `Group${index}`)
  await using scratch = await scratchDirectory()
  await using sink = await openWebhookSink()
  await using stack = new AsyncDisposableStack()
  const configFile = await scratch.write(
    'alertmanager.yml',
    `
route: { receiver: team, group_by: [alertname], group_wait: 500ms, group_interval: 8s, repeat_interval: 1h }
receivers: [{ name: team, webhook_configs: [{ url: '${sink.url}' }] }]
`,
  )
  const tlsFlags = link === 'TLS' ? [`--cluster.tls-config=${await writeClusterTlsConfig(scratch)}`] : []
  const engine = link === 'engine' ? stack.use(await startRedisServer(scratch)) : undefined
  const engineFlags = engine === undefined ? [] : [`--cluster.engine=redis://127.0.0.1:${engine.port}`]
  const ports = await Promise.all(kinds.map(freePort))
  const routers = await Promise.all(
    kinds.map(async (kind, index) =>
      stack.use(
        await startRouter(kind, {
          configFile,
          directory: `${scratch.path}/${index}`,
          flags: [
            `--cluster.listen-address=127.0.0.1:${ports[index]}`,
            ...ports.map((port) => `--cluster.peer=127.0.0.1:${port}`),
            '--cluster.label=e2e',
            ...tlsFlags,
            ...(kind === 'tocsin' ? engineFlags : []),
            '--cluster.peer-timeout=3s',
            // Alertmanager settles in 40 of these intervals.
            '--cluster.gossip-interval=50ms',
          ],
        }),
      ),
    ),
  )
  const [first, second] = routers as [AlertRouter, AlertRouter]
  const all = <T>(ask: (router: AlertRouter) => Promise<T>): Promise<T[]> => Promise.all(routers.map(ask))

  await expect
    .poll(() => all(async (router) => (await statusOf(router)).status), { timeout: 20_000 })
    .toEqual(['ready', 'ready', 'ready'])
  const peersOf = async (router: AlertRouter) =>
    (await statusOf(router)).peers.toSorted((a, b) => a.name.localeCompare(b.name))
  const [peers = [], ...others] = await all(peersOf)
  expect(peers.map(({ address }) => address).sort()).toEqual(ports.map((port) => `127.0.0.1:${port}`).sort())
  expect(others).toEqual([peers, peers])

  for (const router of routers) {
    const sent = await router.metric('alertmanager_tls_transport_packet_bytes_sent_total')
    expect(Boolean(sent)).toBe(link === 'TLS')
  }

  const endsAt = new Date(Date.now() + 3_600_000).toISOString()
  const alerts = (alert: string, end = endsAt) =>
    groups.map((alertname) => ({ labels: { alertname, alert }, endsAt: end }))
  const matchers = [{ name: 'alertname', value: 'Silenced', isRegex: false }]
  const silence = { matchers, startsAt: new Date().toISOString(), endsAt, createdBy: 'me', comment: 'why' }
  const { silenceID } = (await (await second.post('/api/v2/silences', silence)).json()) as {
    readonly silenceID: string
  }
  const stateOfSilence = (router: AlertRouter): Promise<string> =>
    router.get(`/api/v2/silence/${silenceID}`).then(
      (found) => (found as { readonly status: { readonly state: string } }).status.state,
      () => 'unknown',
    )
  await expect.poll(() => all(stateOfSilence), { timeout: 10_000 }).toEqual(['active', 'active', 'active'])

  const arrivedOf = (group: string): readonly string[] =>
    sink.arrivals
      .filter(({ payload }) => payload.groupLabels.alertname === group)
      .map(({ payload }) => `${payload.status} ${payload.alerts.length}`)
  const everyGroup = (expected: readonly string[]) => groups.map(() => expected)
  // The other members flush just after the one that has notified. A flush amid a request would see, and send, half of
  // its changes.
  const postBetweenFlushes = async (body: unknown) => {
    await sleep(2000)
    await all((router) => router.post('/api/v2/alerts', body))
  }
  await all((router) => router.post('/api/v2/alerts', [...alerts('1'), { labels: { alertname: 'Silenced' }, endsAt }]))
  await expect.poll(() => groups.map(arrivedOf), { timeout: 20_000 }).toEqual(everyGroup(['firing 1']))
  await postBetweenFlushes(alerts('2'))
  await expect.poll(() => groups.map(arrivedOf), { timeout: 20_000 }).toEqual(everyGroup(['firing 1', 'firing 2']))
  const now = new Date().toISOString()
  await postBetweenFlushes([...alerts('1', now), ...alerts('2', now)])
  const complete = everyGroup(['firing 1', 'firing 2', 'resolved 2'])
  await expect.poll(() => groups.map(arrivedOf), { timeout: 20_000 }).toEqual(complete)
  // The last member in the order waits for six seconds.
  await sleep(7000)
  expect(groups.map(arrivedOf)).toEqual(complete)
  expect(arrivedOf('Silenced')).toEqual([])

  // The server has moved the start to its own time. With a start in another second, a new silence would replace it.
  const { startsAt } = (await first.get(`/api/v2/silence/${silenceID}`)) as { readonly startsAt: string }
  await first.post('/api/v2/silences', { ...silence, id: silenceID, startsAt, comment: 'changed' })
  // An Alertmanager passes a change to random members. If that is only one that is stopping, the third has to wait for
  // the next exchange of the whole state. So the change has to arrive before the stop.
  for (const router of routers)
    await expect
      .poll(() => router.get(`/api/v2/silence/${silenceID}`), { timeout: 5000 })
      .toMatchObject({ comment: 'changed' })
  const tocsin = routers[kinds.lastIndexOf('tocsin')]
  await tocsin?.process.stop()
  for (const router of routers.filter((each) => each !== tocsin))
    await expect.poll(async () => (await statusOf(router)).peers).toHaveLength(2)
})
