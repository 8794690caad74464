// Opens connections for undici's pools, either directly or through a proxy.

import { request as httpRequest } from 'node:http'
import type { LookupFunction, Socket } from 'node:net'
import buildConnector from 'undici/lib/core/connect.js'
import type { Clock } from '../../event-loop/clock.ts'
import { type ConnectionSettings, ExplainedError, explainConnectionFailure } from '../connection-failure.ts'
import { handshakeStep, type Step, timeoutError, watchSteps } from '../connection-step.ts'
import { addressTimeout, connectTimeout } from '../network.ts'
import { basicAuthorization, encodeHeaders } from './headers.ts'
import { type HttpSettingNames, proxySettings, serverSettings } from './http-settings.ts'
import type { ProxyServer } from './proxy/proxy.ts'
import { openSocksTunnel } from './proxy/socks.ts'
import { correctResponseHeads } from './response-heads.ts'
import { defaultPort } from './target.ts'
import type { TlsConnectOptions } from './tls.ts'
import { watchPings } from './watch-pings.ts'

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

/** The server to which a proxy opens a tunnel. */
interface TunnelTarget {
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
  const { clock, proxy, tls, http2, lookup, names, pending } = options
  const common = {
    ...tls,
    ...(lookup && { lookup }),
    timeout: connectTimeout,
    autoSelectFamilyAttemptTimeout: addressTimeout,
  }
  const toServer = buildConnector({ ...common, allowH2: http2, preferH2: http2 })
  const toProxy = proxy && buildConnector({ ...common, allowH2: false })
  const name = tls.servername === undefined ? {} : { servername: tls.servername }

  return (target, callback) => {
    const address = { hostname: target.hostname, port: target.port || defaultPort(target.protocol) }
    const settings = serverSettings(names, target.protocol)
    const connection: PendingConnection = { ...address, step: () => handshakeStep(address.port, settings) }
    const done: buildConnector.Callback = (...result) => {
      pending.delete(connection)
      const [error, socket] = result
      if (error !== null) return callback(explained(error, { settings, connection }), null)
      if (isHttp2(socket)) watchPings(socket, clock)
      else correctResponseHeads(socket)
      callback(null, socket)
    }
    pending.add(connection)
    if (proxy === undefined || toProxy === undefined) {
      connection.step = watchSteps(openedBy(toServer, { ...target, ...name }, done), address.port, settings)
      return
    }
    const isTunnel = proxy.kind === 'socks5' || target.protocol === 'https:'
    connectToProxy(toProxy, { ...options, proxy, name, connection, target: isTunnel ? address : undefined })
      .then((socket) => {
        connection.step = () => handshakeStep(address.port, settings)
        if (target.protocol === 'https:') toServer({ ...target, ...name, httpSocket: socket }, done)
        else done(null, socket)
      })
      .catch((error: Error) => done(error, null))
  }
}

/** Calls a connector of undici, and returns the socket, which its types do not declare. */
function openedBy(connect: buildConnector.connector, ...parameters: Parameters<buildConnector.connector>): Socket {
  return connect(...parameters) as unknown as Socket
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
  readonly name: { readonly servername?: string }
  readonly connection: PendingConnection
  /** Undefined for unencrypted requests, which an HTTP proxy forwards itself. */
  readonly target: TunnelTarget | undefined
}

/** Connects to the proxy, and opens a tunnel if there is a target. */
async function connectToProxy(connect: buildConnector.connector, options: ProxyOptions): Promise<Socket> {
  const { proxy, name, connection, target } = options
  const { hostname, port, kind } = proxy
  const settings = proxySettings(options.names, proxy)
  const protocol = kind === 'https' ? 'https:' : 'http:'
  try {
    const socket = await new Promise<Socket>((resolve, reject) => {
      const opening = openedBy(connect, { hostname, host: hostname, port, protocol, ...name }, (error, opened) =>
        error === null ? resolve(opened) : reject(error),
      )
      connection.step = watchSteps(opening, port, settings)
    })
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
async function openTunnel(socket: Socket, target: TunnelTarget, options: ProxyOptions): Promise<void> {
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
  { hostname, port }: TunnelTarget,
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
