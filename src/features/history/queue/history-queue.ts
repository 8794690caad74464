// Collects new entries of the history in memory, and writes them in batches. Alerts and notifications never wait for
// it. If entries cannot be written fast enough, some are dropped.

import type { Alert } from '../../../model/alert.ts'
import type { EventBus } from '../../../model/events/event-bus.ts'
import type { LabelSet } from '../../../model/labels/label-set.ts'
import { type Duration, type Instant, second } from '../../../model/time/instant.ts'
import { timestampOf } from '../../../model/time/timestamp.ts'
import { reportIfBug } from '../../../platform/bug-reports.ts'
import type { Clock, Timer } from '../../../platform/event-loop/clock.ts'
import type { HistoryKind, HistoryStore } from '../history-entry.ts'
import type { EntryContent } from './batch-format.ts'
import { PendingBatches } from './pending-batches.ts'

/** How long an entry waits at most before it is written. */
const writeDelay: Duration = second

/** The time after which a failed write is retried. */
const retryDelay: Duration = 10 * second

/** How many repetitions are written at once. The event loop has to encode them. */
const maxRepetitions = 1000

/**
 * How many alerts can wait to be encoded, and about how many bytes they can have. Encoding them takes the event loop a
 * few milliseconds.
 */
const maxUnencoded = { alerts: 10_000, size: 8 * 1024 * 1024 }

/** An entry that was added to the queue. `repeat` can extend it, before and after it is written. */
export interface QueuedEntry {
  /** How many entries were added before it. */
  readonly position: number
  readonly at: Instant
  until: Instant
  times: number
}

interface UnencodedAlert {
  readonly at: Instant
  readonly kind: HistoryKind
  readonly alert: Alert
}

export interface HistoryQueueOptions {
  readonly clock: Clock
  readonly bus: EventBus
  readonly store: HistoryStore
}

export class HistoryQueue implements AsyncDisposable {
  readonly #options: HistoryQueueOptions
  readonly #pending = new PendingBatches()
  /** The latest entries, which are not in `#pending` yet. */
  readonly #unencoded: UnencodedAlert[] = []
  #unencodedSize = 0
  /** The entries that were extended since the last write. */
  readonly #repeated = new Set<QueuedEntry>()
  readonly #added = new Map<HistoryKind, number>()
  #written = 0
  #dropped = 0
  /** When the first entry was dropped that no entry `history incomplete` covers yet. */
  #incompleteSince: Instant | undefined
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
   * Adds an entry. If too much is waiting, drops the new one and returns undefined.
   * @param payload what was sent to an integration
   */
  add(at: Instant, kind: HistoryKind, content: EntryContent, payload?: string): QueuedEntry | undefined {
    this.#count(kind)
    this.#encodeAlerts()
    const position = this.#written + this.#pending.entries
    if (!this.#pending.add(at, kind, content, payload)) {
      this.#countDropped(at)
      return undefined
    }
    this.#schedule(writeDelay)
    this.#writeIfUrgent()
    return { position, at, until: at, times: 1 }
  }

  /**
   * Like `add`, for an entry about receiving an alert that is never extended. The alert is only encoded at the next
   * write or `add`, or when many are waiting, so that a burst of requests is answered first. Until then it needs hardly
   * any memory, because the alert store usually has it too.
   */
  addAlert(at: Instant, kind: HistoryKind, alert: Alert): void {
    this.#count(kind)
    this.#unencoded.push({ at, kind, alert })
    this.#unencodedSize += sizeOf(alert.labels) + sizeOf(alert.annotations)
    this.#schedule(writeDelay)
    if (this.#unencoded.length < maxUnencoded.alerts && this.#unencodedSize < maxUnencoded.size) return
    this.#encodeAlerts()
    this.#writeIfUrgent()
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
    const isIncomplete = this.#incompleteSince !== undefined
    await this.flush()
    if (isIncomplete) await this.flush()
    this.#cancelTimer()
  }

  #count(kind: HistoryKind): void {
    this.#added.set(kind, (this.#added.get(kind) ?? 0) + 1)
  }

  #encodeAlerts(): void {
    if (this.#unencoded.length === 0) return
    this.#unencodedSize = 0
    for (const { at, kind, alert } of this.#unencoded.splice(0)) {
      if (!this.#pending.add(at, kind, alert)) this.#countDropped(at)
    }
  }

  #countDropped(at: Instant): void {
    this.#dropped++
    this.#incompleteSince ??= at
    this.#options.bus.emit({ type: 'history entry dropped' })
  }

  /** Without this entry, an explanation would take what is missing for something that did not happen. */
  #recordDrops(): void {
    if (this.#incompleteSince === undefined) return
    const details = { startsAt: timestampOf(this.#incompleteSince).text }
    if (this.add(this.#options.clock.now(), 'history incomplete', { details })) this.#incompleteSince = undefined
  }

  #writeIfUrgent(): void {
    if (this.#pending.isUrgent && !this.#hasFailed && this.#writing === undefined) void this.flush()
  }

  #schedule(delay: Duration): void {
    const { clock } = this.#options
    this.#timer ??= clock.at(clock.now() + delay, () => void this.flush())
  }

  #cancelTimer(): void {
    this.#timer?.cancel()
    this.#timer = undefined
  }

  /** Writes what is waiting now. Batches that begin meanwhile wait for the next time, so this ends under any load. */
  async #writeWaiting(): Promise<void> {
    const { bus, store } = this.#options
    this.#cancelTimer()
    const repeated = [...this.#repeated]
    this.#repeated.clear()
    try {
      this.#encodeAlerts()
      const end = this.#written + this.#pending.entries
      while (this.#written < end || repeated.length > 0) repeated.splice(0, await this.#writeBatch(end, repeated))
      if (this.#hasFailed) bus.emit({ type: 'storage recovered', file: store.path })
      this.#hasFailed = false
      this.#recordDrops()
    } catch (error) {
      for (const entry of repeated) this.#repeated.add(entry)
      this.#hasFailed = true
      this.#cancelTimer()
      this.#schedule(retryDelay)
      const message = reportIfBug(error, 'history')
      bus.emit({ type: 'storage failed', file: store.path, tables: ['history'], error: message })
    }
  }

  /**
   * Writes the next batch. Repetitions follow the last entry before the position `end`, because they may extend any
   * earlier entry. Returns how many of `repeated` were written.
   */
  async #writeBatch(end: number, repeated: readonly QueuedEntry[]): Promise<number> {
    const { store } = this.#options
    this.#firstId ??= (await store.status()).lastId + 1
    const firstId = this.#firstId
    const batch = this.#written < end ? this.#pending.peek() : undefined
    const { entryCount = 0, bytes = new Uint8Array() } = batch ?? {}
    const repetitions = repeated
      .slice(0, this.#written + entryCount >= end ? maxRepetitions : 0)
      .map(({ position, until, times }) => ({ id: firstId + position, until, times }))
    this.#size = (await store.write({ firstId: firstId + this.#written, entryCount, bytes, repetitions })).size
    if (batch !== undefined) this.#pending.drop()
    this.#written += entryCount
    return repetitions.length
  }
}

/** Estimates the bytes of encoded labels: their characters, and 4 bytes for the size of each name and value. */
function sizeOf({ textLength, size }: LabelSet): number {
  return textLength + 8 * size
}
