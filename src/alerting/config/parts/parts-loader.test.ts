// What a part may do, and the commands that read parts. test/virtual-time/configuration/parts.test.ts has what happens
// over time.

import { mkdir, readdir, rename, rm, stat, symlink } from 'node:fs/promises'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { ManualClock } from '../../../../test/support/manual-clock.ts'
import { parseConfig } from '../../../../test/support/parse-config.ts'
import { runCommand } from '../../../../test/support/run-command.ts'
import { type ScratchDirectory, scratchDirectory } from '../../../../test/support/scratch-directory.ts'
import { createCertificate } from '../../../../test/support/servers/certificates.ts'
import { checkUpload } from '../../../features/simulation/uploaded-config.ts'
import { configLoader } from '../load-config.ts'
import { LastGoodVersions } from './last-good-versions.ts'
import { statusOf, writeSnapshot } from './part-snapshots.ts'

const mainFile = `include:
  - { files: db/*.yml, matchers: [team="db"], name_prefix: db, secrets_directory: secrets/db }
  - '*/*.yml'
global:
  smtp_smarthost: mail:25
  smtp_from: a@x
  smtp_auth_password: hunter2
  opsgenie_api_key: hunter2
  slack_api_url: http://slack/hunter2
  http_config: { basic_auth: { username: u, password: hunter2 }, proxy_url: 'http://proxy' }
route: { receiver: main, routes: [{ matchers: [taken="yes"] }] }
receivers: [{ name: main }]
`

let scratch: ScratchDirectory
const path = (name: string) => `${scratch.path}/${name}`
const withEntry = (kind: string, entry: string) =>
  `routes: [{ receiver: db }]\nreceivers: [{ name: db, ${kind}_configs: [{ ${entry} }] }]`
const valid = withEntry('webhook', 'url: http://x/hunter2')

beforeEach(async () => {
  scratch = await scratchDirectory()
  await mkdir(path('db'))
  await scratch.write('main.yml', mainFile)
})

afterEach(() => scratch[Symbol.asyncDispose]())

/** Loads the configuration as a server does at its start. */
async function start(part?: string) {
  if (part !== undefined) await scratch.write('db/a.yml', part)
  const config = await configLoader(path('main.yml'), {
    mode: 'fallback',
    clock: new ManualClock(),
    environment: { WORD: 'hunter2' },
    partsDirectory: path('saved'),
  })()
  return { config, ...config.parts.map(statusOf)[0] }
}

test.each([
  ['a.yml:1:21: the names in this part must begin with "db"', 'receivers: [{ name: web }]'],
  ['must begin with "db"', 'time_intervals: [{ name: nights }]'],
  ['a.yml:2:1: a second YAML document', 'receivers: [{ name: db }]\n---\nroutes: [{ receiver: db }]'],
  ['A part cannot include files', 'include: a.yml'],
  ['form a cycle', 'receivers: [{ name: db, fallback: db }]'],
  [
    'more than 5 fallbacks',
    `receivers: [${[0, 1, 2, 3, 4, 5].map((n) => `{ name: db${n}, fallback: db${n + 1} }`)}, { name: db6 }]`,
  ],
  ['Only the main file', 'global: {}'],
  ['may not read this file', withEntry('webhook', 'url_file: /etc/passwd')],
  ['may not read this file', withEntry('slack', 'app_token_file: ../secrets/db-other/token')],
  ['may not read this file', withEntry('slack', 'http_config: { http_headers: { X: { files: [../main.yml] } } }')],
  ['may not read this file', withEntry('email', 'to: a@x, tls_config: { ca_file: /etc/passwd }')],
  ['only templates of its own', 'templates: [../*.tmpl]'],
  ['only templates of its own', 'templates: [a.yml]'],
  ['too many wildcards', "templates: ['*a*a*a']"],
  ['inherits no credentials', withEntry('opsgenie', 'api_url: http://mine/')],
  ['inherits no credentials', withEntry('opsgenie', '<<: { api_url: http://mine/ }')],
  ['inherits no credentials', withEntry('slack', 'http_config: { proxy_url: http://mine }')],
  ['only to AWS', withEntry('sns', 'topic_arn: t, api_url: http://mine/')],
  ['only to AWS', withEntry('sns', 'topic_arn: t, sigv4: { region: mine.example/ }')],
  ['group interval is too short', 'routes: [{ routes: [{ group_interval: 1ms }] }]'],
  ['more than 20 problems', `routes: [${'{ receiver: x },'.repeat(1000)}]`],
  ['more than 10000 keys and values', `routes: [&a { routes: [${'{},'.repeat(200)}] }, ${'*a ,'.repeat(200)}]`],
  ['too large to parse', `routes: [${'1,'.repeat(30_000)}]`],
  ['more than 1000 matchers', `routes: [{ matchers: ['${'a!=b,'.repeat(25_000)}'] }]`],
  ['more than 500 routes', `routes: [${'{},'.repeat(501)}]`],
  ['more than 8000 characters', `routes: [{ matchers: [a=${'b'.repeat(8000)}] }]`],
  ['more than 64 levels', 'routes: &a [{ routes: *a }]'],
  ['more than 262144 bytes', '#'.repeat(300_000)],
  ['regular expressions of this part are too large', `routes: [{ matchers: ['a=~"${'x{1000}'.repeat(1000)}"'] }]`],
  ['regular expressions of this part are too large', `routes: [${"{ match_re: { a: 'x{1000}' } },".repeat(15)}]`],
])('a bounded part is refused: %s', async (message, part) => {
  expect(await start(part)).toMatchObject({ inForce: 'none', error: expect.stringContaining(message) })
})

test.each([
  ['db/b.yml', ''],
  ['db/b.tmpl', 'templates: [b.tmpl]'],
])('%s cannot be a link to a file of the server', async (link, part) => {
  await symlink(await scratch.write('outside.tmpl', ''), path(link))
  expect((await start(part)).config.parts.at(-1)?.problems[0]?.message).toContain('this link leads out of')
})

test.each([
  ['email', 'to: a@x', { authPassword: expect.anything() }],
  ['email', "to: a@x, smarthost: 'mail:25', require_tls: true", { authPassword: expect.anything() }],
  ['email', "to: a@x, smarthost: 'mine:25'", { authPassword: undefined }],
  ['opsgenie', '', { apiKey: expect.anything() }],
  ['webhook', 'url: http://mine/', { httpConfig: { basicAuth: undefined, proxyUrl: expect.anything() } }],
  ['slack', 'text: "${WORD}"', { text: '${WORD}' }],
  [
    'opsgenie',
    'api_key: k, http_config: { authorization: { credentials_file: ../secrets/db/token } }',
    { httpConfig: { authorization: { credentialsFile: expect.stringContaining('secrets/db/token') } } },
  ],
])('what %s gets of the server with {%s}', async (kind, entry, expected) => {
  expect((await start(withEntry(kind, entry))).config.receivers[1]?.integrations[0]?.config).toMatchObject(expected)
})

test('a part without bounds expands variables, and the printed configuration masks them', async () => {
  await mkdir(path('ops'))
  await scratch.write('ops/a.yml', withEntry('slack', 'text: "${WORD}"'))
  const { config } = await start()
  expect(config.receivers[1]?.integrations[0]?.config).toMatchObject({ text: 'hunter2' })
  expect(config.original()).not.toContain('hunter2')
})

test.each([
  ['main.yml:11 matches all of its alerts first', 'routes: [{ matchers: [taken="yes"] }]'],
  ['does not inherit the login', valid],
  ['the fallback "main" has no integrations', 'routes: [{ receiver: db }]\nreceivers: [{ name: db, fallback: main }]'],
  ['this template fails', withEntry('slack', "text: '{{ .Nothing }}'")],
])('warns: %s', async (message, part) => {
  expect((await start(part)).config.warnings).toMatchObject([
    { file: path('db/a.yml'), message: expect.stringContaining(message) },
  ])
})

test('check-config warns of a route outside of the bounds', async () => {
  await scratch.write('db/a.yml', 'routes: [{ matchers: [team="web"] }]')
  expect((await runCommand(['check-config', path('main.yml')])).stderr).toContain('contradict each other')
})

test('check-config warns of a fallback without integrations, and fails with --strict', async () => {
  const text = 'route: { receiver: a }\nreceivers: [{ name: a, fallback: b }, { name: b }]'
  expect(await runCommand(['check-config'], text)).toMatchObject({
    code: 0,
    stderr: expect.stringContaining('has no integrations'),
  })
  expect(await runCommand(['check-config', '--strict'], text)).toMatchObject({ code: 1 })
})

test('the last good version is private, and deleted with its part', async () => {
  await start(valid)
  const [file] = await readdir(path('saved'))
  expect((await stat(path(`saved/${file}`))).mode & 0o777).toBe(0o600)
  await scratch.write('db/b.yml', '')
  await rm(path('db/a.yml'))
  await start()
  expect(await readdir(path('saved'))).not.toContain(file)
})

test('an empty folder keeps its parts in their order, and the warning says how to remove them', async () => {
  await mkdir(path('ops'))
  await mkdir(path('web'))
  for (const name of ['ops/a.yml', 'web/a.yml']) await scratch.write(name, '')
  await start(valid)
  await rm(path('ops/a.yml'))
  const { parts, warnings } = (await start()).config
  expect(parts.map(statusOf).map(({ name, inForce }) => `${name} ${inForce}`)).toEqual([
    'db/a.yml current',
    'ops/a.yml last good',
    'web/a.yml current',
  ])
  expect(warnings[0]).toMatchObject({
    line: 3,
    message: `there is no part in ${path('ops')}, so the last good versions remain in effect`,
    hint: expect.stringContaining('leave an empty file'),
  })
  await rm(path('ops'), { recursive: true })
  expect((await start()).config.parts).toHaveLength(2)
})

test('a start without include deletes the last good versions', async () => {
  await start(valid)
  await scratch.write('main.yml', 'route: { receiver: main }\nreceivers: [{ name: main }]')
  await start()
  expect(await readdir(path('saved'))).toEqual([])
})

test.each(['db/*', 'db/*, db/*/*.yml'])('[%s] skips the hidden entries of a ConfigMap', async (patterns) => {
  for (const folder of ['db/..2026', 'tmpl/..data']) await mkdir(path(folder), { recursive: true })
  await scratch.write('db/..2026/a.yml', `${valid}\ntemplates: [../tmpl/*]`)
  await symlink('..2026', path('db/..data'))
  await symlink('..data/a.yml', path('db/a.yml'))
  await scratch.write('main.yml', `include: [${patterns}]\nroute: { receiver: main }\nreceivers: [{ name: main }]`)
  expect((await start()).config.parts.map(statusOf)).toEqual([{ name: 'db/a.yml', inForce: 'current', matchers: [] }])
})

test('check-config skips the hidden files of a folder', async () => {
  await scratch.write('._main.yml', '[')
  expect(await runCommand(['check-config', scratch.path])).toMatchObject({ code: 0 })
})

test('a part with two documents that an earlier release has accepted stays in force', async () => {
  const text = `${valid}\n---\nroutes: []`
  const saved = await LastGoodVersions.open(path('saved'))
  await saved.replace([{ name: 'db/a.yml', text, templates: [], definitions: [] }])
  expect(await start(text)).toMatchObject({ inForce: 'last good', error: expect.stringContaining('a.yml:3:1') })
})

test('a damaged last good version is ignored', async () => {
  await start(valid)
  for (const file of await readdir(path('saved'))) await scratch.write(`saved/${file}`, 'abc\n{')
  expect((await start('[')).inForce).toBe('none')
})

test('a part is loaded even if it cannot be saved', async () => {
  await scratch.write('saved', '')
  expect(await start('')).toMatchObject({
    inForce: 'current',
    config: { warnings: [{ message: expect.stringContaining('cannot save') }] },
  })
})

test.each(['db', 'secrets'])('the last good version stays when the folder %s is missing', async (folder) => {
  await mkdir(path('secrets/db'), { recursive: true })
  await scratch.write('secrets/db/ca.pem', createCertificate({ name: 'ca' }).cert)
  await start(withEntry('webhook', 'url: https://x/, http_config: { tls_config: { ca_file: ../secrets/db/ca.pem } }'))
  await rename(path(folder), path('saved/away'))
  expect(await start()).toMatchObject({ inForce: 'last good', error: expect.stringContaining('cannot read') })
})

test('the printed configuration is one file without include', async () => {
  const original = (await start(valid)).config.original()
  expect(original).not.toContain('include')
  expect(parseConfig(original, { file: '', mode: 'fallback' }).route.routes[1]?.key).toBe('{}/{team="db"}')
})

test('an uploaded configuration gets the parts in force, without their secrets', async () => {
  const { config } = await start(valid)
  const snapshot = writeSnapshot(config)
  expect(snapshot).not.toContain('hunter2')
  const loaded = { file: config.file, templates: [], sources: [] }
  const { routes } = await checkUpload(
    { text: mainFile, mode: 'fallback', expandsEnvironment: false, snapshot, loaded },
    0,
  )
  expect(routes?.route.routes[1]).toMatchObject({ part: 'db/a.yml', key: '{}/{team="db"}' })
})

test.each([
  ['check-config @main.yml', ' - part db/a.yml'],
  ['config routes test --config.file=@main.yml team=db', 'db\n'],
  ['test --coverage @test.yml', 'db/a.yml'],
])('tocsin %s reads the parts, and fails if one is invalid', async (line, output) => {
  await scratch.write(
    'test.yml',
    'config_file: main.yml\ntests: [{ name: t, alerts: [{ labels: { team: db } }], expect: [{ at: 30s, receiver: db }] }]',
  )
  const argv = line.replace('@', path('')).split(' ')
  await scratch.write('db/a.yml', valid)
  expect(await runCommand(argv)).toMatchObject({ code: 0, stdout: expect.stringContaining(output) })
  await scratch.write('db/a.yml', 'routes: [{ receiver: x }]')
  const { code, stdout, stderr } = await runCommand(argv)
  expect(code).not.toBe(0)
  expect(stdout + stderr).toContain('db/a.yml:1:22: there is no receiver "x"')
})
