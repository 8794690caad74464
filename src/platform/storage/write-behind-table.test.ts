import { renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { ManualClock } from '../../../test/support/manual-clock.ts'
import { scratchDirectory } from '../../../test/support/scratch-directory.ts'
import { faultyStorage } from '../../../test/support/storage/faulty-storage.ts'
import { storedValues } from '../../../test/support/storage/stored-values.ts'
import { EventBus } from '../../model/events/event-bus.ts'
import { second } from '../../model/time/instant.ts'
import { rowSegments } from './row-segments.ts'
import { openSqliteStorage } from './sqlite/sqlite-storage.ts'
import { StorageError } from './storage-error.ts'
import { WriteBehindTable } from './write-behind-table.ts'

interface Note {
  readonly key: string
  readonly text: string
}

const plainFormat = rowSegments<Note>({
  keyOf: ({ key }) => key,
  encode: (row) => row,
  decode: (value) => (typeof (value as Note).text === 'string' ? (value as Note) : undefined),
})

function setUp() {
  const clock = new ManualClock()
  const { storage, disk } = faultyStorage()
  const open = (format = plainFormat) =>
    new WriteBehindTable<Note>({ clock, storage, name: 'notes', format, delay: second })
  /** Returns the texts that a new process would read from the disk, by key. */
  const onDisk = () => Object.fromEntries([...open().values()].map(({ key, text }) => [key, text]))
  return { clock, storage, disk, open, onDisk }
}

const note = (key: string, text = key): Note => ({ key, text })

test('memory changes at once, the disk after the delay', async () => {
  const { clock, open, onDisk } = setUp()
  const table = open()
  table.set(note('a'))
  table.set(note('b'))
  table.delete('b')
  expect([...table.values()]).toEqual([note('a')])
  expect([table.get('b'), table.has('b'), table.size]).toEqual([undefined, false, 1])
  await clock.advance(second - 1)
  expect(onDisk()).toEqual({})
  await clock.advance(1)
  expect(onDisk()).toEqual({ a: 'a' })
})

test('changes of one delay are one row on disk, and so are those of everyone who flushes in one iteration', async () => {
  const { clock, storage, open, onDisk } = setUp()
  const table = open()
  for (let i = 0; i < 100; i++) table.set(note(`${i % 10}`, `${i}`))
  await clock.advance(second)
  expect(storedValues(storage, 'notes')).toHaveLength(1)
  const flushed = ['x', 'y', 'z'].map((key) => {
    table.set(note(key))
    return table.flush()
  })
  await Promise.all(flushed)
  expect(storedValues(storage, 'notes')).toHaveLength(2)
  expect(onDisk()).toMatchObject({ 9: '99', x: 'x', z: 'z' })
})

test('a flush resolves when everything set before it is on disk, in segments of at most 1000 rows', async () => {
  const { storage, open, onDisk } = setUp()
  const table = open()
  for (let i = 0; i < 2500; i++) table.set(note(`${i}`))
  expect(table.isWritten('2499')).toBe(false)
  await table.flush()
  expect(table.isWritten('2499')).toBe(true)
  expect(Object.keys(onDisk())).toHaveLength(2500)
  expect(storedValues(storage, 'notes')).toHaveLength(3)
})

test('a failed write rejects the flush, is retried by itself, and writes what is true by then', async () => {
  const { clock, disk, open, onDisk } = setUp()
  const table = open()
  disk.isFull = true
  table.set(note('a', 'first'))
  table.set(note('b'))
  await expect(table.flush()).rejects.toThrow('no space left')
  expect(table.isWritten('a')).toBe(false)
  table.set(note('a', 'second'))
  table.delete('b')
  await clock.advance(5 * second)
  disk.isFull = false
  expect(onDisk()).toEqual({})
  await clock.advance(10 * second)
  expect(onDisk()).toEqual({ a: 'second' })
  table.set(note('c'))
  await table.flush()
  expect(onDisk()).toEqual({ a: 'second', c: 'c' })
})

test('what changes while a write is under way is written afterwards', async () => {
  const { clock, disk, open, onDisk } = setUp()
  const { promise, resolve } = Promise.withResolvers<void>()
  disk.hold = promise
  const table = open()
  table.set(note('a', '1'))
  const flushed = table.flush()
  table.set(note('a', '2'))
  resolve()
  await flushed
  table.set(note('a', '3'))
  await clock.advance(second)
  expect(onDisk()).toEqual({ a: '3' })
})

test('a touched row writes its touched fields only, and only when the whole row is on disk', async () => {
  const { clock, storage, open } = setUp()
  const format = {
    ...plainFormat,
    touchedFields: ({ text }: Note) => ({ text }),
    encode: ({ rows, patches, deleted }: Parameters<typeof plainFormat.encode>[0]) => ({ rows, patches, deleted }),
    decode: (value: unknown) => value as ReturnType<typeof plainFormat.decode>,
  }
  const table = open(format)
  table.set(note('a', '1'))
  table.touch(note('a', '2'))
  await clock.advance(second)
  table.touch(note('a', '3'))
  table.touch(note('a', '4'))
  await clock.advance(second)
  expect(storedValues(storage, 'notes')).toEqual([
    { rows: [note('a', '2')], patches: [], deleted: [] },
    { rows: [], patches: [{ key: 'a', fields: { text: '4' } }], deleted: [] },
  ])
  expect(open(format).get('a')).toEqual(note('a', '4'))
})

test('closing writes what is pending, and does not fail when the disk does', async () => {
  const { disk, open, onDisk } = setUp()
  const table = open()
  table.set(note('a'))
  await table[Symbol.asyncDispose]()
  expect(onDisk()).toEqual({ a: 'a' })
  const other = open()
  other.set(note('b'))
  disk.isFull = true
  await other[Symbol.asyncDispose]()
  expect(onDisk()).toEqual({ a: 'a' })
})

test('the log is compacted, and loses nothing, nor brings back what was deleted', async () => {
  const { clock, storage, open, onDisk } = setUp()
  const expected: Record<string, string> = {}
  for (const life of [1, 2]) {
    const table = open()
    for (let round = 0; round < 60; round++) {
      for (let i = 0; i < 250; i++) {
        const row = note(`${(i * 7 + round) % 300}`, `${life}/${round}`)
        table.set(row)
        expected[row.key] = row.text
      }
      for (const key of [`${round}`, `${round * 2}`]) {
        table.delete(key)
        delete expected[key]
      }
      await clock.advance(second)
    }
    await table[Symbol.asyncDispose]()
  }
  expect(onDisk()).toEqual(expected)
  const segments = storedValues(storage, 'notes') as readonly { readonly rows: readonly unknown[] }[]
  // 30,000 rows were written. Up to 5000 + 2 × 300 may stay, and ten rounds pass between two compactions.
  expect(segments.reduce((sum, { rows }) => sum + rows.length, 0)).toBeLessThan(5600 + 10 * 250)
})

test('the log does not grow from start to start if each process is killed after seconds', async () => {
  const { storage } = faultyStorage()
  for (let life = 0; life < 50; life++) {
    // The timers of a killed process never fire, so each process has a clock of its own.
    const clock = new ManualClock(life * 5 * second)
    const table = new WriteBehindTable<Note>({ clock, storage, name: 'notes', format: plainFormat, delay: second })
    for (let i = 0; i < 1000; i++) table.set(note(`${i % 300}`, `${life}`))
    await clock.advance(3 * second)
  }
  const segments = storedValues(storage, 'notes') as readonly { readonly rows: readonly unknown[] }[]
  // 15,000 rows were written.
  expect(segments.reduce((sum, { rows }) => sum + rows.length, 0)).toBeLessThan(5600 + 2 * 300)
})

test('when another file is back in the place of ours, memory is right, but for rows that are newer there', async () => {
  await using scratch = await scratchDirectory()
  const clock = new ManualClock()
  const directory = join(scratch.path, 'data')
  const away = join(scratch.path, 'away')
  const openStorage = () => openSqliteStorage({ directory, bus: new EventBus(), clock })
  const isNewer = (found: Note, known: Note | undefined) => found.text > (known?.text ?? '5')
  const openTable = (storage: Awaited<ReturnType<typeof openStorage>>) =>
    new WriteBehindTable<Note>({ clock, storage, name: 'notes', format: plainFormat, delay: second, isNewer })
  {
    await using storage = await openStorage()
    await using table = openTable(storage)
    for (const row of [note('newer', '9'), note('older', '1'), note('unwanted', '0'), note('missing', '7')])
      table.set(row)
  }
  renameSync(directory, away)
  {
    await using storage = await openStorage()
    await using table = openTable(storage)
    table.set(note('newer', '8'))
    table.set(note('older', '2'))
    await table.flush()
    rmSync(directory, { recursive: true })
    renameSync(away, directory)
    table.set(note('last', '3'))
    await table.flush()
    expect(table.get('missing')).toEqual(note('missing', '7'))
  }
  await using storage = await openStorage()
  const texts = [...openTable(storage).values()].map(({ key, text }) => `${key} ${text}`)
  expect(texts.toSorted()).toEqual(['last 3', 'missing 7', 'newer 9', 'older 2'])
})

test('a write that failed is repeated at once when the storage is usable again', async () => {
  await using scratch = await scratchDirectory()
  const clock = new ManualClock()
  const directory = join(scratch.path, 'data')
  await using storage = await openSqliteStorage({ directory, bus: new EventBus(), clock })
  const open = (name: string) =>
    new WriteBehindTable<Note>({ clock, storage, name, format: plainFormat, delay: second })
  const notes = open('notes')
  const others = open('others')
  rmSync(directory, { recursive: true })
  writeFileSync(directory, 'a file in its place')
  notes.set(note('a'))
  await expect(notes.flush()).rejects.toThrow(StorageError)
  rmSync(directory)
  others.set(note('b'))
  await others.flush()
  // The clock stands still, so no timer can have caused the write.
  await expect.poll(() => notes.isWritten('a'), { timeout: 30_000 }).toBe(true)
})
