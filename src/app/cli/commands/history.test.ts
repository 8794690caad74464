import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, onTestFinished, test, vi } from 'vitest'
import { bulk } from '../../../../test/support/bulk.ts'
import { runCommand } from '../../../../test/support/run-command.ts'

test.each([
  [1, '2026  entry 2\n', 'There are older entries. To see them, set --limit higher than 1.\n'],
  [2, '2026  entry 1\n2026  entry 2\n', ''],
])('with --limit=%i, the command says whether there are older entries', async (limit, stdout, stderr) => {
  const entries = [2, 1].map((id) => ({ id, at: '2026-01-05T12:00:00Z', text: `entry ${id}`, alerts: [] }))
  await using server = createServer((request, response) => {
    const asked = Number(new URL(request.url ?? '', 'http://server').searchParams.get('limit'))
    response.end(JSON.stringify({ entries: entries.slice(0, asked) }))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const argv = ['history', `--limit=${limit}`, '--date.format=2006', `--alertmanager.url=${url}`]
  for (const isTerminal of [true, false])
    expect(await runCommand(argv, undefined, { isTerminal })).toMatchObject({ stdout, stderr })
})

test.each([
  ['22:00', '08:00', '2026-01-04T22:00', '2026-01-05T08:00', ''],
  ['22:00', '07:00', '2026-01-04T22:00', '2026-01-05T07:00', ''],
  ['22:00', '23:00', '2026-01-04T22:00', '2026-01-04T23:00', ''],
  [
    '-1h',
    '-2h',
    '2026-01-05T06:30',
    '2026-01-05T05:30',
    'warning: --to is before --from, so the time range is empty\n',
  ],
  [
    '22:00',
    '2026-01-03 08:00',
    '2026-01-04T22:00',
    '2026-01-03T08:00',
    'warning: --to is before --from, so the time range is empty\n',
  ],
])('at 07:30, --from=%s --to=%s is from %s to %s', async (from, to, start, end, stderr) => {
  vi.useFakeTimers({ toFake: ['Date'], now: new Date('2026-01-05T07:30') })
  onTestFinished(() => void vi.useRealTimers())
  let asked: readonly number[] = []
  await using server = createServer((request, response) => {
    const { searchParams } = new URL(request.url ?? '', 'http://server')
    asked = ['from', 'to'].map((name) => Math.round(Date.parse(searchParams.get(name) ?? '') / 60_000))
    response.end('{"entries":[]}')
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const url = `--alertmanager.url=http://127.0.0.1:${(server.address() as AddressInfo).port}`
  expect(await runCommand(['history', `--from=${from}`, `--to=${to}`, url])).toMatchObject({ code: 0, stderr })
  expect(asked).toEqual([start, end].map((time) => Date.parse(time) / 60_000))
})

test(
  '--follow asks for what was written since, waits while the server is down, and ends when it refuses',
  bulk,
  async () => {
    const page = (id: number) => ({ entries: [{ id, at: '2026-01-05T12:00:00Z', text: `entry ${id}`, alerts: [] }] })
    const answers = [[200, page(7)], [503], [200, page(9)], [403]] as const
    const asked: (string | null)[] = []
    await using server = createServer((request, response) => {
      const [status = 400, body = {}] = answers[asked.length] ?? []
      asked.push(new URL(request.url ?? '', 'http://server').searchParams.get('after_id'))
      response.writeHead(status).end(JSON.stringify(body))
    })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
    const { code, stdout, stderr } = await runCommand([
      'history',
      '-f',
      '--date.format=2006',
      `--alertmanager.url=${url}`,
    ])
    expect({ code, stdout, asked }).toEqual({
      code: 1,
      stdout: '2026  entry 7\n2026  entry 9\n',
      asked: [null, '7', '7', '9'],
    })
    expect(stderr).toMatch(/503.*Waiting for the server.*403/s)
  },
)

test.each([
  ['0.9.0', [], 400, 'kind must be one of', /kind must be one of\nThe server \(0\.9\.0\) is older than this command/],
  ['0.9.0', ['--timeline'], 404, '404 page not found', /is older than this command/],
  ['99.0.0', [], 400, 'kind must be one of', /kind must be one of\n$/],
])(
  'if a server of version %s refuses history %j, the command says why',
  async (tocsin, flags, status, body, stderr) => {
    await using server = createServer(({ url }, response) => {
      if (url === '/api/v2/status') response.end(JSON.stringify({ versionInfo: { tocsin } }))
      else response.writeHead(status).end(body)
    })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
    expect((await runCommand(['history', ...flags, `--alertmanager.url=${url}`])).stderr).toMatch(stderr)
  },
)
