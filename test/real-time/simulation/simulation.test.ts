// Simulations with the history of a real server: by the command, and by the API, whose configurations are not trusted.

import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { WireSimulationMessage } from '../../../src/features/simulation/schema.ts'
import { type AlertRouter, dataDirectory, serverCommand, startRouter } from '../../support/processes/alert-router.ts'
import { untilRecorded } from '../../support/processes/until-recorded.ts'
import { type ScratchDirectory, scratchDirectory } from '../../support/scratch-directory.ts'
import { openWebhookSink, type WebhookSink } from '../../support/servers/webhook-sink.ts'

const opened = new AsyncDisposableStack()
let scratch: ScratchDirectory
let sink: WebhookSink
let router: AlertRouter
let configFile: string

const route = 'route: { receiver: a, group_by: [alertname], group_wait: 100ms }\n'
const unchanged = { sent: 2, simulated: 2, removed: 0, added: 0 }

beforeAll(async () => {
  scratch = opened.use(await scratchDirectory())
  sink = opened.use(await openWebhookSink())
  await scratch.write('own.tmpl', '{{ define "own" }}text{{ end }}')
  configFile = await scratch.write(
    'alertmanager.yml',
    `${route}templates: [own.tmpl]\nreceivers: [{ name: a, webhook_configs: [{ url: '${sink.url}/hidden' }] }]\n`,
  )
  router = opened.use(
    await startRouter('tocsin', { configFile, directory: scratch.path, flags: ['--config.expand-env'] }),
  )
  await router.post(
    '/api/v2/alerts',
    Array.from({ length: 60 }, (_, i) => ({ labels: { alertname: `A${i % 2}`, i: String(i) } })),
  )
  await untilRecorded(router, 2)
})

afterAll(() => opened.disposeAsync())

function upload(path: string, body: string, signal: AbortSignal | null = null): Promise<Response> {
  return fetch(`${router.url}/api/tocsin/v1/simulation${path}`, {
    method: 'POST',
    headers: { 'content-type': 'application/yaml' },
    body,
    signal,
  })
}

/** Returns the last line of the response. */
async function simulate(text: string): Promise<WireSimulationMessage> {
  return JSON.parse((await (await upload('', text)).text()).trimEnd().split('\n').at(-1) ?? '')
}

test.each([
  ['the server', () => `--alertmanager.url=${router.url}`],
  ['its database', () => `--history.file=${join(dataDirectory('tocsin', scratch.path), 'history.db')}`],
])('the command reads the history of %s', (_, flag) => {
  const [program = '', ...args] = serverCommand
  const output = execFileSync(program, [...args, 'simulate', `--config.file=${configFile}`, '--output=json', flag()], {
    encoding: 'utf8',
  })
  expect(JSON.parse(output)).toMatchObject({ events: 60, total: unchanged })
})

test('the command names the receivers whose settings differ from those of the server', async () => {
  const [program = '', ...args] = serverCommand
  const run = async (more: string) => {
    const file = await scratch.write(
      'new.yml',
      `${route}receivers: [{ name: a, webhook_configs: [{ url: 'http://other'${more} }] }]`,
    )
    const flags = [`--config.file=${file}`, `--alertmanager.url=${router.url}`]
    return execFileSync(program, [...args, 'simulate', ...flags], { encoding: 'utf8' })
  }
  expect(await run('')).toContain('No difference.\nNot compared: template files, and secrets such as webhook URLs.')
  expect(await run(', max_alerts: 50')).toContain('sent.\nReceivers whose settings differ from those on the server: a.')
})

test('the configuration in force can be simulated without its secrets, and has its templates', async () => {
  const { text } = (await router.get('/api/tocsin/v1/simulation/config')) as { readonly text: string }
  expect(text).not.toContain('hidden')
  const withTemplate = text.replace('<secret>', `<secret>, payload: { a: '{{ template "own" . }}' }`)
  expect(await simulate(withTemplate)).toMatchObject({ result: { total: unchanged, failures: [] } })
})

test('an uploaded configuration reads no files and no variables, and sends nothing', async () => {
  // Whoever opens a pipe without a writer waits forever.
  const pipe = join(scratch.path, 'pipe')
  execFileSync('mkfifo', [pipe])
  const naming = (path: string) => `${route}templates: ['${path}*']
tracing: { endpoint: '127.0.0.1:${sink.port}', client_type: http, insecure: true, sampling_fraction: 1 }
event_recorder: { file_outputs: [{ path: ${path} }] }
receivers:
  - name: a
    webhook_configs:
      - { url_file: ${path}, http_config: { tls_config: { ca_file: ${path} } } }
      - { url: '${sink.url}', http_config: { oauth2: { client_id: a, client_secret_file: ${path}, token_url: '${sink.url}' } } }
    email_configs: [{ to: a@b.example, from: a@b.example, smarthost: '127.0.0.1:${sink.port}', auth_username: a, auth_password_file: ${path} }]
    sns_configs: [{ api_url: '${sink.url}', topic_arn: a, sigv4: { profile: default } }]
`
  expect(await simulate(naming(pipe))).toMatchObject({ result: { total: { simulated: 8 }, failures: [] } })
  expect(sink.arrivals).toHaveLength(2)
  const check = async (text: string) => (await upload('/check', text)).text()
  expect(await check(naming(pipe))).toBe(await check(naming(join(scratch.path, 'none'))))
  expect(await check(`route: { receiver: '\${PATH}' }`)).toContain('the environment variable PATH is not set')
})

test('an endless simulation reports its progress, keeps others out but not alerts, and can be cancelled', async () => {
  const loop = '{{ range .Alerts }}'.repeat(6).replaceAll('.A', '$.A') + '{{ end }}'.repeat(6)
  const endless = `route: { receiver: a, group_wait: 0s, group_interval: 1ms }\nreceivers: [{ name: a, webhook_configs: [{ url: 'http://a/${loop}' }] }]`
  const cancel = new AbortController()
  const { body } = await upload('', endless, cancel.signal)
  expect(Buffer.from((await body?.getReader().read())?.value ?? []).toString()).toContain('"progress"')
  const valid = `${route}receivers: [{ name: a }]`
  expect(await simulate(valid)).toEqual({ error: expect.stringContaining('busy') })
  await router.post('/api/v2/alerts', [{ labels: { alertname: 'Meanwhile' } }])
  await sink.waitFor(({ payload }) => JSON.stringify(payload).includes('Meanwhile'))
  cancel.abort()
  await expect.poll(() => simulate(valid), { timeout: 60_000 }).toHaveProperty('result')
})

test.each([
  ['one enormous string', `{ match: { ${Array.from({ length: 200 }, (_, i) => `a${i}: *long`)} } }`],
  ['an enormous result', '{}, {}, {}'],
])('aliases that expand to %s are refused, and the server goes on', async (_, routes) => {
  const text = `receivers: [{ name: &long 中${'n'.repeat(1_000_000)} }]\nroute: { receiver: *long, routes: [${routes}] }`
  expect((await upload('/check', text)).status).toBe(422)
  expect((await upload('/check', route)).status).toBe(200)
})

test.each([
  ['?from=yesterday', 400, route],
  ['/check', 413, '#'.repeat(3_000_000)],
])('%s is refused with %i', async (path, status, text) => {
  expect((await upload(path, text)).status).toBe(status)
})
