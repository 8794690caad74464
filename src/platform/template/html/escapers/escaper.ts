// What all escapers share.

import { type CallContext, type GoType, Scalar, type Value } from '../../../../formats/go/value/value.ts'
import { printed } from '../../printed.ts'

/** Makes a value harmless in one language. In `href="…"`, the escapers for URLs run before the one for attributes. */
export type Escaper = (value: Value, budget: Pick<CallContext, 'spend'>) => string

/** What is written for a value that no escaping makes safe. It is Go's word, which people can search for. */
export const rejected = 'ZgotmplZ'

/** Returns the text to escape. Unlike in plain text, a missing value is empty. */
export function textToEscape(value: Value): string {
  return value === undefined ? '' : printed(value)
}

/** Whether the template vouches for a value, with safeHtml or safeUrl. */
export function isTrustedAs(type: GoType, value: Value): boolean {
  return value instanceof Scalar && value.type === type
}

/** Returns the code of a character in hexadecimal digits. */
export function hexCode(character: string): string {
  return character.charCodeAt(0).toString(16)
}
