// Opens the ports that the server listens on. They use TLS when the web configuration enables it, and plain HTTP
// otherwise.

import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { lookup } from 'node:dns/promises'
import { once } from 'node:events'
import { createServer as createHttpServer, type Server as HttpServer } from 'node:http'
import type { Http2SecureServer, ServerHttp2Session } from 'node:http2'
import type { AddressInfo, Socket } from 'node:net'
import { type Duration, second } from '../model/time/instant.ts'
import type { Clock } from '../platform/event-loop/clock.ts'
import { runInNextIteration } from '../platform/event-loop/next-iteration.ts'
import { type HttpLimits, httpLimits } from './http-limits.ts'
import { retryWithEscapedUrl } from './raw-url.ts'
import { plainText } from './response/text-response.ts'
import type { ApiServer } from './server.ts'
import type { SecureServerOptions } from './web/secure-server.ts'
import type { WebConfigFile } from './web/web-config-file.ts'

/**
 * A TCP port, or a socket that the parent process has opened. When `host` is undefined, the server listens on all
 * addresses.
 */
export type ListenTarget =
  | { readonly kind: 'tcp'; readonly host: string | undefined; readonly port: number; readonly text: string }
  | { readonly kind: 'descriptor'; readonly descriptor: number; readonly text: string }

export interface ListenOptions {
  readonly targets: readonly ListenTarget[]
  /** Undefined when there is no web configuration file. The server then uses plain HTTP. */
  readonly webConfig: WebConfigFile | undefined
  readonly clock: Clock
  /** Called when TLS keeps a client from sending its request. */
  readonly onHandshakeFailed?: HandshakeListener
  /** Replaces some of the default limits. */
  readonly limits?: Partial<HttpLimits>
}

/** @param cause says what the client does wrong */
type HandshakeListener = SecureServerOptions['onHandshakeFailed']

/** The ports that `listen` has opened. */
export interface Listeners {
  /** The address of each target, in the order of the targets. `text` is for example `127.0.0.1:9093` or `[::]:9093`. */
  readonly addresses: readonly { readonly text: string; readonly port: number; readonly tls: boolean }[]
  /**
   * Stops accepting connections, and waits up to `closeTimeout` for running requests. Then it closes the remaining
   * connections.
   */
  close(): Promise<void>
}

/** How long running requests may still take after the server has begun to stop. */
const closeTimeout: Duration = 5 * second

/** The diagnostics channel on which Node.js announces that it has written a whole HTTP/1.1 response. */
const responseFinished = 'http.server.response.finish'

/**
 * Opens all targets, or none if one of them fails.
 * @throws an Error that names the address that cannot be opened
 */
export async function listen(server: ApiServer, options: ListenOptions): Promise<Listeners> {
  await server.ready()
  const opened: Listener[] = []
  try {
    for (const target of withIpv6(options)) opened.push(await openListener(server, target, options))
  } catch (error) {
    await Promise.all(opened.map((listener) => listener.close(0)))
    throw error
  }
  return {
    addresses: opened.map(({ address, tls }) => ({ ...address, tls })),
    close: async () => {
      await Promise.all(opened.map((listener) => listener.close(closeTimeout)))
    },
  }
}

/**
 * Lets `0.0.0.0` include IPv6, as Go does, with two exceptions. Next to another address such as `[::1]`, the port would
 * be in use. And a proxy that is trusted only as 127.0.0.1 would reach `localhost` from ::1, and be rejected.
 */
function withIpv6({ targets, webConfig }: ListenOptions): readonly ListenTarget[] {
  const proxies = webConfig?.load().config.tocsin?.trustedProxy?.addresses
  const trustsOnlyIpv4 = proxies?.length && proxies.every((address) => /^(?:::ffff:)?\d+\./i.test(address))
  if (targets.length > 1 || trustsOnlyIpv4) return targets
  return targets.map((each) => (each.kind === 'tcp' && each.host === '0.0.0.0' ? { ...each, host: undefined } : each))
}

async function openListener(server: ApiServer, target: ListenTarget, options: ListenOptions): Promise<Listener> {
  const { webConfig, onHandshakeFailed = () => {}, clock } = options
  const { routing } = server
  const limits = { ...httpLimits, ...options.limits }
  const tls = webConfig?.load().tls !== undefined
  const http = tls
    ? await secureServer({ routing, webConfig, onHandshakeFailed, limits, clock })
    : createHttpServer(limits, routing)
  const listener = new Listener({
    http,
    retries: createHttpServer({ maxHeaderSize: limits.maxHeaderSize }, routing),
    clock,
    tls,
  })
  await listener.open(target)
  return listener
}

/**
 * Imports the HTTPS server only when TLS is configured, because loading HTTP/2 takes as long as loading the rest of the
 * HTTP code.
 */
async function secureServer(options: SecureServerOptions): Promise<HttpServer | Http2SecureServer> {
  const { createSecureServer } = await import('./web/secure-server.ts')
  return createSecureServer(options)
}

interface ListenerOptions {
  readonly http: HttpServer | Http2SecureServer
  /**
   * Handles the requests that `http` has rejected because of raw UTF-8 bytes in their URLs. The bytes are escaped
   * first.
   */
  readonly retries: HttpServer
  readonly clock: Clock
  readonly tls: boolean
}

class Listener {
  readonly tls: boolean
  readonly #http: HttpServer | Http2SecureServer
  readonly #clock: Clock
  readonly #sockets = new Set<Socket>()
  readonly #sessions = new Set<ServerHttp2Session>()

  constructor({ http, retries, clock, tls }: ListenerOptions) {
    this.tls = tls
    this.#http = http
    this.#clock = clock
    http.on('connection', (socket: Socket) => {
      this.#sockets.add(socket)
      socket.once('close', () => this.#sockets.delete(socket))
    })
    http.on('session', (session: ServerHttp2Session) => {
      this.#sessions.add(session)
      session.once('close', () => this.#sessions.delete(session))
    })
    retries.on('clientError', refuseMalformed)
    http.on('clientError', (error: ParserError, socket: Socket) => {
      const isRetried = error.code === 'HPE_INVALID_URL' && error.rawPacket !== undefined
      if (!isRetried || !retryWithEscapedUrl(retries, socket, error.rawPacket)) refuseMalformed(error, socket)
    })
  }

  get address(): { readonly text: string; readonly port: number } {
    const { address, family, port } = this.#http.address() as AddressInfo // `address()` returns a string only for Unix sockets
    return { text: family === 'IPv6' ? `[${address}]:${port}` : `${address}:${port}`, port }
  }

  async open(target: ListenTarget): Promise<void> {
    try {
      const listening = once(this.#http, 'listening')
      if (target.kind === 'descriptor') this.#http.listen({ fd: target.descriptor })
      else
        this.#http.listen({
          port: target.port,
          ...(target.host === undefined ? {} : { host: await addressOf(target.host) }),
        })
      await listening
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException
      const flag = target.kind === 'tcp' ? '--web.listen-address' : '--web.systemd-socket'
      const advice =
        code === 'EADDRINUSE'
          ? `stop the program that uses this port, or choose another port with ${flag}`
          : `check ${flag}`
      throw new Error(`cannot listen on ${target.text}: ${message}: ${advice}`)
    }
  }

  /** @param timeout how long running requests may still take before their connections are closed */
  async close(timeout: Duration): Promise<void> {
    const closed = once(this.#http, 'close')
    this.#http.close()
    // `close` has closed the connections that are idle now. The others become idle when their responses end.
    const closeIdle = (): void =>
      runInNextIteration(() => {
        if ('closeIdleConnections' in this.#http) this.#http.closeIdleConnections()
      })
    subscribe(responseFinished, closeIdle)
    // Node.js does not call a connection idle before its first request. Browsers open such connections in advance.
    for (const socket of this.#sockets) if (socket.bytesRead === 0) socket.destroy()
    for (const session of this.#sessions) session.close()
    const timer = this.#clock.at(this.#clock.now() + timeout, () => {
      for (const socket of this.#sockets) socket.destroy()
    })
    await closed
    unsubscribe(responseFinished, closeIdle)
    timer.cancel()
  }
}

/** Resolves a host name to its first address. Like Go, it prefers IPv4. */
async function addressOf(host: string): Promise<string> {
  const { address } = await lookup(host, { order: 'ipv4first' })
  return address
}

/** An error of Node.js' HTTP parser, or of the connection. */
interface ParserError extends NodeJS.ErrnoException {
  readonly rawPacket?: Buffer
}

/**
 * Responds to a malformed HTTP request in the same way as Go's server. Closes the connection after any other error,
 * such as a failed TLS handshake.
 */
function refuseMalformed(error: NodeJS.ErrnoException, socket: Socket): void {
  const status = statusOf(error.code)
  if (status === undefined || !socket.writable) socket.destroy()
  else socket.end(`HTTP/1.1 ${status}\r\nContent-Type: ${plainText}\r\nConnection: close\r\n\r\n${status}`)
}

function statusOf(code: string | undefined): string | undefined {
  if (code === 'HPE_HEADER_OVERFLOW') return '431 Request Header Fields Too Large'
  if (code === 'ERR_HTTP_REQUEST_TIMEOUT') return '408 Request Timeout'
  return code?.startsWith('HPE_') ? '400 Bad Request' : undefined
}
