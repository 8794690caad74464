// An HTTP(S) server on loopback that records requests. Each test decides how it responds.

import {
  createServer,
  type IncomingHttpHeaders,
  type IncomingMessage,
  type RequestListener,
  type ServerResponse,
} from 'node:http'
import { createSecureServer } from 'node:http2'
import { createServer as createHttpsServer } from 'node:https'
import type { AddressInfo, Server, Socket } from 'node:net'

export interface RecordedRequest {
  readonly method: string
  /** The target in the request line: a path, or a whole URL for a proxy. */
  readonly url: string
  readonly headers: IncomingHttpHeaders
  /** A flat list of names and values, as received. */
  readonly rawHeaders: readonly string[]
  readonly body: string
  readonly httpVersion: string
}

export type Responder = (request: RecordedRequest, response: ServerResponse) => void

export interface RecordingServer {
  readonly port: number
  /** http://127.0.0.1:port or https://… */
  readonly url: string
  readonly requests: readonly RecordedRequest[]
  /** The number of connections so far. */
  readonly connections: number
  /** The number of open connections. */
  readonly open: number
  close(): Promise<void>
}

/**
 * Listens on 127.0.0.1, or on another address of loopback.
 * @param respond sends an empty 200 unless given.
 * @param options.tls for https. `http2` also offers HTTP/2.
 */
export async function recordingServer(
  respond: Responder = (_, response) => response.end(),
  options: { readonly tls?: object; readonly http2?: boolean; readonly host?: string; readonly port?: number } = {},
): Promise<RecordingServer> {
  const { host = '127.0.0.1' } = options
  const requests: RecordedRequest[] = []
  const sockets = new Set<Socket>()
  let connections = 0
  const listener = (request: IncomingMessage, response: ServerResponse): void => {
    const chunks: Buffer[] = []
    request.on('data', (chunk: Buffer) => chunks.push(chunk))
    request.on('end', () => {
      const seen: RecordedRequest = {
        method: request.method ?? '',
        url: request.url ?? '',
        headers: request.headers,
        rawHeaders: request.rawHeaders,
        body: Buffer.concat(chunks).toString('utf8'),
        httpVersion: request.httpVersion,
      }
      requests.push(seen)
      respond(seen, response)
    })
  }
  const server = createListener(listener, options)
  server.on('connection', (socket: Socket) => {
    connections++
    sockets.add(socket)
    socket.on('close', () => sockets.delete(socket)).on('error', () => {})
  })
  await new Promise<void>((resolve) => server.listen(options.port ?? 0, host, resolve))
  const { port } = server.address() as AddressInfo
  return {
    port,
    url: `${options.tls === undefined ? 'http' : 'https'}://${host}:${port}`,
    requests,
    get connections() {
      return connections
    },
    get open() {
      return sockets.size
    },
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve())
        for (const socket of sockets) socket.destroy()
      }),
  }
}

function createListener(
  listener: RequestListener,
  options: { readonly tls?: object; readonly http2?: boolean },
): Server {
  if (options.tls === undefined) return createServer(listener)
  if (options.http2 !== true) return createHttpsServer(options.tls, listener)
  // The compatibility API of node:http2 has the same objects as node:http for both versions.
  return createSecureServer({ ...options.tls, allowHTTP1: true }, listener as unknown as Http2Listener)
}

type Http2Listener = NonNullable<Parameters<typeof createSecureServer>[1]>
