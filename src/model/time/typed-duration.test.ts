import { expect, test } from 'vitest'
import { formatDuration } from './duration.ts'
import { readTypedDuration } from './typed-duration.ts'

test.each([
  ['2 days', '2d'],
  ['30 min', '30m'],
  ['1h30', '1h30m'],
  ['1 h 30 m', '1h30m'],
  ['1 Hour and 5 minutes', '1h5m'],
  ['1,5 hours', '1h30m'],
  ['1w2d', '9d'],
  ['2 小时', '2h'],
])('%s is %s', (typed, meant) => {
  expect(formatDuration(readTypedDuration(typed) ?? 0)).toBe(meant)
})

test.each(['', '90', '1 month', '30m 1h', '1d30', '1,000 h', '-1h', '999y'])('%j is refused', (typed) => {
  expect(readTypedDuration(typed)).toBeUndefined()
})
