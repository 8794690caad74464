// Stores the schedule of each group in memory and on disk, so that groups continue after a restart as if the process
// had never stopped.

import { type Duration, type Instant, millisecond } from '../../model/time/instant.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import { type RowFormat, rowSegments } from '../../platform/storage/row-segments.ts'
import type { RowMeter, Storage } from '../../platform/storage/storage.ts'
import { StorageError } from '../../platform/storage/storage-error.ts'
import { type Reloadable, WriteBehindTable } from '../../platform/storage/write-behind-table.ts'

/** The position of a group in its schedule. */
export interface GroupTimer {
  readonly nextFlush: Instant
  /** The number of times that the group was flushed. */
  readonly flushes: number
  /**
   * The receiver has been notified of all alerts that resolved up to this time, except for those that were received
   * after it. The notified alerts have left the group.
   */
  readonly resolvedNotifiedThrough: Instant
  /** True if every integration was notified of the last flush, or needed no notification. */
  readonly isDelivered: boolean
  /** The key of the group. Set only if the group has kept the key of another route. */
  readonly groupKey?: string
}

export interface NamedTimer extends GroupTimer {
  readonly name: string
}

/**
 * The longest time until a change is written to disk. If the process crashes before that, the group continues with its
 * previous timer.
 */
const writeDelay: Duration = 100 * millisecond

interface GroupTimersOptions {
  readonly clock: Clock
  readonly storage: Storage
  readonly meter?: RowMeter<NamedTimer> | undefined
}

/** The timers of all groups, keyed by the dispatcher's name for each group. */
export class GroupTimers implements AsyncDisposable {
  readonly #timers: WriteBehindTable<NamedTimer>

  /** Loads the timers from the storage. */
  constructor({ clock, storage, meter }: GroupTimersOptions) {
    const format = rowSegments(timerFormat)
    this.#timers = new WriteBehindTable({ clock, storage, name: 'group_timers', format, delay: writeDelay, meter })
  }

  /** For a start whose data does not fit into memory. */
  get table(): Reloadable<NamedTimer> {
    return this.#timers
  }

  get(name: string): GroupTimer | undefined {
    return this.#timers.get(name)
  }

  all(): Iterable<NamedTimer> {
    return this.#timers.values()
  }

  /**
   * Stores the timer of a group. The timer of a new group is written to disk at once, together with the alert that
   * opened the group. Otherwise, a crash could leave the alert on disk without a timer. If the alert had resolved by
   * the restart, the dispatcher would then assume that the receiver needs no notification of it.
   */
  save(name: string, timer: GroupTimer): void {
    const isNew = !this.#timers.has(name)
    this.#timers.set({ ...timer, name })
    if (isNew) void this.#timers.flush().catch(ignoreStorageError)
  }

  forget(name: string): void {
    this.#timers.delete(name)
  }

  /** Deletes the timers of all groups that are not in `names`. */
  retain(names: ReadonlySet<string>): void {
    for (const { name } of this.#timers.values()) if (!names.has(name)) this.forget(name)
  }

  /** Writes the changes that are not on disk yet. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.#timers[Symbol.asyncDispose]()
  }
}

/** A timer as it is stored. The field names must stay the same, because existing databases contain them. */
interface StoredTimer {
  readonly key: string
  readonly nextFlush: Instant
  readonly flushes: number
  readonly resolvedNotifiedThrough: Instant
  readonly isDelivered: boolean
  readonly groupKey?: string
}

/** The names that two fields of a stored timer had in version 2 of the storage. */
interface StoredTimer2 {
  readonly toldUntil: Instant
  readonly settled: boolean
}

const timerFormat: RowFormat<NamedTimer> = {
  keyOf: ({ name }) => name,
  encode: ({ name, nextFlush, flushes, resolvedNotifiedThrough, isDelivered, groupKey }): StoredTimer => ({
    key: name,
    nextFlush,
    flushes,
    resolvedNotifiedThrough,
    isDelivered,
    ...(groupKey !== undefined && { groupKey }),
  }),
  decode: (value) => {
    const stored = value as StoredTimer & StoredTimer2
    const { key: name, nextFlush, flushes, groupKey } = stored
    const { resolvedNotifiedThrough = stored.toldUntil, isDelivered = stored.settled } = stored
    if (typeof name !== 'string' || typeof isDelivered !== 'boolean') return undefined
    if (groupKey !== undefined && typeof groupKey !== 'string') return undefined
    if (![nextFlush, flushes, resolvedNotifiedThrough].every(Number.isFinite)) return undefined
    return {
      name,
      nextFlush,
      flushes,
      resolvedNotifiedThrough,
      isDelivered,
      ...(groupKey !== undefined && { groupKey }),
    }
  },
}

/** Ignores a StorageError. The storage has already reported the error, and WriteBehindTable retries the write. */
function ignoreStorageError(error: unknown): void {
  if (!(error instanceof StorageError)) throw error
}
