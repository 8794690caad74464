// Implements the storage with SQLite files in one directory. This module does not touch other files in the directory, such as
// Alertmanager's snapshots.

import { join } from 'node:path'
import type { EventBus } from '../../../model/events/event-bus.ts'
import type { Clock } from '../../event-loop/clock.ts'
import { FileRecovery } from '../recovery/file-recovery.ts'
import { listQuarantinedFiles } from '../recovery/quarantined-files.ts'
import { decodeRow, encodeRow } from '../row-codec.ts'
import type { Durability, QuarantinedFile, Row, Storage, Table, TableOptions } from '../storage.ts'
import { newerFormatError, storageErrorOf } from '../storage-error.ts'
import { openDirectory, sizeOf } from './data-directory.ts'
import { dataFiles } from './data-files.ts'
import { type Change, GroupCommitQueue } from './group-commit-queue.ts'
import { IdleCheckpointer } from './idle-checkpointer.ts'
import { IntervalSync, syncLog } from './interval-sync.ts'
import { renameOldFiles, writePlaceholders } from './old-file-names.ts'
import { readAhead } from './read-ahead.ts'
import { type CorruptRow, lockTimeoutAtStart, SqliteFile } from './sqlite-file.ts'

/** How many bytes a commit adds to the write-ahead log in addition to its rows, approximately. SQLite always writes whole pages. */
const commitOverhead = 2 * 4096

/**
 * When writes reach the disk (fsync). With `always`, each write waits for the disk. With `interval`, a write to a table that only survives
 * a process crash reaches the disk up to a second later. A write to a table that survives a power loss always waits.
 */
export type SyncPolicy = 'always' | 'interval'

export interface SqliteStorageOptions {
  /** The value of --storage.path. The directory is created if it does not exist. */
  readonly directory: string
  /** The value of --storage.sync. The default is `interval`. */
  readonly sync?: SyncPolicy
  readonly bus: EventBus
  readonly clock: Clock
}

/**
 * Opens the storage. Damaged files are quarantined. While a file cannot be written, each write tries again, and rejects if it fails.
 * Both problems emit events.
 * @throws StorageError when the directory cannot be created or read, when another process uses it, when a newer version of Tocsin has
 * written it, or when it has two states
 */
export async function openSqliteStorage(options: SqliteStorageOptions): Promise<Storage> {
  openDirectory(options.directory)
  renameOldFiles({ ...options, lockTimeout: lockTimeoutAtStart })
  const files = filesIn(options.directory)
  const bytes = files.reduce((sum, file) => sum + sizeOf(file), 0)
  if (bytes > 0) {
    options.bus.emit({ type: 'storage opening', directory: options.directory, bytes })
    await readAhead(files)
  }
  await using opened = new AsyncDisposableStack()
  const recovery = new FileRecovery(options)
  const open = (survives: Durability): Database => opened.use(new Database({ ...options, survives, recovery }))
  const databases = { 'power loss': open('power loss'), 'process crash': open('process crash') }
  const storage = new SqliteStorage(databases, options.directory)
  writePlaceholders(options.directory)
  if (storage.problem === undefined) recovery.finished()
  opened.move()
  return storage
}

/** Returns the paths of the databases and their write-ahead logs. They may not exist yet. */
function filesIn(directory: string): readonly string[] {
  return Object.values(dataFiles).flatMap(({ name }) => [join(directory, name), join(directory, `${name}-wal`)])
}

class SqliteStorage implements Storage {
  readonly #databases: Readonly<Record<Durability, Database>>
  readonly #directory: string

  constructor(databases: Readonly<Record<Durability, Database>>, directory: string) {
    this.#databases = databases
    this.#directory = directory
  }

  get problem(): string | undefined {
    return this.#databases['power loss'].problem ?? this.#databases['process crash'].problem
  }

  table<T extends Row>(name: string, options: TableOptions<T>): Table<T> {
    return this.#databases[options.survives].table(name, options)
  }

  quarantinedFiles(): readonly QuarantinedFile[] {
    return listQuarantinedFiles(this.#directory)
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(Object.values(this.#databases).map((database) => database[Symbol.asyncDispose]()))
  }
}

interface DatabaseOptions extends SqliteStorageOptions {
  readonly survives: Durability
  readonly recovery: FileRecovery
}

/** One database file with its tables and the queue of its commits. */
class Database implements AsyncDisposable {
  readonly #file: SqliteFile
  readonly #queue: GroupCommitQueue
  readonly #checkpointer: IdleCheckpointer
  /** Undefined when every commit waits for the disk. */
  readonly #intervalSync: IntervalSync | undefined
  readonly #bus: EventBus
  /** Functions that reconcile one table each, after the file has become usable again. */
  readonly #reconcilers: (() => void)[] = []

  constructor({ directory, sync, survives, bus, clock, recovery }: DatabaseOptions) {
    const file = dataFiles[survives]
    const path = join(directory, file.name)
    const isSynced = sync === 'always' || survives === 'power loss'
    const onReturn = (): void => {
      for (const reconcile of this.#reconcilers) reconcile()
    }
    this.#bus = bus
    this.#file = new SqliteFile({ path, file, isSynced, bus, clock, recovery, onReturn })
    // The tables of `alerts.db` need to know what a commit has written before anything else changes, so their commits wait for the disk.
    const syncsLater = survives === 'power loss'
    this.#queue = new GroupCommitQueue({
      write: (changes) => this.#write(changes, !syncsLater),
      ...(syncsLater && { sync: () => this.#file.sync() }),
    })
    this.#checkpointer = new IdleCheckpointer({
      clock,
      initialSize: sizeOf(`${path}-wal`),
      isIdle: () => this.#queue.isEmpty,
      checkpoint: () => this.#file.checkpoint(),
    })
    this.#intervalSync = isSynced ? undefined : new IntervalSync({ clock, sync: () => syncLog(path) })
  }

  get problem(): string | undefined {
    return this.#file.problem
  }

  table<T extends Row>(name: string, options: TableOptions<T>): Table<T> {
    this.#file.addTable(name)
    const puts = (rows: readonly T[]): readonly Change[] =>
      rows.map((row) => {
        const { key, updatedAt, expiresAt } = row
        return { table: name, key, row: { key, updatedAt, expiresAt, value: encodeRow(row, options) } }
      })
    const removals = (keys: readonly string[]): readonly Change[] => keys.map((key) => ({ table: name, key }))
    this.#reconcilers.push(() => {
      const missing = options.reconcile?.(this.#readAll(name, options)) ?? []
      if (missing.length > 0) this.#write(puts(missing))
    })
    return {
      all: () => this.#readAll(name, options),
      put: async (rows) => this.#queue.push(puts(rows)),
      remove: async (keys) => this.#queue.push(removals(keys)),
      commit: ({ collect, written }) =>
        this.#queue.request({
          collect: () => {
            const { put, remove } = collect()
            return [...puts(put), ...removals(remove)]
          },
          written,
        }),
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#queue.drained()
    this.#checkpointer.close()
    await this.#intervalSync?.close()
    this.#file.close()
  }

  /** @throws StorageError when none of the changes is written */
  #write(changes: readonly Change[], waitsForDisk = true): void {
    this.#file.write(changes, waitsForDisk)
    this.#checkpointer.committed(changes.reduce((bytes, { row }) => bytes + (row?.value.length ?? 0), commitOverhead))
    this.#intervalSync?.committed()
  }

  #readAll<T extends Row>(table: string, options: TableOptions<T>): readonly T[] {
    const rows: T[] = []
    const corrupt: CorruptRow[] = []
    for (const { row, isSound } of this.#file.rows(table)) {
      const decoded = isSound ? decodeRow(row, options) : { reason: 'its checksum does not match' }
      if ('format' in decoded) throw newerFormatError(`the table ${table} of ${this.#file.path}`, decoded)
      if ('row' in decoded) rows.push(decoded.row)
      else corrupt.push({ row, reason: decoded.reason })
    }
    if (corrupt.length > 0) this.#quarantine(table, corrupt)
    return rows
  }

  #quarantine(table: string, rows: readonly CorruptRow[]): void {
    const file = this.#file.path
    try {
      this.#file.quarantineRows(table, rows)
      this.#bus.emit({ type: 'storage quarantined', file, to: 'table quarantine', error: describe(table, rows) })
    } catch (thrown) {
      // The damaged rows stay in their table, and the next start finds them again.
      const error = storageErrorOf(thrown, file).message
      this.#bus.emit({ type: 'storage failed', file, tables: [table], error })
    }
  }
}

function describe(table: string, corrupt: readonly CorruptRow[]): string {
  const [first] = corrupt
  const text = `row ${first?.row.key} of ${table} cannot be read: ${first?.reason}`
  return corrupt.length === 1 ? text : `${text}; and ${corrupt.length - 1} more`
}
