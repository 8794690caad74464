// A cluster of peers, which Alertmanagers can join. It finds the other members by their addresses, shares the state
// with them by gossip, and lets them notify one after the other. Follows Alertmanager's cluster/cluster.go.

import { type HostPort, joinHostPort } from '../../formats/go/host-port.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import { maxRejoinWait } from '../../model/longest-waits.ts'
import { type Duration, type Instant, second } from '../../model/time/instant.ts'
import { pause } from '../../platform/event-loop/clock.ts'
import { shareNextRun } from '../../platform/event-loop/share-next-run.ts'
import type { HostResolver } from '../../platform/network/dns/host-resolver.ts'
import type { Storage } from '../../platform/storage/storage.ts'
import { ClosableClock } from '../closable-clock.ts'
import { type Cluster, type ClusterContext, type ClusterMember, type GossipFigures, headStart } from '../cluster.ts'
import { clusterOfOne } from '../cluster-of-one.ts'
import type { Member, MemberEvent } from '../memberlist/member-table.ts'
import { Memberlist } from '../memberlist/memberlist.ts'
import { protocolVersions } from '../memberlist/message.ts'
import type { TransportTls } from '../memberlist/tls-transport.ts'
import { openTransport } from '../memberlist/transport.ts'
import { onResumed } from '../on-resumed.ts'
import { discoverAddress, isAnyAddress } from './advertised-address.ts'
import { GossipTurns } from './gossip-turns.ts'
import { JoinedMarker } from './joined-marker.ts'
import { observedTransport } from './observed-transport.ts'
import { addressText, PeerFinder } from './peer-finder.ts'
import { maxPacketMessage, sendDirectly } from './send-directly.ts'
import { isGossiped, SharedState } from './shared-state.ts'
import { isTocsin, otherProtocolOf, TocsinChannel } from './tocsin-channel.ts'
import { tocsinMetadata } from './tocsin-messages.ts'

/** The options of the command line, with Alertmanager's defaults. */
export interface GossipOptions {
  readonly listenAddress: HostPort
  /**
   * If undefined, this member advertises its listen address, or a private address of the machine if it listens on all
   * interfaces.
   */
  readonly advertiseAddress: HostPort | undefined
  readonly allowPublicAddress: boolean
  readonly peerName: string
  /** Addresses of other members. A host name may resolve to several members, and to this member itself. */
  readonly peers: readonly HostPort[]
  readonly label: string
  /** How long each member waits for the previous one to notify. */
  readonly peerTimeout: Duration
  readonly gossipInterval: Duration
  readonly pushPullInterval: Duration
  readonly tcpTimeout: Duration
  readonly probeTimeout: Duration
  readonly probeInterval: Duration
  readonly settleTimeout: Duration
  readonly reconnectInterval: Duration
  readonly reconnectTimeout: Duration
  /** How long to wait until the host name of a peer is resolved. */
  readonly resolveTimeout: Duration
}

export interface GossipClusterOptions extends GossipOptions, ClusterContext {
  readonly resolver: Pick<HostResolver, 'resolve'>
  readonly storage: Storage
  /** Undefined for a cluster without TLS. */
  readonly tls?: TransportTls | undefined
  readonly openTransport?: typeof openTransport
}

/** How long a shutdown waits until the other members know that this one leaves. */
const leaveTimeout: Duration = 2 * second

/** How long a notification may be delayed by a member that does not send its state. */
const exchangePatience: Duration = 2 * second

/** How long a member that has started or was suspended waits for the alerts of the others. */
const catchUpPatience: Duration = 4 * second

/**
 * Starts to listen, and to look for the other members. Rejects if peers are configured but the listen address cannot be
 * used. If no peers are configured, this instance works alone when the address cannot be used.
 */
export async function openGossipCluster(options: GossipClusterOptions): Promise<Cluster> {
  try {
    return await openCluster(options)
  } catch (cause) {
    const { listenAddress, peers, peerName: name, bus } = options
    const address = joinHostPort(listenAddress)
    const error = `the cluster cannot use ${address} (--cluster.listen-address): ${(cause as Error).message}`
    if (peers.length > 0) throw new Error(error, { cause })
    bus.emit({ type: 'cluster unavailable', error })
    return clusterOfOne({ name, address, since: options.clock.now() })
  }
}

async function openCluster(options: GossipClusterOptions): Promise<Cluster> {
  const { bus, random, scheduler, listenAddress, advertiseAddress, peerName, peers, resolver } = options
  const clock = new ClosableClock(options.clock)
  const listenIp = await ipOf(listenAddress.host || '0.0.0.0', resolver)
  const advertised =
    advertiseAddress === undefined
      ? isAnyAddress(listenIp)
        ? discoverAddress(options.allowPublicAddress)
        : listenIp
      : await ipOf(advertiseAddress.host, resolver)
  if (advertised === undefined && peers.length > 0) {
    throw new Error('no private IP address was found to advertise to the cluster: set --cluster.advertise-address')
  }
  const open =
    options.openTransport ?? (options.tls === undefined ? openTransport : await tlsTransport(options.tls, bus))
  let cluster: GossipCluster | undefined
  const state = new SharedState({
    clock,
    scheduler,
    tables: options.tables.filter(isGossiped),
    bus,
    hasOthers: () => cluster?.hasOthers ?? false,
    send: async (message, isOwn) => cluster?.send(message, isOwn),
    onChanged: (kind, keys) => {
      if (kind === 'notification log') for (const key of keys) cluster?.turns.recorded(key)
    },
    onMerged: (kind, keys) => {
      if (kind === 'notification log') for (const key of keys) cluster?.turns.notified(key)
    },
    onOtherPart: (name, data) => cluster?.channel.receive(name, data),
  })
  const list = await Memberlist.open({
    ...options,
    clock,
    random,
    scheduler,
    openTransport: (handlers) => open({ ip: listenIp, port: Number(listenAddress.port) }, handlers),
    self: {
      name: peerName,
      ip: advertised ?? '127.0.0.1',
      port: Number(advertiseAddress?.port ?? 0),
      // The incarnation must be greater than that of an earlier process with the same name, because other members may
      // still consider that process alive.
      incarnation: Math.floor(clock.now() / second),
      meta: Buffer.from(tocsinMetadata),
      versions: protocolVersions,
    },
    fanOut: Math.max(Math.floor(peers.length / 2), 3),
    application: state,
    onEvent: (event) => cluster?.memberChanged(event),
    onInvalid: (from, error) => bus.emit({ type: 'gossip invalid', from: addressText(from), error: `${error}` }),
    onAlive: (peer) => bus.emit({ type: 'cluster peer alive', peer }),
    onPacketsLost: (member) =>
      bus.emit({ type: 'cluster packets lost', peer: member.name, address: addressText(member) }),
    onAnswer: (member, took) => bus.emit({ type: 'cluster peer answered', peer: member.name, took }),
  })
  cluster = new GossipCluster({ ...options, clock }, { list, state })
  return cluster
}

class GossipCluster implements Cluster {
  readonly #options: GossipClusterOptions & { readonly clock: ClosableClock }
  readonly #list: Memberlist
  readonly #state: SharedState
  readonly #peers: PeerFinder
  /** Undefined if the command line has peers. */
  readonly #marker: JoinedMarker | undefined
  readonly #firstJoin = Promise.withResolvers<void>()
  /** When each of the other members has joined, as far as this instance knows. */
  readonly #joinedAt = new Map<string, Instant>()
  readonly channel: TocsinChannel
  readonly turns: GossipTurns
  readonly #startedAt: Instant
  #isSettled = false
  /** Resolves when this member has the state of the others. Undefined while it has. */
  #settling: Promise<void> | undefined

  constructor(
    options: GossipClusterOptions & { readonly clock: ClosableClock },
    { list, state }: { readonly list: Memberlist; readonly state: SharedState },
  ) {
    this.#options = options
    this.#list = list
    this.#state = state
    this.#startedAt = options.clock.now()
    this.#peers = new PeerFinder({ ...options, list })
    this.#marker = options.peers.length === 0 ? new JoinedMarker(options.storage) : undefined
    this.#settleBy(() => this.#joinPeers())
    onResumed(options.clock, () => this.#settleBy(() => this.#catchUp()))
    const log = options.tables.find(({ kind }) => kind === 'notification log')
    this.turns = new GossipTurns({
      clock: options.clock,
      self: list.self.name,
      settled: () => {
        // Reading the time reveals a suspension.
        options.clock.now()
        return this.#settling
      },
      members: () =>
        list.members
          .filter((member) => !list.isUnreachable(member))
          .map((member) => ({ name: member.name, reports: isTocsin(member) })),
      peerTimeout: options.peerTimeout,
      refreshLog: shareNextRun(() => this.#exchangeWith(this.#alertmanagers())),
      logVersion: (key) => {
        const row = log?.find(key)
        // Members delete expired entries at different times, and do not accept them from each other.
        return row !== undefined && row.expiresAt > options.clock.now() + this.clockOffset
          ? Math.floor(Number(row.version))
          : 0
      },
      resendEntry: (key) => state.share('notification log', [key]),
      report: (report) => this.channel.report(report),
    })
    this.channel = new TocsinChannel({
      ...options,
      list,
      tables: options.tables.filter((table) => !isGossiped(table)),
      onConnected: (member, hasGap) => {
        if (hasGap) void this.#exchangeWith([member])
        this.turns.reportAll()
      },
      onDisconnected: (member) => void this.#probe(member.name),
      onReports: (reports) => {
        for (const report of reports) this.turns.reported(report)
      },
    })
  }

  get name(): string {
    return this.#list.self.name
  }

  get state(): 'settling' | 'ready' {
    return this.#isSettled ? 'ready' : 'settling'
  }

  get members(): readonly ClusterMember[] {
    const { version } = this.#options
    return this.#list.members.map((member) => {
      const { name } = member
      const about = name === this.name ? { version } : this.channel.describe(member)
      return { name, address: addressText(member), since: this.#joinedAt.get(name) ?? this.#startedAt, ...about }
    })
  }

  get hasOthers(): boolean {
    return this.#list.members.length > 1
  }

  get clockOffset(): Duration {
    return this.channel.clockOffset
  }

  get problem(): string | undefined {
    const { missing } = this.#peers
    if (missing.length === 0) return undefined
    return `the ${missing.length === 1 ? 'replica' : 'replicas'} at ${missing.join(', ')} cannot be reached`
  }

  get stopped(): readonly string[] {
    return this.#peers.stopped
  }

  get isOpenToAll(): boolean {
    return this.#options.tls?.verifiesMembers !== true
  }

  get gossip(): GossipFigures {
    const { queued, health } = this.#list
    return { failedPeers: this.#peers.lost, queued, health }
  }

  /** Sends a message to all other members. Resolves when the next message may be sent. */
  async send(message: Buffer, isOwn: boolean): Promise<void> {
    // Gossip takes some hundred milliseconds, so a change of this member is also sent directly.
    if (isOwn) {
      this.channel.send(message)
      await sendDirectly(message, this.#alertmanagers(), { clock: this.#options.clock, list: this.#list })
    }
    // Gossip repeats small messages, because packets can get lost, and because two members may reach each other only
    // through a third one.
    if (message.length <= maxPacketMessage) this.#list.broadcast(message)
  }

  memberChanged(event: MemberEvent): void {
    const { bus } = this.#options
    const { member, type } = event
    const address = addressText(event.type === 'conflict' ? event.other : member)
    if (type === 'joined') {
      this.#joinedAt.set(member.name, this.#options.clock.now())
      this.#peers.memberJoined(member)
    }
    if (type === 'joined' && this.hasOthers) {
      this.#marker?.set(this.#options.clock.now())
      this.#firstJoin.resolve()
    }
    if (type === 'left') this.#peers.memberLeft(member, member.status === 'left')
    this.turns.membersChanged()
    this.channel.memberChanged(event)
    bus.emit({
      type: 'cluster changed',
      change: type,
      peer: member.name,
      address,
      ...(member.name === this.name && type !== 'conflict' && { isSelf: true }),
    })
    const protocol = type === 'joined' || type === 'updated' ? otherProtocolOf(member) : undefined
    if (protocol !== undefined) bus.emit({ type: 'cluster protocol differs', peer: member.name, protocol })
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#peers.stop()
    // The others take over as soon as this member has left. By then, they must know what it has sent.
    const handedOver = this.#state.sent().then(() => this.channel.close())
    await Promise.race([handedOver, pause(this.#options.clock, leaveTimeout)])
    await this.#list.leave(leaveTimeout)
    this.#options.clock.close()
    await this.#list[Symbol.asyncDispose]()
  }

  #others(): readonly Member[] {
    return this.#list.members.filter(({ name }) => name !== this.name)
  }

  /** The other members that only understand Alertmanager's messages. */
  #alertmanagers(): readonly Member[] {
    return this.#others().filter((member) => !isTocsin(member))
  }

  async #probe(name: string): Promise<void> {
    const member = this.#others().find((other) => other.name === name)
    if (member !== undefined) await this.#list.probe(member)
    this.turns.membersChanged()
  }

  /** Makes no attempts to notify until `task` has ended. Does nothing if such a task is already under way. */
  #settleBy(task: () => Promise<void>): void {
    this.#settling ??= task().finally(() => {
      this.#settling = undefined
    })
  }

  async #catchUp(): Promise<void> {
    this.channel.catchUp()
    await Promise.all([this.#exchangeWith(this.#others()), this.#caughtUp()])
  }

  #caughtUp(): Promise<void> {
    return Promise.race([this.channel.caughtUp(), pause(this.#options.clock, catchUpPatience)])
  }

  async #exchangeWith(members: readonly Member[]): Promise<void> {
    const exchanged = Promise.allSettled(members.map((member) => this.#list.exchange(member)))
    await Promise.race([exchanged, pause(this.#options.clock, exchangePatience)])
  }

  /**
   * Joins the peers of the command line, or without any, waits for the members that had joined an earlier process.
   * Takes at most `settleTimeout`.
   */
  async #joinPeers(): Promise<void> {
    const { clock, bus, settleTimeout } = this.#options
    const startedAt = clock.now()
    const wasJoined = this.#marker?.wasSet === true
    const found = wasJoined ? this.#awaitFormerMembers() : this.#peers.joinAll()
    const limit = wasJoined ? Math.min(settleTimeout, maxRejoinWait) : settleTimeout
    await Promise.race([found.then(() => this.#caughtUp()), pause(clock, limit)])
    // Not earlier, because the next start must wait too if this process is killed during the wait.
    if (wasJoined && !this.hasOthers) this.#marker?.remove()
    this.#isSettled = true
    // The incarnation of a Tocsin begins with the second of its start, and that of an Alertmanager with 1.
    if (this.#others().some(({ incarnation }) => incarnation * second < startedAt - headStart))
      bus.emit({ type: 'running cluster joined' })
    bus.emit({ type: 'cluster settled', members: this.#list.members.length, took: clock.now() - startedAt })
  }

  /** Resolves when a member has joined, and this one has its state. The member is known before its state is merged. */
  async #awaitFormerMembers(): Promise<void> {
    this.#options.bus.emit({ type: 'cluster members awaited' })
    await this.#firstJoin.promise
    await Promise.allSettled(this.#others().map((member) => this.#list.exchange(member)))
  }
}

/** Loads Node.js' TLS only when it is needed, because loading it takes some time. */
async function tlsTransport(tls: TransportTls, bus: EventBus): Promise<typeof openTransport> {
  const { openTlsTransport } = await import('../memberlist/tls-transport.ts')
  return observedTransport((address, handlers) => openTlsTransport(address, handlers, tls), bus)
}

async function ipOf(host: string, resolver: Pick<HostResolver, 'resolve'>): Promise<string> {
  const [first] = await resolver.resolve(host).catch(() => [])
  if (first === undefined) throw new Error(`the name ${host} has no address`)
  return first.address
}
