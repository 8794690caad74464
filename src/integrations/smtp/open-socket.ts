// Opens connections to mail servers, either with plain TCP or with implicit TLS.

import { once } from 'node:events'
import type { Socket } from 'node:net'
import { type ConnectionOptions, connect as connectTls } from 'node:tls'
import { connectTcp, type TcpTarget } from '../../platform/network/connect-tcp.ts'
import { abortError, handshakeStep, timeoutError } from '../../platform/network/connection-step.ts'
import { connectTimeout } from '../../platform/network/network.ts'
import { serverNameOption } from '../../platform/network/server-name-option.ts'
import { portNumber } from './port-number.ts'

/**
 * Adds the name that the server's certificate must contain. This is the `servername` in `options` if there is one,
 * otherwise the host.
 */
export function tlsOptionsFor(host: string, options: ConnectionOptions): ConnectionOptions {
  // SNI does not allow IP addresses. If the host is one, Node verifies the certificate against `host`.
  return { host, ...serverNameOption(host), ...options }
}

interface SocketOptions extends Omit<TcpTarget, 'port'> {
  readonly port: string
  /** Undefined for plain TCP. */
  readonly tls: ConnectionOptions | undefined
  readonly signal: AbortSignal
}

/** Opens a connection. Rejects if this fails, if a step takes longer than connectTimeout, or if `signal` aborts. */
export async function openSocket(options: SocketOptions): Promise<Socket> {
  const { host, port, tls, clock, settings, signal } = options
  const plain = await connectTcp({ ...options, port: portNumber(port) }).socket
  if (tls === undefined) return plain
  const socket = connectTls({ ...tlsOptionsFor(host, tls), socket: plain })
  const step = handshakeStep(port, settings)
  const timer = clock.at(clock.now() + connectTimeout, () => socket.destroy(timeoutError(step)))
  const abort = (): unknown => socket.destroy(abortError(signal, step))
  signal.addEventListener('abort', abort)
  // Without a listener, a later error of the socket would be an uncaught exception.
  socket.on('error', () => {})
  try {
    await once(socket, 'secureConnect')
    return socket
  } finally {
    timer.cancel()
    signal.removeEventListener('abort', abort)
  }
}
