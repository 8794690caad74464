// The client of the HTTP API that all commands use.

import { unescape as decodeLeniently } from 'node:querystring'
import type { WireStatus } from '../../../api/v2/schema.ts'
import { isJsonObject } from '../../../formats/go/json-object.ts'
import { authorHeader } from '../../../model/author-header.ts'
import { maxMisdirectedAttempts, misdirectedStatus } from '../../../model/misdirected-requests.ts'
import type { Duration, Instant } from '../../../model/time/instant.ts'
import { CommandLineError } from '../../../platform/command-line/command-line.ts'
import { type Clock, SystemClock } from '../../../platform/event-loop/clock.ts'
import { explainConnectionFailure } from '../../../platform/network/connection-failure.ts'
import { serverSettings } from '../../../platform/network/http-client/http-settings.ts'
import { readBuildInfo } from '../../../platform/version.ts'
import type { Invocation } from '../command.ts'
import { PlainTransport } from './plain-transport.ts'
import { settingNames } from './setting-names.ts'
import type { ApiRequest, Transport } from './transport.ts'

/** The parameters of a query. A name can be repeated. */
export type Parameters = readonly (readonly [name: string, value: string | boolean])[]

/**
 * How to recognize a response of the type `T`: it is a list of objects, or an object with this key. Another program at
 * the URL may answer every request with status 200 and JSON of its own.
 */
export type Shape<T> = T extends readonly unknown[] ? 'list' : { readonly key: keyof T & string }

type AnyShape = 'list' | { readonly key: string }

/** An error response of the server. */
export class ApiError extends CommandLineError {
  readonly status: number

  constructor(status: number, message: string) {
    super(message)
    this.status = status
  }
}

/** The server lacks Tocsin's own API, or this part of it. During a trial, the default URL is that of Alertmanager. */
export class NoTocsinError extends ApiError {
  constructor(url: URL) {
    super(
      404,
      `${url}: this server is no Tocsin, is older than this command, or the URL lacks its prefix: check --alertmanager.url`,
    )
  }
}

/** Sends requests to one server, until the time limit of the command. Disposing of it closes its connections. */
export class ApiClient implements AsyncDisposable {
  readonly #base: URL
  #headers: Readonly<Record<string, string>>
  readonly #transport: Transport
  readonly #clock: Clock
  #deadline: Instant
  readonly #timeout: Duration

  /** @param options.url the URL of the server, without `/api` */
  constructor(options: {
    readonly url: URL
    readonly transport: Transport
    readonly clock: Clock
    readonly timeout: Duration
  }) {
    const base = new URL(options.url)
    this.#headers = basicAuthorization(base)
    base.username = ''
    base.password = ''
    // Without a slash at the end, relative paths would replace the last segment, such as a route prefix.
    if (!base.pathname.endsWith('/')) base.pathname += '/'
    this.#base = base
    this.#transport = options.transport
    this.#clock = options.clock
    this.#timeout = options.timeout
    this.#deadline = options.clock.now() + options.timeout
  }

  /**
   * Returns the parsed JSON of a response. The caller states its type, which depends on the path.
   * @param path relative to the URL of the server, such as `api/v2/alerts`
   * @throws a CommandLineError if the server refuses the request, cannot be reached, or responds with another shape
   */
  async get<T>(path: string, shape: Shape<T>, parameters: Parameters = []): Promise<T> {
    const url = new URL(path, this.#base)
    url.search = new URLSearchParams(parameters.map(([name, value]) => [name, String(value)])).toString()
    return this.#parse(await this.#send({ method: 'GET', url, headers: this.#headers }), shape) as T
  }

  /** Like `get`, but sends `body` as JSON. Without a shape, the response may be empty. */
  post(path: string, body: unknown): Promise<void>
  post<T>(path: string, body: unknown, shape: Shape<T>): Promise<T>
  async post(path: string, body: unknown, shape?: AnyShape): Promise<unknown> {
    const headers = { ...this.#headers, 'Content-Type': 'application/json' }
    const url = new URL(path, this.#base)
    const answer = await this.#send({ method: 'POST', url, headers, body: JSON.stringify(body) })
    return shape === undefined && answer === '' ? undefined : this.#parse(answer, shape)
  }

  /** Returns the address of a page of the server, such as `#/history`, without credentials. */
  urlOf(path: string): string {
    return String(new URL(path, this.#base))
  }

  /** Names the user in the server's history, for changes whose request has no field for an author. */
  actAs(author: string): void {
    this.#headers = { ...this.#headers, [authorHeader]: encodeURIComponent(author) }
  }

  /** Gives the following requests at most this much time from now on, for data that the command can do without. */
  limitTime(limit: Duration): void {
    this.#deadline = Math.min(this.#deadline, this.#clock.now() + limit)
  }

  /** Gives the following requests the whole time limit again, for a command that sends any number of them. */
  restartTimeout(): void {
    this.#deadline = this.#clock.now() + this.#timeout
  }

  /** Returns the body of the response, which is usually empty. */
  delete(path: string): Promise<string> {
    return this.#send({ method: 'DELETE', url: new URL(path, this.#base), headers: this.#headers })
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#transport[Symbol.asyncDispose]()
  }

  /** The login page of a proxy, or the page of another program, may come with status 200. */
  #parse(body: string, shape: AnyShape | undefined): unknown {
    const unexpected = (what: string): CommandLineError =>
      new CommandLineError(
        `${this.#base}: the response is ${what}: check --alertmanager.url, and the credentials in --http.config.file`,
      )
    let value: unknown
    try {
      value = JSON.parse(body)
    } catch {
      throw unexpected('not JSON')
    }
    if (shape !== undefined && !hasShape(value, shape)) throw unexpected('not from Tocsin or Alertmanager')
    return value
  }

  async #send(request: ApiRequest, attempt = 1): Promise<string> {
    const abort = new AbortController()
    const timer = this.#clock.at(this.#deadline, () => abort.abort())
    try {
      const { status, body } = await this.#transport.send(request, abort.signal)
      if (status >= 200 && status < 300) return body
      if (status === misdirectedStatus && attempt < maxMisdirectedAttempts) return this.#send(request, attempt + 1)
      const isOwnApi = request.url.pathname.includes('/api/tocsin/')
      if (isOwnApi && body.trim() === '404 page not found') throw new NoTocsinError(this.#base)
      const older = isOwnApi && status === 400 ? await this.#describeIfOlder() : ''
      const hint = status === 401 ? ' (put valid credentials into the file of --http.config.file)' : older
      const message = `${this.#base}: ${status} ${errorText(body)}`.trimEnd()
      throw new ApiError(status, message.replace(/\s+/g, (gap) => (gap.includes('\n') ? ' ' : gap)) + hint)
    } catch (error) {
      if (error instanceof ApiError) throw error
      const reason = abort.signal.aborted
        ? `no response within ${this.#timeout / 1000} s (--timeout)`
        : explainConnectionFailure(error, serverSettings(settingNames, 'http:'))
      throw new CommandLineError(`${this.#base}: ${reason}`)
    } finally {
      timer.cancel()
    }
  }

  /** An older server refuses a new field or value as if the user had made a mistake. Empty if it is not older. */
  async #describeIfOlder(): Promise<string> {
    const status = await this.get<WireStatus>('api/v2/status', { key: 'versionInfo' }).catch(() => undefined)
    const { version } = readBuildInfo()
    const theirs = String(status?.versionInfo?.tocsin ?? version)
    if (theirs.localeCompare(version, 'en', { numeric: true }) >= 0) return ''
    return `\nThe server (${theirs}) is older than this command (${version}): upgrade it, or use its own \`tocsin\``
  }
}

/**
 * Connects to the server of --alertmanager.url.
 * @throws a CommandLineError if the URL is invalid, or a ConfigError if the file of --http.config.file is
 */
export async function connect({ flags, io }: Pick<Invocation, 'flags' | 'io'>): Promise<ApiClient> {
  const url = parseUrl(flags['alertmanager.url'])
  const file = flags['http.config.file'] || undefined
  if (file !== undefined && url.username !== '') {
    throw new CommandLineError('use either the user in --alertmanager.url or --http.config.file, not both')
  }
  const { HTTP_PROXY, http_proxy } = io.environment
  const isPlain = url.protocol === 'http:' && file === undefined && !HTTP_PROXY && !http_proxy
  const openConfigured = (): Promise<Transport> => configuredTransport(file, io)
  const transport = isPlain ? new PlainTransport(openConfigured) : await openConfigured()
  return new ApiClient({ url, transport, clock: new SystemClock(), timeout: flags.timeout })
}

/** Loads the HTTP client of the integrations on demand, because it would make the start of every command slower. */
async function configuredTransport(file: string | undefined, io: Invocation['io']): Promise<Transport> {
  const { ConfiguredTransport } = await import('./configured-transport.ts')
  return new ConfiguredTransport(file, io)
}

function hasShape(value: unknown, shape: AnyShape): boolean {
  if (shape === 'list') return Array.isArray(value) && value.every(isJsonObject)
  return isJsonObject(value) && Object.hasOwn(value, shape.key)
}

function parseUrl(text: string): URL {
  const url = URL.canParse(text) ? new URL(text) : undefined
  if (url === undefined || !/^https?:$/.test(url.protocol)) {
    throw new CommandLineError('--alertmanager.url must be a URL such as http://localhost:9093')
  }
  return url
}

function basicAuthorization({ username, password }: URL): Readonly<Record<string, string>> {
  if (username === '') return {}
  const credentials = `${decodeLeniently(username)}:${decodeLeniently(password)}`
  return { Authorization: `Basic ${Buffer.from(credentials).toString('base64')}` }
}

/**
 * Returns the message of an error response: a JSON string, an object with a message, the title of a proxy's page, or
 * plain text.
 */
function errorText(body: string): string {
  try {
    const error = JSON.parse(body) as string | { readonly message?: string } | null
    return (typeof error === 'string' ? error : error?.message) ?? body
  } catch {
    return /^\s*</.test(body) ? (/<title>([^<]*)/i.exec(body)?.[1] ?? '') : body.trim()
  }
}
