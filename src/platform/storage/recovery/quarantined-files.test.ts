import { existsSync, truncateSync, writeFileSync } from 'node:fs'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { NoteDirectory } from '../../../../test/support/storage/note-directory.ts'
import { deleteOldQuarantinedFiles, filesToDelete, listQuarantinedFiles } from './quarantined-files.ts'

let directory: NoteDirectory

beforeEach(() => {
  directory = new NoteDirectory()
})
afterEach(() => directory[Symbol.dispose]())

/** Creates a sparse file, which takes no space on the disk. */
function create(name: string, bytes: number): void {
  writeFileSync(directory.file(name), '')
  truncateSync(directory.file(name), bytes)
}

it('quarantined files are listed with the size of their companion files, newest first', () => {
  for (const name of ['alerts.db', 'alerts.db-wal', 'a.corrupt-yesterday', 'silences.db.corrupt-2026-01-02'])
    create(name, 1)
  create('alerts.db.corrupt-2026-01-02T030405006Z', 10)
  create('alerts.db.corrupt-2026-01-02T030405006Z-wal', 5)
  create('alerts.db.corrupt-2026-01-02T030405006Z-2', 7)
  create('silences.db.corrupt-2026-01-03T000000000Z', 3)
  const earlier = Date.UTC(2026, 0, 2, 3, 4, 5, 6)
  expect(listQuarantinedFiles(directory.path)).toEqual([
    { path: directory.file('silences.db.corrupt-2026-01-03T000000000Z'), at: Date.UTC(2026, 0, 3), bytes: 3 },
    { path: directory.file('alerts.db.corrupt-2026-01-02T030405006Z-2'), at: earlier, bytes: 7 },
    { path: directory.file('alerts.db.corrupt-2026-01-02T030405006Z'), at: earlier, bytes: 15 },
  ])
  expect(listQuarantinedFiles(directory.file('missing'))).toEqual([])
})

it.each<
  [name: string, files: readonly (readonly [database: 'a' | 's', mebibytes: number])[], deleted: readonly number[]]
>([
  [
    'up to three files of each database are kept',
    [
      ['a', 1],
      ['a', 1],
      ['s', 1],
      ['a', 1],
      ['a', 1],
      ['s', 1],
    ],
    [4],
  ],
  [
    'the files have up to 512 MiB together',
    [
      ['a', 300],
      ['a', 212],
      ['a', 1],
    ],
    [2],
  ],
  [
    'a smaller file may be kept although a newer one is deleted',
    [
      ['a', 300],
      ['a', 300],
      ['a', 1],
    ],
    [1],
  ],
  [
    'the newest file of each database is kept, however large it is',
    [
      ['a', 600],
      ['s', 600],
      ['a', 1],
    ],
    [2],
  ],
])('%s', (_name, files, deleted) => {
  const newestFirst = files.map(([database, mebibytes], index) => ({
    path: `${database}.db.corrupt-${index}`,
    at: -index,
    bytes: mebibytes * 1024 * 1024,
  }))
  expect(filesToDelete(newestFirst)).toEqual(deleted.map((index) => newestFirst[index]))
})

it('a start deletes the oldest quarantined files with their companion files', async () => {
  const name = (day: number): string => `alerts.db.corrupt-2026-01-0${day}T000000000Z`
  for (const day of [1, 2, 3, 4]) for (const suffix of ['', '-wal']) create(name(day) + suffix, 5)
  await directory.all()
  expect([1, 2, 3, 4].filter((day) => existsSync(directory.file(name(day))))).toEqual([2, 3, 4])
  expect(existsSync(directory.file(`${name(1)}-wal`))).toBe(false)
  expect(deleteOldQuarantinedFiles(directory.path)).toEqual([])
})
