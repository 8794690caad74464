// Represents Go strings as JavaScript strings. A Go string can hold any bytes, and a template can cut a string inside a
// character. A byte b (0x80 to 0xff) that is not part of a valid UTF-8 character becomes the lone surrogate U+DC00 + b.
// `toWellFormed()` replaces these surrogates by U+FFFD. Go's encoders do the same with the invalid bytes.

const escapeBase = 0xdc00

/** Returns the length in bytes, like Go's `len`. */
export function byteLength(text: string): number {
  let length = text.length
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i)
    if (unit < 0x80) continue
    if (unit < 0x800) length += 1
    else if (isPair(text, i)) {
      length += 2
      i++
    } else if (!isEscapedByte(unit)) length += 2
  }
  return length
}

/** Returns the bytes of a Go string. */
export function bytesOf(text: string): Uint8Array {
  if (text.isWellFormed()) return new TextEncoder().encode(text)
  const bytes: number[] = []
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i)
    if (isEscapedByte(unit) && !isPair(text, i - 1)) {
      bytes.push(unit - escapeBase)
      continue
    }
    const character = isPair(text, i) ? text.slice(i, i + 2) : (text[i] as string)
    i += character.length - 1
    for (const byte of new TextEncoder().encode(character)) bytes.push(byte)
  }
  return Uint8Array.from(bytes)
}

/** Returns the Go string that consists of these bytes. */
export function textOf(bytes: Uint8Array): string {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes)
  } catch {
    return decodeWithEscapes(bytes)
  }
}

/** How many UTF-16 units String.fromCharCode receives at once. The call stack limits the number of arguments. */
const unitsPerCall = 8192

function decodeWithEscapes(bytes: Uint8Array): string {
  const pieces: string[] = []
  const units = new Uint16Array(unitsPerCall)
  let count = 0
  for (let at = 0; at < bytes.length;) {
    const length = characterLength(bytes, at)
    const point = length === 0 ? escapeBase + (bytes[at] as number) : codePointAt(bytes, at, length)
    at += Math.max(length, 1)
    if (point > 0xffff) units[count++] = 0xd7c0 + (point >> 10)
    units[count++] = point > 0xffff ? 0xdc00 + (point & 0x3ff) : point
    if (count < unitsPerCall - 1 && at < bytes.length) continue
    pieces.push(String.fromCharCode.apply(undefined, units.subarray(0, count) as unknown as number[]))
    count = 0
  }
  return pieces.join('')
}

/** Returns the character that consists of the `length` bytes at `start`. */
function codePointAt(bytes: Uint8Array, start: number, length: number): number {
  const first = bytes[start] as number
  // Unless the character is ASCII, its first byte begins with as many 1 bits as the character has bytes.
  let point = length === 1 ? first : first & (0x7f >> length)
  for (let i = 1; i < length; i++) point = (point << 6) | ((bytes[start + i] as number) & 0x3f)
  return point
}

/** Returns the byte that a lone surrogate represents, or undefined for any other character. */
export function escapedByte(character: string): number | undefined {
  const unit = character.charCodeAt(0)
  return character.length === 1 && isEscapedByte(unit) ? unit - escapeBase : undefined
}

/** Returns the length in characters, like Go's utf8.RuneCountInString. */
export function runeCount(text: string): number {
  let count = text.length
  for (let i = 0; i + 1 < text.length; i++) {
    if (text.charCodeAt(i) >= 0xd800 && isPair(text, i)) {
      count--
      i++
    }
  }
  return count
}

function isPair(text: string, index: number): boolean {
  if (index < 0 || index + 1 >= text.length) return false
  const high = text.charCodeAt(index)
  const low = text.charCodeAt(index + 1)
  return high >= 0xd800 && high <= 0xdbff && low >= 0xdc00 && low <= 0xdfff
}

function isEscapedByte(unit: number): boolean {
  return unit >= 0xdc80 && unit <= 0xdcff
}

/** Returns the length in bytes of the character at `start`, or 0 if there is no valid character. */
function characterLength(bytes: Uint8Array, start: number): number {
  const first = bytes[start] as number
  if (first < 0x80) return 1
  const length =
    first >= 0xc2 && first <= 0xdf ? 2 : first >= 0xe0 && first <= 0xef ? 3 : first >= 0xf0 && first <= 0xf4 ? 4 : 0
  if (length === 0 || start + length > bytes.length) return 0
  for (let i = 1; i < length; i++) if (((bytes[start + i] as number) & 0xc0) !== 0x80) return 0
  const second = bytes[start + 1] as number
  if (first === 0xe0 && second < 0xa0) return 0
  if (first === 0xed && second > 0x9f) return 0
  if (first === 0xf0 && second < 0x90) return 0
  if (first === 0xf4 && second > 0x8f) return 0
  return length
}
