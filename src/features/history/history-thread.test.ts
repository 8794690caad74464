// The history in a real worker thread.

import { hash } from 'node:crypto'
import { appendFileSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { Worker } from 'node:worker_threads'
import { brotliCompressSync } from 'node:zlib'
import { expect, test, vi } from 'vitest'
import { bulk } from '../../../test/support/bulk.ts'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { scratchDirectory } from '../../../test/support/scratch-directory.ts'
import { encodeBatch } from '../../../test/support/storage/history.ts'
import { WorkerPool } from '../../platform/event-loop/workers/worker-pool.ts'
import { workerFile } from '../../platform/package-files.ts'
import { Database } from '../../platform/storage/database.ts'
import { sizeOf } from '../../platform/storage/sqlite/data-directory.ts'
import { HistoryDatabase } from './history-database.ts'
import type { EncodedBatch } from './history-entry.ts'
import { historyJobs } from './history-jobs.ts'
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

/** Returns a batch of 200 entries. */
function storm(firstId: number): EncodedBatch {
  const ids = Array.from({ length: 200 }, (_, index) => firstId + index)
  const entries = ids.map(
    (id) =>
      ({ id, at: id, kind: 'notification sent', groupKey: `${id}`, payload: id % 2 === 0 ? `é${id}` : '' }) as const,
  )
  return encodeBatch({ entries, repetitions: [] })
}

const largeBatch = { ...storm(1), repetitions: Array(10_000).fill({ id: 1, until: 2, times: 2 }) }

/** Writes batches as a process does that is killed afterwards. */
async function leaveBehind(path: string, ...batches: readonly EncodedBatch[]): Promise<void> {
  const history = open(path)
  for (const batch of batches) await history.write(batch)
}

test('writing needs no thread and no database, not even after a restart', async () => {
  await using scratch = await scratchDirectory()
  const path = `${scratch.path}/history.db`
  const workers: Worker[] = []
  await leaveBehind(path, storm(1))
  expect(existsSync(path)).toBe(false)
  await open(path)[Symbol.asyncDispose]()
  {
    await using history = open(path)
    await history.write(storm(201))
  }
  const history = open(path, { workers })
  expect(await history.write(storm(401))).toMatchObject({ lastId: 600 })
  expect([workers.length, existsSync(path)]).toEqual([0, true])
})

test('a large log is indexed when the server is no longer busy, by a thread that ends', async () => {
  await using scratch = await scratchDirectory()
  const clock = new ManualClock(0)
  const workers = [] as Worker[]
  let utilization = 1
  await using history = open(`${scratch.path}/history.db`, { clock, workers, utilization: () => utilization })
  await history.write(largeBatch)
  await clock.advance(1000)
  expect(workers).toHaveLength(0)
  utilization = 0
  await clock.advance(100)
  await expect.poll(() => workers[0]?.threadId, { timeout: 20_000 }).toBe(-1)
  expect(readdirSync(scratch.path).sort()).toEqual(['history.db', 'history.db-log.2'])
})

test('payloads pass through the log, each to its entry', async () => {
  await using scratch = await scratchDirectory()
  await using history = open(`${scratch.path}/history.db`)
  await history.write(storm(1))
  await history.search({ limit: 1 })
  expect([await history.payloadOf(198), await history.payloadOf(199)]).toEqual(['é198', undefined])
})

test('all files together stay within the limit, although the server is busy', bulk, async () => {
  await using scratch = await scratchDirectory()
  const maxSize = 1024 * 1024
  await using history = open(`${scratch.path}/history.db`, { maxSize })
  const sizes = () => readdirSync(scratch.path).map((name) => sizeOf(`${scratch.path}/${name}`))
  let largest = 0
  const sampler = setInterval(() => {
    largest = Math.max(
      largest,
      sizes().reduce((sum, size) => sum + size, 0),
    )
  }, 1)
  for (let id = 1; id < 8000; id += 100) {
    const entries = Array.from({ length: 100 }, (_, index) => {
      const text = hash('sha512', `${id + index}`)
      return { id: id + index, at: id, kind: 'notification sent', groupKey: text, payload: text } as const
    })
    await history.write(encodeBatch({ entries, repetitions: [] }))
  }
  const { entries } = await history.search({ limit: 500 })
  clearInterval(sampler)
  expect([entries.length, entries[0]?.id]).toEqual([500, 8000])
  expect(largest).toBeGreaterThan(maxSize / 2)
  expect(largest).toBeLessThanOrEqual(maxSize)
})

test('a search finds what a killed process has left in the log, each entry once', async () => {
  await using scratch = await scratchDirectory()
  const path = `${scratch.path}/history.db`
  const repetitions = [{ id: 200, until: 300, times: 2 }]
  await leaveBehind(path, storm(1), storm(1), { firstId: 201, entryCount: 0, bytes: new Uint8Array(), repetitions })
  appendFileSync(`${path}-log.1`, Buffer.alloc(100, 7))
  await using history = open(path)
  const { entries } = await history.search({ limit: 500 })
  expect(entries).toHaveLength(200)
  expect(entries[0]).toMatchObject({ id: 200, groupKey: '200', times: 2 })
  await history.write(storm(201))
})

test('a damaged batch is reported, and does not hold up later files', async () => {
  await using scratch = await scratchDirectory()
  const path = `${scratch.path}/history.db`
  await leaveBehind(path, storm(1), storm(201))
  writeFileSync(`${path}-log.1`, readFileSync(`${path}-log.1`).fill(0, 100, 110))
  await using history = open(path)
  await history.write(storm(401))
  expect((await history.search({ limit: 500 })).entries).toHaveLength(200)
  await expect(history.write(storm(601))).rejects.toThrow('could not be read')
  expect(await history.write(storm(601))).toMatchObject({ lastId: 800 })
})

test('damage to the size of a batch is reported', async () => {
  await using scratch = await scratchDirectory()
  const path = `${scratch.path}/history.db`
  await leaveBehind(path, storm(1), storm(201))
  // The first frame takes 26 bytes.
  writeFileSync(`${path}-log.1`, readFileSync(`${path}-log.1`).fill(1, 26, 30))
  await using history = open(path)
  await history.write(storm(401))
  await history.search({ limit: 1 })
  await expect(history.write(storm(601))).rejects.toThrow('could not be read')
})

test('the backlog of the second release is indexed', async () => {
  await using scratch = await scratchDirectory()
  const path = `${scratch.path}/history.db`
  new HistoryDatabase({ path, retention: 1e13, maxSize: 1e9, clock: new ManualClock(0) })[Symbol.dispose]()
  const database = new Database(path)
  database.prepare("INSERT INTO backlog VALUES (1, 200, 200, ?, '[]')").run(brotliCompressSync(storm(1).bytes))
  database.close()
  await using history = open(path)
  expect(await history.write(storm((await history.status()).lastId + 1))).toMatchObject({ lastId: 400 })
  expect((await history.search({ limit: 500 })).entries).toHaveLength(400)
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

test('files that are deleted while they are in use are replaced by new ones', async () => {
  await using scratch = await scratchDirectory()
  const path = `${scratch.path}/history.db`
  {
    await using history = open(path)
    await history.write(firstEntry)
    await history.search({ limit: 5 })
    for (const name of readdirSync(scratch.path)) rmSync(`${scratch.path}/${name}`)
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
  await history.search({ limit: 1 })
  await history.write(storm(201))
  const interrupted = history.search({ limit: 1 }).catch(() => undefined)
  await workers[0]?.terminate()
  await interrupted
  expect((await history.search({ limit: 500 })).entries).toHaveLength(400)
  expect(workers).toHaveLength(2)
})

test('an SQLite without the full-text index says why the history is off, and leaves its file alone', async () => {
  await using scratch = await scratchDirectory()
  const file = { path: `${scratch.path}/history.db`, retention: 1e13, maxSize: 1e9 }
  writeFileSync(file.path, 'entries')
  const { exec } = Database.prototype
  using _lacking = vi.spyOn(Database.prototype, 'exec').mockImplementation(function (this: Database, sql) {
    return exec.call(this, sql.replaceAll('USING fts5', 'USING missing'))
  })
  await expect(historyJobs(new ManualClock(0)).historyStatus(file)).rejects.toThrow(
    /^the history is off, because it needs SQLite 3.44 .*no such module/,
  )
  expect(readFileSync(file.path, 'utf8')).toBe('entries')
})
