// Decides which addresses the test of a receiver may connect to. A test shows the response, so without this check,
// whoever can write a receiver could read services that only this machine reaches (server-side request forgery).

import { BlockList, isIP, type LookupFunction } from 'node:net'

/**
 * The ranges that IANA's special-purpose registries do not list as globally reachable, apart from those for
 * documentation, and multicast.
 */
const internalRanges = [
  '0.0.0.0/8',
  '10.0.0.0/8',
  '100.64.0.0/10',
  '127.0.0.0/8',
  '169.254.0.0/16',
  '172.16.0.0/12',
  '192.0.0.0/24',
  '192.168.0.0/16',
  '198.18.0.0/15',
  '224.0.0.0/3',
  '::/96',
  '64:ff9b:1::/48',
  '2001::/32',
  '2002::/16',
  'fc00::/7',
  'fe80::/9',
  'ff00::/8',
]

interface AddressPolicyOptions {
  /** The values of --receiver-test.allow: addresses, subnets and host names. */
  readonly allowed: readonly string[]
  /** The subnets of this machine's interfaces, which may have public addresses. */
  readonly ownSubnets: readonly string[]
  readonly lookup: LookupFunction
}

/** Refuses internal addresses unless they are allowed. */
export class AddressPolicy {
  readonly #internal: BlockList
  readonly #allowed: BlockList
  readonly #allowedNames: ReadonlySet<string>
  readonly #lookup: LookupFunction

  constructor({ allowed, ownSubnets, lookup }: AddressPolicyOptions) {
    this.#internal = listOf([...internalRanges, ...ownSubnets])
    this.#allowed = listOf(allowed)
    this.#allowedNames = new Set(allowed.map((name) => name.toLowerCase()))
    this.#lookup = lookup
  }

  /**
   * The resolver for sockets. It checks the very addresses that they connect to, so a name cannot change in between
   * (DNS rebinding).
   */
  readonly lookup: LookupFunction = (name, options, callback) => {
    this.#lookup(name, options, (error, found, family) => {
      if (error !== null || this.#allowedNames.has(name.toLowerCase())) return callback(error, found, family)
      const addresses = typeof found === 'string' ? [found] : found.map(({ address }) => address)
      const refusal = addresses.map((address) => this.findRefusal(address)).find(Boolean)
      callback(refusal === undefined ? null : new Error(refusal), found, family)
    })
  }

  /**
   * Returns why a host is refused if it is an address, for which sockets do not call `lookup`. Returns undefined for a
   * name.
   */
  findRefusal(host: string): string | undefined {
    const address = addressIn(host)
    if (address === undefined) return undefined
    const family = isIP(address) === 4 ? 'ipv4' : 'ipv6'
    if (!this.#internal.check(address, family) || this.#allowed.check(address, family)) return undefined
    return `tests may not connect to the internal address ${address}: to allow it, start Tocsin with --receiver-test.allow=${address}`
  }

  /** Rejects if a request may not go to this host, or through this proxy. */
  async checkRoute(host: string, proxy: string | undefined): Promise<void> {
    const refusal = this.findRefusal(host) ?? (proxy === undefined ? undefined : this.findRefusal(proxy))
    if (refusal !== undefined) throw new Error(refusal)
    if (proxy === undefined || addressIn(host) !== undefined || this.#allowedNames.has(host.toLowerCase())) return
    // The proxy resolves the name itself. What the name means on this machine is all that can be checked.
    const error = await new Promise<NodeJS.ErrnoException | null>((resolve) =>
      this.lookup(host, { all: true }, resolve),
    )
    if (error === null) return
    if (error.code === undefined) throw error
    throw new Error(
      `${host} cannot be resolved to check its address: to trust it, start Tocsin with --receiver-test.allow=${host}`,
    )
  }
}

/** Returns the address that a host stands for, also in spellings such as `0x7f.1` or `[::1]`. Undefined for a name. */
function addressIn(host: string): string | undefined {
  const candidates = [host.replace(/^\[|\]$|%.*/g, ''), URL.parse(`http://${host}`)?.hostname ?? '']
  return candidates.find((candidate) => isIP(candidate) !== 0)
}

/** Ignores entries that are host names. */
function listOf(entries: readonly string[]): BlockList {
  const list = new BlockList()
  for (const [address = '', bits] of entries.map((entry) => entry.split('/'))) {
    if (isIP(address) === 6) list.addSubnet(address, Number(bits ?? 128), 'ipv6')
    if (isIP(address) !== 4) continue
    list.addSubnet(address, Number(bits ?? 32), 'ipv4')
    // NAT64 leads to the same hosts (RFC 6052). BlockList itself handles IPv4-mapped addresses.
    list.addSubnet(`64:ff9b::${address}`, 96 + Number(bits ?? 32), 'ipv6')
  }
  return list
}
