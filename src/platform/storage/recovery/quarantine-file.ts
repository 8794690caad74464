// Renames damaged files, so that a person can examine them. A damaged database is also marked until its rows are in a
// new database.

import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import type { Instant } from '../../../model/time/instant.ts'
import { dataFileMode } from '../file-modes.ts'
import { renameDurably } from './rename-durably.ts'

/**
 * The suffixes that SQLite appends to the name of a database for its companion files. The empty suffix stands for the
 * database itself.
 */
export const companionSuffixes = ['', '-wal', '-shm', '-journal'] as const

/**
 * The suffix of the file that marks a database during its recovery. If the process is killed, the next start finds this
 * file, and repeats the recovery.
 */
const markSuffix = '-recovering'

/**
 * Renames a file and its companion files to `<name>.corrupt-<time>`, and returns the new path. Never overwrites a file
 * that was quarantined earlier. The companion files keep their suffixes, so `sqlite3 <new path> .recover` finds them.
 */
export function quarantineFile(path: string, now: Instant): string {
  const to = quarantinePath(path, now)
  renameFiles(path, to)
  return to
}

/** Does the same as `quarantineFile`, and marks the database with a description of its damage. */
export function quarantineDatabase(path: string, now: Instant, damage: string): string {
  const to = quarantinePath(path, now)
  try {
    writeFileSync(to + markSuffix, damage, { flush: true, mode: dataFileMode })
  } catch {
    // The disk may be too full for the mark. The mark is only needed if the process is killed before the recovery has
    // finished.
  }
  try {
    renameDatabase(path, to)
  } catch (error) {
    removeMark(to)
    throw error
  }
  return to
}

/** A quarantined database whose rows may be missing in the new database. */
export interface MarkedDatabase {
  readonly path: string
  readonly damage: string
}

/**
 * Returns the marked databases that were at `path` before they were quarantined. Completes a renaming that was
 * interrupted.
 */
export function markedDatabases(path: string): readonly MarkedDatabase[] {
  return marksOf(path).map((mark) => {
    const quarantined = mark.slice(0, -markSuffix.length)
    renameDatabase(path, quarantined)
    return { path: quarantined, damage: readFileSync(mark, 'utf8') }
  })
}

/**
 * Returns the paths of the marks of the databases that were at `path`. There are none unless a recovery is unfinished.
 */
export function marksOf(path: string): readonly string[] {
  const directory = dirname(path)
  if (!existsSync(directory)) return []
  const prefix = `${basename(path)}.corrupt-`
  const names = readdirSync(directory).filter((name) => name.startsWith(prefix) && name.endsWith(markSuffix))
  return names.map((name) => join(directory, name))
}

/** Removes the mark of a quarantined database. Call this function when all rows are in the new database. */
export function removeMark(quarantined: string): void {
  rmSync(quarantined + markSuffix, { force: true })
}

/**
 * Renames a database and its companion files. The database itself is renamed last, and created if it does not exist. If
 * a database with the new name exists, everything was therefore renamed, and a database with the old name is a new one.
 */
function renameDatabase(path: string, to: string): void {
  if (existsSync(to)) return
  if (!existsSync(path)) writeFileSync(path, '', { mode: dataFileMode })
  renameFiles(path, to)
}

function renameFiles(path: string, to: string): void {
  for (const suffix of companionSuffixes.toReversed()) {
    if (existsSync(path + suffix)) renameDurably(path + suffix, to + suffix)
  }
}

function quarantinePath(path: string, now: Instant): string {
  const time = new Date(now).toISOString().replaceAll(':', '').replace('.', '')
  const isUsed = (wanted: string): boolean => companionSuffixes.some((suffix) => existsSync(wanted + suffix))
  const wanted = `${path}.corrupt-${time}`
  let free = wanted
  for (let count = 2; isUsed(free); count++) free = `${wanted}-${count}`
  return free
}
