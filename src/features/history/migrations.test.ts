import { expect, test } from 'vitest'
import { Database } from '../../platform/storage/database.ts'
import { migrations } from './migrations.ts'

function ordinaryTables(database: Database): readonly string[] {
  const sql = "SELECT name FROM pragma_table_list WHERE type = 'table' AND name NOT LIKE 'sqlite%'"
  return database.prepare<[], string>(sql).pluck().all()
}

/** Puts a row into each table, whose values no other row has. Returns the values. */
function fill(database: Database): readonly string[] {
  let next = 1000
  return ordinaryTables(database).flatMap((table) => {
    const types = database.prepare<[string], string>('SELECT type FROM pragma_table_info(?)').pluck().all(table)
    const values = types.map((type) => (type === 'BLOB' ? Buffer.from(`${next++}`) : `${next++}`))
    database.prepare(`INSERT INTO ${table} VALUES (${values.map(() => '?')})`).run(...values)
    return values.map(String)
  })
}

test.each(migrations.keys().drop(1).toArray())('the migrations from version %i keep every value', (version) => {
  const database = new Database(':memory:')
  for (const statements of migrations.slice(0, version)) database.exec(statements)
  const values = fill(database)
  for (const statements of migrations.slice(version)) database.exec(statements)
  const kept = ordinaryTables(database).flatMap((table) =>
    database
      .prepare(`SELECT * FROM ${table}`)
      .all()
      .flatMap((row) => Object.values(row as object))
      .map((value) => (value instanceof Uint8Array ? Buffer.from(value) : value)),
  )
  database.close()
  expect(values.length).toBeGreaterThan(10)
  expect(kept.map(String)).toEqual(expect.arrayContaining([...values]))
})
