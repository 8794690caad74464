// Truncates texts to the length limits of vendors, like Alertmanager's notify/util.go.

import { goJson, type JsonValue } from '../../formats/go/json.ts'

const ellipsis = '…'
/**
 * The number of bytes of the ellipsis in UTF-8. truncateRunes compares this number with a limit in characters, although
 * the units differ, because Alertmanager does so, too.
 */
const ellipsisBytes = 3

/** Truncates a text to `limit` characters (code points), including the ellipsis. */
export function truncateRunes(text: string, limit: number): string {
  // A text never has more code points than UTF-16 units. This check avoids the slow counting of code points for most texts.
  if (text.length <= limit) return text
  const runes = [...text]
  if (runes.length <= limit) return text
  return limit <= ellipsisBytes ? runes.slice(0, limit).join('') : `${runes.slice(0, limit - 1).join('')}${ellipsis}`
}

/** Truncates a text to `limit` bytes of UTF-8, including the ellipsis. */
export function truncateBytes(text: string, limit: number): string {
  if (Buffer.byteLength(text) <= limit) return text
  if (limit < ellipsisBytes) return '.'.repeat(limit)
  let bytes = 0
  let truncated = ''
  for (const rune of text) {
    bytes += Buffer.byteLength(rune)
    if (bytes > limit - ellipsisBytes) break
    truncated += rune
  }
  return truncated + ellipsis
}

/**
 * Truncates a text so that the JSON document around it has at most `limit` bytes. If the document exceeds the limit even
 * without the text, only the ellipsis remains of the text.
 * @param documentWith returns the document with a text in it
 */
export function truncateToFit(text: string, documentWith: (text: string) => JsonValue, limit: number): string {
  const excess = jsonBytes(documentWith(text)) - limit
  if (excess <= 0) return text
  const quotes = 2
  let remaining = jsonBytes(text) - quotes - excess - ellipsisBytes
  let truncated = ''
  for (const rune of text) {
    remaining -= jsonBytes(rune) - quotes
    if (remaining < 0) break
    truncated += rune
  }
  return truncated + ellipsis
}

function jsonBytes(value: JsonValue): number {
  return Buffer.byteLength(goJson(value))
}
