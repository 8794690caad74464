// A data directory with random rows, as a clean end or a SIGKILL leaves it, and where in its files each row is. Rows
// are located by searching for their text, without parsing the files, so that the recovery is not tested with its own
// code.

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { EventBus } from '../../../src/model/events/event-bus.ts'
import { openSqliteStorage } from '../../../src/platform/storage/sqlite/sqlite-storage.ts'
import type { Durability, Row, Storage, Table } from '../../../src/platform/storage/storage.ts'
import { ManualClock } from '../manual-clock.ts'
import type { Random } from '../random.ts'
import { memoryDirectory, type ScratchDirectory, scratchDirectory } from '../scratch-directory.ts'
import type { Corruption, Files } from './corruptions.ts'

export interface TextRow extends Row {
  readonly text: string
}

/** Tables like those of the server. The rows of the last one are longer than a page. */
const tables: Readonly<
  Record<string, { readonly survives: Durability; readonly rows: number; readonly length: number }>
> = {
  silences: { survives: 'power loss', rows: 150, length: 500 },
  taken_over: { survives: 'power loss', rows: 2, length: 60 },
  notification_log: { survives: 'process crash', rows: 120, length: 400 },
  alerts: { survives: 'process crash', rows: 150, length: 700 },
  group_timers: { survives: 'process crash', rows: 60, length: 150 },
  alert_journal: { survives: 'process crash', rows: 6, length: 20_000 },
}

/** A page of a database, or a frame of its write-ahead log. */
export interface Extent {
  readonly file: string
  readonly start: number
  readonly end: number
}

/** The last version of a row, and the extents that hold it. */
export interface LocatedRow {
  readonly table: string
  readonly row: TextRow
  readonly extents: readonly Extent[]
}

export interface StorageSample {
  readonly name: string
  readonly files: ReadonlyMap<string, Buffer>
  readonly rows: readonly LocatedRow[]
  /** The texts of all versions of all rows. */
  readonly texts: ReadonlySet<string>
}

export function openTables(storage: Storage): ReadonlyMap<string, Table<TextRow>> {
  return new Map(
    Object.entries(tables).map(([name, { survives }]) => [
      name,
      storage.table<TextRow>(name, { survives, decode: (value) => value as TextRow }),
    ]),
  )
}

/** @param end how the process ended; `young` was killed before the first checkpoint */
export async function makeStorageSample(end: 'closed' | 'killed' | 'young', random: Random): Promise<StorageSample> {
  await using scratch = await scratchDirectory(memoryDirectory)
  const writer = new RandomWriter(random)
  if (end !== 'young') {
    await using storage = await openIn(scratch)
    await writer.write(openTables(storage), 6)
  }
  await using storage = await openIn(scratch)
  await writer.write(openTables(storage), end === 'young' ? 3 : 4)
  if (end === 'closed') await storage[Symbol.asyncDispose]()
  const files = filesIn(scratch.path)
  return { name: end, files, rows: writer.rows().map((row) => locate(row, files)), texts: writer.texts }
}

function openIn({ path }: ScratchDirectory): Promise<Storage> {
  return openSqliteStorage({ directory: path, bus: new EventBus(), clock: new ManualClock() })
}

/** The content of all files in a directory. */
export function filesIn(directory: string): ReadonlyMap<string, Buffer> {
  return new Map(readdirSync(directory).map((name) => [name, readFileSync(join(directory, name))]))
}

/**
 * Puts, changes and deletes rows, so the files have free pages, rows in several versions, and frames of old
 * transactions.
 */
class RandomWriter {
  readonly texts = new Set<string>()
  readonly #random: Random
  readonly #rows = new Map<string, { readonly table: string; readonly row: TextRow }>()
  #version = 0

  constructor(random: Random) {
    this.#random = random
  }

  /** The last version of each row that was not deleted. */
  rows(): readonly { readonly table: string; readonly row: TextRow }[] {
    return [...this.#rows.values()]
  }

  async write(opened: ReadonlyMap<string, Table<TextRow>>, rounds: number): Promise<void> {
    for (let round = 0; round < rounds; round++) {
      for (const [name, table] of opened) await this.#changeTable(name, table)
    }
  }

  async #changeTable(name: string, table: Table<TextRow>): Promise<void> {
    const { rows = 0, length = 0 } = tables[name] ?? {}
    const put: TextRow[] = []
    const deleted: string[] = []
    for (let index = 0; index < rows; index++) {
      const key = `${name} ${index}`
      const choice = this.#random(3)
      if (choice === 0) deleted.push(key)
      else if (choice === 1) put.push(this.#nextVersion(key, length))
    }
    await Promise.all([table.remove(deleted), table.put(put)])
    for (const key of deleted) this.#rows.delete(key)
    for (const row of put) this.#rows.set(row.key, { table: name, row })
  }

  #nextVersion(key: string, length: number): TextRow {
    const version = ++this.#version
    const mark = `[${key} v${version}]`
    const text = mark.repeat(Math.ceil((length * (50 + this.#random(100))) / 100 / mark.length))
    this.texts.add(text)
    return { key, updatedAt: version, expiresAt: version + 0.5, text }
  }
}

function locate(
  { table, row }: { readonly table: string; readonly row: TextRow },
  files: ReadonlyMap<string, Buffer>,
): LocatedRow {
  const mark = row.text.slice(0, row.text.indexOf(']') + 1)
  return { table, row, extents: extentsWith(mark, files) }
}

/**
 * Every extent that contains a text.
 * @throws when there is none
 */
export function extentsWith(mark: string, files: ReadonlyMap<string, Buffer>): readonly Extent[] {
  const extents = [...files].flatMap(([file, bytes]) => extentsInFile(mark, file, bytes))
  if (extents.length === 0) throw new Error(`${mark} is in no file`)
  return extents
}

function extentsInFile(mark: string, file: string, bytes: Buffer): readonly Extent[] {
  const isWal = file.endsWith('-wal')
  const pageSize = isWal ? bytes.readUInt32BE(8) : bytes.readUInt16BE(16)
  const headerLength = isWal ? 32 : 0
  const size = isWal ? pageSize + 24 : pageSize
  const starts = new Set<number>()
  for (let at = bytes.indexOf(mark); at >= 0; at = bytes.indexOf(mark, at + 1)) {
    starts.add(headerLength + Math.floor((at - headerLength) / size) * size)
  }
  return [...starts].map((start) => ({ file, start, end: start + size }))
}

/** Whether none of the extents was damaged, so that what they hold has to be recovered. */
export function areIntact(
  extents: readonly Extent[],
  files: ReadonlyMap<string, Buffer>,
  corruption: Corruption,
): boolean {
  return extents.every(
    (extent) =>
      isPresent(extent, { before: files, after: corruption.files }) &&
      !isPartOfCutTransaction(extent, { before: files, corruption }),
  )
}

/** Whether the loss of these extents looks like a crash during the last commit, which no start reports. */
export function looksLikeCrash(
  extents: readonly Extent[],
  files: ReadonlyMap<string, Buffer>,
  corruption: Corruption,
): boolean {
  return extents.some((extent) => isPartOfCutTransaction(extent, { before: files, corruption }))
}

/** Whether an extent has the same content as before, be it in another file. */
function isPresent(
  { file, start, end }: Extent,
  { before, after }: { readonly before: ReadonlyMap<string, Buffer>; readonly after: Files },
): boolean {
  const content = before.get(file)?.subarray(start, end)
  if (content === undefined) return false
  for (const bytes of after.values()) {
    if (bytes !== 'directory' && bytes.subarray(start, end).equals(content)) return true
  }
  return false
}

/**
 * Whether the damage has hit the commit of a frame's transaction, and no later transaction is there. That looks like a
 * crash during the commit, and the frame does not count.
 */
function isPartOfCutTransaction(
  { file, end }: Extent,
  { before, corruption }: { readonly before: ReadonlyMap<string, Buffer>; readonly corruption: Corruption },
): boolean {
  const original = before.get(file)
  const bytes = corruption.files.get(file)
  if (corruption.kind === 'swapped' || !file.endsWith('-wal')) return false
  if (original === undefined || !Buffer.isBuffer(bytes)) return false
  const size = original.readUInt32BE(8) + 24
  for (let at = end - size; at + size <= original.length; at += size) {
    // A frame is checked with the checksum in the header of the frame before it, so both have to be intact.
    const previous = at === 32 ? 24 : at - size + 16
    const isIntact = [[previous, previous + 8] as const, [at, at + size] as const].every((range) =>
      bytes.subarray(...range).equals(original.subarray(...range)),
    )
    // Frames with another salt than the log's header are older than its last checkpoint.
    const isCurrent = original.subarray(at + 8, at + 16).equals(original.subarray(16, 24))
    if (original.readUInt32BE(at + 4) !== 0 && isCurrent && isIntact) return false
  }
  return true
}
