// The template functions print, println and printf, as specified at https://pkg.go.dev/fmt. A mistake in a format is no
// failure: it is reported in the output, as in `%!s(MISSING)`.

import { integerIn, textIn, typeName, unwrapped } from '../value/inspect-value.ts'
import type { Value } from '../value/value.ts'
import { type Directive, directiveAt, hasMisplacedIndex, numberInIndex } from './directive.ts'
import { operandLayout } from './operand-layout.ts'
import { enclosed, type Layout, Output } from './output.ts'
import { plainStyle, styleOf } from './style.ts'

const defaultStyle = plainStyle('v')

/** The largest width or precision that `*` takes from an operand. */
const maxSize = 1_000_000

/** Prints the operands like Go's Sprint, with a space between two operands if neither is a string. */
export function sprint(operands: readonly Value[]): string {
  if (operands.length === 1 && typeof operands[0] === 'string') return operands[0]
  const output = new Output()
  for (let index = 0; index < operands.length; index++) {
    if (index > 0 && !isText(operands[index - 1]) && !isText(operands[index])) output.add(' ')
    output.add(operandLayout(operands[index], defaultStyle))
  }
  return output.text
}

/** Prints the operands like Go's Sprintln, with spaces between them and a newline at the end. */
export function sprintln(operands: readonly Value[]): string {
  const output = new Output()
  for (let index = 0; index < operands.length; index++) {
    if (index > 0) output.add(' ')
    output.add(operandLayout(operands[index], defaultStyle))
  }
  return `${output.text}\n`
}

/** Formats the operands like Go's Sprintf. Throws an Error if the output is too long, or a value cannot be printed. */
export function sprintf(format: string, operands: readonly Value[]): string {
  const cursor = new OperandCursor(operands)
  let lastBracket: number | undefined
  const output = new Output()
  let position = 0
  for (let start = format.indexOf('%'); start >= 0; start = format.indexOf('%', position)) {
    output.add(format.slice(position, start))
    // Most directives are as simple as `%s`, and matching the pattern would take longer than printing them.
    const next = format.charAt(start + 1)
    if (next === '%' || (next >= 'a' && next <= 'z' && cursor.hasNext)) {
      output.add(next === '%' ? next : operandLayout(cursor.take(), plainStyle(next)))
      position = start + 2
      continue
    }
    // `includes` is much faster than `lastIndexOf`, and few formats have brackets.
    lastBracket ??= format.includes(']') ? format.lastIndexOf(']') : -1
    const directive = directiveAt(format, start, lastBracket)
    output.add(applyDirective(directive, cursor))
    position = directive.end
  }
  output.add(format.slice(position))
  const { surplus } = cursor
  if (surplus !== undefined) output.add(surplusLayout(surplus))
  return output.text
}

function isText(operand: Value): boolean {
  return textIn(unwrapped(operand)) !== undefined
}

/** Takes the directive's operands from the cursor. */
function applyDirective(directive: Directive, cursor: OperandCursor): Layout {
  const { flags, verb } = directive
  const foundWidth = cursor.seek(directive.widthIndex)
  const width = sizeOf(directive.width, cursor)
  const foundPrecision = cursor.seek(directive.precisionIndex)
  const size = sizeOf(directive.precision, cursor)
  const precision = size !== undefined && size >= 0 ? size : undefined
  const foundAll = cursor.seek(directive.verbIndex) && foundWidth && foundPrecision

  let errors = ''
  if (directive.width === '*' && width === undefined) errors += '%!(BADWIDTH)'
  if (directive.precision === '*' && precision === undefined) errors += '%!(BADPREC)'
  if (verb === '') return `${errors}%!(NOVERB)`
  if (verb === '%') return `${errors}%`
  if (!foundAll || hasMisplacedIndex(directive)) return `${errors}%!${verb}(BADINDEX)`
  if (!cursor.hasNext) return `${errors}%!${verb}(MISSING)`
  return enclosed(errors, operandLayout(cursor.take(), styleOf({ verb, flags, width: width ?? 0, precision })))
}

/** Returns a width or a precision, or undefined if it is absent or its operand is unsuitable. */
function sizeOf(written: string | undefined, cursor: OperandCursor): number | undefined {
  if (written === undefined) return undefined
  if (written !== '*') return Number(written)
  const size = integerIn(cursor.take())
  return size !== undefined && size >= -maxSize && size <= maxSize ? Number(size) : undefined
}

/** Reports the operands that the format has not used, as in `%!(EXTRA int=3, <nil>)`. */
function surplusLayout(operands: readonly Value[]): Layout {
  const element = (index: number): Layout => {
    const value = unwrapped(operands[index])
    return enclosed(value === undefined ? '' : `${typeName(value)}=`, operandLayout(value, defaultStyle))
  }
  return { open: '%!(EXTRA ', count: operands.length, element, separator: ', ', close: ')' }
}

/** Hands out the operands of a format in order. After an index such as `[2]`, it continues from that operand. */
class OperandCursor {
  readonly #operands: readonly Value[]
  #position = 0
  #isSequential = true

  constructor(operands: readonly Value[]) {
    this.#operands = operands
  }

  get hasNext(): boolean {
    return this.#position < this.#operands.length
  }

  /** The operands that are left over by mistake. A format with an index need not use them all. */
  get surplus(): readonly Value[] | undefined {
    return this.#isSequential && this.hasNext ? this.#operands.slice(this.#position) : undefined
  }

  /** Returns the next operand, or nil after the last one. */
  take(): Value {
    return unwrapped(this.#operands[this.#position++])
  }

  /** Moves to the index, if there is one. Returns false, without moving, if the index names no operand. */
  seek(index: string | undefined): boolean {
    if (index === undefined) return true
    this.#isSequential = false
    const number = numberInIndex(index)
    if (number === undefined || number < 1 || number > this.#operands.length) return false
    this.#position = number - 1
    return true
  }
}
