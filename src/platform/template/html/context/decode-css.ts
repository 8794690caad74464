// Decodes the escapes in CSS (\26, \"), as Go's html/template does (css.go decodeCSS).

/** Returns a text with its escapes decoded. */
export function decodeCss(text: string): string {
  return text.replace(/\\(?:([0-9a-fA-F]{1,6})(\r\n|[\t\n\f\r ])?|([\s\S])|$)/gu, (_, hex, space, character) => {
    if (hex === undefined) return character ?? ''
    const code = Number.parseInt(hex, 16)
    if (code <= 0x10ffff) return codePoint(code)
    // If six digits are too large for a code point, the escape has only five digits, and the sixth is text.
    return `${codePoint(code >> 4)}${hex.at(-1)}${space ?? ''}`
  })
}

function codePoint(code: number): string {
  return code >= 0xd800 && code <= 0xdfff ? '\ufffd' : String.fromCodePoint(code)
}
