// Finds recurrences that are valid, but would flood the list of silences or hide alerts permanently. The functions are
// pure.

import { type Duration, day, hour, type Instant } from '../../../model/time/instant.ts'
import { parseRrule } from '../../../model/time/rrule-syntax.ts'
import type { Expansion, Recurrence, RecurrenceProblem } from './recurrence.ts'

/** How many occurrences are computed ahead. At the highest frequency, they last five days. */
export const maxOccurrences = 500

/** How far ahead occurrences are computed. Leap days can be eight years apart. */
export const searchedYears = 10

const maxPerDay = 96
const maxOverlapping = 10

/** Less than all of the time, because a daily silence of 24 hours pauses for an hour when daylight saving time ends. */
const maxCoverage = 0.99

/** The problem of a rule whose computation was stopped. */
export function tooExpensive(cause: string): RecurrenceProblem {
  return { problem: `the rule could not be computed (${cause}): simplify it, or use a later start` }
}

/**
 * Returns the starts that count towards limits. A moved one can be closer to its neighbours than the rule allows, which
 * must not make a valid schedule fail each spring.
 */
function regularStarts({ starts, movedStarts = [] }: Expansion): readonly Instant[] {
  return starts.filter((start) => !movedStarts.includes(start))
}

/** Says why there are too many occurrences. Undefined if there are not. */
export function findExcess(expansion: Expansion, duration: Duration): string | undefined {
  const starts = regularStarts(expansion)
  const exceeds = (count: number, within: Duration): boolean =>
    starts.some((start, index) => (starts[index + count] ?? Number.POSITIVE_INFINITY) - start < within)
  if (exceeds(maxPerDay, day))
    return `the schedule has more than ${maxPerDay} occurrences a day: use fewer, longer ones`
  if (exceeds(maxOverlapping, duration))
    return `more than ${maxOverlapping} occurrences overlap: shorten the duration, or repeat less often`
  return undefined
}

/**
 * False if the text of a valid rule shows that `findExcess` will never find anything, as for `0 0/4 * * *` with a
 * duration of two hours. That takes no occurrences.
 */
export function mayHaveExcess({ cron, rrule = '', duration }: Recurrence): boolean {
  const perHour = cron === undefined ? rruleStartsPerHour(rrule) : cronStartsPerHour(cron)
  const mostWithin = (span: Duration): number => perHour * (Math.ceil(span / hour) + 1)
  return mostWithin(day) > maxPerDay || mostWithin(duration) > maxOverlapping
}

/** An upper bound, from the field of the minutes. */
function cronStartsPerHour(cron: string): number {
  const [minutes = ''] = cron.split(/\s/)
  if (/^(?:@\w+|[\d,]+)$/.test(minutes)) return minutes.split(',').length
  const [, step = 1] = /^[\d*-]+\/(\d+)$/.exec(minutes) ?? []
  return Math.ceil(60 / Number(step))
}

/** An upper bound. */
function rruleStartsPerHour(rrule: string): number {
  const parts = parseRrule(rrule, 'timeZone')
  if (/MINUTELY|SECONDLY/.test(parts.get('FREQ') ?? '')) return Number.POSITIVE_INFINITY
  const countOf = (name: string): number => parts.get(name)?.split(',').length ?? 1
  return countOf('BYMINUTE') * countOf('BYSECOND')
}

/** Says why a schedule with these occurrences cannot be saved. Undefined if it can. */
export function findMistake(expansion: Expansion, duration: Duration): string | undefined {
  if (expansion.starts.length === 0)
    return `the schedule has no occurrence in the next ${searchedYears} years: check its rule, start, until and exceptions`
  const starts = regularStarts(expansion)
  const first = starts[0]
  const last = starts.at(-1)
  if (first === undefined || last === undefined) return undefined
  let covered = 0
  for (const [index, start] of starts.entries()) covered += Math.min(duration, (starts[index + 1] ?? start) - start)
  if (last + duration > expansion.completeUntil && covered > (last - first) * maxCoverage)
    return 'the schedule would silence all the time: shorten the duration, or create an ordinary silence'
  return findExcess(expansion, duration)
}

/**
 * Returns how long the longest series of occurrences lasts. A pause ends a series only if it has half the length of an
 * occurrence. Otherwise, pauses of a minute would be a way around the `max_duration` of a silence policy.
 */
export function longestSeries(expansion: Expansion, duration: Duration): Duration {
  let longest = duration
  let begin = 0
  let end = Number.NEGATIVE_INFINITY
  for (const start of regularStarts(expansion)) {
    if (start - end >= duration / 2) begin = start
    end = start + duration
    longest = Math.max(longest, end - begin)
  }
  return longest
}
