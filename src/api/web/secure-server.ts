// An HTTPS server, with or without HTTP/2.

import type { EventEmitter } from 'node:events'
import type { Server as HttpServer, RequestListener } from 'node:http'
import {
  createSecureServer as createHttp2Server,
  type Http2SecureServer,
  constants as http2Constants,
  type ServerHttp2Session,
  type ServerHttp2Stream,
} from 'node:http2'
import { createServer as createHttpsServer } from 'node:https'
import type { Socket } from 'node:net'
import type { TLSSocket } from 'node:tls'
import type { Clock } from '../../platform/event-loop/clock.ts'
import { setServerContext } from '../../platform/network/set-server-context.ts'
import type { HttpLimits } from '../http-limits.ts'
import { asksForCertificate, checkClient, hasLostAuthority } from './tls.ts'
import type { WebConfigFile, WebSettings } from './web-config-file.ts'

export interface SecureServerOptions {
  readonly routing: RequestListener
  readonly webConfig: WebConfigFile
  /** Called when TLS keeps a client from sending its request. `cause` says what the client does wrong. */
  readonly onHandshakeFailed: (address: string, cause: string) => void
  readonly limits: HttpLimits
  readonly clock: Clock
}

/**
 * Creates an HTTPS server. A new certificate applies to new connections. A change of the client authentication also
 * closes the connections that no longer satisfy it. Enabling or disabling HTTP/2 requires a restart.
 */
export function createSecureServer({
  routing,
  webConfig,
  onHandshakeFailed,
  limits,
  clock,
}: SecureServerOptions): HttpServer | Http2SecureServer {
  let current = webConfig.load()
  const tlsOptions = {
    handshakeTimeout: limits.headersTimeout,
    requestCert: asksForCertificate(current.config.tlsServerConfig),
    // `checkClient` checks client certificates instead, because Node.js supports only two of the six values of
    // client_auth_type.
    rejectUnauthorized: false,
  }
  const secure = current.config.httpServerConfig.http2
    ? createServerWithHttp2(tlsOptions, { routing, limits, clock })
    : createHttpsServer({ ...limits, ...tlsOptions }, routing)
  setServerContext(secure, current.tls ?? {})
  const sockets = new Set<TLSSocket>()
  const sessions = new Set<ServerHttp2Session>()
  secure.once('close', webConfig.watch(apply))
  // Loads the web configuration again if it has changed. This listener must run before the server's own, which starts
  // the TLS handshake.
  secure.prependListener('connection', () => webConfig.load())
  secure.prependListener('secureConnection', (socket: TLSSocket) => {
    if (checkClient(current.config.tlsServerConfig, socket) !== 'refused') {
      if (socket.alpnProtocol !== 'h2') keepWhileOpen(sockets, socket)
      return
    }
    onHandshakeFailed(socket.remoteAddress ?? '', 'the client certificate is missing or not accepted')
    socket.destroy()
  })
  secure.on('session', (session: ServerHttp2Session) => keepWhileOpen(sessions, session))
  secure.prependListener(
    'tlsClientError',
    ({ code = '' }: NodeJS.ErrnoException, { remoteAddress = '' }: TLSSocket) => {
      if (code === 'ERR_SSL_HTTP_REQUEST')
        onHandshakeFailed(remoteAddress, 'the client uses HTTP: set its scheme to https')
      if (/_ALERT_.*(?:CERTIFICATE|UNKNOWN_CA)/.test(code))
        onHandshakeFailed(remoteAddress, 'the client does not trust the certificate of this server')
    },
  )
  secure.prependListener('tlsClientError', refusePlainHttp)
  return secure

  function apply(latest: WebSettings): void {
    // The port keeps TLS until a restart, and with it the rules for client certificates.
    if (latest.tls === undefined) return
    const isTrustReduced = hasLostAuthority(current.tls ?? {}, latest.tls)
    const config = latest.config.tlsServerConfig
    current = latest
    try {
      setServerContext(secure, latest.tls)
    } catch (error) {
      webConfig.refuse(error)
    }
    // tls.Server reads its property `requestCert` for each connection. Changing the property is undocumented, but there
    // is no other way.
    Object.assign(secure, { requestCert: asksForCertificate(config) })
    // Prometheus keeps a connection for days. Only a new handshake can show whether its authority is still trusted.
    const isOutdated = (socket: TLSSocket): boolean =>
      (isTrustReduced && socket.authorized) || checkClient(config, socket) === 'refused'
    for (const socket of sockets) if (isOutdated(socket)) socket.destroy()
    // The session is destroyed and not its socket, because only that ends the running requests at once.
    for (const session of sessions) if (!session.destroyed && isOutdated(session.socket as TLSSocket)) session.destroy()
  }
}

function keepWhileOpen<T extends EventEmitter>(open: Set<T>, connection: T): void {
  open.add(connection)
  connection.once('close', () => open.delete(connection))
}

function createServerWithHttp2(
  tlsOptions: object,
  { routing, limits, clock }: Pick<SecureServerOptions, 'routing' | 'limits' | 'clock'>,
): Http2SecureServer {
  const settings = { maxConcurrentStreams: 250, maxHeaderListSize: limits.maxHeaderSize }
  const secure = createHttp2Server(
    { ...tlsOptions, allowHTTP1: true, settings, http1Options: limits },
    routing as never,
  )
  secure.on('session', (session: ServerHttp2Session) => {
    session.socket.setTimeout(limits.keepAliveTimeout, () => session.close())
    session.on('stream', (stream: ServerHttp2Stream) => limitRequestTime(stream))
  })
  return secure

  /** Closes a stream whose request does not end in time. For HTTP/1.1, Node.js does this itself. */
  function limitRequestTime(stream: ServerHttp2Stream): void {
    if (stream.endAfterHeaders) return
    const timer = clock.at(clock.now() + limits.requestTimeout, () => stream.close(http2Constants.NGHTTP2_CANCEL))
    stream.once('end', () => timer.cancel())
    stream.once('close', () => timer.cancel())
  }
}

/**
 * Responds to a client that sends plain HTTP to the TLS port, like Go's server. The response goes to the TCP connection
 * below the TLS socket, which Node.js provides only in an undocumented property.
 */
function refusePlainHttp(error: NodeJS.ErrnoException, socket: TLSSocket): void {
  if (error.code !== 'ERR_SSL_HTTP_REQUEST') return
  const connection = (socket as { readonly _parent?: Socket })._parent
  connection?.end('HTTP/1.0 400 Bad Request\r\n\r\nClient sent an HTTP request to an HTTPS server.\n')
}
