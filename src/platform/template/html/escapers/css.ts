// Escapes values in CSS. This file follows Go's html/template (css.go).

import { decodeCss } from '../context/decode-css.ts'
import { type Content, unsafePlaceholder } from './content.ts'

/** Escapes special characters in a CSS string with their hexadecimal codes. */
export function escapeCss({ text }: Content): string {
  return text.replace(/[\0\t\n\f\r"&'()+/:;<>{}\\]/g, (character, at: number) => {
    if (character === '\\') return '\\\\'
    // A space ends the escape if the next character could be read as a part of the escape.
    const end = /^[^0-9a-fA-F\t\n\f\r ]/.test(text.slice(at + 1, at + 2)) ? '' : ' '
    return `\\${character.charCodeAt(0).toString(16)}${end}`
  })
}

/**
 * Returns values such as `10px`, `#fff` or `inherit`. Replaces values that could end the declaration or run code by a
 * placeholder.
 */
export function filterCssValue({ text, type }: Content): string {
  if (type === 'css') return text
  const value = decodeCss(text)
  if (/[\0"'()/;<>@[\\\]`{}]|--/.test(value)) return unsafePlaceholder
  const names = value.replace(/\W/g, '').toLowerCase()
  return /expression|mozbinding/.test(names) ? unsafePlaceholder : value
}
