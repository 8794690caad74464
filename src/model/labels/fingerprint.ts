// The fingerprint of a label set: FNV-1a, 64 bits, as Prometheus computes it (common/model/signature.go, fnv.go).

/** A 64-bit hash as 16 lower-case hex digits. These strings sort in the same order as the hashes do as numbers. */
export type Fingerprint = string

/**
 * This byte is hashed after each name and each value. Without it, the labels `ab="c"` and `a="bc"` would have equal
 * fingerprints. UTF-8 text never contains this byte.
 */
const separator = 0xff

/** FNV's 64-bit prime is 2^40 + 0x1b3. This is its lower part. */
const lowPrime = 0x1b3

/**
 * The hash that is being computed: its low and its high 32 bits. Every received alert is hashed, and a BigInt would
 * take longer.
 */
const hash = new Int32Array(2)

/** Returns the fingerprint of label names and their values. Both arrays must be sorted by name. */
export function fingerprintOf(names: readonly string[], values: readonly string[]): Fingerprint {
  hash[0] = 0x84222325
  hash[1] = 0xcbf29ce4
  for (let i = 0; i < names.length; i++) {
    addText(names[i] as string)
    addText(values[i] as string)
  }
  return hex(hash[1] >>> 16, hash[1] & 0xffff, hash[0] >>> 16, hash[0] & 0xffff)
}

/**
 * Adds the UTF-8 bytes of a text and the separator to the hash. Most texts are ASCII, whose characters are their bytes.
 */
function addText(text: string): void {
  if (!addCharacters(text, 0x7f)) addCharacters(utf8Bytes(text), 0xff)
}

/** Adds each character as a byte, and then the separator. For one above `max`, returns false and adds nothing. */
function addCharacters(text: string, max: 0x7f | 0xff): boolean {
  let low = hash[0] as number
  let high = hash[1] as number
  let allBits = 0
  for (let at = 0, { length } = text; at < length; at++) {
    const byte = text.charCodeAt(at)
    allBits |= byte
    high = highOfProduct(high, low ^ byte)
    low = Math.imul(low ^ byte, lowPrime)
  }
  if (allBits > max) return false
  hash[1] = highOfProduct(high, low ^ separator)
  hash[0] = Math.imul(low ^ separator, lowPrime)
  return true
}

/** Multiplies a 64-bit number by the prime, and returns the high 32 bits of the 64-bit result. */
function highOfProduct(high: number, low: number): number {
  const carry = (Math.imul(low >>> 16, lowPrime) + (Math.imul(low & 0xffff, lowPrime) >>> 16)) >>> 16
  return (Math.imul(high, lowPrime) + (low << 8) + carry) | 0
}

/** Returns a string with one character for each UTF-8 byte of a text. */
function utf8Bytes(text: string): string {
  let bytes = ''
  for (const byte of new TextEncoder().encode(text)) bytes += String.fromCharCode(byte)
  return bytes
}

/** Formats four 16-bit numbers as 16 hex digits. A single call creates the string, without intermediate ones. */
function hex(h3: number, h2: number, h1: number, h0: number): string {
  return String.fromCharCode(
    digit(h3 >>> 12),
    digit(h3 >>> 8),
    digit(h3 >>> 4),
    digit(h3),
    digit(h2 >>> 12),
    digit(h2 >>> 8),
    digit(h2 >>> 4),
    digit(h2),
    digit(h1 >>> 12),
    digit(h1 >>> 8),
    digit(h1 >>> 4),
    digit(h1),
    digit(h0 >>> 12),
    digit(h0 >>> 8),
    digit(h0 >>> 4),
    digit(h0),
  )
}

/** Returns the character code of the hex digit for the lowest four bits. */
function digit(bits: number): number {
  const value = bits & 0xf
  return value < 10 ? 0x30 + value : 0x57 + value
}
