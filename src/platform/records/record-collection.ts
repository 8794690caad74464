// The records of one kind, decoded. `RecordStore.collection` creates a collection, and persists and shares its changes.

import type { Duration, Instant } from '../../model/time/instant.ts'
import type { Clock } from '../event-loop/clock.ts'
import type { StorageError } from '../storage/storage-error.ts'
import type { RecordRow, WriteOptions } from './record-row.ts'

const never: Instant = Date.UTC(9999, 0)

/** The name of a collection, and how its records are converted to JSON and back. */
export interface RecordFormat<T> {
  /** Must not contain a slash. */
  readonly name: string
  /** How long a deletion is remembered at most, if the default of `nextRow` would take too much memory. */
  readonly tombstoneAge?: Duration
  /**
   * Parses the output of `encode`, from the disk or from another instance. If it throws or returns undefined, the
   * record counts as absent.
   */
  decode(json: unknown): T | undefined
  /** Returns a value that JSON can represent. By default, this is the record itself. */
  encode?(value: T): unknown
}

/** A record was added (no `previous`), replaced, or deleted (no `value`). */
export interface RecordChange<T> {
  readonly key: string
  readonly value: T | undefined
  readonly previous: T | undefined
  /** True if another instance of the cluster has made the change. */
  readonly isReplicated: boolean
}

/**
 * Resolves with undefined when a change is on disk, or with the error if the write has failed. The change applies all
 * the same, and is written when the disk works again.
 */
export type RecordWrite = Promise<StorageError | undefined>

/** What a record consists of, apart from its key and its version. */
export type RecordContent = Pick<RecordRow, 'json' | 'validUntil'>

interface RecordCollectionOptions<T> {
  readonly clock: Clock
  readonly format: RecordFormat<T>
  readonly write: (key: string, content: RecordContent, options?: WriteOptions) => RecordWrite
}

/** A map of records. It is read from memory, and changes apply at once. */
export class RecordCollection<T> {
  readonly #options: RecordCollectionOptions<T>
  readonly #records = new Map<string, { readonly value: T; readonly validUntil: Instant }>()
  readonly #listeners = new Set<(change: RecordChange<T>) => void>()

  constructor(options: RecordCollectionOptions<T>) {
    this.#options = options
  }

  /** A fast check for hot paths. Expired records count until the next garbage collection. */
  get isEmpty(): boolean {
    return this.#records.size === 0
  }

  /** The number of records, counted as for `isEmpty`. */
  get size(): number {
    return this.#records.size
  }

  get(key: string): T | undefined {
    const record = this.#records.get(key)
    return record !== undefined && record.validUntil > this.#options.clock.now() ? record.value : undefined
  }

  /** Returns when a record has expired. Undefined if it has not, and after the next garbage collection. */
  expiredAt(key: string): Instant | undefined {
    const validUntil = this.#records.get(key)?.validUntil
    return validUntil !== undefined && validUntil <= this.#options.clock.now() ? validUntil : undefined
  }

  *entries(): Generator<[key: string, value: T]> {
    const now = this.#options.clock.now()
    for (const [key, { value, validUntil }] of this.#records) if (validUntil > now) yield [key, value]
  }

  values(): T[] {
    return Array.from(this.entries(), ([, value]) => value)
  }

  /** Adds or replaces a record. By default, it never expires. */
  set(
    key: string,
    value: T,
    { expiresAt = never, ...options }: WriteOptions & { readonly expiresAt?: Instant | undefined } = {},
  ): RecordWrite {
    const { format, write } = this.#options
    const json = JSON.stringify(format.encode === undefined ? value : format.encode(value))
    return write(key, { json, validUntil: Math.min(expiresAt, never) }, options)
  }

  /**
   * Deletes a record. Does nothing if there is none.
   * @param tombstoneAge in place of that of the format
   */
  async delete(key: string, tombstoneAge?: Duration): RecordWrite {
    return this.#records.has(key) ? this.#options.write(key, { json: '', validUntil: 0 }, { tombstoneAge }) : undefined
  }

  /** Calls `listener` after each change, but not when a record expires. Returns a function that unsubscribes. */
  subscribe(listener: (change: RecordChange<T>) => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  /** Takes over the content of a row. Only the store calls this method. */
  apply(key: string, { json, validUntil }: RecordContent, isReplicated: boolean): void {
    const previous = this.get(key)
    const value = validUntil > this.#options.clock.now() ? this.#decode(json) : undefined
    if (value === undefined) this.#records.delete(key)
    else this.#records.set(key, { value, validUntil })
    if (value === undefined && previous === undefined) return
    for (const listener of this.#listeners) listener({ key, value, previous, isReplicated })
  }

  #decode(json: string): T | undefined {
    try {
      return this.#options.format.decode(JSON.parse(json))
    } catch {
      // A newer version of Tocsin may have written the record. The store keeps its row.
      return undefined
    }
  }
}
