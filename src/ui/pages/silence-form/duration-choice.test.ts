import { expect, test } from 'vitest'
import { hour, minute, second } from '../../../model/time/instant.ts'
import { type DurationChoice, durationText, endTimeOf, remainingLength } from './duration-choice.ts'

const now = Date.parse('2026-11-20T14:00:00Z')
const later = Date.parse('2026-11-23T10:00:00Z')

test.each<[DurationChoice, number, string | undefined, string]>([
  [{ kind: 'for', duration: 4 * hour }, now, '2026-11-20T18:00:00.000Z', 'for 4 h'],
  [{ kind: 'for', duration: 1.5 * hour }, later, '2026-11-23T11:30:00.000Z', 'for 1 h 30 m'],
  [{ kind: 'typed', text: '90m' }, now, '2026-11-20T15:30:00.000Z', 'for 1 h 30 m'],
  [{ kind: 'typed', text: '1.5h' }, now, '2026-11-20T15:30:00.000Z', 'for 1 h 30 m'],
  [{ kind: 'typed', text: '3 D' }, now, '2026-11-23T14:00:00.000Z', 'for 3 d'],
  [{ kind: 'typed', text: '90' }, now, undefined, 'until …'],
  [{ kind: 'typed', text: '9999999y' }, now, undefined, 'until …'],
  [{ kind: 'morning' }, now, '2026-11-21T09:00:00.000Z', 'until 9:00'],
  [{ kind: 'monday' }, now, '2026-11-23T09:00:00.000Z', 'until Monday 9:00'],
  [{ kind: 'morning' }, later, '2026-11-24T09:00:00.000Z', 'until Tue 24 Nov 09:00 UTC'],
  [{ kind: 'until', text: '2026-11-20T18:30' }, now, '2026-11-20T18:30:00.000Z', 'until 18:30 UTC'],
  [{ kind: 'until', text: '' }, now, undefined, 'until …'],
])('%j', (choice, start, end, text) => {
  const found = endTimeOf(choice, { start, now, zone: 'UTC' })
  expect(found === undefined ? undefined : new Date(found).toISOString()).toBe(end)
  expect(durationText(choice, { start, now, zone: 'UTC' })).toBe(text)
})

test.each<[DurationChoice, string, number | undefined]>([
  [{ kind: 'morning' }, '09:10:20', 23 * hour + 50 * minute],
  [{ kind: 'morning' }, '22:00:00', 11 * hour],
  [{ kind: 'for', duration: 4 * hour }, '08:10:00', 3 * hour],
  [{ kind: 'typed', text: '90s' }, '09:10:20', 90 * second],
  [{ kind: 'typed', text: '90' }, '22:00:00', undefined],
  [{ kind: 'until', text: '2026-11-20T09:00' }, '08:00:00', undefined],
])('at 09:10:20, the remaining length of %j from %s', (choice, start, expected) => {
  const at = (time: string) => Date.parse(`2026-11-20T${time}Z`)
  expect(remainingLength(choice, { start: at(start), now: at('09:10:20'), zone: 'UTC' })).toBe(expected)
})

test.each<[DurationChoice, string, string, string]>([
  [{ kind: 'morning' }, 'Asia/Tokyo', '2026-11-21T00:00:00.000Z', '00:00 UTC'],
  [{ kind: 'morning' }, 'America/Los_Angeles', '2026-11-20T17:00:00.000Z', '17:00 UTC'],
  [{ kind: 'monday' }, 'Asia/Tokyo', '2026-11-23T00:00:00.000Z', '00:00 UTC'],
])('%j in the zone %s', (choice, inputZone, end, text) => {
  const context = { start: now, now, zone: 'UTC', inputZone } as const
  expect(new Date(endTimeOf(choice, context) ?? 0).toISOString()).toBe(end)
  expect(durationText(choice, context)).toContain(text)
})
