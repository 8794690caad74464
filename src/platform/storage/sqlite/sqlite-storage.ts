// Implements the storage with SQLite files in one directory. This module encodes, decodes and queues rows;
// disk-files.ts has the files. Neither touches other files in the directory, such as Alertmanager's snapshots.

import { join } from 'node:path'
import type { EventBus } from '../../../model/events/event-bus.ts'
import type { Clock } from '../../event-loop/clock.ts'
import { decodeRow, encodeRow } from '../row-codec.ts'
import type { Durability, QuarantinedFile, Row, Storage, Table, TableOptions } from '../storage.ts'
import { newerFormatError, StorageError } from '../storage-error.ts'
import { dataFiles } from './data-files.ts'
import type { Disk, DiskContext } from './disk.ts'
import type { DirectoryOptions } from './disk-files.ts'
import { type Change, GroupCommitQueue } from './group-commit-queue.ts'
import type { CorruptRow, ReadRow } from './sqlite-file.ts'

export interface SqliteStorageOptions extends DirectoryOptions {
  readonly bus: EventBus
  readonly clock: Clock
  /** By default, the files are used in this thread. */
  readonly connectDisk?: ((context: DiskContext) => Disk) | undefined
}

/**
 * Opens the storage. Damaged files are quarantined. While a file cannot be written, each write tries again, and rejects
 * if it fails. While the disk stalls, writes reject at once. All of these problems emit events.
 * @throws StorageError when the directory cannot be created or read, when another process uses it, when a newer version
 * of Tocsin has written it, or when it has two states
 */
export async function openSqliteStorage(options: SqliteStorageOptions): Promise<Storage> {
  const storage = new SqliteStorage(options, options.connectDisk ?? (await import('./local-disk.ts')).localDisk)
  await using opened = new AsyncDisposableStack()
  await opened.use(storage).open()
  opened.move()
  return storage
}

class SqliteStorage implements Storage {
  readonly #options: SqliteStorageOptions
  readonly #disk: Disk
  readonly #databases: Readonly<Record<Durability, Database>>
  #stall: StorageError | undefined

  constructor(options: SqliteStorageOptions, connectDisk: (context: DiskContext) => Disk) {
    const { clock, bus, directory } = options
    this.#options = options
    this.#disk = connectDisk({ clock, bus, onStall: (isStalled) => this.#stalled(isStalled) })
    const database = (survives: Durability): Database => new Database(this.#disk, survives, directory)
    this.#databases = { 'power loss': database('power loss'), 'process crash': database('process crash') }
  }

  open(): Promise<void> {
    const { directory, sync } = this.#options
    return this.#disk.call('open', { directory, sync })
  }

  get problem(): string | undefined {
    return this.#stall?.message ?? this.#disk.problem
  }

  table<T extends Row>(name: string, options: TableOptions<T>): Table<T> {
    return this.#databases[options.survives].table(name, options)
  }

  copy(survives: Durability): Promise<Uint8Array> {
    return this.#disk.call('copy', survives)
  }

  setAside(survives: Durability, reason: string): void {
    this.#disk.callNow('setAside', survives, reason)
  }

  quarantinedFiles(): readonly QuarantinedFile[] {
    return this.#disk.quarantinedFiles()
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(Object.values(this.#databases).map(({ queue }) => queue.drained()))
    await this.#disk.call('close')
  }

  #stalled(isStalled: boolean): void {
    const { bus, directory } = this.#options
    const message = `the disk of ${directory} does not respond: check the volume; writes succeed as soon as it does`
    this.#stall = isStalled ? new StorageError('stalled', message) : undefined
    bus.emit({ type: 'storage stalled', directory, isStalled })
    for (const { queue } of Object.values(this.#databases)) queue.refuseWith(this.#stall)
  }
}

/** The tables of one database file, and the queue of its commits. */
class Database {
  readonly queue = new GroupCommitQueue((changes) => this.#write(changes))
  readonly #disk: Disk
  readonly #survives: Durability
  readonly #path: string
  /**
   * Functions that reconcile one table each, after the file has become usable again. They return what the file lacks.
   */
  readonly #reconcilers: (() => Promise<readonly Change[]>)[] = []

  constructor(disk: Disk, survives: Durability, directory: string) {
    this.#disk = disk
    this.#survives = survives
    this.#path = join(directory, dataFiles[survives].name)
  }

  table<T extends Row>(name: string, options: TableOptions<T>): Table<T> {
    this.#disk.callNow('addTable', this.#survives, name)
    const puts = (rows: readonly T[]): readonly Change[] =>
      rows.map((row) => {
        const { key, updatedAt, expiresAt } = row
        return { table: name, key, row: { key, updatedAt, expiresAt, value: encodeRow(row, options) } }
      })
    const removals = (keys: readonly string[]): readonly Change[] => keys.map((key) => ({ table: name, key }))
    this.#reconcilers.push(async () => {
      const corrupt: CorruptRow[] = []
      const rows = [...this.#decode(name, await this.#disk.call('allRows', this.#survives, name), options, corrupt)]
      if (corrupt.length > 0) await this.#disk.call('quarantine', this.#survives, name, corrupt)
      return puts(options.reconcile?.(rows) ?? [])
    })
    return {
      all: () => [...this.#each(name, options)],
      each: () => this.#each(name, options),
      put: async (rows) => this.queue.push(puts(rows)),
      remove: async (keys) => this.queue.push(removals(keys)),
      commit: ({ collect, written }) =>
        this.queue.request({
          collect: () => {
            const { put, remove } = collect()
            return [...puts(put), ...removals(remove)]
          },
          written,
        }),
    }
  }

  /** Rejects with a StorageError when none of the changes is written. */
  async #write(changes: readonly Change[]): Promise<void> {
    let all = changes
    // A file may be missing first, and the one that takes its place may be damaged.
    for (let reopened = 0; (await this.#disk.call('write', this.#survives, all)) === 'reopened'; reopened++) {
      if (reopened === 2) throw new StorageError('corrupt', `${this.#path} is damaged as soon as it is created`)
      const missing: (readonly Change[])[] = []
      for (const reconcile of this.#reconcilers) missing.push(await reconcile())
      all = [...missing.flat(), ...changes]
    }
  }

  *#each<T extends Row>(table: string, options: TableOptions<T>): Generator<T> {
    const corrupt: CorruptRow[] = []
    this.#disk.callNow('readRows', this.#survives, table)
    let rows = this.#disk.callNow('nextRows')
    try {
      for (; rows.length > 0; rows = this.#disk.callNow('nextRows')) yield* this.#decode(table, rows, options, corrupt)
    } finally {
      if (rows.length > 0) this.#disk.callNow('stopReading')
    }
    if (corrupt.length > 0) this.#disk.callNow('quarantine', this.#survives, table, corrupt)
  }

  /** Adds the rows that cannot be read to `corrupt`. */
  *#decode<T extends Row>(
    table: string,
    read: Iterable<ReadRow>,
    options: TableOptions<T>,
    corrupt: CorruptRow[],
  ): Generator<T> {
    for (const { row, isSound } of read) {
      const decoded = isSound ? decodeRow(row, options) : { reason: 'its checksum does not match' }
      if ('format' in decoded) throw newerFormatError(`the table ${table} of ${this.#path}`, decoded)
      if ('row' in decoded) yield decoded.row
      else corrupt.push({ row, reason: decoded.reason })
    }
  }
}
