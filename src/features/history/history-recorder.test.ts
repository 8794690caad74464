import { expect, test } from 'vitest'
import { sampleAlert } from '../../../test/support/delivery.ts'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import type { TocsinEvent } from '../../model/events/event.ts'
import { EventBus } from '../../model/events/event-bus.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { day } from '../../model/time/instant.ts'
import type { HistoryBatch, HistoryStore } from './history-entry.ts'
import { HistoryRecorder } from './history-recorder.ts'
import { decodeBatch } from './queue/batch-format.ts'

/** A recorder whose store can fail. */
function setUp({ lastId = 0 } = {}) {
  const clock = new ManualClock(0)
  const bus = new EventBus()
  const problems: TocsinEvent[] = []
  for (const type of ['storage failed', 'storage recovered', 'history entry dropped'] as const)
    bus.on(type, (event) => problems.push(event))
  const batches: HistoryBatch[] = []
  const disk = { isFull: false, onWrite: () => {} }
  const store: HistoryStore = {
    path: 'history.db',
    status: async () => ({ lastId, size: 0 }),
    write: async (batch) => {
      if (disk.isFull) throw new Error('no space left')
      batches.push(decodeBatch(batch))
      disk.onWrite()
      return { lastId, size: 7 }
    },
    search: async () => ({ entries: [] }),
    scan: async () => Promise.reject(new Error('not used')),
    lookUp: async () => [],
    timeline: async () => Promise.reject(new Error('not used')),
    summarize: async () => Promise.reject(new Error('not used')),
    pastAlerts: async () => Promise.reject(new Error('not used')),
    pastLabels: async () => ({ labels: {} }),
    configAt: async () => undefined,
    payloadOf: async () => undefined,
    [Symbol.asyncDispose]: async () => {},
  }
  const recorder = new HistoryRecorder({
    clock,
    bus,
    store,
    configText: () => '',
    configFiles: () => new Map(),
    hasPayloads: true,
    rotas: { dutyAt: () => undefined },
    laterStepsOf: () => ({}),
  })
  const open = (groupKey: string): void => bus.emit({ type: 'group opened', groupKey, receiver: 'a', groups: 1 })
  const fire = (alertname: string, summary = ''): void => {
    const now = clock.now()
    const startsAt = { at: now, text: 'now' }
    const alert = sampleAlert({
      labels: LabelSet.fromRecord({ alertname }),
      annotations: LabelSet.fromRecord({ summary }),
      startsAt,
      endsAt: { at: now + day, text: 'tomorrow' },
      updatedAt: startsAt,
    })
    bus.emit({ type: 'alert changed', alert, previous: undefined, now })
  }
  const failAttempt = (attempt: number): void =>
    bus.emit({
      type: 'notification attempted',
      integration: { receiver: 'a', name: 'webhook', index: 0 },
      groupKey: 'g',
      alerts: [],
      attempt,
      took: 1,
      error: '503',
      retry: true,
    })
  const writtenGroups = (): unknown[] => batches.flatMap(({ entries }) => entries.map(({ groupKey }) => groupKey))
  return { clock, recorder, open, fire, failAttempt, batches, writtenGroups, problems, disk }
}

test('entries are written within a second, with ids after the last one in the file', async () => {
  const { clock, recorder, open, batches } = setUp({ lastId: 41 })
  open('a')
  await clock.advance(500)
  open('b')
  expect(batches).toEqual([])
  await clock.advance(500)
  expect(batches.map(({ entries }) => entries.map(({ id, at }) => [id, at]))).toEqual([
    [
      [42, 0],
      [43, 500],
    ],
  ])
  expect(recorder.queue.size).toBe(7)
})

test('what happens again extends its entry, before and after the entry is written', async () => {
  const { clock, failAttempt, batches } = setUp()
  failAttempt(1)
  failAttempt(2)
  await clock.advance(1000)
  failAttempt(3)
  await clock.advance(1000)
  // Attempt 4 is missing, so attempt 5 belongs to another notification.
  failAttempt(5)
  await clock.advance(1000)
  expect(batches.map(({ entries, repetitions }) => [entries.map(({ id }) => id), repetitions])).toEqual([
    [[1], [{ id: 1, until: 0, times: 2 }]],
    [[], [{ id: 1, until: 1000, times: 3 }]],
    [[2], []],
  ])
})

test('alerts keep their place among the other entries, although they are encoded later', async () => {
  const { clock, fire, failAttempt, batches } = setUp()
  fire('A')
  failAttempt(1)
  fire('B')
  failAttempt(2)
  await clock.advance(1000)
  expect(batches).toMatchObject([
    {
      entries: [
        { id: 1, alerts: [{ labels: { values: ['A'] } }] },
        { id: 2, kind: 'attempt failed' },
        { id: 3, alerts: [{ labels: { values: ['B'] } }] },
      ],
      repetitions: [{ id: 2, times: 2 }],
    },
  ])
})

test.each([
  { count: 80_000, length: 0 },
  { count: 4_000, length: 10_000 },
])(
  '$count alerts with $length characters are written without delay, so that none is dropped',
  async ({ count, length }) => {
    const { clock, recorder, fire, batches } = setUp()
    for (let i = 0; i < count; i++) {
      fire(`${i}`, `${i}`.padEnd(length))
      if (i % 200 === 0) await clock.advance(1)
    }
    await recorder.queue.flush()
    expect(batches.flatMap(({ entries }) => entries).length).toBe(count)
  },
)

test('alerts are dropped and counted when too many wait', async () => {
  const { recorder, fire, disk } = setUp()
  disk.isFull = true
  for (let i = 0; i < 50_003; i++) fire(`${i}`)
  await recorder.queue.flush()
  expect([recorder.queue.dropped, recorder.queue.added.get('alert firing')]).toEqual([3, 50_003])
})

test('a flush ends although new entries arrive during each write', async () => {
  const { clock, recorder, open, writtenGroups, disk } = setUp()
  disk.onWrite = () => open('later')
  open('a')
  await recorder.queue.flush()
  expect(writtenGroups()).toEqual(['a'])
  await clock.advance(1000)
  expect(writtenGroups()).toEqual(['a', 'later'])
})

test('an entry covers at most a day', async () => {
  const { clock, failAttempt, batches } = setUp()
  failAttempt(1)
  await clock.advance(day)
  failAttempt(2)
  await clock.advance(1000)
  expect(batches.flatMap(({ entries }) => entries.map(({ id }) => id))).toEqual([1, 2])
})

test('a failed write is retried, and loses nothing', async () => {
  const { clock, open, failAttempt, batches, writtenGroups, problems, disk } = setUp()
  failAttempt(1)
  await clock.advance(1000)
  disk.isFull = true
  open('a')
  failAttempt(2)
  await clock.advance(5000)
  open('b')
  disk.isFull = false
  await clock.advance(10_000)
  expect(writtenGroups()).toEqual(['g', 'a', 'b'])
  expect(batches.at(-1)?.repetitions).toMatchObject([{ id: 1, times: 2 }])
  expect(problems).toEqual([
    { type: 'storage failed', file: 'history.db', tables: ['history'], error: 'no space left' },
    { type: 'storage recovered', file: 'history.db' },
  ])
})

test('entries are dropped and counted when too many wait', async () => {
  const { recorder, open, batches, writtenGroups, problems, disk } = setUp()
  disk.isFull = true
  for (let i = 0; i < 50_003; i++) open(`${i}`)
  expect(recorder.queue.dropped).toBe(3)
  expect(problems.filter(({ type }) => type === 'history entry dropped')).toHaveLength(3)
  expect(recorder.queue.added.get('group opened')).toBe(50_003)
  disk.isFull = false
  await recorder[Symbol.asyncDispose]()
  expect(writtenGroups()).toHaveLength(50_001)
  expect(batches.at(-1)?.entries.at(-1)).toMatchObject({
    kind: 'history incomplete',
    details: { startsAt: '1970-01-01T00:00:00Z' },
  })
})
