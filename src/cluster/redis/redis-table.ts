// Exchanges the rows of one table with the database. Each change is written at once. After an interruption, and from
// time to time, the versions of all rows are compared, so that neither the members nor the database miss any.

import { errorMessage } from '../../model/error-message.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { FairScheduler } from '../../platform/event-loop/fair-scheduler.ts'
import { nextIteration } from '../../platform/event-loop/next-iteration.ts'
import type { SharedTable } from '../cluster.ts'
import type { ChangedRow, RedisDatabase, StoredVersion } from './redis-database.ts'

/** The maximum number of rows that one command writes or reads. */
const maxRows = 200

export interface RedisTableOptions {
  readonly table: SharedTable
  readonly scheduler: FairScheduler
  /** Returns the time of the cluster. */
  readonly now: () => Instant
  /** Called with the number of rows that were written. */
  readonly onWritten: (count: number) => void
  /** Called with the keys of rows that other members have changed. */
  readonly onMerged: (kind: SharedTable['kind'], keys: readonly string[]) => void
  /** Called for a row in the database that the table cannot read. */
  readonly onInvalid: (error: string) => void
}

export class RedisTable {
  readonly #options: RedisTableOptions
  readonly #unsubscribe: () => void
  /** Undefined while there is no connection. */
  #database: RedisDatabase | undefined
  #onFailure: (error: unknown) => void = () => undefined
  /** The keys of changed rows that are still to be written. */
  readonly #changed = new Set<string>()
  /** Resolves when all changes are written. Undefined while there are none. */
  #writing: Promise<void> | undefined

  constructor(options: RedisTableOptions) {
    this.#options = options
    this.#unsubscribe = options.table.subscribe((keys) => {
      // Changes that are made without a connection need not be collected: `compare` finds them when there is one again.
      if (this.#database === undefined) return
      for (const key of keys) this.#changed.add(key)
      this.#writeSoon()
    })
  }

  get kind(): SharedTable['kind'] {
    return this.#options.table.kind
  }

  /**
   * Compares all rows, and writes changes from now on. Rejects if the database fails.
   * @param onFailure called when the database fails later
   */
  async connect(database: RedisDatabase, onFailure: (error: unknown) => void): Promise<void> {
    this.#database = database
    this.#onFailure = onFailure
    await this.compare()
  }

  disconnect(): void {
    this.#database = undefined
    this.#changed.clear()
  }

  close(): void {
    this.disconnect()
    this.#unsubscribe()
  }

  /** Resolves when the changes that this member has made are in the database, or when the database has failed. */
  written(): Promise<void> {
    return this.#writing ?? Promise.resolve()
  }

  /** Reads those of the changed rows that this member needs. Rejects if the database fails. */
  async receive(changes: readonly ChangedRow[]): Promise<void> {
    const { table } = this.#options
    const latest = new Map(changes.filter(({ kind }) => kind === table.kind).map(({ key, version }) => [key, version]))
    const needed = new Set<string>()
    for (const [key, version] of latest) {
      if (table.needs(key, version)) needed.add(key)
      // When two members write a row at once, the older version may come last. The versions of an alert have no such
      // order.
      else if (table.kind !== 'alerts') this.#writeIfNewer(key, version)
    }
    this.#writeSoon()
    await this.#read(needed)
  }

  /**
   * Reads the rows that this member lacks, writes those that the database lacks, and deletes those that have expired.
   * Rejects if the database fails.
   */
  async compare(): Promise<void> {
    const { table, scheduler } = this.#options
    const database = this.#database
    if (database === undefined) return
    const budget = scheduler.startJob()
    const now = this.#options.now()
    const stored = new Map<string, string>()
    for await (const versions of database.versions(table.kind)) {
      const needed = new Set<string>()
      const expired = new Map<string, StoredVersion>()
      for (const [key, row] of versions) {
        // The database may have far more rows than this member has room for.
        if (table.find(key) !== undefined) stored.set(key, row.version)
        // If the stored version is corrupt, `expiresAt` is NaN. The row then counts as expired, too.
        if (!(row.expiresAt > now)) expired.set(key, row)
        else if (table.needs(key, row.version)) needed.add(key)
        if (budget.countItem()) await budget.yield()
      }
      await this.#read(needed)
      for (const [key, { version }] of versions) if (needed.has(key) && table.find(key)) stored.set(key, version)
      if (expired.size > 0) await database.delete(table.kind, expired)
    }
    for (const key of [...table.keys()]) {
      this.#writeIfNewer(key, stored.get(key))
      if (budget.countItem()) await budget.yield()
    }
    this.#writeSoon()
    await this.written()
  }

  /** @param stored the version in the database */
  #writeIfNewer(key: string, stored: string | undefined): void {
    const { table, now } = this.#options
    const row = table.find(key)
    if (row === undefined || row.version === stored || row.expiresAt <= now()) return
    if (stored === undefined || table.needs(key, row.version, stored)) this.#changed.add(key)
  }

  async #read(keys: ReadonlySet<string>): Promise<void> {
    const { table, onMerged } = this.#options
    for (const part of partsOf([...keys])) {
      const rows = await this.#database?.read(table.kind, part)
      if (rows === undefined) return
      const merged = await this.#merge(rows)
      if (merged.length > 0) onMerged(table.kind, merged)
    }
  }

  /** Takes over rows. If one of them is invalid, the others are taken over nevertheless. */
  async #merge(rows: readonly Uint8Array[]): Promise<readonly string[]> {
    const { table, onInvalid } = this.#options
    try {
      return await table.merge(Buffer.concat(rows))
    } catch (error) {
      if (rows.length === 1) onInvalid(errorMessage(error))
      if (rows.length < 2) return []
      const merged: string[] = []
      for (const row of rows) merged.push(...(await this.#merge([row])))
      return merged
    }
  }

  #writeSoon(): void {
    if (this.#writing !== undefined || this.#changed.size === 0) return
    this.#writing = this.#write()
      .catch((error: unknown) => this.#onFailure(error))
      .finally(() => {
        this.#writing = undefined
      })
  }

  /** Writes the changes of one event loop iteration together, and then those that were made in the meantime. */
  async #write(): Promise<void> {
    const { table, onWritten } = this.#options
    await nextIteration()
    while (this.#changed.size > 0) {
      const keys = [...this.#changed].slice(0, maxRows)
      for (const key of keys) this.#changed.delete(key)
      const rows = keys.map((key) => table.find(key)).filter((row) => row !== undefined)
      const written = rows.length > 0 && (await this.#database?.write(table.kind, rows))
      if (written) onWritten(written)
    }
  }
}

function* partsOf(keys: readonly string[]): Generator<readonly string[]> {
  for (let start = 0; start < keys.length; start += maxRows) yield keys.slice(start, start + maxRows)
}
