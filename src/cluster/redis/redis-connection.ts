// Connects to Redis or Valkey. This is the only file that knows the package ioredis, which is loaded when the first
// connection is opened.
//
// A connection does not reconnect on its own. When a command fails, the caller closes the connection and opens a new
// one. In this way, passwords and certificates are read again, and host names are resolved again.

import { hash } from 'node:crypto'
import { isIP } from 'node:net'
import type { ConnectionOptions } from 'node:tls'
import type { Redis, RedisOptions } from 'ioredis'
import type { HostPort } from '../../formats/go/host-port.ts'
import { type Duration, second } from '../../model/time/instant.ts'
import { serverNameOption } from '../../platform/network/server-name-option.ts'
import { SentinelList } from './sentinel-list.ts'

export interface RedisAddress {
  /** A single server, the sentinels that know the current primary, or some nodes of a Redis Cluster. */
  readonly kind: 'server' | 'sentinels' | 'nodes'
  readonly hosts: readonly HostPort[]
  /** The name of the primary that the sentinels watch. */
  readonly primaryName: string
  /** The number of the database. A Redis Cluster has only database 0. */
  readonly database: number
}

/**
 * Both are undefined for a server without authentication. A password without a username is that of the user `default`.
 */
export interface RedisCredentials {
  readonly username?: string | undefined
  readonly password?: string | undefined
}

export interface RedisConnectionOptions {
  readonly credentials: RedisCredentials
  readonly sentinelCredentials: RedisCredentials
  /** Undefined for a connection without TLS. With `servername`, every certificate must have that name. */
  readonly tls: ConnectionOptions | undefined
}

/** What a command returns. Texts are returned as bytes. */
export type Reply = Buffer | number | null | readonly Reply[]

export interface StreamEntry {
  readonly id: string
  /** The names and values of the fields, alternately. */
  readonly fields: readonly string[]
}

/** Its methods reject with the error of the server or of the connection. */
export interface RedisConnection {
  /** Runs a Lua script. It receives the keys as `KEYS`, and the values as `ARGV`. */
  run(script: string, keys: readonly string[], values: readonly (string | number | Uint8Array)[]): Promise<Reply>
  /** Returns the entries after the one with the id `after`. If there are none, waits some seconds for one. */
  readStream(key: string, after: string): Promise<readonly StreamEntry[]>
  close(): void
}

/** How long anything may take, including a login and `streamWait`. The caller has shorter limits for most commands. */
const defaultTimeout: Duration = 10 * second

/** How long the server waits for the next entry of a stream. */
const streamWait: Duration = 5 * second

/** The maximum number of entries that are read at once. */
const maxEntries = 1000

/** How long a node of a Redis Cluster may take to say which nodes there are. Then the next one is asked. */
const nodeTimeout: Duration = 2 * second

/** Returns a function that opens a connection. It rejects with the reason when the server cannot be reached. */
export function redisConnector(address: RedisAddress): (options: RedisConnectionOptions) => Promise<RedisConnection> {
  const sentinels = new SentinelList(address.hosts)
  return (options) => {
    const connect = (server?: HostPort) => connectionOf(() => open({ ...options, address, server }))
    if (address.kind !== 'sentinels') return connect(address.kind === 'server' ? address.hosts[0] : undefined)
    const asking = { credentials: options.sentinelCredentials, tls: options.tls, address }
    return sentinels.connectToPrimary((server, timeout) => askSentinel({ ...asking, server, timeout }), connect)
  }
}

async function askSentinel(options: ClientOptions): Promise<HostPort | undefined> {
  const client = await open({ ...options, address: { ...options.address, database: 0 } })
  try {
    const reply = await client.call('SENTINEL', 'get-master-addr-by-name', options.address.primaryName)
    return Array.isArray(reply) ? { host: reply[0], port: reply[1] } : undefined
  } finally {
    client.disconnect()
  }
}

async function connectionOf(openClient: () => Promise<Client>): Promise<RedisConnection> {
  // Reading from a stream blocks a connection, so there are two of them.
  const opened = await Promise.allSettled([openClient(), openClient()])
  const close = (): void => {
    for (const client of opened) if (client.status === 'fulfilled') client.value.disconnect()
  }
  const [commands, reader] = opened
  if (commands.status === 'rejected' || reader.status === 'rejected') {
    close()
    throw commands.status === 'rejected' ? commands.reason : (reader as PromiseRejectedResult).reason
  }
  return {
    async run(script, keys, values) {
      const parameters = [
        keys.length,
        ...keys,
        ...values.map((value) => (typeof value === 'object' ? Buffer.from(value) : value)),
      ]
      try {
        return (await commands.value.callBuffer('EVALSHA', hash('sha1', script), ...parameters)) as Reply
      } catch (error) {
        if (!`${error}`.includes('NOSCRIPT')) throw error
        return (await commands.value.callBuffer('EVAL', script, ...parameters)) as Reply
      }
    },
    async readStream(key, after) {
      const parameters = ['COUNT', maxEntries, 'BLOCK', streamWait, 'STREAMS', key, after]
      const reply = await reader.value.call('XREAD', ...parameters)
      const [stream] = (reply ?? []) as readonly [string, readonly [string, readonly string[]][]][]
      return (stream?.[1] ?? []).map(([id, fields]) => ({ id, fields }))
    },
    close,
  }
}

/** The methods that both clients of ioredis have. */
type Client = Pick<Redis, 'call' | 'callBuffer' | 'disconnect'>

interface ClientOptions extends Pick<RedisConnectionOptions, 'credentials' | 'tls'> {
  readonly address: RedisAddress
  /** Undefined for a Redis Cluster. */
  readonly server: HostPort | undefined
  readonly timeout?: Duration
}

async function open(options: ClientOptions): Promise<Client> {
  const { address, server, credentials, tls, timeout = defaultTimeout } = options
  const { Cluster, Redis } = await import('ioredis')
  const numbered = ({ host, port }: HostPort) => ({ host, port: Number(port) })
  const shared = {
    ...(credentials.username !== undefined && { username: credentials.username }),
    ...(credentials.password !== undefined && { password: credentials.password }),
    ...(tls && { tls: withServerName(tls, options) }),
    // In version 3 of the protocol, replies have other types.
    protocol: 2 as const,
    commandTimeout: timeout,
    connectTimeout: timeout,
    connectionName: 'tocsin',
    disableClientInfo: true,
    lazyConnect: true,
    // By default, ioredis would reconnect, and commands would wait until it has.
    retryStrategy: null,
    maxRetriesPerRequest: 0,
    enableOfflineQueue: false,
    // This check would need the right to run INFO. It is not necessary: a server that is still loading its data rejects
    // commands with a clear error.
    enableReadyCheck: false,
  } satisfies RedisOptions
  const client =
    server === undefined
      ? new Cluster(address.hosts.map(numbered), {
          redisOptions: shared,
          lazyConnect: true,
          clusterRetryStrategy: null,
          enableOfflineQueue: false,
          enableReadyCheck: false,
          slotsRefreshTimeout: nodeTimeout,
          // By default, ioredis replaces the names by addresses, which no certificate has (its README, "Aws Elasticache
          // Clusters with TLS").
          dnsLookup: (host, callback) => callback(null, host),
        })
      : new Redis({ ...shared, ...numbered(server) })
  let problem: Error | undefined
  // `connect` rejects with a general error. The reason is in an event that comes before.
  for (const event of ['error', 'node error']) {
    client.on(event, (error: Error) => {
      problem ??= error
    })
  }
  try {
    await client.connect()
    // With its option `db`, ioredis would stay in database 0 if the server refuses this command.
    if (address.database !== 0) await client.call('SELECT', address.database)
  } catch (error) {
    client.disconnect()
    const cause = causeOf(problem ?? error)
    // The client of a Redis Cluster does not say why a handshake has failed. That of a single server does.
    if (server === undefined && /is closed/.test(`${cause}`))
      (await open({ ...options, server: address.hosts[0] })).disconnect()
    throw cause
  }
  return client
}

/**
 * Adds the name to send in the handshake: hosted servers often choose their certificate by it, and Node.js sends none
 * by default. Sentinels and the nodes of a Redis Cluster usually refer to others by address, so a certificate for a
 * host of the URL is good for those, too.
 */
function withServerName(tls: ConnectionOptions, { address, server }: ClientOptions): ConnectionOptions {
  if (tls.servername !== undefined) return tls
  const { checkServerIdentity } = process.getBuiltinModule('node:tls')
  return {
    ...tls,
    ...(server !== undefined && serverNameOption(server.host)),
    checkServerIdentity: (host, certificate) =>
      isIP(host) !== 0 && address.hosts.some((named) => checkServerIdentity(named.host, certificate) === undefined)
        ? undefined
        : checkServerIdentity(host, certificate),
  }
}

/** If no node of a Redis Cluster can be used, the error is always the same. It has the reason in a property. */
function causeOf(error: unknown): unknown {
  return (error as { readonly lastNodeError?: unknown }).lastNodeError ?? error
}
