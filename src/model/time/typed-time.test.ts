import { expect, test } from 'vitest'
import { Location } from '../../formats/go/time/location.ts'
import { findZone, laterToday, readTypedTime } from './typed-time.ts'

const setting = { zone: Location.parse('Europe/Zurich'), after: Date.parse('2027-01-14T14:00:00Z') }

test.each([
  ['2027-01-15 09:00', '2027-01-15T08:00Z'],
  ['2027-01-15 9:00:30', '2027-01-15T08:00:30Z'],
  ['2027-01-15 09:00 UTC', '2027-01-15T09:00Z'],
  ['2027-01-15 09:00 +0530', '2027-01-15T03:30Z'],
  ['2027-01-15 09:00 asia/tokyo', '2027-01-15T00:00Z'],
  ['22:00', '2027-01-14T21:00Z'],
  ['2:00', '2027-01-15T01:00Z'],
  ['22:00 UTC', '2027-01-14T22:00Z'],
])('%s is %s', (typed, meant) => {
  expect(readTypedTime(typed, setting)).toBe(Date.parse(meant))
})

test.each([
  ['22:30', '2027-01-14 22:30'],
  ['15:00', undefined],
  ['14:30 UTC', '2027-01-14 14:30 UTC'],
  ['5:00 Pacific/Auckland', '2027-01-15 5:00 Pacific/Auckland'],
  ['2027-01-14 22:30', undefined],
  ['+2h', undefined],
  ['', undefined],
])('at 15:00, "%s" is still to come today as %s', (typed, dated) => {
  expect(laterToday(typed, { zone: setting.zone, now: setting.after })).toBe(dated)
})

test.each([
  ['01/02/2027 09:00', /with the day or with the month/],
  ['2027-01-15', /no time of day/],
  ['2027-03-28 02:30', /is skipped/],
  ['2027-10-31 02:30', /occurs twice/],
])('%s is refused with the cause', (typed, cause) => {
  expect(() => readTypedTime(typed, setting)).toThrow(cause)
})

test.each(['2027-02-30 09:00', '25:00', 'tonight', '09:00 Mars/Base'])('%s is no time', (typed) => {
  expect(readTypedTime(typed, setting)).toBeUndefined()
})

test.each(['Europe/Zurich', 'Asia/Kolkata', 'America/Port-au-Prince', 'UTC'])('%s is found in lower case', (name) => {
  expect(findZone(name.toLowerCase())?.name).toBe(name)
})
