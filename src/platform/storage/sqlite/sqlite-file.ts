// Reads and writes one database file, and opens it again after errors. This module handles rows as JSON texts.
// sqlite-storage.ts encodes and decodes them.

import { closeSync, fdatasync, openSync, realpathSync, statSync } from 'node:fs'
import { dirname } from 'node:path'
import { promisify } from 'node:util'
import type { EventBus } from '../../../model/events/event-bus.ts'
import type { Clock } from '../../event-loop/clock.ts'
import type { Database, SqlValue, Statement } from '../database.ts'
import type { FileRecovery } from '../recovery/file-recovery.ts'
import { quarantineFile } from '../recovery/quarantine-file.ts'
import { deleteOldQuarantinedFiles } from '../recovery/quarantined-files.ts'
import { StorageError, storageErrorOf } from '../storage-error.ts'
import { openDirectory } from './data-directory.ts'
import type { DataFile } from './data-files.ts'
import type { Change } from './group-commit-queue.ts'
import { openDatabase } from './open-database.ts'
import { createTable, hasTable } from './schema.ts'
import { checksumOf, type StoredRow, tableOfRow } from './stored-row.ts'
import { isWholeCopy } from './whole-copy.ts'

/**
 * How long Tocsin waits at its start for a previous process to release the file, in milliseconds. The previous process
 * may still be shutting down, which takes over five seconds if a receiver hangs. When Tocsin opens the file again
 * later, it does not wait.
 */
export const lockTimeoutAtStart = 8000

export interface SqliteFileOptions {
  readonly path: string
  readonly file: DataFile
  /** Whether each commit waits for the disk (fsync). */
  readonly isSynced: boolean
  readonly bus: EventBus
  readonly clock: Clock
  readonly recovery: FileRecovery
}

interface Connection {
  readonly database: Database
  readonly inode: number
  /** Writes changes in one transaction. */
  readonly commit: (changes: readonly Change[]) => void
  /** Whether each commit waits for the disk. Only used if the file is one whose commits do so at first. */
  waitsForDisk: boolean
  /** The file descriptor with which `sync` writes the write-ahead log to the disk. */
  log?: number
}

const writeToDisk = promisify(fdatasync)

/**
 * `reopened`: nothing was written, because the file had to be opened again. It may have other rows now, so compare them
 * before the next write.
 */
export type WriteResult = 'written' | 'reopened'

/** A row that was read from the file. */
export interface ReadRow {
  readonly row: StoredRow
  /** False when the checksum does not match, which means that the row was damaged. */
  readonly isSound: boolean
}

/** A row that is damaged or cannot be decoded. */
export interface CorruptRow {
  readonly row: StoredRow
  readonly reason: string
}

export class SqliteFile {
  readonly path: string
  readonly #options: SqliteFileOptions
  readonly #tables = new Set<string>()
  #connection: Connection | undefined
  #problem: StorageError | undefined
  #isClosed = false

  /**
   * Opens or creates the file. If that fails, `rows` still returns the rows that can be salvaged from the file, and
   * each write tries to open it again.
   * @throws StorageError when another process has locked the file, or when a newer version of Tocsin has written it
   */
  constructor(options: SqliteFileOptions) {
    this.path = options.path
    this.#options = options
    try {
      this.#connection = this.#connectAtStart()
    } catch (thrown) {
      const error = this.#fail(thrown, [])
      if (error.code === 'in use' || error.code === 'no locks' || error.code === 'newer') throw error
      options.recovery.readRows(this.path)
    }
  }

  /** The reason why the last write failed, or undefined when it succeeded. */
  get problem(): string | undefined {
    return this.#problem?.message
  }

  /** Creates the table if it does not exist, and writes recovered rows into it. */
  addTable(name: string): void {
    if (!/^[a-z]+(_[a-z]+)*$/.test(name)) throw new TypeError(`not a table name: ${name}`)
    this.#tables.add(name)
    if (this.#connection === undefined) return
    try {
      this.#prepareTable(this.#connection.database, name)
    } catch (thrown) {
      // Recovered rows are written whenever the file is opened. After `#disconnect`, the next write opens the file
      // again, and so tries again to write these rows.
      const hasRecoveredRows = this.#options.recovery.rowsOf(name).length > 0
      if (this.#fail(thrown, [name]).code !== 'full' || hasRecoveredRows) this.#disconnect()
    }
  }

  /**
   * Yields every row of the table, in the order in which the keys were first put. Recovered rows that could not be
   * written yet come last. The caller must not use this object for anything else until it has read the last row.
   */
  *rows(table: string): Generator<ReadRow> {
    const recovered = new Map(this.#options.recovery.rowsOf(table).map((row) => [row.key, row]))
    for (const read of this.#rowsInFile(table)) {
      recovered.delete(read.row.key)
      yield read
    }
    for (const row of recovered.values()) yield { row, isSound: true }
  }

  /**
   * Returns the whole database as one file, including what is still in the write-ahead log.
   * @throws StorageError while the file cannot be used, because it may then lack rows, and if a part cannot be read
   */
  copy(): Uint8Array {
    if (this.#connection === undefined) throw this.#problem ?? new StorageError('closed', `${this.path} is closed`)
    try {
      const copy = this.#connection.database.serialize()
      if (isWholeCopy(copy, this.#tables)) return copy
      throw new StorageError('corrupt', `a part of ${this.path} cannot be read: check its disk`)
    } catch (thrown) {
      throw storageErrorOf(thrown, this.path)
    }
  }

  /** See `Storage.setAside`. If the file cannot be renamed, it stays in use. */
  setAside(reason: string): void {
    const { bus, clock } = this.#options
    try {
      this.checkpoint()
      const to = quarantineFile(this.path, clock.now())
      this.#disconnect()
      bus.emit({ type: 'storage quarantined', file: this.path, to, error: reason, isTooLarge: true })
      for (const { path: file, bytes } of deleteOldQuarantinedFiles(dirname(this.path)))
        bus.emit({ type: 'quarantined file deleted', file, bytes })
    } catch (thrown) {
      this.#fail(thrown, [])
    }
  }

  /** Moves damaged rows into the table `quarantine`. */
  quarantineRows(table: string, rows: readonly CorruptRow[]): void {
    const database = this.#connection?.database
    if (database === undefined) return
    const insert = database.prepare(
      'INSERT INTO quarantine (from_table, key, value, reason, at) VALUES (?, ?, ?, ?, ?)',
    )
    const remove = database.prepare(`DELETE FROM ${table} WHERE key = ?`)
    const at = this.#options.clock.now()
    database.transaction(() => {
      for (const { row, reason } of rows) {
        insert.run(table, row.key, row.value, reason, at)
        remove.run(row.key)
      }
    })
  }

  /**
   * Writes all changes in one transaction.
   * @param waitsForDisk false if the caller calls `sync` afterwards. It has no effect on a file whose commits never
   * wait for the disk.
   * @throws StorageError when none of the changes is written
   */
  write(changes: readonly Change[], waitsForDisk: boolean): WriteResult {
    try {
      if (this.#isClosed) throw new StorageError('closed', `cannot write ${this.path}: the storage is closed`)
      const connection = this.#connection
      if (connection === undefined || inodeOf(this.path) !== connection.inode) return this.#reopen()
      this.#commit(connection, changes, waitsForDisk)
    } catch (thrown) {
      const error = this.#fail(thrown, tablesOf(changes))
      // If the disk is full, the connection remains usable. After any other error, a new connection is needed.
      if (error.code !== 'full') this.#disconnect()
      if (error.code !== 'corrupt') throw error
      return this.#replaceDamagedFile(changes)
    }
    const hasRecovered = this.#problem !== undefined
    this.#problem = undefined
    if (hasRecovered) this.#options.bus.emit({ type: 'storage recovered', file: this.path })
    return 'written'
  }

  /**
   * Resolves when everything that was written is on the disk (fsync). Does not block the event loop.
   * @throws StorageError when the disk reports an error. The changes may then be lost, or may be there at the next
   * start.
   */
  async sync(): Promise<void> {
    const connection = this.#connection
    if (connection === undefined) return
    try {
      connection.log ??= openSync(`${realpathSync(this.path)}-wal`, 'r') // SQLite follows links, too
      await writeToDisk(connection.log)
    } catch (thrown) {
      throw this.syncFailed(thrown)
    }
  }

  /** Reports a failed fsync. No later commit would: the kernel reports such an error only once. */
  syncFailed(thrown: unknown): StorageError {
    const error = this.#fail(thrown, [])
    this.#disconnect()
    return error
  }

  /** Copies the write-ahead log into the database. This takes tens of milliseconds. */
  checkpoint(): void {
    try {
      this.#connection?.database.pragma('wal_checkpoint(PASSIVE)')
    } catch {
      // The log still contains all commits, and the next write reports the problem.
    }
  }

  close(): void {
    this.#isClosed = true
    this.#disconnect()
  }

  /** Opening the file again quarantines it, and creates a new file. */
  #replaceDamagedFile(changes: readonly Change[]): WriteResult {
    try {
      return this.#reopen()
    } catch (thrown) {
      throw this.#fail(thrown, tablesOf(changes))
    }
  }

  #commit(connection: Connection, changes: readonly Change[], waitsForDisk: boolean): void {
    if (this.#options.isSynced && connection.waitsForDisk !== waitsForDisk) {
      connection.database.pragma(`synchronous = ${waitsForDisk ? 'FULL' : 'NORMAL'}`)
      connection.waitsForDisk = waitsForDisk
    }
    connection.commit(changes)
  }

  #reopen(): WriteResult {
    this.#disconnect()
    this.#connection = this.#connect(0)
    return 'reopened'
  }

  /** The first try does not wait, so that a wait can be announced. */
  #connectAtStart(): Connection {
    try {
      return this.#connect(0)
    } catch (error) {
      if (!(error instanceof StorageError && error.code === 'in use')) throw error
      this.#options.bus.emit({ type: 'storage locked', directory: dirname(this.path), maxWait: lockTimeoutAtStart })
      return this.#connect(lockTimeoutAtStart)
    }
  }

  #connect(lockTimeout: number): Connection {
    openDirectory(dirname(this.path))
    const prepare = (database: Database): void => {
      for (const name of this.#tables) this.#prepareTable(database, name)
    }
    const database = openDatabase({ ...this.#options, lockTimeout, prepare })
    return { database, inode: inodeOf(this.path), commit: prepareCommit(database), waitsForDisk: true }
  }

  #disconnect(): void {
    this.#connection?.database.close()
    if (this.#connection?.log !== undefined) closeSync(this.#connection.log)
    this.#connection = undefined
  }

  *#rowsInFile(table: string): Generator<ReadRow> {
    const database = this.#connection?.database
    if (database === undefined) return
    try {
      if (!hasTable(database, table)) return
      const select = `SELECT key, updated_at AS updatedAt, expires_at AS expiresAt, value, checksum FROM ${table} ORDER BY rowid`
      for (const row of database.prepare<[], StoredRow & { readonly checksum: string }>(select).iterate()) {
        yield { row, isSound: tableOfRow(row, row.checksum) === table }
      }
    } catch (thrown) {
      // The next write opens the file again. That finds the damage, and quarantines the file.
      this.#fail(thrown, [table])
      this.#disconnect()
    }
  }

  #prepareTable(database: Database, name: string): void {
    const { recovery } = this.#options
    createTable(database, name)
    const recovered = recovery.rowsOf(name)
    if (recovered.length === 0) return
    database.transaction(() => {
      const upsert = database.prepare(`${upsertInto(name)} WHERE excluded.updated_at > updated_at`)
      for (const row of recovered) upsert.run(...columnsOf(name, row))
    })
    // The rows must be on disk before `restored` removes the marks of the quarantined files. A commit may not wait for
    // the disk, but a checkpoint does.
    database.pragma('wal_checkpoint(PASSIVE)')
    recovery.restored(name)
  }

  #fail(thrown: unknown, tables: readonly string[]): StorageError {
    const error = storageErrorOf(thrown, this.path)
    this.#problem = error
    this.#options.bus.emit({ type: 'storage failed', file: this.path, tables, error: error.message })
    return error
  }
}

/** Returns a function that writes changes in one transaction. It prepares the statements of each table once. */
function prepareCommit(database: Database): Connection['commit'] {
  const byTable = new Map<string, Readonly<Record<'upsert' | 'remove', Statement>>>()
  return (changes) =>
    database.transaction(() => {
      for (const { table, key, row } of changes) {
        const statements = byTable.getOrInsertComputed(table, () => ({
          upsert: database.prepare(upsertInto(table)),
          remove: database.prepare(`DELETE FROM ${table} WHERE key = ?`),
        }))
        if (row === undefined) statements.remove.run(key)
        else statements.upsert.run(...columnsOf(table, row))
      }
    })
}

/**
 * Returns the SQL that adds or replaces a row. An upsert keeps the rowid of an existing row, and so the order in which
 * keys were first put.
 */
function upsertInto(table: string): string {
  return `INSERT INTO ${table} (key, updated_at, expires_at, value, checksum) VALUES (?, ?, ?, ?, ?)
    ON CONFLICT (key) DO UPDATE SET
      updated_at = excluded.updated_at, expires_at = excluded.expires_at, value = excluded.value, checksum = excluded.checksum`
}

function columnsOf(table: string, row: StoredRow): readonly SqlValue[] {
  return [row.key, row.updatedAt, row.expiresAt, row.value, checksumOf(table, row)]
}

function tablesOf(changes: readonly Change[]): readonly string[] {
  return [...new Set(changes.map(({ table }) => table))]
}

/** Returns the inode number of a file, or 0 when the file does not exist. */
function inodeOf(path: string): number {
  return statSync(path, { throwIfNoEntry: false })?.ino ?? 0
}
