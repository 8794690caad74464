import { expect, test } from 'vitest'
import { readWal } from './wal-file.ts'

// With a page size of 0, each frame would have 24 bytes, and the frames of a long log would take gigabytes.
test('a log with a damaged header has no frames if the page size is unknown', () => {
  const garbage = Buffer.alloc(1024 * 1024, 'garbage')
  expect(readWal(garbage, 0)).toMatchObject({ frames: [], damage: 'the header of its write-ahead log is invalid' })
})
