// The latency of GETs with many alerts in the server: all alerts, all groups, and one alert by a filter.

import { send } from '../load/load.ts'
import { alertBatches, alertLabels } from '../load/prometheus-alerts.ts'
import { defineScenario, expectCount, type Figure, type Measure } from '../scenario.ts'
import type { Server } from '../stage/server.ts'
import { median } from '../statistics.ts'
import { alertsListed, groupsListed } from '../work-done.ts'

interface Size {
  readonly alerts: number
  /** How often all alerts are read, and all groups. */
  readonly times: number
  /** How often one alert is read by a filter. */
  readonly filtered: number
  /** How often everything is read for the warm-up. */
  readonly warmUp: number
}

interface Prepared {
  readonly server: Server
  /** Requests that resend known alerts with a later end. One is sent before each read. */
  readonly resends: readonly Buffer[]
}

const configuration = `
route: { receiver: none, group_by: [alertname, cluster], group_wait: 1h }
receivers: [{ name: none }]
`

/** 64 alerts are resent between two reads, as in practice, so a cache of whole responses would not help. */
export const reads = defineScenario<Size, Prepared>({
  name: 'reads',
  title: 'GET with many alerts; 64 alerts are resent between two requests',
  sizes: {
    full: { alerts: 10_000, times: 5, filtered: 20, warmUp: 3 },
    short: { alerts: 3_000, times: 3, filtered: 10, warmUp: 3 },
  },
  measures: ({ alerts }) => {
    const of = `${alerts.toLocaleString('en')} alerts`
    return [
      times('alerts', `GET /alerts, ${of}`),
      times('groups', `GET /alerts/groups, ${of}`),
      times('one', `GET /alerts, a filter selects one of ${of}`),
    ]
  },
  async prepare(stage, { alerts, times, filtered, warmUp }) {
    const server = await stage.start({ configuration })
    const startsAt = Date.now()
    await send({ port: server.port, requests: alertBatches({ count: alerts, batchSize: 256, startsAt }) })
    for (let pass = 0; pass < warmUp; pass++) {
      await server.get('/api/v2/alerts')
      await server.get('/api/v2/alerts/groups')
    }
    await server.settled()
    const endsAt = startsAt + 2 * 3_600_000
    return {
      server,
      resends: alertBatches({ count: 64 * (2 * times + filtered), batchSize: 64, startsAt, endsAt }),
    }
  },
  async run({ server, resends }, { times, filtered }) {
    const left = [...resends]
    return {
      alerts: await asked('/api/v2/alerts', times),
      groups: await asked('/api/v2/alerts/groups', times),
      one: await asked(`/api/v2/alerts${filterOf(1234)}`, filtered),
    }

    async function asked(path: string, count: number): Promise<Figure> {
      const milliseconds: number[] = []
      const before = server.cpu()
      for (let index = 0; index < count; index++) {
        await send({ port: server.port, requests: left.splice(0, 1), connections: 1 })
        milliseconds.push((await server.get(path)).milliseconds)
      }
      return { value: median(milliseconds), cpu: (server.cpu() - before) / count }
    }
  },
  async check({ server }, { alerts }) {
    const listed = await groupsListed(server)
    return [
      expectCount('alerts', await alertsListed(server), alerts),
      expectCount('alerts in groups', listed.alerts, alerts),
      // There are 100 alertnames and 10 clusters, and the last digits of both are equal.
      expectCount('groups', listed.groups, 100),
      expectCount('alerts that the filter selects', await alertsListed(server, filterOf(1234)), 1),
    ]
  },
})

function times(key: string, title: string): Measure {
  return { key, title, unit: 'ms', better: 'less', cpu: { per: 'GET' } }
}

function filterOf(index: number): string {
  return `?filter=${encodeURIComponent(`instance="${alertLabels(index).instance}"`)}`
}
