// The built server gets more alerts than fit into its cgroup. Each test prints how many it has held, and how late the
// pages of another team were. For the figures in docs/reference/operation.md, run it on an idle machine:
//
//   FLOOD_ALERTS=1000000 FLOOD_MIB=256 npm run test:all -- test/system/flood --reporter=verbose

import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import { finished } from 'node:stream/promises'
import { expect, type TestContext, test } from 'vitest'
import { send } from '../bench/load/load.ts'
import { type AlertLabels, alertBatches } from '../bench/load/prometheus-alerts.ts'
import { type AlertRouter, serverCommand, startRouter } from '../support/processes/alert-router.ts'
import { freePort } from '../support/processes/free-port.ts'
import { createMemoryLimit } from '../support/processes/memory-limit.ts'
import { startPrometheusWith } from '../support/processes/prometheus.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'
import { smtpPeer } from '../support/servers/smtp-peer.ts'

const size = Number(process.env.FLOOD_ALERTS ?? 20_000)
const mebibytes = Number(process.env.FLOOD_MIB ?? 200)
const long = { timeout: 240_000, interval: 250 }
const options = { timeout: 1_800_000 }

interface Shape {
  readonly route?: object
  readonly receiver?: (smtpPort: number) => object
  readonly labels?: (index: number) => Partial<AlertLabels>
  readonly isSilenced?: boolean
}

const own = { group_by: ['...'] }

const shapes: Record<string, Shape> = {
  'in one group': {},
  'in groups of their own': { route: own },
  'that are silenced': { isSilenced: true },
  'with escalation and a rate limit': {
    route: { ...own, escalate: [{ after: '3s', receiver: 'lead' }] },
    receiver: () => ({ rate_limit: { notifications: 10, per: '1m' } }),
  },
  'with values of 1 KiB': { labels: (index) => ({ pod: `${index}`.padEnd(1024, 'x') }) },
  'in one email': {
    receiver: (port) => ({
      webhook_configs: [],
      email_configs: [
        { to: 'a@example.org', from: 'b@example.org', smarthost: `127.0.0.1:${port}`, require_tls: false },
      ],
    }),
  },
  'with ever new names': { route: { group_by: ['alertname'] }, labels: (index) => ({ alertname: `Rule${index}` }) },
}

async function openSite({ skip, annotate }: TestContext, shape: Shape = {}) {
  const stack = new AsyncDisposableStack()
  const scratch = stack.use(await scratchDirectory())
  const mail = stack.use(await smtpPeer())
  /** When each page of the other team has arrived, by its label `id`. */
  const pages = new Map<string, number>()
  const delays: number[] = []
  const flooded = Promise.withResolvers<void>()
  const receivers = createServer(async (request, response) => {
    if (request.url !== '/other') await finished(request.resume()).catch(() => undefined)
    else pages.getOrInsert(((await json(request)) as { commonLabels: { id: string } }).commonLabels.id, Date.now())
    if (request.url === '/flood') flooded.resolve()
    response.end()
  })
  await once(receivers.listen(0, '127.0.0.1'), 'listening')
  stack.defer(() => void receivers.close().closeAllConnections())
  const hook = (name: string) => ({
    name,
    webhook_configs: [{ url: `http://127.0.0.1:${(receivers.address() as AddressInfo).port}/${name}` }],
  })
  const routes = [{ receiver: 'other', matchers: ['team=other'], group_wait: '0s', ...own }, { ...shape.route }]
  const configFile = await scratch.write(
    'alertmanager.yml',
    JSON.stringify({
      route: { receiver: 'flood', group_by: ['job'], group_wait: '2s', group_interval: '5s', routes },
      receivers: [{ ...hook('flood'), ...shape.receiver?.(mail.port) }, hook('other'), hook('lead')],
    }),
  )

  /** Sends an alert of another team, which has the flood's name, and waits for its notification. */
  async function page(...routers: readonly AlertRouter[]) {
    const id = crypto.randomUUID()
    const sentAt = Date.now()
    for (const router of routers)
      expect((await router.post('/api/v2/alerts', [{ labels: { alertname: 'Flood', team: 'other', id } }])).ok).toBe(
        true,
      )
    await expect.poll(() => pages.has(id), { ...long, interval: 10 }).toBe(true)
    delays.push((pages.get(id) ?? 0) - sentAt)
  }

  return {
    scratch,
    stack,
    page,
    /** Resolves when the flood's receiver has got a notification. */
    notified: () => Promise.race([flooded.promise, mail.received()]),
    /** Starts a server in a new cgroup, which must have no kill in the end. */
    async start({ member = 0, flags = [] as string[], limit = mebibytes } = {}) {
      const cgroup = stack.use(createMemoryLimit(limit) ?? skip('a cgroup cannot be created here: that needs root'))
      stack.defer(() => void expect.soft(cgroup.kills(), 'processes that the kernel has killed').toBe(0))
      const directory = join(scratch.path, `${member}`)
      const program = [...cgroup.prefix, ...serverCommand]
      return stack.use(await startRouter('tocsin', { configFile, directory, flags, program }))
    },
    /** Sends the alerts in parts, beginning with the one at `offset`, and calls `afterPart` after each. */
    async flood(router: AlertRouter, { offset = 0, count = size, afterPart = async () => {} } = {}) {
      const labels = (index: number) => ({ alertname: 'Flood', ...shape.labels?.(index) })
      for (let done = 0; done < count; done += 10_000) {
        const requests = alertBatches({ from: (done + offset) % count, count: 10_000, batchSize: 256, labels })
        await send({ port: Number(new URL(router.url).port), requests })
        await afterPart()
      }
    },
    async report(held: number) {
      const late = delays.length > 0 ? `; another team's page took up to ${Math.max(...delays)} ms` : ''
      await annotate(`${mebibytes} MiB have held ${held} alerts${late}`)
    },
    [Symbol.asyncDispose]: () => stack.disposeAsync(),
  }
}

const heldBy = async (router: AlertRouter) => ((await router.get('/api/v2/alerts')) as unknown[]).length

function silence(router: AlertRouter, value: string) {
  const times = { startsAt: new Date(), endsAt: new Date(Date.now() + 3_600_000) }
  const matchers = [{ name: 'job', value, isRegex: false }]
  return router.post('/api/v2/silences', { matchers, ...times, createdBy: 'test', comment: 'test' })
}

test.for(Object.entries(shapes))('alerts %s kill nothing', options, async ([name, shape], context) => {
  await using site = await openSite(context, shape)
  const first = await site.start()
  // New names use up the reserve too.
  const page = (router: AlertRouter) => (name === 'with ever new names' ? Promise.resolve() : site.page(router))
  if (shape.isSilenced) await silence(first, 'kube-state-metrics')
  let parts = 0
  // The other team must stay a small kind.
  await site.flood(first, { afterPart: async () => void (parts++ < 80 && (await page(first))) })
  await expect.poll(() => first.metric('alertmanager_alerts{state="unprocessed"}'), long).toBe(0)
  if (!shape.isSilenced) await site.notified()
  expect(await first.metric('tocsin_alerts_refused_total')).toBeGreaterThan(0)
  const held = await heldBy(first)
  // A report gives way to alerts.
  const { status } = await fetch(`${first.url}/api/tocsin/v1/report`)
  expect([200, 503]).toContain(status)
  await context.annotate(`the report has got status ${status}`)
  await page(first)

  await first[Symbol.asyncDispose]()
  const second = await site.start()
  await page(second)
  expect(await heldBy(second)).toBeGreaterThanOrEqual(held)
  await site.report(held)
})

test('a directory that was written with more memory serves, with all its silences', options, async (context) => {
  await using site = await openSite(context, { route: own })
  const large = await site.start({ limit: 4096 })
  for (let index = 0; index < 50; index++) await silence(large, `job-${index}`)
  await site.flood(large, { count: Math.min(size, 200_000) })
  await large[Symbol.asyncDispose]()
  const small = await site.start()
  expect(await small.get('/api/v2/silences')).toHaveLength(50)
  expect(small.process.output()).toContain('Not all stored alerts were loaded')
  await site.page(small)
  await site.report(await heldBy(small))
})

test.for(['one', 'all'])('three replicas survive a flood that reaches %s', options, async (reach, context) => {
  await using site = await openSite(context)
  const addresses = await Array.fromAsync([0, 1, 2], async () => `127.0.0.1:${await freePort()}`)
  const peers = addresses.map((address) => `--cluster.peer=${address}`)
  const routers = await Promise.all(
    addresses.map((address, member) =>
      site.start({
        member,
        flags: [`--cluster.listen-address=${address}`, ...peers],
        limit: reach === 'one' && member === 0 ? 2 * mebibytes : mebibytes,
      }),
    ),
  )
  const reached = routers.slice(0, reach === 'one' ? 1 : 3)
  await Promise.all(reached.map((router, index) => site.flood(router, { offset: 10_000 * index })))
  for (const router of routers)
    if (reach === 'all' || router !== routers[0])
      await expect.poll(() => router.metric('tocsin_alerts_refused_total'), long).toBeGreaterThan(0)
  await site.page(...routers)
  await site.report(await heldBy(routers[2]!))
})

test('a rule of Prometheus has room again once its flood has resolved', options, async (context) => {
  await using site = await openSite(context)
  const router = await site.start({ limit: 128 })
  let series = { from: 0, count: 12_000 }
  const exporter = createServer((_, response) => {
    const lines = Array.from({ length: series.count }, (_, index) => `errors{path="/${series.from + index}"} 1\n`)
    response.setHeader('content-type', 'text/plain; version=0.0.4').end(lines.join(''))
  })
  await once(exporter.listen(0, '127.0.0.1'), 'listening')
  site.stack.defer(() => void exporter.close().closeAllConnections())
  const rule = { alert: 'Flood', expr: 'errors > 0', annotations: { summary: '{{ $labels.path }} '.repeat(20) } }
  const targets = (address: string) => ({ static_configs: [{ targets: [address] }] })
  const config = {
    global: { scrape_interval: '5s', evaluation_interval: '5s' },
    rule_files: [await site.scratch.write('rules.yml', JSON.stringify({ groups: [{ name: 'web', rules: [rule] }] }))],
    alerting: { alertmanagers: [targets(new URL(router.url).host)] },
    scrape_configs: [{ job_name: 'web', ...targets(`127.0.0.1:${(exporter.address() as AddressInfo).port}`) }],
  }
  const file = await site.scratch.write('prometheus.yml', JSON.stringify(config))
  const flags = ['--alertmanager.notification-queue-capacity=100000']
  const prometheus = site.stack.use(await startPrometheusWith(file, await freePort(), flags))
  await expect.poll(() => router.metric('tocsin_alerts_refused_total'), long).toBeGreaterThan(0)
  await site.page(router)

  series = { from: 1_000_000, count: 500 }
  const mended = () => router.get(`/api/v2/alerts?filter=${encodeURIComponent('path=~"/1000..."')}`)
  await expect.poll(mended, long).toHaveLength(500)
  const errors = [...(await prometheus.samples())].filter(([name]) => name.includes('notifications_errors_total'))
  expect(errors.map(([, count]) => count)).toEqual([0])
})
