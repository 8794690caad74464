// The schema of the database files, the check that a file belongs to Tocsin, and the migration of files from older
// versions.

import type { Database } from '../database.ts'
import { newerFormatError, StorageError } from '../storage-error.ts'
import type { DataFile } from './data-files.ts'
import { checksumOf, type StoredRow } from './stored-row.ts'

const quarantineTable = `CREATE TABLE quarantine (
      from_table TEXT NOT NULL,
      key TEXT NOT NULL,
      value TEXT NOT NULL,
      reason TEXT NOT NULL,
      at REAL NOT NULL
    ) STRICT`

/** Returns the SQL that creates a table. Its times are milliseconds since 1970. */
function tableSql(name: string, checksumColumn = 'checksum'): string {
  return `CREATE TABLE ${name} (
      key TEXT NOT NULL UNIQUE,
      updated_at REAL NOT NULL,
      expires_at REAL NOT NULL,
      value TEXT NOT NULL,
      ${checksumColumn} TEXT NOT NULL
    ) STRICT`
}

/**
 * The step at index n migrates a file from schema version n to n + 1. Existing steps must not be changed or removed,
 * and no step may lose a row.
 */
const migrations: readonly ((database: Database) => void)[] = [
  (database) => database.exec(quarantineTable.replace('quarantine', 'set_aside')),
  (database) => {
    for (const name of tableNames(database)) if (name !== 'set_aside') addChecksums(database, name)
  },
  (database) => {
    database.exec(`${quarantineTable}; INSERT INTO quarantine SELECT * FROM set_aside; DROP TABLE set_aside`)
    for (const name of tableNames(database)) {
      if (name !== 'quarantine') database.exec(`ALTER TABLE ${name} RENAME COLUMN seal TO checksum`)
    }
  },
  // From version 4 on, records and the files in config-parts/ state their format. A Tocsin that ignores it must not
  // open the directory.
  () => undefined,
]

/** The schema version of this program. */
const currentVersion = migrations.length

/**
 * Returns the application_id of a file. It consists of the `mark` of the data file and the schema version. SQLite's
 * user_version contains the schema version, too. If the two versions differ, a byte of the file is damaged. Later
 * versions of Tocsin must keep this format.
 */
function applicationId({ mark }: DataFile, version: number): number {
  return mark * 256 + version
}

/**
 * Checks that a file is intact and belongs to this program. Reads the whole file, which also locks it for this process.
 * @throws StorageError when the file is damaged, is not the expected data file, or was written by a newer version
 */
export function checkDatabase(database: Database, path: string, file: DataFile): void {
  const found = String(database.pragma('integrity_check(1)'))
  if (found !== 'ok') throw new StorageError('corrupt', `${path} is damaged: ${found}`)
  const version = versionOf(database)
  const id = Number(database.pragma('application_id'))
  // A new file has no application_id, and neither has a file of schema version 1.
  if (id === 0 && (version === 1 || tableNames(database).length === 0)) return
  if (id !== applicationId(file, version)) {
    throw new StorageError(
      'corrupt',
      `${path} is damaged or another file: user_version ${version}, application_id ${id}`,
    )
  }
  if (version > currentVersion)
    throw newerFormatError(`the schema of ${path}`, { format: version, supported: currentVersion })
  if (version === currentVersion) checkTables(database, path)
}

function checkTables(database: Database, path: string): void {
  const select = "SELECT name, sql FROM sqlite_master WHERE type = 'table'"
  for (const { name, sql } of database.prepare<[], { name: string; sql: string }>(select).iterate()) {
    if (sql === (name === 'quarantine' ? quarantineTable : tableSql(name))) continue
    throw new StorageError('corrupt', `${path} is damaged: table ${name} has an unexpected schema`)
  }
}

/** Migrates a file to the current schema version. */
export function migrate(database: Database, file: DataFile): void {
  database.transaction(() => {
    const version = versionOf(database)
    if (version === currentVersion) return
    for (const step of migrations.slice(version)) step(database)
    database.pragma(`user_version = ${currentVersion}`)
    database.pragma(`application_id = ${applicationId(file, currentVersion)}`)
  })
}

/** Creates the table with this name if it does not exist. */
export function createTable(database: Database, name: string): void {
  if (!hasTable(database, name)) database.exec(tableSql(name))
}

export function hasTable(database: Database, name: string): boolean {
  return tableNames(database).includes(name)
}

function tableNames(database: Database): readonly string[] {
  return database.prepare<[], string>("SELECT name FROM sqlite_master WHERE type = 'table'").pluck().all()
}

function versionOf(database: Database): number {
  return Number(database.pragma('user_version'))
}

function addChecksums(database: Database, name: string): void {
  const select = `SELECT key, updated_at AS updatedAt, expires_at AS expiresAt, value FROM ${name} ORDER BY rowid`
  const rows = database.prepare<[], StoredRow>(select).all()
  database.exec(`DROP TABLE ${name}; ${tableSql(name, 'seal')}`)
  const insert = database.prepare(`INSERT INTO ${name} VALUES (?, ?, ?, ?, ?)`)
  for (const row of rows) insert.run(row.key, row.updatedAt, row.expiresAt, row.value, checksumOf(name, row))
}
