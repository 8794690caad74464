// Formats floating-point numbers like Go's strconv.FormatFloat: with exact digits, and rounding half to even.

/** A format of strconv.FormatFloat. */
export type FloatForm = 'b' | 'e' | 'E' | 'f' | 'g' | 'G' | 'x' | 'X'

/** A number as decimal digits. The digits d1, d2, d3… stand for the number 0.d1d2d3… × 10^point. */
interface Digits {
  readonly digits: string
  readonly point: number
}

/** The smallest positive exponent for which `%g` without a precision uses scientific notation. */
const minExponentOfG = 6

/** `%g` prints 0.0001, but 1e-05. */
const maxLeadingZerosOfG = 3

/**
 * Formats a number like strconv.FormatFloat.
 * @param precision the number of digits after the point, or for `g` the total number of digits. With -1, the result has
 * the fewest digits that identify the number.
 */
export function formatFloat(value: number, form: FloatForm, precision: number): string {
  if (Number.isNaN(value)) return 'NaN'
  if (!Number.isFinite(value)) return value > 0 ? '+Inf' : '-Inf'
  const sign = value < 0 || Object.is(value, -0) ? '-' : ''
  const size = Math.abs(value)
  switch (form) {
    case 'b':
      return sign + binary(size)
    case 'x':
      return sign + hexadecimal(size, precision)
    case 'X':
      return sign + hexadecimal(size, precision).toUpperCase()
    case 'e':
      return sign + withExponent(precision < 0 ? shortest(size) : rounded(size, precision + 1), precision)
    case 'E':
      return formatFloat(value, 'e', precision).toUpperCase()
    case 'f':
      return sign + plain(precision < 0 ? shortest(size) : roundedAfterPoint(size, precision), precision)
    case 'g':
      return sign + compact(size, precision)
    case 'G':
      return formatFloat(value, 'g', precision).toUpperCase()
    default:
      return form satisfies never
  }
}

/** Formats a number for `%g`: without trailing zeros, and with an exponent only if it is very small or large. */
function compact(size: number, precision: number): string {
  const maxWholeDigits = precision < 0 ? minExponentOfG : Math.max(precision, 1)
  const { digits, point } = precision < 0 ? shortest(size) : rounded(size, maxWholeDigits)
  const notation = -point > maxLeadingZerosOfG || point > maxWholeDigits ? withExponent : plain
  return notation({ digits: digits.endsWith('0') ? digits.replace(/0+$/, '') : digits, point }, -1)
}

/** Formats digits with an exponent, such as `1.25e+07`. Precision -1 prints all digits. */
function withExponent({ digits, point }: Digits, precision: number): string {
  const first = digits[0] ?? '0'
  const rest = precision < 0 ? digits.slice(1) : digits.slice(1, precision + 1).padEnd(precision, '0')
  const exponent = /^0*$/.test(digits) ? 0 : point - 1
  const size = String(Math.abs(exponent)).padStart(2, '0')
  return `${first}${rest === '' ? '' : `.${rest}`}e${exponent < 0 ? '-' : '+'}${size}`
}

function plain({ digits, point }: Digits, precision: number): string {
  const whole = point > 0 ? digits.slice(0, point).padEnd(point, '0') : '0'
  const fraction = point >= 0 ? digits.slice(point) : '0'.repeat(-point) + digits
  const shown = precision < 0 ? fraction : fraction.slice(0, precision).padEnd(precision, '0')
  return shown === '' ? whole : `${whole}.${shown}`
}

/** Returns the fewest digits that identify the number. JavaScript's own conversion finds them. */
function shortest(size: number): Digits {
  if (size === 0) return { digits: '', point: 0 }
  const [mantissa = '', exponent = '0'] = size.toExponential().split('e')
  return { digits: mantissa.replace('.', ''), point: Number(exponent) + 1 }
}

/** Returns the first `count` digits of a number, rounded. */
function rounded(size: number, count: number): Digits {
  if (size === 0) return { digits: '0'.repeat(Math.min(count, 1)), point: 1 }
  const { point } = exactPoint(size)
  return roundedAfterPoint(size, count - point, count)
}

function exactPoint(size: number): { point: number } {
  return { point: Number(size.toExponential(20).split('e')[1]) + 1 }
}

/** No double has more decimal places than this, so all further digits are zeros. */
const maxDecimalPlaces = 1100

function roundedAfterPoint(size: number, places: number, count?: number): Digits {
  const { mantissa, exponent } = split(size)
  const kept = Math.min(places, maxDecimalPlaces)
  // numerator / denominator = size × 10^kept = mantissa × 2^exponent × 10^kept
  let numerator = mantissa
  let denominator = 1n
  if (exponent > 0) numerator <<= BigInt(exponent)
  else denominator <<= BigInt(-exponent)
  if (kept > 0) numerator *= 10n ** BigInt(kept)
  else denominator *= 10n ** BigInt(-kept)
  const quotient = roundedQuotient(numerator, denominator)
  if (quotient === 0n) return { digits: '', point: 0 }
  const digits = quotient.toString()
  const result = { digits, point: digits.length - kept }
  // Rounding up may add a digit, as from 9.99 to 10.0.
  return count !== undefined && digits.length > count ? { digits: digits.slice(0, count), point: result.point } : result
}

/** Splits a number into a mantissa and an exponent, so that size = mantissa × 2^exponent. */
function split(size: number): { mantissa: bigint; exponent: number } {
  const view = new DataView(new ArrayBuffer(8))
  view.setFloat64(0, size)
  const bits = view.getBigUint64(0)
  const biased = Number(bits >> 52n)
  const fraction = bits & 0xfffffffffffffn
  return biased === 0
    ? { mantissa: fraction, exponent: -1074 }
    : { mantissa: fraction | (1n << 52n), exponent: biased - 1075 }
}

/** Formats a number for `%b`, such as `4503599627370496p-52`. */
function binary(size: number): string {
  const { mantissa, exponent } = split(size)
  return `${mantissa}p${exponent < 0 ? '-' : '+'}${Math.abs(exponent)}`
}

/** Formats a number for `%x`, such as `0x1.8p+01`. */
function hexadecimal(size: number, precision: number): string {
  const { mantissa, exponent } = split(size)
  const bitsAfterPoint = mantissa.toString(2).length - 1
  // Thirteen digits hold all the bits of a double.
  const places = precision < 0 ? 13 : Math.min(precision, 13)
  const digits = roundedQuotient(mantissa * 16n ** BigInt(places), 2n ** BigInt(bitsAfterPoint)).toString(16)
  // Rounding can turn 1.ff into 2.0, which is 1.0 with the next exponent.
  const power = size === 0 ? 0 : exponent + bitsAfterPoint + Number(digits.startsWith('2'))
  const fraction = digits.slice(1).replace(/0+$/, '').padEnd(precision, '0')
  const suffix = `p${power < 0 ? '-' : '+'}${String(Math.abs(power)).padStart(2, '0')}`
  return `0x${size === 0 ? 0 : 1}${fraction && `.${fraction}`}${suffix}`
}

/** Divides, and rounds a half to the even neighbour. */
function roundedQuotient(numerator: bigint, denominator: bigint): bigint {
  const quotient = numerator / denominator
  const twice = (numerator % denominator) * 2n
  return twice > denominator || (twice === denominator && quotient % 2n === 1n) ? quotient + 1n : quotient
}
