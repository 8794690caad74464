// Decodes text in the encoding that its byte order mark indicates. Editors and shells on Windows write such marks.

import { textOf } from './go/text/go-string.ts'

/**
 * Decodes UTF-16 if the bytes begin with its byte order mark, and otherwise UTF-8. By default, the mark is removed, and
 * invalid bytes become U+FFFD.
 * @param options those of TextDecoder: `fatal` throws a TypeError for invalid bytes, and `ignoreBOM` keeps the mark
 */
export function decodeByMark(
  bytes: Uint8Array,
  options: { readonly fatal?: boolean; readonly ignoreBOM?: boolean } = {},
): string {
  return new TextDecoder(encodingOf(bytes), options).decode(bytes)
}

/** Like `decodeByMark`, but returns a Go string, which keeps the bytes that are not UTF-8: see go-string.ts. */
export function decodeKeepingBytes(bytes: Uint8Array): string {
  return encodingOf(bytes) === 'utf-8' ? textOf(bytes).replace(/^\ufeff/, '') : decodeByMark(bytes)
}

/** Says which line of a Go string is not UTF-8. Returns undefined if all are. */
export function encodingProblem(text: string): string | undefined {
  if (text.isWellFormed()) return undefined
  const line = text.split('\n').findIndex((each) => !each.isWellFormed()) + 1
  return `line ${line} is not UTF-8, but maybe Windows-1252, so letters such as ü become \ufffd`
}

function encodingOf(bytes: Uint8Array): string {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return 'utf-16le'
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return 'utf-16be'
  return 'utf-8'
}
