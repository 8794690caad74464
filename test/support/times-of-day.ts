// Times of day, so that a test reads like the examples in the comments. All of them are on Monday, 5 January 2026, in
// UTC.

import type { Instant } from '../../src/model/time/instant.ts'

/** Returns the instant of a time such as `03:00` or `03:00:30`. */
export function at(time: string): Instant {
  return Date.parse(`2026-01-05T${time}Z`)
}

/** The reverse of `at`. Returns undefined for 0 and undefined, which both stand for "no time". */
export function timeOf(instant: Instant | undefined): string | undefined {
  return instant ? new Date(instant).toISOString().slice(11, 19).replace(/:00$/, '') : undefined
}

/** When a `ManualClock` starts by default. */
export const noon: Instant = at('12:00')
