// Escapes values in scripts. Characters that mean something in HTML are escaped too, so no value can end the element.

import { GoTime } from '../../../../formats/go/time/go-time.ts'
import { dereference } from '../../../../formats/go/value/inspect-value.ts'
import type { Value } from '../../../../formats/go/value/value.ts'
import { BudgetError } from '../../budget.ts'
import { jsonText } from '../../functions/json-text.ts'
import { type Escaper, hexCode, textToEscape } from './escaper.ts'

const shortEscapes: Readonly<Record<string, string>> = { '\t': '\\t', '\n': '\\n', '\f': '\\f', '\r': '\\r' }

/** As an expression, a value is JSON. One with a method `String`, such as labels, is that string, except a time. */
export const asExpression: Escaper = (value, budget) => {
  const target = dereference(value).value
  const isText = typeof target === 'object' && target.type.methods.has('String') && !(target instanceof GoTime)
  try {
    const json = jsonText(isText ? textToEscape(value) : value, (work) => budget.spend(work))
    // The spaces keep a number or a word apart from its neighbours, as in `x-{{ -1 }}`.
    return /^["[{]/.test(json) ? json : ` ${json} `
  } catch (error) {
    if (error instanceof BudgetError || error instanceof RangeError) throw error
    // The message names a type or a limit, and has no text of the value.
    return ` /* ${(error as Error).message} */null `
  }
}

/** In single or double quotes. */
export function inScriptString(value: Value): string {
  return escaped(value, /[\\/]/g).replace(/`/g, codeEscape)
}

/** In back quotes. */
export function inTemplateLiteral(value: Value): string {
  return inScriptString(value).replace(/[{$}]/g, codeEscape)
}

/** In a regular expression, where the value matches itself. If it stayed empty, `//` would begin a comment. */
export function inRegexp(value: Value): string {
  return escaped(value, /[-\\/$()*.?[\]^{|}]/g) || '(?:)'
}

/** @param punctuation the characters that only need a backslash */
function escaped(value: Value, punctuation: RegExp): string {
  return textToEscape(value)
    .replace(punctuation, '\\$&')
    .replace(/[\0-\x1f"&'+<>\u2028\u2029]/g, codeEscape)
}

function codeEscape(character: string): string {
  return shortEscapes[character] ?? `\\u${hexCode(character).padStart(4, '0')}`
}
