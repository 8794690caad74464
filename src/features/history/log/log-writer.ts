// Appends batches to the log of the history. It needs no thread of its own, and never blocks the event loop.

import { open, readdir, readFile, stat, utimes } from 'node:fs/promises'
import { dirname } from 'node:path'
import { ChangeQueue } from '../../../platform/event-loop/change-queue.ts'
import { ignoreUnsupported, syncDirectory } from '../../../platform/optional-file-calls.ts'
import { dataFileMode } from '../../../platform/storage/file-modes.ts'
import type { EncodedBatch } from '../history-entry.ts'
import { encodeFrame, framesIn, logFile, logFilesAmong } from './log-format.ts'

/** A file is read as a whole, so another one begins after this many bytes. */
const maxFileSize = 512 * 1024

/** A file of the log. */
export interface LogFile {
  readonly path: string
  /** Entries and repetitions. */
  entries: number
  bytes: number
}

export class LogWriter {
  readonly #database: string
  /** Oldest first. */
  #files: LogFile[] = []
  /** The file to which this process appends. The last one of an earlier process may end in half a frame. */
  #current: LogFile | undefined
  #lastNumber = 0
  readonly #changes = new ChangeQueue()
  /** The id of the last entry; 0 when there is none. */
  lastId = 0

  /** @param database the path of the database */
  constructor(database: string) {
    this.#database = database
  }

  get files(): readonly Readonly<LogFile>[] {
    return this.#files
  }

  /** Finds the files of earlier processes. Resolves with when the last one was written, or with 0. */
  async load(): Promise<number> {
    const found = logFilesAmong(await readdir(dirname(this.#database)), this.#database)
    this.#files = []
    let writtenAt = 0
    for (const { number, path } of found) {
      const content = await readFile(path)
      const frames = [...framesIn(content)]
      for (const { firstId, entryCount } of frames) this.lastId = Math.max(this.lastId, firstId + entryCount - 1)
      const entries = frames.slice(1).reduce((sum, { entryCount }) => sum + Math.max(1, entryCount), 0)
      this.#files.push({ path, entries, bytes: content.length })
      this.#lastNumber = number
      if (frames.length > 0) writtenAt = (await stat(path)).mtimeMs
    }
    return writtenAt
  }

  /** Resolves when the batch is on the disk (fsync). */
  append(batch: EncodedBatch): Promise<void> {
    return this.#changes.run(this.#database, async () => {
      const file =
        this.#current !== undefined && this.#current.bytes < maxFileSize ? this.#current : await this.#begin()
      await this.#write(file, await encodeFrame(batch))
      file.entries += batch.entryCount + batch.repetitions.length
      this.lastId = Math.max(this.lastId, batch.firstId + batch.entryCount - 1)
    })
  }

  /**
   * Resolves with the paths of all files so far, to which nothing is appended any more. On a full disk, no new file
   * takes their place yet.
   */
  close(): Promise<readonly string[]> {
    return this.#changes.run(this.#database, async () => {
      const paths = this.#files.map(({ path }) => path)
      this.#current = undefined
      await this.#begin().catch(() => undefined)
      return paths
    })
  }

  /** Call this when files were indexed and deleted. The log then says again that it is newer than the database. */
  async forget(paths: readonly string[]): Promise<void> {
    this.#files = this.#files.filter(({ path }) => !paths.includes(path))
    if (this.#current === undefined) return
    const { mtimeMs } = await stat(this.#database)
    // Without the new time, the next start merely opens the database.
    await utimes(this.#current.path, (mtimeMs + 1) / 1000, (mtimeMs + 1) / 1000).catch(ignoreUnsupported)
  }

  /** After a failure, the same name is tried again. */
  async #begin(): Promise<LogFile> {
    const file = { path: logFile(this.#database, this.#lastNumber + 1), entries: 0, bytes: 0 }
    await this.#write(
      file,
      await encodeFrame({ firstId: this.lastId + 1, entryCount: 0, bytes: new Uint8Array(), repetitions: [] }),
    )
    await syncDirectory(dirname(file.path))
    this.#lastNumber++
    this.#files.push(file)
    this.#current = file
    return file
  }

  /** Opens the file each time, because someone may have deleted it. */
  async #write(file: LogFile, frame: Buffer): Promise<void> {
    await using handle = await open(file.path, 'a', dataFileMode)
    const { size } = await handle.stat()
    // A write that has failed may have left half a frame.
    if (size > file.bytes) await handle.truncate(file.bytes)
    await handle.appendFile(frame)
    await handle.datasync()
    file.bytes = Math.min(size, file.bytes) + frame.length
  }
}
