// How much of its volume the history may take. It gives way to silences and alerts, which share the volume and matter
// more.

import { dirname } from 'node:path'
import { volumeSpace } from '../../platform/optional-file-calls.ts'
import type { HistoryFile } from './history-entry.ts'

const mebibyte = 1024 * 1024

/**
 * What the history leaves free, unless that is more than half of the volume. A storm of alerts can add 32 MiB to the
 * write-ahead log of `alerts.db`.
 */
const maxReserve = 128 * mebibyte

/** An empty database has about half of this. */
const minLimit = mebibyte / 4

/** The shares of the limit. The rest is for the write-ahead log of the database. */
export const shares = { database: 0.65, log: 0.1 } as const

export interface Room {
  /** How many bytes all files of the history may have together. */
  readonly limit: number
  /** Whether so little is free that the history must not write at all. */
  readonly isExhausted: boolean
  /** How many bytes are free beyond the reserve. Negative if a part of the reserve is in use. */
  readonly spare: number
}

/** @param used the bytes that the history's files have now */
export async function findRoom({ path, maxSize }: HistoryFile, used: number): Promise<Room> {
  const { total, free } = await volumeSpace(dirname(path))
  const reserve = Math.min(maxReserve, total / 2)
  const spare = free - reserve
  return { limit: Math.min(maxSize, Math.max(minLimit, used + spare)), isExhausted: free < reserve / 4, spare }
}
