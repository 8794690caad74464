// Finds the other members of the cluster at the addresses that the command line lists. Joins a member again after it
// was lost, or when its host name has a new address. Follows Alertmanager's cluster/cluster.go.

import { type HostPort, joinHostPort } from '../../formats/go/host-port.ts'
import { errorMessage } from '../../model/error-message.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import { type Duration, type Instant, minute, second } from '../../model/time/instant.ts'
import { type Clock, every, pause, type Timer } from '../../platform/event-loop/clock.ts'
import type { HostResolver } from '../../platform/network/dns/host-resolver.ts'
import type { Memberlist } from '../memberlist/memberlist.ts'
import type { MemberAddress } from '../memberlist/message.ts'

export interface PeerFinderOptions {
  readonly clock: Clock
  readonly bus: EventBus
  readonly list: Pick<Memberlist, 'self' | 'members' | 'join' | 'hasMemberAt'>
  readonly resolver: Pick<HostResolver, 'resolve'>
  /** Addresses of other members. A host name may resolve to several members, and to this member itself. */
  readonly peers: readonly HostPort[]
  /** How long to wait until a host name is resolved. */
  readonly resolveTimeout: Duration
  readonly reconnectInterval: Duration
  /** How long to keep trying to reach a lost member. 0 for no limit. */
  readonly reconnectTimeout: Duration
}

/** How often the names of the peers are resolved again. As in Alertmanager. */
const refreshInterval: Duration = 15 * second

/**
 * How long this member keeps trying to reach a peer at the start. A peer that was started at the same time may not
 * listen yet.
 */
const startPatience: Duration = 3 * second

/** The pause between two attempts to reach a peer at the start. */
const startRetryInterval: Duration = 250

/**
 * How often lost members are pinged. An answer means that the network works again, so the state is exchanged at once
 * instead of after `reconnectInterval`.
 */
const pingInterval: Duration = 500

/** A replica that is only restarted is back within this time. */
const maxRestartTime: Duration = minute

interface PeerAddress extends MemberAddress {
  /** The name of the member at this address, if it is known. */
  readonly name?: string | undefined
}

/** A member that cannot be reached. */
interface LostPeer extends PeerAddress {
  readonly since: Instant
  /**
   * True if the member is known not to run there any more: it has left, or it or its host name has another address now.
   */
  readonly isGone: boolean
}

export class PeerFinder {
  readonly #options: PeerFinderOptions
  /** The lost members by address. */
  readonly #lost = new Map<string, LostPeer>()
  /** The addresses of lost members that are being joined. */
  readonly #joining = new Set<string>()
  /** The addresses that each peer had when its name was last resolved. */
  readonly #addresses = new Map<HostPort, readonly string[]>()
  /** The peers whose names were looked up, and have never had an address. */
  readonly #unresolved = new Set<HostPort>()
  /**
   * What the peers resolved to at the last refresh. Unlike in `#addresses`, a name that has lost its address has none.
   */
  #listed: readonly string[] = []
  /**
   * The addresses at which a member has answered, and since when it no longer does. They include those at which a
   * member listens although it advertises another one.
   */
  readonly #silentSince = new Map<string, Instant | undefined>()
  readonly #timers: Timer[]
  /** Whether the pings still have to be started. A server that never has a peer need not wake up for them. */
  #awaitsFirstLoss: boolean

  constructor(options: PeerFinderOptions) {
    const { clock, reconnectInterval } = options
    this.#options = options
    this.#awaitsFirstLoss = reconnectInterval > 0
    this.#timers = [
      every(clock, refreshInterval, () => void this.#refresh()),
      ...(reconnectInterval > 0 ? [every(clock, reconnectInterval, () => void this.#reconnect())] : []),
    ]
  }

  /** The number of members that cannot be reached. */
  get lost(): number {
    return this.#lostMembers().length
  }

  /**
   * The addresses of the members that cannot be reached, but may still run and notify. A peer whose name has never had
   * an address is one of them.
   */
  get missing(): readonly string[] {
    const lost = this.#lostMembers().filter(({ isGone }) => !isGone)
    return [...lost.map(addressText), ...Array.from(this.#unresolved, joinHostPort)]
  }

  /** See `Cluster.stopped`. None of them is `missing`. */
  get stopped(): readonly string[] {
    const now = this.#options.clock.now()
    const isAway = (address: string): boolean => now - (this.#silentSince.get(address) ?? now) >= maxRestartTime
    return this.#listed.filter((address) => isAway(address) && this.#lost.get(address)?.isGone !== false)
  }

  memberJoined(member: PeerAddress): void {
    this.#lost.delete(addressText(member))
    this.#silentSince.set(addressText(member), undefined)
    for (const [address, lost] of this.#lost) {
      if (lost.name !== undefined && lost.name === member.name) this.#lost.set(address, { ...lost, isGone: true })
    }
  }

  /** @param isGone true if the member has announced that it leaves */
  memberLeft({ ip, port, name }: PeerAddress, isGone = false): void {
    const { clock } = this.#options
    this.#lost.set(addressText({ ip, port }), { ip, port, name, isGone, since: clock.now() })
    this.#noteSilence({ ip, port })
    if (this.#awaitsFirstLoss) this.#timers.push(every(clock, pingInterval, () => void this.#pingLost()))
    this.#awaitsFirstLoss = false
  }

  /** Joins all peers. If a peer cannot be found or does not answer yet, tries again for `startPatience`. */
  async joinAll(): Promise<void> {
    const { clock, bus, peers, list } = this.#options
    const patientUntil = clock.now() + startPatience
    const joined = new Set([addressText(list.self)])
    await Promise.all(
      peers.map(async (peer) => {
        for (;;) {
          const problem = await this.#joinPeer(peer, joined)
          if (problem === undefined) return
          if (clock.now() >= patientUntil) {
            bus.emit({ type: 'cluster peer missing', peer: joinHostPort(peer), error: problem })
            return
          }
          await pause(clock, startRetryInterval)
        }
      }),
    )
  }

  stop(): void {
    this.#awaitsFirstLoss = false
    for (const timer of this.#timers) timer.cancel()
  }

  /**
   * Joins the members at all addresses of a peer. Resolves with what went wrong, if anything.
   * @param joined the addresses that were already joined. This method skips them, and adds those that it joins
   */
  async #joinPeer(peer: HostPort, joined: Set<string>): Promise<string | undefined> {
    const addresses = await this.#resolve(peer)
    if (addresses.length === 0) return 'the name has no address'
    const problems = await Promise.all(
      addresses.map(async (address) => {
        const text = addressText(address)
        if (joined.has(text)) return undefined
        if (!this.#lost.has(text)) this.memberLeft(address)
        const problem = await this.#join(address)
        if (problem === undefined) joined.add(text)
        return problem
      }),
    )
    const aliases = this.#aliasesAmong(addresses.map(addressText))
    const isAlias = addresses.map((address) => aliases.includes(addressText(address)))
    return problems.find((problem, index) => problem !== undefined && !isAlias[index])
  }

  #lostMembers(): readonly LostPeer[] {
    const aliases = new Set([...this.#addresses.values()].flatMap((addresses) => this.#aliasesAmong(addresses)))
    return [...this.#lost].filter(([address]) => !aliases.has(address)).map(([, peer]) => peer)
  }

  /**
   * Returns those addresses of one host name that do not answer, but stand for no further member. A name with IPv4 and
   * IPv6 addresses lists each member twice, and a member often listens on only one of them. They are still tried, in
   * case that is wrong.
   */
  #aliasesAmong(addresses: readonly string[]): readonly string[] {
    const members = new Set(this.#options.list.members.map(addressText))
    const isKnown = (address: string): boolean => members.has(address) || this.#lost.get(address)?.name !== undefined
    const silent = addresses.filter((address) => this.#lost.has(address) && !isKnown(address))
    const answered = addresses.filter((address) => !silent.includes(address))
    // An address may answer although its member advertises another one, and one member may answer at both of its
    // addresses.
    const found = Math.max(sizeOfLargerFamily(answered), addresses.filter(isKnown).length)
    return silent.slice(Math.max(sizeOfLargerFamily(addresses) - found, 0))
  }

  /** Resolves with undefined, or with the reason why the member could not be joined. */
  async #join(address: MemberAddress): Promise<string | undefined> {
    try {
      await this.#options.list.join(address)
      this.memberJoined(address)
      return undefined
    } catch (error) {
      this.#noteSilence(address)
      return errorMessage(error)
    }
  }

  #noteSilence(member: MemberAddress): void {
    const address = addressText(member)
    if (this.#silentSince.has(address))
      this.#silentSince.set(address, this.#silentSince.get(address) ?? this.#options.clock.now())
  }

  /** Returns the addresses of a peer, and none when its name cannot be resolved now. */
  async #resolve(peer: HostPort): Promise<readonly MemberAddress[]> {
    const { host, port } = peer
    const { clock, resolver, resolveTimeout } = this.#options
    const found = resolver.resolve(host).catch(() => [])
    const addresses = await Promise.race([found, pause(clock, resolveTimeout).then(() => [])])
    const members = addresses.map(({ address: ip }) => ({ ip, port: Number(port) }))
    if (members.length > 0) this.#resolved(peer, members.map(addressText))
    if (this.#addresses.has(peer)) this.#unresolved.delete(peer)
    else this.#unresolved.add(peer)
    return members
  }

  #resolved(peer: HostPort, current: readonly string[]): void {
    const former = (this.#addresses.get(peer) ?? []).filter((address) => !current.includes(address))
    for (const address of former) {
      const lost = this.#lost.get(address)
      if (lost !== undefined) this.#lost.set(address, { ...lost, isGone: true })
    }
    // A name may change before the member at its former address is found to be dead.
    const members = this.#options.list.members.map(addressText)
    this.#addresses.set(peer, [...current, ...former.filter((address) => members.includes(address))])
  }

  /** Joins peers whose names have new addresses, for example because a replica has moved. */
  async #refresh(): Promise<void> {
    const { peers, bus, list } = this.#options
    const isMember = ({ ip, port }: MemberAddress): boolean =>
      list.members.some((member) => member.ip === ip && member.port === port)
    const resolved = (await Promise.all(peers.map((peer) => this.#resolve(peer)))).flat()
    this.#listed = [...new Set(resolved.map(addressText))]
    const known = new Set([...this.#addresses.values()].flat())
    for (const [address, since] of this.#silentSince)
      if (since !== undefined && !known.has(address)) this.#silentSince.delete(address)
    for (const peer of resolved) {
      // `#reconnect` takes care of lost members.
      if (isMember(peer) || this.#lost.has(addressText(peer))) continue
      const isJoined = (await this.#join(peer)) === undefined
      bus.emit({ type: 'cluster join attempted', because: 'refresh', isJoined })
    }
  }

  async #pingLost(): Promise<void> {
    await Promise.all(
      [...this.#lost.values()].map(async (peer) => {
        if (await this.#options.list.hasMemberAt(peer)) await this.#rejoin(peer)
      }),
    )
  }

  async #reconnect(): Promise<void> {
    const { clock, reconnectTimeout } = this.#options
    for (const [address, { since }] of [...this.#lost]) {
      if (reconnectTimeout > 0 && clock.now() - since > reconnectTimeout) this.#lost.delete(address)
    }
    await Promise.all([...this.#lost.values()].map((peer) => this.#rejoin(peer)))
  }

  /** Joins a lost member, unless that is already under way. */
  async #rejoin(peer: MemberAddress): Promise<void> {
    const address = addressText(peer)
    if (this.#joining.has(address) || !this.#lost.has(address)) return
    this.#joining.add(address)
    const isJoined = (await this.#join(peer)) === undefined
    this.#joining.delete(address)
    this.#options.bus.emit({ type: 'cluster join attempted', because: 'reconnect', isJoined })
  }
}

function sizeOfLargerFamily(addresses: readonly string[]): number {
  const ipv6 = addresses.filter((address) => address.startsWith('[')).length
  return Math.max(ipv6, addresses.length - ipv6)
}

export function addressText({ ip, port }: MemberAddress): string {
  return joinHostPort({ host: ip, port: `${port}` })
}
