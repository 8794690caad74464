// What the commands say to a person, against a real server with its real limits.

import { afterAll, beforeAll, expect, test } from 'vitest'
import { type AlertRouter, startRouter } from '../../support/processes/alert-router.ts'
import { runCommand } from '../../support/run-command.ts'
import { scratchDirectory } from '../../support/scratch-directory.ts'

const opened = new AsyncDisposableStack()
let router: AlertRouter

beforeAll(async () => {
  const scratch = opened.use(await scratchDirectory())
  const configFile = await scratch.write('a.yml', '{ route: { receiver: none }, receivers: [{ name: none }] }')
  router = opened.use(
    await startRouter('tocsin', { configFile, directory: scratch.path, flags: ['--web.get-concurrency=2'] }),
  )
  await router.post(
    '/api/v2/alerts',
    Array.from({ length: 20 }, (_, node) => ({ labels: { alertname: 'NodeDown', node: `${node}` } })),
  )
})
afterAll(() => opened.disposeAsync())

const run = (line: string, isTerminal = true) =>
  runCommand([...line.split(' '), `--alertmanager.url=${router.url}`], undefined, { isTerminal })

test('explain covers more alerts than the server answers requests at a time', async () => {
  const { stdout, stderr } = await run('explain NodeDown -o json')
  expect(stderr).toBe('')
  expect(JSON.parse(stdout)).toHaveLength(20)
})

test.each([
  ['silence add NodeDown node=~1|2 -c work', /^The silence matches 2 of/],
  ['silence add NodeDwon -c work', /matches no firing alerts.*NodeDown/s],
  ['silence add NodeDown --start=2020-01-01T00:00:00Z --end=+1h -c work', /^The silence matches 20 of/],
  ['silence list nodedown', /^No silence has these matchers/],
])('%s has a remark for a person, and none for a script', async (line, remark) => {
  expect((await run(line)).stderr).toMatch(remark)
  expect(await run(line, false)).toMatchObject({ code: 0, stderr: '' })
})

test('a silence that has not begun is marked, and its deletion is confirmed', async () => {
  const added = await run('silence add Later --start=2099-06-15T12:00:00Z -c work')
  expect(added.stderr).toMatch(/^The silence is not active yet: it starts at 2099-06-1.*\.\nThe silence matches no/)
  const id = added.stdout.trim()
  expect((await run('silence list')).stderr).toMatch(new RegExp(`^${id} is not active yet: it starts at .*\n$`))
  expect((await run(`silence delete ${id}`)).stderr).toBe(`${id} has ended.\n`)
})

test('a silence without the port gets a hint although its id is captured, and explain names it', async () => {
  const copied = { alertname: 'Full', job: 'node', team: 'db' }
  const alerts = ['db-1:9100', 'db-12:9100'].map((instance) => ({ labels: { ...copied, instance } }))
  await router.post('/api/v2/alerts', alerts)
  const add = ['silence', 'add', 'instance=db-1', '-c', 'deploy', `--alertmanager.url=${router.url}`]
  const { stdout, stderr } = await runCommand(add, undefined, { isTerminal: true, isCaptured: true })
  expect(stdout).toMatch(/^[\da-f-]{36}\n$/)
  expect.soft(stderr).toContain('Did you mean instance="db-1:9100"?')

  const explain = async (host: string) =>
    (await run(`explain instance=${host}:9100`, false)).stdout.replace(/\s+/g, ' ')
  expect(await explain('db-1')).toContain(
    `The silence ${stdout.trim()} does not match this alert because of instance="db-1": instance is "db-1:9100" here.`,
  )
  expect(await explain('db-12')).not.toContain('does not match this alert')
  await run('silence add Full job=old team=db instance=db-12:9100 -c work')
  expect(await explain('db-12')).toContain('because of job="old"')
  await run('silence add instance=db-1:9100 -c work')
  expect(await explain('db-1')).not.toContain('does not match this alert')
})
