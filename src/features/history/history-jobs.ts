// The jobs of the worker thread that writes and searches the history.

import { existsSync } from 'node:fs'
import type { Instant } from '../../model/time/instant.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import { quarantineFile } from '../../platform/storage/recovery/quarantine-file.ts'
import type { HistoryDatabase } from './history-database.ts'
import type {
  EncodedBatch,
  HistoryFile,
  HistoryFileStatus,
  HistoryPage,
  HistoryQuery,
  HistorySummary,
  HistorySummaryQuery,
  StoredConfig,
} from './history-entry.ts'
import { decodeBatch } from './queue/batch-format.ts'

/**
 * Returns the jobs. The first job opens the history's file, which stays open until the thread ends. If a job finds that the file is
 * damaged, it quarantines the file and fails, and the next job creates a new file. So does the next job after someone has deleted the file.
 */
export function historyJobs(clock: Pick<Clock, 'now'>) {
  let opened: { readonly path: string; readonly database: HistoryDatabase } | undefined

  async function open(file: HistoryFile): Promise<HistoryDatabase> {
    // Entries in a deleted file would still take space on the disk, and all of them would be lost at the next start.
    if (opened?.path === file.path && (file.path === ':memory:' || existsSync(file.path))) return opened.database
    // SQLite is only loaded when it is needed, because most worker threads run other jobs.
    const { HistoryDatabase } = await import('./history-database.ts')
    opened?.database[Symbol.dispose]()
    opened = undefined
    opened = { path: file.path, database: new HistoryDatabase({ ...file, clock }) }
    return opened.database
  }

  async function use<T>(file: HistoryFile, run: (database: HistoryDatabase) => T): Promise<T> {
    try {
      return run(await open(file))
    } catch (error) {
      if (!isDamage(error)) throw error
      opened?.database[Symbol.dispose]()
      opened = undefined
      const to = quarantineFile(file.path, clock.now())
      throw new Error(`${file.path} is damaged and was moved to ${to}: a new history begins`, { cause: error })
    }
  }

  return {
    historyStatus: (file: HistoryFile): Promise<HistoryFileStatus> => use(file, ({ status }) => status),
    writeHistory: ({
      file,
      batch,
    }: {
      readonly file: HistoryFile
      readonly batch: EncodedBatch
    }): Promise<HistoryFileStatus> => use(file, (database) => database.write(decodeBatch(batch))),
    appendHistory: ({
      file,
      batch,
    }: {
      readonly file: HistoryFile
      readonly batch: EncodedBatch
    }): Promise<HistoryFileStatus> => use(file, (database) => database.append(batch)),
    indexHistory: (file: HistoryFile): Promise<HistoryFileStatus> => use(file, (database) => database.indexOldest()),
    searchHistory: ({
      file,
      query,
    }: {
      readonly file: HistoryFile
      readonly query: HistoryQuery
    }): Promise<HistoryPage> => use(file, (database) => database.search(query)),
    summarizeHistory: ({
      file,
      query,
    }: {
      readonly file: HistoryFile
      readonly query: HistorySummaryQuery
    }): Promise<HistorySummary> => use(file, (database) => database.summarize(query)),
    historicalConfig: ({
      file,
      time,
    }: {
      readonly file: HistoryFile
      readonly time: Instant
    }): Promise<StoredConfig | undefined> => use(file, (database) => database.configAt(time)),
    historicalPayload: ({
      file,
      id,
    }: {
      readonly file: HistoryFile
      readonly id: number
    }): Promise<string | undefined> => use(file, (database) => database.payloadOf(id)),
  }
}

export type HistoryJobs = ReturnType<typeof historyJobs>

function isDamage(error: unknown): boolean {
  const code = error instanceof Error && 'code' in error ? String(error.code) : ''
  return code === 'SQLITE_NOTADB' || code.startsWith('SQLITE_CORRUPT')
}
