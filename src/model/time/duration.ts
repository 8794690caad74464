// Parses and formats durations in two formats. Most of the configuration uses Prometheus's format (model.Duration:
// `1d12h`). A few options and messages use Go's format (time.Duration: `36h0m0s`). Command line flags use a third
// format, see app/options.

import { goQuote } from '../../formats/go/text/quote.ts'
import { formatNanoseconds, parseNanoseconds } from '../../formats/go/time/duration.ts'
import { type Duration, day, hour, minute, second } from './instant.ts'

const nanosecondsPerMillisecond = 1_000_000n
/** Go counts nanoseconds in an int64, which is enough for 292 years. */
const maxDuration = Number((2n ** 63n - 1n) / nanosecondsPerMillisecond)

/** The units in the order in which a duration has to list them. */
const prometheusUnits = [
  { unit: 'y', milliseconds: 365 * day, onlyWithoutRemainder: true },
  { unit: 'w', milliseconds: 7 * day, onlyWithoutRemainder: true },
  { unit: 'd', milliseconds: day, onlyWithoutRemainder: false },
  { unit: 'h', milliseconds: hour, onlyWithoutRemainder: false },
  { unit: 'm', milliseconds: minute, onlyWithoutRemainder: false },
  { unit: 's', milliseconds: second, onlyWithoutRemainder: false },
  { unit: 'ms', milliseconds: 1, onlyWithoutRemainder: false },
] as const

/** Matches as much of a text as is valid, with a group for the amount of each unit. In `1h5min`, that is `1h`. */
const validStart = new RegExp(prometheusUnits.map(({ unit }) => `(?:(\\d+)${unit}(?=\\d|$))?`).join(''))

/**
 * Parses a duration such as `1y2w3d4h5m6s7ms`. Each unit may occur once, and larger units come first. `0` needs no
 * unit. There are no negative durations and no fractions. Throws an Error with the message of Prometheus's
 * ParseDuration (common/model/time.go). A text that is both malformed and too large is reported as malformed.
 */
export function parseDuration(text: string): Duration {
  if (text === '') throw new Error('empty duration string')
  if (text === '0') return 0
  const [valid = '', ...amounts] = validStart.exec(text) ?? []
  if (valid !== text || amounts.some(exceedsUint64)) throw new Error(syntaxError(text, text.slice(valid.length)))
  const total = prometheusUnits.reduce((sum, { milliseconds }, at) => sum + Number(amounts[at] ?? 0) * milliseconds, 0)
  if (total > maxDuration) throw new Error('duration out of range')
  return total
}

/** Tests the Number first, because converting a million digits to a BigInt is slow. */
function exceedsUint64(digits = '0'): boolean {
  return Number(digits) === Number.POSITIVE_INFINITY || BigInt(digits) >= 2n ** 64n
}

/** Describes the mistake at the start of `rest`, which follows the valid part of the text. */
function syntaxError(text: string, rest: string): string {
  const written = /^\d+(\D+)/.exec(rest)?.[1]
  if (written === undefined || prometheusUnits.some(({ unit }) => unit === written))
    return `not a valid duration string: ${goQuote(text)}`
  return `unknown unit ${goQuote(written)} in duration ${goQuote(text)}`
}

/**
 * Formats a duration as `1h30m`, `4h` or `0s`. Weeks and years are used only if there is no remainder, so 90 days are
 * `90d`. Follows Prometheus's model.Duration.String.
 */
export function formatDuration(duration: Duration): string {
  const total = Math.floor(Math.abs(duration))
  if (total === 0) return '0s'
  const units = prometheusUnits.filter((each) => !each.onlyWithoutRemainder || total % each.milliseconds === 0)
  const parts = units.map(({ unit, milliseconds }, index) => {
    const amount = Math.floor((total % (units[index - 1]?.milliseconds ?? Number.POSITIVE_INFINITY)) / milliseconds)
    return amount === 0 ? '' : `${amount}${unit}`
  })
  return (duration < 0 ? '-' : '') + parts.join('')
}

/**
 * Parses a duration such as `1h30m`, `-1.5s`, `100us` or `0`, like Go's time.ParseDuration. Throws an Error with Go's
 * message if the text is invalid.
 */
export function parseGoDuration(text: string): Duration {
  const nanoseconds = parseNanoseconds(text)
  const milliseconds = nanoseconds / nanosecondsPerMillisecond
  return Number(milliseconds) + Number(nanoseconds % nanosecondsPerMillisecond) / 1e6
}

/**
 * Formats a duration as `1m30s`, `1.5s`, `250ms` or `0s`, like Go's time.Duration.String. The text is precise to the
 * nanosecond.
 */
export function formatGoDuration(duration: Duration): string {
  const milliseconds = Math.trunc(duration)
  const rest = Math.round((duration - milliseconds) * 1e6)
  return formatNanoseconds(BigInt(milliseconds) * nanosecondsPerMillisecond + BigInt(rest))
}
