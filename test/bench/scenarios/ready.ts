// The time from a server's start until it is ready.

import { startRouterProcess } from '../../support/processes/alert-router.ts'
import { freePort } from '../../support/processes/free-port.ts'
import { defineScenario } from '../scenario.ts'
import { CpuMeter } from '../stage/process-figures.ts'
import { announced, readyTime } from '../stage/ready-time.ts'
import type { Stage } from '../stage/stage.ts'
import { median } from '../statistics.ts'

const configuration = `
route: { receiver: none }
receivers: [{ name: none }]
`

export const ready = defineScenario<{ readonly starts: number }, Stage>({
  name: 'ready',
  title: 'From the exec of the program to the first 200 of /-/ready, with an empty data directory',
  sizes: { full: { starts: 5 }, short: { starts: 2 } },
  measures: () => [
    {
      key: 'empty',
      title: 'from the start until ready',
      unit: 'ms',
      better: 'less',
      cpu: {},
    },
  ],
  prepare: async (stage) => stage,
  async run(stage, { starts }) {
    return { empty: await middleOf(starts, (index) => start(stage, `empty-${index}`)) }
  },
  check: async () => [],
})

interface StartCost {
  readonly milliseconds: number
  /** Seconds of CPU time. */
  readonly cpu: number
}

async function middleOf(
  starts: number,
  start: (index: number) => Promise<StartCost>,
): Promise<{ readonly value: number; readonly cpu: number }> {
  const costs: StartCost[] = []
  for (let index = 0; index < starts; index++) costs.push(await start(index))
  return { value: median(costs.map(({ milliseconds }) => milliseconds)), cpu: median(costs.map(({ cpu }) => cpu)) }
}

/** Starts a server on this data directory, measures from exec until it is ready, and stops it. */
async function start(stage: Stage, directory: string): Promise<StartCost> {
  const { path, configFile } = await stage.files(configuration, directory)
  const port = await freePort()
  const program = announced(stage.program)
  await using child = startRouterProcess(stage.kind, { configFile, directory: path, port, program })
  const meter = new CpuMeter(child.pid)
  const milliseconds = await readyTime(child, port)
  const cpu = meter.seconds()
  await child.stop()
  return { milliseconds, cpu }
}
