// The table `backlog`, in which the second release kept batches that were not indexed yet. Nothing is added to it any
// more.

import { brotliDecompressSync } from 'node:zlib'
import type { Database } from '../../platform/storage/database.ts'
import type { HistoryBatch } from './history-entry.ts'
import { decodeBatch } from './queue/batch-format.ts'

/** A row of the table `backlog`. */
interface Row {
  readonly id: number
  readonly last_entry: number
  /** The number of entries and repetitions. */
  readonly entries: number
  /** The compressed bytes of the entries. */
  readonly batch: Uint8Array
  /** In JSON. */
  readonly repetitions: string
}

/** Passes each batch to `write`, oldest first, and then deletes it. A batch that cannot be read is left out. */
export function emptyBacklog(database: Database, write: (batch: HistoryBatch) => void): void {
  const oldest = database.prepare<[], Row>('SELECT * FROM backlog ORDER BY id LIMIT 1')
  for (let row = oldest.get(); row !== undefined; row = oldest.get()) {
    const batch = decode(row)
    if (batch !== undefined) write(batch)
    database.prepare('DELETE FROM backlog WHERE id = ?').run(row.id)
  }
}

/** Returns undefined if the row cannot be read. */
function decode(row: Row): HistoryBatch | undefined {
  try {
    const repetitions: HistoryBatch['repetitions'] = JSON.parse(row.repetitions)
    const entryCount = row.entries - repetitions.length
    return decodeBatch({
      firstId: row.last_entry - entryCount + 1,
      entryCount,
      bytes: brotliDecompressSync(row.batch),
      repetitions,
    })
  } catch {
    return undefined
  }
}
