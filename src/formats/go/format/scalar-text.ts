// The verbs of printf for strings, numbers and booleans. Each kind of value has a table of its verbs.

import { bytesOf, runeCount } from '../text/go-string.ts'
import { canBackquote, goQuote, goQuoteRune, goQuoteToAscii, isPrintable } from '../text/quote.ts'
import type { Complex, Scalar } from '../value/value.ts'
import { type FloatForm, formatFloat } from './float-text.ts'
import { checkSize } from './output.ts'
import type { Style } from './style.ts'

type Verbs<T> = ReadonlyMap<string, (value: T, style: Style) => string>

const stringVerbs: Verbs<string> = new Map([
  ['v', (text, style) => (style.notation === 'source' ? quoted(text, style) : shortened(text, style))],
  ['s', shortened],
  ['q', quoted],
  ['x', hexBytes],
  ['X', (text, style) => hexBytes(text, style).toUpperCase()],
])

const integerVerbs: Verbs<bigint> = new Map([
  ['v', inRadix(10, () => '')],
  ['d', inRadix(10, () => '')],
  ['b', inRadix(2, ({ isAlternate }) => (isAlternate ? '0b' : ''))],
  ['o', inRadix(8, octalZero)],
  ['O', inRadix(8, (style, digits) => `0o${octalZero(style, digits)}`)],
  ['x', inRadix(16, ({ isAlternate }) => (isAlternate ? '0x' : ''))],
  ['X', inRadix(16, ({ isAlternate }) => (isAlternate ? '0X' : ''))],
  ['c', (code, style) => aligned(characterOf(code) ?? '\ufffd', style)],
  ['q', (code, style) => aligned(goQuoteRune(characterOf(code) ?? '\ufffd', { ascii: style.isExplicit }), style)],
  ['U', codePointName],
])

/** Each form has its default precision. -1 stands for the fewest digits that identify the number. */
const floatVerbs: Verbs<number> = new Map([
  ['v', inForm('g', -1)],
  ['e', inForm('e', 6)],
  ['E', inForm('E', 6)],
  ['f', inForm('f', 6)],
  ['F', inForm('f', 6)],
  ['g', inForm('g', -1)],
  ['G', inForm('G', -1)],
  ['x', inForm('x', -1)],
  ['X', inForm('X', -1)],
  ['b', inForm('b', -1)],
])

/** Formats and pads a value. Returns undefined if the verb does not apply to the value's type. */
export function scalarText(value: Scalar['value'], style: Style): string | undefined {
  const { verb } = style
  if (typeof value === 'string') {
    const text = stringVerbs.get(verb)?.(value, style)
    return text === undefined ? undefined : aligned(text, style)
  }
  if (typeof value === 'bigint') return integerVerbs.get(verb)?.(value, style)
  if (typeof value === 'number') return floatVerbs.get(verb)?.(value, style)
  if (typeof value === 'object') return complexText(value, style)
  return verb === 'v' || verb === 't' ? aligned(String(value), style) : undefined
}

/** Whether the verb applies to strings. */
export function isStringVerb(verb: string): boolean {
  return stringVerbs.has(verb)
}

/** Pads a text to the style's width. `filler` is the character to put before the text. */
export function aligned(text: string, style: Style, filler: string = style.padding === 'zeros' ? '0' : ' '): string {
  if (style.width === 0) return text
  const missing = Math.max(style.width - runeCount(text), 0)
  return style.padding === 'spaces-after' ? text + ' '.repeat(missing) : filler.repeat(missing) + text
}

/** Keeps as many characters as the precision allows. */
export function shortened(text: string, { precision }: Style): string {
  if (precision === undefined || precision >= text.length) return text
  let end = 0
  for (let kept = 0; kept < precision; kept++) end += (text.codePointAt(end) ?? 0) > 0xffff ? 2 : 1
  return text.slice(0, end)
}

function quoted(whole: string, style: Style): string {
  const text = shortened(whole, style)
  if (style.isAlternate && canBackquote(text)) return `\`${text}\``
  return style.isExplicit ? goQuoteToAscii(text) : goQuote(text)
}

/** Prints `up` as `7570`, `0x7570`, `75 70` or `0x75 0x70`. The precision counts bytes. */
function hexBytes(text: string, { precision, isAlternate, isSpaced }: Style): string {
  const bytes = bytesOf(text).subarray(0, precision)
  if (bytes.length === 0) return ''
  const prefix = isAlternate ? '0x' : ''
  const separator = isSpaced ? ` ${prefix}` : ''
  const stride = separator.length + 2
  const length = bytes.length * stride - separator.length
  checkSize(length)
  const digits = Buffer.from(bytes).toString('hex')
  if (!isSpaced) return prefix + digits
  // A buffer avoids millions of small strings for a long text.
  const spaced = Buffer.alloc(length, `00${separator}`)
  for (let at = 0; at < digits.length; at++) spaced[Math.floor(at / 2) * stride + (at % 2)] = digits.charCodeAt(at)
  return prefix + spaced.toString('latin1')
}

function signOf(isNegative: boolean, { isExplicit, isSpaced }: Style): string {
  if (isNegative) return '-'
  if (isExplicit) return '+'
  return isSpaced ? ' ' : ''
}

/** How many places the flag `0` fills after the sign. A prefix does not count, so `%#04x` of 10 is `0x000a`. */
function placesAfter(sign: string, { padding, width }: Style): number {
  return padding === 'zeros' ? width - sign.length : 0
}

function inRadix(radix: number, prefixOf: (style: Style, digits: string) => string) {
  return (value: bigint, style: Style): string => {
    // The precision is the minimum number of digits, and zero needs none.
    if (style.precision === 0 && value === 0n) return ' '.repeat(style.width)
    const sign = signOf(value < 0n, style)
    const digits = (value < 0n ? -value : value)
      .toString(radix)
      .padStart(style.precision ?? placesAfter(sign, style), '0')
    const text = sign + prefixOf(style, digits) + digits
    return aligned(style.verb === 'X' ? text.toUpperCase() : text, style, ' ')
  }
}

function octalZero({ isAlternate }: Style, digits: string): string {
  return isAlternate && !digits.startsWith('0') ? '0' : ''
}

/** Returns undefined for a surrogate, and for a number outside Unicode. */
function characterOf(code: bigint): string | undefined {
  if (code < 0n || code > 0x10ffffn) return undefined
  const character = String.fromCodePoint(Number(code))
  return character.isWellFormed() ? character : undefined
}

/** Prints 8364 as `U+20AC`, or as `U+20AC '€'`. */
function codePointName(code: bigint, style: Style): string {
  const digits = BigInt.asUintN(64, code).toString(16).toUpperCase()
  const character = style.isAlternate ? characterOf(code) : undefined
  const sample = character !== undefined && isPrintable(character) ? ` '${character}'` : ''
  return aligned(`U+${digits.padStart(Math.max(style.precision ?? 0, 4), '0')}${sample}`, style, ' ')
}

function inForm(form: FloatForm, defaultPrecision: number) {
  return (value: number, style: Style): string => {
    const sign = signOf(value < 0 || Object.is(value, -0), style)
    if (Number.isNaN(value)) return aligned(`${sign}NaN`, style, ' ')
    if (!Number.isFinite(value)) return aligned(`${sign || '+'}Inf`, style, ' ')
    const usual = formatFloat(Math.abs(value), form, style.precision ?? defaultPrecision)
    const digits = style.isAlternate ? withPoint(usual, form, style) : usual
    return aligned(sign + digits.padStart(placesAfter(sign, style), '0'), style)
  }
}

/** The digits before the point, those after it, and the exponent. Only an exponent has a sign. */
const floatParts = /^(\w+?)(?:\.(\w+))?([ep][+-]\d+)?$/i

/** Applies the flag `#` to a float: it always has a point, and `%g` and `%x` have trailing zeros. */
function withPoint(text: string, form: FloatForm, { precision }: Style): string {
  if (form === 'b') return text
  const [, whole = '', fraction = '', exponent = ''] = floatParts.exec(text) ?? []
  let places = form === 'x' ? (precision ?? 4) : 0
  if (form === 'g' || form === 'G') {
    const leadingZeros = Math.max((whole + fraction).search(/[1-9]/), 0)
    places = (precision ?? 6) + leadingZeros - whole.length
  }
  return `${whole}.${fraction.padEnd(places, '0')}${exponent}`
}

function complexText({ real, imaginary }: Complex, style: Style): string | undefined {
  const part = floatVerbs.get(style.verb)
  return part && `(${part(real, style)}${part(imaginary, { ...style, isExplicit: true })}i)`
}
