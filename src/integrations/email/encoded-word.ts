// Encodes header values that contain more than printable ASCII (RFC 2047), like Go's mime.QEncoding with UTF-8. In
// headers with addresses, only names and comments are encoded.

import { findNames, type NameInList } from './address.ts'

const opening = '=?utf-8?q?'
const closing = '?='

/** RFC 2047 limits an encoded word to 75 characters, including `opening` and `closing`. */
const maxContentLength = 75 - opening.length - closing.length

/**
 * Returns printable ASCII unchanged, and any other text as one or more encoded words. Line breaks are encoded, too, so
 * a value cannot add further headers.
 */
export function encodeHeaderText(text: string): string {
  return isPrintable(text) ? text : encodeAsWords(text)
}

/** Returns any text as encoded words, between which a line can be folded. */
export function encodeAsWords(text: string): string {
  return encodeWords(text, /^(?![=?_])[!-~]$/)
}

/**
 * Like encodeHeaderText, for a list of addresses. An encoded word must not contain an address (RFC 2047, 5), so one
 * beyond ASCII stays in UTF-8 (RFC 6532). A text that is no such list is encoded as a whole.
 */
export function encodeAddressHeader(text: string): string {
  if (isPrintable(text)) return text
  const line = text.trim()
  let names: readonly NameInList[]
  try {
    names = findNames(line)
  } catch {
    return encodeHeaderText(text)
  }
  let result = ''
  let at = 0
  for (const { start, end, name } of names) {
    if (start < at || isPrintable(line.slice(start, end))) continue
    // White space must separate an encoded word from what is next to it.
    result += `${line.slice(at, start).trimEnd()} ${encodeWords(name, /^[A-Za-z0-9!*+/-]$/)} `
    at = end
  }
  return (result + line.slice(at)).trim()
}

function isPrintable(text: string): boolean {
  return /^[\t -~]*$/.test(text)
}

/** @param literal matches a character that needs no encoding */
function encodeWords(text: string, literal: RegExp): string {
  const words: string[] = []
  let word = ''
  // The loop goes over code points, because a character must not be split across encoded words.
  for (const character of text) {
    const encoded = encodeCharacter(character, literal)
    if (word.length + encoded.length > maxContentLength) {
      words.push(word)
      word = ''
    }
    word += encoded
  }
  return [...words, word].map((content) => opening + content + closing).join(' ')
}

function encodeCharacter(character: string, literal: RegExp): string {
  if (character === ' ') return '_'
  if (literal.test(character)) return character
  return [...Buffer.from(character)].map((byte) => `=${byte.toString(16).toUpperCase().padStart(2, '0')}`).join('')
}
