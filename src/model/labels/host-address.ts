// Reads label values such as `db-1.example.org:9100` as the addresses of hosts. The functions are pure.

export interface HostAddress {
  /** `db-1`, or a whole IP address. */
  readonly name: string
  /** `.example.org`, or empty. */
  readonly domain: string
  /** `:9100`, or empty. */
  readonly port: string
}

/** Returns undefined for a value that cannot be an address, such as a path. Any single word can be one. */
export function parseHostAddress(value: string): HostAddress | undefined {
  const [, ip, name = ip, domain = '', port = ''] =
    /^(?:([\d.]+|\[[\da-f:]+\])|([\w-]+)(\.[\w.-]+)?)(:\d+)?$/i.exec(value) ?? []
  return name === undefined ? undefined : { name, domain, port }
}

/** Whether two values differ only in their case, in their port, or in that one lacks the domain. */
export function isSameHost(one: string, other: string): boolean {
  const [first, second] = [one, other].map((value) => parseHostAddress(value.toLowerCase()))
  if (first === undefined || second === undefined) return one.toLowerCase() === other.toLowerCase()
  return first.name === second.name && (first.domain === second.domain || first.domain === '' || second.domain === '')
}
