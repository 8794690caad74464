// Splits a list of email addresses into the lexical tokens of RFC 5322 (3.2). address.ts checks their order.

import { isIPv4, isIPv6 } from 'node:net'

/** A text that is split into tokens. */
export interface Tokens {
  readonly text: string
  /**
   * One character for each token, so that a pattern can match a sequence of tokens. Punctuation stands for itself, a
   * space for white space, and `?` for text that is never valid. The rest are letters, in upper case if flawed:
   * - `a`: atoms and dots. `A` has a misplaced dot, which is allowed in a name such as `Acme Inc.`
   * - `q`: a quoted string. `s` is one that contains a space, and `Q` is empty.
   * - `l`: a domain literal. `L` does not contain an IP address.
   * - `c`: a comment. `C` is unclosed.
   */
  readonly shape: string
  /** Where each token starts, and finally the length of the text. */
  readonly offsets: readonly number[]
}

const punctuation: ReadonlySet<string> = new Set('<@>,:;')
const whiteSpace = /[ \t]+/y
const atomsAndDots = /[\w.!#$%&'*+/=?^`{|}~\x80-\uffff-]+/y
const misplacedDot = /^\.|\.\.|\.$/
const domainLiteral = /\[[!-Z^-~\x80-\uffff]*\]/y
const controlCharacter = /[^\t -~\x80-\uffff]/

/** Returns tokens that cover the whole text, even if it is invalid. */
export function tokenize(text: string): Tokens {
  const offsets = [0]
  let shape = ''
  for (let start = 0; start < text.length;) {
    const end = tokenEnd(text, start)
    if (end < 0) shape += text[start] === '(' ? 'C' : '?'
    else shape += kindOf(text.slice(start, end))
    start = end < 0 ? text.length : end
    offsets.push(start)
  }
  return { text, shape, offsets }
}

/** Returns the text of a token, or the content of a quoted string. */
export function tokenValue({ text, offsets }: Tokens, index: number): string {
  const token = text.slice(offsets[index], offsets[index + 1])
  return token.startsWith('"') ? token.slice(1, -1).replace(/\\(.)/g, '$1') : token
}

/** Whether the text can stand before an `@` without quotes. */
export function isDotAtom(text: string): boolean {
  return matchEnd(atomsAndDots, text, 0) === text.length && !misplacedDot.test(text)
}

/** Returns the offset at which the match of a sticky pattern ends, or -1 if it does not match at `start`. */
export function matchEnd(pattern: RegExp, text: string, start: number): number {
  pattern.lastIndex = start
  return pattern.test(text) ? pattern.lastIndex : -1
}

/** Returns -1 if no complete token starts here. */
function tokenEnd(text: string, start: number): number {
  const first = text.charAt(start)
  if (first === '"' || first === '(') return enclosedEnd(text, start)
  if (first === '[') return matchEnd(domainLiteral, text, start)
  if (first === ' ' || first === '\t') return matchEnd(whiteSpace, text, start)
  return punctuation.has(first) ? start + 1 : matchEnd(atomsAndDots, text, start)
}

/** Finds the end of a quoted string or a comment. A pattern cannot, because comments nest. */
function enclosedEnd(text: string, start: number): number {
  const closing = text[start] === '(' ? ')' : '"'
  let unclosed = 1
  for (let at = start + 1; at < text.length; at++) {
    if (text[at] === '\\') at++
    else if (text[at] === closing) unclosed--
    else if (text[at] === text[start]) unclosed++
    if (unclosed === 0) return at + 1
  }
  return -1
}

function kindOf(piece: string): string {
  const first = piece.charAt(0)
  if (punctuation.has(first)) return first
  if (first === ' ' || first === '\t') return ' '
  if (first === '(') return 'c'
  if (first === '[') return isAddressLiteral(piece.slice(1, -1)) ? 'l' : 'L'
  if (first !== '"') return misplacedDot.test(piece) ? 'A' : 'a'
  if (piece === '""') return 'Q'
  if (controlCharacter.test(piece)) return '?'
  return piece.includes(' ') ? 's' : 'q'
}

/** In RFC 5321 (4.1.3), an IPv6 address has a tag, and no zone. */
function isAddressLiteral(content: string): boolean {
  return /^IPv6:[^%]*$/.test(content) ? isIPv6(content.slice('IPv6:'.length)) : isIPv4(content)
}
