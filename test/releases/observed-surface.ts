// The part of the public surface that a version shows when it runs: responses, live events, metrics, notifications and
// exit codes. A field that is renamed in the code alone is noticed here.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { readFamilies } from '../compatibility/metrics/metric-families.ts'
import { bearer, clientOf, tokenEntries, tokenOf } from '../support/identity/secured-server.ts'
import { run } from '../support/processes/child-process.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'
import { pathsInValue } from './field-paths.ts'
import { type Installation, install, until, use } from './installation.ts'
import type { Checkout } from './release.ts'

/** Runs a server and commands, and returns one line for each thing that a program may rely on. */
export async function observedSurface(checkout: Checkout): Promise<readonly string[]> {
  await using scratch = await scratchDirectory()
  // A damaged file, under the name that every version reads, makes the server report a quarantine.
  mkdirSync(join(scratch.path, 'data'))
  writeFileSync(join(scratch.path, 'data/promised.db'), 'garbage '.repeat(1000))
  await using server = await install(checkout, scratch.path, { flags: ['--enable-feature=event-recorder'] })
  const events = await listenToEvents(server)
  await use(server, scratch.path)
  await server.send('POST /-/reload')
  await until('the reload is in the live stream', async () => events.has('live event change .config: object'))
  // The history is written once a second, and the live stream combines changes for less than that.
  await setTimeout(1500)
  return [
    ...(await responses(server, scratch.path)),
    ...(await metrics(server)),
    ...server.received.flatMap(({ headers, body }) => [
      ...Object.keys(headers).map((name) => `webhook header ${name}`),
      ...pathsInValue(body).map((line) => `webhook ${line}`),
    ]),
    ...events,
    ...(await commands(checkout, server, scratch.path)),
    ...(server.hasAdditions ? await loginRoutes(checkout) : []),
  ]
}

const requests = [
  ...['alerts', 'alerts/groups', 'receivers', 'silences', 'status'].map((path) => `GET /api/v2/${path}`),
  ...['groups', 'receivers', 'routes', 'operation', 'identity', 'views', 'history', 'history/summary']
    .concat('acknowledgements', 'dead-letters', 'schedules', 'schedules/occurrences', 'simulation/config')
    .concat('overrides', 'shifts')
    .concat('schedules/preview?cron=@daily&timeZone=UTC&duration=1h')
    .concat('explain?labels=alertname=Silenced,team=chat,severity=critical')
    .concat('explain?labels=alertname=Inhibited,team=chat,severity=critical')
    .concat('explain?labels=alertname=Notified,team=chat,severity=critical')
    .map((path) => `GET /api/tocsin/v1/${path}`),
  'GET /',
  'GET /-/ready',
  'HEAD /-/healthy',
  'GET /api/v1/status',
  'GET /api/v2/silence/1',
]

async function responses({ send }: Installation, folder: string): Promise<readonly string[]> {
  const configuration = readFileSync(join(folder, 'alertmanager.yml'), 'utf8')
  const all: readonly (readonly [string, unknown?])[] = [
    ...requests.map((line) => [line] as const),
    ['POST /api/tocsin/v1/simulation/check', configuration],
    ['POST /api/tocsin/v1/receivers/test', { receiver: 'chat' }],
  ]
  const lines: string[] = []
  for (const [line, sent] of all) {
    const { status, body } = await send(line, sent)
    if (status !== 404) lines.push(...pathsInValue(body).map((path) => `response to ${line} ${status} ${path}`))
  }
  return lines
}

async function metrics({ send }: Installation): Promise<readonly string[]> {
  const { body } = await send('GET /metrics')
  return readFamilies(String(body), '').flatMap(({ name, type, labels }) => [
    `metric ${name} is a ${type}`,
    // Which series Node.js has depends on the moment.
    ...(name.startsWith('nodejs_') ? [] : labels.map((label) => `metric ${name} has the label ${label}`)),
  ])
}

/** Returns a set that grows until the server ends. */
async function listenToEvents({ url }: Installation): Promise<ReadonlySet<string>> {
  const lines = new Set<string>()
  // A cursor that the server does not know causes the event `start-over`.
  const { body } = await fetch(`${url}/api/tocsin/v1/live?after=unknown`)
  const read = async (): Promise<void> => {
    let text = ''
    for await (const chunk of body?.pipeThrough(new TextDecoderStream()) ?? []) {
      text += chunk
      for (const [, name, data = ''] of text.matchAll(/^event: (.*)\ndata: (.*)\n/gm)) {
        for (const path of pathsInValue(JSON.parse(data))) lines.add(`live event ${name} ${path}`)
      }
    }
  }
  read().catch(() => {})
  return lines
}

/** `URL` stands for the flag with the address of the server. */
const commandLines = [
  '--version',
  'version',
  'nonsense',
  '--nonsense',
  '--config.file=missing.yml --storage.path=unused',
  '--web.ui-path=unused --silences.max-per-silence-bytes=1 --help',
  'check-config valid.yml',
  'check-config invalid.yml',
  'check-config missing.yml',
  'template render',
  'template render --template.text=',
  'template render --template.text={{.Missing}}',
  'template render --template.type=html --template.text={{.Status}}',
]

const laterCommandLines = [
  'check-config -o json invalid.yml',
  'test missing.yml',
  'silence expire unknown URL',
  'config routes test --config.file=valid.yml --verify.receivers=other a=b',
  ...['alert query', 'silence query', 'schedule query', 'ack query', 'dead-letter query', 'cluster show', 'config show']
    .concat('explain Notified', 'receiver test chat')
    .map((command) => `${command} -o json URL`),
]

async function commands({ program }: Checkout, server: Installation, cwd: string): Promise<readonly string[]> {
  writeFileSync(join(cwd, 'valid.yml'), 'route: { receiver: a }\nreceivers: [{ name: a }]\n')
  writeFileSync(join(cwd, 'invalid.yml'), 'route: { receiver: a }\n')
  const lines: string[] = []
  for (const line of [...commandLines, ...(server.hasAdditions ? laterCommandLines : [])]) {
    const words = line.split(' ').map((word) => (word === 'URL' ? `--alertmanager.url=${server.url}` : word))
    const { code, stdout } = await run([...program, ...words], { cwd })
    lines.push(`tocsin ${line} exits with ${code}`)
    if (line.includes('-o json'))
      lines.push(...pathsInValue(JSON.parse(stdout)).map((path) => `tocsin ${line} prints ${path}`))
  }
  return lines
}

/** These routes exist only with OpenID Connect. Its provider is not needed to distinguish them from unknown paths. */
async function loginRoutes(checkout: Checkout): Promise<readonly string[]> {
  await using scratch = await scratchDirectory()
  const oidc = { issuer: 'http://127.0.0.1:1', client_id: 'tocsin', session_secret: 's'.repeat(40) }
  const tocsin = { oidc, tokens: tokenEntries('root'), role_bindings: [{ role: 'admin', tokens: ['root'] }] }
  await scratch.write('web.yml', JSON.stringify({ tocsin }))
  await using server = await install(checkout, scratch.path, { flags: ['--web.config.file=web.yml'] })
  const lines: string[] = []
  for (const line of [
    'GET /-/login',
    'GET /-/login/callback',
    'POST /-/logout',
    'GET /-/logout/done',
    'POST /-/logout/back-channel',
    'GET /-/logout/front-channel',
  ]) {
    const { status } = await clientOf(server.url).send(line, bearer(tokenOf('root')))
    if (status !== 404) lines.push(`route ${line}`)
  }
  return lines
}
