// Converts between instants and the values of `datetime-local` inputs, which have no time zone. The values are in the
// time zone that the user chose. The functions are pure, but the `local` zone depends on the browser.

import { Location } from '../../../formats/go/time/location.ts'
import { day, hour, type Instant, minute } from '../../../model/time/instant.ts'
import { instantOf, localTimeOf } from '../../../model/time/zoned-time.ts'
import type { TimeZone } from '../../settings/settings.ts'

/** A later year has five digits, which the inputs do not take. People use this one for "forever". */
const lastDateTime = Date.UTC(9999, 11, 31, 23, 59)

/**
 * Formats an instant as `2026-11-21T14:03`.
 * @param zone `local`, `UTC` or a name such as `Asia/Tokyo`
 */
export function formatLocalDateTime(at: Instant, zone: string): string {
  const local =
    zone === 'local' ? at - new Date(at).getTimezoneOffset() * minute : localTimeOf(at, Location.parse(zone))
  return new Date(Math.min(local, lastDateTime)).toISOString().slice(0, 'yyyy-mm-ddThh:mm'.length)
}

/**
 * Returns undefined for invalid text. A local time that daylight saving time skips is read as the time one hour later.
 */
export function parseLocalDateTime(text: string, zone: string): Instant | undefined {
  if (!/^\d{4}-\d\d-\d\dT\d\d:\d\d(?::\d\d(?:\.\d+)?)?$/.test(text) || Number.isNaN(Date.parse(text))) return undefined
  return zone === 'local' ? Date.parse(text) : instantOf(Date.parse(`${text}Z`), Location.parse(zone))
}

/** Returns the next 9:00. At night, that is this morning. */
export function nextMorningAt9(now: Instant, zone: TimeZone): Instant {
  const today = at9InDays(0, now, zone)
  return today > now ? today : at9InDays(1, now, zone)
}

/** Returns the next 9:00 that is on a Monday. */
export function nextMondayAt9(now: Instant, zone: TimeZone): Instant {
  const morning = nextMorningAt9(now, zone)
  const weekday = zone === 'UTC' ? new Date(morning).getUTCDay() : new Date(morning).getDay()
  return at9InDays((8 - weekday) % 7, morning, zone)
}

function at9InDays(days: number, now: Instant, zone: TimeZone): Instant {
  if (zone === 'UTC') return Math.floor(now / day) * day + days * day + 9 * hour
  const date = new Date(now)
  return new Date(date.getFullYear(), date.getMonth(), date.getDate() + days, 9).getTime()
}
