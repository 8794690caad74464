// Opens connections for undici's pools, either directly or through a proxy.

import { request as httpRequest } from 'node:http'
import type { LookupFunction, Socket } from 'node:net'
import { buildConnector } from 'undici'
import type { Clock } from '../../event-loop/clock.ts'
import { connectTcp } from '../connect-tcp.ts'
import { type ConnectionSettings, ExplainedError, explainConnectionFailure } from '../connection-failure.ts'
import { handshakeStep, type Step, timeoutError } from '../connection-step.ts'
import { connectTimeout } from '../network.ts'
import { serverNameOption } from '../server-name-option.ts'
import { basicAuthorization, encodeHeaders } from './headers.ts'
import { type HttpSettingNames, proxySettings, serverSettings } from './http-settings.ts'
import type { ProxyServer } from './proxy/proxy.ts'
import { openSocksTunnel } from './proxy/socks.ts'
import { correctResponseHeads } from './response-heads.ts'
import { defaultPort } from './target.ts'
import type { TlsConnectOptions } from './tls.ts'

/**
 * After this time without traffic, in milliseconds, the kernel checks that the other side is still there. It is
 * undici's default.
 */
const keepAliveDelay = 60_000

/** The options that all connections of one agent share. */
interface ConnectorOptions {
  readonly clock: Clock
  readonly tls: TlsConnectOptions
  readonly http2: boolean
  readonly lookup: LookupFunction | undefined
  readonly proxy: ProxyServer | undefined
  /** Headers for CONNECT, as a flat list of names and values. */
  readonly proxyConnectHeader: readonly string[]
  readonly names: HttpSettingNames
  /** The connector keeps here the connections that it is opening. */
  readonly pending: Set<PendingConnection>
}

/** A server or a proxy. */
interface Address {
  readonly hostname: string
  readonly port: string
}

/** A connection that is being opened. */
export interface PendingConnection {
  readonly hostname: string
  readonly port: string
  step: () => Step
}

/** Creates the function with which undici opens connections. It fails with explained errors. */
export function createConnector(options: ConnectorOptions): buildConnector.connector {
  const { proxy, tls, http2, names, pending } = options
  const withServer = encryptWith({ ...tls, allowH2: http2, preferH2: http2 })
  const withProxy = encryptWith({ ...tls, allowH2: false })

  async function open(target: buildConnector.Options, connection: PendingConnection): Promise<Socket> {
    const { hostname, port } = connection
    const settings = serverSettings(names, target.protocol)
    const isEncrypted = target.protocol === 'https:'
    const tunnel = isEncrypted || proxy?.kind === 'socks5' ? { hostname, port } : undefined
    const socket = await (proxy === undefined
      ? connectTo({ hostname, port }, { ...options, settings, connection })
      : connectToProxy(withProxy, { ...options, proxy, connection, target: tunnel }))
    connection.step = () => handshakeStep(port, settings)
    return isEncrypted ? withServer(socket, target) : socket
  }

  return (target, callback) => {
    const port = target.port || defaultPort(target.protocol)
    const settings = serverSettings(names, target.protocol)
    const connection: PendingConnection = { hostname: target.hostname, port, step: () => handshakeStep(port, settings) }
    pending.add(connection)
    open(target, connection).then(
      (socket) => {
        pending.delete(connection)
        if (!isHttp2(socket)) correctResponseHeads(socket)
        callback(null, socket)
      },
      (error: Error) => {
        pending.delete(connection)
        callback(explained(error, { settings, connection }), null)
      },
    )
  }
}

/** Opens a TCP connection. */
async function connectTo(
  { hostname, port }: Address,
  options: ConnectorOptions & { readonly settings: ConnectionSettings; readonly connection: PendingConnection },
): Promise<Socket> {
  const { clock, lookup, settings, connection } = options
  const { socket, step } = connectTcp({ host: hostname, port: Number(port), clock, lookup, settings })
  connection.step = step
  return (await socket).setKeepAlive(true, keepAliveDelay)
}

/** Performs the TLS handshake on an open connection. */
type Encrypt = (socket: Socket, server: buildConnector.Options) => Promise<Socket>

/** undici's connector negotiates HTTP/2, and resumes TLS sessions. */
function encryptWith(options: TlsConnectOptions & buildConnector.BuildOptions): Encrypt {
  const connect = buildConnector({ ...options, timeout: connectTimeout })
  return (httpSocket, server) =>
    new Promise((resolve, reject) => {
      const name = serverNameOption(options.servername || server.servername || server.hostname)
      connect({ ...server, ...name, httpSocket }, (error, socket) => (error === null ? resolve(socket) : reject(error)))
    })
}

function explained(
  error: NodeJS.ErrnoException,
  { settings, connection }: { readonly settings: ConnectionSettings; readonly connection: PendingConnection },
): Error {
  if (error.code === 'UND_ERR_CONNECT_TIMEOUT') return timeoutError(connection.step())
  return new ExplainedError(explainConnectionFailure(error, settings))
}

function isHttp2(socket: Socket): boolean {
  return 'alpnProtocol' in socket && socket.alpnProtocol === 'h2'
}

interface ProxyOptions extends ConnectorOptions {
  readonly proxy: ProxyServer
  readonly connection: PendingConnection
  /** Undefined for unencrypted requests, which an HTTP proxy forwards itself. */
  readonly target: Address | undefined
}

/** Connects to the proxy, and opens a tunnel if there is a target. */
async function connectToProxy(encrypt: Encrypt, options: ProxyOptions): Promise<Socket> {
  const { proxy, connection, target } = options
  const { hostname, port, kind } = proxy
  const settings = proxySettings(options.names, proxy)
  try {
    const plain = await connectTo(proxy, { ...options, settings })
    connection.step = () => handshakeStep(port, settings)
    const socket =
      kind === 'https' ? await encrypt(plain, { hostname, host: hostname, port, protocol: 'https:' }) : plain
    if (target !== undefined) await openTunnel(socket, target, options)
    return socket
  } catch (error) {
    const { message } = explained(error as Error, { settings, connection })
    throw new ExplainedError(message.startsWith('socks connect: ') ? message : `proxyconnect: ${message}`)
  }
}

/**
 * Opens a tunnel to the target through `socket`, which is connected to the proxy. Destroys the socket if the proxy
 * refuses or does not answer in time.
 */
async function openTunnel(socket: Socket, target: Address, options: ProxyOptions): Promise<void> {
  const { proxy, connection, names } = options
  const { address } = proxySettings(names, proxy)
  const mend = `check the scheme, the port and the login in ${address}, and that the proxy allows and reaches port ${target.port} of the server`
  connection.step = () => ({ awaited: 'the proxy to open a tunnel', mend })
  const onTimeout = (): unknown => socket.destroy(timeoutError(connection.step()))
  socket.setTimeout(connectTimeout, onTimeout)
  try {
    await (proxy.kind === 'socks5' ? openSocksTunnel(socket, proxy, target) : openHttpTunnel(socket, target, options))
  } catch (error) {
    socket.destroy()
    const { code, message } = error as NodeJS.ErrnoException
    if (code?.startsWith('HPE_')) throw new ExplainedError(`the port does not speak HTTP; ${mend}`)
    throw code !== undefined || error instanceof ExplainedError ? error : new ExplainedError(`${message}; ${mend}`)
  } finally {
    socket.setTimeout(0).off('timeout', onTimeout)
  }
}

/**
 * Sends CONNECT to the proxy. If the proxy refuses, the error does not contain the response body, because that may be a
 * whole HTML page.
 */
function openHttpTunnel(
  socket: Socket,
  { hostname, port }: Address,
  { proxy, proxyConnectHeader }: ConnectorOptions,
): Promise<void> {
  const authority = `${hostname.includes(':') && !hostname.startsWith('[') ? `[${hostname}]` : hostname}:${port}`
  const login = proxy?.user === undefined ? [] : ['Proxy-Authorization', basicAuthorization(proxy.user)]
  return new Promise((resolve, reject) => {
    const request = httpRequest({
      method: 'CONNECT',
      path: authority,
      headers: ['Host', authority, ...encodeHeaders(proxyConnectHeader), ...login],
      createConnection: () => socket,
    })
    request.once('connect', ({ statusCode, statusMessage }) => {
      if (statusCode === 200) resolve()
      else reject(new Error(`${statusCode} ${statusMessage}`))
    })
    request.once('response', () => reject(new Error('the proxy does not understand CONNECT')))
    request.once('error', reject)
    request.end()
  })
}
