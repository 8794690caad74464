// Lists the quarantined files of a data directory, and deletes the oldest ones, so that they cannot fill the disk.

import { readdirSync, rmSync, statfsSync, statSync } from 'node:fs'
import { join } from 'node:path'
import type { Instant } from '../../../model/time/instant.ts'
import type { QuarantinedFile } from '../storage.ts'
import { companionSuffixes } from './quarantine-file.ts'

/** How many quarantined files of each database are kept. */
const maxFiles = 3

const mebibyte = 1024 * 1024

/** How many bytes the quarantined files of a directory may have together. */
const maxBytes = 512 * mebibyte

/**
 * No quarantined file is deleted while the disk has less free space than this, in bytes. On a full disk, the recovered
 * rows may not be written yet, and the quarantined file may be the only place that contains them.
 */
const minFreeSpace = 64 * mebibyte

/** Returns the quarantined files of a directory, newest first. There are none if it cannot be read. */
export function listQuarantinedFiles(directory: string): readonly QuarantinedFile[] {
  const files = new Map<string, QuarantinedFile>()
  for (const name of namesIn(directory)) {
    const { path, at } = parseName(name) ?? {}
    if (path === undefined || at === undefined) continue
    const bytes = statSync(join(directory, name), { throwIfNoEntry: false })?.size ?? 0
    files.set(path, { path: join(directory, path), at, bytes: bytes + (files.get(path)?.bytes ?? 0) })
  }
  return [...files.values()].sort((one, other) => other.at - one.at || (one.path < other.path ? 1 : -1))
}

/**
 * Deletes the quarantined files that exceed the limits, and returns them. Files that cannot be deleted stay, and are
 * not returned.
 */
export function deleteOldQuarantinedFiles(directory: string): readonly QuarantinedFile[] {
  const old = filesToDelete(listQuarantinedFiles(directory))
  if (old.length === 0 || freeSpaceOf(directory) < minFreeSpace) return []
  return old.filter(({ path }) => {
    try {
      for (const suffix of companionSuffixes) rmSync(path + suffix, { recursive: true, force: true })
      return true
    } catch {
      return false
    }
  })
}

/**
 * Returns the files that exceed the limits. The newest file of each database is always kept, even if it is larger than
 * the limit.
 * @param files all quarantined files, newest first
 */
export function filesToDelete(files: readonly QuarantinedFile[]): readonly QuarantinedFile[] {
  const counts = new Map<string, number>()
  let total = 0
  return files.filter(({ path, bytes }) => {
    const database = path.slice(0, path.lastIndexOf(marker))
    const newer = counts.get(database) ?? 0
    counts.set(database, newer + 1)
    if (newer > 0 && (newer >= maxFiles || total + bytes > maxBytes)) return true
    total += bytes
    return false
  })
}

const marker = '.corrupt-'

/** Parses the names that `quarantineFile` gives to a database and to its companion files. */
function parseName(name: string): { readonly path: string; readonly at: Instant } | undefined {
  const match = /^(.+\.corrupt-(\d{4}-\d\d-\d\dT\d\d)(\d\d)(\d\d)(\d{3}Z)(?:-\d+)?)(?:-wal|-shm|-journal)?$/.exec(name)
  if (match === null) return undefined
  const [, path = '', hour, minutes, seconds, rest] = match
  return { path, at: Date.parse(`${hour}:${minutes}:${seconds}.${rest}`) }
}

function namesIn(directory: string): readonly string[] {
  try {
    return readdirSync(directory)
  } catch {
    return []
  }
}

function freeSpaceOf(directory: string): number {
  const { bavail, bsize } = statfsSync(directory)
  return bavail * bsize
}
