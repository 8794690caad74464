// A member of a cluster that speaks the protocol of hashicorp/memberlist, which all Alertmanagers speak. It knows the
// other members, spreads messages among them by gossip, and exchanges the whole state with one of them from time to
// time.

import type { Duplex } from 'node:stream'
import type { Duration } from '../../model/time/instant.ts'
import { type Clock, every, pause, type Timer } from '../../platform/event-loop/clock.ts'
import type { FairScheduler } from '../../platform/event-loop/fair-scheduler.ts'
import { BroadcastQueue, transmissionsFor } from './broadcast-queue.ts'
import { FailureDetector } from './failure-detector.ts'
import { type Member, type MemberEvent, MemberTable } from './member-table.ts'
import {
  decodeAccusation,
  decodeAlive,
  decodeIndirectPing,
  decodePing,
  encodeAlive,
  encodeMessage,
  encodePing,
  type MemberAddress,
  type MemberInfo,
  MessageFields,
  messageType,
  type Ping,
  ProtocolError,
} from './message.ts'
import { maxPacketSize, type PackedMessage, packetOverhead, packMessages, unpackMessages } from './packet.ts'
import { pickRandom } from './pick-random.ts'
import { encodePushPull, type PushPull, readPushPull } from './push-pull.ts'
import type { StreamMessage } from './stream-reader.ts'
import { type StreamAnswer, Streams } from './streams.ts'
import type { Transport, TransportHandlers } from './transport.ts'

/** The state that the members share. */
export interface Application {
  /** Encodes the whole state, so that it can be sent to another member. */
  encodeState(): Promise<Buffer>
  /** Takes over what is newer in the state of another member. Rejects when that state is invalid. */
  mergeState(state: Buffer): Promise<void>
  /** Takes a message that another member has spread. Never rejects. A persistent connection waits for the result. */
  receive(message: Buffer): Promise<void> | void
}

export interface MemberlistOptions {
  readonly clock: Clock
  readonly random: () => number
  readonly scheduler: FairScheduler
  readonly openTransport: (handlers: TransportHandlers) => Promise<Transport>
  /** This member as the others will know it. Port 0 stands for the port of the transport. */
  readonly self: MemberInfo
  /** Only members with the same label understand each other. '' for none. */
  readonly label: string
  readonly gossipInterval: Duration
  readonly pushPullInterval: Duration
  readonly probeInterval: Duration
  readonly probeTimeout: Duration
  /** How long an exchange by TCP may take. */
  readonly tcpTimeout: Duration
  /**
   * How many members get gossip at once. This is also the `multiplier` of `transmissionsFor` for the application's
   * messages.
   */
  readonly fanOut: number
  readonly application: Application
  readonly onEvent: (event: MemberEvent) => void
  /** Called for a message that breaks the protocol, or that belongs to another cluster. */
  readonly onInvalid: (from: MemberAddress, error: unknown) => void
  readonly onAnswer?: (member: Member, took: Duration) => void
  /** See FailureDetectorOptions. */
  readonly onPacketsLost?: (member: Member) => void
  /** See MemberTableOptions. */
  readonly onAlive?: (name: string) => void
}

/** The `multiplier` of `transmissionsFor` for messages about members. As in memberlist. */
const membershipTransmissions = 4

/** The first version of the protocol that has checksums. */
const checksumVersion = 5

export class Memberlist implements AsyncDisposable {
  readonly #options: MemberlistOptions
  readonly #transport: Transport
  readonly #table: MemberTable
  readonly #detector: FailureDetector
  /** Messages about members. They are sent before all others, because a member that is not known receives nothing. */
  readonly #membership = new BroadcastQueue()
  readonly #messages = new BroadcastQueue()
  #timers: readonly Timer[] | undefined
  readonly #streams: Streams
  #isClosed = false

  /** Starts to listen. Rejects when the address is not available. */
  static async open(options: MemberlistOptions): Promise<Memberlist> {
    let list: Memberlist | undefined
    const transport = await options.openTransport({
      onPacket: (packet, from) => list?.receivePacket(packet, from),
      onConnection: (socket, from) => (list === undefined ? socket.destroy() : void list.#streams.accept(socket, from)),
      onInvalid: options.onInvalid,
    })
    list = new Memberlist(options, transport)
    return list
  }

  private constructor(options: MemberlistOptions, transport: Transport) {
    const { clock, random, self, probeInterval, probeTimeout, onEvent } = options
    this.#options = options
    this.#transport = transport
    this.#streams = new Streams({
      clock,
      scheduler: options.scheduler,
      timeout: options.tcpTimeout,
      label: options.label,
      onMessage: (message) => this.#answer(message),
      onInvalid: options.onInvalid,
    })
    this.#table = new MemberTable({
      clock,
      self: { ...self, port: self.port || transport.address.port },
      probeInterval,
      broadcast: (name, message) =>
        this.#membership.add(message, { subject: name, transmissions: this.#transmissions(membershipTransmissions) }),
      onEvent: (event) => {
        if (event.type === 'joined') {
          this.#detector.forgetProblems(event.member.name)
          this.#startRounds()
        }
        onEvent(event)
      },
      ...(options.onAlive && { onAlive: options.onAlive }),
    })
    this.#detector = new FailureDetector({
      clock,
      random,
      table: this.#table,
      probeInterval,
      probeTimeout,
      send: (message, to) => this.#send([message], to),
      pingByStream: (ping, to, onConnected) => this.#pingByStream(ping, to, onConnected),
      onAnswer: options.onAnswer ?? (() => undefined),
      onPacketsLost: options.onPacketsLost ?? (() => undefined),
    })
    this.#table.announce()
  }

  get self(): Member {
    return this.#table.self
  }

  /** The members that take part, including this one. */
  get members(): readonly Member[] {
    return this.#table.participants()
  }

  /** How many messages wait to be spread. */
  get queued(): number {
    return this.#messages.size
  }

  /** From 0 (good) to 7. Grows when probes fail and this member itself is probably the cause. */
  get health(): number {
    return this.#detector.health
  }

  /** Exchanges the state with a member, and so joins its cluster. Rejects when that fails. */
  async join(address: MemberAddress): Promise<void> {
    await this.#exchange(address, true)
  }

  /** Exchanges the state with a member now. Rejects when that fails. */
  async exchange(member: Member): Promise<void> {
    await this.#exchange(member, false)
  }

  /** Pings an address. Resolves with whether a member has answered, which need not be a known one. */
  hasMemberAt(address: MemberAddress): Promise<boolean> {
    return this.#detector.hasMemberAt(address)
  }

  /** Spreads a message by gossip. The message has to fit into a packet. */
  broadcast(message: Buffer): void {
    const { fanOut } = this.#options
    this.#messages.add(asUserMessage(message), { transmissions: this.#transmissions(fanOut) })
  }

  /**
   * Whether a member probably does not run, or cannot be reached. It may take some more seconds until it is no longer
   * in `members`.
   */
  isUnreachable({ name }: Member): boolean {
    return this.#detector.isUnreachable(name)
  }

  /** Whether packets to a member probably get lost, so that a message for it should be sent by TCP. */
  losesPackets({ name }: Member): boolean {
    return this.#detector.losesPackets(name)
  }

  /** Sends a message to a member by UDP. It may get lost. */
  sendPacket(message: Buffer, to: Member): void {
    this.#send([asUserMessage(message)], to)
  }

  /** Sends a message of any size to a member by TCP. Rejects when that fails. */
  async sendStream(message: Buffer, to: MemberAddress): Promise<void> {
    const head = encodeMessage(messageType.user, { UserMsgLen: message.length })
    await this.#streams.send(this.#transport, to, Buffer.concat([head, message]))
  }

  /** Opens a persistent connection to a Tocsin. Rejects when that fails. */
  connect(to: Member): Promise<Duplex> {
    const head = encodeMessage(messageType.persistent, { Node: to.name })
    // The other member may not have heard of this one yet.
    return this.#streams.openPersistent(this.#transport, to, Buffer.concat([head, encodeAlive(this.self)]))
  }

  /** Finds out now whether a member still answers. Afterwards, `isUnreachable` has the result. */
  probe(member: Member): Promise<void> {
    return this.#detector.probe(member)
  }

  /** Declares to the others that this member leaves, and gives the message some time to spread. */
  async leave(timeout: Duration): Promise<void> {
    const { clock, gossipInterval } = this.#options
    const others = this.members.length - 1
    this.#table.leave()
    const end = clock.now() + timeout
    while (others > 0 && this.#membership.size > 0 && clock.now() < end) {
      this.#gossip()
      await pause(clock, gossipInterval)
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isClosed = true
    for (const timer of this.#timers ?? []) timer.cancel()
    this.#detector.stop()
    this.#table.close()
    this.#streams.close()
    await this.#transport[Symbol.asyncDispose]()
  }

  receivePacket(packet: Buffer, from: MemberAddress): void {
    if (this.#isClosed) return
    try {
      for (const message of unpackMessages(packet, this.#options.label)) this.#receive(message, from)
    } catch (error) {
      this.#options.onInvalid(from, error)
    }
  }

  #receive({ type, body }: PackedMessage, from: MemberAddress): void {
    if (type === messageType.user) {
      void this.#options.application.receive(body)
      return
    }
    const fields = MessageFields.in(body)
    switch (type) {
      case messageType.ping:
        this.#detector.answer(decodePing(fields), from)
        break
      case messageType.indirectPing:
        this.#detector.help(decodeIndirectPing(fields), from)
        break
      case messageType.ack:
        this.#detector.answered(fields.number('SeqNo'), 'ack')
        break
      case messageType.nack:
        this.#detector.answered(fields.number('SeqNo'), 'nack')
        break
      case messageType.alive:
        this.#table.alive(decodeAlive(fields))
        break
      case messageType.suspect:
        this.#table.suspect(decodeAccusation(fields))
        break
      case messageType.dead:
        this.#table.dead(decodeAccusation(fields))
        break
      default:
        throw new ProtocolError(`a packet cannot have messages of type ${type}`)
    }
  }

  /** Probes and gossip begin when the first member joins. Most servers have none, and need not wake up for them. */
  #startRounds(): void {
    if (this.#timers !== undefined || this.#isClosed) return
    const { clock, gossipInterval, pushPullInterval } = this.#options
    this.#detector.start()
    this.#timers = [
      ...regularly(clock, gossipInterval, () => this.#gossip()),
      ...regularly(clock, pushPullInterval, () => void this.#exchangeWithRandomMember()),
    ]
  }

  /**
   * Sends the waiting messages to a few random members. These may include members that died lately, in case they are
   * alive after all.
   */
  #gossip(): void {
    const { fanOut, random, label } = this.#options
    const queues = [this.#membership, this.#messages]
    const audience = this.#table.all().filter(({ name, status }) => name !== this.self.name && status !== 'left')
    for (const member of pickRandom(audience, fanOut, random)) this.#send(takeForPacket(queues, label), member)
  }

  #send(messages: readonly Buffer[], to: MemberAddress): void {
    if (this.#isClosed) return
    const { label } = this.#options
    const member = this.#table.all().find(({ ip, port }) => ip === to.ip && port === to.port)
    const hasChecksum = (member?.versions[1] ?? 0) >= checksumVersion
    for (const packet of packMessages(messages, { label, hasChecksum })) this.#transport.send(packet, to)
  }

  #transmissions(multiplier: number): number {
    return transmissionsFor(this.members.length, multiplier)
  }

  async #exchangeWithRandomMember(): Promise<void> {
    const { name } = this.self
    const others = this.#table.all().filter((member) => member.name !== name && member.status === 'alive')
    const [member] = pickRandom(others, 1, this.#options.random)
    // A failure is not reported. The failure detector finds out whether the member is alive, and the next exchange
    // follows soon.
    if (member !== undefined) await this.#exchange(member, false).catch(() => undefined)
  }

  async #exchange(address: MemberAddress, isJoin: boolean): Promise<void> {
    const message = async (): Promise<Buffer> => encodePushPull(await this.#localState(isJoin))
    const read = async ({ type, reader }: StreamMessage): Promise<PushPull> => {
      if (type === messageType.error)
        throw new Error(`the other member refuses: ${(await reader.fields()).text('Error')}`)
      if (type !== messageType.pushPull) throw new ProtocolError(`an answer of type ${type}`)
      return readPushPull(reader)
    }
    await this.#merge(await this.#streams.request(this.#transport, { to: address, message, read }))
  }

  async #localState(isJoin: boolean): Promise<PushPull> {
    return { members: this.#table.all(), state: await this.#options.application.encodeState(), isJoin }
  }

  async #merge({ members, state }: PushPull): Promise<void> {
    this.#table.merge(members)
    if (state.length > 0) await this.#options.application.mergeState(state)
  }

  async #pingByStream(ping: Ping, to: MemberAddress, onConnected: () => void): Promise<boolean> {
    const message = async (): Promise<Buffer> => {
      onConnected()
      return encodePing(ping, this.self.name)
    }
    const read = async ({ type, reader }: StreamMessage): Promise<boolean> =>
      type === messageType.ack && (await reader.fields()).number('SeqNo') === ping.sequence
    return this.#streams.request(this.#transport, { to, message, read }).catch(() => false)
  }

  async #answer({ type, reader }: StreamMessage): Promise<StreamAnswer | undefined> {
    switch (type) {
      case messageType.pushPull: {
        const remote = await readPushPull(reader)
        // A member that joins has to be known before the state is encoded, so that it receives the changes that the
        // state lacks.
        this.#table.merge(remote.members)
        const message = encodePushPull(await this.#localState(remote.isJoin))
        return { message, afterwards: () => this.#merge({ ...remote, members: [] }) }
      }
      case messageType.persistent: {
        // After a restart, others still try for a while to reach the previous process at this address.
        if ((await reader.fields()).text('Node') !== this.self.name) return undefined
        const [next] = await reader.bytes(1)
        if (next !== messageType.alive) throw new ProtocolError('a persistent connection without a sender')
        const sender = decodeAlive(await reader.fields())
        this.#table.alive(sender)
        if (!this.members.some(({ name }) => name === sender.name)) return undefined
        this.#detector.connected(sender.name)
        return { message: Buffer.of(messageType.ack), onNext: async (next) => this.#options.application.receive(next) }
      }
      case messageType.user: {
        const size = (await reader.fields()).number('UserMsgLen')
        void this.#options.application.receive(await reader.bytes(size))
        return undefined
      }
      case messageType.ping: {
        const { sequence, target } = decodePing(await reader.fields())
        if (target !== '' && target !== this.self.name) throw new ProtocolError(`a ping for ${target}`)
        return { message: encodeMessage(messageType.ack, { SeqNo: sequence, Payload: Buffer.alloc(0) }) }
      }
      default:
        throw new ProtocolError(`a connection cannot start with a message of type ${type}`)
    }
  }
}

/** Runs a task once in each interval. As in memberlist, an interval of 0 disables the task, so no timer is returned. */
function regularly(clock: Clock, interval: Duration, task: () => void): readonly Timer[] {
  return interval > 0 ? [every(clock, interval, task)] : []
}

/** Takes as many messages as fit into one packet. Each queue gets the room that the queues before it have left. */
function takeForPacket(queues: readonly BroadcastQueue[], label: string): readonly Buffer[] {
  const lengthFieldSize = 2
  let room = maxPacketSize - packetOverhead(label)
  return queues.flatMap((queue) => {
    const messages = queue.take(room, lengthFieldSize)
    for (const { length } of messages) room -= lengthFieldSize + length
    return messages
  })
}

function asUserMessage(message: Buffer): Buffer {
  return Buffer.concat([Buffer.of(messageType.user), message])
}
