// Histories for tests, without a worker thread.

import { HistoryDatabase } from '../../../src/features/history/history-database.ts'
import type {
  EncodedBatch,
  HistoryBatch,
  HistoryFile,
  HistoryStore,
} from '../../../src/features/history/history-entry.ts'
import { historyJobs } from '../../../src/features/history/history-jobs.ts'
import { HistoryThread, type HistoryThreadOptions } from '../../../src/features/history/history-thread.ts'
import { decodeBatch, EntryEncoder } from '../../../src/features/history/queue/batch-format.ts'
import { ByteQueue } from '../../../src/features/history/queue/byte-queue.ts'
import type { Clock } from '../../../src/platform/event-loop/clock.ts'

/** Returns a batch as a HistoryStore expects it. Its entries must have consecutive ids. */
export function encodeBatch({ entries, repetitions }: HistoryBatch): EncodedBatch {
  const bytes = new ByteQueue(1e6)
  const encoder = new EntryEncoder(bytes)
  for (const { id: _id, at, kind, payload = '', ...fields } of entries) {
    if (!encoder.add(at, kind, fields, payload)) throw new RangeError('the batch is too large')
  }
  return { firstId: entries[0]?.id ?? 1, entryCount: entries.length, bytes: bytes.peek(bytes.size), repetitions }
}

/** Returns a history that discards its entries. */
export function discardedHistory({ path }: HistoryFile): HistoryStore {
  return {
    path,
    status: async () => ({ lastId: 0, size: 0 }),
    write: async () => ({ lastId: 0, size: 0 }),
    search: async () => ({ entries: [] }),
    scan: async () => ({ columns: JSON.stringify({ at: [], alerts: [], group: [] }), next: undefined }),
    lookUp: async () => [],
    summarize: async ({ from }) => ({
      from,
      firstHour: from,
      notifications: [],
      firing: [],
      integrations: [],
      flapping: [],
    }),
    timeline: async () => ({ from: '', to: '', lines: [] }),
    pastAlerts: async () => ({ count: 0, rules: 0, isPartial: false, receivers: [], alerts: [] }),
    pastLabels: async () => ({ labels: {} }),
    configAt: async () => undefined,
    payloadOf: async () => undefined,
    [Symbol.asyncDispose]: async () => {},
  }
}

/** The real history, in memory and in this thread. It can be used again after it was closed, like a file. */
export function memoryHistory(clock: Clock): HistoryStore {
  const history = localHistory({ path: ':memory:', retention: 1e12, maxSize: 1e12 }, clock)
  return { ...history, [Symbol.asyncDispose]: async () => {} }
}

/** The real history, in this thread. */
function localHistory(file: HistoryFile, clock: Clock): HistoryStore {
  const database = new HistoryDatabase({ ...file, clock })
  return {
    path: file.path,
    status: async () => database.status,
    write: async (batch) => database.write(decodeBatch(batch)),
    search: async (query) => database.search(query),
    scan: async (query) => database.scan(query),
    lookUp: async (query) => database.lookUp(query),
    summarize: async (query) => database.summarize(query),
    timeline: async (query) => database.timeline(query),
    pastAlerts: async (matchers) => database.pastAlerts(matchers),
    pastLabels: async (near) => database.pastLabels(near),
    configAt: async (time) => database.configAt(time),
    payloadOf: async (id) => database.payloadOf(id),
    [Symbol.asyncDispose]: async () => database[Symbol.dispose](),
  }
}

/** The history of a server, with its log. The jobs of its thread run in this one. */
export function loggedHistory(file: HistoryFile, clock: Clock): HistoryStore {
  const jobs = historyJobs(clock)
  const pool: HistoryThreadOptions['pool'] = {
    run: async (name, input, options) => jobs[name](input as never, options?.onCall as never) as never,
    [Symbol.asyncDispose]: async () => jobs.closeHistory(),
  }
  return new HistoryThread({ pool, file, clock, utilization: () => 0 })
}
