// Reads the constants in a template, which are written as in Go: "a\n", 'a', 10, 0x1f, 1_000, 2.5e3, 1+2i.

import { goQuote } from '../../../formats/go/text/quote.ts'
import { goUnquote, goUnquoteRune } from '../../../formats/go/text/unquote.ts'
import { complexType, Scalar } from '../../../formats/go/value/value.ts'
import { parseFloat64 } from '../functions/parse-float.ts'
import type { Token } from './split-template.ts'
import { SyntaxMistake } from './syntax-mistake.ts'
import type { ConstantValue } from './tree.ts'

/** Returns the value of a token, or undefined if it is not a constant. Throws a SyntaxMistake for an invalid one. */
export function constantValue(token: Token): ConstantValue | undefined {
  const { kind, text } = token
  if (kind === 'string') return { value: stringValue(token) }
  if (text === 'true' || text === 'false') return { value: text === 'true' }
  if (text === 'nil') return { value: undefined }
  if (kind !== 'number' && kind !== 'character') return undefined
  const number = kind === 'number' ? numberValue(text) : characterValue(text)
  if (typeof number === 'string') throw new SyntaxMistake(number, token)
  return number
}

/** Returns the text in a string token. Throws a SyntaxMistake if it has an invalid escape. */
export function stringValue(token: Token): string {
  const value = goUnquote(token.text)
  if (value === undefined) throw new SyntaxMistake('invalid syntax', token)
  return value
}

/** Parses an integer with the syntax of Go: 10, 0x1f, 0o17, 017, 0b11, 1_000. */
export function parseInteger(text: string): bigint | undefined {
  const [, sign, digits] = /^([-+]?)(0x[\da-f_]+|0o[0-7_]+|0b[01_]+|0[0-7_]*|[1-9][\d_]*)$/i.exec(text) ?? []
  if (digits === undefined || /__|_$/.test(digits)) return undefined
  const size = BigInt(digits.replaceAll('_', '').replace(/^0(?=\d)/, '0o'))
  return sign === '-' ? -size : size
}

function characterValue(text: string): ConstantValue | string {
  const code = goUnquoteRune(text)
  if (typeof code === 'number') return { value: BigInt(code), integer: BigInt(code) }
  return code === 'malformed' ? `malformed character constant: ${text}` : code
}

/** Returns the value of a number, or an error message. */
function numberValue(text: string): ConstantValue | string {
  if (text.endsWith('i')) return complexValue(text)
  const whole = parseInteger(text)
  const number = whole ?? floatIn(text)
  if (number === undefined) return `illegal number syntax: ${goQuote(text)}`
  const integer = asInt64(number)
  const hasSign = /^[-+]/.test(text)
  // Go reports 08 as an overflow too. An integer that only fits a uint64 is accepted here, and fails when it is used.
  const isWrongOctal = whole === undefined && !/[.ep]/i.test(text)
  const isTooLarge = whole !== undefined && integer === undefined && (hasSign || whole >= 2n ** 64n)
  if (isWrongOctal || isTooLarge) return `integer overflow: ${goQuote(text)}`
  // After a sign, Go takes the digit e for an exponent: -0xe is a float.
  return { value: hasSign && /e/i.test(text) ? Number(number) : number, integer }
}

function complexValue(text: string): ConstantValue | string {
  // A sign after e, or after p in a hexadecimal number, belongs to the exponent.
  const secondSign = Math.max(0, text.search(/^[-+]?0x/i.test(text) ? /(?<=[^p])[-+]/i : /(?<=[^e])[-+]/i))
  const real = secondSign === 0 ? 0 : floatIn(text.slice(0, secondSign))
  const imaginary = floatIn(text.slice(secondSign, -1))
  if (real === undefined || imaginary === undefined) {
    return secondSign === 0 ? `illegal number syntax: ${goQuote(text)}` : 'syntax error scanning complex number'
  }
  return { value: new Scalar(complexType, { real, imaginary }), integer: imaginary === 0 ? asInt64(real) : undefined }
}

function asInt64(number: number | bigint): bigint | undefined {
  return number >= -(2 ** 63) && number < 2 ** 63 && Number.isInteger(Number(number)) ? BigInt(number) : undefined
}

function floatIn(text: string): number | undefined {
  try {
    return parseFloat64(text)
  } catch {
    return undefined
  }
}
