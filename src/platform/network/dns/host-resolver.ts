// Resolves host names without Node's `dns.lookup`. That function runs getaddrinfo on four threads that the whole
// process shares, so a few names whose DNS server never answers would block all other connections. HostResolver sends
// separate DNS queries for each name, so a slow name does not delay other names.

import { Resolver, type ResolverOptions, lookup as systemLookup } from 'node:dns'
import { readFile, stat } from 'node:fs/promises'
import { isIP, type LookupFunction } from 'node:net'
import type { Duration } from '../../../model/time/instant.ts'
import type { Clock } from '../../event-loop/clock.ts'
import { type HostAddress, parseHostsFile } from './hosts-file.ts'
import { interfaceAddresses } from './interface-addresses.ts'
import { namesToQuery, parseResolvConf, type ResolverSettings } from './resolv-conf.ts'

/**
 * How long to wait for the addresses of the second family (IPv4 or IPv6) after those of the first one have arrived. RFC
 * 8305, section 3, recommends 50 ms.
 */
const resolutionDelay: Duration = 50

/** The longest timeout that resolv.conf allows. Unless it gets this limit, c-ares cuts a timeout to five seconds. */
const maxTimeout: Duration = 30_000

export interface HostResolverOptions {
  readonly clock: Clock
  /** The path of the hosts file. Defaults to /etc/hosts. */
  readonly hostsFile?: string
  /** The path of the resolver configuration. Defaults to /etc/resolv.conf. */
  readonly resolvConf?: string
  /** The DNS servers to query instead of those in `resolvConf`, each with a port. */
  readonly servers?: readonly string[]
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
 * Resolves host names for connections. Simultaneous lookups of the same name share one query. As in Go, no answer is
 * cached: Docker's answers are valid for ten minutes, although a container's address may go to another one at any time.
 */
export class HostResolver {
  readonly #clock: Clock
  readonly #hosts: WatchedFile<ReadonlyMap<string, readonly HostAddress[]>>
  readonly #settings: WatchedFile<ResolverSettings>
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

    return this.#pending.getOrInsertComputed(name, () => this.#query(name).finally(() => this.#pending.delete(name)))
  }

  async #query(host: string): Promise<readonly HostAddress[]> {
    const settings = await this.#settings.value()
    if (this.#client?.settings !== settings) this.#client = { settings, resolver: createClient(settings) }
    const { resolver } = this.#client
    const unanswered: string[] = []
    for (const name of namesToQuery(host, settings)) {
      const answer = await this.#queryName(resolver, name)
      if (answer.addresses.length > 0) return answer.addresses
      if (answer.timedOut) unanswered.push(name)
    }
    // After three fast answers, c-ares waits only about a second. A new client waits as long as resolv.conf says. It is
    // not used from the start, because it does not know which servers are dead. See docs/HAZARDS.md.
    const retries = unanswered.map((name) => this.#queryName(createClient(settings, { maxTimeout }), name))
    let timedOut = false
    for (const retry of retries) {
      const answer = await retry
      if (answer.addresses.length > 0) return answer.addresses
      timedOut ||= answer.timedOut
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
  readonly timedOut: boolean
}

const loopback: readonly HostAddress[] = [
  { address: '127.0.0.1', family: 4 },
  { address: '::1', family: 6 },
]

function createClient({ timeout, attempts, servers }: ResolverSettings, options?: ResolverOptions): Resolver {
  const resolver = new Resolver({ timeout, tries: attempts, ...options })
  if (servers.length > 0) resolver.setServers(servers)
  return resolver
}

function combine(answers: readonly Answer[]): Answer {
  return {
    addresses: inPreferredOrder(answers.flatMap(({ addresses }) => addresses)),
    timedOut: answers.some(({ timedOut }) => timedOut),
  }
}

/** Queries the addresses of one family. There are none if the name does not exist, or if no server answers. */
function queryFamily(resolver: Resolver, name: string, family: 4 | 6): Promise<Answer> {
  return new Promise((resolve) => {
    const settle = (error: NodeJS.ErrnoException | null, addresses: readonly string[] = []): void =>
      resolve({
        addresses: addresses.map((address) => ({ address, family })),
        timedOut: error !== null && error.code !== 'ENOTFOUND' && error.code !== 'ENODATA',
      })
    if (family === 4) resolver.resolve4(name, settle)
    else resolver.resolve6(name, settle)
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
