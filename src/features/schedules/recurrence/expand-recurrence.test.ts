// Rules that meet a change of the clocks. The expected times of RRULEs are those of python-dateutil 2.9. Times that do
// not exist are the exception: they begin when the clocks go forward, and are not counted (RFC 5545, section 3.3.10).

import { expect, test } from 'vitest'
import { Location } from '../../../formats/go/time/location.ts'
import { day, minute } from '../../../model/time/instant.ts'
import { midnightOf, parseShifts } from '../../../model/time/shifts.ts'
import { localTimeOf } from '../../../model/time/zoned-time.ts'
import { expandRecurrence } from './expand-recurrence.ts'
import type { Recurrence } from './recurrence.ts'
import { findMistake, longestSeries } from './recurrence-limits.ts'

function firstFour(rule: Partial<Recurrence> & Pick<Recurrence, 'timeZone'>, now: string): unknown {
  const result = expandRecurrence({ recurrence: { duration: minute, exceptions: [], ...rule }, now: Date.parse(now) })
  return 'problem' in result ? result.problem : result.starts.slice(0, 4).map((at) => new Date(at))
}

/** Reads times without a year, which is that of `now`. */
function timesIn(text: string, now: string): readonly Date[] {
  return text.split(' ').map((time) => new Date(now.slice(0, 5) + time))
}

// biome-ignore format: a table
test.each([
  ['FREQ=HOURLY;INTERVAL=6', 'Europe/Berlin', '2026-01-05T00:00', '2026-07-01T00:00Z', '07-01T06:00+02:00 07-01T12:00+02:00 07-01T18:00+02:00 07-02T00:00+02:00'],
  ['FREQ=HOURLY;INTERVAL=6', 'Europe/Berlin', '2026-07-01T00:00', '2026-10-24T15:00Z', '10-24T18:00+02:00 10-25T00:00+02:00 10-25T06:00+01:00 10-25T12:00+01:00'],
  ['FREQ=HOURLY;INTERVAL=6;BYDAY=SU;BYHOUR=6', 'Europe/Berlin', '2026-01-05T00:00', '2026-03-20T00:00Z', '03-22T06:00+01:00 03-29T06:00+02:00 04-05T06:00+02:00 04-12T06:00+02:00'],
  ['FREQ=HOURLY;INTERVAL=6;UNTIL=20260701T100000Z', 'Europe/Berlin', '2026-01-05T00:00', '2026-07-01T00:00Z', '07-01T06:00+02:00 07-01T12:00+02:00'],
  ['FREQ=HOURLY;COUNT=3', 'Europe/Berlin', '2026-03-29T01:00', '2026-03-28T00:00Z', '03-29T01:00+01:00 03-29T03:00+02:00 03-29T04:00+02:00'],
  ['FREQ=HOURLY', 'Europe/Berlin', '2026-10-25T01:00', '2026-10-24T00:00Z', '10-25T01:00+02:00 10-25T02:00+02:00 10-25T03:00+01:00 10-25T04:00+01:00'],
  ['FREQ=HOURLY;INTERVAL=2', 'Australia/Lord_Howe', '2026-07-01T00:00', '2026-12-01T00:00Z', '12-01T12:00+11:00 12-01T14:00+11:00 12-01T16:00+11:00 12-01T18:00+11:00'],
  ['FREQ=MINUTELY;INTERVAL=90', 'America/New_York', '2026-01-05T00:00', '2026-07-01T00:00Z', '06-30T21:00-04:00 06-30T22:30-04:00 07-01T00:00-04:00 07-01T01:30-04:00'],
  ['FREQ=SECONDLY;INTERVAL=28800', 'Europe/Berlin', '2026-01-05T00:00', '2026-07-01T00:00Z', '07-01T08:00+02:00 07-01T16:00+02:00 07-02T00:00+02:00 07-02T08:00+02:00'],
  ['FREQ=MINUTELY;INTERVAL=90;COUNT=4', 'America/New_York', '1997-09-02T09:00', '1997-09-02T00:00Z', '09-02T09:00-04:00 09-02T10:30-04:00 09-02T12:00-04:00 09-02T13:30-04:00'],
  ['FREQ=WEEKLY;BYDAY=SA', 'America/Santiago', '2027-09-05', '2027-09-01T00:00Z', '09-11T03:00Z 09-18T03:00Z 09-25T03:00Z 10-02T03:00Z'],
  ['FREQ=DAILY', 'America/Havana', '2027-03-14', '2027-03-01T00:00Z', '03-14T01:00-04:00 03-15T00:00-04:00 03-16T00:00-04:00 03-17T00:00-04:00'],
  ['FREQ=HOURLY;INTERVAL=8', 'Asia/Beirut', '2027-03-28', '2027-03-01T00:00Z', '03-28T01:00+03:00 03-28T08:00+03:00 03-28T16:00+03:00 03-29T00:00+03:00'],
  ['FREQ=DAILY;COUNT=2', 'Europe/Berlin', '2026-03-29T02:30', '2026-03-01T00:00Z', '03-29T03:00+02:00 03-30T02:30+02:00 03-31T02:30+02:00'],
])('%s in %s, from %s, at %s', (rrule, timeZone, start, now, expected) => {
  expect(firstFour({ rrule, timeZone, start }, now)).toEqual(timesIn(expected, now))
})

test.each([
  ['0 0/8 * * *', '07-01T08:00+02:00 07-01T16:00+02:00 07-02T00:00+02:00 07-02T08:00+02:00'],
  ['5/20 3 * * *', '07-01T03:05+02:00 07-01T03:25+02:00 07-01T03:45+02:00 07-02T03:05+02:00'],
  ['0 0 2/10 * *', '07-02T00:00+02:00 07-12T00:00+02:00 07-22T00:00+02:00 08-02T00:00+02:00'],
])('cron %s steps from its first value', (cron, expected) => {
  const now = '2026-07-01T00:00Z'
  expect(firstFour({ cron, timeZone: 'Europe/Berlin' }, now)).toEqual(timesIn(expected, now))
})

const sundays = { rrule: 'FREQ=WEEKLY;BYDAY=SU;BYHOUR=2;BYMINUTE=30', until: '2027-04-04' }
const twiceDaily = { cron: '30 2,14 * * *', until: '2027-03-28' }

// biome-ignore format: a table
test.each<[string, Partial<Recurrence>, string, string]>([
  ['an RRULE', sundays, '03-27T12:00Z', '03-28T03:00+02:00 04-04T02:30+02:00'],
  ['an RRULE, while the silence lasts', sundays, '03-28T01:00:59.999Z', '03-28T03:00+02:00 04-04T02:30+02:00'],
  ['an RRULE, after the silence', sundays, '03-28T01:01Z', '04-04T02:30+02:00'],
  ['cron', twiceDaily, '03-27T18:00Z', '03-28T03:00+02:00 03-28T14:30+02:00'],
  ['cron, while the silence lasts', twiceDaily, '03-28T01:00:59.999Z', '03-28T03:00+02:00 03-28T14:30+02:00'],
  ['cron, after the silence', twiceDaily, '03-28T01:01Z', '03-28T14:30+02:00'],
  ['cron with only skipped times', { cron: '15,45 2 28 3 *', until: '2027-12-31' }, '01-01T00:00Z', '03-28T03:00+02:00'],
  ['cron with a start at the end of the gap', { ...twiceDaily, cron: '0 2,3 * * *' }, '03-27T18:00Z', '03-28T03:00+02:00'],
  ['an RRULE with a start at the end of the gap', { rrule: 'FREQ=DAILY;BYHOUR=2,3', until: '2027-03-28' }, '03-27T18:00Z', '03-28T03:00+02:00'],
  ['a rule that starts in the gap', { ...sundays, start: '2027-03-28T02:30' }, '03-01T00:00Z', '03-28T03:00+02:00 04-04T02:30+02:00'],
  ['a rule that ends in the gap', { ...twiceDaily, until: '2027-03-28T02:30' }, '03-27T18:00Z', '03-28T03:00+02:00'],
  ['UNTIL before the gap', { rrule: `${sundays.rrule};UNTIL=20270328T005959Z` }, '03-20T00:00Z', '03-21T02:30+01:00'],
  ['COUNT that ends before the gap', { rrule: `${sundays.rrule};COUNT=1`, start: '2027-03-21' }, '03-20T00:00Z', '03-21T02:30+01:00'],
  ['COUNT with only skipped times', { rrule: 'FREQ=YEARLY;BYMONTH=3;BYDAY=-1SU;BYHOUR=2;COUNT=1' }, '03-20T00:00Z', '03-28T03:00+02:00'],
  ['an exception of the day', { ...sundays, exceptions: ['2027-03-28'] }, '03-27T12:00Z', '04-04T02:30+02:00'],
  ['an exception of the skipped time', { ...sundays, exceptions: ['2027-03-28T02:30'] }, '03-27T12:00Z', '04-04T02:30+02:00'],
  ['an exception of the new time', { ...twiceDaily, exceptions: ['2027-03-28T03:00'] }, '03-27T18:00Z', '03-28T14:30+02:00'],
  ['a gap of half an hour', { cron: '15,45 2 3 10 *', until: '2027-12-31', timeZone: 'Australia/Lord_Howe' }, '10-01T00:00Z', '10-03T02:30+11:00 10-03T02:45+11:00'],
  ['a gap at midnight', { cron: '30 0,12 5 9 *', until: '2027-12-31', timeZone: 'America/Santiago' }, '09-01T00:00Z', '09-05T01:00-03:00 09-05T12:30-03:00'],
])('a skipped time begins when the clocks go forward: %s', (_, rule, now, expected) => {
  const found = firstFour({ timeZone: 'Europe/Berlin', start: '2027-01-01', ...rule }, `2027-${now}`)
  expect(found).toEqual(timesIn(expected, '2027-'))
})

test.each([
  ['5/15 * * * *', 5 * minute],
  ['30 * * * *', 30 * minute],
])('a moved start makes %s exceed neither the limits nor a policy', (cron, duration) => {
  const recurrence = { cron, duration, timeZone: 'Europe/Berlin', exceptions: [] }
  const expansion = expandRecurrence({ recurrence, now: Date.parse('2027-03-26') })
  if ('problem' in expansion) return expect.fail(expansion.problem)
  expect(expansion.starts).toContain(Date.parse('2027-03-28T03:00+02:00'))
  expect(findMistake(expansion, duration)).toBeUndefined()
  expect(longestSeries(expansion, duration)).toBe(duration)
})

test('cron refuses a step without a first value', () => {
  expect(firstFour({ cron: '0 /8 * * *', timeZone: 'UTC' }, '2026-07-01T00:00Z')).toContain('/8')
})

const filters = [
  '',
  'INTERVAL=5',
  'INTERVAL=2;BYDAY=SU,TU',
  'INTERVAL=2;BYDAY=SU,TU;WKST=SU',
  'BYMONTH=2,3',
  'BYMONTHDAY=13,-1',
  'BYMONTHDAY=13;BYDAY=FR',
  'BYHOUR=21,6;BYMINUTE=45,0',
  'COUNT=3',
  'UNTIL=20270131T003000Z',
]

test.each([
  ...['HOURLY', 'DAILY', 'WEEKLY', 'MONTHLY', 'YEARLY'].flatMap((name) =>
    filters.map((each) => `FREQ=${name};${each}`),
  ),
  'FREQ=MONTHLY;BYDAY=+2TU,-1FR',
  'FREQ=YEARLY;BYDAY=20MO,-1SU',
  'rrule:freq=yearly;bymonth=11;byday=4th',
])('%s means the same in a time interval', (rrule) => {
  const rule = { rrule, start: '2026-12-31T09:30', duration: minute }
  const zone = Location.parse('Asia/Tokyo')
  const now = Date.parse('2026-12-01')
  const silences = expandRecurrence({ recurrence: { ...rule, timeZone: zone.name, exceptions: [] }, now })
  const shifts = parseShifts(rule, zone)
  if (!('starts' in silences && 'rule' in shifts)) return expect.fail(JSON.stringify([silences, shifts]))
  const last = localTimeOf(silences.completeUntil, zone)
  const starts: number[] = []
  for (let midnight = midnightOf(now); midnight <= last; midnight += day) starts.push(...shifts.startsOn(midnight))
  expect(starts.filter((at) => at <= last)).toEqual(silences.starts.map((at) => localTimeOf(at, zone)))
})
