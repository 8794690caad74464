// What Tocsin prints beyond amtool: JSON from every command, and colours and progress on a terminal.

import { mkdir } from 'node:fs/promises'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { scratchDirectory } from '../../../../test/support/scratch-directory.ts'
import { listeningServer } from '../../../../test/support/servers/listening-server.ts'
import { type CliIo, runCli } from '../run-cli.ts'

let server: Awaited<ReturnType<typeof listeningServer>>
beforeAll(async () => {
  server = await listeningServer()
})
afterAll(() => server.listeners.close())

const terminals = { stdout: true, stderr: true }
const imported = {
  matchers: [{ name: 'team', value: 'db', isRegex: false }],
  startsAt: '2020-01-01T00:00:00Z',
  endsAt: '2999-01-01T00:00:00Z',
  createdBy: 'ada',
  comment: 'why',
}

async function run(line: string, io: Partial<CliIo> = {}) {
  const stdout: string[] = []
  const stderr: string[] = []
  await runCli([...line.split(' '), `--alertmanager.url=http://127.0.0.1:${server.port}`], {
    stdout: (text) => stdout.push(text),
    stderr: (text) => stderr.push(text),
    environment: {},
    readStdin: async () => JSON.stringify(['a', 'b'].map((id) => ({ id, ...imported }))),
    serve: async () => 1,
    ...io,
  })
  return { stdout: stdout.join(''), stderr: stderr.join('') }
}

test.each([
  ['alert add Disk', { labels: { alertname: 'Disk' } }],
  ['silence add Lag -c why', { silenceID: expect.any(String) }],
  ['silence import -w1', [{ id: 'a', silenceID: expect.any(String) }, { id: 'b' }]],
  ['config routes --config.file=config/alertmanager.yml', { matchers: [], routes: expect.any(Array) }],
  ['config routes test a=b --config.file=config/alertmanager.yml', { receivers: [expect.any(String)] }],
  ['template render --template.text={{1}}', { text: '1' }],
])('%s prints JSON', async (line, expected) => {
  expect(JSON.parse((await run(`${line} -o json`, { terminals })).stdout)).toMatchObject(expected)
})

test('an alert with an end in the future starts now', async () => {
  const { startsAt, endsAt } = JSON.parse((await run('alert add Soon --end=+10m -o json')).stdout)
  expect((Date.parse(endsAt) - Date.parse(startsAt)) / 60_000).toBeCloseTo(10, 0)
})

test('scripts for amtool still get a bare id', async () => {
  await using home = await scratchDirectory()
  await mkdir(`${home.path}/.config/amtool`, { recursive: true })
  await home.write('.config/amtool/config.yml', 'output: json')
  expect((await run('silence add Lag -c why', { environment: { HOME: home.path } })).stdout).toMatch(/^[\w-]{36}\n$/)
  const silenceID = (await run('amtool silence add Lag -c why -o json')).stdout.trim()
  expect(JSON.parse((await run(`silence expire ${silenceID} -o json`)).stdout)).toEqual([{ silenceID }])
})

test('colours are for terminals only, which get no escape sequence of an alert', async () => {
  await run('alert add Hostile --annotation=summary=\x1bc')
  expect((await run('alert query Hostile', { terminals })).stdout).toContain('\x1b[31mactive\x1b[0m')
  expect((await run('alert query Hostile')).stdout).not.toContain('\x1b[')
  expect((await run('alert query Hostile', { terminals, environment: { NO_COLOR: '1' } })).stdout).not.toContain('\x1b')
})

test('an import shows its progress on a terminal only', async () => {
  expect((await run('silence import', { terminals })).stderr).toMatch(/1 of 2 silences.*2 of 2 silences/s)
  expect((await run('silence import')).stderr).not.toContain('1 of 2')
})

test('silence update keeps the options of a silence, and silence import removes those that the file lacks', async () => {
  const id = (await run('silence add Options -c why --annotation=tocsin_renotify=true')).stdout.trim()
  const query = async () => JSON.parse((await run('silence query Options -o json')).stdout)
  await run(`silence update ${id} -c other`)
  const [{ annotations, ...rest }] = await query()
  expect(annotations).toEqual({ tocsin_renotify: 'true' })
  await run('silence import', { readStdin: async () => JSON.stringify([rest]) })
  expect(await query()).toEqual([{ ...rest, updatedAt: expect.any(String) }])
})
