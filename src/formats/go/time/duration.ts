// Parses and formats Go's time.Duration, such as `1h2m3.5s`. Values are in nanoseconds.

import { quoteTimeText } from './quote-time-text.ts'

const microsecond = 1_000n
const millisecond = 1_000_000n
const second = 1_000_000_000n
const minute = 60n * second

const units: ReadonlyMap<string, bigint> = new Map([
  ['ns', 1n],
  ['us', microsecond],
  ['\u00b5s', microsecond],
  ['\u03bcs', microsecond],
  ['ms', millisecond],
  ['s', second],
  ['m', minute],
  ['h', 60n * minute],
])

/**
 * Parses a duration such as `1h30m`, `-1.5s`, `100us` or `0`, like Go's time.ParseDuration. Throws an Error with Go's
 * message.
 */
export function parseNanoseconds(text: string): bigint {
  if (/^[-+]?0$/.test(text)) return 0n
  const problem = (reason: string): Error => new Error(`time: ${reason} duration ${quoteTimeText(text)}`)
  const sign = text.startsWith('-') ? -1n : 1n
  let total = 0n
  // A new term begins wherever a number follows a unit.
  for (const term of text.replace(/^[-+]/, '').split(/(?<=[^\d.])(?=[\d.])/)) {
    const [, whole, fraction = '', name = ''] = /^(?=\.?\d)(\d*)\.?(\d*)([^.]*)/.exec(term) ?? []
    if (whole === undefined) throw problem('invalid')
    const unit = units.get(name)
    if (unit === undefined) throw problem(name === '' ? 'missing unit in' : `unknown unit ${quoteTimeText(name)} in`)
    total += (sign * BigInt(whole + fraction) * unit) / 10n ** BigInt(fraction.length)
    if (total !== BigInt.asIntN(64, total)) throw problem('invalid')
  }
  return total
}

/** Formats a duration as `1m30s`, `1.5s`, `250ms` or `0s`, like Go's Duration.String. */
export function formatNanoseconds(nanoseconds: bigint): string {
  if (nanoseconds === 0n) return '0s'
  const sign = nanoseconds < 0n ? '-' : ''
  const size = nanoseconds < 0n ? -nanoseconds : nanoseconds
  if (size < microsecond) return `${sign}${size}ns`
  if (size < millisecond) return `${sign}${decimal(size, 3)}\u00b5s`
  if (size < second) return `${sign}${decimal(size, 6)}ms`
  const seconds = `${decimal(size % minute, 9)}s`
  const minutes = size / minute
  if (minutes === 0n) return sign + seconds
  return minutes < 60n ? `${sign}${minutes}m${seconds}` : `${sign}${minutes / 60n}h${minutes % 60n}m${seconds}`
}

/** Returns `value` / 10^`places` in decimal digits, without trailing zeros. */
function decimal(value: bigint, places: number): string {
  const digits = value.toString().padStart(places + 1, '0')
  const fraction = digits.slice(-places).replace(/0+$/, '')
  return digits.slice(0, -places) + (fraction === '' ? '' : `.${fraction}`)
}
