// Shares a table among Tocsins only. A member first offers the keys and versions of its changed rows. The others
// request only the rows that they need.

import { errorMessage } from '../../model/error-message.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import type { FairScheduler } from '../../platform/event-loop/fair-scheduler.ts'
import type { SharedTable } from '../cluster.ts'

/** The names of the messages. */
const offerPart = 'tocsin/offer'
const requestPart = 'tocsin/request'
const rowsPart = 'tocsin/rows'
/** Asks a member to offer all of its rows. */
const catchUpPart = 'tocsin/catch-up'
/** Follows the rows for the last request after an offer of all rows. */
const completePart = 'tocsin/complete'

/** The maximum number of rows in one offer. */
const maxOffered = 2000

/** In bytes. When a message with rows has reached this size, the remaining rows follow in another message. */
const maxRowsSize = 1 << 20

/** In bytes. While more rows wait to be merged, no further message is read from their sender. */
const maxBacklog = 2 * maxRowsSize

export interface RowOffersOptions {
  /** The name of this member. */
  readonly self: string
  readonly table: SharedTable
  readonly scheduler: FairScheduler
  readonly bus: EventBus
  /** Returns the names of the other Tocsins. */
  readonly others: () => readonly string[]
  /** Sends a message to a member. Never rejects. */
  readonly send: (to: string, part: string, data: Buffer) => Promise<void>
  /** Called when `isCompleteFrom` has become true for a member. */
  readonly onComplete: () => void
}

export class RowOffers {
  readonly #options: RowOffersOptions
  /** Stops listening for changes. Undefined while there are no other Tocsins. */
  #unsubscribe: (() => void) | undefined
  /** The members that have offered all of their rows, and have sent the requested ones. */
  readonly #complete = new Set<string>()
  /**
   * For each member, resolves when its requests are answered. One is answered at a time, so that few rows wait in its
   * connection.
   */
  readonly #answering = new Map<string, Promise<void>>()
  /** Resolves when all received rows are merged. */
  #merging: Promise<void> = Promise.resolve()
  /** The size of the rows that are not merged yet. */
  #backlog = 0

  constructor(options: RowOffersOptions) {
    this.#options = options
  }

  get kind(): SharedTable['kind'] {
    return this.#options.table.kind
  }

  /** Call this method when a member has joined or left. */
  memberChanged(name: string): void {
    this.#complete.delete(name)
    this.#answering.delete(name)
    const { table, others } = this.#options
    if (others().length === 0) this.close()
    else this.#unsubscribe ??= table.subscribe((keys) => void this.#offer(keys, { to: others(), isAll: false }))
  }

  /** Offers all rows to a member that has joined, or may have missed offers. */
  offerAll(to: string): void {
    void this.#offer(this.#options.table.keys(), { to: [to], isAll: true })
  }

  /** Asks the other members to offer all rows again. */
  catchUp(): void {
    const { self, others, send } = this.#options
    this.#complete.clear()
    for (const name of others()) void send(name, catchUpPart, Buffer.from(self))
  }

  /** Whether this member has got all rows that it needs of another one, since that has joined or since `catchUp`. */
  isCompleteFrom(name: string): boolean {
    return this.#complete.has(name)
  }

  /**
   * Handles one of these messages from another member, and ignores all others. Throws an Error if the message is
   * invalid.
   */
  receive(part: string, data: Uint8Array): void {
    const { self, table, send } = this.#options
    if (part === offerPart) {
      const { from, rows, isLast } = decodeOffer(data)
      const keys = rows.filter(([key, version]) => table.needs(key, version)).map(([key]) => key)
      if (keys.length > 0 || isLast) void send(from, requestPart, encode({ from: self, keys, isLast }))
    }
    if (part === requestPart) this.#answer(decodeRequest(data))
    if (part === rowsPart) {
      this.#backlog += data.length
      this.#merging = this.#merging.then(() => this.#merge(data))
    }
    if (part !== catchUpPart && part !== completePart) return
    const from = Buffer.from(data).toString()
    if (!this.#options.others().includes(from)) return
    if (part === catchUpPart) this.offerAll(from)
    else void this.#merging.then(() => this.#completed(from))
  }

  /** Returns a promise if rows arrive faster than they are merged. It resolves when more may be read. */
  drained(): Promise<void> | undefined {
    return this.#backlog > maxBacklog ? this.#merging : undefined
  }

  close(): void {
    this.#unsubscribe?.()
    this.#unsubscribe = undefined
  }

  #completed(from: string): void {
    this.#complete.add(from)
    this.#options.onComplete()
  }

  #answer(request: Request): void {
    if (!this.#options.others().includes(request.from)) return
    const previous = this.#answering.get(request.from) ?? Promise.resolve()
    this.#answering.set(
      request.from,
      previous.then(() => this.#sendRows(request)),
    )
  }

  async #offer(
    keys: Iterable<string>,
    { to, isAll }: { readonly to: readonly string[]; readonly isAll: boolean },
  ): Promise<void> {
    const { self, table, scheduler, send } = this.#options
    const budget = scheduler.startJob()
    let rows: OfferedRow[] = []
    const sendOffer = async (isLast: boolean): Promise<void> => {
      const offer = encode({ from: self, rows, isLast })
      rows = []
      await Promise.all(to.map((name) => send(name, offerPart, offer)))
    }
    for (const key of [...keys]) {
      const row = table.find(key)
      if (row !== undefined) rows.push([key, row.version])
      if (rows.length >= maxOffered) await sendOffer(false)
      if (budget.countItem()) await budget.yield()
    }
    if (rows.length > 0 || isAll) await sendOffer(isAll)
  }

  async #sendRows({ from, keys, isLast }: Request): Promise<void> {
    const { table, scheduler, send, bus } = this.#options
    const budget = scheduler.startJob()
    let rows: Uint8Array[] = []
    let size = 0
    for (const [index, key] of keys.entries()) {
      const bytes = table.find(key)?.bytes
      if (bytes !== undefined) {
        rows.push(bytes)
        size += bytes.length
      }
      if (size >= maxRowsSize || (index === keys.length - 1 && size > 0)) {
        await send(from, rowsPart, Buffer.concat(rows))
        bus.emit({ type: 'rows shared', kind: table.kind, direction: 'sent', count: rows.length })
        rows = []
        size = 0
      }
      if (budget.countItem()) await budget.yield()
    }
    if (isLast) await send(from, completePart, Buffer.from(this.#options.self))
  }

  async #merge(data: Uint8Array): Promise<void> {
    const { table, bus } = this.#options
    try {
      const { length: count } = await table.merge(data)
      bus.emit({ type: 'rows shared', kind: table.kind, direction: 'received', count })
    } catch (error) {
      bus.emit({ type: 'gossip invalid', error: errorMessage(error) })
    }
    this.#backlog -= data.length
  }
}

type OfferedRow = readonly [key: string, version: string]

interface Offer {
  /** The name of the member that has the rows. */
  readonly from: string
  readonly rows: readonly OfferedRow[]
  /** Whether this is the last part of an offer of all rows. */
  readonly isLast: boolean
}

interface Request {
  /** The name of the member that needs the rows. */
  readonly from: string
  readonly keys: readonly string[]
  /** As in the offer that this request answers. */
  readonly isLast: boolean
}

function encode(message: Offer | Request): Buffer {
  return Buffer.from(JSON.stringify(message))
}

function decodeOffer(data: Uint8Array): Offer {
  const { from, rows, isLast } = decode<Offer>(data)
  if (typeof from !== 'string' || !Array.isArray(rows) || !rows.every((row) => isListOfTexts(row) && row.length === 2))
    throw new Error('an invalid offer of rows')
  return { from, rows, isLast: isLast === true }
}

function decodeRequest(data: Uint8Array): Request {
  const { from, keys, isLast } = decode<Request>(data)
  if (typeof from !== 'string' || !isListOfTexts(keys)) throw new Error('an invalid request for rows')
  return { from, keys, isLast: isLast === true }
}

function decode<T>(data: Uint8Array): { readonly [K in keyof T]?: unknown } {
  return (JSON.parse(Buffer.from(data).toString()) ?? {}) as { readonly [K in keyof T]?: unknown }
}

function isListOfTexts(value: unknown): value is readonly string[] {
  return Array.isArray(value) && value.every((item) => typeof item === 'string')
}
