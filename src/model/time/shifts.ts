// The shifts that the `recurrence` of a time interval describes. All times here are local times, read as if they were
// in UTC, so a shift ends when the next begins, whatever the clocks do in between.
//
// Recurring silences list their occurrences with rrule-temporal, in a thread that can be stopped. A time interval has
// to answer at once, for any time, and in the browser too. So this file tests single days against the rule, at a cost
// that does not depend on the start, and refuses the parts of a rule for which that is not enough.

import { civilTimeOf, daysInMonth } from '../../formats/go/time/civil-time.ts'
import type { Location } from '../../formats/go/time/location.ts'
import { errorMessage } from '../error-message.ts'
import { type Duration, day, hour, minute } from './instant.ts'
import { parseRrule, type RruleParts } from './rrule-syntax.ts'
import { parseLocalTime } from './zoned-time.ts'

/** The keys of `recurrence`. */
export interface ShiftRule {
  readonly rrule: string
  readonly start: string
  readonly duration: Duration
}

/** A valid rule. */
export interface Shifts {
  readonly rule: ShiftRule
  /** No shift begins later. */
  readonly last: number
  /** Returns the starts on the day that begins at `midnight`, in ascending order. */
  readonly startsOn: (midnight: number) => readonly number[]
}

/** What is wrong with a key of a rule, and what to do about it. */
export interface ShiftProblem {
  readonly key: keyof ShiftRule
  readonly message: string
  readonly hint: string
}

const weekdayNames = ['SU', 'MO', 'TU', 'WE', 'TH', 'FR', 'SA']
const unsupported = /SECONDLY|MINUTELY|BYSECOND|BYWEEKNO|BYYEARDAY|BYSETPOS/i
const maxCountedYears = 5
const maxCachedDays = 500

/** Returns the shifts of a rule in a time zone, or its first problem. */
export function parseShifts(rule: ShiftRule, zone: Location): Shifts | ShiftProblem {
  const { rrule, start, duration } = rule
  const first = parseLocalTime(start, zone)?.first
  if (first === undefined || first % minute !== 0) {
    const hint = 'Write when the first shift begins, such as 2026-12-07T09:00.'
    return { key: 'start', message: 'start must be a date, or a date and a time in whole minutes', hint }
  }
  if (duration < minute || duration > 365 * day || duration % minute !== 0) {
    const hint = 'Write how long each shift lasts, such as 7d or 12h.'
    return { key: 'duration', message: 'duration must be from 1m to 1y, in whole minutes', hint }
  }
  const [refused] = unsupported.exec(rrule) ?? []
  if (refused !== undefined) {
    const hint = 'Use a FREQ from HOURLY to YEARLY, with BYMONTH, BYMONTHDAY, BYDAY, BYHOUR or BYMINUTE.'
    return { key: 'rrule', message: `the rrule of a time interval cannot have ${refused}`, hint }
  }
  try {
    const parts = parseRrule(rrule, 'location')
    const endless = endlessStarts(parts, first)
    const last = Math.min(untilOf(parts, first, zone), lastCounted(parts, first, endless))
    return { rule, last, startsOn: cached((midnight) => endless(midnight).filter((at) => at <= last)) }
  } catch (error) {
    const hint = 'For example, FREQ=WEEKLY;INTERVAL=3 is every third week, and FREQ=DAILY;COUNT=1 is once.'
    return { key: 'rrule', message: errorMessage(error), hint }
  }
}

/** True if a shift has begun at a local time, and has not ended. */
export function isInShift({ rule, last, startsOn }: Shifts, local: number): boolean {
  const tooEarly = local - rule.duration
  for (let midnight = midnightOf(Math.min(local, last)); midnight + day > tooEarly; midnight -= day) {
    if (startsOn(midnight).some((at) => at > tooEarly && at <= local)) return true
  }
  return false
}

/** Returns a later local time before which no shift begins or ends. It is at most a day ahead. */
export function nextShiftBoundary({ rule, startsOn }: Shifts, local: number): number {
  const next = (after: number): number =>
    startsOn(midnightOf(after)).find((at) => at > after) ?? midnightOf(after) + day
  return Math.min(next(local), next(local - rule.duration) + rule.duration)
}

/** Returns the beginning of the day of a local time. */
export function midnightOf(local: number): number {
  return Math.floor(local / day) * day
}

/** Each question about a long shift looks at the same days, up to a year back. */
function cached(startsOn: Shifts['startsOn']): Shifts['startsOn'] {
  const byDay = new Map<number, readonly number[]>()
  return (midnight) => {
    const known = byDay.get(midnight / day)
    if (known !== undefined) return known
    if (byDay.size === maxCachedDays) byDay.clear()
    const starts = startsOn(midnight)
    byDay.set(midnight / day, starts)
    return starts
  }
}

function untilOf(parts: RruleParts, first: number, zone: Location): number {
  const until = parts.get('UNTIL')
  if (until === undefined) return Number.POSITIVE_INFINITY
  const last = parseLocalTime(until.replace(/^(....)(..)/, '$1-$2-').replace(/T(..)(..)/, 'T$1:$2:'), zone)?.last
  if (last === undefined) throw new Error(`rrule has an invalid value in UNTIL=${until}`)
  if (last < first) throw new Error('rrule has an UNTIL before start: correct one of them')
  return last
}

function lastCounted(parts: RruleParts, first: number, startsOn: Shifts['startsOn']): number {
  if (!parts.has('COUNT')) return Number.POSITIVE_INFINITY
  let left = Number(parts.get('COUNT'))
  for (
    let midnight = midnightOf(first);
    left <= 1000 && midnight < first + maxCountedYears * 366 * day;
    midnight += day
  ) {
    for (const at of startsOn(midnight)) if (--left === 0) return at
  }
  throw new Error(`rrule can have a COUNT of at most 1000 shifts within ${maxCountedYears} years: use UNTIL`)
}

/** Ignores COUNT and UNTIL. The start supplies what the rule leaves out (RFC 5545, section 3.3.10). */
function endlessStarts(parts: RruleParts, first: number): Shifts['startsOn'] {
  const start = civilTimeOf(new Date(first))
  const isHourly = parts.get('FREQ') === 'HOURLY'
  const hours = numbersOf(parts, 'BYHOUR') ?? (isHourly ? [...Array(24).keys()] : [start.hour])
  const minutes = numbersOf(parts, 'BYMINUTE') ?? [start.minute]
  if (hours.length * minutes.length > 24)
    throw new Error('rrule has more than 24 times of the day: use fewer, longer shifts')
  const periodOf = periodCounter(parts)
  const isDay = dayFilter(parts, first)
  const firstPeriod = periodOf(first)
  const interval = Number(parts.get('INTERVAL') ?? 1)
  const isDue = (at: number): boolean => (periodOf(at) - firstPeriod) % interval === 0
  return (midnight) => {
    if (midnight + day <= first || !(isHourly || isDue(midnight)) || !isDay(midnight)) return []
    return hours
      .filter((each) => isDue(midnight + each * hour))
      .flatMap((each) => minutes.map((past) => midnight + each * hour + past * minute))
      .filter((at) => at >= first)
  }
}

/** Returns a function that numbers the hours, days, weeks, months or years that INTERVAL counts. */
function periodCounter(parts: RruleParts): (at: number) => number {
  const frequency = parts.get('FREQ')
  if (frequency === 'YEARLY') return (at) => new Date(at).getUTCFullYear()
  if (frequency === 'MONTHLY') return (at) => new Date(at).getUTCFullYear() * 12 + new Date(at).getUTCMonth()
  if (frequency !== 'WEEKLY') return (at) => Math.floor(at / (frequency === 'DAILY' ? day : hour))
  // 1970 began on a Thursday.
  const weekStart = weekdayNames.indexOf(parts.get('WKST') ?? 'MO') - weekdayNames.indexOf('TH')
  return (at) => Math.floor((at / day - weekStart) / 7)
}

function dayFilter(parts: RruleParts, first: number): (midnight: number) => boolean {
  const start = civilTimeOf(new Date(first))
  const implied = parts.has('BYDAY') || parts.has('BYMONTHDAY') ? undefined : parts.get('FREQ')
  const months = numbersOf(parts, 'BYMONTH') ?? (implied === 'YEARLY' ? [start.month] : undefined)
  const days =
    numbersOf(parts, 'BYMONTHDAY') ?? (implied === 'YEARLY' || implied === 'MONTHLY' ? [start.day] : undefined)
  const byDay = implied === 'WEEKLY' ? weekdayNames[start.weekday] : parts.get('BYDAY')
  const weekdays = new Set(byDay?.replaceAll('+', '').split(','))
  const countsInYear = parts.get('FREQ') === 'YEARLY' && months === undefined
  return (midnight) => {
    const date = civilTimeOf(new Date(midnight))
    if (months?.includes(date.month) === false) return false
    const daysLeft = daysInMonth(date.year, date.month) - date.day + 1
    if (days !== undefined && !days.includes(date.day) && !days.includes(-daysLeft)) return false
    if (weekdays.size === 0) return true
    const [fromStart, fromEnd] = countsInYear
      ? [date.yearDay, (Date.UTC(date.year + 1, 0, 1) - midnight) / day]
      : [date.day, daysLeft]
    const positions = ['', Math.ceil(fromStart / 7), -Math.ceil(fromEnd / 7)]
    return positions.some((position) => weekdays.has(`${position}${weekdayNames[date.weekday]}`))
  }
}

function numbersOf(parts: RruleParts, name: string): readonly number[] | undefined {
  const numbers = parts.get(name)?.split(',').map(Number)
  return numbers && [...new Set(numbers)].sort((a, b) => a - b)
}
