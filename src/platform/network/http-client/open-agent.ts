// Opens undici's agents. Import this file only dynamically, because it loads undici.

import type { LookupFunction } from 'node:net'
import { Agent } from 'undici'
import type { Clock } from '../../event-loop/clock.ts'
import type { TlsConfig } from '../../schema/http-client/tls.ts'
import { createConnector, type PendingConnection } from './connector.ts'
import type { HttpSettingNames } from './http-settings.ts'
import type { ProxyServer } from './proxy/proxy.ts'
import { type TlsMaterial, tlsConnectOptions } from './tls.ts'

/**
 * How often an HTTP/2 connection is pinged, in milliseconds. undici closes the connection if a ping is still unanswered
 * when the next is due. So a receiver may block this long without getting a duplicate, and a dead connection is
 * replaced within twice this time.
 */
const pingInterval = 30_000

/**
 * How long an idle connection stays open, in milliseconds. With a Keep-Alive header, the server can extend this to at
 * most five minutes.
 */
const idleTimeout = 60_000

/** The maximum size of the response headers, in bytes. */
const maxResponseHeaders = 1024 * 1024

/** How long a response body may pause, in milliseconds. After that, the part that has arrived is used. */
const bodyTimeout = 10_000

/**
 * Opens an agent for all origins behind one proxy, or for direct connections. Throws if a certificate or key is
 * invalid.
 */
export function openAgent(options: {
  readonly clock: Clock
  readonly tls: TlsConfig | undefined
  readonly material: TlsMaterial
  readonly http2: boolean
  readonly lookup: LookupFunction | undefined
  readonly proxy: ProxyServer | undefined
  /** Headers for CONNECT, as a flat list of names and values. */
  readonly proxyConnectHeader: readonly string[]
  readonly names: HttpSettingNames
  /** Receives the connections while they are opened. */
  readonly pending: Set<PendingConnection>
}): Agent {
  const { clock, tls, material, http2, lookup, proxy, proxyConnectHeader, names, pending } = options
  return new Agent({
    connect: createConnector({
      clock,
      tls: tlsConnectOptions(tls, material),
      http2,
      lookup,
      proxy,
      proxyConnectHeader,
      names,
      pending,
    }),
    allowH2: http2,
    h2Options: { pingInterval },
    pipelining: 1,
    keepAliveTimeout: idleTimeout,
    keepAliveMaxTimeout: 5 * idleTimeout,
    // 0 disables undici's limit, because the attempt's signal already limits the time until a response.
    headersTimeout: 0,
    bodyTimeout,
    maxHeaderSize: maxResponseHeaders,
  })
}
