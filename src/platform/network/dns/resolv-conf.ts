// Parses /etc/resolv.conf, which defines the DNS servers, the domains to append to short names, and the timeouts.

import { isIP } from 'node:net'
import type { Duration } from '../../../model/time/instant.ts'

/** The settings of resolv.conf(5) that Tocsin uses. */
export interface ResolverSettings {
  /** The addresses of the DNS servers, in the format of `dns.setServers`. */
  readonly servers: readonly string[]
  /** Domains to append to short names. */
  readonly search: readonly string[]
  /** A name with at least this number of dots is queried unchanged first, and then with the domains in `search`. */
  readonly ndots: number
  /** How long to wait for the answer of one server to one query. */
  readonly timeout: Duration
  /** The maximum number of times that each server is queried for a name. */
  readonly attempts: number
}

const maxNdots = 15
const maxTimeoutSeconds = 30
const maxAttempts = 5

/** Parses the text of resolv.conf. Missing or invalid settings get the defaults of resolv.conf(5). */
export function parseResolvConf(text: string): ResolverSettings {
  const servers: string[] = []
  let search: readonly string[] = []
  const options = new Map<string, number>()
  for (const line of text.split('\n')) {
    const [keyword, ...values] = line
      .replace(/[#;].*/, '')
      .trim()
      .split(/\s+/)
    if (keyword === 'nameserver') servers.push(...values.slice(0, 1).flatMap(serverAddress))
    if (keyword === 'search' || keyword === 'domain') search = values.map((domain) => domain.replace(/\.$/, ''))
    if (keyword !== 'options') continue
    for (const option of values) {
      const [name = '', value] = option.split(':')
      if (value !== undefined && /^\d+$/.test(value)) options.set(name, Number(value))
    }
  }
  return {
    servers,
    search: search.filter((domain) => domain !== ''),
    ndots: Math.min(options.get('ndots') ?? 1, maxNdots),
    timeout: Math.min(Math.max(options.get('timeout') ?? 5, 1), maxTimeoutSeconds) * 1000,
    attempts: Math.min(Math.max(options.get('attempts') ?? 2, 1), maxAttempts),
  }
}

/**
 * Returns the names to query for a host, in order. A host name with a final dot is absolute, so no domain is appended
 * to it.
 */
export function namesToQuery(host: string, { search, ndots }: ResolverSettings): readonly string[] {
  if (host.endsWith('.')) return [host.slice(0, -1)]
  const withDomains = search.map((domain) => `${host}.${domain}`)
  const dots = host.split('.').length - 1
  return dots >= ndots ? [host, ...withDomains] : [...withDomains, host]
}

/**
 * Returns a list with the server's address in the format of `dns.setServers`, or an empty list if the address cannot be
 * used. Addresses with a zone (`fe80::1%eth0`) cannot be used, because Node's DNS client does not accept them.
 */
function serverAddress(address: string): readonly string[] {
  if (isIP(address) === 0 || address.includes('%')) return []
  return [isIP(address) === 6 ? `[${address}]` : address]
}
