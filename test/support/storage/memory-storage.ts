// A storage in memory.

import { decodeRow, encodeRow } from '../../../src/platform/storage/row-codec.ts'
import type { PendingChanges, Row, Storage, Table, TableOptions } from '../../../src/platform/storage/storage.ts'
import { StorageError } from '../../../src/platform/storage/storage-error.ts'

/**
 * Returns an empty storage. A test can simulate a restart: it disposes of the owner of a table, and creates a new owner
 * with the same storage.
 * @param onWrite gets the table, the key and the value of each row that is written or removed
 */
export function memoryStorage(onWrite?: (row: string) => void): Storage {
  return new MemoryStorage(onWrite)
}

class MemoryStorage implements Storage {
  readonly problem = undefined
  /** The rows as JSON, by table name and row key. */
  readonly #tables = new Map<string, Map<string, string>>()
  readonly #onWrite: ((row: string) => void) | undefined
  #isClosed = false

  constructor(onWrite: ((row: string) => void) | undefined) {
    this.#onWrite = onWrite
  }

  table<T extends Row>(name: string, options: TableOptions<T>): Table<T> {
    const stored = this.#tables.get(name) ?? new Map<string, string>()
    this.#tables.set(name, stored)
    const put = (rows: readonly T[]): void => {
      this.#assertOpen()
      // All rows are encoded before the first one is stored. An encoding error therefore leaves the table unchanged.
      const encoded = rows.map((row) => [row.key, encodeRow(row, options)] as const)
      for (const [key, value] of encoded) {
        stored.set(key, value)
        this.#onWrite?.(`${name} ${key} ${value}`)
      }
    }
    const remove = (keys: readonly string[]): void => {
      this.#assertOpen()
      for (const key of keys) {
        stored.delete(key)
        this.#onWrite?.(`${name} ${key}`)
      }
    }
    const all = (): readonly T[] => {
      const results = [...stored].map(([key, value]) => decodeRow({ key, value }, options))
      return results.flatMap((result) => ('row' in result ? [result.row] : []))
    }
    return {
      all,
      each: all,
      put: async (rows) => put(rows),
      remove: async (keys) => remove(keys),
      commit: async ({ collect, written }: PendingChanges<T>) => {
        this.#assertOpen()
        await undefined
        const changes = collect()
        put(changes.put)
        remove(changes.remove)
        written()
      },
    }
  }

  quarantinedFiles(): readonly [] {
    return []
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isClosed = true
  }

  #assertOpen(): void {
    if (this.#isClosed) throw new StorageError('closed', 'cannot write: the storage is closed')
  }
}
