// The history of a server. Writing only appends to a log, which costs little and needs no thread. A worker thread moves
// the log into the database in bulk, and searches it. It runs when someone reads the history or the log has grown, and
// ends afterwards.

import { rm, stat } from 'node:fs/promises'
import { type Duration, hour, type Instant, minute } from '../../model/time/instant.ts'
import { type Clock, every, type Timer } from '../../platform/event-loop/clock.ts'
import { shareNextRun } from '../../platform/event-loop/share-next-run.ts'
import type { WorkerPool } from '../../platform/event-loop/workers/worker-pool.ts'
import { HistoryCopier } from './history-copier.ts'
import type { EncodedBatch, HistoryCopy, HistoryFile, HistoryStatus, HistoryStore } from './history-entry.ts'
import type { HistoryJobs } from './history-jobs.ts'
import { findRoom, shares } from './history-room.ts'
import { LogWriter } from './log/log-writer.ts'
import type { HistoryReader, ReadingMethod } from './searchable-history.ts'

/**
 * A log with this many entries is indexed as soon as the server is not busy. A reader, or a shutdown, waits half a
 * second for fewer.
 */
const largeLog = { entries: 10_000, files: 20 }

/** A log with this many entries is indexed even during a storm. */
const maxLogEntries = 100_000

/** Old entries are deleted when the log is indexed, so that happens at least this often. */
const maxLogAge: Duration = hour

/** The server is busy if its event loop is in use for more than this share of the time. */
const maxUtilization = 0.5

/** How often a busy server checks whether it is still busy. */
const checkInterval: Duration = 100

/** A smaller database is not worth deleting for space. */
const minDeletedSize = 1024 * 1024

export interface HistoryThreadOptions {
  /** A pool with a single thread and no other jobs. Only one thread can open the file. */
  readonly pool: Pick<WorkerPool<HistoryJobs>, 'run'> & AsyncDisposable
  readonly file: HistoryFile
  readonly clock: Clock
  /** Returns how busy the server has been since the last call, like the result of `utilizationMeter`. */
  readonly utilization: () => number
  /** Called before old entries are deleted because the volume has too little room for `file.maxSize`. */
  readonly onShortage?: (limit: number) => void
}

export class HistoryThread implements HistoryStore {
  readonly #options: HistoryThreadOptions
  readonly #log: LogWriter
  readonly #copier: HistoryCopier
  readonly #index = shareNextRun(() => this.#indexLog())
  readonly #upkeep: Timer
  #loading: Promise<void> | undefined
  /** The bytes of the database. */
  #size = 0
  /** See `Room`. */
  #limit: number
  #indexedAt: Instant
  /** Whether the thread is to stay after it has indexed the log. */
  #hasReader = false
  /** Defined while a large log waits for the server to be less busy. */
  #timer: Timer | undefined
  /** Why indexing has failed. The next write rejects with this error, so that it is reported. */
  #failure: unknown

  constructor(options: HistoryThreadOptions) {
    const { clock, file } = options
    this.#options = options
    this.#log = new LogWriter(file.path)
    this.#copier = new HistoryCopier({ file, clock, whileClosed: (read) => this.#whileClosed(read) })
    this.#limit = file.maxSize
    this.#indexedAt = clock.now()
    // Others may fill the volume while the history writes nothing.
    this.#upkeep = every(clock, minute, () => void this.#makeRoom().catch(() => undefined))
  }

  get path(): string {
    return this.#options.file.path
  }

  async status(): Promise<HistoryStatus> {
    await this.#load()
    return { lastId: this.#log.lastId, size: this.#size + this.#logged.bytes }
  }

  async write(batch: EncodedBatch): Promise<HistoryStatus> {
    await this.#makeRoom()
    const failure = this.#failure
    this.#failure = undefined
    if (failure !== undefined) throw failure
    await this.#log.append(batch)
    this.#indexWhenIdle()
    return this.status()
  }

  copy(signal: AbortSignal): Promise<HistoryCopy> {
    return this.#copier.copy(signal)
  }

  readonly search = this.#reader('search')
  readonly scan = this.#reader('scan')
  readonly lookUp = this.#reader('lookUp')
  readonly summarize = this.#reader('summarize')
  readonly timeline = this.#reader('timeline')
  readonly pastAlerts = this.#reader('pastAlerts')
  readonly pastLabels = this.#reader('pastLabels')
  readonly configAt = this.#reader('configAt')
  readonly payloadOf = this.#reader('payloadOf')

  /**
   * Indexes the log unless it is large, so that the database alone has the whole history after an ordinary shutdown.
   */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#upkeep.cancel()
    this.#timer?.cancel()
    await this.#copier[Symbol.asyncDispose]()
    const { entries } = this.#logged
    if (entries > 0 && entries < largeLog.entries) await this.#index()
    await this.#options.pool[Symbol.asyncDispose]()
    await this.#log.forget([]).catch(() => undefined)
  }

  get #file(): HistoryFile {
    return { ...this.#options.file, maxSize: this.#limit * shares.database }
  }

  get #logged(): { readonly entries: number; readonly bytes: number } {
    const sum = (field: 'entries' | 'bytes'): number => this.#log.files.reduce((total, file) => total + file[field], 0)
    return { entries: sum('entries'), bytes: sum('bytes') }
  }

  /**
   * The database is only opened if it has changed since the log was last written: it may then have later ids, or be
   * unusable.
   */
  #load(): Promise<void> {
    this.#loading ??= (async () => {
      const loggedAt = await this.#log.load()
      const database = await stat(this.path).catch(() => undefined)
      this.#size = database?.size ?? 0
      if (database === undefined || database.mtimeMs <= loggedAt) return
      const { lastId } = await this.#options.pool.run('historyStatus', this.#file, { isLarge: true })
      this.#log.lastId = Math.max(this.#log.lastId, lastId)
    })().catch((error: unknown) => {
      this.#loading = undefined
      throw error
    })
    return this.#loading
  }

  /** Rejects if the history must not write now. */
  async #makeRoom(): Promise<void> {
    const { file, clock } = this.#options
    await this.#load()
    // A backup must cost no entries: its copy is the first to give way, and until then its space counts as free.
    if (this.#copier.size > 0 && (await findRoom(file, 0)).spare < 0) await this.#copier.giveWay()
    const { entries, bytes } = this.#logged
    const { limit, isExhausted } = await findRoom(file, this.#size + bytes + this.#copier.size)
    this.#limit = limit
    const age = clock.now() - this.#indexedAt
    const isLogFull = entries >= maxLogEntries || bytes >= shares.log * limit
    // A database of an earlier version may be unable to shrink, so that is not tried at each write.
    const isTooLarge = this.#size > (shares.database + shares.log) * limit && (age >= minute || isExhausted)
    if (isLogFull || isTooLarge || (entries > 0 && age >= maxLogAge)) await this.#index()
    if (isExhausted && (await findRoom(file, this.#size)).isExhausted) await this.#giveWay()
  }

  async #giveWay(): Promise<never> {
    const advice = 'free some space, or enlarge the volume'
    this.#failure = undefined
    if (this.#size < minDeletedSize)
      throw new Error(`the history is paused, because there is almost no space left on the disk: ${advice}`)
    await this.#options.pool.run('closeHistory', undefined, { isLarge: true })
    await Promise.all(['', '-wal'].map((suffix) => rm(this.path + suffix, { force: true })))
    this.#size = 0
    throw new Error(
      `${this.path} was deleted, because there was almost no space left for silences and alerts: ${advice}`,
    )
  }

  #indexWhenIdle(): void {
    const { clock, utilization } = this.#options
    const isLarge = this.#logged.entries >= largeLog.entries || this.#log.files.length >= largeLog.files
    if (this.#timer !== undefined || !isLarge) return
    utilization() // begins a new measurement
    this.#timer = clock.at(clock.now() + checkInterval, async () => {
      const isIdle = utilization() <= maxUtilization
      if (isIdle) await this.#index()
      this.#timer = undefined
      if (!isIdle) this.#indexWhenIdle()
    })
  }

  /** Returns a function that calls this method of the database in the thread. */
  #reader<Method extends ReadingMethod>(method: Method): HistoryReader[Method] {
    return (async (query: unknown) => {
      // The id of a payload comes from a search, so its entry is indexed already.
      const file = method === 'payloadOf' ? this.#file : await this.#fileForReader()
      return this.#options.pool.run('readHistory', { file, method, query })
    }) as HistoryReader[Method]
  }

  async #fileForReader(): Promise<HistoryFile> {
    await this.#load()
    this.#hasReader = this.#logged.entries > 0
    if (this.#hasReader) await this.#index()
    return this.#file
  }

  /** See `HistoryCopierOptions`. New entries still go to the log meanwhile, but searches wait. */
  async #whileClosed(read: () => Promise<void>): Promise<void> {
    await this.#load()
    const logged = this.#log.files.filter(({ entries }) => entries > 0)
    const file = await this.#fileForReader()
    if (logged.some((each) => this.#log.files.includes(each)))
      throw this.#failure ?? new Error(`the latest entries cannot be written to ${this.path}: see the log`)
    await this.#options.pool.run('holdHistory', file, { onCall: read, isLarge: true })
  }

  /** Never rejects. */
  async #indexLog(): Promise<void> {
    const { pool, clock, file, onShortage } = this.#options
    const isLarge = !this.#hasReader
    this.#hasReader = false
    this.#indexedAt = clock.now()
    if (this.#limit < file.maxSize && this.#size + this.#logged.bytes > this.#file.maxSize) onShortage?.(this.#limit)
    try {
      const paths = await this.#log.close()
      await pool.run('indexHistory', { file: this.#file, paths }, { isLarge })
      this.#size = (await stat(this.path)).size
      await this.#log.forget(paths)
    } catch (error) {
      this.#failure = error
    }
  }
}
