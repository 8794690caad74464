// Some kinds of damage by name. test/support/corruption/corruption-run.ts tries thousands of others.

import { readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { NoteDirectory, note } from '../../../../test/support/storage/note-directory.ts'
import { EventBus } from '../../../model/events/event-bus.ts'
import { Database } from '../database.ts'
import { dataFiles } from '../sqlite/data-files.ts'
import type { Durability } from '../storage.ts'

const quarantined = 'silences.db.corrupt-2026-01-02T030405006Z'

let directory: NoteDirectory

beforeEach(() => {
  directory = new NoteDirectory()
})
afterEach(() => directory[Symbol.dispose]())

it.each([
  { damage: 'replaced by garbage', apply: () => Buffer.from('this is no database\n'.repeat(1000)), minRecovered: 0 },
  { damage: 'truncated', apply: (file: Buffer) => file.subarray(0, 60_000), minRecovered: 100 },
  { damage: 'zeroed in the middle', apply: (file: Buffer) => file.fill(0, 8192, 30_000), minRecovered: 350 },
  { damage: 'without its first page', apply: (file: Buffer) => file.fill(0, 0, 8192), minRecovered: 500 },
])('a file that is $damage is quarantined, and its sound rows are recovered', async ({ apply, minRecovered }) => {
  const rows = Array.from({ length: 500 }, (_, index) => note(`${index}`, 'x'.repeat(100)))
  await directory.put(...rows)
  const file = directory.file('silences.db')
  const damaged = apply(readFileSync(file))
  writeFileSync(file, damaged)
  writeFileSync(`${file}-wal`, 'companion')

  const recovered = await directory.all()
  expect(recovered.length).toBeGreaterThanOrEqual(minRecovered)
  expect(recovered).toEqual(rows.filter(({ key }) => recovered.some((row) => row.key === key)))
  expect(readFileSync(directory.file(quarantined))).toEqual(damaged)
  expect(directory.events).toMatchObject([
    { type: 'storage quarantined', file, to: directory.file(quarantined), recoveredRows: recovered.length },
  ])
  await directory.put(note('new'))
  expect(await directory.all()).toEqual([...recovered, note('new')])
})

it('the files beside a damaged one are quarantined too, and an earlier quarantined one is not overwritten', async () => {
  const write = (name: string, text: string) => writeFileSync(directory.file(name), text)
  const read = (name: string) => readFileSync(directory.file(name), 'utf8')
  for (const suffix of ['', '-wal', '-shm']) write(`silences.db${suffix}`, `garbage${suffix}`)
  await directory.all()
  write('silences.db', 'garbage again')
  await directory.all()
  expect(read(quarantined)).toBe('garbage')
  expect(read(`${quarantined}-wal`)).toBe('garbage-wal')
  expect(read(`${quarantined}-2`)).toBe('garbage again')
})

describe('a recovery that was interrupted', () => {
  const rows = Array.from({ length: 50 }, (_, index) => note(`${index}`))
  const file = (): string => directory.file('silences.db')

  beforeEach(async () => {
    await directory.put(...rows)
    writeFileSync(file(), readFileSync(file()).fill(0, 0, 16))
  })

  it('before the rows were written is repeated by the next start, and by no later one', async () => {
    // The rows are only written when a table is opened.
    await (await directory.open())[Symbol.asyncDispose]()
    expect(await directory.all()).toEqual(rows)
    expect(directory.events.map(({ error }) => error)).toEqual([
      `${file()} is not an SQLite database`,
      `${file()} is not an SQLite database`,
    ])
    await using storage = await directory.open()
    await directory.notes(storage).remove(['0'])
    await storage[Symbol.asyncDispose]()
    expect(await directory.all()).toEqual(rows.slice(1))
    expect(directory.events.length).toBe(2)
  })

  it('while the files were renamed is completed', async () => {
    writeFileSync(`${file()}-wal`, 'companion')
    writeFileSync(directory.file(`${quarantined}-recovering`), 'damaged')
    renameSync(`${file()}-wal`, directory.file(`${quarantined}-wal`))
    expect(await directory.all()).toEqual(rows)
    expect(directory.events).toMatchObject([{ to: directory.file(quarantined), error: 'damaged', recoveredRows: 50 }])
    expect(
      readdirSync(directory.path)
        .filter((name) => name.includes('corrupt'))
        .sort(),
    ).toEqual([quarantined, `${quarantined}-wal`])
  })

  it('before the new file was created does not count as a lost file', async () => {
    writeFileSync(directory.file(`${quarantined}-recovering`), 'damaged')
    renameSync(file(), directory.file(quarantined))
    const bus = new EventBus()
    const lostFiles: unknown[] = []
    bus.on('storage opening', ({ lostFile }) => lostFiles.push(lostFile))
    await using storage = await directory.open({ bus })
    expect(await directory.notes(storage).all()).toEqual(rows)
    expect(lostFiles).toEqual([undefined])
  })
})

describe('deleted and replaced rows of a damaged file', () => {
  const rows = Array.from({ length: 200 }, (_, index) => note(`${index}`, 'x'.repeat(1000)))
  const remaining = rows.slice(150)

  /** Leaves a database with free pages, on which deleted rows can still be read. */
  async function deleteMost(): Promise<Buffer> {
    await directory.put(...rows)
    await using storage = await directory.open()
    await directory.notes(storage).remove(rows.slice(0, 150).map(({ key }) => key))
    await storage[Symbol.asyncDispose]()
    return readFileSync(directory.file('silences.db'))
  }

  it('stay deleted when the damage is elsewhere', async () => {
    const bytes = await deleteMost()
    // A file format version that SQLite does not support.
    bytes.writeUInt8(9, 18)
    writeFileSync(directory.file('silences.db'), bytes)
    expect(await directory.all()).toEqual(remaining)
    expect(directory.events).toEqual([expect.not.objectContaining({ uncertainRows: expect.anything() })])
  })

  it('stay deleted when the list of free pages is damaged, as far as the tables show it, and the others are listed', async () => {
    const bytes = await deleteMost()
    bytes.writeUInt32BE(bytes.readUInt32BE(36) + 1, 36)
    writeFileSync(directory.file('silences.db'), bytes)
    const found = (await directory.all()).map(({ key }) => key)
    const deleted = found.filter((key) => !remaining.some((row) => row.key === key))
    expect(found).toEqual(expect.arrayContaining(remaining.map(({ key }) => key)))
    expect(deleted.length).toBeGreaterThan(5)
    expect(directory.events).toMatchObject([
      { uncertainRows: expect.stringContaining(`notes: ${deleted.length} (${deleted.slice(0, 5).join(', ')}, …)`) },
    ])
  })

  it('come from the latest commit, also when the wall clock was set back before it', async () => {
    const files = ['silences.db', 'silences.db-wal'].map((name) => directory.file(name))
    const storage = await directory.open()
    const table = directory.notes(storage)
    await table.put([note('a', 'first', 1000)])
    await table.put([note('a', 'second', 500)])
    for (const key of ['b', 'c']) await table.put([note(key)])
    const contents = files.map((file) => readFileSync(file))
    await storage[Symbol.asyncDispose]()
    // The checksum of the first frame is damaged, but not its page.
    contents[1]?.fill(0, 32 + 16, 32 + 24)
    for (const [index, file] of files.entries()) writeFileSync(file, contents[index] as Buffer)
    expect(await directory.all()).toEqual([note('a', 'second', 500), note('b'), note('c')])
    expect(directory.events).toMatchObject([{ type: 'storage quarantined' }])
  })
})

it('the file of a newer version is refused, and left as it is', async () => {
  await directory.put(note('a'))
  const newer = new Database(directory.file('silences.db'))
  newer.pragma('user_version = 99')
  newer.pragma(`application_id = ${0x54637000 + 99}`)
  newer.close()
  await expect(directory.open()).rejects.toMatchObject({
    code: 'newer',
    message: expect.stringContaining('silences.db'),
  })
  expect(directory.events.filter(({ type }) => type === 'storage quarantined')).toEqual([])
})

it('a single damaged row is quarantined alone, and reported once', async () => {
  await directory.put(note('a'), note('b'), note('c'))
  const database = new Database(directory.file('silences.db'))
  database.prepare("UPDATE notes SET value = '{broken' WHERE key = 'b'").run()
  database.close()

  expect(await directory.all()).toEqual([note('a'), note('c')])
  expect(directory.events).toMatchObject([
    { type: 'storage quarantined', to: 'table quarantine', error: expect.stringMatching(/row b of notes/) },
  ])
  const after = new Database(directory.file('silences.db'))
  const rows = after.prepare('SELECT from_table, key, value FROM quarantine').all()
  after.close()
  expect(rows).toEqual([{ from_table: 'notes', key: 'b', value: '{broken' }])
  directory.events.splice(0)
  expect(await directory.all()).toEqual([note('a'), note('c')])
  expect(directory.events).toEqual([])
})

describe('the write-ahead log of a killed process', () => {
  const notes = Array.from({ length: 20 }, (_, index) => note(`${index}`, `${index} `.repeat(2000)))

  /**
   * Leaves the files as if the process had been killed after the last commit, with the write-ahead log that `change`
   * returns.
   */
  async function leaveLog(survives: Durability, change: (wal: Buffer) => Buffer): Promise<void> {
    const { name } = dataFiles[survives]
    const files = [directory.file(name), directory.file(`${name}-wal`)]
    const storage = await directory.open()
    const table = directory.notes(storage, { survives })
    for (const each of notes) await table.put([each])
    const [database, wal] = files.map((file) => readFileSync(file)) as [Buffer, Buffer]
    await storage[Symbol.asyncDispose]()
    writeFileSync(files[0] as string, database)
    writeFileSync(files[1] as string, change(wal))
  }

  const leaveGap = (survives: Durability): Promise<void> =>
    leaveLog(survives, (wal) => wal.fill(0, wal.length / 2, wal.length / 2 + 4096))

  it.each([
    { written: 'the header of a frame', length: 24 },
    { written: 'half a frame', length: 4000 },
  ])('is not damaged if the process had only written $written', async ({ length }) => {
    await leaveLog('power loss', (wal) => Buffer.concat([wal, wal.subarray(32, 32 + length)]))
    expect(await directory.all()).toEqual(notes)
    expect(directory.events).toEqual([])
  })

  it.each(['interval', 'always'] as const)(
    'may have a gap between valid commits of alerts after a restart of the machine, now with sync=%s',
    async (sync) => {
      await leaveGap('process crash')
      writeFileSync(directory.file('boot-id'), 'an earlier one')
      for (let start = 0; start < 2; start++) {
        await using storage = await directory.open({ sync })
        const found = directory.notes(storage, { survives: 'process crash' }).all()
        expect(found.length).toBeGreaterThan(0)
        expect(found).toEqual(notes.slice(0, found.length))
      }
      expect(directory.events).toEqual([])
    },
  )

  it('may have a gap in the last commit of silences after a restart of the machine', async () => {
    // The last commit consists of several frames. The first one is missing.
    const frame = dataFiles['power loss'].pageSize + 24
    await leaveLog('power loss', (wal) => wal.fill(0, wal.length - 2 * frame, wal.length - frame))
    writeFileSync(directory.file('boot-id'), 'an earlier one')
    expect(await directory.all()).toEqual(notes.slice(0, -1))
    expect(directory.events).toEqual([])
  })

  // Only Linux has a boot id. Elsewhere, every start may follow a power loss.
  it('is damaged if it has such a gap, and the machine has not rebooted', { tags: ['linux'] }, async () => {
    await leaveGap('process crash')
    await using _storage = await directory.open()
    expect(directory.events).toMatchObject([{ type: 'storage quarantined' }])
  })

  it('is damaged if it has such a gap after a reboot, although its commits have waited for the disk', async () => {
    await leaveGap('power loss')
    writeFileSync(directory.file('boot-id'), 'an earlier one')
    await using _storage = await directory.open()
    expect(directory.events).toMatchObject([{ type: 'storage quarantined' }])
  })
})
