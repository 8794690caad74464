// An HTTPS server, with or without HTTP/2.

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
import { acceptsClient, asksForCertificate } from './tls.ts'
import type { WebConfigFile } from './web-config-file.ts'

export interface SecureServerOptions {
  readonly routing: RequestListener
  readonly webConfig: WebConfigFile
  /** Called when TLS keeps a client from sending its request. `cause` says what the client does wrong. */
  readonly onHandshakeFailed: (address: string, cause: string) => void
  readonly limits: HttpLimits
  readonly clock: Clock
}

/**
 * Creates an HTTPS server. Changes of the certificate and of the client authentication apply to new connections.
 * Enabling or disabling HTTP/2 requires a restart.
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
    // `acceptsClient` checks client certificates instead, because Node.js supports only two of the six values of
    // client_auth_type.
    rejectUnauthorized: false,
  }
  const secure = current.config.httpServerConfig.http2
    ? createServerWithHttp2(tlsOptions, { routing, limits, clock })
    : createHttpsServer({ ...limits, ...tlsOptions }, routing)
  setServerContext(secure, current.tls ?? {})
  // Loads the web configuration again if it has changed. This listener must run before the server's own, which starts
  // the TLS handshake.
  secure.prependListener('connection', () => {
    const latest = webConfig.load()
    if (latest === current) return
    current = latest
    if (latest.tls === undefined) return
    try {
      setServerContext(secure, latest.tls)
    } catch (error) {
      webConfig.refuse(error)
    }
    // tls.Server reads its property `requestCert` for each connection. Changing the property is undocumented, but there
    // is no other way.
    Object.assign(secure, { requestCert: asksForCertificate(latest.config.tlsServerConfig) })
  })
  secure.prependListener('secureConnection', (socket: TLSSocket) => {
    if (acceptsClient(current.config.tlsServerConfig, socket)) return
    onHandshakeFailed(socket.remoteAddress ?? '', 'the client certificate is missing or not accepted')
    socket.destroy()
  })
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
}

function createServerWithHttp2(
  tlsOptions: object,
  { routing, limits, clock }: Pick<SecureServerOptions, 'routing' | 'limits' | 'clock'>,
): Http2SecureServer {
  const settings = { maxConcurrentStreams: 250, maxHeaderListSize: limits.maxHeaderSize }
  const secure = createHttp2Server({ ...tlsOptions, allowHTTP1: true, settings }, routing as never)
  // Some supported versions of Node.js ignore these limits for HTTP/1.1 connections if they are passed as options. All
  // versions read them from the properties of the server.
  Object.assign(secure, limits)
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
