// Opens one database file: checks it, migrates it, and locks it for this process. A damaged file is quarantined, and a
// new file replaces it.

import { Database } from '../database.ts'
import { restrictDatabase } from '../file-modes.ts'
import type { FileRecovery } from '../recovery/file-recovery.ts'
import { StorageError } from '../storage-error.ts'
import type { DataFile } from './data-files.ts'
import { openingErrorOf } from './opening-error.ts'
import { checkDatabase, migrate } from './schema.ts'

/**
 * The size of the write-ahead log, in bytes, at which SQLite copies it into the database even during a burst of writes.
 * The limit is large enough for most bursts, and small enough for the next start to read the log quickly.
 */
const maxWalSize = 32 * 1024 * 1024

export interface OpenOptions {
  readonly path: string
  readonly file: DataFile
  /** Whether each commit waits for the disk (fsync). */
  readonly isSynced: boolean
  readonly recovery: FileRecovery
  /** How long to wait for another process to release the file, in milliseconds. */
  readonly lockTimeout: number
  /**
   * Called with the opened database to create its tables. An error in this function is handled like any other error
   * while opening the file.
   */
  readonly prepare: (database: Database) => void
}

/**
 * Opens or creates the database file.
 * @throws StorageError
 */
export function openDatabase(options: OpenOptions): Database {
  options.recovery.resume(options.path)
  const database = tryOpen(options) ?? tryOpen(options)
  if (database === undefined) throw new StorageError('corrupt', `${options.path} is damaged as soon as it is created`)
  return database
}

/** Returns undefined when the file was damaged. The file is then quarantined, and the next call creates a new one. */
function tryOpen(options: OpenOptions): Database | undefined {
  const { path, recovery, lockTimeout } = options
  let database: Database | undefined
  try {
    recovery.checkHeaders(path)
    restrictDatabase(path)
    database = new Database(path, { timeout: lockTimeout })
    configure(database, options)
    return database
  } catch (thrown) {
    try {
      const error = openingErrorOf(thrown, path)
      if (error.code !== 'corrupt') throw error
      // The file must be quarantined before SQLite closes it. Closing would delete the write-ahead log, including
      // frames that SQLite has ignored.
      recovery.quarantine(path, error)
      return undefined
    } finally {
      database?.close()
    }
  }
}

function configure(database: Database, { path, file, isSynced, recovery, prepare }: OpenOptions): void {
  // This setting only affects a new file. An existing file keeps its page size.
  database.pragma(`page_size = ${file.pageSize}`)
  // The exclusive lock keeps a second process out. With this lock, SQLite also needs no shared memory, which
  // network disks do not support.
  database.pragma('locking_mode = EXCLUSIVE')
  database.pragma('journal_mode = WAL')
  // Rows are read only at the start, so 1 MiB of cached pages is enough.
  database.pragma('cache_size = -1024')
  database.pragma(`wal_autocheckpoint = ${maxWalSize / file.pageSize}`)
  database.pragma(`synchronous = ${isSynced ? 'FULL' : 'NORMAL'}`)
  const hasGap = recovery.checkWal(path, file)
  if (hasGap) database.pragma('wal_checkpoint(TRUNCATE)')
  checkDatabase(database, path, file)
  migrate(database, file)
  prepare(database)
}
