// Formats times and durations for the page. The functions are pure, so the caller passes the current time.

import { t } from '@lingui/core/macro'
import { type Duration, day, hour, type Instant, minute, second } from '../../../model/time/instant.ts'
import { language } from '../../i18n/language.ts'
import type { TimeZone } from '../../settings/settings.ts'

interface Unit {
  readonly length: Duration
  /** The name of the unit for `Intl`. */
  readonly name: string
  readonly abbreviate: (count: number) => string
}

const smallestUnit: Unit = { length: second, name: 'second', abbreviate: (count) => t`${count} s` }
const units: readonly Unit[] = [
  { length: 365 * day, name: 'year', abbreviate: (count) => t`${count} y` },
  { length: day, name: 'day', abbreviate: (count) => t`${count} d` },
  { length: hour, name: 'hour', abbreviate: (count) => t`${count} h` },
  { length: minute, name: 'minute', abbreviate: (count) => t`${count} m` },
  smallestUnit,
]

function inLargestUnit(duration: Duration): { readonly unit: Unit; readonly count: number } {
  const unit = units.find(({ length }) => duration >= length) ?? smallestUnit
  return { unit, count: Math.floor(Math.max(0, duration) / unit.length) }
}

/** Formats a duration in its largest unit, such as `47 s`, `14 m`, `3 h` or `12 d`. */
export function formatAge(duration: Duration): string {
  const { unit, count } = inLargestUnit(duration)
  return unit.abbreviate(count)
}

/** Formats a duration in its largest unit, such as `1 minute` or `3 hours`. */
export function formatAgeInWords(duration: Duration): string {
  const { unit, count } = inLargestUnit(duration)
  return count.toLocaleString(language, { style: 'unit', unit: unit.name, unitDisplay: 'long' })
}

/** Formats a duration in at most two units, such as `1 h 30 m`, `4 h` or `2 d 3 h`. */
export function formatDuration(duration: Duration): string {
  const { unit } = inLargestUnit(duration)
  const next = units[units.indexOf(unit) + 1]
  const rest = duration % unit.length
  return next === undefined || rest < next.length ? formatAge(duration) : `${formatAge(duration)} ${formatAge(rest)}`
}

/** Formats a time as `2026-11-21 14:03:21`. Appends `UTC` when `zone` is UTC. */
export function formatExactTime(at: Instant, zone: TimeZone): string {
  if (!isValid(at)) return t`unknown`
  const { date, time, seconds } = partsOf(at, zone)
  return `${dateText(date)} ${time}:${seconds}${suffixOf(zone)}`
}

/** Formats a time of today as `14:03`, and other times as `formatDayAndTime` does. */
export function formatShortTime(at: Instant, now: Instant, zone: TimeZone): string {
  const { date, time } = partsOf(at, zone)
  return isValid(at) && date === formatDate(now, zone) ? time + suffixOf(zone) : formatDayAndTime(at, now, zone)
}

/**
 * Formats a time as `Sat 9 Jan 22:00`, with the year if it is not that of `now`. Appends `UTC` when `zone` is UTC. It
 * never says "tomorrow", which misleads after midnight.
 */
export function formatDayAndTime(at: Instant, now: Instant, zone: TimeZone): string {
  if (!isValid(at)) return t`unknown`
  return `${shortDay(at, now, zone)} ${partsOf(at, zone).time}${suffixOf(zone)}`
}

/** Like `formatDayAndTime`, without the time of day. */
export function formatShortDay(at: Instant, now: Instant, zone: TimeZone): string {
  return shortDay(at, now, zone) + suffixOf(zone)
}

function shortDay(at: Instant, now: Instant, zone: TimeZone): string {
  const hasYear = Number.parseInt(formatDate(at, zone), 10) !== Number.parseInt(formatDate(now, zone), 10)
  const words = (parts: Intl.DateTimeFormatOptions): string =>
    new Date(at).toLocaleDateString(language, { ...parts, ...(zone === 'UTC' && { timeZone: zone }) })
  const parts: Intl.DateTimeFormatOptions[] = [{ weekday: 'short' }, { day: 'numeric' }, { month: 'short' }]
  if (hasYear) parts.push({ year: 'numeric' })
  // Intl would write `Sat, Jan 9` in English.
  return language === 'en' ? parts.map(words).join(' ') : words(Object.assign({}, ...parts))
}

/** Formats the time of day as `14:03:21`. */
export function formatTimeOfDay(at: Instant, zone: TimeZone): string {
  const { time, seconds } = partsOf(at, zone)
  return `${time}:${seconds}`
}

/** Formats the date as `2026-11-21`. */
export function formatDate(at: Instant, zone: TimeZone): string {
  return partsOf(at, zone).date
}

/**
 * Formats a date such as `2026-11-21` with its weekday. Returns `Today, 2026-11-21` or `Yesterday, 2026-11-20` for the
 * last two days.
 */
export function formatDay(date: string, now: Instant, zone: TimeZone): string {
  return `${dayName(date, now, zone)}, ${dateText(date)}${suffixOf(zone)}`
}

/**
 * English has ISO dates, because its readers disagree about the order of day and month. Other languages have their own
 * format.
 */
function dateText(date: string): string {
  return language === 'en'
    ? date
    : new Date(date).toLocaleDateString(language, { dateStyle: 'medium', timeZone: 'UTC' })
}

function dayName(date: string, now: Instant, zone: TimeZone): string {
  const today = formatDate(now, zone)
  if (date === today) return t`Today`
  // Dates without a time zone are calculated in UTC, in which each day has 24 hours.
  if (Date.parse(date) === Date.parse(today) - day) return t`Yesterday`
  return new Date(date).toLocaleDateString(language, { weekday: 'long', timeZone: 'UTC' })
}

function suffixOf(zone: TimeZone): string {
  return zone === 'UTC' ? ' UTC' : ''
}

/** Whether the instant is within the range of a Date. */
function isValid(at: Instant): boolean {
  return !Number.isNaN(new Date(at).getTime())
}

function partsOf(
  at: Instant,
  zone: TimeZone,
): { readonly date: string; readonly time: string; readonly seconds: string } {
  const date = new Date(at)
  const [year, month, day, hours, minutes, seconds] =
    zone === 'UTC'
      ? [
          date.getUTCFullYear(),
          date.getUTCMonth() + 1,
          date.getUTCDate(),
          date.getUTCHours(),
          date.getUTCMinutes(),
          date.getUTCSeconds(),
        ]
      : [date.getFullYear(), date.getMonth() + 1, date.getDate(), date.getHours(), date.getMinutes(), date.getSeconds()]
  return {
    date: `${year}-${twoDigits(month)}-${twoDigits(day)}`,
    time: `${twoDigits(hours)}:${twoDigits(minutes)}`,
    seconds: twoDigits(seconds),
  }
}

function twoDigits(value: number): string {
  return String(value).padStart(2, '0')
}
