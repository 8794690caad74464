// Decodes text in the encoding that its byte order mark indicates. Editors and shells on Windows write such marks.

import { getBOMEncoding, legacyHookDecode } from '@exodus/bytes/encoding-lite.js'
import { textOf } from './go/text/go-string.ts'

/**
 * Decodes UTF-16 if the bytes begin with its byte order mark, and otherwise UTF-8. The mark stays in the text.
 * @param fatal whether invalid bytes throw a TypeError. Otherwise, they become U+FFFD
 */
export function decodeKeepingMark(bytes: Uint8Array, { fatal }: { readonly fatal: boolean }): string {
  return new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8', { fatal, ignoreBOM: true }).decode(bytes)
}

/** Returns a Go string without the mark. It keeps the bytes that are not UTF-8: see go-string.ts. */
export function decodeKeepingBytes(bytes: Uint8Array): string {
  return getBOMEncoding(bytes)?.startsWith('utf-16') ? legacyHookDecode(bytes) : textOf(bytes).replace(/^\ufeff/, '')
}

/** Says which line of a Go string is not UTF-8. Returns undefined if all are. */
export function encodingProblem(text: string): string | undefined {
  if (text.isWellFormed()) return undefined
  const line = text.split('\n').findIndex((each) => !each.isWellFormed()) + 1
  return `line ${line} is not UTF-8, but maybe Windows-1252, so letters such as ü become \ufffd`
}
