// The memory of a server, empty and with many alerts.

import { send } from '../load/load.ts'
import { alertBatches } from '../load/prometheus-alerts.ts'
import { defineScenario, expectCount, type Figure } from '../scenario.ts'
import type { Server } from '../stage/server.ts'
import { alertsListed } from '../work-done.ts'

interface Size {
  /** The numbers of alerts to measure with, in ascending order. */
  readonly steps: readonly number[]
}

const mebibyte = 1024 * 1024

export const memory = defineScenario<Size, Server>({
  name: 'memory',
  title: 'Resident memory of all processes, with alerts that were just received',
  sizes: { full: { steps: [0, 50_000, 100_000, 200_000, 300_000] }, short: { steps: [0, 10_000] } },
  maxRounds: 1,
  measures: ({ steps }) =>
    steps.map((alerts) => ({
      key: `${alerts}`,
      title: `RSS, ${alerts.toLocaleString('en')} alerts`,
      unit: 'MiB',
      better: 'less',
    })),
  prepare: (stage) =>
    stage.start({
      configuration: `
route: { receiver: none, group_by: [alertname], group_wait: 1h }
receivers: [{ name: none }]
`,
    }),
  async run(server, { steps }) {
    const figures: Record<string, Figure> = {}
    let there = 0
    for (const alerts of steps) {
      // In parts, since all requests at once would not fit in memory.
      for (; there < alerts; there += 20_000) {
        const requests = alertBatches({ from: there, count: Math.min(20_000, alerts - there), batchSize: 256 })
        await send({ port: server.port, requests })
      }
      there = alerts
      await server.settled()
      figures[alerts] = { value: server.memory().resident / mebibyte }
    }
    return figures
  },
  async check(server, { steps }) {
    return [expectCount('alerts', await alertsListed(server), steps.at(-1) ?? 0)]
  },
})
