import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { run } from '../../../test/support/processes/child-process.ts'
import { scratchDirectory } from '../../../test/support/scratch-directory.ts'
import { Database } from './database.ts'
import { storageErrorOf } from './storage-error.ts'

const withTable = (path = ':memory:') => new Database(path, { timeout: 0 }).exec('CREATE TABLE t (a, b)')
const count = (database: Database) => database.prepare('SELECT count(*) FROM t').pluck().get()

function errorOf(work: () => unknown) {
  try {
    work()
  } catch (error) {
    return storageErrorOf(error, '/tmp/a.db')
  }
}

test('returns rows as objects, or their first column', () => {
  const database = withTable()
  database.prepare('INSERT INTO t VALUES (?, ?), (?, ?)').run('a\0é', 1.5, null, 0)
  const select = () => database.prepare('SELECT * FROM t')
  expect(select().get()).toEqual({ a: 'a\0é', b: 1.5 })
  expect(select().pluck().all()).toEqual(['a\0é', null])
  expect([...select().pluck().iterate()]).toEqual(['a\0é', null])
})

test('a statement that lacks a value fails', () => {
  const database = withTable()
  expect(() => database.prepare('INSERT INTO t VALUES (?, ?)').run(1)).toThrow('too few values')
  expect(count(database)).toBe(0)
})

test('a statement works after a row with a very large id was inserted', () => {
  const database = withTable().exec('INSERT INTO t (rowid) VALUES (1 << 60)')
  expect(database.prepare('DELETE FROM t').run().changes).toBe(1)
})

test('a loop that ends early does not keep its table in use', () => {
  const database = withTable().exec('INSERT INTO t VALUES (1, 1), (2, 2)')
  expect([...database.prepare('SELECT a FROM t').pluck().iterate().take(1)]).toEqual([1])
  expect(() => database.exec('DROP TABLE t')).not.toThrow()
})

test.each([
  ['SELECT * FROM missing', 'unwritable'],
  ['INSERT INTO t VALUES (zeroblob(1e6), 0)', 'full'],
])('a transaction that fails with %s writes nothing, and keeps its error', (sql, code) => {
  const database = withTable()
  database.pragma('max_page_count = 10')
  const work = () => void database.exec(`INSERT INTO t VALUES (1, 1); ${sql}`)
  expect(errorOf(() => database.transaction(work))?.code).toBe(code)
  database.transaction(() => void database.exec('INSERT INTO t VALUES (2, 2)'))
  expect(count(database)).toBe(1)
})

test('errors tell damage from a lock', async () => {
  await using scratch = await scratchDirectory()
  writeFileSync(`${scratch.path}/text`, 'no database'.repeat(100))
  expect(errorOf(() => withTable(`${scratch.path}/text`))?.code).toBe('corrupt')
  const holder = withTable(`${scratch.path}/locked`).exec('BEGIN EXCLUSIVE')
  expect(errorOf(() => withTable(`${scratch.path}/locked`))?.code).toBe('in use')
  holder.close()
  expect(() => holder.close()).not.toThrow()
})

test('waits for a lock by default', () => {
  expect(new Database(':memory:').pragma('busy_timeout')).toBe(5000)
})

test('a path that looks like a URL is a path, and Node.js prints no warning', async () => {
  await using scratch = await scratchDirectory()
  mkdirSync(`${scratch.path}/file:data`)
  const script = `import { Database } from '${import.meta.dirname}/database.ts'; new Database('file:data/a.db').close()`
  expect(await run([process.execPath, '-e', script], { cwd: scratch.path })).toMatchObject({ code: 0, stderr: '' })
  expect(existsSync(`${scratch.path}/file:data/a.db`)).toBe(true)
})
