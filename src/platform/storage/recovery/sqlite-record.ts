// Reads one row from a leaf page of an SQLite table (https://www.sqlite.org/fileformat2.html#record_format). Any byte
// of the page may be damaged, so no length or offset in it can be trusted.

/** One row of a table. `values` contains its columns, with null for types that Tocsin's tables do not use. */
export interface SqliteRecord {
  readonly rowid: number
  readonly values: readonly (string | number | null)[]
}

/** Returns a page by its number. */
type ReadPage = (page: number) => Buffer | undefined

/**
 * Returns the row in the cell at offset `at` of a page, or undefined when there is no valid row.
 * @param readPage reads the overflow pages of a long row
 */
export function readRecord(page: Buffer, at: number, readPage: ReadPage): SqliteRecord | undefined {
  const length = readVarint(page, at)
  const rowid = length && readVarint(page, length.end)
  const payload = rowid && readPayload(page, { at: rowid.end, length: length.value, readPage })
  if (payload === undefined) return undefined
  const values = readColumns(payload)
  return values && { rowid: rowid?.value ?? 0, values }
}

interface PayloadLocation {
  readonly at: number
  readonly length: number
  readonly readPage: ReadPage
}

function readPayload(page: Buffer, { at, length, readPage }: PayloadLocation): Buffer | undefined {
  const local = localLength(length, page.length)
  if (at + local > page.length) return undefined
  if (local === length) return page.subarray(at, at + length)
  if (at + local + 4 > page.length) return undefined
  const parts = [page.subarray(at, at + local)]
  let missing = length - local
  let next = page.readUInt32BE(at + local)
  const visited = new Set<number>()
  while (missing > 0) {
    const overflow = readPage(next)
    if (overflow === undefined || visited.has(next)) return undefined
    visited.add(next)
    parts.push(overflow.subarray(4, 4 + missing))
    missing -= overflow.length - 4
    next = overflow.readUInt32BE(0)
  }
  return Buffer.concat(parts)
}

/**
 * Returns how many bytes of a row are on the leaf page. The other bytes are on overflow pages. The variables have the
 * same names as in SQLite's btree.c.
 */
function localLength(payload: number, usableSize: number): number {
  const maxLocal = usableSize - 35
  if (payload <= maxLocal) return payload
  const minLocal = Math.floor(((usableSize - 12) * 32) / 255) - 23
  const surplus = minLocal + ((payload - minLocal) % (usableSize - 4))
  return surplus <= maxLocal ? surplus : minLocal
}

function readColumns(payload: Buffer): readonly (string | number | null)[] | undefined {
  const headerLength = readVarint(payload, 0)
  if (headerLength === undefined || headerLength.value > payload.length) return undefined
  const values: (string | number | null)[] = []
  let at = headerLength.value
  for (let typeAt = headerLength.end; typeAt < headerLength.value;) {
    const type = readVarint(payload, typeAt)
    if (type === undefined) return undefined
    typeAt = type.end
    const size = columnSize(type.value)
    if (at + size > payload.length) return undefined
    values.push(columnValue(type.value, payload.subarray(at, at + size)))
    at += size
  }
  return values
}

function columnSize(type: number): number {
  if (type >= 12) return Math.floor((type - 12) / 2)
  return [0, 1, 2, 3, 4, 6, 8, 8, 0, 0, 0, 0][type] ?? 0
}

function columnValue(type: number, bytes: Buffer): string | number | null {
  if (type >= 13 && type % 2 === 1) return bytes.toString()
  if (type >= 1 && type <= 5) return bytes.readIntBE(0, bytes.length)
  if (type === 6) return Number(bytes.readBigInt64BE())
  if (type === 7) return bytes.readDoubleBE()
  return type === 8 || type === 9 ? type - 8 : null
}

/**
 * Reads a variable-length integer of one to nine bytes. The first eight bytes contribute seven bits each, and the ninth
 * contributes eight.
 */
function readVarint(bytes: Buffer, at: number): { readonly value: number; readonly end: number } | undefined {
  let value = 0
  for (let index = 0; index < 9; index++) {
    const byte = bytes[at + index]
    if (byte === undefined) return undefined
    if (index === 8) return { value: value * 256 + byte, end: at + 9 }
    value = value * 128 + (byte & 0x7f)
    if (byte < 0x80) return { value, end: at + index + 1 }
  }
  return undefined
}
