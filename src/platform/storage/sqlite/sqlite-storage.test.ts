import { execFile } from 'node:child_process'
import {
  chmodSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs'
import { open } from 'node:fs/promises'
import { basename } from 'node:path'
import { promisify } from 'node:util'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { bulk } from '../../../../test/support/bulk.ts'
import { becomeOrdinaryUser } from '../../../../test/support/processes/ordinary-user.ts'
import { type Note, NoteDirectory, note, noteOptions } from '../../../../test/support/storage/note-directory.ts'
import { startStorageProcess } from '../../../../test/support/storage/storage-process.ts'
import { Database } from '../database.ts'
import { SqliteFile } from './sqlite-file.ts'

let directory: NoteDirectory

/** Returns the keys in `expected` that are missing in `keys`. */
function missing(expected: ReadonlySet<string>, keys: ReadonlySet<string>): readonly string[] {
  return [...expected].filter((key) => !keys.has(key))
}

beforeEach(() => {
  directory = new NoteDirectory()
})
afterEach(() => directory[Symbol.dispose]())

describe('SQLite storage', () => {
  it('has after a restart what it had before', async () => {
    await directory.put(note('a'), note('b'))
    expect(await directory.all()).toEqual([note('a'), note('b')])
    expect(directory.events).toEqual([])
  })

  it('leaves the files of an Alertmanager alone', async () => {
    writeFileSync(directory.file('silences'), 'a snapshot')
    writeFileSync(directory.file('nflog'), 'another')
    await directory.put(note('a'))
    expect(readFileSync(directory.file('silences'), 'utf8')).toBe('a snapshot')
    expect(readFileSync(directory.file('nflog'), 'utf8')).toBe('another')
  })

  it.each([
    ['a table', 'short'],
    ['a long row', 'long'.repeat(5000)],
  ])('refuses a copy in which the last page of %s is zeros', async (_, text) => {
    await using storage = await directory.open()
    await directory.notes(storage).put([note('a', text)])
    expect((await storage.copy?.('power loss'))?.[18]).toBe(2)
    const { serialize } = Database.prototype
    using _failing = vi.spyOn(Database.prototype, 'serialize').mockImplementation(function (this: Database) {
      const copy = serialize.call(this)
      return copy.fill(0, copy.length - 4096)
    })
    await expect(storage.copy?.('power loss')).rejects.toThrow('cannot be read')
  })

  it('reports a failed fsync of the log', async () => {
    await using storage = await directory.open()
    await directory.notes(storage, { survives: 'process crash' }).put([note('a')])
    await using handle = await open(directory.file('alerts.db-wal'))
    const failure = Object.assign(new Error('EIO: i/o error, fdatasync'), { code: 'EIO' })
    using _failing = vi.spyOn(Object.getPrototypeOf(handle), 'datasync').mockRejectedValue(failure)
    await directory.clock.advance(1000)
    await expect.poll(() => directory.events).toMatchObject([{ type: 'storage failed' }])
  })

  it('refuses an invalid table name', async () => {
    await using storage = await directory.open()
    expect(() => storage.table('no; DROP', noteOptions)).toThrow(TypeError)
  })
})

describe('fsync', () => {
  // The values of SQLite's `synchronous` setting: with 1, only checkpoints wait for the disk. With 2, each commit does.
  // For silences.db, the storage itself waits after each commit.
  it.each([
    { sync: 'interval' as const, expected: { 'silences.db': 1, 'alerts.db': 1 } },
    { sync: 'always' as const, expected: { 'silences.db': 1, 'alerts.db': 2 } },
  ])('with --storage.sync=$sync', { tags: ['linux'] }, async ({ sync, expected }) => {
    const pragma = vi.spyOn(Database.prototype, 'pragma')
    const synced = vi.spyOn(SqliteFile.prototype, 'sync')
    await using storage = await directory.open({ sync })
    await storage.table<Note>('lasting', noteOptions).put([note('a')])
    await storage.table<Note>('changing', { ...noteOptions, survives: 'process crash' }).put([note('a')])
    const connections = new Set(pragma.mock.contexts as Database[])
    pragma.mockRestore()
    expect(synced).toHaveBeenCalledOnce()
    synced.mockRestore()
    const inForce = [...connections]
      .filter(({ isOpen }) => isOpen)
      .map((each) => [basename(each.path), each.pragma('synchronous')])
    expect(Object.fromEntries(inForce)).toEqual(expected)
    expect(readdirSync(directory.path).sort()).toEqual([
      'alerts.db',
      'alerts.db-wal',
      'boot-id',
      'silences.db',
      'silences.db-wal',
    ])
  })
})

describe('a directory that is in use', () => {
  it('is refused within one process', bulk, async () => {
    await using _storage = await directory.open()
    await expect(directory.open()).rejects.toMatchObject({
      code: 'in use',
      message: expect.stringContaining(directory.path),
    })
  })

  it('is refused while another process has it, and free as soon as that one is killed', bulk, async () => {
    const child = await startStorageProcess(directory.path)
    await expect(directory.open()).rejects.toMatchObject({ code: 'in use' })
    await child.kill()
    expect((await directory.all()).length).toBeGreaterThan(0)
  })
})

describe('a directory that cannot be opened', () => {
  it.each([
    { what: 'a file', path: () => directory.file('file'), reason: /EEXIST/ },
    { what: 'below a file', path: () => directory.file('file/data'), reason: /ENOTDIR/ },
    // Node's own recursive mkdir never returns there. macOS has no /proc, and does not allow creating it.
    { what: 'in /proc', path: () => '/proc/1/data', reason: /ENOENT|EROFS|EACCES|EPERM/ },
  ])('$what fails at once, and says what to do', async ({ path, reason }) => {
    writeFileSync(directory.file('file'), 'a file where a directory should be')
    const opened = directory.open({ directory: path() })
    await expect(opened).rejects.toMatchObject({ name: 'StorageError', code: 'unwritable' })
    await expect(opened).rejects.toThrow(reason)
    await expect(opened).rejects.toThrow(/cannot open the storage directory .* --storage\.path/)
  })
})

describe('kill -9', () => {
  it.each([1, 2, 3])('loses no acknowledged row (%i)', async () => {
    const child = await startStorageProcess(directory.path)
    await child.until(() => child.written.size >= 50)
    await child.kill()
    const keys = new Set((await directory.all()).map(({ key }) => key))
    expect(missing(child.written, keys)).toEqual([])
  })
})

describe('a disk on which writes fail', () => {
  it('does not prevent the start; errors say what is wrong, and writes succeed once it is put right', async () => {
    // SQLite can neither open nor create a log behind this link.
    const wal = directory.file('silences.db-wal')
    symlinkSync('/nowhere/wal', wal)
    await using storage = await directory.open()
    const table = directory.notes(storage)
    expect(table.all()).toEqual([])
    expect(storage.problem).toContain(directory.path)
    await expect(table.put([note('a')])).rejects.toMatchObject({
      name: 'StorageError',
      code: 'unwritable',
      message: expect.stringMatching(
        /cannot write .*silences\.db: .*make .* a directory that this process may write to/,
      ),
    })
    unlinkSync(wal)
    await table.put([note('b')])
    expect(table.all()).toEqual([note('b')])
    expect(storage.problem).toBeUndefined()
  })

  it('exchanges rows with the owner of the table once it is usable again', async () => {
    const child = await startStorageProcess(directory.path)
    await child.until(() => child.written.size >= 10)
    await child.kill()
    // Without a write-ahead log the file can be read, but not written.
    const walFile = directory.file('silences.db-wal')
    const wal = readFileSync(walFile)
    unlinkSync(walFile)
    symlinkSync('/nowhere/wal', walFile)
    await using storage = await directory.open()
    expect(storage.problem).toBeDefined()
    await expect(directory.notes(storage).put([note('a')])).rejects.toMatchObject({ code: 'unwritable' })

    unlinkSync(walFile)
    writeFileSync(walFile, wal)
    const found: Note[] = []
    const table = directory.notes(storage, {
      reconcile: (rows) => {
        found.push(...rows)
        return []
      },
    })
    await table.put([note('a')])
    expect(missing(child.written, new Set(found.map(({ key }) => key)))).toEqual([])
    expect(storage.problem).toBeUndefined()
  })

  it('merges with a file that takes the place of the open one', async () => {
    await directory.put(note('old'))
    renameSync(directory.file('silences.db'), directory.file('earlier.db'))
    await using storage = await directory.open()
    const owned = new Map([['a', note('a')]])
    const table = directory.notes(storage, {
      reconcile: (found) => {
        const unknown = [...owned.values()].filter(({ key }) => !found.some((row) => row.key === key))
        for (const row of found) owned.set(row.key, row)
        return unknown
      },
    })
    await table.put([note('a')])
    rmSync(directory.file('silences.db-wal'))
    renameSync(directory.file('earlier.db'), directory.file('silences.db'))
    await table.put([note('b')])
    expect([...owned.keys()]).toEqual(['a', 'old'])
    expect(table.all()).toEqual([note('old'), note('a'), note('b')])
  })

  it('creates a new file when the open one is replaced by garbage', async () => {
    await using storage = await directory.open()
    const table = directory.notes(storage, { reconcile: () => [note('a')] })
    await table.put([note('a')])
    renameSync(directory.file('silences.db'), directory.file('gone'))
    writeFileSync(directory.file('silences.db'), 'garbage')
    await table.put([note('b')])
    expect(table.all()).toEqual([note('a'), note('b')])
    expect(directory.events).toMatchObject([{ type: 'storage quarantined' }])
  })

  it('creates the directory again when it was removed', async () => {
    await using storage = await directory.open()
    const table = directory.notes(storage, { reconcile: () => [note('a')] })
    await table.put([note('a')])
    rmSync(directory.path, { recursive: true })
    await table.put([note('b')])
    expect(table.all()).toEqual([note('a'), note('b')])
  })

  it('rejects writes while it is full, keeps what it has, and works again when there is space', {
    tags: ['prlimit'],
  }, async () => {
    const child = await startStorageProcess(directory.path, { fileSizeLimit: 64 * 1024 })
    await child.until(() => child.failed.size > 0)
    const before = child.written.size
    await promisify(execFile)('prlimit', ['--pid', `${child.pid}`, '--fsize=unlimited:unlimited'])
    await child.until(() => child.written.size > before)
    await child.kill()
    const keys = new Set((await directory.all()).map(({ key }) => key))
    expect(missing(child.written, keys)).toEqual([])
    expect(missing(child.failed, keys)).toEqual([...child.failed])
  })

  it('can be read while permission to write is missing', async () => {
    const child = await startStorageProcess(directory.path)
    await child.until(() => child.written.size >= 10)
    await child.kill()
    using _user = becomeOrdinaryUser(directory.path)
    const permit = (modes: { readonly files: number; readonly directory: number }): void => {
      for (const name of readdirSync(directory.path)) chmodSync(directory.file(name), modes.files)
      chmodSync(directory.path, modes.directory)
    }
    permit({ files: 0o400, directory: 0o500 })
    await using storage = await directory.open()
    expect(storage.problem).toContain(directory.path)
    const table = directory.notes(storage)
    const keys = table.all().map(({ key }) => key)
    expect(missing(child.written, new Set(keys))).toEqual([])
    await expect(table.put([note('a')])).rejects.toMatchObject({ code: 'unwritable' })
    permit({ files: 0o600, directory: 0o700 })
    await table.put([note('a')])
    expect(table.all().map(({ key }) => key)).toEqual([...keys, 'a'])
  })
})
