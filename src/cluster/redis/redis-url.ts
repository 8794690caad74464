// The URL of a Redis or Valkey: `SCHEME://USERNAME:PASSWORD@HOST:PORT,HOST:PORT/DATABASE`. All parts except the scheme
// and one host are optional.
//
// - With `redis:`, the host is a single server. With `redis+cluster:`, the hosts are some nodes of a Redis Cluster.
// - With `redis+sentinel:`, the hosts are sentinels. The name of the primary follows the hosts, and the number of the
//   database may follow it.
// - `rediss:`, `rediss+cluster:` and `rediss+sentinel:` use TLS.

import { type HostPort, splitHostPort } from '../../formats/go/host-port.ts'
import type { RedisAddress, RedisCredentials } from './redis-connection.ts'

export interface RedisUrl {
  readonly address: RedisAddress
  readonly credentials: RedisCredentials
  readonly usesTls: boolean
}

const kinds = { '': 'server', '+sentinel': 'sentinels', '+cluster': 'nodes' } as const

const defaultPorts = { server: '6379', sentinels: '26379', nodes: '6379' } as const

/** Throws an Error without the URL in its message, because the URL may contain a password. */
export function parseRedisUrl(text: string): RedisUrl {
  const [, tls, suffix = '', user, hosts = '', path = ''] =
    /^redis(s?)(\+sentinel|\+cluster|):\/\/(?:(.*)@)?([^/?#]*)\/?([^?#]*)$/.exec(text) ?? []
  if (tls === undefined) throw new Error('the URL must look like redis://HOST:PORT')
  const kind = kinds[suffix as keyof typeof kinds]
  const address = {
    kind,
    hosts: hosts.split(',').map((host) => hostIn(host, defaultPorts[kind])),
    ...pathIn(path, kind),
  }
  if (kind === 'server' && address.hosts.length > 1)
    throw new Error('the URL has several hosts: use redis+sentinel: or redis+cluster:')
  return { address, credentials: credentialsIn(user), usesTls: tls === 's' }
}

function hostIn(text: string, defaultPort: string): HostPort {
  const hasPort = /:\d+$/.test(text) && !/^[^[].*:.*:/.test(text)
  const address = splitHostPort(hasPort ? text : `${text}:${defaultPort}`)
  if (address.host === '') throw new Error('the URL has no host')
  if (Number(address.port) > 65_535) throw new Error(`"${address.port}" is not a port`)
  return address
}

function pathIn(path: string, kind: RedisAddress['kind']): Pick<RedisAddress, 'primaryName' | 'database'> {
  const parts = path.split('/')
  const primaryName = kind === 'sentinels' ? decodeURIComponent(parts.shift() ?? '') : ''
  if (kind === 'sentinels' && primaryName === '')
    throw new Error('the URL must end with the name of the primary: redis+sentinel://HOST:PORT/NAME')
  const database = parts.join('/')
  if (!/^\d*$/.test(database)) throw new Error('the path is not the number of a database')
  if (kind === 'nodes' && Number(database) > 0) throw new Error('a Redis Cluster has only database 0')
  return { primaryName, database: Number(database) }
}

function credentialsIn(user: string | undefined): RedisCredentials {
  if (user === undefined) return {}
  const colon = user.indexOf(':')
  const [username, password] = colon < 0 ? [user, ''] : [user.slice(0, colon), user.slice(colon + 1)]
  return {
    ...(username !== '' && { username: decode(username) }),
    ...(password !== '' && { password: decode(password) }),
  }
}

function decode(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    throw new Error(
      'the username or the password has a % that is not followed by two hexadecimal digits: write it as %25',
    )
  }
}
