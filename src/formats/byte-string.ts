// Byte strings: strings with one character for each byte. Go's strings are bytes, and Node.js reads and writes HTTP
// headers in this form.

import { bytesOf } from './go/text/go-string.ts'

/** Returns the bytes of a text in UTF-8, or those of a Go string. */
export function toByteString(text: string): string {
  return /\P{ASCII}/u.test(text) ? Buffer.from(bytesOf(text)).toString('latin1') : text
}

/** Reads bytes as UTF-8. Invalid sequences become U+FFFD. */
export function fromByteString(bytes: string): string {
  return Buffer.from(bytes, 'latin1').toString('utf8')
}
