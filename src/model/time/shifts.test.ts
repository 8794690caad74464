import { expect, test } from 'vitest'
import { Location } from '../../formats/go/time/location.ts'
import { day, hour, minute } from './instant.ts'
import { parseShifts, type ShiftRule } from './shifts.ts'
import { containsTime, nextBoundary, type TimeInterval } from './time-interval.ts'

function intervalOf(rule: ShiftRule, zone: string): TimeInterval {
  const location = Location.parse(zone)
  const recurrence = parseShifts(rule, location)
  if (!('rule' in recurrence)) throw new Error(`${recurrence.key}: ${recurrence.message}`)
  const any = undefined
  return { times: any, weekdays: any, daysOfMonth: any, months: any, years: any, location, recurrence }
}

// Each row has a change of the clocks, and a handover at a local time that it skips or repeats.
test.each([
  ['Europe/Zurich', '2027-03-28T02:30', '2027-03-28T01:00Z'],
  ['Europe/Zurich', '2027-10-31T02:30', '2027-10-31T00:30Z'],
  ['America/Santiago', '2027-09-05T00:00', '2027-09-05T04:00Z'],
  ['America/Santiago', '2027-04-03T23:10', '2027-04-04T02:10Z'],
  ['Australia/Lord_Howe', '2027-10-03T02:10', '2027-10-02T15:30Z'],
  ['Australia/Lord_Howe', '2027-04-04T01:50', '2027-04-03T14:50Z'],
  ['Antarctica/Troll', '2027-10-31T02:20', '2027-10-31T00:20Z'],
])('in %s, the shift changes once for %s, at %s', (zone, local, expected) => {
  const handover = Date.parse(expected)
  const rules = {
    'WEEKLY;INTERVAL=2': 7 * day,
    'DAILY;INTERVAL=2': day,
    DAILY: 12 * hour,
    'HOURLY;INTERVAL=16': 8 * hour,
  }
  for (const [frequency, duration] of Object.entries(rules)) {
    const shift = (earlier: number) => {
      const start = new Date(Date.parse(`${local}Z`) - earlier * duration).toISOString().slice(0, 16)
      return intervalOf({ rrule: `FREQ=${frequency}`, start, duration }, zone)
    }
    const old = shift(4001)
    const next = shift(4000)
    for (let at = handover - 4 * hour; at < handover + 4 * hour; at += 5 * minute) {
      expect([containsTime(old, at), containsTime(next, at - 1)]).toEqual([at < handover, at > handover])
      if (at < handover) expect(Math.max(nextBoundary(old, at), nextBoundary(next, at))).toBeLessThanOrEqual(handover)
    }
  }
})

test.each<[Partial<ShiftRule>, string]>([
  [{ rrule: '' }, 'rrule: rrule needs FREQ'],
  [{ rrule: 'FREQ=WEEKLY;INTERVALL=3' }, 'rrule: rrule has no part INTERVALL'],
  [{ rrule: 'DTSTART:20261207 FREQ=DAILY' }, 'use start and location'],
  [{ rrule: 'FREQ=SECONDLY' }, 'cannot have SECONDLY'],
  [{ rrule: 'FREQ=MONTHLY;BYDAY=MO;BYSETPOS=1' }, 'cannot have BYSETPOS'],
  [{ rrule: 'FREQ=HOURLY;BYMINUTE=1,2,3,4,5' }, 'more than 24 times'],
  [{ rrule: 'FREQ=HOURLY;COUNT=1001' }, 'use UNTIL'],
  [{ rrule: 'FREQ=DAILY;BYMONTH=2;BYMONTHDAY=30;COUNT=1' }, 'use UNTIL'],
  [{ rrule: 'FREQ=DAILY;UNTIL=20270230' }, 'invalid value in UNTIL=20270230'],
  [{ rrule: 'FREQ=DAILY;UNTIL=20260101' }, 'UNTIL before start'],
  [{ start: 'monday' }, 'start: '],
  [{ start: '2026-12-07T09:00:30' }, 'start: '],
  [{ duration: 0 }, 'duration: '],
  [{ duration: 1.5 * minute }, 'duration: '],
  [{ duration: 366 * day }, 'duration: '],
])('refuses %j', (keys, message) => {
  expect(() => intervalOf({ rrule: 'FREQ=DAILY', start: '2026-12-07', duration: hour, ...keys }, 'UTC')).toThrow(
    message,
  )
})
