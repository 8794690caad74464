// Finds rows in the bytes of a database file without SQLite. SQLite cannot return a row when a page above it in the
// B-tree is damaged. This module only supports the parts of the file format (https://www.sqlite.org/fileformat2.html)
// that Tocsin's tables use.

import { existsSync, readFileSync } from 'node:fs'
import { dataFiles } from '../sqlite/data-files.ts'
import { type StoredRow, tableOfRow } from '../sqlite/stored-row.ts'
import { cellOffsets, DatabasePages, headerOffset, PageFile, pageUses, tablePage } from './database-pages.ts'
import { isRegularFile } from './file-headers.ts'
import { readRecord } from './sqlite-record.ts'
import { emptyWal, readWal, type WalFile, type WalFrame } from './wal-file.ts'

/** Rows by the name of their table, in the order in which they were first put. */
export type RowsByTable = ReadonlyMap<string, readonly StoredRow[]>

/** The rows that were found in a file. */
export interface SalvagedRows {
  readonly rows: RowsByTable
  /**
   * Those of `rows` that may be outdated or deleted. Only the damaged pages could show whether they are. These rows are
   * recovered anyway, because they may also be current.
   */
  readonly uncertain: ReadonlySet<StoredRow>
}

/**
 * Returns every row whose checksum matches, in the newest version that can be found. For an undamaged file, the result
 * is the same as SQLite's.
 */
export function salvageRows(path: string): SalvagedRows {
  const wal = walOf(path)
  // The page size is in the header, which may be damaged. With a wrong page size, almost no rows are found. Tocsin has
  // two data files with different page sizes, so both sizes are tried.
  const attempts = Object.values(dataFiles).map(({ pageSize }) => {
    const hasOwnWal = wal.pageSize === undefined || wal.pageSize === pageSize
    using file = new PageFile(path, pageSize)
    // A log with another page size belongs to another database, and is left out. The latest commits may then be
    // missing, so no page is certainly the newest.
    const found = rowsIn(file, hasOwnWal ? viewsOf(walOf(path, pageSize)) : [olderView([])])
    return { hasOwnWal, found, score: file.statedPageSize === pageSize ? Infinity : countRows(found.rows) }
  })
  attempts.sort((one, other) => other.score - one.score)
  const best = attempts[0]
  if (best === undefined) return { rows: new Map(), uncertain: new Set() }
  if (best.hasOwnWal) return best.found
  const inWal = rowsInWal(wal)
  return {
    rows: newestRows([best.found.rows, inWal.rows]),
    uncertain: new Set([...best.found.uncertain, ...inWal.uncertain]),
  }
}

/** Returns the rows in a write-ahead log that does not belong to the database beside it. */
function rowsInWal({ pageSize = 0, frames }: WalFile): SalvagedRows {
  using noFile = new PageFile('', pageSize)
  return rowsIn(noFile, [{ frames, isNewest: () => true }])
}

/** Merges rows that were found in several places. Of several versions of a row, the newest is kept. */
export function newestRows(finds: readonly RowsByTable[]): RowsByTable {
  const tables = new Map<string, Map<string, StoredRow>>()
  for (const [table, rows] of finds.flatMap((found) => [...found])) {
    const newest = tables.getOrInsertComputed(table, () => new Map())
    for (const row of rows) if ((newest.get(row.key)?.updatedAt ?? -Infinity) < row.updatedAt) newest.set(row.key, row)
  }
  return new Map([...tables].map(([table, rows]) => [table, [...rows.values()]]))
}

/** Returns the number of rows in all tables. */
export function countRows(tables: RowsByTable): number {
  let count = 0
  for (const rows of tables.values()) count += rows.length
  return count
}

interface FoundRow {
  readonly row: StoredRow
  readonly rowid: number
  readonly isCertain: boolean
}

/** Rows by table name and row key. */
type FoundRows = Map<string, Map<string, FoundRow>>

/**
 * A state of the database: the pages of its file, some of them replaced by the pages in frames of its write-ahead log.
 */
interface View {
  readonly frames: readonly WalFrame[]
  /** Whether this state certainly contains the newest version of a page. */
  isNewest(page: number): boolean
}

const olderView = (frames: readonly WalFrame[]): View => ({ frames, isNewest: () => false })

function rowsIn(file: PageFile, views: readonly View[]): SalvagedRows {
  const found: FoundRows = new Map()
  for (const { frames, isNewest } of views) {
    const pages = new DatabasePages(file, frames)
    const pageUse = pageUses(pages)
    for (const page of pages.numbers()) {
      const use = pageUse(page)
      if (use !== 'free') collectRows(page, { pages, found, isCertain: isNewest(page) && use === 'used' })
    }
  }
  const uncertain = [...found.values()].flatMap((rows) => [...rows.values()].filter(({ isCertain }) => !isCertain))
  return {
    rows: new Map([...found].map(([table, rows]) => [table, inRowidOrder(rows)])),
    uncertain: new Set(uncertain.map(({ row }) => row)),
  }
}

function inRowidOrder(rows: ReadonlyMap<string, FoundRow>): readonly StoredRow[] {
  return [...rows.values()].sort((one, other) => one.rowid - other.rowid).map(({ row }) => row)
}

/**
 * Reads the write-ahead log of a database.
 * @param pageSize the page size to use when the header of the log is damaged
 */
function walOf(path: string, pageSize = 0): WalFile {
  const file = `${path}-wal`
  // If the log exists but cannot be read, the latest commits are missing.
  const missing = { ...emptyWal, mayBeOutdated: existsSync(file) }
  try {
    return isRegularFile(file) ? readWal(readFileSync(file), pageSize) : missing
  } catch {
    return missing
  }
}

/**
 * Returns the states of a database in which to look for rows:
 * - All frames: in a damaged log, a frame may be valid although its checksum does not match, because a checksum
 *   includes that of the previous frame.
 * - Only the frames whose checksums match: if the newest version of a page is damaged, an older version may be
 *   readable.
 * - No frames, when the frames may be older than the database file.
 */
function viewsOf({ frames, mayBeOutdated, laterPages, damage }: WalFile): readonly View[] {
  // If the header of a frame is damaged, the frame may contain the newest version of any page that is not in a later
  // frame.
  const lastUnknown = frames.findLastIndex(({ isPageKnown }) => !isPageKnown)
  const overwritten = new Set(frames.slice(lastUnknown + 1).map(({ page }) => page))
  const isNewest = (page: number): boolean =>
    !mayBeOutdated && !laterPages.has(page) && (lastUnknown < 0 || overwritten.has(page))
  const newest: View = { frames, isNewest }
  if (damage === undefined) return [newest]
  const views = [newest, olderView(frames.filter(({ isSound }) => isSound))]
  return mayBeOutdated ? [...views, olderView([])] : views
}

interface Collection {
  readonly pages: DatabasePages
  readonly found: FoundRows
  readonly isCertain: boolean
}

/** Adds the rows of one page to `found`. */
function collectRows(page: number, { pages, found, isCertain }: Collection): void {
  const image = pages.image(page)
  const header = headerOffset(page)
  if (image === undefined || image[header] !== tablePage.leaf) return
  for (const at of cellOffsets(image, header)) {
    const record = readRecord(image, at, (number) => pages.image(number))
    const stored = record && storedRowIn(record.values)
    if (record === undefined || stored === undefined) continue
    const { table, row } = stored
    const rows = found.getOrInsertComputed(table, () => new Map())
    const candidate = { row, rowid: record.rowid, isCertain }
    if (replaces(candidate, rows.get(row.key))) rows.set(row.key, candidate)
  }
}

/** Whether a version of a row is newer than the one that was found before. */
function replaces(candidate: FoundRow, known: FoundRow | undefined): boolean {
  if (known === undefined) return true
  // A version that is certainly the newest wins. `updatedAt` cannot show this, because the wall clock may have been set
  // back between two versions.
  if (candidate.isCertain !== known.isCertain) return candidate.isCertain
  return candidate.row.updatedAt > known.row.updatedAt
}

function storedRowIn(columns: readonly unknown[]): { readonly table: string; readonly row: StoredRow } | undefined {
  const [key, updatedAt, expiresAt, value, checksum] = columns
  if (typeof key !== 'string' || typeof value !== 'string' || typeof checksum !== 'string') return undefined
  if (typeof updatedAt !== 'number' || typeof expiresAt !== 'number') return undefined
  const row = { key, updatedAt, expiresAt, value }
  const table = tableOfRow(row, checksum)
  return table === undefined ? undefined : { table, row }
}
