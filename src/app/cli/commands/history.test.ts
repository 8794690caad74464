import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, test } from 'vitest'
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
  expect(await runCommand(argv, undefined, { isTerminal: true })).toMatchObject({ stdout, stderr })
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
