// Batches that are in the history's file, but not in its tables yet. Indexing an entry takes longer than receiving an alert, and appending it to
// the backlog takes a small fraction of that. A busy server therefore only appends, and indexes later (history-thread.ts).

import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib'
import type Database from 'better-sqlite3'
import { decodeBatch } from './batch-format.ts'
import type { BacklogSize, HistoryBatch, SerializedBatch } from './history-entry.ts'

/** The table of the backlog. */
export const backlogTable = `
  CREATE TABLE backlog (id INTEGER PRIMARY KEY, last_entry INTEGER NOT NULL, entries INTEGER NOT NULL, batch BLOB NOT NULL) STRICT;
`

/** The entries of a batch are so much alike that even the fastest compression saves most of the bytes. */
const compression = { params: { [constants.BROTLI_PARAM_QUALITY]: 0, [constants.BROTLI_PARAM_LGWIN]: 18 } }

/** A queue of batches in the database of a HistoryDatabase. */
export class HistoryBacklog {
  readonly #database: Database.Database

  constructor(database: Database.Database) {
    this.#database = database
  }

  get size(): BacklogSize {
    const sql = 'SELECT count(*) AS batches, total(entries) AS entries, total(length(batch)) AS bytes FROM backlog'
    // A query of aggregates always has a row.
    return this.#database.prepare(sql).get() as BacklogSize
  }

  /** The id of the last entry; 0 when there is none. */
  get lastId(): number {
    return this.#database.prepare<[], number | null>('SELECT max(last_entry) FROM backlog').pluck().get() ?? 0
  }

  append({ bytes, payloads = new Uint8Array(), entries, lastId }: SerializedBatch): void {
    // The payloads begin at a multiple of 8 bytes. V8 would otherwise copy their shared memory byte by byte.
    const padding = (8 - (bytes.length % 8)) % 8
    const whole = new Uint8Array(padding + bytes.length + payloads.length).subarray(padding)
    whole.set(bytes)
    whole.set(payloads, bytes.length)
    const compressed = brotliCompressSync(whole, compression)
    // Frees the memory at once. This thread allocates so little else that dozens of megabytes would wait for its garbage collector.
    whole.buffer.transfer(0)
    this.#database
      .prepare('INSERT INTO backlog (last_entry, entries, batch) VALUES (?, ?, ?)')
      .run(lastId, entries, compressed)
  }

  /**
   * Removes the oldest batch, and passes it to `write` in the same transaction. Does nothing if the backlog is empty.
   * @throws the error of `write`. The batch then stays in the backlog.
   * @throws an Error if the batch cannot be read. The batch is then deleted, so that it does not hold up the later ones.
   */
  moveOldest(write: (batch: HistoryBatch) => void): void {
    const database = this.#database
    const row = database
      .prepare<[], { id: number; batch: Buffer }>('SELECT id, batch FROM backlog ORDER BY id LIMIT 1')
      .get()
    if (row === undefined) return
    const batch = decode(row.batch)
    database
      .transaction(() => {
        database.prepare('DELETE FROM backlog WHERE id = ?').run(row.id)
        if (batch !== undefined) write(batch)
      })
      .immediate()
    if (batch === undefined) throw new Error('some entries of the history could not be read, and were dropped')
  }
}

/** Returns undefined if the bytes cannot be read. */
function decode(bytes: Buffer): HistoryBatch | undefined {
  try {
    return decodeBatch(brotliDecompressSync(bytes))
  } catch {
    return undefined
  }
}
