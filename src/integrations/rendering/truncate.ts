// Truncates texts to the length limits of vendors, like Alertmanager's notify/util.go.

import { goJson, type JsonValue } from '../../formats/go/json.ts'

const ellipsis = '…'

/** Truncates a text to `limit` characters (code points), including the ellipsis. */
export function truncateRunes(text: string, limit: number): string {
  if (text.length <= limit) return text
  // As in Alertmanager, the shortest texts get no ellipsis.
  return truncateTo(text, codePoints(limit), limit > 3 ? ellipsis : '')
}

/** A service's limit for a text. The size of a text must be the sum of the sizes of its characters. */
export interface Limit {
  readonly max: number
  readonly sizeOf: (text: string) => number
}

/** A limit in UTF-16 code units, in which an emoji counts twice. */
export function codeUnits(max: number): Limit {
  return { max, sizeOf: (text) => text.length }
}

/** A limit in characters (code points). */
export function codePoints(max: number): Limit {
  return { max, sizeOf: (text) => text.length - (text.match(/[\ud800-\udbff][\udc00-\udfff]/g)?.length ?? 0) }
}

/** A limit in bytes of UTF-8. */
export function utf8Bytes(max: number): Limit {
  return { max, sizeOf: Buffer.byteLength }
}

/** A limit for the bytes that a text takes inside a JSON string. */
export function bytesInJson(max: number): Limit {
  const quotes = 2
  return { max, sizeOf: (text) => jsonBytes(text) - quotes }
}

/** Truncates a text between two characters, so that it is within the limit with its ellipsis. */
export function truncateTo(text: string, { max, sizeOf }: Limit, mark: string = ellipsis): string {
  if (sizeOf(text) <= max) return text
  let remaining = max - sizeOf(mark)
  let truncated = ''
  for (const rune of text) {
    remaining -= sizeOf(rune)
    if (remaining < 0) break
    truncated += rune
  }
  return truncated + mark
}

/**
 * The limit for a text in a JSON document that may have `max` bytes.
 * @param documentWith returns the document with a text in it
 */
export function roomIn(documentWith: (text: string) => JsonValue, max: number): Limit {
  return bytesInJson(max - jsonBytes(documentWith('')))
}

function jsonBytes(value: JsonValue): number {
  return Buffer.byteLength(goJson(value))
}
