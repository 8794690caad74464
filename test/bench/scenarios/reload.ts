// How long a reload with a changed configuration takes.

import { Connection } from '../load/connection.ts'
import { postRequest } from '../load/request.ts'
import { defineScenario } from '../scenario.ts'
import type { Server } from '../stage/server.ts'
import type { Stage } from '../stage/stage.ts'
import { median } from '../statistics.ts'

interface Size {
  readonly routes: number
  readonly reloads: number
  /** The number of reloads for the warm-up. */
  readonly warmUp: number
}

interface Prepared {
  readonly stage: Stage
  readonly server: Server
  readonly connection: Connection
}

const directory = 'reloading'

export const reload = defineScenario<Size, Prepared>({
  name: 'reload',
  title: 'From POST /-/reload with a changed file to its response',
  sizes: { full: { routes: 1_000, reloads: 10, warmUp: 10 }, short: { routes: 1_000, reloads: 5, warmUp: 5 } },
  measures: ({ routes }) => [
    {
      key: 'reload',
      title: `reload with ${routes.toLocaleString('en')} routes`,
      unit: 'ms',
      better: 'less',
      cpu: {},
    },
  ],
  async prepare(stage, { routes, warmUp }) {
    const server = await stage.start({ configuration: routesConfiguration(routes) }, directory)
    const prepared = { stage, server, connection: await Connection.open(server.port) }
    for (let index = 0; index < warmUp; index++)
      await reloadWith(prepared, routesConfiguration(routes, `${index + 1}s`))
    return prepared
  },
  async run(prepared, { routes, reloads }) {
    const { server } = prepared
    const before = server.cpu()
    const times: number[] = []
    for (let index = 0; index < reloads; index++) {
      times.push(await reloadWith(prepared, routesConfiguration(routes, groupWait(index))))
    }
    return { reload: { value: median(times), cpu: (server.cpu() - before) / reloads } }
  },
  async check({ server, connection }, { reloads }) {
    connection[Symbol.dispose]()
    const status = (await server.read('/api/v2/status')).toString()
    return [
      status.includes(`group_wait: ${groupWait(reloads - 1)}`)
        ? undefined
        : 'the configuration of the last reload is not in force',
    ]
  },
})

/** Replaces the configuration file, and returns how long the reload takes, in milliseconds. */
async function reloadWith({ stage, connection }: Prepared, configuration: string): Promise<number> {
  await stage.files(configuration, directory)
  const { status, milliseconds } = await connection.request(postRequest('/-/reload', ''))
  if (status !== 200) throw new Error(`a reload was answered ${status}`)
  return milliseconds
}

/** The configuration of each reload. */
function groupWait(index: number): string {
  return `${index + 1}m`
}

function routesConfiguration(count: number, groupWait = '1h'): string {
  const lines = Array.from({ length: count }, (_, index) => `  - { matchers: ['team="team-${index}"'] }`)
  return `
route:
  receiver: none
  group_by: [alertname]
  group_wait: ${groupWait}
  routes:
${lines.join('\n')}
receivers: [{ name: none }]
`
}
