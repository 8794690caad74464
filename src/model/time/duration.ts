// Parses and formats durations in two formats. Most of the configuration uses Prometheus's format (model.Duration:
// `1d12h`). A few options and messages use Go's format (time.Duration: `36h0m0s`). Command line flags use a third
// format, see app/options.

import { goQuote } from '../../formats/go/text/quote.ts'
import { formatNanoseconds, parseNanoseconds } from '../../formats/go/time/duration.ts'
import type { Duration } from './instant.ts'

const nanosecondsPerMillisecond = 1_000_000n
const maxNanoseconds = 2n ** 63n - 1n
const maxUint64 = 2n ** 64n - 1n

const millisecondsPerDay = 24 * 60 * 60 * 1000

/** The units in the order in which a duration has to list them. */
const prometheusUnits = [
  { unit: 'y', milliseconds: 365 * millisecondsPerDay, onlyWithoutRemainder: true },
  { unit: 'w', milliseconds: 7 * millisecondsPerDay, onlyWithoutRemainder: true },
  { unit: 'd', milliseconds: millisecondsPerDay, onlyWithoutRemainder: false },
  { unit: 'h', milliseconds: 60 * 60 * 1000, onlyWithoutRemainder: false },
  { unit: 'm', milliseconds: 60 * 1000, onlyWithoutRemainder: false },
  { unit: 's', milliseconds: 1000, onlyWithoutRemainder: false },
  { unit: 'ms', milliseconds: 1, onlyWithoutRemainder: false },
] as const

/**
 * Parses a duration such as `1y2w3d4h5m6s7ms`. Each unit may occur once, and larger units come first. `0` needs no
 * unit. There are no negative durations and no fractions. Throws an Error with the message of Prometheus's
 * ParseDuration (common/model/time.go).
 */
export function parseDuration(text: string): Duration {
  if (text === '0') return 0
  if (text === '') throw new Error('empty duration string')
  const malformed = () => new Error(`not a valid duration string: ${goQuote(text)}`)

  let total = 0n
  let smallestAllowed = 0
  let rest = text
  while (rest !== '') {
    const digits = leadingDigits(rest)
    const count = BigInt(digits || '-1')
    if (count < 0n || count > maxUint64) throw malformed()
    rest = rest.slice(digits.length)
    const name = /^[^0-9]*/.exec(rest)?.[0] ?? ''
    if (name === '') throw malformed()
    rest = rest.slice(name.length)

    const position = prometheusUnits.findIndex(({ unit }) => unit === name)
    const unit = prometheusUnits[position]
    if (unit === undefined) throw new Error(`unknown unit ${goQuote(name)} in duration ${goQuote(text)}`)
    if (position < smallestAllowed) throw malformed()
    smallestAllowed = position + 1
    total += count * BigInt(unit.milliseconds) * nanosecondsPerMillisecond
    if (total > maxNanoseconds) throw new Error('duration out of range')
  }
  return Number(total / nanosecondsPerMillisecond)
}

/**
 * Formats a duration as `1h30m`, `4h` or `0s`. Weeks and years are used only if there is no remainder, so 90 days are
 * `90d`. Follows Prometheus's model.Duration.String.
 */
export function formatDuration(duration: Duration): string {
  let left = Math.trunc(Math.abs(duration))
  if (left === 0) return '0s'
  let text = duration < 0 ? '-' : ''
  for (const { unit, milliseconds, onlyWithoutRemainder } of prometheusUnits) {
    if (onlyWithoutRemainder && left % milliseconds !== 0) continue
    const count = Math.trunc(left / milliseconds)
    if (count === 0) continue
    text += `${count}${unit}`
    left -= count * milliseconds
  }
  return text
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

function leadingDigits(text: string): string {
  return /^[0-9]*/.exec(text)?.[0] ?? ''
}
