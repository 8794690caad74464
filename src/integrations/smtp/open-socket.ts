// Opens connections to mail servers, either with plain TCP or with implicit TLS.

import { connect as connectTcp, isIP, type LookupFunction, type Socket } from 'node:net'
import { type ConnectionOptions, connect as connectTls } from 'node:tls'
import type { Clock } from '../../platform/event-loop/clock.ts'
import type { ConnectionSettings } from '../../platform/network/connection-failure.ts'
import { abortError, timeoutError, watchSteps } from '../../platform/network/connection-step.ts'
import { addressTimeout, connectTimeout } from '../../platform/network/network.ts'
import { portNumber } from './port-number.ts'

/**
 * Adds the name that the server's certificate must contain. This is the `servername` in `options` if there is one,
 * otherwise the host.
 */
export function tlsOptionsFor(host: string, options: ConnectionOptions): ConnectionOptions {
  // SNI does not allow IP addresses. If the host is one, Node verifies the certificate against `host`.
  return { host, ...(isIP(host) === 0 ? { servername: host } : {}), ...options }
}

/** Opens a connection. Rejects if this fails or takes longer than connectTimeout, or if `signal` aborts. */
export function openSocket(options: {
  readonly host: string
  readonly port: string
  /** Undefined for plain TCP. */
  readonly tls: ConnectionOptions | undefined
  readonly clock: Clock
  /** Resolves the host name. The default is Node's dns.lookup. */
  readonly lookup?: LookupFunction | undefined
  readonly settings: ConnectionSettings
  readonly signal: AbortSignal
}): Promise<Socket> {
  const { host, tls, clock, lookup, signal } = options
  const address = {
    host,
    port: portNumber(options.port),
    ...(lookup && { lookup }),
    autoSelectFamilyAttemptTimeout: addressTimeout,
  }
  return new Promise((resolve, reject) => {
    const socket =
      tls === undefined ? connectTcp(address, settle) : connectTls({ ...tlsOptionsFor(host, tls), ...address }, settle)
    const step = watchSteps(socket, options.port, options.settings)
    const timer = clock.at(clock.now() + connectTimeout, () => socket.destroy(timeoutError(step())))
    signal.addEventListener('abort', abort)
    socket.once('error', settle)
    if (signal.aborted) abort()

    function abort(): void {
      socket.destroy(abortError(signal, step()))
    }
    function settle(error?: Error): void {
      timer.cancel()
      signal.removeEventListener('abort', abort)
      socket.off('error', settle)
      if (error === undefined) {
        resolve(socket)
        return
      }
      // Without a listener, a later error of the socket would be an uncaught exception.
      socket.on('error', () => {})
      reject(error)
    }
  })
}
