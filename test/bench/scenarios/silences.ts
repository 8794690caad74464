// The cost of many silences: for the first read after new alerts, and for notifications.

import { send } from '../load/load.ts'
import { alertBatches } from '../load/prometheus-alerts.ts'
import { silenceRequests } from '../load/silence-requests.ts'
import { defineScenario, expectCount } from '../scenario.ts'
import { monotonic } from '../stage/monotonic.ts'
import type { Server } from '../stage/server.ts'
import type { Sink } from '../stage/sink.ts'
import { alertsListed, countMissing, notifiedOnce } from '../work-done.ts'

/** How often new alerts are received and read. */
const warmUps = 4

interface Size {
  readonly alerts: number
  /** The number of alerts for the warm-up. No silence matches them. */
  readonly warmUp: number
  readonly silences: number
  /** The number of silences that match one alert each. */
  readonly matching: number
}

interface Prepared {
  readonly server: Server
  readonly batches: readonly Buffer[]
}

export const silencesRead = defineScenario<Size, Prepared>({
  name: 'silences-read',
  title: 'The first GET /alerts after new alerts, with many silences; the CPU time includes receiving the alerts',
  sizes: {
    full: { alerts: 10_000, warmUp: 5_000, silences: 1_000, matching: 500 },
    short: { alerts: 2_000, warmUp: 500, silences: 500, matching: 250 },
  },
  cold: { warmUp: 0 },
  measures: ({ alerts, silences }) => [
    {
      key: 'first',
      title: `first GET, ${alerts.toLocaleString('en')} new alerts, ${silences.toLocaleString('en')} silences`,
      unit: 'ms',
      better: 'less',
      targets: [{ kind: 'times', factor: 50 }],
      cpu: {},
    },
  ],
  async prepare(stage, { alerts, warmUp, silences, matching }) {
    const server = await stage.start({
      configuration: `
route: { receiver: none, group_by: [alertname, cluster], group_wait: 1h }
receivers: [{ name: none }]
`,
    })
    await send({ port: server.port, requests: silenceRequests({ count: silences, matching }) })
    const startsAt = Date.now()
    for (let pass = 0; pass < warmUps; pass++) {
      const endsAt = startsAt + 1_800_000 + pass * 15_000
      const requests = alertBatches({ from: alerts, count: warmUp, batchSize: 256, startsAt, endsAt })
      await send({ port: server.port, requests })
      await server.get('/api/v2/alerts')
    }
    await server.settled()
    return { server, batches: alertBatches({ count: alerts, batchSize: 256 }) }
  },
  async run({ server, batches }) {
    const before = server.cpu()
    await send({ port: server.port, requests: batches })
    const { milliseconds } = await server.get('/api/v2/alerts')
    return { first: { value: milliseconds, cpu: server.cpu() - before } }
  },
  async check({ server }, { alerts, warmUp, matching }) {
    return [
      expectCount('alerts', await alertsListed(server), alerts + warmUp),
      expectCount('alerts not silenced', await alertsListed(server, '?silenced=false'), alerts + warmUp - matching),
    ]
  },
})

export const silencesNotified = defineScenario<Size, Prepared & { readonly sink: Sink }>({
  name: 'silences-notified',
  title: 'New alerts with many silences, until each group is notified',
  sizes: {
    full: { alerts: 20_000, warmUp: 5_000, silences: 5_000, matching: 1_000 },
    short: { alerts: 2_000, warmUp: 500, silences: 500, matching: 100 },
  },
  cold: { warmUp: 0 },
  maxRounds: 1,
  measures: ({ alerts, silences }) => [
    {
      key: 'notified',
      title: `${alerts.toLocaleString('en')} alerts × ${silences.toLocaleString('en')} silences until each group is notified`,
      unit: 's',
      better: 'less',
      targets: [{ kind: 'times', factor: 10 }],
      cpu: { target: { kind: 'times', factor: 60 } },
    },
    {
      key: 'missed',
      title: "alerts × silences: missing in their group's first notification",
      unit: 'alerts',
      better: 'less',
      targets: [{ kind: 'at most', value: 0 }],
    },
  ],
  async prepare(stage, { alerts, warmUp, silences, matching }) {
    const sink = await stage.sink()
    const server = await stage.start({
      configuration: `
route: { receiver: team, group_by: [service], group_wait: 1s, group_interval: 5m }
receivers: [{ name: team, webhook_configs: [{ url: '${sink.url}/team', send_resolved: false }] }]
`,
    })
    await send({ port: server.port, requests: silenceRequests({ count: silences, matching }) })
    const warm = sink.reached({ path: '/team', groups: warmUp / 10 }, 600)
    await send({ port: server.port, requests: groupsOfTen(alerts, warmUp) })
    await warm
    await server.settled()
    return { server, sink, batches: groupsOfTen(0, alerts) }
  },
  async run({ server, sink, batches }, { alerts, warmUp, matching }) {
    const begun = monotonic()
    const before = server.cpu()
    const notified = sink.reached({ path: '/team', groups: (alerts + warmUp - matching) / 10 }, 600)
    await send({ port: server.port, requests: batches })
    await notified
    return {
      notified: { value: (monotonic() - begun) / 1000, cpu: server.cpu() - before },
      missed: { value: countMissing(await sink.arrivals(), alerts + warmUp - matching) },
    }
  },
  async check({ server, sink }, { alerts, warmUp, matching }) {
    return [
      expectCount('alerts', await alertsListed(server), alerts + warmUp),
      notifiedOnce(await sink.arrivals(), (alerts + warmUp - matching) / 10),
    ]
  },
})

/**
 * Alerts in groups of ten, each group within one request. They begin a little after they are received, as if the client's clock
 * was ahead. So each group waits for its whole group_wait, however long the requests take, and is flushed once.
 */
function groupsOfTen(from: number, count: number): readonly Buffer[] {
  return alertBatches({
    from,
    count,
    batchSize: 250,
    startsAt: Date.now() + 600_000,
    labels: (index) => ({ service: `service-${Math.floor(index / 10)}` }),
  })
}
