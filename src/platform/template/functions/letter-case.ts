// The template functions toUpper, toLower and title. Unlike JavaScript, Go converts each character to exactly one
// character.

/** Converts a text to upper case like Go's strings.ToUpper, which does not change ß. */
export function toUpper(text: string): string {
  return isAscii(text) ? text.toUpperCase() : mapped(text, upperOf)
}

/** Converts a text to lower case like Go's strings.ToLower, which converts Σ to σ even at the end of a word. */
export function toLower(text: string): string {
  return isAscii(text) ? text.toLowerCase() : mapped(text, lowerOf)
}

/** Letters, digits, marks and connectors. */
const wordCharacters = String.raw`\p{Cased}\p{L}\p{M}\p{Nd}\p{Nl}\p{Pc}\p{Cf}`

/** Punctuation that can be inside a word, as in `node's` and `example.org`. */
const innerPunctuation = ".:'\u00b7\u0387\u055f\u05f4\u2018\u2019\u2024\u2027\ufe13\ufe52\ufe55\uff07\uff0e\uff1a"

/** Any other character separates words, and so do two of those punctuation marks in a row. */
const wordSeparator = new RegExp(`([^${wordCharacters}${innerPunctuation}]|[${innerPunctuation}]{2})`, 'u')

/**
 * Converts the first letter of each word to title case, and all others to lower case, like Go's
 * golang.org/x/text/cases.Title.
 */
export function title(text: string): string {
  return text.toWellFormed().split(wordSeparator).map(capitalized).join('')
}

function capitalized(word: string): string {
  const first = /\p{Cased}/u.exec(word)
  if (first === null) return word
  return word.slice(0, first.index) + titleOf(first[0]) + lowered(word.slice(first.index + first[0].length))
}

/**
 * Converts the rest of a word to lower case. The added `a` stands for the start of the word: without a letter before
 * it, JavaScript does not convert a sigma at the end to ς.
 */
function lowered(word: string): string {
  return word === '' ? '' : `a${word}`.toLowerCase().slice(1)
}

const digraphs: Readonly<Record<string, string>> = { Ǆ: 'ǅ', ǆ: 'ǅ', Ǉ: 'ǈ', ǉ: 'ǈ', Ǌ: 'ǋ', ǌ: 'ǋ', Ǳ: 'ǲ', ǳ: 'ǲ' }

function titleOf(character: string): string {
  const special = digraphs[character]
  if (special !== undefined) return special
  if (/^[ǅǈǋǲ\u1f88-\u1f8f\u1f98-\u1f9f\u1fa8-\u1faf\u1fbc\u1fcc\u1ffc]$/.test(character)) return character
  const [first = '', ...rest] = withIota(character) ?? character.toUpperCase()
  return first + rest.join('').toLowerCase()
}

function mapped(text: string, map: (character: string) => string): string {
  let result = ''
  for (const character of text.toWellFormed()) result += map(character)
  return result
}

function upperOf(character: string): string {
  const upper = withIota(character) ?? character.toUpperCase()
  return [...upper].length === 1 ? upper : character
}

function lowerOf(character: string): string {
  return character === '\u0130' ? 'i' : character.toLowerCase()
}

/**
 * Returns the title case if the character is a Greek letter with an iota subscript. JavaScript would make the iota a
 * separate letter.
 */
function withIota(character: string): string | undefined {
  const code = character.charCodeAt(0)
  if (code >= 0x1f80 && code <= 0x1faf) return String.fromCharCode(code | 8)
  return code === 0x1fb3 || code === 0x1fc3 || code === 0x1ff3 ? String.fromCharCode(code + 9) : undefined
}

function isAscii(text: string): boolean {
  return /^[\x00-\x7f]*$/.test(text)
}
