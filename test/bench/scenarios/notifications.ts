// How fast many groups are notified that are due at the same time, or all the time, and how soon a single one is.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Connection } from '../load/connection.ts'
import { send } from '../load/load.ts'
import { alertBatches } from '../load/prometheus-alerts.ts'
import { defineScenario, expectCount } from '../scenario.ts'
import { monotonic, sleepUntil } from '../stage/monotonic.ts'
import type { Server } from '../stage/server.ts'
import type { Sink } from '../stage/sink.ts'
import type { Stage } from '../stage/stage.ts'
import { percentile } from '../statistics.ts'
import { groupsListed, notifiedOnce } from '../work-done.ts'

interface Due {
  readonly groups: number
  /** The number of groups for the warm-up. */
  readonly warmUp: number
  /** group_wait in seconds: long enough to receive all alerts before it ends. */
  readonly groupWait: number
}

interface Prepared {
  readonly server: Server
  readonly sink: Sink
  readonly requests: readonly Buffer[]
}

/** One request has all alerts, each in a group of its own, so that the groups begin together. */
export const notificationsDue = defineScenario<Due, Prepared & { readonly stage: Stage }>({
  name: 'notifications-due',
  title: 'Groups that are due at the same time; from the end of group_wait to the arrival at the webhook',
  sizes: { full: { groups: 5_000, warmUp: 3_000, groupWait: 3 }, short: { groups: 1_000, warmUp: 600, groupWait: 2 } },
  measures: ({ groups }) => [
    {
      key: 'last',
      title: `${groups.toLocaleString('en')} groups due at once: until the last is notified`,
      unit: 'ms',
      better: 'less',
      cpu: { per: 'notification' },
    },
  ],
  async prepare(stage, { groups, warmUp, groupWait }) {
    const sink = await stage.sink()
    const server = await stage.start({ configuration: groupForEachPod(sink, `${groupWait}s`) })
    const startsAt = Date.now() + 600_000 // in the future, so that each waits for its whole group_wait
    const request = (from: number, count: number): readonly Buffer[] =>
      alertBatches({ from, count, batchSize: count, startsAt })
    const warm = sink.reached({ path: '/team', groups: warmUp }, 60)
    await send({ port: server.port, requests: request(groups, warmUp), connections: 1 })
    await warm
    await server.settled()
    return { stage, server, sink, requests: request(0, groups) }
  },
  async run({ stage, server, sink, requests }, { groups, warmUp, groupWait }) {
    const notified = sink.reached({ path: '/team', groups: groups + warmUp }, 120)
    // The first group may be due this early. Receiving the alerts counts too, for both servers.
    const due = monotonic() + groupWait * 1000
    await send({ port: server.port, requests, connections: 1 })
    // No real client sends so many alerts at once, so the delay of the event loop by this request does not count.
    await stage.beginMeasuring()
    await sleepUntil(due - 300)
    const before = server.cpu()
    await notified
    const cpu = (server.cpu() - before) / groups
    const arrivals = (await sink.arrivals()).slice(warmUp)
    return { last: { value: Math.max(...arrivals.map(({ at }) => at - due)), cpu } }
  },
  async check({ server, sink }, { groups, warmUp }) {
    await server.settled()
    return [
      notifiedOnce(await sink.arrivals(), groups + warmUp),
      expectCount('groups', (await groupsListed(server)).groups, groups + warmUp),
    ]
  },
})

interface Sustained {
  readonly groups: number
  /** Of the warm-up, and then of the measurement. */
  readonly seconds: number
}

export const notificationsSustained = defineScenario<
  Sustained,
  Omit<Prepared, 'requests'> & { readonly meter: string }
>({
  name: 'notifications-sustained',
  title: 'Groups that are repeated as often as the server can, with a group_interval of 100 ms',
  sizes: { full: { groups: 1_000, seconds: 5 }, short: { groups: 200, seconds: 1 } },
  measures: () => [
    {
      key: 'rate',
      title: 'webhooks, sustained',
      unit: 'notifications/s',
      better: 'more',
      cpu: { per: 'notification' },
    },
    { key: 'allocated', title: 'allocated by the main thread for each of them', unit: 'kB', better: 'less' },
  ],
  async prepare(stage, { groups, seconds }) {
    const sink = await stage.sink()
    const configuration = groupForEachPod(sink, '0s', 'group_interval: 100ms, repeat_interval: 1ms')
    const meter = join((await stage.files(configuration, 'meter')).path, 'allocated')
    const preload = join(import.meta.dirname, '../stage/processes/allocation-meter.ts')
    const program = ['env', `ALLOCATION_FILE=${meter}`, `NODE_OPTIONS=--import=${preload}`, ...stage.program]
    const server = await stage.start({ configuration, program })
    const requests = alertBatches({ count: groups, batchSize: 100, endsAt: Date.now() + 600_000 })
    await send({ port: server.port, requests, connections: 1 })
    await sleep(seconds * 1000)
    return { server, sink, meter }
  },
  async run({ server, sink, meter }, { seconds }) {
    const read = async () => {
      const now = { at: monotonic(), cpu: server.cpu() }
      if (server.kind !== 'tocsin') return { ...now, allocated: undefined }
      process.kill(server.pid, 'SIGUSR2')
      await sleep(300)
      return { ...now, allocated: Number(readFileSync(meter, 'utf8')) }
    }
    const from = await read()
    await sleep(seconds * 1000)
    const to = await read()
    const { length } = (await sink.arrivals()).filter(({ at }) => from.at <= at && at < to.at)
    return {
      rate: { value: (1000 * length) / (to.at - from.at), cpu: (to.cpu - from.cpu) / length },
      ...(to.allocated && from.allocated && { allocated: { value: (to.allocated - from.allocated) / length / 1000 } }),
    }
  },
  async check({ sink }, { groups }) {
    return [expectCount('groups', new Set((await sink.arrivals()).map(({ group }) => group)).size, groups)]
  },
})

interface Single {
  readonly groups: number
  /** The warm-up: this many at once, and then this many one by one. */
  readonly atOnce: number
  readonly oneByOne: number
}

export const notificationLatency = defineScenario<Single, Prepared>({
  name: 'notification-latency',
  title:
    'From the POST of an alert that is older than group_wait, in a group of its own, to the arrival at the webhook; one every 20 ms',
  sizes: {
    full: { groups: 300, atOnce: 5_000, oneByOne: 200 },
    short: { groups: 50, atOnce: 500, oneByOne: 30 },
  },
  measures: () => [
    {
      key: 'p50',
      title: 'from one alert to its notification, p50',
      unit: 'ms',
      better: 'less',
    },
    { key: 'p99', title: 'from one alert to its notification, p99', unit: 'ms', better: 'less' },
  ],
  async prepare(stage, { groups, atOnce, oneByOne }) {
    const sink = await stage.sink()
    const server = await stage.start({ configuration: groupForEachPod(sink, '0s') })
    const startsAt = Date.now() - 600_000
    const endsAt = Date.now() + 600_000
    const warm = sink.reached({ path: '/team', groups: atOnce }, 60)
    const many = alertBatches({ from: groups + oneByOne, count: atOnce, batchSize: 100, startsAt, endsAt })
    await send({ port: server.port, requests: many, connections: 1 })
    await warm
    await server.settled()
    return { server, sink, requests: alertBatches({ count: oneByOne + groups, batchSize: 1, startsAt, endsAt }) }
  },
  async run({ server, sink, requests }, { atOnce, oneByOne }) {
    const notified = sink.reached({ path: '/team', groups: atOnce + requests.length }, 60)
    using connection = await Connection.open(server.port)
    const sent: number[] = []
    for (const request of requests) {
      sent.push(monotonic())
      const { status } = await connection.request(request)
      if (status !== 200) throw new Error(`POST was answered ${status}`)
      await sleep(20)
    }
    await notified
    const arrivals = (await sink.arrivals()).slice(atOnce + oneByOne)
    const milliseconds = arrivals.map(({ at, group }) => at - (sent[podOf(group)] ?? Number.NaN))
    return {
      p50: { value: percentile(milliseconds, 0.5) },
      p99: { value: percentile(milliseconds, 0.99) },
    }
  },
  async check({ sink, requests }, { atOnce }) {
    return [notifiedOnce(await sink.arrivals(), atOnce + requests.length)]
  },
})

function groupForEachPod(sink: Sink, groupWait: string, intervals = 'group_interval: 5m'): string {
  return `
route: { receiver: team, group_by: [pod], group_wait: ${groupWait}, ${intervals} }
receivers: [{ name: team, webhook_configs: [{ url: '${sink.url}/team', send_resolved: false }] }]
`
}

/** The number of the alert that a group is for, from its pod label. */
function podOf(group: string): number {
  return Number(/pod=\\"checkout-backend-(\d+)\\"/.exec(group)?.[1])
}
