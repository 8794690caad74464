// An append-only log in a table of the storage. Each commit appends one table row, called a segment, that contains all
// changes of the commit. Segments are never changed. For rows that change often, a segment costs a tenth of writing
// each row on its own. Compaction appends the live rows of the oldest segments again in a new segment, and deletes the
// old ones.

import type { Clock } from '../event-loop/clock.ts'
import type { PendingChanges, Row, Storage, Table } from './storage.ts'

/** The changes of one commit. Each key is in at most one of the lists. */
export interface Segment<T> {
  /** New and changed rows. */
  readonly rows: readonly T[]
  /** New values for some fields of rows that are in older segments. */
  readonly patches: readonly Patch<T>[]
  /** Keys of deleted rows. */
  readonly deleted: readonly string[]
}

export interface Patch<T> {
  readonly key: string
  readonly fields: Partial<T>
}

/** How the segments of one log are stored. */
export interface SegmentFormat<T> {
  keyOf(row: T): string
  /**
   * Returns the fields that change most often. They can be written without the rest of the row. If the format lacks
   * this method, whole rows are always written.
   */
  touchedFields?(row: T): Partial<T>
  /** Returns how many ordinary rows would take as much space as this one: a whole number, and 1 by default. */
  readonly lengthOf?: ((row: T) => number) | undefined
  /** Returns a value that JSON can represent. */
  encode(segment: Segment<T>): unknown
  /** Parses the output of `encode`. If this throws or returns undefined, the storage quarantines the segment. */
  decode(value: unknown): Segment<T> | undefined
}

/** The maximum number of rows in one segment. It is limited because encoding them blocks the event loop. */
export const maxSegmentRows = 1000

/**
 * The log is compacted when it is longer than `factor` times the length of its live rows, plus `rows`. The constant
 * part avoids frequent compaction of small logs.
 */
const maxLength = { factor: 2, rows: 5000 }

/** How much a patch or a deleted key adds to the length of the log. The unit is one row. */
const patchLength = 1 / 16

/** A segment on disk. */
interface StoredSegment {
  readonly key: string
  /** The keys of all rows in the segment, whether a later segment has replaced them or not. */
  readonly rowKeys: readonly string[]
  readonly length: number
}

interface SegmentRow<T> extends Row {
  readonly segment: Segment<T>
}

/** Receives the rows of a log, in the order in which they were changed. A Map is one. */
export interface ReplayTarget<T> {
  get(key: string): T | undefined
  /** It may leave the row out. */
  set(key: string, row: T): unknown
  delete(key: string): unknown
  clear(): void
  /** Asked after each segment. If true, the log and the target forget all that they have read. */
  readonly mustStop?: () => boolean
}

export interface CompactedLogOptions<T> {
  readonly clock: Clock
  readonly storage: Storage
  /** The name of the table. */
  readonly name: string
  readonly format: SegmentFormat<T>
  /** Called with the rows on disk when the storage is usable again after an error. */
  readonly onReturn: (rows: ReadonlyMap<string, T>) => void
}

export class CompactedLog<T> {
  readonly #clock: Clock
  readonly #format: SegmentFormat<T>
  readonly #table: Table<SegmentRow<T>>
  /** All segments on disk, oldest first. */
  readonly #segments = new Set<StoredSegment>()
  /** The segment that contains the latest whole version of each live row, by the key of the row. */
  readonly #liveIn = new Map<string, StoredSegment>()
  /** By how much the length of a live row exceeds 1, by its key. Most rows have no entry. */
  readonly #excesses = new Map<string, number>()
  #totalExcess = 0
  #length = 0
  #lastSequence = 0

  constructor({ clock, storage, name, format, onReturn }: CompactedLogOptions<T>) {
    this.#clock = clock
    this.#format = format
    this.#table = storage.table<SegmentRow<T>>(name, {
      survives: 'process crash',
      encode: ({ segment }) => format.encode(segment),
      decode: (value, key) => {
        const segment = format.decode(value)
        return segment && segmentRow(key, sequenceOf(key), segment)
      },
      reconcile: (found) => {
        const rows = new Map<string, T>()
        this.#replay(inOrder(found), rows)
        onReturn(rows)
        return []
      },
    })
  }

  /** Reads the rows of the log from disk, one segment at a time. */
  load(target: ReplayTarget<T>): void {
    // Only the recovery of a damaged file changes the order of its segments.
    if (!this.#replay(this.#table.each(), target)) this.#replay(inOrder(this.#table.all()), target)
  }

  /** Forgets the segments on disk, so that no compaction touches them before the next `load`. */
  unload(): void {
    this.#segments.clear()
    this.#liveIn.clear()
    this.#excesses.clear()
    this.#totalExcess = 0
    this.#length = 0
  }

  /**
   * Appends one segment.
   * @param collect returns the content of the segment; called when the commit begins
   * @param written called when the segment is on disk
   */
  append(collect: () => Segment<T>, written: () => void): Promise<void> {
    return this.#commit(() => ({ segment: collect(), obsolete: [] }), written)
  }

  get needsCompaction(): boolean {
    return this.#length > maxLength.factor * (this.#liveIn.size + this.#totalExcess) + maxLength.rows
  }

  /**
   * Replaces the oldest segments by one new segment with their live rows. Takes old segments until the new one is full.
   * The patches and deleted keys of the old segments are dropped, because they only apply to rows in older segments,
   * and no older segment remains.
   * @param currentRow returns the current version of a row, or undefined when the row was deleted
   */
  compact(currentRow: (key: string) => T | undefined): Promise<void> {
    return this.#commit(() => {
      const obsolete: StoredSegment[] = []
      const rows: T[] = []
      let length = 0
      for (const segment of this.#segments) {
        if (length >= maxSegmentRows || obsolete.length >= maxSegmentRows) break
        obsolete.push(segment)
        for (const key of segment.rowKeys) {
          const row = this.#liveIn.get(key) === segment ? currentRow(key) : undefined
          if (row === undefined) continue
          rows.push(row)
          length += this.#lengthOf(row)
        }
      }
      return { segment: { rows, patches: [], deleted: [] }, obsolete }
    })
  }

  #commit(
    collect: () => { readonly segment: Segment<T>; readonly obsolete: readonly StoredSegment[] },
    written?: () => void,
  ): Promise<void> {
    let appended: SegmentRow<T> | undefined
    let obsolete: readonly StoredSegment[] = []
    const changes: PendingChanges<SegmentRow<T>> = {
      collect: () => {
        const collected = collect()
        obsolete = collected.obsolete
        appended = isEmpty(collected.segment) ? undefined : this.#nextRow(collected.segment)
        return { put: appended === undefined ? [] : [appended], remove: obsolete.map(({ key }) => key) }
      },
      written: () => {
        for (const segment of obsolete) this.#drop(segment)
        if (appended !== undefined) this.#add(appended)
        written?.()
      },
    }
    return this.#table.commit(changes)
  }

  /**
   * Creates the table row of a new segment. Its key is the current time, or the last key plus 1 if that is greater.
   * Keys therefore remain unique and ordered, even when a file that was missing for a while returns with segments of
   * its own.
   */
  #nextRow(segment: Segment<T>): SegmentRow<T> {
    this.#lastSequence = Math.max(this.#lastSequence + 1, Math.floor(this.#clock.now()))
    return segmentRow(`${this.#lastSequence}`, this.#lastSequence, segment)
  }

  /** Returns false if the segments are not in order. */
  #replay(found: Iterable<SegmentRow<T>>, rows: ReplayTarget<T>): boolean {
    const { keyOf } = this.#format
    let sequence = 0
    this.unload()
    rows.clear()
    for (const row of found) {
      if (row.updatedAt < sequence) return false
      sequence = row.updatedAt
      this.#lastSequence = Math.max(this.#lastSequence, sequence)
      const { segment } = row
      for (const each of segment.rows) rows.set(keyOf(each), each)
      for (const { key, fields } of segment.patches) {
        const patched = rows.get(key)
        if (patched !== undefined) rows.set(key, { ...patched, ...fields })
      }
      for (const key of segment.deleted) rows.delete(key)
      this.#add({ ...row, segment: { ...segment, rows: segment.rows.filter((each) => rows.get(keyOf(each))) } })
      if (rows.mustStop?.()) return this.#replay([], rows)
    }
    return true
  }

  #add({ key, segment: { rows, patches, deleted } }: SegmentRow<T>): void {
    const rowKeys = rows.map((row) => this.#format.keyOf(row))
    const length = rows.reduce((sum, row) => sum + this.#lengthOf(row), (patches.length + deleted.length) * patchLength)
    const segment = { key, rowKeys, length }
    this.#segments.add(segment)
    this.#length += length
    for (const rowKey of rowKeys) this.#liveIn.set(rowKey, segment)
    for (const rowKey of deleted) this.#liveIn.delete(rowKey)
    if (this.#format.lengthOf === undefined) return
    for (const row of rows) this.#setExcess(this.#format.keyOf(row), this.#lengthOf(row) - 1)
    for (const rowKey of deleted) this.#setExcess(rowKey, 0)
  }

  #lengthOf(row: T): number {
    return this.#format.lengthOf?.(row) ?? 1
  }

  #setExcess(key: string, excess: number): void {
    this.#totalExcess += excess - (this.#excesses.get(key) ?? 0)
    if (excess > 0) this.#excesses.set(key, excess)
    else this.#excesses.delete(key)
  }

  #drop(segment: StoredSegment): void {
    if (this.#segments.delete(segment)) this.#length -= segment.length
  }
}

function inOrder<T>(segments: readonly SegmentRow<T>[]): readonly SegmentRow<T>[] {
  return segments.toSorted((a, b) => a.updatedAt - b.updatedAt)
}

function segmentRow<T>(key: string, sequence: number, segment: Segment<T>): SegmentRow<T> {
  return { key, updatedAt: sequence, expiresAt: sequence, segment }
}

/**
 * Returns the position of a segment in the log. Segments of storage version 2 have keys that are not numbers. Such
 * segments come first, in the order in which the table returns them.
 */
function sequenceOf(key: string): number {
  return Number(key) || 0
}

function isEmpty({ rows, patches, deleted }: Segment<unknown>): boolean {
  return rows.length + patches.length + deleted.length === 0
}
