// Explains why a database does not open. SQLite says "busy" both if another process has the lock, and if the file
// system has no locks at all (ENOLCK: see sqliteErrorFromPosixError in its os_unix.c).

import { randomUUID } from 'node:crypto'
import { rmSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { Database } from '../database.ts'
import { StorageError, storageErrorOf } from '../storage-error.ts'

/** Like `storageErrorOf`, for an error while `path` was opened. */
export function openingErrorOf(thrown: unknown, path: string): StorageError {
  const error = storageErrorOf(thrown, path)
  const directory = dirname(path)
  if (error.code !== 'in use' || !refusesLocks(directory)) return error
  const advice =
    'for NFS, start the lock service (rpc.statd) or mount it with version 4; for SMB or Azure Files, add the mount option nobrl; or choose another --storage.path'
  return new StorageError('no locks', `the file system of ${directory} cannot lock files: ${advice}`, thrown)
}

/** Tries to lock a new file, which no other process can have locked. */
function refusesLocks(directory: string): boolean {
  const path = join(directory, `.lock-test-${randomUUID()}`)
  let database: Database | undefined
  try {
    database = new Database(path, { timeout: 0 })
    // An SMB volume grants the lock for reading, but not that for writing.
    database.pragma('user_version = 1')
    return false
  } catch (thrown) {
    return storageErrorOf(thrown, path).code === 'in use'
  } finally {
    database?.close()
    if (database !== undefined) rmSync(path, { force: true })
  }
}
