// The whole server with a web configuration, on a real port, with a clock that the test advances.

import { hash } from 'node:crypto'
import { createApp } from '../../../src/app/create-app.ts'
import { parseOptions } from '../../../src/app/options.ts'
import { systemPorts } from '../../../src/app/ports.ts'
import { ManualClock } from '../manual-clock.ts'
import { freePort } from '../processes/free-port.ts'
import { scratchDirectory } from '../scratch-directory.ts'
import { authority, certificateFor } from '../servers/listening-server.ts'

/** Returns the token that `tokenEntries` defines for a name. */
export function tokenOf(name: string): string {
  return name.padEnd(40, '~')
}

/** Returns the value of `tocsin.tokens` for tokens with these names. */
export function tokenEntries(...names: readonly string[]) {
  return names.map((name) => ({ name, sha256: hash('sha256', tokenOf(name)) }))
}

export function bearer(token: string): Record<string, string> {
  return { authorization: `Bearer ${token}` }
}

export function basic(user: string, password: string): Record<string, string> {
  return { authorization: `Basic ${btoa(`${user}:${password}`)}` }
}

/** The value of `tls_server_config` for the files that every secured server has. */
export const mutualTls = {
  cert_file: 'server.crt',
  key_file: 'server.key',
  client_ca_file: 'ca.crt',
  client_auth_type: 'VerifyClientCertIfGiven',
}

export type TestClient = ReturnType<typeof clientOf>

export function clientOf(url: string) {
  /** Sends a request such as `GET /-/ready`, with a body as JSON. Follows no redirect. */
  const send = async (line: string, headers: Readonly<Record<string, string>> = {}, body?: unknown) => {
    const [method = '', path] = line.split(' ')
    const response = await fetch(url + path, {
      method,
      redirect: 'manual',
      headers: { 'content-type': 'application/json', connection: 'close', ...headers },
      ...(body !== undefined && { body: body instanceof URLSearchParams ? body : JSON.stringify(body) }),
    })
    const text = await response.text()
    return { status: response.status, headers: response.headers, text, json: () => JSON.parse(text) }
  }
  return { send, whoAmI: (headers: Readonly<Record<string, string>>) => send('GET /api/tocsin/v1/identity', headers) }
}

interface SecuredServerOptions {
  readonly flags?: readonly string[]
  /** By default, they disable the cluster. */
  readonly clusterFlags?: readonly string[]
  readonly port?: number
  /** Without a slash at the end. By default, the address that the server listens on. */
  readonly externalURL?: string
  /** Further files beside the web configuration. */
  readonly files?: Readonly<Record<string, string>>
}

export type SecuredServer = Awaited<ReturnType<typeof securedServer>>

/** @param webConfig the text of the file, or its content */
export async function securedServer(webConfig: object | string, options: SecuredServerOptions = {}) {
  const directory = await scratchDirectory()
  const { cert, key } = certificateFor('server')
  const files = { 'server.crt': cert, 'server.key': key, 'ca.crt': authority.cert, ...options.files }
  for (const [name, text] of Object.entries(files)) await directory.write(name, text)
  const configure = (config: object | string) =>
    directory.write('web.yml', typeof config === 'string' ? config : JSON.stringify(config))
  const port = options.port ?? (await freePort())
  const url = `http://127.0.0.1:${port}`
  const parsed = parseOptions([
    `--config.file=${await directory.write('alertmanager.yml', 'route: {receiver: a}\nreceivers: [{name: a}]')}`,
    `--web.config.file=${await configure(webConfig)}`,
    `--storage.path=${directory.path}/data`,
    `--web.listen-address=127.0.0.1:${port}`,
    `--web.external-url=${options.externalURL ?? url}`,
    ...(options.clusterFlags ?? ['--cluster.listen-address=']),
    ...(options.flags ?? ['--history.retention=0s']),
  ])
  if (!parsed.ok) throw new Error(parsed.message)
  // Identity providers read the real time.
  const clock = new ManualClock(Date.now())
  const log: string[] = []
  /** The ports that the server has asked to listen on for members. It gets a free one of loopback instead. */
  const clusterPorts: string[] = []
  const start = async () => {
    const ports = systemPorts({ clock, logSink: { write: (line) => void log.push(line) } })
    const started = await createApp(parsed.options, {
      ...ports,
      processMetrics: false,
      async openCluster(cluster) {
        clusterPorts.push(cluster.listenAddress.port)
        return ports.openCluster({ ...cluster, listenAddress: { host: '127.0.0.1', port: `${await freePort()}` } })
      },
    })
    await started.listen()
    return started
  }
  let app = await start()
  return {
    ...clientOf(url),
    url,
    port,
    clock,
    log,
    routes: app.server.routes,
    clusterPorts,
    configure,
    directory,
    async restart() {
      await app.close()
      app = await start()
    },
    async [Symbol.asyncDispose]() {
      await app.close()
      await directory[Symbol.asyncDispose]()
    },
  }
}
