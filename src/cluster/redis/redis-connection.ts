// Connects to Redis or Valkey. This is the only file that knows the package ioredis, which is loaded when the first connection is opened.
//
// A connection does not reconnect on its own. When a command fails, the caller closes the connection and opens a new one. In this way,
// passwords and certificates are read again, and host names are resolved again.

import { createHash } from 'node:crypto'
import type { ConnectionOptions } from 'node:tls'
import type { Redis, RedisOptions } from 'ioredis'
import type { HostPort } from '../../formats/go/host-port.ts'
import { type Duration, second } from '../../model/time/instant.ts'

export interface RedisAddress {
  /** A single server, the sentinels that know the current primary, or some nodes of a Redis Cluster. */
  readonly kind: 'server' | 'sentinels' | 'nodes'
  readonly hosts: readonly HostPort[]
  /** The name of the primary that the sentinels watch. */
  readonly primaryName: string
  /** The number of the database. A Redis Cluster has only database 0. */
  readonly database: number
}

/** Both are undefined for a server without authentication. A password without a username is that of the user `default`. */
export interface RedisCredentials {
  readonly username?: string | undefined
  readonly password?: string | undefined
}

export interface RedisConnectionOptions {
  readonly address: RedisAddress
  readonly credentials: RedisCredentials
  readonly sentinelCredentials: RedisCredentials
  /** Undefined for a connection without TLS. */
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
  /** Returns the entries after the one with the id `after`. If there are none, waits for the next one for some seconds. */
  readStream(key: string, after: string): Promise<readonly StreamEntry[]>
  close(): void
}

/** How long anything may take, including a login and `streamWait`. The caller has shorter limits for most commands. */
const timeout: Duration = 10 * second

/** How long the server waits for the next entry of a stream. */
const streamWait: Duration = 5 * second

/** The maximum number of entries that are read at once. */
const maxEntries = 1000

/** Rejects with the reason when the server cannot be reached. */
export async function connectToRedis(options: RedisConnectionOptions): Promise<RedisConnection> {
  // Reading from a stream blocks a connection, so there are two of them.
  const opened = await Promise.allSettled([open(options), open(options)])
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
      const hash = createHash('sha1').update(script).digest('hex')
      try {
        return (await commands.value.callBuffer('EVALSHA', hash, ...parameters)) as Reply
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

async function open({ address, credentials, sentinelCredentials, tls }: RedisConnectionOptions): Promise<Client> {
  const { Cluster, Redis } = await import('ioredis')
  const hosts = address.hosts.map(({ host, port }) => ({ host, port: Number(port) }))
  const shared = {
    ...(credentials.username !== undefined && { username: credentials.username }),
    ...(credentials.password !== undefined && { password: credentials.password }),
    ...(tls && { tls }),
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
    // This check would need the right to run INFO. It is not necessary: a server that is still loading its data rejects commands with a clear error.
    enableReadyCheck: false,
  } satisfies RedisOptions
  const client =
    address.kind === 'nodes'
      ? new Cluster(hosts, {
          redisOptions: shared,
          lazyConnect: true,
          clusterRetryStrategy: null,
          enableOfflineQueue: false,
          enableReadyCheck: false,
          slotsRefreshTimeout: timeout,
        })
      : new Redis({
          ...shared,
          ...(address.kind === 'server' && hosts[0]),
          ...(address.kind === 'sentinels' && {
            sentinels: hosts,
            name: address.primaryName,
            sentinelRetryStrategy: () => null,
            ...(sentinelCredentials.username !== undefined && { sentinelUsername: sentinelCredentials.username }),
            ...(sentinelCredentials.password !== undefined && { sentinelPassword: sentinelCredentials.password }),
            ...(tls && { sentinelTLS: tls, enableTLSForSentinelMode: true }),
          }),
        })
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
    throw causeOf(problem ?? error)
  }
  return client
}

/** If no node of a Redis Cluster can be used, the error is always the same. It has the reason in a property. */
function causeOf(error: unknown): unknown {
  return (error as { readonly lastNodeError?: unknown }).lastNodeError ?? error
}
