// A table whose rows are in memory and are written to disk a little later. Reads and changes never wait for the disk,
// and one commit writes many changes. Use this class for state that changes often. State that must be on disk before
// anyone sees it belongs in a plain Table.

import { type Duration, second } from '../../model/time/instant.ts'
import type { Clock, Timer } from '../event-loop/clock.ts'
import { CompactedLog, maxSegmentRows, type Patch, type Segment, type SegmentFormat } from './compacted-log.ts'
import type { RowFilter, RowMeter, Storage } from './storage.ts'
import { ignoreStorageError } from './storage-error.ts'

/** The time after which a failed write is retried, unless `flush` is called earlier. */
const retryInterval: Duration = 10 * second

/** The time between a write and the compaction of the log. It is long enough for a burst of requests to end first. */
const compactionDelay: Duration = 10 * second

/**
 * The time between the start and the compaction of a log that is already too long, because the previous process was
 * killed before it could compact the log. It is short: if every process is killed within seconds, the log must not grow
 * forever.
 */
const firstCompactionDelay: Duration = second

export interface WriteBehindTableOptions<T> {
  readonly clock: Clock
  readonly storage: Storage
  /** The name of the table in the storage. */
  readonly name: string
  readonly format: SegmentFormat<T>
  /**
   * How long a change waits before it is written, unless `flush` is called earlier. Later changes can join the same
   * commit.
   */
  readonly delay: Duration
  /**
   * Called for each row on disk when the storage is usable again after an error. Returns whether the row on disk,
   * `found`, replaces the row in memory, `known`. Without this function, the rows in memory always win.
   */
  readonly isNewer?: (found: T, known: T | undefined) => boolean
  readonly meter?: RowMeter<T> | undefined
}

/** What the start needs of a table in order to load only a part of it. */
export type Reloadable<T> = Pick<WriteBehindTable<T>, 'unload' | 'reload' | 'rewrite'>

/** A map of rows that persists itself. The table retries failed writes, and the storage reports them. */
export class WriteBehindTable<T> implements AsyncDisposable {
  readonly #clock: Clock
  readonly #delay: Duration
  readonly #format: SegmentFormat<T>
  readonly #isNewer: (found: T, known: T | undefined) => boolean
  readonly #log: CompactedLog<T>
  readonly #meter: RowMeter<T> | undefined
  readonly #rows = new Map<string, T>()
  /**
   * The rows that were set or deleted and are not written yet, with the numbers of their changes. They are written in
   * this order.
   */
  readonly #unwritten = new Map<string, number>()
  #lastChange = 0
  /** The number of the last change that a commit has collected. The commit may still be under way. */
  #lastCollected = 0
  /** Keys of rows that `touch` has changed and that are not written yet. All their other fields are on disk. */
  readonly #touched = new Set<string>()
  /**
   * The commit that was requested and has not begun yet. It will write everything that is unwritten when it begins.
   * Undefined when no commit is requested.
   */
  #nextCommit: Promise<void> | undefined
  #writeTimer: Timer | undefined
  #compactionTimer: Timer | undefined
  #isClosed = false

  /** Reads the existing rows from the storage. */
  constructor(options: WriteBehindTableOptions<T>) {
    const { clock, format, delay, isNewer = () => false } = options
    this.#clock = clock
    this.#delay = delay
    this.#format = format
    this.#isNewer = isNewer
    this.#log = new CompactedLog({ ...options, onReturn: (rows) => this.#reconcile(rows) })
    this.#meter = options.meter
    this.#load(
      (row) => row,
      () => options.meter?.mustStop() === true,
    )
    this.#compactWithin(firstCompactionDelay)
  }

  /** Removes the rows from memory, except those that are not written yet. Call `reload` before any other change. */
  unload(): void {
    this.#log.unload()
    for (const key of this.#rows.keys()) if (this.isWritten(key)) this.#put(key, undefined)
  }

  /**
   * Reads the rows from the storage again, and keeps those that `filter` lets pass. The others stay on disk until its
   * file is replaced: see `Storage.setAside`.
   */
  reload(filter: RowFilter<T>): void {
    this.#load(filter, () => false)
  }

  /** Writes all rows again. Resolves and rejects like `flush`. */
  rewrite(): Promise<void> {
    for (const key of this.#rows.keys()) this.#changed(key)
    return this.flush()
  }

  get size(): number {
    return this.#rows.size
  }

  get(key: string): T | undefined {
    return this.#rows.get(key)
  }

  has(key: string): boolean {
    return this.#rows.has(key)
  }

  /** All rows, in the order in which their keys were first set. */
  values(): MapIterator<T> {
    return this.#rows.values()
  }

  /** Adds a row, or replaces the row with the same key. */
  set(row: T): void {
    const key = this.#format.keyOf(row)
    this.#put(key, row)
    this.#changed(key)
  }

  /**
   * Replaces a row of which only the format's `touchedFields` have changed. Only these fields are written, which takes
   * much less work than `set`.
   */
  touch(row: T): void {
    const key = this.#format.keyOf(row)
    this.#rows.set(key, row)
    if (this.#format.touchedFields === undefined) this.#changed(key)
    else if ((this.#unwritten.get(key) ?? 0) <= this.#lastCollected) this.#touched.add(key)
    this.#writeWithin(this.#delay)
  }

  delete(key: string): void {
    if (!this.#rows.has(key)) return
    this.#put(key, undefined)
    this.#changed(key)
  }

  /** Whether the last `set` or `delete` of this key is on disk. Changes by `touch` do not count. */
  isWritten(key: string): boolean {
    return !this.#unwritten.has(key)
  }

  /**
   * Writes all changes that `set` and `delete` made before this call. Changes by `touch` are written too if they fit
   * into the same commit. Rejects with a StorageError when the write fails. The table then retries the write on its
   * own.
   */
  async flush(): Promise<void> {
    const last = this.#lastChange
    while ((this.#unwritten.values().next().value ?? Number.POSITIVE_INFINITY) <= last) await this.#commit()
  }

  /** Writes all pending changes. Resolves even when the write fails, because the storage reports the error. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#isClosed = true
    this.#writeTimer?.cancel()
    this.#compactionTimer?.cancel()
    await this.#writeAll()
  }

  #load(filter: RowFilter<T>, mustStop: () => boolean): void {
    this.#log.load({
      get: (key) => this.#rows.get(key),
      set: (key, row) => {
        const kept = this.isWritten(key) ? filter(row, this.#rows.get(key)) : undefined
        if (kept !== undefined) this.#put(key, kept)
      },
      delete: (key) => this.isWritten(key) && this.#put(key, undefined),
      clear: () => this.unload(),
      mustStop,
    })
  }

  #put(key: string, row: T | undefined): void {
    this.#meter?.count(row, this.#rows.get(key))
    if (row === undefined) this.#rows.delete(key)
    else this.#rows.set(key, row)
  }

  #changed(key: string): void {
    if ((this.#unwritten.get(key) ?? 0) <= this.#lastCollected) {
      // A commit that is under way has the earlier version, and must not count for this one.
      this.#unwritten.delete(key)
      this.#unwritten.set(key, ++this.#lastChange)
    }
    if (this.#touched.size > 0) this.#touched.delete(key)
    this.#writeWithin(this.#delay)
  }

  #writeWithin(delay: Duration): void {
    if (this.#isClosed) return
    this.#writeTimer ??= this.#clock.at(this.#clock.now() + delay, () => {
      this.#writeTimer = undefined
      void this.#writeAll()
    })
  }

  async #writeAll(): Promise<void> {
    try {
      while (this.#unwritten.size > 0 || this.#touched.size > 0) await this.#commit()
    } catch (error) {
      ignoreStorageError(error)
    }
  }

  /** Requests a commit. All calls before the commit begins share it. */
  #commit(): Promise<void> {
    this.#nextCommit ??= this.#append()
    return this.#nextCommit
  }

  async #append(): Promise<void> {
    let unwritten: readonly string[] = []
    let touched: readonly string[] = []
    let lastCollected: number | undefined
    const collect = (): Segment<T> => {
      this.#nextCommit = undefined
      unwritten = firstOf(this.#unwritten, maxSegmentRows)
      if (this.#touched.size > 0) for (const key of unwritten) this.#touched.delete(key)
      touched = firstOf(this.#touched, maxSegmentRows - unwritten.length)
      for (const key of touched) this.#touched.delete(key)
      lastCollected = this.#unwritten.get(unwritten.at(-1) ?? '') ?? 0
      this.#lastCollected = Math.max(this.#lastCollected, lastCollected)
      return this.#segmentOf(unwritten, touched)
    }
    const written = (): void => {
      for (const key of unwritten)
        if ((this.#unwritten.get(key) ?? 0) <= (lastCollected ?? 0)) this.#unwritten.delete(key)
      this.#compactWithin(compactionDelay)
    }
    try {
      await this.#log.append(collect, written)
    } catch (error) {
      // A storage that is closed or stalls rejects without calling `collect`.
      if (lastCollected === undefined) this.#nextCommit = undefined
      for (const key of touched) this.#touched.add(key)
      this.#writeWithin(retryInterval)
      throw error
    }
  }

  #segmentOf(unwritten: readonly string[], touched: readonly string[]): Segment<T> {
    const rows: T[] = []
    const deleted: string[] = []
    for (const key of unwritten) {
      const row = this.#rows.get(key)
      if (row === undefined) deleted.push(key)
      else rows.push(row)
    }
    const patches: Patch<T>[] = []
    for (const key of touched) {
      const row = this.#rows.get(key)
      const fields = row && this.#format.touchedFields?.(row)
      if (fields !== undefined) patches.push({ key, fields })
    }
    return { rows, patches, deleted }
  }

  #compactWithin(delay: Duration): void {
    if (this.#isClosed || !this.#log.needsCompaction) return
    this.#compactionTimer ??= this.#clock.at(this.#clock.now() + delay, () => {
      this.#compactionTimer = undefined
      void this.#compact()
    })
  }

  /** Compacts the log until it is short enough. After an error, the next write schedules another compaction. */
  async #compact(): Promise<void> {
    try {
      while (this.#log.needsCompaction && !this.#isClosed) await this.#log.compact((key) => this.#rows.get(key))
    } catch (error) {
      ignoreStorageError(error)
    }
  }

  /**
   * Merges the rows on disk into memory, and writes everything again, because the file on disk may now be an older copy
   * or a different file.
   */
  #reconcile(found: ReadonlyMap<string, T>): void {
    for (const [key, row] of found) {
      if (this.#isNewer(row, this.#rows.get(key))) this.#put(key, row)
    }
    for (const key of new Set([...found.keys(), ...this.#rows.keys()])) this.#changed(key)
    void this.#writeAll()
  }
}

function firstOf(keys: ReadonlySet<string> | ReadonlyMap<string, unknown>, count: number): readonly string[] {
  if (keys.size <= count) return [...keys.keys()]
  const first: string[] = []
  for (const key of keys.keys()) {
    if (first.length === count) break
    first.push(key)
  }
  return first
}
