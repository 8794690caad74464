// The history in a real worker thread.

import { readdirSync, rmSync, writeFileSync } from 'node:fs'
import { Worker } from 'node:worker_threads'
import { expect, test } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { scratchDirectory } from '../../../test/support/scratch-directory.ts'
import { encodeBatch } from '../../../test/support/storage/history.ts'
import { WorkerPool } from '../../platform/event-loop/workers/worker-pool.ts'
import { workerFile } from '../../platform/package-files.ts'
import { HistoryDatabase } from './history-database.ts'
import type { EncodedBatch } from './history-entry.ts'
import { HistoryThread } from './history-thread.ts'

const firstEntry = encodeBatch({ entries: [{ id: 1, at: 5, kind: 'config loaded' }], repetitions: [] })

function open(
  path: string,
  { clock = new ManualClock(0), utilization = (): number => 1, maxSize = 1e9, workers = [] as Worker[] } = {},
): HistoryThread {
  const startWorker = (file: URL): Worker => {
    const worker = new Worker(file)
    workers.push(worker)
    return worker
  }
  const pool = new WorkerPool<never>({ clock, file: workerFile, startWorker })
  return new HistoryThread({ pool, file: { path, retention: 1e13, maxSize }, clock, utilization })
}

/** Returns a batch that is large enough for the backlog. */
function storm(firstId: number): EncodedBatch {
  const ids = Array.from({ length: 200 }, (_, index) => firstId + index)
  const entries = ids.map(
    (id) =>
      ({ id, at: id, kind: 'notification sent', groupKey: `${id}`, payload: id % 2 === 0 ? `é${id}` : '' }) as const,
  )
  return encodeBatch({ entries, repetitions: [] })
}

test('large batches are indexed when the server is no longer busy', async () => {
  const clock = new ManualClock(0)
  let utilization = 1
  await using history = open(':memory:', { clock, utilization: () => utilization })
  await history.write(storm(1))
  await clock.advance(5000)
  expect(await history.status()).toMatchObject({ lastId: 200, backlog: { entries: 200 } })
  utilization = 0.1
  await clock.advance(100)
  expect(await history.status()).toMatchObject({ lastId: 200, backlog: { entries: 0 } })
})

test('payloads pass through the backlog, each to its entry', async () => {
  await using history = open(':memory:')
  await history.write(storm(1))
  await history.search({ limit: 1 })
  expect(await Promise.all([1, 2, 200].map((id) => history.payloadOf(id)))).toEqual([undefined, 'é2', 'é200'])
})

test('a full backlog is indexed although the server is busy', async () => {
  await using history = open(':memory:', { maxSize: 1000 })
  await history.write(storm(1))
  expect(await history.write(storm(201))).toMatchObject({ backlog: { batches: 1 } })
})

test('a search finds what an earlier process has left in the backlog, each entry once', async () => {
  await using scratch = await scratchDirectory()
  const path = `${scratch.path}/history.db`
  {
    await using history = open(path)
    await history.write(storm(1))
    await history.write(storm(1))
    await history.write({
      firstId: 201,
      entryCount: 0,
      bytes: new Uint8Array(),
      repetitions: [{ id: 200, until: 300, times: 2 }],
    })
  }
  await using history = open(path)
  const { entries } = await history.search({ limit: 500 })
  expect(entries).toHaveLength(200)
  expect(entries[0]).toMatchObject({ id: 200, groupKey: '200', times: 2 })
})

test('a batch that cannot be read is reported, and does not hold up the others', async () => {
  await using scratch = await scratchDirectory()
  const path = `${scratch.path}/history.db`
  {
    using database = new HistoryDatabase({ path, retention: 1e13, maxSize: 1e9, clock: new ManualClock(0) })
    database.append({ bytes: Buffer.from('no batch'), firstId: 1, entryCount: 1, repetitions: [] })
  }
  await using history = open(path)
  await history.write(storm(2))
  expect((await history.search({ limit: 500 })).entries).toHaveLength(200)
  await expect(history.write(storm(202))).rejects.toThrow('could not be read')
  expect(await history.write(storm(202))).toMatchObject({ lastId: 401 })
})

test('entries are found again after a restart', async () => {
  await using scratch = await scratchDirectory()
  const path = `${scratch.path}/history.db`
  {
    await using history = open(path)
    expect(await history.status()).toMatchObject({ lastId: 0 })
    await history.write(firstEntry)
  }
  await using history = open(path)
  expect(await history.search({ limit: 5 })).toMatchObject({ entries: [{ id: 1, at: 5 }] })
})

test('a file that is no database is moved away, and a new history begins', async () => {
  await using scratch = await scratchDirectory()
  const path = `${scratch.path}/history.db`
  writeFileSync(path, 'no database'.repeat(1000))
  await using history = open(path)
  await expect(history.write(firstEntry)).rejects.toThrow(/history\.db is damaged and was moved to .*corrupt-/)
  await history.write(firstEntry)
  expect(await history.search({ limit: 5 })).toMatchObject({ entries: [{ id: 1 }] })
  expect(readdirSync(scratch.path).some((name) => name.startsWith('history.db.corrupt-'))).toBe(true)
})

test('a file that is deleted while it is open is replaced by a new one', async () => {
  await using scratch = await scratchDirectory()
  const path = `${scratch.path}/history.db`
  {
    await using history = open(path)
    await history.write(firstEntry)
    rmSync(path)
    await history.write(encodeBatch({ entries: [{ id: 2, at: 6, kind: 'config loaded' }], repetitions: [] }))
  }
  await using history = open(path)
  expect((await history.search({ limit: 5 })).entries).toMatchObject([{ id: 2 }])
})

test('a thread that was killed is replaced, and each entry is stored once', async () => {
  await using scratch = await scratchDirectory()
  const workers: Worker[] = []
  await using history = open(`${scratch.path}/history.db`, { workers })
  await history.write(storm(1))
  const interrupted = history.write(storm(201)).catch(() => undefined)
  await workers[0]?.terminate()
  await interrupted
  await history.write(storm(201))
  expect((await history.search({ limit: 500 })).entries).toHaveLength(400)
  expect(workers).toHaveLength(2)
})

test('the thread ends when it has indexed a large backlog, and the next one finds the entries', async () => {
  await using scratch = await scratchDirectory()
  const workers: Worker[] = []
  await using history = open(`${scratch.path}/history.db`, { workers })
  await history.write({ ...storm(1), repetitions: Array(20_000).fill({ id: 1, until: 2, times: 2 }) })
  expect((await history.search({ limit: 500 })).entries).toHaveLength(200)
  expect(workers).toHaveLength(2)
})
