// Parses `no_proxy` and NO_PROXY, the lists of targets that bypass the proxy. Follows golang.org/x/net/http/httpproxy.

import { BlockList, isIP } from 'node:net'
import type { Target } from '../target.ts'

/** Whether a target bypasses the proxy. */
export type Bypass = (target: Pick<Target, 'hostname' | 'port'>) => boolean

/**
 * Parses a comma-separated list of hosts, `.domains`, `*.domains`, IP addresses and CIDRs. All entries except CIDRs may
 * end with a `:port`. `*` matches every target. Loopback targets always bypass the proxy.
 */
export function parseNoProxy(list: string): Bypass {
  const rules = list
    .split(',')
    .map((entry) => entry.trim().toLowerCase())
    .filter((entry) => entry !== '')
    .map(parseRule)
  return ({ hostname, port }) => isLoopback(hostname) || rules.some((rule) => rule(hostname, port))
}

type Rule = (hostname: string, port: string) => boolean

function parseRule(entry: string): Rule {
  if (entry === '*') return () => true
  const { host, port: onlyPort } = splitPort(entry)
  // A single IP address is a network with a prefix of full length.
  const block = parseCidr(entry) ?? parseCidr(`${host}/${isIP(host) === 6 ? 128 : 32}`)
  return (hostname, port) => {
    if (onlyPort !== '' && onlyPort !== port) return false
    return block === undefined ? isInDomain(hostname, host) : contains(block, hostname)
  }
}

/** `corp.example` covers that host and all below it. With `.` or `*.` in front, the host itself is left out. */
function isInDomain(hostname: string, domain: string): boolean {
  if (/^\*?\./.test(domain)) return hostname.endsWith(domain.slice(domain.indexOf('.')))
  return domain !== '' && `.${hostname}`.endsWith(`.${domain}`)
}

function splitPort(entry: string): { host: string; port: string } {
  const match = /^(?:\[([^\]]*)\]|([^:]*)):(.*)$/.exec(entry)
  if (match === null) return { host: entry, port: '' }
  // An entry with several colons and no brackets is an IPv6 address without a port.
  if (match[1] === undefined && (match[3] as string).includes(':')) return { host: entry, port: '' }
  return { host: match[1] ?? match[2] ?? '', port: match[3] as string }
}

function parseCidr(entry: string): BlockList | undefined {
  const match = /^([^/]+)\/(\d{1,3})$/.exec(entry)
  const address = match?.[1] ?? ''
  const bits = Number(match?.[2])
  if (match === null || isIP(address) === 0 || bits > (isIP(address) === 6 ? 128 : 32)) return undefined
  const block = new BlockList()
  block.addSubnet(address, bits, family(address))
  return block
}

function contains(block: BlockList, hostname: string): boolean {
  return isIP(hostname) !== 0 && block.check(hostname, family(hostname))
}

function isLoopback(hostname: string): boolean {
  if (hostname === 'localhost' || hostname === '::1') return true
  return isIP(hostname) === 4 && hostname.startsWith('127.')
}

function family(address: string): 'ipv4' | 'ipv6' {
  return isIP(address) === 6 ? 'ipv6' : 'ipv4'
}
