// How fast a server receives alerts over 4 connections: new ones, and the same ones again with a later end.

import { setTimeout as sleep } from 'node:timers/promises'
import { send } from '../load/load.ts'
import { alertBatches } from '../load/prometheus-alerts.ts'
import { mainThreadFigure, mainThreadMeasure } from '../main-thread.ts'
import { defineScenario, expectCount, type Scenario } from '../scenario.ts'
import type { Server } from '../stage/server.ts'
import type { Stage } from '../stage/stage.ts'
import { percentile } from '../statistics.ts'
import { groupsListed } from '../work-done.ts'

interface Size {
  readonly alerts: number
  /** The number of alerts for the warm-up. */
  readonly warmUp: number
  /** How often all alerts are resent. */
  readonly resends: number
}

interface Prepared {
  readonly stage: Stage
  readonly server: Server
  readonly fresh: readonly Buffer[]
  readonly again: readonly Buffer[]
}

/**
 * The least time between two loads, in milliseconds. It covers the second after which Tocsin writes resends and its history; that work counts
 * too. All servers get the same pause, because some machines run a process more slowly the longer it has been idle: on one virtual machine, 1.3 s
 * more made the next load a sixth slower.
 */
const minPause = 3000

/** One group for each alertname, and no notifications. */
const configuration = `
route: { receiver: none, group_by: [alertname], group_wait: 1h }
receivers: [{ name: none }]
`

/** @param batch the number of alerts in each request */
export function ingest(batchSize: number): Scenario {
  const isSingle = batchSize === 1
  return defineScenario<Size, Prepared>({
    name: `ingest-${batchSize}`,
    title: `Receiving alerts, ${batchSize} per request, over 4 connections`,
    sizes: {
      full: { alerts: isSingle ? 20_000 : 60_000, warmUp: isSingle ? 20_000 : 60_000, resends: 2 },
      short: { alerts: 5_000, warmUp: 8_000, resends: 1 },
    },
    cold: { alerts: isSingle ? 3_000 : 10_000, warmUp: 0, resends: 1 },
    measures: () => [
      {
        key: 'new',
        title: `new alerts, ${batchSize} per request`,
        unit: 'alerts/s',
        better: 'more',
        targets: [isSingle ? { kind: 'times', factor: 1.5, cold: 1 } : { kind: 'times', factor: 4, cold: 2 }],
        cpu: isSingle ? { per: 'alert' } : { per: 'alert', target: { kind: 'times', factor: 6 } },
      },
      {
        key: 'p99',
        title: `new alerts, ${batchSize} per request: POST p99`,
        unit: 'ms',
        better: 'less',
        targets: isSingle ? [] : [{ kind: 'times', factor: 4, cold: 3 }],
      },
      {
        key: 'resent',
        title: `resent alerts, ${batchSize} per request`,
        unit: 'alerts/s',
        better: 'more',
        targets: isSingle ? [] : [{ kind: 'times', factor: 5, cold: 3 }],
        cpu: isSingle ? { per: 'alert' } : { per: 'alert', target: { kind: 'times', factor: 8 } },
      },
      mainThreadMeasure('new', `new alerts, ${batchSize} per request`, isSingle ? undefined : 25),
      mainThreadMeasure('resent', `resent alerts, ${batchSize} per request`, isSingle ? undefined : 12),
    ],
    async prepare(stage, { alerts, warmUp, resends }) {
      const server = await stage.start({ configuration })
      const startsAt = Date.now()
      const batches = (from: number, count: number, later = 0): readonly Buffer[] =>
        alertBatches({ from, count, batchSize, startsAt, endsAt: startsAt + 1_800_000 + later })
      await send({ port: server.port, requests: [...batches(alerts, warmUp), ...batches(alerts, warmUp, 15_000)] })
      await pause(server)
      return {
        stage,
        server,
        fresh: batches(0, alerts),
        again: Array.from({ length: resends }, (_, pass) => batches(0, alerts, (pass + 1) * 15_000)).flat(),
      }
    },
    async run({ stage, server, fresh, again }, { alerts, resends }) {
      const first = await measured('new', fresh)
      const second = await measured('resent', again)
      return {
        new: { value: alerts / first.seconds, cpu: first.cpu / alerts },
        p99: { value: percentile(first.latencies, 0.99) },
        resent: { value: (alerts * resends) / second.seconds, cpu: second.cpu / (alerts * resends) },
        ...mainThreadFigure(server, 'new', first.main / alerts),
        ...mainThreadFigure(server, 'resent', second.main / (alerts * resends)),
      }

      async function measured(phase: string, requests: readonly Buffer[]) {
        const before = server.cpu()
        const mainBefore = server.mainThreadCpu()
        const { seconds, latencies } = await stage.phase(phase, () => send({ port: server.port, requests }))
        const main = server.mainThreadCpu() - mainBefore
        const sent = server.cpu()
        await stage.endMeasuring()
        // Only Tocsin's metrics were read since the last answer, and it counts all alerts for them.
        const goesOn = server.cpu()
        await pause(server)
        return { seconds, latencies, main, cpu: sent - before + server.cpu() - goesOn }
      }
    },
    async check({ server }, { alerts, warmUp }) {
      const listed = await groupsListed(server)
      return [expectCount('alerts', listed.alerts, alerts + warmUp), expectCount('groups', listed.groups, 100)]
    },
  })
}

async function pause(server: Server): Promise<void> {
  await sleep(minPause)
  await server.settled()
}
