// A server in virtual time whose HTTP services and mail server answer as a test says.

import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { MailResult, MailServer, OutgoingMail } from '../../src/integrations/mail.ts'
import type { HttpResponse } from '../../src/platform/network/network.ts'
import { ManualClock } from './manual-clock.ts'
import { scratchDirectory } from './scratch-directory.ts'
import { storageOf } from './server-process.ts'
import { memoryHistory } from './storage/history.ts'
import { memoryStorage } from './storage/memory-storage.ts'
import { virtualApp } from './virtual-app.ts'

export interface Script {
  /** By default, a service accepts. */
  http?: (url: string, body: string) => Partial<HttpResponse> | 'hang' | undefined
  mail?: (mail: OutgoingMail, server: MailServer) => MailResult | undefined | Promise<MailResult | undefined>
}

/**
 * Starts a server. Its routes group by the alert's name, and wait for nothing. The test may change `script` at any
 * time.
 */
export async function withScriptedServices(
  config: { route: object; receivers: object[] },
  script: Script,
  ...moreFlags: string[]
) {
  const start = Date.UTC(2026, 0, 5, 12)
  const clock = new ManualClock(start)
  const scratch = await scratchDirectory()
  const storage = memoryStorage()
  const history = memoryHistory(clock)
  /** Each attempt as `SECOND ADDRESS ALERTS`. Resolved alerts have a minus. */
  const attempts: string[] = []
  const accepted: string[] = []
  const log: string[] = []
  const note = (address: string, text: string, isAccepted: boolean) => {
    const line = `${Math.floor((clock.now() - start) / 1000)} ${address} ${[...new Set(text.match(/-?\bAlert[A-Z\d]\w*/g))].join(' ')}`
    attempts.push(line)
    if (isAccepted) accepted.push(line)
  }
  const write = ({ route, ...rest }: typeof config) => {
    const whole = { route: { group_by: ['alertname'], group_wait: '0s', ...route }, ...rest }
    return scratch.write('alertmanager.yml', JSON.stringify(whole, undefined, 1))
  }
  const flags = [`--config.file=${await write(config)}`, `--storage.path=${scratch.path}`, '--cluster.listen-address=']
  const open = () =>
    virtualApp([...flags, ...moreFlags], {
      clock,
      openStorage: async () => storageOf({ hasEnded: false }, storage),
      openHistory: () => history,
      logSink: { write: (line) => void log.push(line) },
      network: {
        async request({ url, body = '' }, { signal }) {
          const text = Buffer.from(body).toString()
          const response = script.http?.(url, text)
          note(url.replace('http://', ''), text, response === undefined)
          if (response !== 'hang') return { status: 200, headers: {}, body: 'ok', ...response }
          return new Promise((resolve) => signal.addEventListener('abort', () => resolve({ error: 'aborted' })))
        },
      },
      mail: {
        async send(mail, server) {
          const result = (await script.mail?.(mail, server)) ?? { sent: true }
          const refused = result.sent ? (result.refusedRecipients ?? []).map(({ recipient }) => recipient) : []
          const to = mail.to.filter((address) => !refused.includes(address))
          const [subject = ''] = /^Subject: .*/m.exec(Buffer.concat(mail.data).toString()) ?? []
          note(`${to}`, subject, result.sent)
          return result
        },
      },
    })
  let app = await open()
  const call = async (method: 'GET' | 'POST' | 'DELETE', url: string, payload?: object) => {
    const reply = await app.server.inject({ method, url, ...(payload && { payload }) })
    return reply.body.match(/^[[{]/) ? reply.json() : reply.body
  }
  const close = async () => {
    let isClosed = false
    const closing = app.close().finally(() => (isClosed = true))
    while (!isClosed) await clock.advance(100)
    await closing
  }
  const post = (names: string, endsAt: number, labels: object) =>
    call(
      'POST',
      '/api/v2/alerts',
      names.split(' ').map((alertname) => ({ labels: { alertname, ...labels }, endsAt: new Date(endsAt) })),
    )
  return {
    attempts,
    accepted,
    log,
    call,
    postYaml: async (url: string, payload: string) =>
      (await app.server.inject({ method: 'POST', url, payload, headers: { 'content-type': 'application/yaml' } })).body,
    /** Runs a command that only reads. */
    async command(...args: string[]) {
      const { runCommand } = await import('./run-command.ts')
      await using gateway = createServer(async ({ url = '' }, response) => {
        const { statusCode, body } = await app.server.inject(url)
        response.writeHead(statusCode).end(body)
      })
      await once(gateway.listen(0, '127.0.0.1'), 'listening')
      return await runCommand([
        ...args,
        `--alertmanager.url=http://127.0.0.1:${(gateway.address() as AddressInfo).port}`,
      ])
    },
    now: () => clock.now(),
    until: (second: number) => clock.advanceTo(start + second * 1000),
    /** The names begin with `Alert`. */
    fire: (names: string, labels = {}) => post(names, start + 9e9, labels),
    resolve: (names: string, labels = {}) => post(names, clock.now(), labels),
    silence: (value: string, seconds: number) =>
      call('POST', '/api/v2/silences', {
        matchers: [{ name: 'alertname', value, isRegex: false }],
        startsAt: new Date(clock.now()),
        endsAt: new Date(clock.now() + seconds * 1000),
        createdBy: 'test',
        comment: 'test',
      }),
    async reload(next: typeof config) {
      await write(next)
      await call('POST', '/-/reload')
    },
    async restart(next?: typeof config) {
      await close()
      if (next) await write(next)
      app = await open()
    },
    async [Symbol.asyncDispose]() {
      await close()
      await scratch[Symbol.asyncDispose]()
    },
  }
}

/** A receiver with one mail, whose subject lists the alerts. */
export function mailReceiver(name: string, options: object = {}) {
  const subject = '{{ range .Alerts }}{{ if eq .Status "resolved" }}-{{ end }}{{ .Labels.alertname }} {{ end }}'
  const email = { to: `${name}@x`, from: 'tocsin@x', smarthost: 'relay:25', headers: { subject }, ...options }
  return { name, email_configs: [email] }
}
