// What a table has on disk, as its owner wrote it.

import type { Row, Storage } from '../../../src/platform/storage/storage.ts'

interface RawRow extends Row {
  readonly value: unknown
}

/** The content of each row of a table, in the order of the table. */
export function storedValues(storage: Storage, table: string): readonly unknown[] {
  const decode = (value: unknown, key: string): RawRow => ({ key, updatedAt: 0, expiresAt: 0, value })
  const rows = storage.table<RawRow>(table, { survives: 'process crash', decode }).all()
  return rows.map(({ value }) => value)
}
