// Computes the next occurrences of a recurrence with croner or rrule-temporal. A rule can keep them busy for long, so
// the main thread of the server never loads this module.

import { Cron } from 'croner'
import { RRuleTemporal } from 'rrule-temporal'
import { Location } from '../../../formats/go/time/location.ts'
import { errorMessage } from '../../../model/error-message.ts'
import { day, type Instant } from '../../../model/time/instant.ts'
import { parseRrule } from '../../../model/time/rrule-syntax.ts'
import {
  firstInstantOf,
  localTimeOf,
  parseLocalTime,
  parseZonedTime,
  type TimeSpan,
} from '../../../model/time/zoned-time.ts'
import type { Expansion, ExpansionInput, RecurrenceProblem } from './recurrence.ts'
import { maxOccurrences, searchedYears, tooExpensive } from './recurrence-limits.ts'

/** Returns the first occurrences that have not ended at `now`, or what is wrong with the recurrence. */
export function expandRecurrence(input: ExpansionInput): Expansion | RecurrenceProblem {
  try {
    return expand(input)
  } catch (error) {
    const message = errorMessage(error)
    // The libraries reject a wrong rule with a RangeError, and croner also with a TypeError. The thread reports a bug.
    if (error instanceof ReferenceError || (error instanceof TypeError && !message.startsWith('Cron'))) throw error
    // These are the limits of rrule-temporal.
    return /^Maximum .* exceeded/.test(message) ? tooExpensive('it needs too many steps') : { problem: message }
  }
}

function expand({ recurrence, now, horizon = now + searchedYears * 365 * day }: ExpansionInput): Expansion {
  const { cron, rrule = '', start = '1970-01-01', until = '9999-01-01', duration } = recurrence
  const zone = Location.parse(recurrence.timeZone)
  const exceptions = recurrence.exceptions.map((text) => readTime('exceptions', text, zone))
  const localExceptions = recurrence.exceptions.flatMap((text) => parseLocalTime(text, zone) ?? [])
  const anchor = readTime('start', start, zone).first
  const dtstart = parseLocalTime(start, zone)?.first ?? anchor
  const earliest = localTimeOf(anchor, zone) === dtstart ? anchor : firstInstantOf(dtstart, zone)
  const span = {
    first: Math.max(earliest, Math.floor(now) - duration + 1),
    last: Math.min(horizon, readTime('until', until, zone).last),
  }
  const regular = new Set<Instant>()
  const all = new Set<Instant>()
  let completeUntil = horizon
  const candidates = cron === undefined ? rruleStarts(rrule, { zone, dtstart, span }) : cronStarts(cron, { zone, span })
  for (const { at, movedFrom } of candidates) {
    if (isWithin(exceptions, at) || (movedFrom !== undefined && isWithin(localExceptions, movedFrom))) continue
    all.add(at)
    if (movedFrom === undefined && regular.add(at).size === maxOccurrences) {
      completeUntil = at
      break
    }
  }
  return { starts: [...all], movedStarts: [...all.difference(regular)], completeUntil }
}

function isWithin(spans: readonly TimeSpan[], time: number): boolean {
  return spans.some(({ first, last }) => first <= time && time <= last)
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

/** A start of an occurrence. Several can have the same instant. */
interface Candidate {
  readonly at: Instant
  /** The local time that the rule names, if the clocks skip it. `at` is then the instant at which they go forward. */
  readonly movedFrom?: number
}

function candidateAt(local: number, zone: Location): Candidate {
  const at = firstInstantOf(local, zone)
  return localTimeOf(at, zone) === local ? { at } : { at, movedFrom: local }
}

function* cronStarts(expression: string, { zone, span }: Search): Generator<Candidate> {
  // croner also accepts seconds, years, and a date in place of an expression.
  if (!/^(?:@\w+|[^\s:]+(?:\s+[^\s:]+){4})$/.test(expression))
    throw new Error('cron needs five fields: minute, hour, day of the month, month and weekday, as in "0 22 * * SAT"')
  // The option allows `0/8`. It would also allow `/8`, which is more likely a misplaced blank.
  const sloppyRanges = !/(?:^|[\s,])\//.test(expression)
  const zoned = new Cron(expression, { timezone: zone.name, sloppyRanges })
  // If an expression has several times of the day, croner omits those that the clocks skip. In UTC, it lists them all.
  const local = new Cron(expression, { utcOffset: 0, sloppyRanges })
  for (let previous = span.first - 1; previous < span.last;) {
    let time = nextRun(local, localTimeOf(previous, zone))
    const plain = time - (localTimeOf(previous, zone) - previous)
    // In a zone, croner is many times slower, which is needed only when the clocks change.
    const at = haveOneOffset([previous, plain], zone) ? plain : nextRun(zoned, previous)
    for (const last = localTimeOf(Math.min(at, span.last), zone); time < last; time = nextRun(local, time)) {
      const candidate = candidateAt(time, zone)
      if (candidate.movedFrom !== undefined) yield candidate
    }
    if (at <= span.last) yield { at }
    previous = at
  }
}

/** Whether a zone has the same offset at all of these times, and a day before and after each. */
function haveOneOffset(times: readonly Instant[], zone: Location): boolean {
  const around = times.flatMap((at) => [at - day, at, at + day])
  return times.every(Number.isFinite) && new Set(around.map((at) => localTimeOf(at, zone) - at)).size === 1
}

function nextRun(cron: Cron, after: number): number {
  return cron.nextRun(new Date(after))?.getTime() ?? Number.POSITIVE_INFINITY
}

interface RuleSearch extends Search {
  /** The local time of the start, read as if it were in UTC. */
  readonly dtstart: number
}

/**
 * RFC 5545 counts on the local clock. The library counts hours, minutes and seconds as elapsed time, and moves a start
 * that the clocks skip. So the rule is expanded in UTC, where neither matters, and the results are read as local times.
 */
function* rruleStarts(text: string, { zone, dtstart, span }: RuleSearch): Generator<Candidate> {
  const parts = [...parseRrule(text, 'timeZone')].map((part) => part.join('='))
  // COUNT and UNTIL apply afterwards: a time that does not exist is not counted, and UNTIL is no local time.
  const { count = Number.POSITIVE_INFINITY, until } = parseRule(parts.join(';'), dtstart, zone.name).options()
  const endless = parts.filter((part) => !/^(?:COUNT|UNTIL)=/.test(part))
  const last = Math.min(span.last, until?.epochMilliseconds ?? span.last)
  const first = Number.isFinite(count) ? dtstart : localTimeOf(span.first - 1, zone) + 1
  let counted = 0
  let moved = 0
  // No zone is more than a day ahead of UTC.
  for (const local of startsBetween(parseRule(endless.join(';'), dtstart, 'UTC'), { first, last: last + day })) {
    const candidate = candidateAt(local, zone)
    if (candidate.at > last) return
    // Without a limit of their own, a rule that names only skipped times would never reach its COUNT.
    if (candidate.movedFrom !== undefined && ++moved > count) continue
    if (candidate.at >= span.first) yield candidate
    if (candidate.movedFrom === undefined && ++counted === count) return
  }
}

function parseRule(parts: string, dtstart: number, zoneName: string): RRuleTemporal {
  const digits = new Date(dtstart).toISOString().slice(0, 19).replace(/[-:]/g, '')
  const rruleString = `DTSTART;TZID=${zoneName}:${digits}\nRRULE:${parts}`
  // The default of 10,000 periods is too low for an hourly rule that is limited to some months.
  return new RRuleTemporal({ rruleString, maxIterations: 1_000_000 })
}

function* startsBetween(rule: RRuleTemporal, span: TimeSpan): Generator<Instant> {
  // The library returns all occurrences of a period at once. Growing periods suit both frequent and rare rules.
  for (let from = span.first, length = day; from <= span.last; from += length, length *= 2) {
    const to = Math.min(from + length - 1, span.last)
    for (const { epochMilliseconds } of rule.between(new Date(from), new Date(to), true)) yield epochMilliseconds
  }
}
