// The template function humanizeDuration, which prints 3725 as `1h 2m 5s`, and 0.25 as `250ms`.

import { formatFloat } from '../../../formats/go/format/float-text.ts'
import { durationType, inUnits } from '../../../formats/go/time/duration-type.ts'
import { typeName } from '../../../formats/go/value/inspect-value.ts'
import { int64Type, Scalar, uint64Type, type Value } from '../../../formats/go/value/value.ts'
import { parseFloat64 } from './parse-float.ts'

/** The units of a duration of at least a minute, in seconds. */
const wholeUnits = Object.entries({ d: 86_400n, h: 3600n, m: 60n, s: 1n })

/** The units of shorter durations. Each is a thousandth of the previous one. */
const decimalUnits = ['s', 'ms', 'us', 'ns', 'ps', 'fs', 'as', 'zs', 'ys']

/**
 * Formats seconds, which can be a number, a numeric string or a Go duration.
 * @throws an Error if the value has another type
 */
export function humanizeDuration(value: Value): string {
  const seconds = secondsIn(value)
  if (!Number.isFinite(seconds)) return formatFloat(seconds, 'g', -1)
  const size = Math.abs(seconds)
  return size < 60 ? inOneUnit(seconds, 0) : `${seconds < 0 ? '-' : ''}${inWholeUnits(size)}`
}

function inOneUnit(amount: number, unit: number): string {
  const isTooSmall = amount !== 0 && Math.abs(amount) < 1 && unit + 1 < decimalUnits.length
  return isTooSmall ? inOneUnit(amount * 1000, unit + 1) : `${formatFloat(amount, 'g', 4)}${decimalUnits[unit]}`
}

function inWholeUnits(seconds: number): string {
  // In Alertmanager on x86-64, a number that is too large for an int64 becomes the smallest one.
  let rest = BigInt(seconds < 2 ** 63 ? Math.trunc(seconds) : -(2 ** 63))
  const parts: string[] = []
  for (const [unit, size] of wholeUnits) {
    if (parts.length > 0 || rest / size !== 0n) parts.push(`${rest / size}${unit}`)
    rest %= size
  }
  return parts.join(' ')
}

function secondsIn(value: Value): number {
  if (typeof value === 'string') return parseFloat64(value)
  if (typeof value === 'number' || typeof value === 'bigint') return Number(value)
  if (value instanceof Scalar && typeof value.value === 'bigint') {
    if (value.type === durationType) return inUnits(value.value, 1_000_000_000n)
    if (value.type === int64Type || value.type === uint64Type) return Number(value.value)
  }
  throw new Error(`can't convert ${typeName(value)} to float`)
}
