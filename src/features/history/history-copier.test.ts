// Backups of the history, with its real thread. test/system/backup-space.test.ts has those on a small disk.

import { readdirSync, writeFileSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { buffer } from 'node:stream/consumers'
import { expect, test } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { scratchDirectory } from '../../../test/support/scratch-directory.ts'
import { encodeBatch } from '../../../test/support/storage/history.ts'
import { minute } from '../../model/time/instant.ts'
import { WorkerPool } from '../../platform/event-loop/workers/worker-pool.ts'
import { workerFile } from '../../platform/package-files.ts'
import { Database } from '../../platform/storage/database.ts'
import type { EncodedBatch, HistoryCopy } from './history-entry.ts'
import { HistoryThread } from './history-thread.ts'

/** Returns a batch of 200 entries. */
function batchFrom(firstId: number): EncodedBatch {
  const entries = Array.from({ length: 200 }, (_, index) => {
    const id = firstId + index
    return { id, at: id, kind: 'notification sent', groupKey: `${id}`.repeat(500) } as const
  })
  return encodeBatch({ entries, repetitions: [] })
}

/** Returns a history whose first 200 entries are still in its log. */
async function openHistory() {
  const stack = new AsyncDisposableStack()
  const folder = stack.use(await scratchDirectory()).path
  const clock = new ManualClock(0)
  const file = { path: `${folder}/history.db`, retention: 1e13, maxSize: 1e9 }
  const pool = new WorkerPool<never>({ clock, file: workerFile })
  const history = stack.use(new HistoryThread({ pool, file, clock, utilization: () => 1 }))
  await history.write(batchFrom(1))
  const copy = (signal = new AbortController().signal) => history.copy(signal)
  return { history, copy, clock, folder, [Symbol.asyncDispose]: () => stack.disposeAsync() }
}

/** Downloads a copy, checks it, and returns the number of its entries. */
async function entriesIn({ stream, size }: HistoryCopy): Promise<unknown> {
  await using scratch = await scratchDirectory()
  const bytes = await buffer(stream)
  expect(bytes.length).toBe(size)
  await writeFile(`${scratch.path}/history.db`, bytes)
  using stack = new DisposableStack()
  const database = stack.adopt(new Database(`${scratch.path}/history.db`), (opened) => opened.close())
  expect(database.pragma('integrity_check')).toBe('ok')
  return database.prepare('SELECT count(*) FROM entries').pluck().get()
}

test('while a copy waits for its reader, it stays the same, has no name, and the history goes on', async () => {
  await using opened = await openHistory()
  const copy = await opened.copy()
  expect(readdirSync(opened.folder).sort()).toEqual(['history.db', 'history.db-log.2'])
  await opened.history.write(batchFrom(201))
  expect((await opened.history.search({ limit: 500 })).entries).toHaveLength(400)
  expect(await entriesIn(copy)).toBe(200)
})

test('copies are whole although entries are written and searched meanwhile', async () => {
  await using opened = await openHistory()
  let written = 200
  let isWriting = true
  const writer = (async () => {
    for (; isWriting; written += 200) {
      await opened.history.write(batchFrom(written + 1))
      await opened.history.search({ limit: 1 })
    }
  })()
  for (let round = 0; round < 3; round++) {
    const before = written
    expect(await entriesIn(await opened.copy())).toBeGreaterThanOrEqual(before)
  }
  isWriting = false
  await writer
  expect(await entriesIn(await opened.copy())).toBe(written)
})

test('a second backup waits for the first, and has what was written until then', async () => {
  await using opened = await openHistory()
  const first = opened.copy()
  const second = opened.copy()
  await first
  await opened.history.write(batchFrom(201))
  expect([await entriesIn(await first), await entriesIn(await second)]).toEqual([200, 400])
})

test('clients that leave before or after their copy is ready do not hold up the next one', async () => {
  await using opened = await openHistory()
  const reading = new AbortController()
  const waiting = new AbortController()
  const { stream } = await opened.copy(reading.signal)
  const refused = expect(opened.copy(waiting.signal)).rejects.toThrow('aborted')
  waiting.abort()
  reading.abort()
  await refused
  expect(stream.destroyed).toBe(true)
  expect(await entriesIn(await opened.copy())).toBe(200)
})

test('a slow client keeps its copy, and one that stalls loses it', async () => {
  await using opened = await openHistory()
  const { stream } = await opened.copy()
  const chunks = stream[Symbol.asyncIterator]()
  for (let round = 0; round < 3; round++) {
    // The first chunk may have been read ahead.
    await chunks.next()
    await chunks.next()
    await opened.clock.advance(minute)
  }
  expect(stream.destroyed).toBe(false)
  const next = opened.copy()
  await expect.poll(() => opened.clock.advance(minute).then(() => stream.destroyed)).toBe(true)
  expect(await entriesIn(await next)).toBe(200)
})

test('a shutdown ends the running backup and those that wait', async () => {
  await using opened = await openHistory()
  const { stream } = await opened.copy()
  const refused = expect(opened.copy()).rejects.toThrow('shutting down')
  await opened.history[Symbol.asyncDispose]()
  await refused
  expect(stream.destroyed).toBe(true)
})

test('a backup that finds the file damaged fails, instead of giving an empty history', async () => {
  await using opened = await openHistory()
  writeFileSync(opened.history.path, 'no database'.repeat(1000))
  await expect(opened.copy()).rejects.toThrow('is damaged')
  expect(await entriesIn(await opened.copy())).toBe(200)
})

test('a backup fails if the file is from a newer version', async () => {
  await using opened = await openHistory()
  new Database(opened.history.path).exec('PRAGMA user_version = 1000').close()
  await expect(opened.copy()).rejects.toThrow('newer version')
})
