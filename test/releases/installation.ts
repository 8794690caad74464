// A server of any version that is used in every way that it knows, until it has some of everything that it can store.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { bearer, tokenEntries, tokenOf } from '../support/identity/secured-server.ts'
import { type ChildProcess, startProcess } from '../support/processes/child-process.ts'
import { freePort } from '../support/processes/free-port.ts'
import { scratchDirectory } from '../support/scratch-directory.ts'
import { smtpPeer } from '../support/servers/smtp-peer.ts'
import type { Checkout } from './release.ts'

/** A running server with its receivers. Disposing of it kills the server. */
export interface Installation extends AsyncDisposable {
  readonly url: string
  /** The latest process. */
  readonly process: ChildProcess
  /** False for the first release, which had only what Alertmanager has. */
  readonly hasAdditions: boolean
  /** Whether time intervals can recur, which a rota needs. */
  readonly hasRota: boolean
  /**
   * Whether a receiver can be a rota. Overrides, acknowledgements of groups and stored deferred mails came with the
   * same release.
   */
  readonly hasOverrides: boolean
  /** The requests that the receivers got. */
  readonly received: readonly { readonly path: string; readonly headers: object; readonly body: unknown }[]
  /**
   * Sends a request such as `GET /metrics`, and parses the response if it is JSON. A text is sent as YAML, and any
   * other body as JSON.
   */
  send(line: string, body?: unknown): Promise<{ readonly status: number; readonly body: unknown }>
  /** Shuts the server down, and starts it again at a time, with further flags. The receivers keep running. */
  restart(at: number, flags?: readonly string[]): Promise<void>
  /** Starts a replica that joins the server, and stops it again. The server then waits for it at the next start. */
  joinReplica(): Promise<void>
}

/** How each receiver responds, unless it is with 200. */
const statuses: Readonly<Record<string, number>> = {
  '/refusing': 400,
  '/down': 503,
  '/proxied resolved': 504,
  '/brisk resolved': 503,
}

/** In milliseconds. Version 0.6.0 waits half as long for the resend of `Interrupted`, and `use` must fit in that. */
const interruptedLife = 60_000

interface InstallOptions {
  readonly flags?: readonly string[]
  /** The port of the mail server. By default, a free one. */
  readonly mailPort?: number
}

/**
 * Starts a server in a folder, which gets its configuration and its data directory `data`. All paths that the server
 * sees are relative.
 */
export async function install(
  checkout: Checkout,
  folder: string,
  { flags = [], mailPort = 0 }: InstallOptions = {},
): Promise<Installation> {
  await using opened = new AsyncDisposableStack()
  const received: Installation['received'][number][] = []
  const receivers = createServer(async (request, response) => {
    const { url: path = '', headers } = request
    const body = JSON.parse(Buffer.concat(await request.toArray()).toString() || '{}')
    received.push({ path, headers, body })
    response.writeHead(statuses[path] ?? statuses[`${path} ${body.status}`] ?? 200, { connection: 'close' }).end()
  })
  await new Promise<void>((resolve) => opened.use(receivers).listen(0, '127.0.0.1', resolve))
  const schema = readFileSync(join(checkout.directory, 'config/alertmanager.schema.json'), 'utf8')
  const hasAdditions = schema.includes('"fallback_after"')
  const hasRota = schema.includes('"recurrence"')
  const hasOverrides = schema.includes('"next_in"')
  const origin = `http://127.0.0.1:${(receivers.address() as AddressInfo).port}`
  const greylisting = { replies: { 'RCPT TO:<late@example.org>': ['451 greylisted'] } }
  const mail = opened.use(await smtpPeer(greylisting, { port: mailPort }))
  const abilities = { hasAdditions, hasRota, hasOverrides, escalates: schema.includes('"escalate"') }
  writeConfiguration(folder, { origin, smarthost: `127.0.0.1:${mail.port}`, ...abilities })

  const address = `127.0.0.1:${await freePort()}`
  const clusterAddress = `127.0.0.1:${await freePort()}`
  const command = [
    ...checkout.program,
    '--storage.path=data',
    `--web.listen-address=${address}`,
    '--web.external-url=http://tocsin.example',
    `--cluster.listen-address=${clusterAddress}`,
    ...flags,
  ]
  let process = startProcess(command, { cwd: folder })
  opened.defer(() => process[Symbol.asyncDispose]())
  const url = `http://${address}`
  const send: Installation['send'] = async (line, body) => {
    const [method = '', path] = line.split(' ')
    const isYaml = typeof body === 'string'
    const response = await fetch(url + path, {
      method,
      redirect: 'manual',
      headers: { 'content-type': isYaml ? 'application/yaml' : 'application/json' },
      ...(body !== undefined && { body: isYaml ? body : JSON.stringify(body) }),
    })
    const text = await response.text()
    const isJson = /^application\/json(?:;|$)/.test(response.headers.get('content-type') ?? '') && text !== ''
    return { status: response.status, body: isJson ? JSON.parse(text) : text }
  }
  const listens = () =>
    until('the server listens', async () => {
      if (!process.running) throw new Error(process.output())
      return (await send('GET /-/healthy').catch(() => undefined)) !== undefined
    })
  await listens()
  const resources = opened.move()
  return {
    url,
    get process() {
      return process
    },
    hasAdditions,
    hasRota,
    hasOverrides,
    received,
    send,
    async restart(at, furtherFlags = []) {
      await process.stop()
      await setTimeout(Math.max(0, at - Date.now()))
      process = startProcess([...command, ...furtherFlags], { cwd: folder })
      await listens()
    },
    async joinReplica() {
      await using scratch = await scratchDirectory()
      await scratch.write('alertmanager.yml', 'route: { receiver: none }\nreceivers: [{ name: none }]\n')
      const own = [
        `--web.listen-address=127.0.0.1:${await freePort()}`,
        `--cluster.listen-address=127.0.0.1:${await freePort()}`,
        `--cluster.peer=${clusterAddress}`,
      ]
      await using replica = startProcess([...checkout.program, ...own], { cwd: scratch.path })
      await until('the replica has joined', async () =>
        /^alertmanager_cluster_members 2$/m.test(String((await send('GET /metrics')).body)),
      )
      await replica.stop()
    },
    [Symbol.asyncDispose]: () => resources.disposeAsync(),
  }
}

function writeConfiguration(
  folder: string,
  {
    origin,
    smarthost,
    hasAdditions,
    hasRota,
    hasOverrides,
    escalates,
  }: Record<'origin' | 'smarthost', string> &
    Record<'hasAdditions' | 'hasRota' | 'hasOverrides' | 'escalates', boolean>,
): void {
  const receiver = (name: string, options = {}) => ({
    name,
    webhook_configs: [{ url: `${origin}/${name}` }],
    ...(hasAdditions && options),
  })
  const route = (team: string, options = {}) => ({ receiver: team, matchers: [`team="${team}"`], ...options })
  // The shifts change in two hours.
  const shifts = hasRota ? ['on-call-a', 'on-call-b'] : []
  const shift = (name: string, index: number) => {
    const start = new Date(Date.now() + (2 + (index - 1) * 7 * 24) * 3_600_000).toISOString().slice(0, 16)
    return { name, time_intervals: [{ recurrence: { rrule: 'FREQ=DAILY;INTERVAL=14', start, duration: '7d' } }] }
  }
  const members = ['member-a', 'member-b']
  const yesterday = new Date(Date.now() - 86_400_000).toISOString().slice(0, 10)
  const rota = { rotations: [{ from: `${yesterday} 09:00`, every: '7d', receivers: members }] }
  const mail = { smarthost, from: 'tocsin@example.org', to: 'prompt@example.org, late@example.org', require_tls: false }
  const laterReceivers = [
    { name: 'primary', rota },
    ...members.map((name) => receiver(name)),
    { name: 'mail', email_configs: [mail] },
  ]
  const config = {
    route: {
      receiver: 'chat',
      group_by: ['alertname'],
      group_wait: '0s',
      group_interval: '1h',
      repeat_interval: '100h',
      ...(escalates && { escalate: [{ after: '100h', receiver: 'fallback' }] }),
      routes: [
        ...['refusing', 'down', 'limited', 'discard', 'interrupted'].map((team) => route(team)),
        ...(hasOverrides ? [route('primary'), route('mail')] : []),
        route('patient', { group_wait: '20m' }),
        route('brisk', { group_interval: '1s' }),
        route('forgotten'),
        route('proxied', { group_interval: '10s' }),
        route('muted', { receiver: 'chat', mute_time_intervals: ['always'] }),
        ...shifts.map((name) => route('rota', { receiver: name, active_time_intervals: [name], continue: true })),
      ],
    },
    inhibit_rules: [{ source_matchers: ['alertname="Notified"'], target_matchers: ['alertname="Inhibited"'] }],
    time_intervals: [{ name: 'always', time_intervals: [{ weekdays: ['sunday:saturday'] }] }, ...shifts.map(shift)],
    receivers: [
      ...['chat', 'refusing', 'patient', 'brisk', 'interrupted', 'fallback', ...shifts].map((name) => receiver(name)),
      receiver('proxied'),
      receiver('forgotten'),
      receiver('down', { fallback: 'fallback', fallback_after: '1s' }),
      receiver('limited', { rate_limit: { notifications: 1, per: '24h' } }),
      { name: 'discard' },
      ...(hasOverrides ? laterReceivers : []),
    ],
    ...(hasAdditions && {
      include: 'conf.d/*.yml',
      heartbeats: [{ name: 'prometheus', matchers: ['alertname="Notified"'], expect_every: '100h' }],
    }),
  }
  writeFileSync(join(folder, 'alertmanager.yml'), JSON.stringify(config, undefined, 2))
  if (!hasAdditions) return
  mkdirSync(join(folder, 'conf.d'), { recursive: true })
  writeFileSync(join(folder, 'conf.d/db.yml'), JSON.stringify({ routes: [route('db')], receivers: [receiver('db')] }))
}

/**
 * Uses a server. Afterwards, these notifications are still due: that `Recovered` has resolved, `Waiting` after its
 * group_wait, `Refused` and `Undelivered`, which were not accepted, with a rate limit, a digest with `Held`, with
 * shifts as routes, `OnCall` for the next shift, and with overrides, the mail about `Mailed` for its second recipient.
 * `HandedOver` has an open incident at both members of a rota. `Hushed` has resolved under a silence, and its group is
 * gone, so the notification log still lists it as firing. Since 0.17.0, its resolution is tried, but not accepted.
 */
export async function use(installation: Installation, folder: string): Promise<void> {
  const { received, hasAdditions, hasRota, hasOverrides } = installation
  const send = async (line: string, body?: unknown) => {
    const response = await installation.send(line, body)
    if (response.status !== 200) throw new Error(`${line}: ${response.status} ${JSON.stringify(response.body)}`)
    return response.body
  }
  const now = Date.now()
  const inDays = (days: number): string => new Date(now + days * 86_400_000).toISOString()
  const author = { createdBy: 'operator', comment: 'Wartung – 维护' }
  const matchers = (value: string) => [{ name: 'alertname', value, isRegex: true, isEqual: true }]
  const silence = (name: string, startsInDays: number) =>
    send('POST /api/v2/silences', {
      matchers: matchers(name),
      startsAt: inDays(startsInDays),
      endsAt: inDays(30),
      ...author,
    })
  await silence('Silenced|Other', 0)
  await silence('Later', 10)
  const { silenceID } = (await silence('Expired', 0)) as { readonly silenceID: string }
  await send(`DELETE /api/v2/silence/${silenceID}`)

  const post = (team: string, names: readonly string[], endsAt = inDays(30)) =>
    send(
      'POST /api/v2/alerts',
      names.map((alertname) => ({
        labels: { alertname, team, severity: 'critical' },
        annotations: { summary: `${alertname} is "broken"` },
        generatorURL: 'http://prometheus.example/graph',
        startsAt: inDays(0),
        endsAt,
      })),
    )
  const arrived = (path: string, count = 1) =>
    until(`${path} is notified`, async () => received.filter((request) => request.path === path).length >= count)
  await post('brisk', ['Hushed']).then(() => arrived('/brisk'))
  await silence('Hushed', 0)
  // The API does not list a group whose alerts have all resolved. The metric counts it until a flush has seen that.
  const groups = async () =>
    Number(/^alertmanager_dispatcher_aggregation_groups (\d+)/m.exec(String(await send('GET /metrics')))?.[1])
  const withHushed = await groups()
  await post('brisk', ['Hushed'], new Date().toISOString())
  await until('a flush has seen the resolution', async () => (await groups()) < withHushed)

  await post('chat', ['Notified', 'Recovered', 'Silenced', 'Inhibited'])
  await post('patient', ['Waiting'])
  await post('muted', ['Muted'])
  await post('refusing', ['Refused'])
  await post('down', ['Undelivered'])
  await post('limited', ['Admitted'])
  await Promise.all([arrived('/chat', 2), arrived('/refusing'), arrived('/down'), arrived('/limited')])
  await post('limited', ['Held'])
  await post('chat', ['Recovered'], new Date().toISOString())
  if (!hasAdditions) return arrived('/limited', 2)

  if (hasRota) await post('rota', ['OnCall']).then(() => arrived('/on-call-a'))
  await arrived('/fallback')
  await until('there is a dead letter', async () => ((await send('GET /api/tocsin/v1/dead-letters')) as []).length > 0)
  const [{ fingerprint }] = (await send('GET /api/v2/alerts?filter=alertname=Notified')) as [{ fingerprint: string }]
  await send('POST /api/tocsin/v1/acknowledgements', { fingerprints: [fingerprint], ...author })
  if (hasOverrides) {
    await post('primary', ['HandedOver']).then(() => arrived('/member-a'))
    await send('POST /api/tocsin/v1/overrides', { receiver: 'member-a', by: 'member-b', endsAt: inDays(30), ...author })
    await arrived('/member-b')
    await post('mail', ['Mailed'])
    await installation.process.printed(/RCPT for late@example.org was refused/)
    await send(`DELETE /api/tocsin/v1/acknowledgements?fingerprint=${fingerprint}`)
    await send('POST /api/tocsin/v1/acknowledgements', {
      fingerprints: [fingerprint],
      endsAt: inDays(30),
      group: true,
      ...author,
    })
  }
  const recurrence = { cron: '0 2 * * 0', timeZone: 'Europe/Berlin', duration: '2h' }
  const schedule = await send('POST /api/tocsin/v1/schedules', {
    matchers: matchers('Backup'),
    ...recurrence,
    ...author,
  })
  const { id, next } = schedule as { readonly id: string; readonly next: readonly { readonly startsAt: string }[] }
  await send('POST /api/tocsin/v1/schedules/skip', { scheduleID: id, startsAt: next[2]?.startsAt, isSkipped: true })
  writeFileSync(join(folder, 'conf.d/db.yml'), 'routes: a mistake')
  await send('POST /-/reload')
}

/**
 * Stores an override with bounds, and a later change of the rotas that are within them. Only this step has logins. A
 * release that allows no such override stores nothing.
 */
export async function coverWithinBounds({ url, restart, hasOverrides }: Installation, folder: string): Promise<void> {
  if (!hasOverrides) return
  const file = join(folder, 'alertmanager.yml')
  const original = readFileSync(file, 'utf8')
  const config = JSON.parse(original)
  config.receivers.push({ name: 'secondary', rota: { next_in: 'primary' } })
  config.route.routes.push({ receiver: 'secondary', matchers: ['team="primary"'] })
  writeFileSync(file, JSON.stringify(config))
  const binding = { role: 'silencer', tokens: ['team'], matchers: ['team="primary"'] }
  const tocsin = { tokens: tokenEntries('team'), role_bindings: [binding] }
  writeFileSync(join(folder, 'teams.yml'), JSON.stringify({ tocsin }))
  await restart(0, ['--web.config.file=teams.yml'])
  // It begins after the override of `use`, with which it would form a circle.
  const [startsAt, endsAt] = [31, 45].map((days) => new Date(Date.now() + days * 86_400_000))
  const response = await fetch(`${url}/api/tocsin/v1/overrides`, {
    method: 'POST',
    headers: { ...bearer(tokenOf('team')), 'content-type': 'application/json' },
    body: JSON.stringify({ receiver: 'member-b', by: 'member-a', startsAt, endsAt }),
  })
  const text = await response.text()
  if (!response.ok && !text.includes('without bounds')) throw new Error(text)
  writeFileSync(file, original)
  await restart(0)
}

/**
 * Stops a server until `Interrupted` has timed out, a notified alert of a rule that no one resends. After the start,
 * the alert is unconfirmed.
 */
export async function interrupt({ send, received, restart }: Installation): Promise<void> {
  const endsAt = Date.now() + interruptedLife
  await send('POST /api/v2/alerts', [
    {
      labels: { alertname: 'Interrupted', team: 'interrupted' },
      generatorURL: 'http://prometheus.example/graph',
      endsAt: new Date(endsAt).toISOString(),
    },
  ])
  await until('/interrupted is notified', async () => received.some(({ path }) => path === '/interrupted'))
  await restart(endsAt)
}

/** Resolves the notified alert `Unclear`. Its resolution gets status 504, so it may or may not have arrived. */
export async function resolveUnclearly({ send, received }: Installation): Promise<void> {
  const labels = { alertname: 'Unclear', team: 'proxied' }
  const requests = () => received.filter(({ path }) => path === '/proxied').length
  await send('POST /api/v2/alerts', [{ labels }])
  await until('/proxied is notified', async () => requests() > 0)
  await send('POST /api/v2/alerts', [{ labels, endsAt: new Date().toISOString() }])
  await until('the resolution is tried', async () => requests() > 1)
}

/** Waits for a condition. Rejects after half a minute. */
export async function until(description: string, holds: () => Promise<boolean>): Promise<void> {
  const deadline = Date.now() + 30_000
  while (!(await holds())) {
    if (Date.now() > deadline) throw new Error(`timed out waiting until ${description}`)
    await setTimeout(50)
  }
}
