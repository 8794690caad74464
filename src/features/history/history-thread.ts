// The history in a worker thread. SQLite blocks the thread that uses it, and a search of a long history would block the server for too long.
//
// Large batches are only appended to the backlog at first (history-backlog.ts). They are indexed when the server is no longer busy, when the
// backlog is full, or when someone reads the history. A storm of alerts thus has the processor to itself.

import type { Duration, Instant } from '../../model/time/instant.ts'
import type { Clock, Timer } from '../../platform/event-loop/clock.ts'
import type { WorkerPool } from '../../platform/event-loop/workers/worker-pool.ts'
import type {
  BacklogSize,
  EncodedBatch,
  HistoryFile,
  HistoryFileStatus,
  HistoryPage,
  HistoryQuery,
  HistoryStatus,
  HistoryStore,
  HistorySummary,
  HistorySummaryQuery,
  StoredConfig,
} from './history-entry.ts'
import type { HistoryJobs } from './history-jobs.ts'

/** A batch with fewer entries is indexed at once, which takes a few milliseconds and saves a transaction. */
const minDeferredEntries = 100

/** The backlog is full with this many entries. Indexing them takes some seconds, for which the next search has to wait. */
const maxBacklogEntries = 100_000

/** Indexing a backlog of this many entries leaves the thread with tens of megabytes, so it is ended afterwards. */
const largeBacklogEntries = 20_000

/** The backlog is also full if it takes this share of the history's maximum size. */
const maxBacklogShare = 0.1

/** The server is busy if its event loop is in use for more than this share of the time. */
const maxUtilization = 0.5

/** How often a busy server checks whether it is still busy. */
const checkInterval: Duration = 100

export interface HistoryThreadOptions {
  /** A pool with a single thread and no other jobs. Only one thread can open the file. */
  readonly pool: WorkerPool<HistoryJobs>
  readonly file: HistoryFile
  readonly clock: Clock
  /** Returns how busy the server has been since the last call, like the result of `utilizationMeter`. */
  readonly utilization: () => number
}

export class HistoryThread implements HistoryStore {
  readonly #pool: WorkerPool<HistoryJobs>
  readonly #file: HistoryFile
  readonly #clock: Clock
  readonly #utilization: () => number
  #backlog: BacklogSize = { batches: 0, entries: 0, bytes: 0 }
  /** Whether the backlog has been large since it was last empty. */
  #wasBacklogLarge = false
  /** Defined while the backlog waits to be indexed in the background, or is being indexed. */
  #timer: Timer | undefined
  /** Why indexing has failed. The next write rejects with this error, so that it is reported. */
  #failure: unknown

  constructor({ pool, file, clock, utilization }: HistoryThreadOptions) {
    this.#pool = pool
    this.#file = file
    this.#clock = clock
    this.#utilization = utilization
  }

  get path(): string {
    return this.#file.path
  }

  async status(): Promise<HistoryStatus> {
    return this.#remember(await this.#pool.run('historyStatus', this.#file))
  }

  async write(batch: EncodedBatch): Promise<HistoryStatus> {
    await this.#indexWhile(() => this.#isBacklogFull())
    const failure = this.#failure
    this.#failure = undefined
    if (failure !== undefined) throw failure

    const file = this.#file
    const entries = batch.entryCount + batch.repetitions.length
    if (entries < minDeferredEntries && this.#backlog.batches === 0) {
      return this.#remember(await this.#pool.run('writeHistory', { file, batch }))
    }
    const status = this.#remember(await this.#pool.run('appendHistory', { file, batch }))
    this.#indexLater()
    return status
  }

  async search(query: HistoryQuery): Promise<HistoryPage> {
    await this.#indexForReader()
    return this.#pool.run('searchHistory', { file: this.#file, query })
  }

  async summarize(query: HistorySummaryQuery): Promise<HistorySummary> {
    await this.#indexForReader()
    return this.#pool.run('summarizeHistory', { file: this.#file, query })
  }

  async configAt(time: Instant): Promise<StoredConfig | undefined> {
    await this.#indexForReader()
    return this.#pool.run('historicalConfig', { file: this.#file, time })
  }

  payloadOf(id: number): Promise<string | undefined> {
    return this.#pool.run('historicalPayload', { file: this.#file, id })
  }

  /** Ends the thread. SQLite then closes the file, and the next process indexes the backlog. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#timer?.cancel()
    await this.#pool[Symbol.asyncDispose]()
  }

  #remember(status: HistoryFileStatus): HistoryStatus {
    this.#backlog = status.backlog
    this.#wasBacklogLarge =
      status.backlog.batches > 0 && (this.#wasBacklogLarge || status.backlog.entries >= largeBacklogEntries)
    return status
  }

  #isBacklogFull(): boolean {
    const { entries, bytes } = this.#backlog
    return entries >= maxBacklogEntries || bytes >= maxBacklogShare * this.#file.maxSize
  }

  #indexLater(): void {
    if (this.#timer !== undefined || this.#backlog.batches === 0 || this.#failure !== undefined) return
    this.#utilization() // begins a new measurement
    this.#timer = this.#clock.at(this.#clock.now() + checkInterval, async () => {
      await this.#indexWhile(() => this.#utilization() <= maxUtilization)
      this.#timer = undefined
      this.#indexLater()
    })
  }

  /** Indexes the batches that are in the backlog now. The job of a reader would do that too, but no batch could be appended meanwhile. */
  #indexForReader(): Promise<void> {
    let remaining = this.#backlog.batches
    return this.#indexWhile(() => remaining-- > 0)
  }

  /** Indexes one batch after the other. Never rejects. */
  async #indexWhile(continues: () => boolean): Promise<void> {
    try {
      while (this.#backlog.batches > 0 && continues()) {
        const isLarge = this.#wasBacklogLarge && this.#backlog.batches === 1
        this.#remember(await this.#pool.run('indexHistory', this.#file, { isLarge }))
      }
    } catch (error) {
      this.#failure = error
    }
  }
}
