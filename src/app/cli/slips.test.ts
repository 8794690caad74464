// What a tired person types is understood, or answered with what to type.

import { afterAll, beforeAll, expect, test } from 'vitest'
import { runCommand } from '../../../test/support/run-command.ts'
import { scratchDirectory } from '../../../test/support/scratch-directory.ts'
import { listeningServer } from '../../../test/support/servers/listening-server.ts'

let server: Awaited<ReturnType<typeof listeningServer>>
let id: string

const run = (line: string) =>
  runCommand([...line.replace('ID', id).split(' '), `--alertmanager.url=http://127.0.0.1:${server.port}`])

beforeAll(async () => {
  server = await listeningServer()
  id = (await run('silence add DiskFull -c disks')).stdout.trim()
  await run('alert add NodeDown instance=db-1')
})
afterAll(() => server.listeners.close())

test.each(['silence list', 'silences', 'silence ls DiskFull'])('%s lists silences', async (line) => {
  expect(await run(`${line} -q`)).toMatchObject({ code: 0, stdout: `${id}\n`, stderr: '' })
})

test('a verb is still the name of an alert for amtool, and after query', async () => {
  const { stdout } = await run('silence create list -c named')
  expect(await run('amtool silence list -q')).toMatchObject({ code: 0, stdout })
  expect(await run('silence query list -q')).toMatchObject({ stdout, stderr: '' })
  expect(await run('silence Expired -q')).toMatchObject({ stdout: '', stderr: '' })
  await run(`silence delete ${stdout.trim()}`)
  expect((await run('silence -q')).stdout).toBe(`${id}\n`)
})

test.each([
  ['amtool silence delete ID', '`amtool silence expire`'],
  ['silence expier ID', '`tocsin silence expire`'],
  ['silence show ID', '`tocsin silence query --id='],
  ['silence expired', '`tocsin silence query --expired`'],
  ['list silences', '`tocsin silence query`'],
  ['unack NodeDown', '`tocsin ack remove`'],
  ['config check a.yml', '`tocsin check-config`'],
  ['check-config --config.file=a.yml', '`tocsin check-config a.yml`'],
  ['a.yml', '`tocsin --config.file=a.yml`'],
  ['silence DiskFull -d 2h', 'query (the default), add'],
  ['silence expire DiskFull', 'copy a whole id'],
  ['silence update 0f2a4c1e-8d39-4c52-9a0e-6f1f3b7a52d1', 'copy a whole id'],
  ['silence add DiskFull 2h', '--duration=2h'],
  ['silence add DiskFull -c new disks', 'put quotes around'],
  ['silence add DiskFull --for=2h', "'--duration'?"],
  ['alert --url=x', "'--alertmanager.url'?"],
  ['ack nodedown', 'are:\n  {alertname="NodeDown", instance="db-1"}'],
  ['escalate db-1', 'are:\n  {alertname="NodeDown", instance="db-1"}'],
  ['simulate --config.file=missing.yml', 'Check --config.file'],
  ['test config/alertmanager.yml', 'tocsin check-config config/alertmanager.yml'],
])('%s', async (line, advice) => {
  expect((await run(line)).stderr).toContain(advice)
})

test.each([
  ['receivers: [{ name: a, acknowledge_links: true }]', '--config.overlay='],
  ['routes: [{ escalate: [] }]', '--config.overlay='],
  ['config_file: a.yml\ntests: [{ alerts: [] }]', 'Run it with: tocsin test '],
  ['routes: [{ receiver: a }]\nreceivers: [{ name: a, webhook_configs: [{ url: x }] }]', 'Check the main file'],
  ['routes: [{ receiver: a, mathcers: [] }]', 'Check the main file'],
  ['inhibit_rules: [{ equal: [a] }]', 'Check the main file'],
  ['routes: [{ receiver: a, matchers: [team=db] }]', 'Check the main file'],
  ['receivers: [{ name: a, email_configs: [{ to: a@example.org }] }]', 'Check the main file'],
  ['routes:\nreceivers: [{ name: a }]', 'Check the main file'],
  ['heartbeats: []', 'looks like an overlay'],
  ['global: {}\nroutes: [{ receiver: a, group_by: [a] }]', 'Did you mean "route"?'],
  ['receivers: [{ name: a }]', 'Add a route'],
  ['routes: { receiver: a }', 'Did you mean "route"?'],
])('check-config of %j', async (text, advice) => {
  await using scratch = await scratchDirectory()
  const outcome = await runCommand(['check-config', await scratch.write('file.yml', text)])
  expect(outcome).toMatchObject({ code: 1, stdout: expect.stringContaining(advice) })
})

test('another command that is given a part says to use the main file', async () => {
  await using scratch = await scratchDirectory()
  const file = await scratch.write('db.yml', 'routes: [{ receiver: a }]')
  expect((await runCommand(['config', 'routes', `--config.file=${file}`])).stderr).toContain('use the main file')
})
