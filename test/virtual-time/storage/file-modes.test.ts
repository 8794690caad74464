// Other users of the machine have no rights on the stored data. Everyone else keeps theirs.

import { chmodSync, chownSync, lstatSync, mkdirSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { EventBus } from '../../../src/model/events/event-bus.ts'
import { becomeOrdinaryUser, unprivileged } from '../../support/processes/ordinary-user.ts'
import { NoteDirectory, note } from '../../support/storage/note-directory.ts'

/** Returns the mode of each file in octal digits, by its name. */
function modesIn(directory: string): Readonly<Record<string, string>> {
  const names = ['.', ...readdirSync(directory, { recursive: true, encoding: 'utf8' })]
  return Object.fromEntries(names.map((name) => [name, (lstatSync(join(directory, name)).mode & 0o7777).toString(8)]))
}

function setModes(directory: NoteDirectory, modes: Readonly<Record<string, string>>): void {
  for (const [name, mode] of Object.entries(modes)) {
    if (lstatSync(directory.file(name), { throwIfNoEntry: false }) === undefined)
      writeFileSync(directory.file(name), '')
    chmodSync(directory.file(name), mode)
  }
}

test('existing files lose the rights of others, unless they belong to another program', async () => {
  using directory = new NoteDirectory()
  await directory.put(note('a'))
  for (const name of ['config-parts', 'refresh-tokens', 'rules']) mkdirSync(directory.file(name))
  const own = {
    'silences.db': ['664', '660'],
    'alerts.db': ['600', '600'],
    'history.db': ['444', '440'],
    'history.db-wal': ['666', '660'],
    'history.db-shm': ['644', '640'],
    'history.db-journal': ['604', '600'],
    'history.db-log.12': ['644', '640'],
    'alerts.db.corrupt-2026-01-02T030405006Z-wal': ['644', '640'],
    'config-parts': ['2775', '2770'],
    'config-parts/a.new': ['644', '640'],
    'refresh-tokens': ['755', '750'],
    'refresh-tokens/a': ['644', '640'],
  }
  const column = (index: number) =>
    Object.fromEntries(Object.entries(own).map(([name, row]) => [name, row[index] ?? '']))
  const others = { '.': '755', silences: '644', nflog: '644', 'events.log': '644', 'other.db': '644', rules: '755' }
  setModes(directory, { ...column(0), ...others })
  symlinkSync('events.log', directory.file('history.db-log.13'))
  expect(await directory.all()).toEqual([note('a')])
  expect(modesIn(directory.path)).toMatchObject({ ...column(1), ...others })
})

test('a link to a database is followed, even if its target does not exist yet', async () => {
  using directory = new NoteDirectory()
  setModes(directory, { old: '644' })
  symlinkSync('old', directory.file('silences.db'))
  symlinkSync('new', directory.file('alerts.db'))
  await using _ = await directory.open()
  const closed = expect.stringMatching(/0$/)
  expect(modesIn(directory.path)).toMatchObject({ old: '640', 'old-wal': '640', new: closed, 'new-wal': closed })
})

test('the files that replace a damaged database are closed too', async () => {
  using directory = new NoteDirectory()
  writeFileSync(directory.file('silences.db'), 'shopping list\n'.repeat(100))
  await directory.put(note('a'))
  expect(Object.entries(modesIn(directory.path)).filter(([, mode]) => !mode.endsWith('0'))).toEqual([])
})

test('the files in a read-only directory are closed, and can still be read', async () => {
  using directory = new NoteDirectory()
  await directory.put(note('a'))
  setModes(directory, { 'silences.db': '644', '.': '555' })
  {
    using _user = becomeOrdinaryUser(directory.path)
    expect(await directory.all()).toEqual([note('a')])
  }
  expect(modesIn(directory.path)).toMatchObject({ 'silences.db': '640', '.': '555' })
  chmodSync(directory.path, 0o700)
})

// Only root can give a file to another user.
test.runIf(process.getuid?.() === 0)('a file of another owner is reported, and is still used', async () => {
  using directory = new NoteDirectory()
  await directory.put(note('a'))
  setModes(directory, { 'silences.db': '666' })
  const bus = new EventBus()
  const reported: string[] = []
  bus.on('storage exposed', ({ files }) => reported.push(...files))
  using _user = becomeOrdinaryUser(directory.path)
  process.seteuid?.(0)
  chownSync(directory.file('silences.db'), 0, 0)
  process.seteuid?.(unprivileged)
  await using storage = await directory.open({ bus })
  const notes = directory.notes(storage)
  await notes.put([note('b')])
  expect(notes.all()).toEqual([note('a'), note('b')])
  expect(reported).toEqual([directory.file('silences.db')])
})
