// Quotes a text like the error messages of Go's package time. Control characters and non-ASCII bytes
// become `\xNN`.

import { bytesOf } from '../text/go-string.ts'

export function quoteTimeText(text: string): string {
  let quoted = '"'
  for (const byte of bytesOf(text)) {
    const character = String.fromCharCode(byte)
    if (byte < 0x20 || byte >= 0x80) quoted += `\\x${byte.toString(16).padStart(2, '0')}`
    else quoted += character === '"' || character === '\\' ? `\\${character}` : character
  }
  return `${quoted}"`
}
