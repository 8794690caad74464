// Encodes header values that contain more than printable ASCII (RFC 2047), like Go's mime.QEncoding with UTF-8. nodemailer's
// encodeWord also encodes `<`, `@` and `>`, so a mail server would find no address in `From: Jörg <j@example.org>`.

const opening = '=?utf-8?q?'
const closing = '?='

/** RFC 2047 limits an encoded word to 75 characters, including `opening` and `closing`. */
const maxContentLength = 75 - opening.length - closing.length

/**
 * Returns printable ASCII unchanged, and any other text as one or more encoded words. Line breaks are encoded, too, so a
 * value cannot add further headers.
 */
export function encodeHeaderText(text: string): string {
  if (/^[\t -~]*$/.test(text)) return text
  const words: string[] = []
  let word = ''
  // The loop goes over code points, because a character must not be split across encoded words.
  for (const character of text) {
    const encoded = encodeCharacter(character)
    if (word.length + encoded.length > maxContentLength) {
      words.push(word)
      word = ''
    }
    word += encoded
  }
  return [...words, word].map((content) => opening + content + closing).join(' ')
}

function encodeCharacter(character: string): string {
  if (character === ' ') return '_'
  if (/^[!-~]$/.test(character) && !'=?_'.includes(character)) return character
  return [...Buffer.from(character)].map((byte) => `=${byte.toString(16).toUpperCase().padStart(2, '0')}`).join('')
}
