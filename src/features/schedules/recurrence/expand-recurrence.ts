// Computes the next occurrences of a recurrence with croner or rrule-temporal. A rule can keep them busy for long, so the main thread of the
// server never loads this module.

import { Cron } from 'croner'
import { RRuleTemporal } from 'rrule-temporal'
import { Location } from '../../../formats/go/time/location.ts'
import { errorMessage } from '../../../model/error-message.ts'
import { day, type Instant } from '../../../model/time/instant.ts'
import type { Expansion, Recurrence, RecurrenceProblem } from './recurrence.ts'
import { maxOccurrences, searchedYears, tooExpensive } from './recurrence-limits.ts'
import { checkRruleSyntax } from './rrule-syntax.ts'
import { formatZonedTime, parseZonedTime, type TimeSpan } from './zoned-time.ts'

/** What to expand, and from when. */
export interface ExpansionInput {
  readonly recurrence: Recurrence
  readonly now: Instant
}

/** Returns the first occurrences that have not ended at `now`, or what is wrong with the recurrence. */
export function expandRecurrence(input: ExpansionInput): Expansion | RecurrenceProblem {
  try {
    return expand(input)
  } catch (error) {
    const message = errorMessage(error)
    // These are the limits of rrule-temporal.
    return /^Maximum .* exceeded/.test(message) ? tooExpensive('it needs too many steps') : { problem: message }
  }
}

function expand({ recurrence, now }: ExpansionInput): Expansion {
  const { cron, rrule = '', start = '1970-01-01', until = '9999-01-01', duration } = recurrence
  const zone = Location.parse(recurrence.timeZone)
  const exceptions = recurrence.exceptions.map((text) => readTime('exceptions', text, zone))
  const anchor = readTime('start', start, zone).first
  const dtstart = formatZonedTime(anchor, zone)
  // A start in a gap has moved by an hour, and the rule would repeat that time of day.
  if (cron === undefined && /T[\d:]+$/.test(start) && !dtstart.startsWith(start))
    throw new Error(`start: the clocks in ${zone.name} skip ${start}: begin on another day`)
  const horizon = now + searchedYears * 365 * day
  const span = {
    first: Math.max(anchor, Math.floor(now) - duration + 1),
    last: Math.min(horizon, readTime('until', until, zone).last),
  }
  const starts: Instant[] = []
  const candidates = cron === undefined ? rruleStarts(rrule, { zone, dtstart, span }) : cronStarts(cron, { zone, span })
  for (const at of candidates) {
    if (exceptions.some(({ first, last }) => first <= at && at <= last)) continue
    if (starts.push(at) === maxOccurrences) return { starts, completeUntil: at }
  }
  return { starts, completeUntil: horizon }
}

function readTime(field: string, text: string, zone: Location): TimeSpan {
  const span = parseZonedTime(text, zone)
  if (span !== undefined) return span
  throw new Error(`${field}: ${JSON.stringify(text)} is not a date or a time such as 2026-01-31 or 2026-01-31T22:00`)
}

interface Search {
  readonly zone: Location
  readonly span: TimeSpan
}

function* cronStarts(expression: string, { zone, span }: Search): Generator<Instant> {
  // croner also accepts seconds, years, and a date in place of an expression.
  if (!/^(?:@\w+|[^\s:]+(?:\s+[^\s:]+){4})$/.test(expression))
    throw new Error('cron needs five fields: minute, hour, day of the month, month and weekday, as in "0 22 * * SAT"')
  const cron = new Cron(expression, { timezone: zone.name })
  for (let at = cron.nextRun(new Date(span.first - 1)); at !== null; at = cron.nextRun(at)) {
    if (at.getTime() > span.last) return
    yield at.getTime()
  }
}

function* rruleStarts(
  text: string,
  { zone, dtstart, span }: Search & { readonly dtstart: string },
): Generator<Instant> {
  const parts = text.toUpperCase().replace(/^RRULE:/, '')
  checkRruleSyntax(parts)
  const rruleString = `DTSTART;TZID=${zone.name}:${dtstart.replace(/[-:]/g, '')}\nRRULE:${parts}`
  // The default of 10,000 periods is too low for an hourly rule that is limited to some months.
  const rule = new RRuleTemporal({ rruleString, maxIterations: 1_000_000 })
  // The library returns all occurrences of a period at once. Growing periods suit both frequent and rare rules.
  for (let from = span.first, length = day; from <= span.last; from += length, length *= 2) {
    const to = Math.min(from + length - 1, span.last)
    for (const { epochMilliseconds } of rule.between(new Date(from), new Date(to), true)) yield epochMilliseconds
  }
}
