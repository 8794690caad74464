import { expect, test } from 'vitest'
import { configOf } from '../../../test/support/flushes.ts'
import { at } from '../../../test/support/times-of-day.ts'
import { hour } from '../../model/time/instant.ts'
import { isShift, startOfShift } from './shifts.ts'
import type { TimedRoute } from './time-intervals.ts'

const daily = (name: string, start: string) => ({
  name,
  time_intervals: [{ recurrence: { rrule: 'FREQ=DAILY', start: `2026-01-01T${start}`, duration: '4h' } }],
})
const { timeIntervals } = configOf({
  time_intervals: [
    daily('6-10', '06:00'),
    daily('10-14', '10:00'),
    daily('12-16', '12:00'),
    { name: 'mondays', time_intervals: [{ weekdays: ['monday'] }] },
  ],
})
const activeIn = (...names: string[]): TimedRoute => ({ activeTimeIntervals: names, muteTimeIntervals: [] })
const mutedIn = (...names: string[]): TimedRoute => ({ activeTimeIntervals: [], muteTimeIntervals: names })

test.each([
  ['a route that is active in a recurrence is a shift', activeIn('mondays', '6-10'), true],
  ['a route that a recurrence mutes is a shift', mutedIn('6-10'), true],
  ["a route with only Alertmanager's time intervals is not a shift", activeIn('mondays'), false],
  ['a route without time intervals is not a shift', activeIn(), false],
])('%s', (_, route, expected) => {
  expect(isShift(route, timeIntervals)).toBe(expected)
})

test.each<[string, TimedRoute, string, string | undefined]>([
  ['a shift begins with its interval', activeIn('6-10'), '07:00', '06:00'],
  ['a shift has begun at the very moment when its interval starts', activeIn('6-10'), '06:00', '06:00'],
  ['a muted route begins when the interval ends', mutedIn('6-10'), '11:00', '10:00'],
  ['intervals that follow each other are one shift', activeIn('6-10', '10-14'), '11:00', '06:00'],
  ['of two shifts, the later one counts', activeIn('6-10', '12-16'), '13:00', '12:00'],
  [
    'the start of a shift does not count if it is as old as the searched period',
    activeIn('6-10', '10-14'),
    '14:00',
    undefined,
  ],
])('%s', (_, route, now, start) => {
  expect(startOfShift(route, timeIntervals, { now: at(now), within: 8 * hour })).toBe(start && at(start))
})
