// One team's storm, and how late it makes the pages of another team.

import { Connection } from '../load/connection.ts'
import { send } from '../load/load.ts'
import { alertBatches } from '../load/prometheus-alerts.ts'
import { defineScenario, type Scenario } from '../scenario.ts'
import { monotonic, sleepUntil } from '../stage/monotonic.ts'
import type { Server } from '../stage/server.ts'
import type { Sink } from '../stage/sink.ts'
import { notifiedAll, notifiedOnce } from '../work-done.ts'

/** The receiver of the storm. Alertmanager has the same integration, without Tocsin's options. */
interface StormReceiver {
  readonly name: string
  readonly title: string
  readonly integration: 'webhook' | 'mail'
  readonly routeOptions?: string
  readonly options?: string
  /** How many messages a rate limit lets pass. */
  readonly limit?: number
}

const receivers: readonly StormReceiver[] = [
  { name: 'webhook', title: 'webhook', integration: 'webhook' },
  {
    name: 'options',
    title: 'webhook with `readable`, links, `escalate` and a fallback',
    integration: 'webhook',
    routeOptions: 'escalate: [{ after: 10m, receiver: lead }]',
    options: 'message_style: readable, acknowledge_links: true, fallback: lead',
  },
  {
    name: 'limit',
    title: 'webhook with a rate limit of ten messages',
    integration: 'webhook',
    options: 'rate_limit: { notifications: 10, per: 1d }',
    limit: 10,
  },
  { name: 'mail', title: 'mail', integration: 'mail' },
  { name: 'readable-mail', title: 'readable mail', integration: 'mail', options: 'message_style: readable' },
]

/** The other team gets a new alert at this interval, in milliseconds. */
const pageInterval = 250
/** The storm must be delivered within this many seconds. */
const timeLimit = 240

interface Size {
  readonly groups: number
  /** The other team is paged for at least this many seconds, which includes the storm's second flush. */
  readonly seconds: number
}

interface Prepared {
  readonly server: Server
  readonly storm: Sink
  readonly pager: Sink
  /** Undefined if all groups are notified. */
  readonly limit: number | undefined
  /** When each alert of the other team was due to be posted. */
  readonly posted: number[]
}

function storm(groups: number, receiver: StormReceiver): Scenario {
  const what = `${groups.toLocaleString('en')} groups, ${receiver.title}`
  return defineScenario<Size, Prepared>({
    name: `storm-${groups / 1000}k-${receiver.name}`,
    title: what,
    sizes: { full: { groups, seconds: 16 }, short: { groups: groups / 10, seconds: 3 } },
    maxRounds: 1,
    measures: () => [
      { key: 'late', title: `${what}: the other team's page, at worst`, unit: 'ms', better: 'less' },
      { key: 'cpu', title: `${what}: CPU time`, unit: 's', better: 'less' },
      { key: 'peak', title: `${what}: peak of memory`, unit: 'MiB', better: 'less' },
    ],
    async prepare(stage) {
      // Each team has a sink of its own, so that the storm does not delay the pages in the sink.
      const storm = await stage.sink()
      const pager = await stage.sink()
      const used = stage.kind === 'tocsin' ? receiver : { integration: receiver.integration }
      const server = await stage.start({ configuration: configuration(used, { storm, pager }) })
      await server.settled()
      return { server, storm, pager, limit: stage.kind === 'tocsin' ? receiver.limit : undefined, posted: [] }
    },
    async run(prepared, size) {
      const { server, pager, posted } = prepared
      // Alertmanager flushes the group of an alert that started earlier at once.
      const requests = alertBatches({ count: size.groups, batchSize: 64, startsAt: Date.now() + 600_000 })
      const before = server.cpu()
      const stormed = send({ port: server.port, requests }).then(() => delivered(prepared, size))
      await pageUntil(Promise.all([stormed, sleepUntil(monotonic() + size.seconds * 1000)]), prepared)
      await pager.reached({ path: '/pager', groups: posted.length }, timeLimit)
      const cpu = server.cpu() - before
      const delays = (await pager.arrivals()).map(
        ({ at, group }) => at - (posted[Number(/page-(\d+)/.exec(group)?.[1])] ?? Number.NaN),
      )
      return {
        late: { value: Math.max(...delays) },
        cpu: { value: cpu },
        peak: { value: server.memory().peak / 2 ** 20 },
      }
    },
    check: async ({ storm, pager, limit, posted }, size) => [
      notifiedAll(await storm.arrivals(), limit ?? size.groups),
      notifiedOnce(await pager.arrivals(), posted.length),
    ],
  })
}

/** Resolves when each group of the storm has been notified, or held by the rate limit. */
async function delivered({ server, storm, limit }: Prepared, { groups }: Size): Promise<void> {
  await storm.reached({ path: '/storm', groups: limit ?? groups }, timeLimit)
  const deadline = monotonic() + timeLimit * 1000
  while (limit && (await server.metric('tocsin_notifications_held_total{receiver="storm"}')) !== groups - limit) {
    if (monotonic() > deadline) throw new Error(`the rate limit has not held the storm within ${timeLimit} s`)
    await sleepUntil(monotonic() + 4000)
  }
}

/**
 * Posts an alert of the other team at each `pageInterval`. A page counts as late from the time at which its POST was
 * due.
 */
async function pageUntil(end: Promise<unknown>, { server, posted }: Prepared): Promise<void> {
  let isOver = false
  const over = end.finally(() => {
    isOver = true
  })
  over.catch(() => {}) // It is awaited below.
  using connection = await Connection.open(server.port)
  for (let due = monotonic(); !isOver; due += pageInterval) {
    await sleepUntil(due)
    const labels = { team: 'other', pod: `page-${posted.length}` }
    const [request] = alertBatches({ count: 1, batchSize: 1, labels: () => labels })
    posted.push(due)
    const { status } = await connection.request(request as Buffer) // one batch
    if (status !== 200) throw new Error(`POST was answered ${status}`)
  }
  await over
}

function configuration(
  { integration, routeOptions = '', options = '' }: Omit<StormReceiver, 'name' | 'title'>,
  { storm, pager }: Pick<Prepared, 'storm' | 'pager'>,
): string {
  const integrations = {
    webhook: `webhook_configs: [{ url: '${storm.url}/storm' }]`,
    mail: `email_configs: [{ to: '{{ .GroupLabels.pod }}@storm', from: alerts@example.org, smarthost: '${storm.smarthost}', require_tls: false }]`,
  }
  return `
route:
  receiver: pager
  group_by: [pod]
  routes:
    - { matchers: ['team="other"'], group_wait: 0s }
    - { receiver: storm, group_wait: 2s, group_interval: 10s, ${routeOptions} }
receivers:
  - { name: pager, webhook_configs: [{ url: '${pager.url}/pager' }] }
  - { name: lead, webhook_configs: [{ url: '${storm.url}/lead' }] }
  - { name: storm, ${integrations[integration]}, ${options} }
`
}

export const storms: readonly Scenario[] = [1000, 10_000].flatMap((groups) =>
  receivers.map((receiver) => storm(groups, receiver)),
)
