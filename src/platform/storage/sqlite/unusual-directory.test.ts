// What a person, or another program, may leave in the data directory.

import { execFileSync } from 'node:child_process'
import { chmodSync, lstatSync, readdirSync, renameSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { startProcess } from '../../../../test/support/processes/child-process.ts'
import { becomeOrdinaryUser } from '../../../../test/support/processes/ordinary-user.ts'
import { type Note, NoteDirectory, note } from '../../../../test/support/storage/note-directory.ts'
import { mountSmallDisk } from '../../../../test/support/storage/small-disk.ts'
import { Database } from '../database.ts'

const quarantined = 'silences.db.corrupt-2026-01-02T030405006Z'

let directory: NoteDirectory

beforeEach(async () => {
  directory = new NoteDirectory()
  await directory.put(note('a'))
})
afterEach(() => directory[Symbol.dispose]())

interface Case {
  readonly name: string
  /** Changes the directory, which has a database with one row. */
  prepare(file: string): void
  /** Whether the row is there after the start. */
  readonly hasRow: boolean
  /** The error that is reported. Undefined if there is none. */
  readonly says?: RegExp
  /** Whether the original file is quarantined. */
  readonly isQuarantined?: boolean
}

function database(file: string, sql: string): void {
  const opened = new Database(file)
  opened.exec(sql)
  opened.close()
}

test.each<Case>([
  {
    name: 'a text file',
    prepare: (file) => writeFileSync(file, 'shopping list\n'.repeat(100)),
    hasRow: false,
    says: /silences\.db is not an SQLite database/,
    isQuarantined: true,
  },
  {
    name: 'an empty file',
    prepare: (file) => writeFileSync(file, ''),
    hasRow: false,
  },
  {
    name: 'the SQLite database of another program',
    prepare: (file) => {
      renameSync(file, `${file}.old`)
      database(file, 'CREATE TABLE bookmarks (url TEXT); PRAGMA user_version = 7')
    },
    hasRow: false,
    says: /silences\.db is damaged or another file: user_version 7, application_id 0/,
    isQuarantined: true,
  },
  {
    name: 'a database with another page size, as VACUUM can make it',
    prepare: (file) => database(file, 'PRAGMA journal_mode = DELETE; PRAGMA page_size = 1024; VACUUM'),
    hasRow: true,
  },
  {
    name: 'a link to a database',
    prepare: (file) => {
      renameSync(file, directory.file('elsewhere.db'))
      symlinkSync('elsewhere.db', file)
    },
    hasRow: true,
  },
  {
    name: 'a named pipe',
    prepare: (file) => {
      renameSync(file, `${file}.old`)
      execFileSync('mkfifo', [file])
    },
    hasRow: false,
    says: /silences\.db is not a regular file/,
    isQuarantined: true,
  },
  {
    name: 'a named pipe as the write-ahead log',
    prepare: (file) => execFileSync('mkfifo', [`${file}-wal`]),
    hasRow: true,
    says: /silences\.db-wal is not a regular file/,
    isQuarantined: true,
  },
  {
    name: 'files that are not ours',
    prepare: () => {
      for (const name of ['notes.txt', 'silences.db~', 'lost+found']) writeFileSync(directory.file(name), 'mine')
    },
    hasRow: true,
  },
])('$name', async ({ prepare, hasRow, says, isQuarantined = false }) => {
  const file = directory.file('silences.db')
  prepare(file)
  const before = readdirSync(directory.path)
  const original = lstatSync(file)
  expect(await directory.all()).toEqual(hasRow ? [note('a')] : [])
  expect(directory.events.map(({ error }) => error)).toEqual(says === undefined ? [] : [expect.stringMatching(says)])
  const kept = readdirSync(directory.path)
  expect(kept).toEqual(expect.arrayContaining(before.filter((name) => !name.endsWith('-wal'))))
  expect(kept.includes(quarantined)).toBe(isQuarantined)
  if (isQuarantined) expect(lstatSync(directory.file(quarantined)).ino).toBe(original.ino)
  // The new file, or the old one, can be written.
  await directory.put(note('b'))
  expect(await directory.all()).toEqual([...(hasRow ? [note('a')] : []), note('b')])
})

test.each([
  { what: 'may not list', mode: 0o300 },
  { what: 'may not enter', mode: 0o600 },
])('a directory that this process $what is refused, and left as it is', async ({ mode }) => {
  chmodSync(directory.path, mode)
  {
    using _user = becomeOrdinaryUser(directory.path)
    const opened = directory.open()
    await expect(opened).rejects.toMatchObject({ name: 'StorageError', code: 'unwritable' })
    await expect(opened).rejects.toThrow(/EACCES: permission denied.* this process may read and write/)
  }
  chmodSync(directory.path, 0o700)
  expect(await directory.all()).toEqual([note('a')])
  expect(directory.events).toEqual([])
})

test('a file that this process may not read: writes fail with advice, and its rows are back once the permissions are right', async () => {
  const file = directory.file('silences.db')
  chmodSync(file, 0)
  using _user = becomeOrdinaryUser(directory.path)
  await using storage = await directory.open()
  const found: Note[] = []
  const table = directory.notes(storage, {
    reconcile: (rows) => {
      found.push(...rows)
      return []
    },
  })
  expect(table.all()).toEqual([])
  await expect(table.put([note('b')])).rejects.toThrow(/cannot write .*silences\.db: EACCES/)
  chmodSync(file, 0o600)
  await table.put([note('c')])
  expect(found).toEqual([note('a')])
  expect(table.all()).toEqual([note('a'), note('c')])
  expect(directory.events.filter(({ type }) => type === 'storage quarantined')).toEqual([])
})

test('a file that grows while it is read, because another program appends to it', async () => {
  const file = directory.file('silences.db')
  const script = `for i in $(seq 3000); do printf %4096s x >> ${file}; done`
  await using writer = startProcess(['sh', '-c', script])
  await expect.poll(() => statSync(file).size).toBeGreaterThan(100_000)
  expect(await directory.all()).toEqual([note('a')])
  await directory.put(note('b'))
  await writer.exited
  expect(await directory.all()).toEqual([note('a'), note('b')])
  expect(directory.events).toEqual([])
})

test('a disk without free inodes: writes fail with advice, and succeed once there are some', {
  tags: ['root', 'bulk'],
}, async () => {
  const path = directory.file('disk')
  await using _ = await mountSmallDisk(path, { files: 3 })
  const others = ['one', 'two', 'three'].map((name) => `${path}/${name}`)
  for (const other of others) writeFileSync(other, '')
  await using storage = await directory.open({ directory: path })
  const table = directory.notes(storage)
  expect(table.all()).toEqual([])
  await expect(table.put([note('b')])).rejects.toThrow(/no space left on the disk \(it has no free inodes/)
  for (const other of others) rmSync(other)
  await table.put([note('c')])
  expect(table.all()).toEqual([note('c')])
  await storage[Symbol.asyncDispose]()
})
