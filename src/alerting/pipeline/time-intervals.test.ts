import { expect, test } from 'vitest'
import { Location } from '../../formats/go/time/location.ts'
import { day, hour } from '../../model/time/instant.ts'
import { parseShifts, type Shifts } from '../../model/time/shifts.ts'
import type { TimeInterval } from '../../model/time/time-interval.ts'
import { endOfMuting, mutedByTimes } from './time-intervals.ts'

const always: TimeInterval = {
  times: undefined,
  weekdays: undefined,
  daysOfMonth: undefined,
  months: undefined,
  years: undefined,
  location: undefined,
}

function shifts(rrule: string, duration: number): TimeInterval {
  // The rules below are valid.
  return { ...always, recurrence: parseShifts({ rrule, start: '1950-02-01T09:07', duration }, Location.utc) as Shifts }
}

/** A Saturday. */
const saturday = '2026-11-21T12:00:30Z'

test.each<[string, { readonly mute?: TimeInterval; readonly active?: TimeInterval }, string | undefined]>([
  [
    'a time range',
    { mute: { ...always, times: [{ startMinute: 0, endMinute: 12 * 60 + 7 }] } },
    '2026-11-21T12:07:00Z',
  ],
  [
    'with the present minute',
    { mute: { ...always, times: [{ startMinute: 0, endMinute: 12 * 60 + 1 }] } },
    '2026-11-21T12:01:00Z',
  ],
  ['weekdays', { mute: { ...always, weekdays: [{ begin: 6, end: 6 }] } }, '2026-11-22T00:00:00Z'],
  [
    'in a time zone that is not a whole hour from UTC',
    { mute: { ...always, weekdays: [{ begin: 6, end: 6 }], location: Location.parse('Asia/Kathmandu') } },
    '2026-11-21T18:15:00Z',
  ],
  ['until the route is active', { active: { ...always, weekdays: [{ begin: 1, end: 5 }] } }, '2026-11-23T00:00:00Z'],
  ['with a shift that is months away', { active: shifts('FREQ=YEARLY', day) }, '2027-02-01T09:07:00Z'],
  ['after too many shifts to search', { mute: shifts('FREQ=HOURLY;UNTIL=20270201', hour) }, undefined],
  ['at an unknown time if the intervals are unknown', {}, undefined],
  ['without an end', { mute: always }, undefined],
])('muting ends: %s', (_name, { mute, active }, expected) => {
  const intervals = new Map(Object.entries({ mute, active }).flatMap(([name, each]) => (each ? [[name, [each]]] : [])))
  const route = { muteTimeIntervals: mute ? ['mute'] : [], activeTimeIntervals: active ? ['active'] : [] }
  const end = endOfMuting(route, intervals, Date.parse(saturday))
  expect(end).toBe(expected && Date.parse(expected))
})

const days = new Map(
  Object.entries({ monday: [1], saturday: [6], weekend: [0, 6] }).map(([name, weekdays]) => [
    name,
    weekdays.map((weekday) => ({ ...always, weekdays: [{ begin: weekday, end: weekday }] })),
  ]),
).set('never', [])

test.each<[string, { readonly mute?: string[]; readonly active?: string[] }, string[]]>([
  ['nothing mutes a route without time intervals', {}, []],
  [
    'the mute intervals that contain the time mute a route',
    { mute: ['monday', 'saturday', 'weekend'] },
    ['saturday', 'weekend'],
  ],
  ['a route is not muted if one of its active intervals contains the time', { active: ['monday', 'weekend'] }, []],
  ['all active intervals are named if none contains the time', { active: ['monday', 'never'] }, ['monday', 'never']],
  ['a mute interval beats an active one', { active: ['weekend'], mute: ['saturday'] }, ['saturday']],
  [
    'mute intervals and active intervals are named together',
    { active: ['monday'], mute: ['saturday'] },
    ['monday', 'saturday'],
  ],
])('%s', (_name, { mute = [], active = [] }, names) => {
  const route = { muteTimeIntervals: mute, activeTimeIntervals: active }
  expect(mutedByTimes(route, days, Date.parse(saturday))).toEqual(names)
})
