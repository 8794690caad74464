// Quoted-printable encoding (RFC 2045, 6.7), for texts that arrive in parts. nodemailer's encoder is not used, because
// it would take a tenth of all the time that a mail costs.

import type { WriteText } from '../../platform/template/compile/rendering.ts'

/** One less than RFC 2045 allows, so that a soft line break fits behind any line. */
const maxLineLength = 75

/** In characters. Shorter parts are joined, because each part that is encoded on its own ends a line. */
const minPartLength = 16_384

/**
 * Encodes the text that `writeText` writes, and passes it to `write` in parts that each begin a line, so that the
 * memory never holds all of it. Converts every kind of line break to CRLF, and adds no line break at the end.
 */
export function writeQuotedPrintable(writeText: (write: WriteText) => void, write: WriteText): void {
  let text = ''
  const encoded = (): string =>
    text
      .split(/\r\n?|\n/)
      .map(encodeLine)
      .join('\r\n')
  writeText((part) => {
    // A CR may be the first half of a line break.
    if (text.length >= minPartLength && !text.endsWith('\r')) {
      write(`${encoded()}=\r\n`)
      text = ''
    }
    text += part
  })
  write(encoded())
}

/** Encodes a line, and breaks it softly if it is too long. */
function encodeLine(line: string): string {
  const encoded = line.replaceAll('=', '=3D').replace(/[^\t -~]+|[\t ]$/g, encodeBytes)
  let broken = ''
  let start = 0
  while (encoded.length - start > maxLineLength) {
    const full = start + maxLineLength
    // A soft line break must not split the three characters of a byte.
    const end = encoded[full - 1] === '=' ? full - 1 : encoded[full - 2] === '=' ? full - 2 : full
    broken += `${encoded.slice(start, end)}=\r\n`
    start = end
  }
  return broken + encoded.slice(start)
}

function encodeBytes(characters: string): string {
  return Buffer.from(characters).toString('hex').toUpperCase().replace(/../g, '=$&')
}
