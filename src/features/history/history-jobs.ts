// The jobs of the worker thread that writes and searches the history.

import { existsSync, realpathSync, statSync } from 'node:fs'
import type { Clock } from '../../platform/event-loop/clock.ts'
import type { CallBack } from '../../platform/event-loop/workers/worker-protocol.ts'
import { restrictDatabase } from '../../platform/storage/file-modes.ts'
import { quarantineFile } from '../../platform/storage/recovery/quarantine-file.ts'
import { filePermissionErrorOf, isDamage } from '../../platform/storage/storage-error.ts'
import type { HistoryDatabase } from './history-database.ts'
import type { HistoryFile, HistoryStatus } from './history-entry.ts'
import { indexLog } from './log/index-log.ts'
import type { ReadingMethod } from './searchable-history.ts'

interface HistoryRead {
  readonly file: HistoryFile
  readonly method: ReadingMethod
  readonly query: unknown
}

/**
 * Returns the jobs. The first job opens the history's file, which stays open until the thread ends. If a job finds that
 * the file is damaged, it quarantines the file and fails, and the next job creates a new file. So does the next job
 * after someone has deleted the file.
 */
export function historyJobs(clock: Pick<Clock, 'now'>) {
  let opened: { readonly path: string; readonly database: HistoryDatabase } | undefined

  async function open(file: HistoryFile): Promise<HistoryDatabase> {
    // Entries in a deleted file would still take space on the disk, and all of them would be lost at the next start.
    if (opened?.path === file.path && existsSync(file.path)) return opened.database
    // SQLite is only loaded when it is needed, because most worker threads run other jobs.
    const { HistoryDatabase } = await import('./history-database.ts')
    close()
    restrictDatabase(file.path)
    opened = { path: file.path, database: new HistoryDatabase({ ...file, clock }) }
    return opened.database
  }

  function close(): void {
    opened?.database[Symbol.dispose]()
    opened = undefined
  }

  async function use<T>(file: HistoryFile, run: (database: HistoryDatabase) => T): Promise<T> {
    try {
      const database = await open(file)
      database.maxSize = file.maxSize
      return run(database)
    } catch (error) {
      const denied = filePermissionErrorOf(error, file.path)
      if (denied === undefined && !isDamage(error)) throw error
      // A file that SQLite could only open for reading stays read-only until it is opened again.
      close()
      if (denied !== undefined) throw denied
      const to = quarantineFile(file.path, clock.now())
      throw new Error(`${file.path} is damaged and was moved to ${to}: a new history begins`, { cause: error })
    }
  }

  return {
    historyStatus: (file: HistoryFile): Promise<HistoryStatus> => use(file, ({ status }) => status),
    indexHistory: ({ file, paths }: { readonly file: HistoryFile; readonly paths: readonly string[] }): Promise<void> =>
      use(file, (database) => {
        // On a volume that is nearly full, old entries have to make room first.
        database.shrink()
        indexLog(paths, database)
        database.shrink()
      }),
    closeHistory: close,
    /**
     * Keeps other jobs away while the caller reads the file. It must be closed for that: closing the caller's
     * descriptor would release SQLite's lock.
     */
    async holdHistory(file: HistoryFile, callBack: CallBack): Promise<void> {
      // Opening checks the file's format, and recovers the write-ahead log of a process that was killed.
      await use(file, () => undefined)
      close()
      // Closing moves the write-ahead log into the file, but does not report a failure.
      if (statSync(`${realpathSync(file.path)}-wal`, { throwIfNoEntry: false })?.size)
        throw new Error(`${file.path} cannot be brought up to date: check its disk`)
      await callBack(undefined)
    },
    // HistoryThread passes the query that the method takes.
    readHistory: ({ file, method, query }: HistoryRead): Promise<unknown> =>
      use(file, (database) => database[method](query as never)),
  }
}

export type HistoryJobs = ReturnType<typeof historyJobs>
