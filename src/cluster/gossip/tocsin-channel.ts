// What the Tocsins of a cluster exchange beyond Alertmanager's gossip: reports about attempts to notify, the times of
// their clocks, and offers of rows that Alertmanagers do not have. All of it goes over one persistent connection to
// each of them.

import { type Duration, second } from '../../model/time/instant.ts'
import { type Clock, every, pause } from '../../platform/event-loop/clock.ts'
import { nextIteration } from '../../platform/event-loop/next-iteration.ts'
import type { ClusterContext, ClusterMember, SharedTable } from '../cluster.ts'
import { MemberClocks } from '../member-clocks.ts'
import type { Member, MemberEvent } from '../memberlist/member-table.ts'
import type { Memberlist } from '../memberlist/memberlist.ts'
import { PeerConnection } from './peer-connection.ts'
import { RowOffers } from './row-offers.ts'
import { batchInterval, partOf } from './shared-state.ts'
import {
  type AttemptReport,
  decodeGreeting,
  decodeReports,
  encodeMessage,
  type Greeting,
  greetingPart,
  reportsPart,
  tocsinMetadata,
} from './tocsin-messages.ts'

/** How often the members greet each other. */
const greetingInterval: Duration = 10 * second

/** How often the members offer each other all records. */
const recordOfferInterval: Duration = 60 * second

/** The maximum number of reports in one message. A member handles a message without a break. */
const maxReports = 500

export interface TocsinChannelOptions extends ClusterContext {
  readonly clock: Clock
  readonly list: Memberlist
  /** The tables that only Tocsins share. */
  readonly tables: readonly SharedTable[]
  readonly onReports: (reports: readonly AttemptReport[]) => void
  /**
   * Called when the connection to a member was opened.
   * @param hasGap whether the member may have missed messages
   */
  readonly onConnected: (member: Member, hasGap: boolean) => void
  /** Called when the connection to a member has ended unexpectedly. */
  readonly onDisconnected: (member: Member) => void
}

export class TocsinChannel {
  readonly #options: TocsinChannelOptions
  readonly #offers: readonly RowOffers[]
  readonly #clocks: MemberClocks
  /** What each other Tocsin has said of itself in its last greeting. */
  readonly #greeted = new Map<string, Pick<Greeting, 'version' | 'configHash'>>()
  /** Reports that have not been sent yet. */
  readonly #reports: AttemptReport[] = []
  #isReporting = false
  /** The connection to each other Tocsin, by name. */
  readonly #connections = new Map<string, PeerConnection>()
  #onProgress: () => void = () => undefined
  #isClosed = false

  constructor(options: TocsinChannelOptions) {
    this.#options = options
    const { list, clock, bus, scheduler, tables } = options
    this.#clocks = new MemberClocks(options)
    this.#offers = tables.map(
      (table) =>
        new RowOffers({
          self: list.self.name,
          table,
          scheduler,
          bus,
          others: () => [...this.#connections.keys()],
          onComplete: () => this.#onProgress(),
          send: async (to, part, data) => this.#connections.get(to)?.send(partOf(prefixOf(table) + part, data)),
        }),
    )
    every(clock, greetingInterval, () => this.send(this.#greeting()))
    every(clock, recordOfferInterval, () => this.#offerRecords())
  }

  get clockOffset(): Duration {
    return this.#clocks.offset
  }

  /** Returns what is known of another Tocsin. */
  describe(member: Member): Pick<ClusterMember, 'version' | 'configHash' | 'clockOffset'> {
    const { name } = member
    const protocol = otherProtocolOf(member)
    if (protocol !== undefined) return { version: `(protocol ${protocol})` }
    const clockOffset = this.#clocks.offsetOf(name)
    return { ...this.#greeted.get(name), ...(clockOffset !== undefined && { clockOffset }) }
  }

  memberChanged({ member, type }: MemberEvent): void {
    if (type === 'conflict' || this.#isClosed) return
    const { name } = member
    this.#connections.get(name)?.destroy()
    this.#connections.delete(name)
    this.#clocks.forget(name)
    this.#greeted.delete(name)
    if (type !== 'left' && isTocsin(member)) this.#connections.set(name, this.#connect(member))
    for (const offers of this.#offers) offers.memberChanged(name)
    this.#onProgress()
  }

  /** Asks the other Tocsins for the rows that this one may have missed. */
  catchUp(): void {
    for (const offers of this.#offers) offers.catchUp()
  }

  /**
   * Resolves when this member has the time, the attempts and the rows of all other Tocsins. For one caller at a time.
   */
  async caughtUp(): Promise<void> {
    const isKnown = (name: string): boolean =>
      this.#greeted.has(name) && this.#offers.every((offers) => offers.isCompleteFrom(name))
    while (![...this.#connections.keys()].every(isKnown)) {
      await new Promise<void>((resolve) => {
        this.#onProgress = resolve
      })
    }
  }

  /** Sends a message to all other Tocsins. */
  send(message: Buffer): void {
    for (const connection of this.#connections.values()) void connection.send(message)
  }

  /** Sends a report in the next event loop iteration, or with the next batch if reports have just been sent. */
  report(report: AttemptReport): void {
    if (this.#connections.size === 0) return
    this.#reports.push(report)
    if (!this.#isReporting) void this.#sendBatches()
  }

  /**
   * Handles a message by its name. Returns a promise if the next one must not be read before it resolves. Throws an
   * Error if the message is invalid.
   */
  receive(part: string, data: Uint8Array): Promise<void> | undefined {
    if (part === reportsPart) this.#options.onReports(decodeReports(data))
    if (part === greetingPart) {
      const { name, now, ...about } = decodeGreeting(data)
      if (!this.#connections.has(name)) return
      this.#greeted.set(name, about)
      this.#clocks.received(name, now)
      this.#onProgress()
    }
    for (const offers of this.#offers) {
      const prefix = prefixOf(offers)
      if (part.startsWith(prefix)) offers.receive(part.slice(prefix.length), data)
    }
    return this.#offers.map((offers) => offers.drained()).find((drained) => drained !== undefined)
  }

  /** Resolves when the other Tocsins have received everything. */
  async close(): Promise<void> {
    this.#isClosed = true
    for (const offers of this.#offers) offers.close()
    this.#sendReports()
    await Promise.all([...this.#connections.values()].map((connection) => connection.close()))
  }

  /** A change may have reached only some members, and unlike an alert, a record is not sent again by its client. */
  #offerRecords(): void {
    const offers = this.#offers.find(({ kind }) => kind === 'records')
    for (const name of this.#connections.keys()) offers?.offerAll(name)
  }

  #connect(member: Member): PeerConnection {
    const { clock, list, onConnected, onDisconnected } = this.#options
    const connection = new PeerConnection({
      clock,
      connect: () => list.connect(member),
      onOpen: (hasGap) => {
        onConnected(member, hasGap)
        // The reports come first, because a member that joins may notify as soon as it has the greeting.
        this.#sendReports()
        void connection.send(this.#greeting())
        for (const offers of this.#offers) offers.offerAll(member.name)
      },
      onBroken: () => onDisconnected(member),
    })
    return connection
  }

  async #sendBatches(): Promise<void> {
    this.#isReporting = true
    await nextIteration()
    while (this.#reports.length > 0) {
      this.#sendReports()
      await pause(this.#options.clock, batchInterval)
    }
    this.#isReporting = false
  }

  #sendReports(): void {
    while (this.#reports.length > 0) this.send(partOf(reportsPart, encodeMessage(this.#reports.splice(0, maxReports))))
  }

  #greeting(): Buffer {
    const { list, clock, version, configHash } = this.#options
    return partOf(
      greetingPart,
      encodeMessage({ name: list.self.name, version, now: clock.now(), configHash: configHash?.() }),
    )
  }
}

/** Returns what precedes the names of the messages about a table. Those about alerts have no prefix. */
function prefixOf({ kind }: Pick<SharedTable, 'kind'>): string {
  return kind === 'alerts' ? '' : `${kind}:`
}

const ownMetadata = Buffer.from(tocsinMetadata)

/** Whether a member is a Tocsin that speaks this version of the protocol. */
export function isTocsin({ meta }: Member): boolean {
  return meta.equals(ownMetadata)
}

/** Returns the version of the protocol if the member is a Tocsin that speaks another one. */
export function otherProtocolOf(member: Member): string | undefined {
  return isTocsin(member) ? undefined : /^tocsin\/(\d{1,9})/.exec(member.meta.toString())?.[1]
}
