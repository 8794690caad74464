// The side of the storage that touches the disk. Any of its methods can block for as long as the disk stalls, so in a
// server it runs in a thread of its own (disk-thread.ts). Its parameters and results are therefore plain data.

import { join } from 'node:path'
import type { EventBus } from '../../../model/events/event-bus.ts'
import type { Clock } from '../../event-loop/clock.ts'
import { restrictDataFiles } from '../file-modes.ts'
import { FileRecovery } from '../recovery/file-recovery.ts'
import { marksOf } from '../recovery/quarantine-file.ts'
import { listQuarantinedFiles } from '../recovery/quarantined-files.ts'
import type { Durability, QuarantinedFile } from '../storage.ts'
import { storageErrorOf } from '../storage-error.ts'
import { openDirectory, sizeOf } from './data-directory.ts'
import { dataFiles } from './data-files.ts'
import type { Change } from './group-commit-queue.ts'
import { IdleCheckpointer } from './idle-checkpointer.ts'
import { IntervalSync, syncLog } from './interval-sync.ts'
import { renameOldFiles } from './old-file-names.ts'
import { readAhead } from './read-ahead.ts'
import { type CorruptRow, lockTimeoutAtStart, type ReadRow, SqliteFile, type WriteResult } from './sqlite-file.ts'

/**
 * How many bytes a commit adds to the write-ahead log in addition to its rows, approximately. SQLite always writes
 * whole pages.
 */
const commitOverhead = 2 * 4096

/** `nextRows` ends after this many characters, so that a large table is never in memory twice. */
const maxRowsLength = 256 * 1024

/**
 * When writes reach the disk (fsync). With `always`, each write waits for the disk. With `interval`, a write to a table
 * that only survives a process crash reaches the disk up to a second later. A write to a table that survives a power
 * loss always waits.
 */
export type SyncPolicy = 'always' | 'interval'

export interface DirectoryOptions {
  /** The value of --storage.path. The directory is created if it does not exist. */
  readonly directory: string
  /** The value of --storage.sync. The default is `interval`. */
  readonly sync?: SyncPolicy | undefined
}

interface OpenFile {
  readonly file: SqliteFile
  readonly checkpointer: IdleCheckpointer
  /** Undefined when every commit waits for the disk. */
  readonly intervalSync: IntervalSync | undefined
}

export class DiskFiles {
  readonly #clock: Clock
  readonly #bus: EventBus
  readonly #files = new Map<Durability, OpenFile>()
  readonly #syncing = new Set<Durability>()
  #directory = ''
  #reading: Generator<ReadRow> | undefined

  constructor({ clock, bus }: { readonly clock: Clock; readonly bus: EventBus }) {
    this.#clock = clock
    this.#bus = bus
  }

  /** The reason why writes currently fail, or undefined when they succeed. */
  get problem(): string | undefined {
    return this.#files.get('power loss')?.file.problem ?? this.#files.get('process crash')?.file.problem
  }

  /** See `openSqliteStorage`. If it throws, `close` must still be called. */
  async open({ directory, sync }: DirectoryOptions): Promise<void> {
    const shared = { directory, clock: this.#clock, bus: this.#bus }
    this.#directory = directory
    openDirectory(directory)
    const files = restrictDataFiles(directory)
    if (files.length > 0) this.#bus.emit({ type: 'storage exposed', files })
    renameOldFiles({ ...shared, lockTimeout: lockTimeoutAtStart })
    const paths = Object.values(dataFiles).flatMap(({ name }) => [
      join(directory, name),
      join(directory, `${name}-wal`),
    ])
    const bytes = paths.reduce((sum, path) => sum + sizeOf(path), 0)
    if (bytes > 0) {
      this.#bus.emit({ type: 'storage opening', directory, bytes, lostFile: lostFileIn(directory) })
      await readAhead(paths)
    }
    const recovery = new FileRecovery(shared)
    this.#openFile('power loss', { isSynced: true, recovery })
    this.#openFile('process crash', { isSynced: sync === 'always', recovery })
    if (this.problem === undefined) recovery.finished()
  }

  addTable(survives: Durability, table: string): void {
    this.#get(survives).file.addTable(table)
  }

  /** Begins to read a table with `nextRows`. Nothing may be written to its file until the last row is read. */
  readRows(survives: Durability, table: string): void {
    this.stopReading()
    this.#reading = this.#get(survives).file.rows(table)
  }

  /** Ends `readRows` before the last row. */
  stopReading(): void {
    this.#reading?.return(undefined)
  }

  /** Returns no rows at the end. */
  nextRows(): readonly ReadRow[] {
    const rows: ReadRow[] = []
    for (let length = 0; length < maxRowsLength;) {
      const next = this.#reading?.next()
      if (next === undefined || next.done) break
      length += next.value.row.value.length
      rows.push(next.value)
    }
    return rows
  }

  /** Returns all rows of a table at once. */
  allRows(survives: Durability, table: string): readonly ReadRow[] {
    return [...this.#get(survives).file.rows(table)]
  }

  /** Moves rows that cannot be read to the table `quarantine`, and reports that. */
  quarantine(survives: Durability, table: string, rows: readonly CorruptRow[]): void {
    const { file } = this.#get(survives)
    const [first] = rows
    const error = `row ${first?.row.key} of ${table} cannot be read: ${first?.reason}${rows.length === 1 ? '' : `; and ${rows.length - 1} more`}`
    try {
      file.quarantineRows(table, rows)
      this.#bus.emit({ type: 'storage quarantined', file: file.path, to: 'table quarantine', error })
    } catch (thrown) {
      // The damaged rows stay in their table, and the next start finds them again.
      this.#bus.emit({
        type: 'storage failed',
        file: file.path,
        tables: [table],
        error: storageErrorOf(thrown, file.path).message,
      })
    }
  }

  /**
   * See `SqliteFile.write`. Resolves when the changes survive what the file is for. The other file can be written
   * meanwhile.
   */
  async write(survives: Durability, changes: readonly Change[]): Promise<WriteResult> {
    const { file, checkpointer, intervalSync } = this.#get(survives)
    const syncsLater = survives === 'power loss'
    if (file.write(changes, !syncsLater) === 'reopened') return 'reopened'
    intervalSync?.committed()
    if (syncsLater) {
      this.#syncing.add(survives)
      await file.sync().finally(() => this.#syncing.delete(survives))
    }
    checkpointer.committed(changes.reduce((bytes, { row }) => bytes + (row?.value.length ?? 0), commitOverhead))
    return 'written'
  }

  copy(survives: Durability): Uint8Array {
    return this.#get(survives).file.copy()
  }

  setAside(survives: Durability, reason: string): void {
    this.#get(survives).file.setAside(reason)
  }

  quarantinedFiles(): readonly QuarantinedFile[] {
    return listQuarantinedFiles(this.#directory)
  }

  async close(): Promise<void> {
    this.stopReading()
    for (const { file, checkpointer, intervalSync } of this.#files.values()) {
      checkpointer.close()
      await intervalSync?.close()
      file.close()
    }
  }

  #get(survives: Durability): OpenFile {
    const open = this.#files.get(survives)
    if (open === undefined) throw new Error('the files are not open')
    return open
  }

  #openFile(
    survives: Durability,
    { isSynced, recovery }: { readonly isSynced: boolean; readonly recovery: FileRecovery },
  ): void {
    const clock = this.#clock
    const path = join(this.#directory, dataFiles[survives].name)
    const file = new SqliteFile({ path, file: dataFiles[survives], isSynced, bus: this.#bus, clock, recovery })
    this.#files.set(survives, {
      file,
      checkpointer: new IdleCheckpointer({
        clock,
        initialSize: sizeOf(`${path}-wal`),
        isIdle: () => !this.#syncing.has(survives),
        checkpoint: () => file.checkpoint(),
      }),
      intervalSync: isSynced
        ? undefined
        : new IntervalSync({ clock, sync: () => syncLog(path).catch((error) => void file.syncFailed(error)) }),
    })
  }
}

/**
 * Returns the path of the silences' file if someone has lost it, for example in a copy of the directory. That file is
 * created first, so in a directory with data it is otherwise empty only while it is being recovered.
 */
function lostFileIn(directory: string): string | undefined {
  const path = join(directory, dataFiles['power loss'].name)
  const isEmpty = sizeOf(path) + sizeOf(`${path}-wal`) === 0
  return isEmpty && marksOf(path).length === 0 ? path : undefined
}
