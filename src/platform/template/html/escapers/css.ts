// Escapes values in styles (https://www.w3.org/TR/css-syntax-3/#escaping).

import type { Value } from '../../../../formats/go/value/value.ts'
import { hexCode, rejected, textToEscape } from './escaper.ts'

/** What could begin a string, a comment, a block, a function or a tag, or end the declaration. */
const structure = /[\0"'()/;<>@[\\\]`{}]|--/
/** Older browsers run code for these words. */
const executable = /expression|mozbinding/i
/** A code point has up to six digits, and is at most 10ffff. One space after it only marks its end. */
const cssEscape = /\\(?:((?:10|0[\da-f])[\da-f]{4}|[\da-f]{1,5})(?:\r\n|[ \t\n\f\r])?|(.?))/gis

/** Outside of strings, only words and quantities pass, such as `1px solid #ccc`. */
export function asCssValue(value: Value): string {
  const text = textToEscape(value).replace(cssEscape, (_, digits, character) => {
    return character ?? String.fromCodePoint(Number.parseInt(digits, 16)).toWellFormed()
  })
  return structure.test(text) || executable.test(text.replace(/\W/g, '')) ? rejected : text
}

/** In a string. A space ends an escape wherever the next character could be taken as a part of it. */
export function inCssString(value: Value): string {
  const text = textToEscape(value)
  return text.replace(/[\0\t\n\f\r"&'()+/:;<>\\{}]/g, (character, index) => {
    if (character === '\\') return '\\\\'
    const endsClearly = /[^\da-f \t\n\f\r]/i.test(text.charAt(index + 1))
    return `\\${hexCode(character)}${endsClearly ? '' : ' '}`
  })
}
