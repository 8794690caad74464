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
  sizes: { full: { steps: [100_000, 300_000] }, short: { steps: [10_000] } },
  measures: ({ steps }) => [
    { key: 'empty', title: 'RSS, empty', unit: 'MiB', better: 'less', targets: [{ kind: 'at most', value: 60 }] },
    ...steps.flatMap((alerts) => {
      const named = `${alerts.toLocaleString('en')} alerts`
      return [
        {
          key: `resident-${alerts}`,
          title: `RSS, ${named}`,
          unit: 'MiB',
          better: 'less',
          targets: [{ kind: 'times', factor: 2 }],
        } as const,
        { key: `peak-${alerts}`, title: `peak RSS, ${named}`, unit: 'MiB', better: 'less' } as const,
      ]
    }),
  ],
  prepare: (stage) =>
    stage.start({
      configuration: `
route: { receiver: none, group_by: [alertname], group_wait: 1h }
receivers: [{ name: none }]
`,
    }),
  async run(server, { steps }) {
    await server.settled()
    const figures: Record<string, Figure> = { empty: { value: server.memory().resident / mebibyte } }
    let there = 0
    for (const alerts of steps) {
      // In parts, since all requests at once would not fit in memory.
      for (; there < alerts; there += 20_000) {
        const requests = alertBatches({ from: there, count: Math.min(20_000, alerts - there), batchSize: 256 })
        await send({ port: server.port, requests })
      }
      there = alerts
      await server.settled()
      const { resident, peak } = server.memory()
      figures[`resident-${alerts}`] = { value: resident / mebibyte }
      figures[`peak-${alerts}`] = { value: peak / mebibyte }
    }
    return figures
  },
  async check(server, { steps }) {
    return [expectCount('alerts', await alertsListed(server), steps.at(-1) ?? 0)]
  },
})
