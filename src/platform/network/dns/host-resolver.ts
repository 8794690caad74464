// Resolves host names without Node's `dns.lookup`. That function runs getaddrinfo on four threads that the whole
// process shares, so a few names whose DNS server never answers would block all other connections. HostResolver sends
// separate DNS queries for each name, so a slow name does not delay other names.

import { Resolver, lookup as systemLookup } from 'node:dns'
import { readFile, stat } from 'node:fs/promises'
import { isIP, type LookupFunction } from 'node:net'
import type { Duration, Instant } from '../../../model/time/instant.ts'
import type { Clock } from '../../event-loop/clock.ts'
import { type HostAddress, parseHostsFile } from './hosts-file.ts'
import { interfaceAddresses } from './interface-addresses.ts'
import { namesToQuery, parseResolvConf, type ResolverSettings } from './resolv-conf.ts'

/**
 * How long to wait for the addresses of the second family (IPv4 or IPv6) after those of the first one have arrived. RFC
 * 8305, section 3, recommends 50 ms.
 */
const resolutionDelay: Duration = 50

/** The maximum number of names in the cache. Templates in URLs may produce any number of host names. */
const maxCachedNames = 1000

export interface HostResolverOptions {
  readonly clock: Clock
  /** The path of the hosts file. Defaults to /etc/hosts. */
  readonly hostsFile?: string
  /** The path of the resolver configuration. Defaults to /etc/resolv.conf. */
  readonly resolvConf?: string
  /** The DNS servers to query instead of those in `resolvConf`, each with a port. */
  readonly servers?: readonly string[]
}

interface CacheEntry {
  readonly addresses: readonly HostAddress[]
  readonly expiresAt: Instant
}

/**
 * The error for a name that could not be resolved. `code` is ETIMEDOUT if no DNS server answered a query, and otherwise
 * ENOTFOUND.
 */
class ResolveError extends Error {
  readonly code: 'ENOTFOUND' | 'ETIMEDOUT'

  constructor(host: string, code: 'ENOTFOUND' | 'ETIMEDOUT') {
    super(`lookup ${host}: ${code === 'ENOTFOUND' ? 'no such host' : 'the DNS server does not answer'}`)
    this.code = code
  }
}

/**
 * Resolves host names for connections. Simultaneous lookups of the same name share one query. Answers are cached for at
 * most their TTL.
 */
export class HostResolver {
  readonly #clock: Clock
  readonly #hosts: WatchedFile<ReadonlyMap<string, readonly HostAddress[]>>
  readonly #settings: WatchedFile<ResolverSettings>
  readonly #cache = new Map<string, CacheEntry>()
  readonly #pending = new Map<string, Promise<readonly HostAddress[]>>()
  #client: { readonly settings: ResolverSettings; readonly resolver: Resolver } | undefined
  /**
   * The most recent call of getaddrinfo. Each call waits for the one before it, so that getaddrinfo never occupies all
   * threads of the process.
   */
  #system: Promise<unknown> = Promise.resolve()

  constructor({ clock, hostsFile = '/etc/hosts', resolvConf = '/etc/resolv.conf', servers }: HostResolverOptions) {
    this.#clock = clock
    this.#hosts = new WatchedFile(hostsFile, parseHostsFile)
    this.#settings = new WatchedFile(resolvConf, (text) => {
      const settings = parseResolvConf(text)
      return servers === undefined ? settings : { ...settings, servers }
    })
  }

  /** The `lookup` option of `net.connect` and `tls.connect`. */
  readonly lookup: LookupFunction = (host, { family, all }, callback) => {
    this.resolve(host).then(
      (addresses) => {
        const wanted = addresses.filter((each) => !(family === 4 || family === 6) || each.family === family)
        const [first] = wanted
        if (first === undefined) callback(new ResolveError(host, 'ENOTFOUND'), [])
        else if (all) callback(null, [...wanted])
        else callback(null, first.address, first.family)
      },
      (error: Error) => callback(error, []),
    )
  }

  /**
   * Returns all addresses of a host, those of the preferred family first. Rejects with a ResolveError if there are
   * none.
   */
  async resolve(host: string): Promise<readonly HostAddress[]> {
    const literal = isIP(host)
    if (literal === 4 || literal === 6) return [{ address: host, family: literal }]
    const name = host.toLowerCase()
    const local = (await this.#hosts.value()).get(name.replace(/\.$/, ''))
    if (local !== undefined) return local
    if (/(?:^|\.)localhost\.?$/.test(name)) return loopback

    const cached = this.#cache.get(name)
    if (cached !== undefined && cached.expiresAt > this.#clock.now()) return cached.addresses
    const pending = this.#pending.get(name) ?? this.#query(name).finally(() => this.#pending.delete(name))
    this.#pending.set(name, pending)
    return pending
  }

  async #query(host: string): Promise<readonly HostAddress[]> {
    const settings = await this.#settings.value()
    const resolver = this.#resolverFor(settings)
    let timedOut = false
    for (const name of namesToQuery(host, settings)) {
      const answer = await this.#queryName(resolver, name)
      timedOut ||= answer.timedOut
      if (answer.addresses.length === 0) continue
      this.#store(host, answer)
      return answer.addresses
    }
    // getaddrinfo may know names that DNS does not know, for example from mDNS or LDAP.
    const addresses = timedOut ? [] : await this.#askSystem(host)
    if (addresses.length === 0) throw new ResolveError(host, timedOut ? 'ETIMEDOUT' : 'ENOTFOUND')
    return addresses
  }

  /**
   * Queries the IPv4 and the IPv6 addresses of a name at once. After one query has returned an address, the other query
   * can delay the result by at most `resolutionDelay`.
   */
  #queryName(resolver: Resolver, name: string): Promise<Answer> {
    return new Promise((resolve) => {
      const answers: Answer[] = []
      const finish = (): void => resolve(combine(answers))
      for (const family of [4, 6] as const) {
        queryFamily(resolver, name, family).then((answer) => {
          answers.push(answer)
          if (answers.length === 2) finish()
          else if (answer.addresses.length > 0) this.#clock.at(this.#clock.now() + resolutionDelay, finish)
        })
      }
    })
  }

  #store(host: string, { addresses, ttl }: Answer): void {
    if (ttl <= 0) return
    // A Map keeps the order of insertion. An entry that is deleted before it is set moves to the end, so the first
    // entry is always the oldest one.
    this.#cache.delete(host)
    this.#cache.set(host, { addresses, expiresAt: this.#clock.now() + ttl * 1000 })
    const [oldest] = this.#cache.keys()
    if (this.#cache.size > maxCachedNames && oldest !== undefined) this.#cache.delete(oldest)
  }

  #resolverFor(settings: ResolverSettings): Resolver {
    if (this.#client?.settings !== settings) {
      const resolver = new Resolver({ timeout: settings.timeout, tries: settings.attempts })
      if (settings.servers.length > 0) resolver.setServers(settings.servers)
      this.#client = { settings, resolver }
    }
    return this.#client.resolver
  }

  #askSystem(host: string): Promise<readonly HostAddress[]> {
    const answer = this.#system.then(
      () =>
        new Promise<readonly HostAddress[]>((resolve) => {
          systemLookup(host, { all: true }, (error, addresses) =>
            resolve(error === null ? (addresses as HostAddress[]) : []),
          )
        }),
    )
    this.#system = answer
    return answer
  }
}

interface Answer {
  readonly addresses: readonly HostAddress[]
  /** How long the answer is valid, in seconds. */
  readonly ttl: number
  readonly timedOut: boolean
}

const loopback: readonly HostAddress[] = [
  { address: '127.0.0.1', family: 4 },
  { address: '::1', family: 6 },
]

function combine(answers: readonly Answer[]): Answer {
  const found = answers.filter(({ addresses }) => addresses.length > 0)
  return {
    addresses: inPreferredOrder(found.flatMap(({ addresses }) => addresses)),
    ttl: Math.min(...found.map(({ ttl }) => ttl)),
    timedOut: answers.some(({ timedOut }) => timedOut),
  }
}

/** Queries the addresses of one family. There are none if the name does not exist, or if no server answers. */
function queryFamily(resolver: Resolver, name: string, family: 4 | 6): Promise<Answer> {
  return new Promise((resolve) => {
    const settle = (
      error: NodeJS.ErrnoException | null,
      records: readonly { readonly address: string; readonly ttl: number }[] = [],
    ): void =>
      resolve({
        addresses: records.map(({ address }) => ({ address, family })),
        ttl: Math.min(...records.map(({ ttl }) => ttl)),
        timedOut: error !== null && error.code !== 'ENOTFOUND' && error.code !== 'ENODATA',
      })
    if (family === 4) resolver.resolve4(name, { ttl: true }, settle)
    else resolver.resolve6(name, { ttl: true }, settle)
  })
}

/**
 * Sorts IPv6 addresses first if this machine has a global IPv6 address, and otherwise IPv4 addresses. getaddrinfo also
 * prefers reachable addresses (RFC 6724).
 */
function inPreferredOrder(addresses: readonly HostAddress[]): readonly HostAddress[] {
  if (new Set(addresses.map(({ family }) => family)).size < 2) return addresses
  const hasIpv6 = interfaceAddresses(6).some(({ address, isLoopback }) => !isLoopback && !address.startsWith('fe80'))
  const preferred = hasIpv6 ? 6 : 4
  return addresses.toSorted((a, b) => Number(b.family === preferred) - Number(a.family === preferred))
}

/**
 * The parsed content of a file. The file is read again after it has changed. A missing file is treated like an empty
 * one.
 */
class WatchedFile<T extends object> {
  readonly #path: string
  readonly #parse: (text: string) => T
  #version: string | undefined
  #value: T | undefined

  constructor(path: string, parse: (text: string) => T) {
    this.#path = path
    this.#parse = parse
  }

  async value(): Promise<T> {
    const version = await stat(this.#path).then(
      ({ mtimeMs, size, ino }) => `${mtimeMs} ${size} ${ino}`,
      () => 'missing',
    )
    if (this.#value === undefined || version !== this.#version) {
      const text = await readFile(this.#path, 'utf8').catch(() => '')
      this.#value = this.#parse(text)
      this.#version = version
    }
    return this.#value
  }
}
