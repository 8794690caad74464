// Up to schema version 2, the database files had other names. This module gives such files their current names.

import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { EventBus } from '../../../model/events/event-bus.ts'
import type { Clock } from '../../event-loop/clock.ts'
import { Database } from '../database.ts'
import { assertSoundHeaders, isRegularFile } from '../recovery/file-headers.ts'
import { quarantineFile } from '../recovery/quarantine-file.ts'
import { renameDurably } from '../recovery/rename-durably.ts'
import { countRows, salvageRows } from '../recovery/salvage-rows.ts'
import { StorageError } from '../storage-error.ts'
import { sizeOf } from './data-directory.ts'
import { dataFiles } from './data-files.ts'
import { openingErrorOf } from './opening-error.ts'

/**
 * Directories of 0.16 and earlier have empty placeholders under the old names. These have one page of SQLite's smallest
 * size, in bytes. Every real database is larger.
 */
const placeholderSize = 512

/**
 * The files of a database, in the order in which they are renamed. The database itself comes last: if the process is
 * killed in between, the next start finds it under its old name, and renames the rest.
 */
const suffixes = ['-wal', '-journal', ''] as const

interface DirectoryOptions {
  readonly directory: string
  readonly bus: EventBus
  readonly clock: Clock
  /** How long to wait for another process to release a file, in milliseconds. */
  readonly lockTimeout: number
}

/**
 * Gives the databases that have their old names the new ones.
 * @throws StorageError if that fails, or if a database has rows under its old name although it exists under the new
 * one, too. Starting would ignore these rows.
 */
export function renameOldFiles(options: DirectoryOptions): void {
  const { directory, lockTimeout } = options
  const old = Object.values(dataFiles)
    .map(({ oldName, name }) => ({ from: join(directory, oldName), to: join(directory, name) }))
    .filter(({ from }) => mayHaveRows(from))
  const doubled = old.filter(({ from, to }) => existsSync(to) && hasRows(from, options))
  if (doubled.length > 0) {
    // An old Tocsin has run here after a newer one. Each state is a log of changes to itself, so they cannot be merged.
    const list = (key: 'from' | 'to'): string => doubled.map((paths) => paths[key]).join(' and ')
    throw new StorageError(
      'two states',
      `${directory} has two states: an older Tocsin has written ${list('from')}, and a newer one ${list('to')}: ` +
        'move one of the states, with its -wal files, to another directory. "Two states in one directory" in CHANGELOG.md says how to keep the silences of both',
    )
  }
  for (const { from, to } of old.filter(({ to }) => !existsSync(to))) {
    whileLocked(from, lockTimeout, () => {
      for (const suffix of suffixes) {
        if (existsSync(from + suffix) && !existsSync(to + suffix)) renameDurably(from + suffix, to + suffix)
      }
    })
  }
}

/** Quarantines a file that is so damaged that no row is left, because a person may still find something in it. */
function hasRows(file: string, { bus, clock, lockTimeout }: DirectoryOptions): boolean {
  return whileLocked(file, lockTimeout, (error) => {
    if (countRows(salvageRows(file).rows) > 0) return true
    if (error !== undefined)
      bus.emit({ type: 'storage quarantined', file, to: quarantineFile(file, clock.now()), error, recoveredRows: 0 })
    return false
  })
}

/** False for a placeholder, also for one that a power loss has left incomplete. */
function mayHaveRows(path: string): boolean {
  return isRegularFile(path) && (sizeOf(path) > placeholderSize || sizeOf(`${path}-wal`) > 0)
}

/**
 * A damaged file cannot be locked. `use` is called all the same, with a description of the damage.
 * @throws StorageError
 */
function whileLocked<T>(path: string, timeout: number, use: (damage: string | undefined) => T): T {
  let database: Database | undefined
  let damage: string | undefined
  try {
    try {
      assertSoundHeaders(path)
      database = new Database(path, { timeout })
      database.pragma('locking_mode = EXCLUSIVE')
      database.pragma('user_version')
    } catch (thrown) {
      const error = openingErrorOf(thrown, path)
      if (error.code !== 'corrupt') throw error
      damage = error.message
    }
    return use(damage)
  } catch (thrown) {
    throw openingErrorOf(thrown, path)
  } finally {
    database?.close()
  }
}
