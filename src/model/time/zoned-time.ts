// Reads dates and times that are in a time zone, unless they have an offset.

import { Location } from '../../formats/go/time/location.ts'
import { day, type Instant, minute, second } from './instant.ts'

const pattern = /^(\d{4}-\d\d-\d\d)(?:T(\d\d:\d\d(?::\d\d(?:\.0+)?)?)(Z|[+-]\d\d:\d\d)?)?$/

/** The first and the last instant of a day. For a time, they are equal. */
export interface TimeSpan {
  readonly first: Instant
  readonly last: Instant
}

/**
 * Rewrites a time as people type it, such as `2026-01-31 9:00 UTC`, to `2026-01-31T09:00Z`. Other texts stay as they
 * are.
 */
export function inIsoForm(text: string): string {
  return text
    .trim()
    .replace(/^(\d{4}-\d\d-\d\d)(?:T|,? +)(\d\d?):/i, (_, date, hours) => `${date}T${hours.padStart(2, '0')}:`)
    .replace(/(?<=T.*\d) ?(?:UTC|Z)$/i, 'Z')
    .replace(/(?<=T.*\d) ?([+-]\d\d):?(\d\d)$/, '$1:$2')
}

/** Parses `2026-01-31`, `2026-01-31 22:00` or `2026-01-31T22:00:00+01:00`. Returns undefined for anything else. */
export function parseZonedTime(typed: string, zone: Location): TimeSpan | undefined {
  const text = inIsoForm(typed)
  const [, date = '', time, offset] = pattern.exec(text) ?? []
  const local = Date.parse(`${date}T${time ?? '00:00'}Z`)
  // Date.parse accepts the 30th of February.
  if (date === '' || Number.isNaN(local) || !new Date(local).toISOString().startsWith(date)) return undefined
  const first = offset === undefined ? instantOf(local, zone) : Date.parse(text)
  if (Number.isNaN(first)) return undefined
  return { first, last: time === undefined ? instantOf(local + day, zone) - 1 : first }
}

/**
 * Like `parseZonedTime`, but returns local times. A time without an offset stays as it is written, even if the clocks
 * skip it.
 */
export function parseLocalTime(text: string, zone: Location): TimeSpan | undefined {
  const span = parseZonedTime(text, Location.utc)
  if (span === undefined || pattern.exec(inIsoForm(text))?.[3] === undefined) return span
  return { first: localTimeOf(span.first, zone), last: localTimeOf(span.last, zone) }
}

/** Formats an instant as the clocks of a zone show it: `2026-01-31T22:00:00`. */
export function formatZonedTime(at: Instant, zone: Location): string {
  return new Date(localTimeOf(at, zone)).toISOString().slice(0, 19)
}

/** Returns what the clocks of a zone show at an instant, read as if it were in UTC. */
export function localTimeOf(at: Instant, zone: Location): number {
  return at + offsetAt(at, zone)
}

/** Clocks are changed at multiples of this. */
export const quarterHour = 15 * minute

/** Like `localTimeOf`, but never goes back: it stands still while the clocks repeat an hour. */
export function latestLocalTime(at: Instant, zone: Location): number {
  const offset = offsetAt(at, zone)
  const repeated = offsetAt(at - day, zone) - offset
  let latest = at + offset
  for (let change = Math.floor(at / quarterHour) * quarterHour; change > at - repeated; change -= quarterHour)
    latest = Math.max(latest, localTimeOf(change - 1, zone))
  return latest
}

/**
 * A time that is skipped or repeated has the offset from before the change (RFC 5545, section 3.3.5).
 * @param local the local time, read as if it were in UTC
 */
export function instantOf(local: number, zone: Location): Instant {
  const before = local - offsetAt(local - day, zone)
  const after = local - offsetAt(local + day, zone)
  return [before, after].find((at) => at + offsetAt(at, zone) === local) ?? before
}

/**
 * Returns the first instant at which `latestLocalTime` has reached a local time. For a time that the clocks skip, that
 * is the instant of the change.
 */
export function firstInstantOf(local: number, zone: Location): Instant {
  let at = instantOf(local, zone)
  if (localTimeOf(at, zone) === local) return at
  at = Math.floor(at / quarterHour) * quarterHour
  while (localTimeOf(at - 1, zone) >= local) at -= quarterHour
  return at
}

function offsetAt(at: Instant, zone: Location): number {
  return zone.offsetAt(Math.floor(at / second)) * second
}
