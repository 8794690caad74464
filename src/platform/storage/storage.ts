// The interface of the storage, which keeps named tables of rows across restarts. The owner of a table reads all rows
// once, at the start, and works with its copy in memory afterwards.

import type { Instant } from '../../model/time/instant.ts'

/** The fields that every row has. */
export interface Row {
  readonly key: string
  readonly updatedAt: Instant
  /** The time from which the owner of the table may delete the row. The storage itself never deletes rows. */
  readonly expiresAt: Instant
}

/**
 * The kind of failure that a row survives once its write has resolved. With `power loss`, a write waits for the disk
 * (fsync). With `process crash`, a write waits only for the operating system, and the data reaches the disk about a
 * second later. `--storage.sync=always` makes all tables survive a power loss.
 */
export type Durability = 'power loss' | 'process crash'

/** How a table reads and writes its rows. */
export interface TableOptions<T extends Row> {
  readonly survives: Durability
  /**
   * The version of the rows' format, which each row then has in its field `format`. A row without the field has version
   * 1. Reading a row of a later version throws a StorageError.
   */
  readonly format?: number
  /** Parses the output of `encode`. When this method throws or returns undefined, the storage quarantines the row. */
  decode(value: unknown, key: string): T | undefined
  /** Returns a value that JSON can represent. Without this method, the storage writes the row itself. */
  encode?(row: T): unknown
  /**
   * Called with the rows on disk when the storage is usable again after an error. The owner of the table adds to its
   * memory the rows that are missing there, and returns the rows that are missing on disk. The storage then writes the
   * returned rows.
   */
  reconcile?(found: readonly T[]): readonly T[]
}

/** The changes of one commit to one table. The storage applies `put` before `remove`. */
export interface TableChanges<T extends Row> {
  readonly put: readonly T[]
  /** Keys of the rows to delete. Unknown keys are ignored. */
  readonly remove: readonly string[]
}

/**
 * Changes that the storage collects when the commit begins. The commit therefore includes everything that has changed
 * until then.
 */
export interface PendingChanges<T extends Row> {
  /** Returns the changes. Called when the commit begins, and never synchronously within `Table.commit`. */
  collect(): TableChanges<T>
  /**
   * Called when the commit has succeeded, and before the next one begins. If the disk has stalled, `commit` may have
   * rejected by then.
   */
  written(): void
}

/** One table of rows. */
export interface Table<T extends Row> {
  /** Reads every row, in the order in which the keys were first put. */
  all(): readonly T[]
  /**
   * Like `all`, but has only a few rows in memory at a time. It blocks, so it is only for the start. No other table may
   * be read until the loop has ended.
   */
  each(): Iterable<T>
  /**
   * Adds rows, or replaces rows with the same keys. Resolves when all rows are written. Rejects with a StorageError
   * when a commit fails. One commit writes up to 500 rows, and either all of them or none.
   */
  put(rows: readonly T[]): Promise<void>
  /** Deletes rows. Unknown keys are ignored. Resolves and rejects like `put`. */
  remove(keys: readonly string[]): Promise<void>
  /** Adds `changes` to the next commit. Resolves and rejects like `put`. */
  commit(changes: PendingChanges<T>): Promise<void>
}

/** Keeps count of the memory that the rows of a table take. */
export interface RowMeter<T> {
  /** Called when a row is added to memory (no `previous`), replaced, or removed (no `row`). */
  count(row: T | undefined, previous: T | undefined): void
  /** Whether the start must stop reading rows, because they would not fit. It reads them again later, with a filter. */
  mustStop(): boolean
}

/** Returns what to keep of a row that was read, or undefined to leave it out. `previous` is its version in memory. */
export type RowFilter<T> = (row: T, previous: T | undefined) => T | undefined

/** A damaged database file that was renamed, so that a person can examine it. */
export interface QuarantinedFile {
  readonly path: string
  /** When the file was quarantined. */
  readonly at: Instant
  /** The size of the file and of its companion files, such as its write-ahead log. */
  readonly bytes: number
}

/** A set of tables. Disposing of the storage waits for pending writes. */
export interface Storage extends AsyncDisposable {
  /**
   * Opens the table with this name, or creates it. The name must consist of lower-case words that are joined by
   * underscores.
   */
  table<T extends Row>(name: string, options: TableOptions<T>): Table<T>
  /**
   * Returns a copy of the file whose tables survive this, with all writes that have resolved. Rejects with a
   * StorageError. Absent if there are no files.
   */
  copy?(survives: Durability): Promise<Uint8Array>
  /**
   * Quarantines the file whose tables survive this, because it is too large. The next write creates a new file, and
   * fills it through `reconcile`. Only for the start. Absent if there are no files.
   */
  setAside?(survives: Durability, reason: string): void
  /** The reason why writes currently fail, or undefined when they succeed. */
  readonly problem: string | undefined
  /** Returns the quarantined files that are on the disk at the moment, newest first. */
  quarantinedFiles(): readonly QuarantinedFile[]
}
