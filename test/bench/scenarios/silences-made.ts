// How many silences a server creates in a second, and how many it expires. Tocsin responds once a silence is on disk.

import { send } from '../load/load.ts'
import { deleteRequest } from '../load/request.ts'
import { type ListedSilence, silenceRequests } from '../load/silence-requests.ts'
import { defineScenario, expectCount, type Figure } from '../scenario.ts'
import type { Server } from '../stage/server.ts'

interface Size {
  readonly silences: number
  /** The number of silences that are made and expired for the warm-up. */
  readonly warmUp: number
}

/** Each client makes one silence at a time. */
const clients = 8

export const silencesMade = defineScenario<Size, Server>({
  name: 'silences-made',
  title: `Silences that ${clients} clients create, and then expire`,
  sizes: { full: { silences: 5_000, warmUp: 5_000 }, short: { silences: 1_000, warmUp: 1_000 } },
  measures: () => [
    {
      key: 'made',
      title: 'silences made',
      unit: 'silences/s',
      better: 'more',
      cpu: { per: 'silence' },
    },
    { key: 'expired', title: 'silences expired', unit: 'silences/s', better: 'more', cpu: { per: 'silence' } },
  ],
  async prepare(stage, { warmUp }) {
    const server = await stage.start({
      configuration: `
route: { receiver: none }
receivers: [{ name: none }]
`,
    })
    if (warmUp > 0) await makeAndExpire(server, warmUp)
    await server.settled()
    return server
  },
  run: (server, { silences }) => makeAndExpire(server, silences),
  async check(server, { silences, warmUp }) {
    const expired = await listed(server, '?active=false&pending=false')
    return [expectCount('expired silences', expired.length, silences + warmUp)]
  },
})

async function makeAndExpire(server: Server, count: number): Promise<Readonly<Record<'made' | 'expired', Figure>>> {
  const made = await measured(silenceRequests({ count, matching: 0 }))
  const active = await listed(server, '?expired=false')
  const expired = await measured(active.map(({ id }) => deleteRequest(`/api/v2/silence/${id}`)))
  return { made, expired }

  async function measured(requests: readonly Buffer[]): Promise<Figure> {
    const before = server.cpu()
    const { seconds } = await send({ port: server.port, requests, connections: clients })
    return { value: count / seconds, cpu: (server.cpu() - before) / count }
  }
}

async function listed(server: Server, query: string): Promise<readonly ListedSilence[]> {
  return JSON.parse((await server.read(`/api/v2/silences${query}`)).toString()) as readonly ListedSilence[] // as the API has it
}
