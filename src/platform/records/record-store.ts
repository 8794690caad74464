// Persists the small objects that Alertmanager does not have, and that the Tocsins of a cluster share. Of two versions
// of a record, the later one wins. The store also keeps and passes on the rows of collections that this instance has
// not opened.

import { type Duration, second } from '../../model/time/instant.ts'
import type { Clock, Timer } from '../event-loop/clock.ts'
import type { RowMeter, Storage, Table } from '../storage/storage.ts'
import { StorageError } from '../storage/storage-error.ts'
import { RecordCollection, type RecordContent, type RecordFormat, type RecordWrite } from './record-collection.ts'
import { nextRow, parseRow, type RecordRow, versionOf, type WriteOptions } from './record-row.ts'

/**
 * The time after which failed writes are retried. It is short, because the notification log relies on the outbox being
 * on disk.
 */
const retryInterval: Duration = second

/** The version of the table. It grows when an earlier Tocsin would misread or miss a row, of whichever collection. */
const formatVersion = 1

/** As many rows as one commit writes. */
const batchSize = 500

/** A list of more keys would take too much memory itself. The next start removes the rest. */
const maxRemovedAtReload = 100_000

/** Says which rows may be left out when memory is short. */
export interface RecordMeter extends RowMeter<RecordRow> {
  /** Whether Tocsin has made the row by itself. What people have entered is never left out. */
  isDerived(row: RecordRow): boolean
  /** Whether there is room for a row of another instance that this one does not have. */
  admits(row: RecordRow): boolean
}

interface RecordStoreOptions {
  readonly clock: Clock
  readonly storage: Storage
  readonly meter?: RecordMeter | undefined
}

/** All collections of records, in one table. */
export class RecordStore implements AsyncDisposable {
  readonly #clock: Clock
  readonly #table: Table<RecordRow>
  readonly #meter: RecordMeter | undefined
  readonly #rows = new Map<string, RecordRow>()
  readonly #collections = new Map<string, Pick<RecordCollection<unknown>, 'apply'>>()
  /** The keys of rows whose write has failed, or that still have to be removed from the disk. */
  readonly #unwritten = new Set<string>()
  #retry: Timer | undefined
  #isClosed = false
  #listener: (keys: readonly string[]) => void = () => undefined

  /** Loads the rows from the storage. Throws a StorageError if a later version of Tocsin has written them. */
  constructor({ clock, storage, meter }: RecordStoreOptions) {
    this.#clock = clock
    this.#meter = meter
    this.#table = storage.table<RecordRow>('records', {
      survives: 'power loss',
      format: formatVersion,
      decode: parseRow,
      reconcile: (found) => {
        this.#takeNewer(found)
        return [...this.#rows.values()]
      },
    })
    for (const row of this.#table.each()) if (!meter?.isDerived(row) || !meter.mustStop()) this.#apply(row, false)
  }

  /** Removes the derived rows from memory. Call `reload` before any other change. */
  unload(): void {
    for (const row of this.#rows.values()) if (this.#meter?.isDerived(row)) this.#drop(row)
  }

  /** Reads the rows that are not in memory from the storage. Removes those for which `isKept` returns false. */
  reload(isKept: (row: RecordRow) => boolean): Promise<void> {
    for (const row of this.#table.each()) {
      if (this.#rows.has(row.key)) continue
      if (isKept(row)) this.#apply(row, true)
      else if (this.#unwritten.size < maxRemovedAtReload) this.#unwritten.add(row.key)
    }
    return this.catchUp()
  }

  /** Removes a row from this instance only. Unlike a deletion, this leaves no tombstone. `catchUp` updates the disk. */
  forget(row: RecordRow): void {
    this.#drop(row)
    this.#unwritten.add(row.key)
  }

  /** All rows by their keys, including tombstones. */
  get rows(): ReadonlyMap<string, RecordRow> {
    return this.#rows
  }

  /** Opens a collection with the records that it had before. Throws an Error if it is open already. */
  collection<T>(format: RecordFormat<T>): RecordCollection<T> {
    if (this.#collections.has(format.name)) throw new Error(`the collection ${format.name} is open already`)
    const prefix = `${format.name}/`
    const write = (
      key: string,
      content: RecordContent,
      { tombstoneAge = format.tombstoneAge, isDerived }: WriteOptions = {},
    ): RecordWrite => this.#write(prefix + key, content, { tombstoneAge, isDerived })
    const collection = new RecordCollection({ clock: this.#clock, format, write })
    this.#collections.set(format.name, collection)
    for (const row of this.#rows.values()) if (row.key.startsWith(prefix)) this.#apply(row, false)
    return collection
  }

  /** Calls `listener` with the keys of the rows that this instance has changed. There is one listener. */
  subscribe(listener: (keys: readonly string[]) => void): () => void {
    this.#listener = listener
    return () => this.subscribe(() => undefined)
  }

  /** Takes over those rows of another instance that are newer than the known ones. Resolves with their keys. */
  async merge(rows: readonly RecordRow[]): Promise<readonly string[]> {
    const keys = this.#takeNewer(rows)
    await this.#persist(keys)
    return keys
  }

  /** Removes what has expired, and repeats the writes that have failed. */
  async gc(): Promise<void> {
    const now = this.#clock.now()
    for (const row of this.#rows.values()) {
      if (row.validUntil > now) continue
      if (row.json !== '') this.#apply(row, false)
      if (row.expiresAt > now) continue
      this.forget(row)
    }
    await this.catchUp()
  }

  /** Repeats the writes that have failed for the last time. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#isClosed = true
    await this.catchUp()
  }

  /** Writes one batch at a time, until all rows are on disk or a write fails. */
  async catchUp(): Promise<void> {
    this.#retry?.cancel()
    this.#retry = undefined
    while (this.#unwritten.size > 0) {
      const batch: string[] = []
      for (const key of this.#unwritten) if (batch.push(key) === batchSize) break
      const error = await this.#persist(batch)
      if (error !== undefined) return
    }
  }

  #write(key: string, content: RecordContent, options: WriteOptions): RecordWrite {
    const previous = this.#rows.get(key)
    this.#apply(nextRow({ key, ...content }, { previous, now: this.#clock.now(), ...options }), false)
    this.#listener([key])
    return this.#persist([key])
  }

  #takeNewer(rows: readonly RecordRow[]): readonly string[] {
    const now = this.#clock.now()
    const taken: string[] = []
    for (const row of rows) {
      const known = this.#rows.get(row.key)
      if (known === undefined ? row.expiresAt <= now : versionOf(row) <= versionOf(known)) continue
      if (known === undefined && this.#meter?.admits(row) === false) continue
      this.#apply(row, true)
      taken.push(row.key)
    }
    return taken
  }

  #drop(row: RecordRow): void {
    if (row.json !== '') this.#apply({ ...row, json: '', validUntil: 0 }, true)
    this.#meter?.count(undefined, this.#rows.get(row.key))
    this.#rows.delete(row.key)
  }

  #apply(row: RecordRow, isReplicated: boolean): void {
    this.#meter?.count(row, this.#rows.get(row.key))
    this.#rows.set(row.key, row)
    const slash = row.key.indexOf('/')
    this.#collections.get(row.key.slice(0, slash))?.apply(row.key.slice(slash + 1), row, isReplicated)
  }

  /** Makes the disk agree with the memory for these keys. */
  async #persist(keys: readonly string[]): RecordWrite {
    if (keys.length === 0) return undefined
    for (const key of keys) this.#unwritten.delete(key)
    try {
      const rows = keys.flatMap((key) => this.#rows.get(key) ?? [])
      const written = this.#table.put(rows)
      if (rows.length === keys.length) await written
      else await Promise.all([written, this.#table.remove(keys.filter((key) => !this.#rows.has(key)))])
      return undefined
    } catch (error) {
      if (!(error instanceof StorageError)) throw error
      for (const key of keys) this.#unwritten.add(key)
      if (!this.#isClosed) this.#retry ??= this.#clock.at(this.#clock.now() + retryInterval, () => void this.catchUp())
      return error
    }
  }
}
