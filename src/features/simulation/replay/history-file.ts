// Reads a history from a file: an export in lines of JSON, or the database from a data directory.

import { existsSync, statSync } from 'node:fs'
import { mkdtemp, open, readdir, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { isJsonObject } from '../../../formats/go/json-object.ts'
import type { Instant } from '../../../model/time/instant.ts'
import type { Clock } from '../../../platform/event-loop/clock.ts'
import { volumeSpace } from '../../../platform/optional-file-calls.ts'
import { indexLog } from '../../history/log/index-log.ts'
import { logFile, logFilesAmong } from '../../history/log/log-format.ts'
import { historyKinds, type WireHistoryEntry } from '../../history/schema.ts'
import { never } from '../simulated-server.ts'
import { type EntrySelection, type HistorySource, searchAll, UnusableHistoryError } from './history-source.ts'

export interface OpenedHistory extends HistorySource, AsyncDisposable {
  /** The time up to which the history is complete. */
  readonly end: Instant
}

const howToExport = "Export the history with: curl 'http://localhost:9093/api/tocsin/v1/history?format=jsonl'"

/** Opens a file, and never changes it. Rejects with an UnusableHistoryError if it cannot be read, or has no entries. */
export async function openHistoryFile(path: string, clock: Pick<Clock, 'now'>): Promise<OpenedHistory> {
  await using opened = new AsyncDisposableStack()
  try {
    const entries: HistorySource['entries'] = (await isDatabase(path))
      ? await openCopy(path, { opened, clock })
      : (selection) => readLines(path, selection)
    for await (const { at, until = at } of entries({ kinds: historyKinds, from: 0, to: never })) {
      const resources = opened.move()
      return { entries, end: Date.parse(until), [Symbol.asyncDispose]: () => resources.disposeAsync() }
    }
  } catch (error) {
    if (error instanceof UnusableHistoryError) throw error
    throw new UnusableHistoryError(`cannot read the history in ${path}: ${(error as Error).message}`)
  }
  throw new UnusableHistoryError(`${path} has no entries. ${howToExport}`)
}

/** A server that has never had to index its history has only the log. */
async function isDatabase(path: string): Promise<boolean> {
  if (!existsSync(path) && logFilesAmong(await readdir(dirname(path)).catch(() => []), path).length > 0) return true
  await using file = await open(path)
  const { buffer } = await file.read({ buffer: Buffer.alloc(15) })
  return buffer.toString() === 'SQLite format 3'
}

/** Opening a database locks it and may write to it, so a copy is opened. */
async function openCopy(
  path: string,
  { opened, clock }: { readonly opened: AsyncDisposableStack; readonly clock: Pick<Clock, 'now'> },
): Promise<HistorySource['entries']> {
  const { HistoryDatabase } = await import('../../history/history-database.ts')
  const logs = logFilesAmong(await readdir(dirname(path)), path).map(({ number }) => logFile('', number))
  const suffixes = ['', '-wal', ...logs].filter((each) => existsSync(path + each))
  const size = suffixes.reduce((sum, suffix) => sum + statSync(path + suffix).size, 0)
  const folder = opened.adopt(await makeFolderForCopy(path, size), (made) => rm(made, { recursive: true }))
  const copy = join(folder, 'history.db')
  // `copyFile` would keep a read-only mode, and some volumes cannot change a mode.
  for (const suffix of suffixes) {
    await using original = await open(path + suffix)
    await writeFile(copy + suffix, original.createReadStream({ highWaterMark: 1024 * 1024 }), { mode: 0o600 })
  }
  const database = opened.use(
    new HistoryDatabase({ path: copy, retention: never, maxSize: Number.MAX_SAFE_INTEGER, clock }),
  )
  indexLog(
    logs.map((suffix) => copy + suffix),
    database,
  )
  return (selection) => searchAll(async (query) => database.search(query), selection)
}

/**
 * Makes a folder among the temporary files or else beside the history: a container with a read-only root can write only
 * to its volume.
 * @param size of the copy, in bytes
 */
async function makeFolderForCopy(path: string, size: number): Promise<string> {
  const reasons: string[] = []
  for (const parent of [tmpdir(), dirname(path)]) {
    try {
      const { free } = await volumeSpace(parent)
      // A server may be using the same volume.
      if (free >= 2 * size) return await mkdtemp(join(parent, 'tocsin-history-copy-'))
      reasons.push(`${parent}: too little free space`)
    } catch (error) {
      reasons.push(`${parent}: ${(error as NodeJS.ErrnoException).code}`)
    }
  }
  throw new UnusableHistoryError(
    `cannot make a copy of ${path} to read (${reasons.join('; ')}). Set TMPDIR to a writable folder, or use an export. ${howToExport}`,
  )
}

async function* readLines(path: string, { kinds, from, to }: EntrySelection): AsyncGenerator<WireHistoryEntry> {
  await using file = await open(path)
  let number = 0
  let previous = never
  // Lines are decoded after they are split, because Node.js would also split at U+2028, which a label may contain.
  for await (const line of file.readLines({ encoding: 'latin1' })) {
    number++
    if (line === '') continue
    const entry = parseEntry(Buffer.from(line, 'latin1').toString())
    if (entry === undefined)
      throw new UnusableHistoryError(`${path}:${number}: this is not a complete entry of a history. ${howToExport}`)
    const at = Date.parse(entry.at)
    if (at > previous)
      throw new UnusableHistoryError(`${path}:${number}: this entry is out of order. The newest must come first.`)
    previous = at
    if (at >= from && at <= to && kinds.includes(entry.kind)) yield entry
  }
}

function parseEntry(line: string): WireHistoryEntry | undefined {
  const isTexts = (value: unknown): boolean =>
    isJsonObject(value) && Object.values(value).every((each) => typeof each === 'string')
  try {
    const entry = JSON.parse(line) as WireHistoryEntry // Checked below. Other types throw, or fail a comparison.
    const { at, until = at, startsAt = at, endsAt = at, took = 0, alerts, alertCount, annotations = {} } = entry
    const hasTimes =
      Number.isFinite(took) && [at, until, startsAt, endsAt].every((time) => Number.isFinite(Date.parse(time)))
    const hasAlerts =
      alerts.length === alertCount && isTexts(annotations) && alerts.every(({ labels }) => isTexts(labels))
    return hasTimes && hasAlerts ? entry : undefined
  } catch {
    return undefined
  }
}
