// Reads the numbers in a template, which are written as in Go: 10, 0x1f, 1_000, 2.5e3, 1+2i.

import { parseFloat64 } from '../functions/parse-float.ts'
import type { NumberNode } from './nodes.ts'

/** A constant has no type yet. These are its values in the types that can hold it. */
type NumberValue = Pick<NumberNode, 'int' | 'uint' | 'float' | 'complex'>

const noValue: NumberValue = { int: undefined, uint: undefined, float: undefined, complex: undefined }

/** Parses a number. Returns undefined if it is invalid, and 'overflow' if it is too large for every type. */
export function parseNumber(text: string): NumberValue | 'overflow' | undefined {
  const integer = parseInteger(text)
  if (integer !== undefined) {
    // With a sign, it must fit into an int.
    const value = { ...realValue(integer), ...(/^[-+]/.test(text) && { uint: undefined }) }
    return (value.int ?? value.uint) === undefined ? 'overflow' : value
  }
  if (text.endsWith('i')) return complexValue('0', text.slice(0, -1))
  const float = floatIn(text)
  if (float === undefined) return undefined
  // Go also reports a wrong octal number, such as 08, as an overflow.
  return /^[-+]?[\d_]+$/.test(text) ? 'overflow' : realValue(float)
}

/** Parses a complex constant, such as `1+2i`. Returns undefined if it is invalid. */
export function parseComplex(text: string): NumberValue | undefined {
  const secondSign = text.search(/(?<=[^eEpP])[-+]/)
  return secondSign < 0 ? undefined : complexValue(text.slice(0, secondSign), text.slice(secondSign, -1))
}

/** Returns the code point of a character constant. Every numeric type can represent it. */
export function characterConstant(code: number): NumberValue {
  return realValue(code)
}

/** Parses an integer with the syntax of Go: 10, 0x1f, 0o17, 017, 0b11, 1_000. */
export function parseInteger(text: string): bigint | undefined {
  const [, sign, digits] = /^([-+]?)(0x[\da-f_]+|0o[0-7_]+|0b[01_]+|0[0-7_]*|[1-9][\d_]*)$/i.exec(text) ?? []
  if (digits === undefined || /__|_$/.test(digits)) return undefined
  const size = BigInt(digits.replaceAll('_', '').replace(/^0(?=\d)/, '0o'))
  return sign === '-' ? -size : size
}

function realValue(number: number | bigint): NumberValue {
  const float = Number(number)
  if (!Number.isInteger(float)) return { ...noValue, float }
  const whole = BigInt(number)
  const int = BigInt.asIntN(64, whole) === whole ? whole : undefined
  const uint = BigInt.asUintN(64, whole) === whole ? whole : undefined
  return { int, uint, float, complex: undefined }
}

function complexValue(realText: string, imaginaryText: string): NumberValue | undefined {
  const real = floatIn(realText)
  const imaginary = floatIn(imaginaryText)
  if (real === undefined || imaginary === undefined) return undefined
  return { ...(imaginary === 0 ? realValue(real) : noValue), complex: { real, imaginary } }
}

function floatIn(text: string): number | undefined {
  try {
    return parseFloat64(text)
  } catch {
    return undefined
  }
}
