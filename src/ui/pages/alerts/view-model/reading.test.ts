import { expect, test } from 'vitest'
import { canChangeList } from './reading.ts'

const untouched = {
  isAtTop: true,
  isPinned: false,
  isInField: false,
  idleFor: Number.POSITIVE_INFINITY,
  unattendedFor: 0,
}

test.each([
  [{}, true],
  [{ isAtTop: false }, false],
  [{ isPinned: true }, false],
  [{ idleFor: 4_999 }, false],
  [{ idleFor: 5_000 }, true],
  [{ isInField: true, unattendedFor: 29_999 }, false],
  [{ isInField: true, unattendedFor: 30_000 }, true],
  [{ isAtTop: false, isPinned: true, unattendedFor: 30_000 }, true],
])('%j', (reading, expected) => {
  expect(canChangeList({ ...untouched, ...reading })).toBe(expected)
})
