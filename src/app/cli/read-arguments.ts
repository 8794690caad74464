// Parses what several commands accept: matchers, pairs of names and values, and times. Follows amtool, and accepts
// relative times too.

import { userInfo } from 'node:os'
import type { WireMatcher } from '../../api/v2/schema.ts'
import { goQuote } from '../../formats/go/text/quote.ts'
import { formatTime } from '../../formats/go/time/format-time.ts'
import { Location } from '../../formats/go/time/location.ts'
import { parseTime } from '../../formats/go/time/parse-time.ts'
import { errorMessage } from '../../model/error-message.ts'
import type { Matcher } from '../../model/matchers/matcher.ts'
import { type MatcherMode, parseMatcher, parseMatchers } from '../../model/matchers/matcher-parser.ts'
import { readTypedMatchers } from '../../model/matchers/typed-matchers.ts'
import { hour, minute } from '../../model/time/instant.ts'
import { AmbiguousTimeError, readTypedTime, type TimeSetting } from '../../model/time/typed-time.ts'
import { CommandLineError } from '../../platform/command-line/command-line.ts'
import { readDuration } from '../../platform/command-line/flag-kinds.ts'
import { SystemClock } from '../../platform/event-loop/clock.ts'
import { readFeatures } from '../options/features.ts'
import type { Invocation } from './command.ts'
import { localTimes } from './output/output-format.ts'

/** The grammar of matchers that --enable-feature selects. */
export function matcherMode(flags: { readonly 'enable-feature': string }): MatcherMode {
  return readFeatures(flags['enable-feature']).matcherMode
}

/**
 * Returns the texts of the matchers. An operand may have several, as in `{job="node",team="db"}`, and the first may be
 * the name of an alert. Throws a CommandLineError if that name looks like a matcher with a mistake. As `amtool`, which
 * accepts any name, it only warns.
 */
export function withAlertName(
  operands: readonly string[],
  mode: MatcherMode,
  caller?: Pick<Invocation, 'isAmtool' | 'io'>,
): readonly string[] {
  return operands.flatMap((text, index) => {
    const mistake = mistakeIn(text, mode)
    const matchers = mistake === undefined ? [text] : matchersIn(text, mode)
    if (matchers.length > 0) return matchers
    if (index > 0) return text
    const byName = `alertname=${goQuote(text)}`
    if (!/[=~{]/.test(text)) return byName
    const cause = mistake?.includes('regexp') ? ` (${mistake})` : ', such as instance="db-1" or job=~"db.*"'
    const problem = `${text} is no valid matcher${cause}`
    if (!caller?.isAmtool) throw new CommandLineError(`${problem}. If it really is an alert's name, write '${byName}'`)
    caller.io.stderr(`amtool: warning: ${problem}, so it is read as the name of an alert\n`)
    return byName
  })
}

/** Returns none if the text is no list of matchers, nor one with a name, such as `DiskFull{job="node"}`. */
function matchersIn(text: string, mode: MatcherMode): readonly string[] {
  try {
    const hasName = /^[A-Z]\w*\{.*\}$/.test(text)
    return (hasName ? readTypedMatchers(text) : parseMatchers(text, mode)).map(String)
  } catch {
    return []
  }
}

/** Says why the text is not one matcher. Returns undefined if it is. */
function mistakeIn(text: string, mode: MatcherMode): string | undefined {
  try {
    parseMatcher(text, mode)
    return undefined
  } catch (error) {
    return errorMessage(error)
  }
}

export function readMatcher(text: string, mode: MatcherMode): Matcher {
  return orMatcherError(text, () => parseMatcher(text, mode))
}

/** Converts a matcher to the format of the API. */
export function wireMatcher({ name, value, type }: Matcher): WireMatcher {
  return { name, value, isRegex: type.endsWith('~'), isEqual: type.startsWith('=') }
}

/**
 * Parses `name=value` texts.
 * @param what the name of the pairs in the error message, such as `labels`
 */
export function readPairs(
  texts: readonly string[],
  { what, mode }: { readonly what: string; readonly mode: MatcherMode },
): Readonly<Record<string, string>> {
  const matchers = texts.map((text) => readMatcher(text, mode))
  if (matchers.some(({ type }) => type !== '=')) {
    throw new CommandLineError(`${what} must be specified as key=value pairs`)
  }
  return Object.fromEntries(matchers.map(({ name, value }) => [name, value]))
}

/**
 * Parses the time of a flag, such as `2026-01-31 03:00` or `22:00` in the local zone, `2026-01-31T03:00:00Z`, or `-2h`
 * for two hours ago.
 * @param flag the name of the flag, for the error message
 * @param day to which day a time of day belongs. By default, it is the next such time
 * @returns the time in RFC 3339 format with milliseconds, or undefined if the text is empty
 */
export function readTime(
  flag: string,
  text: string,
  day: Omit<TimeSetting, 'zone'> = { after: new SystemClock().now() },
): string | undefined {
  if (text === '') return undefined
  try {
    if (/^[+-]/.test(text)) return wireTime(new SystemClock().now() + readDuration(text))
    // A time in amtool's format keeps its offset.
    const typed = /T.*:.*:.*[Z:]/.test(text)
      ? undefined
      : readTypedTime(text, { zone: Location.parse('Local'), ...day })
    if (typed !== undefined) return wireTime(typed)
    return formatTime(parseTime('2006-01-02T15:04:05Z07:00', fromPrinted(text)), '2006-01-02T15:04:05.000Z07:00')
  } catch (error) {
    if (error instanceof AmbiguousTimeError) throw new CommandLineError(`--${flag}: ${error.message}`)
    throw new CommandLineError(
      `--${flag}: "${text}" is not a time such as 11:42, '2026-01-31 11:42', 2026-01-31T03:00:00Z, +2h or -30m`,
    )
  }
}

/**
 * Converts a time as commands print it, with the abbreviation of the local zone, to RFC 3339 format. Other texts stay
 * as they are.
 */
function fromPrinted(text: string): string {
  const [, date, clock, zone] = /^(\S+) (\S+) (\S+)$/.exec(text) ?? []
  if (zone === undefined) return text
  const local = Date.parse(`${date}T${clock}`)
  const print = localTimes({ output: 'simple', 'date.format': '2006-01-02 15:04:05 MST' })
  // When summer time ends, the clock shows one hour twice.
  return [local, local + hour].map(wireTime).find((time) => print(time) === text) ?? text
}

/** Like `readTime`, for the start of a period: at 22:00:05, `22:00` still means today. */
export function readStartTime(flag: string, text: string): string | undefined {
  return readTime(flag, text, { after: new SystemClock().now() - minute })
}

/** Like `readTime`, for a flag that looks back: `11:42` is the last time that the local clock showed this. */
export function readPastTime(flag: string, text: string, now = new SystemClock().now()): string | undefined {
  return readTime(flag, text, { before: now })
}

/** Lets a date such as `2026-01-31` mean the start of that day, for a flag that limits a period. */
export function withMidnight(time: string): string {
  return /^\d{4}-\d\d-\d\d$/.test(time) ? `${time} 00:00` : time
}

/** Formats a time in milliseconds since the epoch for the API. */
export function wireTime(instant: number): string {
  return new Date(instant).toISOString()
}

/** Runs a parser of matchers, and turns its error into a CommandLineError. */
export function orMatcherError<T>(text: string, parse: () => T): T {
  try {
    return parse()
  } catch (error) {
    const hint = /^\d+[smhdw]$/.test(text)
      ? `a duration needs its flag, such as --duration=${text}`
      : 'write name=value, such as instance=db-1, and put quotes around a text with spaces'
    throw new CommandLineError(/[=~]/.test(text) ? errorMessage(error) : `${errorMessage(error)} (${hint})`)
  }
}

/**
 * Returns the name of the user who runs this process. Containers often run as a user without a name, for which amtool
 * sends ''.
 */
export function userName(): string {
  try {
    return userInfo().username
  } catch {
    return ''
  }
}
