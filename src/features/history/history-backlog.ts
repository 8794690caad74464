// Batches that are in the history's file, but not in its tables yet. Indexing an entry takes longer than receiving an alert, and appending it to
// the backlog takes a small fraction of that. A busy server therefore only appends, and indexes later (history-thread.ts).

import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib'
import type Database from 'better-sqlite3'
import type { BacklogSize, EncodedBatch, HistoryBatch } from './history-entry.ts'
import { decodeBatch } from './queue/batch-format.ts'

/** A row of the table `backlog`. */
interface Row {
  readonly id: number
  readonly last_entry: number
  /** The number of entries and repetitions. */
  readonly entries: number
  /** The compressed bytes of the entries. */
  readonly batch: Buffer
  /** In JSON. */
  readonly repetitions: string
}

/** The entries of a batch are so much alike that even the fastest compression saves most of the bytes. */
const compression = { params: { [constants.BROTLI_PARAM_QUALITY]: 0, [constants.BROTLI_PARAM_LGWIN]: 18 } }

/** A queue of batches in the database of a HistoryDatabase. */
export class HistoryBacklog {
  readonly #database: Database.Database

  constructor(database: Database.Database) {
    this.#database = database
  }

  get size(): BacklogSize {
    const sql =
      'SELECT count(*) AS batches, total(entries) AS entries, total(length(batch) + octet_length(repetitions)) AS bytes FROM backlog'
    // A query of aggregates always has a row.
    return this.#database.prepare(sql).get() as BacklogSize
  }

  /** The id of the last entry; 0 when there is none. */
  get lastId(): number {
    return this.#database.prepare<[], number | null>('SELECT max(last_entry) FROM backlog').pluck().get() ?? 0
  }

  append({ firstId, entryCount, bytes, repetitions }: EncodedBatch): void {
    const compressed = brotliCompressSync(bytes, compression)
    this.#database
      .prepare('INSERT INTO backlog (last_entry, entries, batch, repetitions) VALUES (?, ?, ?, ?)')
      .run(firstId + entryCount - 1, entryCount + repetitions.length, compressed, JSON.stringify(repetitions))
  }

  /**
   * Removes the oldest batch, and passes it to `write` in the same transaction. Does nothing if the backlog is empty.
   * @throws the error of `write`. The batch then stays in the backlog.
   * @throws an Error if the batch cannot be read. The batch is then deleted, so that it does not hold up the later ones.
   */
  moveOldest(write: (batch: HistoryBatch) => void): void {
    const database = this.#database
    const row = database.prepare<[], Row>('SELECT * FROM backlog ORDER BY id LIMIT 1').get()
    if (row === undefined) return
    const batch = decode(row)
    database
      .transaction(() => {
        database.prepare('DELETE FROM backlog WHERE id = ?').run(row.id)
        if (batch !== undefined) write(batch)
      })
      .immediate()
    if (batch === undefined) throw new Error('some entries of the history could not be read, and were dropped')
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
