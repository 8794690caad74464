// `tocsin history` with many entries, against the real search of the history.

import { once } from 'node:events'
import { createServer as createHttpServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, onTestFinished, test } from 'vitest'
import { createServer } from '../../../src/api/server.ts'
import { type CliIo, runCli } from '../../../src/app/cli/run-cli.ts'
import { historyRoutes } from '../../../src/features/history/history-routes.ts'
import type { WireHistory } from '../../../src/features/history/schema.ts'
import { apiFixture } from '../../support/api-fixture.ts'
import { ManualClock } from '../../support/manual-clock.ts'
import { encodeBatch, memoryHistory } from '../../support/storage/history.ts'

const start = Date.parse('2100-01-01T00:00:00Z')
const from = '--from=2100-01-01T00:00:00Z'
const numbers = (first: number, last: number): number[] => Array.from({ length: last - first + 1 }, (_, i) => first + i)

/** Serves a history in which 1,500 entries share each second. The alert of entry 7 is named `A7`. */
async function serveHistory(count: number) {
  const clock = new ManualClock(start)
  const history = memoryHistory(clock)
  const { deps } = apiFixture({ clock })
  const api = createServer(deps, { routes: historyRoutes(history, deps) })
  let lastId = 0
  const add = async (times: readonly number[]): Promise<void> => {
    const entries = times.map((at) => {
      const id = ++lastId
      const alerts = [{ fingerprint: `f${id}`, labels: { names: ['alertname'], values: [`A${id}`] } }]
      return { id, at, kind: 'alert firing' as const, alerts }
    })
    await history.write(encodeBatch({ entries, repetitions: [] }))
  }
  await add(numbers(1, count).map((id) => start + 1000 * Math.floor(id / 1500)))
  const server = createHttpServer(async (request, response) => {
    served.requests++
    const page: WireHistory | number = await served.respond(async () => (await api.inject(request.url ?? '')).json())
    response.writeHead(typeof page === 'number' ? page : 200).end(JSON.stringify(page))
  })
  onTestFinished(() => void server.close())
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const url = `--alertmanager.url=http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const served = {
    add,
    requests: 0,
    /** The numbers of the entries that were printed so far. */
    printed: [] as number[],
    /** Returns a page, or the status of a failure. */
    respond: (search: () => Promise<WireHistory>): Promise<WireHistory | number> => search(),
    async run(args: readonly string[], io: Partial<CliIo> = {}) {
      const errors: string[] = []
      const code = await runCli(['history', url, ...args], {
        stdout: (text) => void served.printed.push(...(text.match(/(?<=\bA)\d+/g) ?? []).map(Number)),
        stderr: (text) => void errors.push(text),
        readStdin: async () => undefined,
        serve: async () => 0,
        environment: {},
        ...io,
      })
      return { code, stderr: errors.join('') }
    },
  }
  return served
}

const cut = (limit: number): string => `There are older entries. To see them, set --limit higher than ${limit}.\n`

test.each<[readonly string[], number, number, string]>([
  [[from], 1, 7500, ''],
  [[from, '-ojson'], 1, 7500, ''],
  [[from, '-oextended', '--to=2100-01-01T00:00:00Z'], 1, 1499, ''],
  [['--from=2100-01-01T00:00:04Z'], 6000, 7500, ''],
  [[from, '-n50', '-ojson'], 7451, 7500, cut(50)],
  [[from, '-n6000'], 1501, 7500, cut(6000)],
  [[from, '-n7500'], 1, 7500, ''],
  [['--to=2100-01-01T00:00:00Z'], 1450, 1499, cut(50)],
  [[], 7451, 7500, cut(50)],
])('%j lists the entries %i to %i', async (args, first, last, stderr) => {
  const served = await serveHistory(7500)
  expect(await served.run(args)).toEqual({ code: 0, stderr })
  expect(served.printed).toEqual(numbers(first, last))
})

test('a terminal gets the whole range too', async () => {
  const served = await serveHistory(1200)
  await served.run([from], { terminals: { stdout: true, stderr: true, columns: 100 }, environment: { NO_COLOR: '1' } })
  expect(served.printed).toEqual(numbers(1, 1200))
})

test('entries that arrive meanwhile, even with old times, neither displace nor repeat others', async () => {
  const served = await serveHistory(7500)
  served.respond = async (search) => {
    if (served.requests > 1) await served.add([start, start + 1000, start + 9000])
    return search()
  }
  expect(await served.run([from])).toEqual({ code: 0, stderr: '' })
  expect(served.printed.filter((id) => id <= 7500)).toEqual(numbers(1, 7500))
  expect(new Set(served.printed).size).toBe(served.printed.length)
})

test('--follow continues with everything that has arrived during the list, and ends with its reader', async () => {
  const served = await serveHistory(1200)
  served.respond = async (search) => {
    if (served.requests === 2) await served.add([start + 9000, start - 1000])
    return search()
  }
  const flushStdout = async (): Promise<boolean> => !served.printed.includes(1201)
  expect(await served.run(['--from=2099-01-01T00:00:00Z', '-f'], { flushStdout })).toEqual({ code: 0, stderr: '' })
  expect(served.printed).toEqual([1202, ...numbers(1, 1201)])
})

test('a failure after the first lines says how much is missing', async () => {
  const served = await serveHistory(7500)
  served.respond = async (search) => (served.printed.length > 0 ? 503 : search())
  const { code, stderr } = await served.run([from])
  expect(code).toBe(1)
  expect(stderr).toMatch(/^The list is incomplete: it stops after 500 of 7500 entries.\ntocsin: error: .*503/)
})

test('entries that the server deletes meanwhile are counted', async () => {
  const served = await serveHistory(7500)
  served.respond = async (search) => {
    const page = await search()
    return { ...page, entries: page.entries.filter(({ id }) => served.requests <= 8 || id > 600) }
  }
  const stderr = 'The list is incomplete: the server has deleted 600 of 7500 entries meanwhile.\n'
  expect(await served.run([from])).toEqual({ code: 0, stderr })
  expect(served.printed).toEqual(numbers(601, 7500))
})

test('nothing more is fetched once the reader is gone', async () => {
  const served = await serveHistory(7500)
  expect(await served.run([from], { flushStdout: async () => false })).toEqual({ code: 0, stderr: '' })
  expect([served.printed, served.requests]).toEqual([numbers(1, 500), 9])
})
