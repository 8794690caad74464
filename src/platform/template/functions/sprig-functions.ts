// The template functions that Tocsin adds to Alertmanager's. Their arguments and results are those of Sprig 3.3, the
// library that people know from Helm.

import { integerIn, isTrue, typeName, unwrapped } from '../../../formats/go/value/inspect-value.ts'
import { anyType, type GoFunction, int64Type, Scalar, type Value } from '../../../formats/go/value/value.ts'
import { parseInteger } from '../syntax/constant-value.ts'

export const sprigFunctions: Readonly<Record<string, GoFunction>> = {
  default: {
    parameters: [anyType, anyType],
    isVariadic: true,
    call: ([fallback, given]) => (isTrue(unwrapped(given)) ? given : fallback),
  },
  add: {
    parameters: [anyType],
    isVariadic: true,
    call: (terms) => int64(terms.map(toInteger).reduce((sum, term) => sum + term, 0n)),
  },
  sub: { parameters: [anyType, anyType], call: ([from, amount]) => int64(toInteger(from) - toInteger(amount)) },
}

/** A longer text is not parsed, because BigInt is slow for thousands of digits. */
const maxNumberLength = 200

function int64(value: bigint): Scalar {
  return new Scalar(int64Type, BigInt.asIntN(64, value))
}

/** Converts as Sprig does: the number 2.7 is 2 and the text "2.0" is 2, but "2.7" and anything unreadable are 0. */
function toInteger(argument: Value): bigint {
  const value = unwrapped(argument)
  if (typeof value === 'boolean') return BigInt(value)
  if (typeof value === 'number') return Math.abs(value) < 2 ** 63 ? BigInt(Math.trunc(value)) : -(2n ** 63n)
  if (typeof value !== 'string') return typeName(value) === 'time.Duration' ? 0n : (integerIn(value) ?? 0n)
  const parsed = (value.length <= maxNumberLength && parseInteger(value.replace(/\.0+$/, ''))) || 0n
  return parsed === BigInt.asIntN(64, parsed) ? parsed : 0n
}
