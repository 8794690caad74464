// Counts the values of a JSON text without decoding them, so that a text with too many values can be rejected before it
// takes memory.

const quote = 0x22
const comma = 0x2c
const backslash = 0x5c
const squareOpen = 0x5b
const squareClose = 0x5d
const curlyOpen = 0x7b
const curlyClose = 0x7d

/** In bytes. One step takes about a millisecond. */
const bytesPerStep = 524_288

/**
 * Whether the first value of a text contains more than `limit` values. This function counts only commas. So it may
 * return false for a text that exceeds the limit through nested lists and objects. The result is not specified for a
 * text with a syntax error.
 */
export function* hasMoreValues(bytes: Uint8Array, limit: number): Generator<void, boolean, void> {
  // Every value takes at least one byte, and a comma another one.
  if (bytes.length < 2 * limit) return false
  let depth = 0
  let isInString = false
  let commas = 0
  for (let i = 0, stepEnd = bytesPerStep; i < bytes.length; i++) {
    if (i >= stepEnd) {
      yield
      stepEnd += bytesPerStep
    }
    const byte = bytes[i]
    if (byte === quote) isInString = !isInString
    else if (isInString) {
      if (byte === backslash) i++
    } else if (byte === comma) {
      if (++commas >= limit) return true
    } else if (byte === squareOpen || byte === curlyOpen) depth++
    else if ((byte === squareClose || byte === curlyClose) && --depth === 0) return false
  }
  return false
}
