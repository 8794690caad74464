// Parses /etc/hosts, which contains the addresses of names that need no DNS query.

import { isIP } from 'node:net'

/** One address of a host. */
export interface HostAddress {
  readonly address: string
  readonly family: 4 | 6
}

/**
 * Returns the addresses of each name. The names are in lower case. As described in hosts(5), a line consists of an
 * address, its names, and an optional comment after `#`.
 */
export function parseHostsFile(text: string): ReadonlyMap<string, readonly HostAddress[]> {
  const hosts = new Map<string, HostAddress[]>()
  for (const line of text.split('\n')) {
    const [address = '', ...names] = line.replace(/#.*/, '').trim().split(/\s+/)
    const family = isIP(address)
    if (family !== 4 && family !== 6) continue
    for (const name of names) {
      const key = name.toLowerCase()
      const known = hosts.get(key) ?? []
      known.push({ address, family })
      hosts.set(key, known)
    }
  }
  return hosts
}
