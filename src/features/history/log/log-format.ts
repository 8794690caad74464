// The log of the history: batches that are on disk, but not in the database yet. It is a series of files beside the
// database, each a series of frames.
//
//   frame     size and CRC-32 of the rest (uint32 each), first id (float64), number of entries, size of the repetitions
//             (uint32 each), the repetitions in JSON, the entries (batch-format.ts) compressed with Brotli
//
// A file begins with a frame without entries, so even the log of a quiet server says which id comes next. Another
// format needs another file name.

import { basename, dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { brotliCompress, brotliDecompressSync, constants, crc32 } from 'node:zlib'
import type { EncodedBatch } from '../history-entry.ts'

const headerSize = 24

/** The entries of a batch are so much alike that even the fastest compression saves most of the bytes. */
const compression = { params: { [constants.BROTLI_PARAM_QUALITY]: 0, [constants.BROTLI_PARAM_LGWIN]: 18 } }

/** A frame that was read. Its entries are only decompressed by `batch`. */
export interface Frame extends Pick<EncodedBatch, 'firstId' | 'entryCount'> {
  /** Where the next frame begins. */
  readonly end: number
  batch(): EncodedBatch
}

/** Returns the path of a file of the log. */
export function logFile(database: string, number: number): string {
  return `${database}-log.${number}`
}

/**
 * Returns the files of the log in their order.
 * @param names all names in the folder of the database
 */
export function logFilesAmong(
  names: readonly string[],
  database: string,
): readonly { readonly number: number; readonly path: string }[] {
  const prefix = `${basename(database)}-log.`
  return names
    .filter((name) => name.startsWith(prefix) && /^\d+$/.test(name.slice(prefix.length)))
    .map((name) => ({ number: Number(name.slice(prefix.length)), path: join(dirname(database), name) }))
    .sort((one, other) => one.number - other.number)
}

/** Compresses in a thread of libuv. */
export async function encodeFrame({ firstId, entryCount, bytes, repetitions }: EncodedBatch): Promise<Buffer> {
  const json = Buffer.from(JSON.stringify(repetitions))
  const entries = entryCount === 0 ? Buffer.alloc(0) : await promisify(brotliCompress)(bytes, compression)
  const frame = Buffer.concat([Buffer.alloc(headerSize), json, entries])
  frame.writeDoubleLE(firstId, 8)
  frame.writeUInt32LE(entryCount, 16)
  frame.writeUInt32LE(json.length, 20)
  frame.writeUInt32LE(frame.length - 8, 0)
  frame.writeUInt32LE(crc32(frame.subarray(8)), 4)
  return frame
}

/** Yields the frames of a file up to the first one that is incomplete or damaged. */
export function* framesIn(file: Buffer): Generator<Frame> {
  for (let frame = frameAt(file, 0); frame !== undefined; frame = frameAt(file, frame.end)) yield frame
}

/** Whether a complete frame follows this position, which a crash in the middle of a write does not leave behind. */
export function isDamagedAt(file: Buffer, start: number): boolean {
  // The damage may include the size, so the next frame can begin anywhere.
  for (let next = start + 1; next < file.length; next++) if (frameAt(file, next) !== undefined) return true
  return false
}

function frameAt(file: Buffer, start: number): Frame | undefined {
  if (start + headerSize > file.length) return undefined
  const end = start + 8 + file.readUInt32LE(start)
  const firstId = file.readDoubleLE(start + 8)
  // Few other bytes look like a size and an id, so the search after damage computes few checksums.
  if (end > file.length || end < start + headerSize || !Number.isSafeInteger(firstId)) return undefined
  const frame = file.subarray(start, end)
  if (crc32(frame.subarray(8)) !== frame.readUInt32LE(4)) return undefined
  const counts = { firstId, entryCount: frame.readUInt32LE(16) }
  const entriesAt = headerSize + frame.readUInt32LE(20)
  return {
    ...counts,
    end,
    batch: () => ({
      ...counts,
      repetitions: JSON.parse(frame.toString('utf8', headerSize, entriesAt)),
      bytes: counts.entryCount === 0 ? new Uint8Array() : brotliDecompressSync(frame.subarray(entriesAt)),
    }),
  }
}
