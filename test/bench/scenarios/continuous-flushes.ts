// Groups that are flushed all the time, with something to notify of at each flush. They are due more often than either server can notify.

import { setTimeout as sleep } from 'node:timers/promises'
import { send } from '../load/load.ts'
import { alertBatches } from '../load/prometheus-alerts.ts'
import { mainThreadFigure, mainThreadMeasure } from '../main-thread.ts'
import { defineScenario } from '../scenario.ts'
import { monotonic } from '../stage/monotonic.ts'
import type { Server } from '../stage/server.ts'
import type { Sink } from '../stage/sink.ts'
import type { Stage } from '../stage/stage.ts'

interface Size {
  readonly groups: number
  /** Seconds from the POST of the alerts to the measurement. */
  readonly warmUp: number
  readonly seconds: number
}

interface Prepared {
  readonly stage: Stage
  readonly server: Server
  readonly sink: Sink
}

export const continuousFlushes = defineScenario<Size, Prepared>({
  name: 'continuous-flushes',
  title: 'Groups that are flushed every 100 ms, and notify each time, because their repeat_interval has elapsed',
  sizes: { full: { groups: 5_000, warmUp: 8, seconds: 5 }, short: { groups: 1_000, warmUp: 2, seconds: 2 } },
  cold: { warmUp: 0 },
  measures: ({ groups }) => [
    {
      key: 'rate',
      title: `notifications, ${groups.toLocaleString('en')} groups flushed without a pause`,
      unit: 'notifications/s',
      better: 'more',
      targets: [{ kind: 'times', factor: 3, cold: 1.2 }],
      cpu: { per: 'notification' },
    },
    mainThreadMeasure('rate', 'notifications', 100),
  ],
  async prepare(stage, { groups, warmUp }) {
    const sink = await stage.sink()
    const server = await stage.start({
      configuration: `
route: { receiver: team, group_by: [pod], group_wait: 100ms, group_interval: 100ms, repeat_interval: 50ms }
receivers: [{ name: team, webhook_configs: [{ url: '${sink.url}/team', send_resolved: false }] }]
`,
    })
    await send({ port: server.port, requests: alertBatches({ count: groups, batchSize: 250 }), connections: 1 })
    await sleep(warmUp * 1000)
    return { stage, server, sink }
  },
  async run({ stage, server, sink }, { seconds }) {
    const from = monotonic()
    const before = server.cpu()
    const mainBefore = server.mainThreadCpu()
    await stage.phase('sent', () => sleep(seconds * 1000))
    const main = server.mainThreadCpu() - mainBefore
    const cpu = server.cpu() - before
    const to = monotonic()
    const arrived = (await sink.arrivals()).filter(({ at }) => at >= from && at < to).length
    return {
      rate: { value: (arrived * 1000) / (to - from), cpu: cpu / arrived },
      ...mainThreadFigure(server, 'rate', main / arrived),
    }
  },
  async check({ sink }, { groups }) {
    await sink.reached({ path: '/team', groups }, 60)
    return []
  },
})
