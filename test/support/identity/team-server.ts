// The whole server in virtual time, with an admin `root` and with silencers who have bounds.

import type { WireOverride, WireShift } from '../../../src/features/rotas/schema.ts'
import { hour, type Instant } from '../../../src/model/time/instant.ts'
import { ManualClock } from '../manual-clock.ts'
import { scratchDirectory } from '../scratch-directory.ts'
import { memoryStorage } from '../storage/memory-storage.ts'
import { virtualApp } from '../virtual-app.ts'
import { bearer, tokenEntries, tokenOf } from './secured-server.ts'

/** When the server starts. */
const noon: Instant = Date.UTC(2026, 0, 5, 12)

/** Returns the time this many hours after the start. */
export function afterHours(hours: number): string {
  return new Date(noon + hours * hour).toISOString()
}

/** Returns a rota whose first shift begins with the server, and whose shifts last a day. */
export function dailyRota(name: string, receivers: readonly string[]) {
  return { name, rota: { rotations: [{ from: '2026-01-05 12:00', every: '1d', receivers }] } }
}

/** Returns a receiver whose notifications appear in `sent`. */
export function member(name: string, options: object = {}) {
  return { name, webhook_configs: [{ url: `http://${name}` }], ...options }
}

/** For each silencer, the matchers of each role binding. */
export type Silencers = Readonly<Record<string, readonly (readonly string[])[]>>

/** Returns the web configuration for `root` and these silencers. */
export function teamAccess(silencers: Silencers) {
  const bindings = Object.entries(silencers).flatMap(([name, all]) =>
    all.map((matchers) => ({ role: 'silencer', tokens: [name], matchers })),
  )
  const tokens = tokenEntries('root', ...Object.keys(silencers))
  return { tocsin: { tokens, role_bindings: [{ role: 'admin', tokens: ['root'] }, ...bindings] } }
}

export type TeamServer = Awaited<ReturnType<typeof teamServer>>

/** @param failing the receivers that reject every notification */
export async function teamServer(config: object, silencers: Silencers, failing: readonly string[] = []) {
  const scratch = await scratchDirectory()
  const configure = (next: object) => scratch.write('am.yml', JSON.stringify(next))
  const flags = [
    `--config.file=${await configure(config)}`,
    `--web.config.file=${await scratch.write('web.yml', JSON.stringify(teamAccess(silencers)))}`,
  ]
  const clock = new ManualClock(noon)
  const rows: string[] = []
  // It stays open, so that it outlives a restart.
  const storage = Object.assign(
    memoryStorage((row) => rows.push(row)),
    { async [Symbol.asyncDispose]() {} },
  )
  const sent: { readonly to: string; readonly labels: Readonly<Record<string, string>> }[] = []
  const start = () =>
    virtualApp(flags, {
      clock,
      openStorage: async () => storage,
      network: {
        async request({ url, body }) {
          const to = new URL(url).host
          for (const { status, labels } of JSON.parse(String(body)).alerts)
            if (status === 'firing') sent.push({ to, labels })
          return { status: failing.includes(to) ? 400 : 200, headers: {}, body: '' }
        },
      },
    })
  let app = await start()
  const send = (user: string, method: 'GET' | 'POST' | 'DELETE', path: string, payload?: object) => {
    const url = path.startsWith('/') ? path : `/api/tocsin/v1/${path}`
    return app.server.inject({ method, url, headers: bearer(tokenOf(user)), ...(payload && { payload }) })
  }
  const shifts = async (query = '', user = 'root'): Promise<WireShift[]> =>
    (await send(user, 'GET', `shifts?${query}`)).json()
  return {
    clock,
    sent,
    rows,
    send,
    shifts,
    /** @param cover such as `a b 0 5`: b replaces a from the start for five hours */
    add(user: string, cover: string) {
      const [receiver, by, ...hours] = cover.split(' ')
      const [startsAt, endsAt] = hours.map(Number).map(afterHours)
      return send(user, 'POST', 'overrides', { receiver, by, startsAt, endsAt })
    },
    remove: (user: string, id: string) => send(user, 'DELETE', `overrides?id=${id}`),
    list: async (user = 'root'): Promise<WireOverride[]> => (await send(user, 'GET', 'overrides')).json(),
    async onCall(): Promise<Readonly<Record<string, string>>> {
      const { rotas } = (await send('root', 'GET', 'operation')).json()
      return Object.fromEntries(rotas.map(({ name, onCall }: Record<string, string>) => [name, onCall]))
    },
    reload: (next: object) => configure(next).then(() => app.reload()),
    async restart(next?: object) {
      await app.close()
      if (next !== undefined) await configure(next)
      app = await start()
    },
    async [Symbol.asyncDispose]() {
      await app.close()
      await scratch[Symbol.asyncDispose]()
    },
  }
}
