// The template functions base64encode and base64decode. Like Go's base64.URLEncoding, they use the URL-safe alphabet
// with padding.

import { bytesOf, textOf } from '../../../formats/go/text/go-string.ts'

const alphabet = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_'

export function encodeBase64(text: string): string {
  const bytes = bytesOf(text)
  let encoded = ''
  for (let i = 0; i < bytes.length; i += 3) {
    const [a = 0, b = 0, c = 0] = bytes.subarray(i, i + 3)
    const bits = (a << 16) | (b << 8) | c
    const left = Math.min(bytes.length - i, 3)
    for (let digit = 0; digit <= left; digit++) encoded += alphabet[(bits >> (18 - digit * 6)) & 63]
    encoded += '='.repeat(3 - left)
  }
  return encoded
}

/**
 * Decodes a text, and ignores line breaks in it.
 * @throws an Error with Go's message, which has the position of the invalid byte
 */
export function decodeBase64(text: string): string {
  const input = bytesOf(text)
  const decoded: number[] = []
  let at = 0
  while (at < input.length) at = decodeFour(input, at, decoded)
  return textOf(Uint8Array.from(decoded))
}

/** Decodes up to four digits from `start`, appends their bytes, and returns the position of the next four. */
function decodeFour(input: Uint8Array, start: number, decoded: number[]): number {
  const digits: number[] = []
  let at = start
  while (digits.length < 4) {
    if (at === input.length) {
      if (digits.length === 0) return at
      throw corrupt(at - digits.length)
    }
    const character = String.fromCharCode(input[at++] as number)
    const digit = alphabet.indexOf(character)
    if (digit >= 0) digits.push(digit)
    else if (character === '=') {
      at = skipPadding(input, at, digits.length)
      break
    } else if (character !== '\n' && character !== '\r') throw corrupt(at - 1)
  }
  const [a = 0, b = 0, c = 0, d = 0] = digits
  const bytes = [(a << 2) | (b >> 4), ((b & 15) << 4) | (c >> 2), ((c & 3) << 6) | d]
  for (const byte of bytes.slice(0, digits.length - 1)) decoded.push(byte)
  return at
}

/**
 * Checks the text after the first `=`. If there were only two digits before it, a second `=` is required. Nothing else
 * may follow, except line breaks. Returns the end of the text.
 */
function skipPadding(input: Uint8Array, start: number, digits: number): number {
  let at = start
  const skipBreaks = (): void => {
    while (input[at] === 10 || input[at] === 13) at++
  }
  if (digits < 2) throw corrupt(at - 1)
  if (digits === 2) {
    skipBreaks()
    if (at === input.length) throw corrupt(at)
    if (input[at] !== 0x3d) throw corrupt(at - 1)
    at++
  }
  skipBreaks()
  if (at < input.length) throw corrupt(at)
  return at
}

function corrupt(at: number): Error {
  return new Error(`illegal base64 data at input byte ${at}`)
}
