// The error class of the storage, and the conversion of errors from SQLite and the file system.

import { accessSync, constants, existsSync, statfsSync, statSync } from 'node:fs'
import { dirname } from 'node:path'
import { errorMessage } from '../../model/error-message.ts'
import { reportIfBug } from '../bug-reports.ts'

/**
 * `in use`: another process has locked the file. `newer`: a newer version of Tocsin has written the file. `full`: the
 * disk has no space left. `unwritable`: a write has failed for any other reason. `corrupt`: the file is damaged, or is
 * not a database. `closed`: the storage was disposed of. `two states`: a database has rows under its old name and under
 * its new one. `stalled`: the disk does not respond. `no locks`: the file system cannot lock files.
 */
export type StorageErrorCode =
  'in use' | 'no locks' | 'newer' | 'full' | 'unwritable' | 'corrupt' | 'closed' | 'two states' | 'stalled'

/** An error of the storage. The message names the file and the reason, and says what the user can do. */
export class StorageError extends Error {
  override readonly name = 'StorageError'
  readonly code: StorageErrorCode

  constructor(code: StorageErrorCode, message: string, cause?: unknown) {
    super(message, { cause })
    this.code = code
  }
}

/** The codes for errors of SQLite and of the file system. */
type SystemErrorCode = Extract<StorageErrorCode, 'in use' | 'full' | 'unwritable' | 'corrupt'>

/**
 * Returns the error for data whose format only a later Tocsin knows.
 * @param subject names the file
 */
export function newerFormatError(
  subject: string,
  { format, supported }: { readonly format: number; readonly supported: number },
): StorageError {
  const advice = 'start the newer version, or restore a backup from before the upgrade'
  return new StorageError(
    'newer',
    `${subject} has version ${format}, and this program supports up to ${supported}: ${advice}`,
  )
}

/** Converts an error that SQLite or the file system has thrown for `file`. */
export function storageErrorOf(thrown: unknown, file: string): StorageError {
  if (thrown instanceof StorageError) return thrown
  const directory = dirname(file)
  const code = codeOf(thrown)
  if (code === 'unwritable' && hasNoInodes(directory)) {
    const reason = 'it has no free inodes, because there are too many files'
    return new StorageError('full', messageFor('full', { file, directory, reason }), thrown)
  }
  // SQLite often reports only "disk I/O error". The file system can say more, for example that permissions are missing.
  const denied = code === 'unwritable' ? filePermissionErrorOf(thrown, file) : undefined
  if (denied !== undefined) return denied
  const reason = (code === 'unwritable' ? accessErrorOf(directory) : undefined) ?? messageWithCode(thrown)
  return new StorageError(code, messageFor(code, { file, directory, reason }), thrown)
}

/**
 * Returns an error if this process may write to the directory, but not to the database `file` or its write-ahead log,
 * for example because root has restored it from a backup.
 */
export function filePermissionErrorOf(thrown: unknown, file: string): StorageError | undefined {
  if (accessErrorOf(dirname(file)) !== undefined) return undefined
  for (const path of [file, `${file}-wal`]) {
    const reason = accessErrorOf(path)
    if (!reason?.startsWith('EACCES')) continue
    const advice = `make ${path} a file that this process may read and write${ownerAdvice(path, reason)}`
    const message = `cannot write ${file}: ${reason}: ${advice}; writes succeed as soon as it is`
    return new StorageError('unwritable', message, thrown)
  }
  return undefined
}

/** Whether the disk has no room for another file. In this case, SQLite only reports that it cannot open a file. */
function hasNoInodes(directory: string): boolean {
  try {
    const { files, ffree } = statfsSync(directory)
    // Some file systems do not limit the number of files. They report 0 for both numbers.
    return files > 0 && ffree === 0
  } catch {
    return false
  }
}

function accessErrorOf(path: string): string | undefined {
  try {
    accessSync(path, constants.W_OK)
    return undefined
  } catch (error) {
    return errorMessage(error)
  }
}

function messageFor(code: SystemErrorCode, at: { file: string; directory: string; reason: string }): string {
  switch (code) {
    case 'in use':
      return `storage directory ${at.directory} is in use by another process (${at.reason}): stop that process, or give each its own --storage.path`
    case 'full':
      return `cannot write ${at.file}: no space left on the disk (${at.reason}): free some space in ${at.directory}; writes succeed as soon as there is some`
    case 'unwritable':
      return `cannot write ${at.file}: ${at.reason}: make ${at.directory} a directory that this process may write to${sandboxAdvice(at.reason)}${ownerAdvice(at.directory, at.reason)}; writes succeed as soon as it is`
    case 'corrupt':
      return `${at.file} is not a usable database (${at.reason})`
    default:
      return code satisfies never
  }
}

/**
 * Returns an addition to the advice for a read-only file system, which is how the systemd unit shows all but its own
 * directories.
 */
export function sandboxAdvice(reason: string): string {
  return reason.includes('EROFS') ? ' (under systemd, add it to ReadWritePaths of the unit)' : ''
}

/** A volume that Alertmanager's image has used belongs to another user than Tocsin's. */
function ownerAdvice(path: string, reason: string): string {
  const user = process.getuid?.()
  const owner = reason.includes('EACCES') && existsSync(path) ? statSync(path).uid : user
  return owner === user
    ? ''
    : ` (it belongs to user ${owner}, and this is user ${user}: run chown -R ${user} on it, or run Tocsin as user ${owner})`
}

/** The names of the result codes that a disk can cause, from sqlite.org/rescode.html. */
const sqliteCodes: Readonly<Record<number, string>> = {
  5: 'BUSY',
  6: 'LOCKED',
  8: 'READONLY',
  10: 'IOERR',
  11: 'CORRUPT',
  13: 'FULL',
  14: 'CANTOPEN',
  26: 'NOTADB',
}

function systemCodeOf(thrown: unknown): string {
  if (!(thrown instanceof Error)) return ''
  // All errors of SQLite have the same `code`. The lowest byte of `errcode` tells them apart.
  if ('errcode' in thrown) return `SQLITE_${sqliteCodes[Number(thrown.errcode) & 0xff] ?? 'ERROR'}`
  return 'code' in thrown && typeof thrown.code === 'string' ? thrown.code : ''
}

/** Whether SQLite has thrown this because a file is damaged, or is not a database. */
export function isDamage(thrown: unknown): boolean {
  return ['SQLITE_NOTADB', 'SQLITE_CORRUPT'].includes(systemCodeOf(thrown))
}

function messageWithCode(thrown: unknown): string {
  const message = reportIfBug(thrown, 'storage')
  const code = systemCodeOf(thrown)
  return code === '' || message.includes(code) ? message : `${code}: ${message}`
}

function codeOf(thrown: unknown): SystemErrorCode {
  const code = systemCodeOf(thrown)
  if (isDamage(thrown)) return 'corrupt'
  if (code === 'SQLITE_BUSY' || code === 'SQLITE_LOCKED') return 'in use'
  if (code === 'SQLITE_FULL' || code === 'ENOSPC' || code === 'EDQUOT') return 'full'
  return 'unwritable'
}

/** Ignores a StorageError, because the storage has already reported it. Rethrows any other error. */
export function ignoreStorageError(error: unknown): void {
  if (!(error instanceof StorageError)) throw error
}
