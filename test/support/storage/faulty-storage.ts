// Storages that fail on demand.

import type { Storage } from '../../../src/platform/storage/storage.ts'
import { StorageError } from '../../../src/platform/storage/storage-error.ts'
import { memoryStorage } from './memory-storage.ts'

/**
 * The same storage, but each write waits for `gate` first, and fails when that rejects. Disposing of it leaves `inner`
 * open.
 */
export function gatedStorage(inner: Storage, gate: () => Promise<void>): Storage {
  const after = async (write: () => Promise<void>): Promise<void> => {
    await gate()
    await write()
  }
  return {
    problem: undefined,
    quarantinedFiles: () => [],
    table: (name, options) => {
      const table = inner.table(name, options)
      return {
        all: () => table.all(),
        each: () => table.each(),
        put: (rows) => after(() => table.put(rows)),
        remove: (keys) => after(() => table.remove(keys)),
        commit: (changes) => after(() => table.commit(changes)),
      }
    },
    [Symbol.asyncDispose]: async () => {},
  }
}

/** What a test can do to the disk of a faulty storage. */
export interface FaultyDisk {
  isFull: boolean
  /** Writes wait for it. */
  hold: Promise<void> | undefined
}

/** A storage in memory on a disk that can become full, or slow. */
export function faultyStorage(): { readonly storage: Storage; readonly disk: FaultyDisk } {
  const disk: FaultyDisk = { isFull: false, hold: undefined }
  const storage = gatedStorage(memoryStorage(), async () => {
    await disk.hold
    if (disk.isFull) throw new StorageError('full', 'no space left')
  })
  return { storage, disk }
}
