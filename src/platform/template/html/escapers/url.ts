// Escapes values in URLs (RFC 3986).

import { escapedByte } from '../../../../formats/go/text/go-string.ts'
import type { Value } from '../../../../formats/go/value/value.ts'
import { urlType } from '../../functions/text-functions.ts'
import { hexCode, isTrustedAs, rejected, textToEscape } from './escaper.ts'

/** Whatever precedes a colon without a slash may be a scheme, such as `javascript`. */
const unsafeScheme = /^(?!(?:https?|mailto):)[^:/]*:/iu

/** At the start of a URL, where the value could choose the scheme. */
export function withSafeScheme(value: Value): string {
  const url = textToEscape(value)
  return unsafeScheme.test(url) && !isTrustedAs(urlType, value) ? `#${rejected}` : url
}

/** Before the query. Keeps the URL's delimiters and escapes, but not `'`, `(` and `)`, which can end it in CSS. */
export function inPath(value: Value): string {
  return textToEscape(value).replace(/[^-\w.~!#$%&*+,/:;=?@[\]]|%(?![\da-fA-F]{2})/gu, percentEncoded)
}

/** In the query or the fragment, where only a trusted URL can add parameters. */
export function inQuery(value: Value): string {
  if (isTrustedAs(urlType, value)) return inPath(value)
  const text = textToEscape(value)
  // Most labels are plain words, and testing is faster than replacing.
  return /^[-\w.~]*$/.test(text) ? text : text.replace(/[^-\w.~]/gu, percentEncoded)
}

/** In a list of images with their sizes, such as `small.png 1x, large.png 2x`. A trusted URL is a single image. */
export function inSrcset(value: Value): string {
  if (isTrustedAs(urlType, value)) return inPath(value).replaceAll(',', percentEncoded)
  return textToEscape(value).replace(/([ \t\n\f\r]*)([^ \t\n\f\r,]*)([^,]*)/g, (_, space, url, size) =>
    unsafeScheme.test(url) || /[^ \t\n\f\ra-z\d]/i.test(size) ? `#${rejected}` : space + inPath(url) + size,
  )
}

function percentEncoded(character: string): string {
  if (character < '\x80') return `%${hexCode(character).padStart(2, '0')}`
  const byte = escapedByte(character)
  return byte === undefined ? encodeURIComponent(character.toWellFormed()).toLowerCase() : `%${byte.toString(16)}`
}
