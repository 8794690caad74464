// The messages with which members share their state. They have Alertmanager's format (cluster/clusterpb/cluster.proto):
// a message has the name of a table, and rows. A change that gets lost on the way arrives with the next exchange of the
// whole state.

import { ProtobufMessage } from '../../formats/delimited-protobuf.ts'
import { bytesField, messageChunks } from '../../formats/protobuf-writer.ts'
import { errorMessage } from '../../model/error-message.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import type { Duration } from '../../model/time/instant.ts'
import { type Clock, pause } from '../../platform/event-loop/clock.ts'
import type { FairScheduler } from '../../platform/event-loop/fair-scheduler.ts'
import { nextIteration } from '../../platform/event-loop/next-iteration.ts'
import type { SharedTable } from '../cluster.ts'
import type { Application } from '../memberlist/memberlist.ts'

/** The names of the tables in messages, which are Alertmanager's. */
const partNames = { silences: 'sil', 'notification log': 'nfl' } as const

/**
 * The shortest time between two messages of the same kind. In a storm, a message for each notification would cost more
 * than the notification.
 */
export const batchInterval: Duration = 20

/**
 * Encoded rows are copied into memory of their own in such chunks. A small buffer keeps its whole pool alive, with the
 * garbage of the encoding, which is several times the size of the rows.
 */
const rowsPerChunk = 100

export type GossipedTable = SharedTable & { readonly kind: keyof typeof partNames }

export function isGossiped(table: SharedTable): table is GossipedTable {
  return table.kind in partNames
}

export interface SharedStateOptions {
  readonly clock: Clock
  readonly scheduler: FairScheduler
  readonly bus: EventBus
  readonly tables: readonly GossipedTable[]
  /** Whether there are other members. Without them, changes are not encoded. */
  readonly hasOthers: () => boolean
  /**
   * Sends a change to the other members. Resolves when the next change may be sent, and never rejects.
   * @param isOwn false for a change that another member has sent, and that should be passed on
   */
  readonly send: (message: Buffer, isOwn: boolean) => Promise<void>
  /** Called when this member has changed rows, with their keys. */
  readonly onChanged: (kind: SharedTable['kind'], keys: readonly string[]) => void
  /** Called when rows of another member were taken over, with their keys. */
  readonly onMerged: (kind: SharedTable['kind'], keys: readonly string[]) => void
  /** Called for each message whose name is not that of a table. See `TocsinChannel.receive`. */
  readonly onOtherPart: (name: string, data: Uint8Array) => Promise<void> | undefined
}

export class SharedState implements Application {
  readonly #options: SharedStateOptions
  /** For each table, the keys of the changed rows that are still to be sent. */
  readonly #changes: ReadonlyMap<GossipedTable, Set<string>>
  /** Undefined while there is nothing to send. */
  #sending: Promise<void> | undefined

  constructor(options: SharedStateOptions) {
    this.#options = options
    this.#changes = new Map(options.tables.map((table) => [table, new Set()]))
    for (const table of options.tables) {
      table.subscribe((keys) => {
        this.share(table.kind, keys)
        options.onChanged(table.kind, keys)
      })
    }
  }

  /** Sends rows to the other members in the next event loop iteration. */
  share(kind: GossipedTable['kind'], keys: readonly string[]): void {
    if (!this.#options.hasOthers()) return
    for (const [table, changes] of this.#changes) if (table.kind === kind) for (const key of keys) changes.add(key)
    this.#sending ??= this.#sendChanges()
  }

  /** Resolves when all changes are on their way. */
  async sent(): Promise<void> {
    await this.#sending
  }

  async encodeState(): Promise<Buffer> {
    const parts: Uint8Array[][] = []
    for (const table of this.#options.tables) parts.push(messageChunks(1, await this.#encode(table, table.keys())))
    const state = Buffer.concat(parts.flat())
    this.#exchanged('sent', 'full_state', state)
    return state
  }

  async mergeState(state: Buffer): Promise<void> {
    this.#exchanged('received', 'full_state', state)
    for (const part of new ProtobufMessage(state).messages(1)) await this.#merge(part)
  }

  async receive(message: Buffer): Promise<void> {
    this.#exchanged('received', 'update', message)
    const reportInvalid = (error: unknown): void =>
      this.#options.bus.emit({ type: 'gossip invalid', error: errorMessage(error) })
    try {
      const part = new ProtobufMessage(message)
      // A change that is new to this member may also be new to others, so it is passed on.
      const merged = this.#merge(part).then((count) => (count > 0 ? this.#send(message, false) : undefined))
      // Silences wait for the disk, which must not delay the following messages.
      if (part.text(1) === partNames.silences) merged.catch(reportInvalid)
      else await merged
    } catch (error) {
      reportInvalid(error)
    }
  }

  /**
   * Sends the changes of one event loop iteration together. Changes that are made while a message is being sent, or
   * soon after, follow together in the next message.
   */
  async #sendChanges(): Promise<void> {
    await nextIteration()
    try {
      for (let hasSent = true; hasSent;) {
        hasSent = false
        for (const [table, changes] of this.#changes) {
          if (changes.size === 0) continue
          const keys = [...changes]
          changes.clear()
          await this.#send(Buffer.concat(await this.#encode(table, keys)), true)
          this.#options.bus.emit({ type: 'rows shared', kind: table.kind, direction: 'sent', count: keys.length })
          hasSent = true
        }
        if (hasSent) await pause(this.#options.clock, batchInterval)
      }
    } finally {
      this.#sending = undefined
    }
  }

  #send(message: Buffer, isOwn: boolean): Promise<void> {
    this.#exchanged('sent', 'update', message)
    return this.#options.send(message, isOwn)
  }

  /** Returns `partOf` the rows, in chunks. */
  async #encode(table: GossipedTable, keys: Iterable<string>): Promise<Uint8Array[]> {
    const budget = this.#options.scheduler.startJob()
    const chunks: Uint8Array[] = []
    const rows: Uint8Array[] = []
    // The loop reads a copy of the list, because rows may be added or deleted while the job pauses.
    for (const key of [...keys]) {
      const row = table.find(key)
      if (row !== undefined) rows.push(row.bytes)
      if (rows.length === rowsPerChunk) chunks.push(new Uint8Array(Buffer.concat(rows.splice(0))))
      if (budget.countItem()) await budget.yield()
    }
    chunks.push(...rows)
    return [bytesField(1, partNames[table.kind]), ...(chunks.length > 0 ? messageChunks(2, chunks) : [])]
  }

  /** Takes over the rows that are newer than the known ones. Resolves with the number of those taken over. */
  async #merge(part: ProtobufMessage): Promise<number> {
    const name = part.text(1)
    const data = part.bytes(2)
    const table = this.#options.tables.find(({ kind }) => partNames[kind] === name)
    if (table === undefined) {
      const drained = this.#options.onOtherPart(name, data)
      if (drained !== undefined) await drained
      return 0
    }
    const merged = await table.merge(data)
    if (merged.length > 0) this.#options.onMerged(table.kind, merged)
    this.#options.bus.emit({ type: 'rows shared', kind: table.kind, direction: 'received', count: merged.length })
    return merged.length
  }

  #exchanged(direction: 'sent' | 'received', kind: 'full_state' | 'update', { length: size }: Buffer): void {
    this.#options.bus.emit({ type: 'gossip exchanged', direction, kind, size })
  }
}

/**
 * Encodes a part of the state with its name, as the message clusterpb.Part of Alertmanager's
 * cluster/clusterpb/cluster.proto.
 */
export function partOf(name: string, data: Buffer): Buffer {
  return Buffer.concat([bytesField(1, name), bytesField(2, data)])
}
