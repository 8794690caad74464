// Collects new entries of the history in memory, and writes them in batches. Alerts and notifications never wait for it. If entries cannot be
// written fast enough, some are dropped.

import type { Clock, Timer } from '../../event-loop/clock.ts'
import type { EventBus } from '../../events/event-bus.ts'
import { type Duration, type Instant, second } from '../../model/time/instant.ts'
import type { HistoryEntry, HistoryKind, HistoryStore } from '../history-entry.ts'
import { PayloadQueue } from './payload-queue.ts'
import { type EntryContent, type PendingEntry, toHistoryEntry } from './pending-entry.ts'

/** How long an entry waits at most before it is written. */
const writeDelay: Duration = second

/** The time after which a failed write is retried. */
const retryDelay: Duration = 10 * second

/** How many entries and repetitions are written at once. Copying a batch for the history's thread takes the event loop a few milliseconds. */
const maxBatch = 1000

/** A batch also ends when its entries refer to this many alerts. */
const maxBatchAlerts = 10_000

/** How many entries can wait. Further entries are dropped. Writing begins without delay at half of this number. */
const maxPending = 50_000

/** Writing begins without delay when the payloads that wait have this many bytes, so that their memory is soon free again. */
const batchPayloads = 1024 * 1024

/** How many bytes the payloads that wait can have together. Further entries have no payload. */
const maxPendingPayloads = 16 * batchPayloads

/** An entry that was added to the queue. `repeat` can extend it, before and after it is written. */
export interface QueuedEntry {
  /** How many entries were added before it. */
  readonly position: number
  readonly at: Instant
  until: Instant
  times: number
}

export interface HistoryQueueOptions {
  readonly clock: Clock
  readonly bus: EventBus
  readonly store: HistoryStore
}

export class HistoryQueue implements AsyncDisposable {
  readonly #options: HistoryQueueOptions
  readonly #pending: PendingEntry[] = []
  /** The entries that were extended since the last write. */
  readonly #repeated = new Set<QueuedEntry>()
  /** The payloads of the pending entries. */
  readonly #payloads = new PayloadQueue(maxPendingPayloads)
  readonly #added = new Map<HistoryKind, number>()
  #written = 0
  #dropped = 0
  #size = 0
  /** The id of the entry at position 0. Undefined until the store was asked for its last id. */
  #firstId: number | undefined
  #timer: Timer | undefined
  #writing: Promise<void> | undefined
  #hasFailed = false

  constructor(options: HistoryQueueOptions) {
    this.#options = options
  }

  /** The number of entries of each kind since the start, including dropped ones. */
  get added(): ReadonlyMap<HistoryKind, number> {
    return this.#added
  }

  /** The number of entries that were dropped since the start. */
  get dropped(): number {
    return this.#dropped
  }

  /** The size of the data on disk after the last write, in bytes. */
  get size(): number {
    return this.#size
  }

  /**
   * Adds an entry. If too many entries are waiting, drops the new one and returns undefined.
   * @param payload what was sent to an integration
   */
  add(at: Instant, kind: HistoryKind, content: EntryContent, payload?: string): QueuedEntry | undefined {
    this.#added.set(kind, (this.#added.get(kind) ?? 0) + 1)
    if (this.#pending.length >= maxPending) {
      this.#dropped++
      this.#options.bus.emit({ type: 'history entry dropped' })
      return undefined
    }
    const position = this.#written + this.#pending.length
    this.#pending.push({ at, kind, content, payloadSize: payload === undefined ? 0 : this.#payloads.push(payload) })
    this.#schedule(writeDelay)
    const isUrgent = this.#pending.length >= maxPending / 2 || this.#payloads.size >= batchPayloads
    if (isUrgent && !this.#hasFailed && this.#writing === undefined) void this.flush()
    return { position, at, until: at, times: 1 }
  }

  /** Extends an entry, because the same thing has happened again. */
  repeat(entry: QueuedEntry, at: Instant): void {
    entry.until = at
    entry.times++
    this.#repeated.add(entry)
    this.#schedule(writeDelay)
  }

  /** Writes everything that was added before the call. Resolves even if a write fails. */
  async flush(): Promise<void> {
    if (this.#writing !== undefined) await this.#writing
    this.#writing ??= this.#writeWaiting().finally(() => {
      this.#writing = undefined
    })
    await this.#writing
  }

  /** Writes the remaining entries. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.flush()
    this.#cancelTimer()
  }

  #schedule(delay: Duration): void {
    const { clock } = this.#options
    this.#timer ??= clock.at(clock.now() + delay, () => void this.flush())
  }

  #cancelTimer(): void {
    this.#timer?.cancel()
    this.#timer = undefined
  }

  /** Writes what is waiting now. Entries that are added meanwhile wait for the next time, so this ends under any load. */
  async #writeWaiting(): Promise<void> {
    const { bus, store } = this.#options
    this.#cancelTimer()
    const end = this.#written + this.#pending.length
    const repeated = [...this.#repeated]
    this.#repeated.clear()
    try {
      while (this.#written < end || repeated.length > 0) repeated.splice(0, await this.#writeBatch(end, repeated))
      if (this.#hasFailed) bus.emit({ type: 'storage recovered', file: store.path })
      this.#hasFailed = false
    } catch (error) {
      for (const entry of repeated) this.#repeated.add(entry)
      this.#hasFailed = true
      this.#cancelTimer()
      this.#schedule(retryDelay)
      const message = error instanceof Error ? error.message : String(error)
      bus.emit({ type: 'storage failed', file: store.path, tables: ['history'], error: message })
    }
  }

  /**
   * Writes the next entries before the position `end`. Repetitions follow the last of these entries, because they may extend any of them.
   * Returns how many of `repeated` were written.
   */
  async #writeBatch(end: number, repeated: readonly QueuedEntry[]): Promise<number> {
    const { store } = this.#options
    this.#firstId ??= (await store.status()).lastId + 1
    const firstId = this.#firstId
    const entries: HistoryEntry[] = []
    let alerts = 0
    let payloads = 0
    for (const pending of this.#pending.slice(0, Math.min(maxBatch, end - this.#written))) {
      const entry = toHistoryEntry(pending, firstId + this.#written + entries.length)
      entries.push(entry)
      alerts += entry.alerts?.length ?? 0
      payloads += pending.payloadSize
      if (alerts >= maxBatchAlerts || payloads >= 2 * batchPayloads) break
    }
    const repetitions = repeated
      .slice(0, this.#written + entries.length === end ? maxBatch : 0)
      .map(({ position, until, times }) => ({ id: firstId + position, until, times }))
    this.#size = (await store.write({ entries, repetitions, payloads: this.#payloads.peek(payloads) })).size
    this.#pending.splice(0, entries.length)
    this.#written += entries.length
    this.#payloads.drop(payloads)
    return repetitions.length
  }
}
