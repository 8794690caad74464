import { expect, test } from 'vitest'
import { day, hour, minute, second } from '../../../model/time/instant.ts'
import {
  formatAge,
  formatAgeInWords,
  formatDay,
  formatDuration,
  formatExactTime,
  formatShortTime,
  formatTimeOfDay,
} from './format-time.ts'

test.each([
  [-5 * second, '0 s', '0 s'],
  [0, '0 s', '0 s'],
  [47 * second, '47 s', '47 s'],
  [130 * second, '2 m', '2 m 10 s'],
  [hour, '1 h', '1 h'],
  [90 * minute + 5 * second, '1 h', '1 h 30 m'],
  [27 * hour, '1 d', '1 d 3 h'],
  [400 * day, '1 y', '1 y 35 d'],
])('%d ms', (span, age, text) => {
  expect([formatAge(span), formatDuration(span)]).toEqual([age, text])
})

test.each([
  [0, '0 seconds'],
  [minute, '1 minute'],
  [3 * hour, '3 hours'],
])('%d ms in words', (span, text) => {
  expect(formatAgeInWords(span)).toBe(text)
})

test('times in UTC', () => {
  const at = Date.UTC(2026, 10, 21, 4, 3, 2)
  expect(formatExactTime(at, 'UTC')).toBe('2026-11-21 04:03:02 UTC')
  expect(formatShortTime(at, at + hour, 'UTC')).toBe('04:03 UTC')
  expect(formatShortTime(at, at + day, 'UTC')).toBe('Sat 21 Nov 04:03 UTC')
  expect(formatShortTime(at, at - day, 'UTC')).toBe('Sat 21 Nov 04:03 UTC')
  expect(formatShortTime(at, at + 60 * day, 'UTC')).toBe('Sat 21 Nov 2026 04:03 UTC')
  expect(formatShortTime(Number.NaN, Number.NaN, 'UTC')).toBe('unknown')
  expect(formatExactTime(Number.NaN, 'UTC')).toBe('unknown')
  expect(formatTimeOfDay(at, 'UTC')).toBe('04:03:02')
})

test.each([
  ['2026-12-01', 'Today, 2026-12-01 UTC'],
  ['2026-11-30', 'Yesterday, 2026-11-30 UTC'],
  ['2026-11-29', 'Sunday, 2026-11-29 UTC'],
])('the heading of %s', (date, text) => {
  expect(formatDay(date, Date.UTC(2026, 11, 1, 0, 30), 'UTC')).toBe(text)
})
