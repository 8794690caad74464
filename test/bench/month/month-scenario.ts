// Whether a server costs more after a month than on its second day. Alertmanager's clock cannot be moved, so only
// Tocsin plays it.

import { cpSync, readdirSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { dataDirectory, startRouterProcess } from '../../support/processes/alert-router.ts'
import { freePort } from '../../support/processes/free-port.ts'
import { expectCount, type Figure, type Measure, type Scenario } from '../scenario.ts'
import { announced, readyTime } from '../stage/ready-time.ts'
import type { Server } from '../stage/server.ts'
import type { Stage } from '../stage/stage.ts'
import { median } from '../statistics.ts'
import { alertsListed } from '../work-done.ts'
import { Installation, retentionDays } from './installation.ts'

const mebibyte = 2 ** 20
const directory = 'month'

/** After which days the server is measured. From the second of them on, the history is as long as its retention. */
export const measuredDays = { full: [2, retentionDays + 4, 30], short: [2, 3] } as const

/** What is measured on each of them. */
export const dailyMeasures = [
  { key: 'resident', title: 'resident memory after 20 idle seconds', unit: 'MiB', better: 'less' },
  { key: 'later', title: 'after 60 idle seconds', unit: 'MiB', better: 'less' },
  { key: 'disk', title: 'data directory', unit: 'MiB', better: 'less' },
  { key: 'start', title: 'from the start until ready', unit: 'ms', better: 'less' },
  { key: 'search', title: 'a search of the history', unit: 'ms', better: 'less' },
  { key: 'explain', title: 'an explanation', unit: 'ms', better: 'less' },
] as const satisfies readonly Measure[]

/** @param alerts how many fire at a time */
export function month(name: string, alerts: number): Scenario {
  return {
    name,
    title: `A month with ${alerts.toLocaleString('en')} alerts`,
    maxRounds: 1,
    measures: (form) =>
      dailyMeasures.flatMap((each) =>
        measuredDays[form].map((day) => ({ ...each, key: `${each.key} ${day}`, title: `${each.title}, day ${day}` })),
      ),
    async round(stage) {
      if (stage.kind !== 'tocsin') return { figures: {}, faults: [] }
      const sink = await stage.sink()
      const installation = new Installation(stage, sink.url, alerts)
      const server = await stage.start(await installation.start(), directory)
      const figures: Record<string, Figure> = {}
      let played = 0
      for (const day of measuredDays[stage.form]) {
        while (played < day) {
          await installation.playDay(server, directory)
          if (++played % 5 === 0) console.error(`${name}: ${played} days played`)
        }
        for (const [key, value] of Object.entries(await measure(server, installation, stage)))
          figures[`${key} ${day}`] = { value }
      }
      const arrivals = await sink.arrivals()
      const faults = [
        expectCount('alerts', await alertsListed(server), alerts),
        expectCount('receivers notified', new Set(arrivals.map(({ path }) => path)).size, 6),
        arrivals.some(({ group }) => group.includes('digest')) ? undefined : 'no digest was sent',
      ]
      return { figures, faults: faults.filter((fault) => fault !== undefined) }
    },
  }
}

async function measure(
  server: Server,
  installation: Installation,
  stage: Stage,
): Promise<Record<(typeof dailyMeasures)[number]['key'], number>> {
  const { search, explain } = installation.questions
  const timeOf = (path: string) => medianOf(21, async () => (await server.get(path)).milliseconds)
  const times = { search: await timeOf(search), explain: await timeOf(explain) }
  // In a real hour, the history's thread ends, and the server gives memory back.
  await sleep(20_000)
  const resident = server.memory().resident / mebibyte
  await sleep(40_000)
  const later = server.memory().resident / mebibyte
  const { configuration, ...start } = await installation.start()
  const data = dataDirectory('tocsin', (await stage.files(configuration, directory)).path)
  const sizes = readdirSync(data, { recursive: true, encoding: 'utf8' }).map((file) => statSync(join(data, file)).size)
  const { path, configFile } = await stage.files(configuration, 'copy')
  cpSync(data, dataDirectory('tocsin', path), { recursive: true, preserveTimestamps: true })
  const startTime = await medianOf(5, async () => {
    const port = await freePort()
    await using child = startRouterProcess('tocsin', {
      ...start,
      program: announced(start.program),
      configFile,
      directory: path,
      port,
    })
    return await readyTime(child, port)
  })
  rmSync(path, { recursive: true })
  return {
    ...times,
    start: startTime,
    resident,
    later,
    disk: sizes.reduce((sum, size) => sum + size) / mebibyte,
  }
}

async function medianOf(count: number, take: () => Promise<number>): Promise<number> {
  const values: number[] = []
  while (values.length < count) values.push(await take())
  return median(values)
}
