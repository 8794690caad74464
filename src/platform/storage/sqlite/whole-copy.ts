// Checks a copy of a database. `sqlite3_serialize` reports no read error, and puts zeros in place of such a page.

import { Database } from '../database.ts'
import { hasTable } from './schema.ts'
import { type StoredRow, tableOfRow } from './stored-row.ts'

/** Whether its structure is sound, and each row of these tables has its checksum. */
export function isWholeCopy(copy: Uint8Array, tables: Iterable<string>): boolean {
  const database = new Database(':memory:')
  try {
    // A database in memory can have no write-ahead log, which bytes 18 and 19 of the header ask for.
    database.deserialize(copy.slice().fill(1, 18, 20))
    if (database.pragma('quick_check(1)') !== 'ok') return false
    for (const table of tables) {
      if (!hasTable(database, table)) continue
      const select = `SELECT key, updated_at AS updatedAt, expires_at AS expiresAt, value, checksum FROM ${table}`
      for (const row of database.prepare<[], StoredRow & { readonly checksum: string }>(select).iterate())
        if (tableOfRow(row, row.checksum) !== table) return false
    }
    return true
  } catch {
    return false
  } finally {
    database.close()
  }
}
