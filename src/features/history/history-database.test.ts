import { copyFileSync, existsSync, statSync } from 'node:fs'
import { expect, test, vi } from 'vitest'
import { bulk } from '../../../test/support/bulk.ts'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { scratchDirectory } from '../../../test/support/scratch-directory.ts'
import { Database } from '../../platform/storage/database.ts'
import { HistoryDatabase, type HistoryDatabaseOptions } from './history-database.ts'
import type { HistoryEntry, HistoryQuery } from './history-entry.ts'

const mebibyte = 1024 * 1024

function alert(labels: Record<string, string>): NonNullable<HistoryEntry['alerts']>[number] {
  return {
    fingerprint: Object.values(labels).join('/'),
    labels: { names: Object.keys(labels), values: Object.values(labels) },
  }
}

const disk = alert({ alertname: 'DiskFull', instance: 'db-1:9100' })
const cpu = alert({ alertname: 'CpuHigh', instance: 'web-1:9100' })
const at = (id: number) => id * 1000

const story: readonly Omit<HistoryEntry, 'id' | 'at'>[] = [
  { kind: 'alert firing', alerts: [disk], details: { annotations: { summary: 'less than 5 % free' } } },
  { kind: 'alert firing', alerts: [cpu] },
  { kind: 'group opened', groupKey: '{}:{}', receiver: 'team' },
  {
    kind: 'notification sent',
    groupKey: '{}:{}',
    receiver: 'team',
    integration: 'webhook[0]',
    alerts: [{ fingerprint: disk.fingerprint }, { fingerprint: cpu.fingerprint }],
    details: { reason: 'first notification' },
  },
  { kind: 'attempt failed', receiver: 'other', integration: 'email[0]', details: { error: 'connection refused' } },
  { kind: 'silence created', details: { createdBy: 'Ada', comment: 'maintenance of the database 更换数据库磁盘' } },
]

function open(options: Partial<HistoryDatabaseOptions> = {}): HistoryDatabase {
  const defaults = { path: ':memory:', retention: 1e9, maxSize: 100 * mebibyte, clock: new ManualClock(0) }
  return new HistoryDatabase({ ...defaults, ...options })
}

function withStory(options: Partial<HistoryDatabaseOptions> = {}): HistoryDatabase {
  const database = open(options)
  const entries = story.map((entry, i) => ({ ...entry, id: i + 1, at: at(i + 1) }))
  database.write({ entries, repetitions: [] })
  return database
}

test.each<[string, Partial<HistoryQuery>, number[]]>([
  ['all', {}, [6, 5, 4, 3, 2, 1]],
  ['an alert, with its notifications', { fingerprint: disk.fingerprint }, [4, 1]],
  ['an equality matcher', { matchers: [{ type: '=', name: 'alertname', value: 'DiskFull' }] }, [4, 1]],
  ['a value is compared as a whole', { matchers: [{ type: '=', name: 'instance', value: 'db' }] }, []],
  ['a regular expression', { matchers: [{ type: '=~', name: 'instance', value: 'web-.*' }] }, [4, 2]],
  ['a matcher for an absent label', { matchers: [{ type: '=', name: 'team', value: '' }] }, [4, 2, 1]],
  [
    'all matchers for one alert',
    {
      matchers: [
        { type: '=', name: 'alertname', value: 'DiskFull' },
        { type: '!~', name: 'instance', value: 'db.*' },
      ],
    },
    [],
  ],
  ['text in labels', { text: 'diskf' }, [4, 1]],
  ['the end of a word in labels', { text: 'kfull' }, [4, 1]],
  ['a wildcard', { text: 'disk*full' }, [4, 1]],
  ['too short a part of a word', { text: 'ul' }, []],
  ['text in annotations', { text: 'free less' }, [4, 1]],
  ['a word in labels, and one in the entry', { text: 'DiskFull team' }, [4]],
  ['the same, with a matcher', { text: 'team DiskFull', matchers: [{ type: '!=', name: 'job', value: 'a' }] }, [4]],
  ['words of two alerts', { text: 'DiskFull web' }, []],
  ['a word in labels, and the event', { text: 'Fired DiskFull' }, [1]],
  ['four words in one text', { text: 'free less fre les' }, [4, 1]],
  ['four words in two places', { text: 'DiskFull team disk tea' }, [4]],
  ['only the event', { text: 'failed' }, [5]],
  ['text in errors', { text: 'REFUSED' }, [5]],
  ['text in comments', { text: 'database' }, [6]],
  ['text with syntax of SQLite', { text: '"disk" OR * NEAR(' }, []],
  ['a word within a Chinese sentence', { text: '磁盘' }, [6]],
  ['Chinese characters in another order', { text: '盘磁' }, []],
  ['NUL in a text', { text: 'connection\0refused' }, [5]],
  ['NUL in a matcher', { matchers: [{ type: '=', name: 'instance', value: 'db\0' }] }, []],
  ['text without words', { text: ' - ' }, [6, 5, 4, 3, 2, 1]],
  ['text and a matcher', { text: 'free', matchers: [{ type: '!=', name: 'alertname', value: '' }] }, [4, 1]],
  ['kinds', { kinds: ['group opened', 'attempt failed'] }, [5, 3]],
  ['a group', { groupKey: '{}:{}' }, [4, 3]],
  ['a receiver', { receiver: 'team' }, [4, 3]],
  ['an integration', { integration: 'email[0]' }, [5]],
  ['a time range', { from: at(2), to: at(3) }, [3, 2]],
])('%s', (_name, query, expected) => {
  using database = withStory()
  expect(database.search({ limit: 10, ...query }).entries.map(({ id }) => id)).toEqual(expected)
})

test('an entry has the labels of its alerts', () => {
  using database = withStory()
  expect(database.search({ kinds: ['notification sent'], limit: 1 }).entries).toEqual([
    {
      id: 4,
      at: at(4),
      until: at(4),
      times: 1,
      kind: 'notification sent',
      groupKey: '{}:{}',
      receiver: 'team',
      integration: 'webhook[0]',
      details: { reason: 'first notification' },
      hasPayload: false,
      alertCount: 2,
      alerts: [
        { fingerprint: disk.fingerprint, labels: { alertname: 'DiskFull', instance: 'db-1:9100' } },
        { fingerprint: cpu.fingerprint, labels: { alertname: 'CpuHigh', instance: 'web-1:9100' } },
      ],
    },
  ])
})

test.each<[string, Partial<HistoryQuery>]>([
  ['of all entries', {}],
  ['of an alert', { fingerprint: disk.fingerprint }],
])('pages %s contain every entry once', (_name, query) => {
  using database = open()
  const entries = Array.from({ length: 25 }, (_, i) => ({
    id: i + 1,
    // Several entries have the same time.
    at: Math.floor(i / 4),
    kind: 'alert firing' as const,
    alerts: [disk],
  }))
  database.write({ entries, repetitions: [] })
  const found: number[] = []
  let next: HistoryQuery['before']
  do {
    const page = database.search({ ...query, limit: 10, ...(next && { before: next }) })
    found.push(...page.entries.map(({ id }) => id))
    next = page.next
  } while (next !== undefined)
  expect(found).toEqual(Array.from({ length: 25 }, (_, i) => 25 - i))
})

test('a search whose regular expressions take too long is refused, unless the machine is only slow', () => {
  // Each call of `now` advances this clock by a second.
  let now = 0
  using database = withStory({ clock: { now: () => (now += 1000) } })
  const matchers = [{ type: '=~', name: 'instance', value: '.*' }] as const
  expect(database.search({ matchers, limit: 10 })).not.toHaveProperty('refusal')
  using _ = vi.spyOn(process, 'cpuUsage').mockImplementation(() => ({ user: now * 1000, system: 0 }))
  expect(database.search({ matchers, limit: 10 })).toEqual({
    entries: [],
    refusal: expect.stringContaining('take too long to match'),
  })
})

test('a repetition extends its entry', () => {
  using database = withStory()
  database.write({ entries: [], repetitions: [{ id: 4, until: at(60), times: 8 }] })
  expect(database.search({ from: at(50), limit: 10 }).entries).toMatchObject([{ id: 4, until: at(60), times: 8 }])
})

test('entries that ended before the retention are deleted, with everything that only they refer to', () => {
  const clock = new ManualClock(at(10))
  using database = withStory({ clock, retention: at(50) })
  database.write({ entries: [], repetitions: [{ id: 4, until: at(60), times: 8 }] })
  clock.step(at(80))
  database.write({ entries: [], repetitions: [] })
  expect(database.search({ limit: 10 }).entries.map(({ id }) => id)).toEqual([4])
  clock.step(at(200))
  database.write({ entries: [], repetitions: [] })
  expect(database.search({ limit: 10 }).entries).toEqual([])
  expect(database.search({ text: 'disk', limit: 10 }).entries).toEqual([])
})

test('entries leave at the end of the retention even if nothing is written', () => {
  const clock = new ManualClock(at(10))
  using database = withStory({ clock, retention: at(50) })
  clock.step(at(100))
  expect(database.search({ limit: 10 }).entries).toEqual([])
})

test('payloads are stored with their entries, and deleted with them', () => {
  const clock = new ManualClock(0)
  using database = open({ clock, retention: at(50) })
  // Payloads share blocks of 65,536 characters, so these need two.
  const payloads = ['a', 'ü', 'c'].map((text) => JSON.stringify({ text: text.repeat(40_000) }))
  const entries = payloads.map((payload, i) => ({ id: i + 1, at: at(i), kind: 'notification sent', payload }) as const)
  database.write({
    entries: [{ id: 9, at: at(3), kind: 'group opened' }, ...entries],
    repetitions: [],
  })
  expect(database.search({ limit: 9 }).entries.map(({ hasPayload }) => hasPayload)).toEqual([false, true, true, true])
  const stored = (): readonly (string | undefined)[] => [1, 2, 3, 9].map((id) => database.payloadOf(id))
  expect(stored()).toEqual([...payloads, undefined])
  clock.step(at(50.5))
  database.write({ entries: [], repetitions: [] })
  expect(stored()).toEqual([undefined, ...payloads.slice(1), undefined])
  clock.step(at(60))
  database.write({ entries: [], repetitions: [] })
  expect(stored()).toEqual([undefined, undefined, undefined, undefined])
})

test('a configuration is kept as long as it was in force within the retention', () => {
  const clock = new ManualClock(0)
  using database = open({ clock, retention: at(50) })
  const load = (id: number, hash: number, configText?: string): void => {
    clock.step(at(id))
    const details = { file: 'a.yml', hash }
    database.write({
      entries: [{ id, at: at(id), kind: 'config loaded', details, ...(configText && { configText }) }],
      repetitions: [],
    })
  }
  load(1, 11, 'one')
  load(20, 22, 'two')
  load(30, 11)
  expect([1, 25, 99].map((time) => database.configAt(at(time))?.text)).toEqual(['one', 'two', 'one'])
  expect(database.configAt(0)).toBeUndefined()
  load(75, 33, 'three')
  expect([1, 25, 31, 99].map((time) => database.configAt(at(time))?.text)).toEqual([undefined, 'two', 'one', 'three'])
})

test('the oldest entries are deleted when the data exceed the maximum size', bulk, () => {
  using database = open({ maxSize: mebibyte })
  let id = 0
  const write = () => {
    const entries = Array.from({ length: 5000 }, () => {
      id++
      return { id, at: at(id), kind: 'alert firing' as const, alerts: [alert({ alertname: `Alert ${id}` })] }
    })
    return database.write({ entries, repetitions: [] }).size
  }
  const sizes = Array.from({ length: 4 }, write)
  expect(Math.max(...sizes)).toBeLessThan(3 * mebibyte)
  expect(database.search({ limit: 1 }).entries).toMatchObject([{ id }])
})

test('a small history that is full keeps its newest entries', () => {
  using database = open({ maxSize: mebibyte / 2 })
  for (let first = 1; first < 4000; first += 100) {
    const entries = Array.from({ length: 100 }, (_, index) => first + index).map((id) => ({
      id,
      at: at(id),
      kind: 'alert firing' as const,
      alerts: [alert({ alertname: `Alert ${id}` })],
    }))
    expect(database.write({ entries, repetitions: [] }).size).toBeLessThan(0.6 * mebibyte)
    expect(database.search({ limit: 300 }).entries.length).toBeGreaterThanOrEqual(Math.min(first, 300))
  }
})

test('entries are kept when the file is opened again; a file of a newer version is refused and not changed', async () => {
  await using scratch = await scratchDirectory()
  const path = `${scratch.path}/history.db`
  {
    using database = open({ path })
    expect(database.status.lastId).toBe(0)
    database.write({ entries: [{ id: 7, at: 1, kind: 'config loaded' }], repetitions: [] })
  }
  {
    using database = open({ path })
    expect(database.status.lastId).toBe(7)
  }
  const newer = new Database(path)
  newer.pragma('user_version = 99')
  newer.close()
  expect(() => open({ path })).toThrow(/newer version of Tocsin/)
  expect(existsSync(path)).toBe(true)
})

test('the write-ahead log does not grow from start to start if each process is killed after its first write', async () => {
  await using scratch = await scratchDirectory()
  for (let life = 1; life <= 5; life++) {
    using database = open({ path: `${scratch.path}/${life}.db` })
    expect(database.status.lastId).toBe(life - 1)
    expect(statSync(`${scratch.path}/${life}.db-wal`, { throwIfNoEntry: false })?.size ?? 0).toBeLessThan(
      life === 1 ? 1e6 : 1,
    )
    database.write({ entries: [{ id: life, at: life, kind: 'config loaded' }], repetitions: [] })
    // A copy of the open files is what a kill leaves.
    for (const suffix of ['', '-wal']) {
      copyFileSync(`${scratch.path}/${life}.db${suffix}`, `${scratch.path}/${life + 1}.db${suffix}`)
    }
  }
})

test('a word finds escalations and inhibitions', () => {
  using database = withStory()
  const alerts = [{ fingerprint: disk.fingerprint }]
  const groupKey = '{}:{}:{tocsin_escalated_from="team", tocsin_step="lead"}'
  const entries = [
    { id: 7, at: at(7), kind: 'notification sent', groupKey, receiver: 'lead', alerts },
    { id: 8, at: at(8), kind: 'alerts suppressed', receiver: 'team', alerts, details: { reason: 'inhibited', by: [] } },
  ] as const
  database.write({ entries, repetitions: [] })
  const find = (text: string) => database.search({ text, limit: 10 }).entries.map(({ id }) => id)
  expect(['DiskFull escalated', 'DiskFull lead', 'inhibited DiskFull', 'CpuHigh inhibited'].map(find)).toEqual([
    [7],
    [7],
    [8],
    [],
  ])
})
