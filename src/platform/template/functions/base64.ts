// The template functions base64encode and base64decode. They use the alphabet for URLs, with padding (RFC 4648, 5).

import { bytesOf, textOf } from '../../../formats/go/text/go-string.ts'

/** Encodes the bytes of a text. */
export function encodeBase64(text: string): string {
  const digits = Buffer.from(bytesOf(text)).toString('base64url')
  return digits.padEnd(Math.ceil(digits.length / 4) * 4, '=')
}

/**
 * Decodes a text, and ignores line breaks in it.
 * @throws an Error with Go's message, which has the position of the invalid byte
 */
export function decodeBase64(text: string): string {
  // Node's decoder skips whatever is invalid, so the text is checked first.
  const position = invalidPosition(text)
  if (position !== undefined) throw new Error(`illegal base64 data at input byte ${position}`)
  return textOf(Buffer.from(text, 'base64url'))
}

/** The digits, and up to two padding signs. Line breaks may be anywhere. */
const form = /^([\w\r\n-]*)(=[\r\n]*)?(=[\r\n]*)?/

/** Returns the position that Go reports for an invalid text. Only ASCII precedes it, so characters count as bytes. */
function invalidPosition(text: string): number | undefined {
  const [, digits = '', ...signs] = form.exec(text) ?? []
  const inLastGroup = digits.replace(/[\r\n]+/g, '').length % 4
  const required = inLastGroup < 2 ? 0 : 4 - inLastGroup
  const padding = signs.slice(0, required).filter((sign) => sign !== undefined)
  const end = digits.length + padding.join('').length
  const isHalfPadded = required === 2 && padding.length === 1
  // `ZA=x` is reported at its `=`, and `ZA!` at the `!`.
  if (end < text.length) return isHalfPadded ? end - 1 : end
  // `ZA=` is reported at its end, and `ZA` at the start of the incomplete group.
  if (isHalfPadded) return end
  return inLastGroup > 0 && padding.length === 0 ? end - inLastGroup : undefined
}
