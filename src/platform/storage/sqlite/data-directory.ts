// Opens the directory that contains the database files.

import { mkdirSync, readdirSync, statSync } from 'node:fs'
import { dirname } from 'node:path'
import { errorMessage } from '../../../model/error-message.ts'
import { StorageError, sandboxAdvice } from '../storage-error.ts'

/**
 * Creates the directory and its parents if they do not exist. A new directory is closed to other users. An existing one
 * keeps its mode, because other programs may use it too.
 * @throws StorageError when the directory cannot be created or read. If Tocsin started without it, all its state would
 * seem to be lost.
 */
export function openDirectory(path: string): void {
  try {
    createDirectory(path, 0o770)
    readdirSync(path)
    // Unlike the line above, this fails if files in the directory cannot be opened, because the process may not enter
    // the directory.
    statSync(`${path}/.`)
  } catch (error) {
    const reason = errorMessage(error)
    const advice = `name a directory that this process may read and write with --storage.path${sandboxAdvice(reason)}`
    throw new StorageError('unwritable', `cannot open the storage directory ${path}: ${reason}: ${advice}`, error)
  }
}

/**
 * Creates a directory and its parents. The `recursive` option of Node.js' mkdir cannot be used: it never returns when
 * mkdir reports ENOENT although the parent exists, as in /proc/1.
 */
function createDirectory(path: string, mode?: number): void {
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory()) return
  try {
    mkdirSync(path, mode)
  } catch (error) {
    const parent = dirname(path)
    if (!(error instanceof Error && 'code' in error && error.code === 'ENOENT') || parent === path) throw error
    createDirectory(parent)
    mkdirSync(path, mode)
  }
}

/** Returns the size of a file in bytes, or 0 when it does not exist. */
export function sizeOf(path: string): number {
  return statSync(path, { throwIfNoEntry: false })?.size ?? 0
}
