// Finds one secret in a text, also in the encodings in which servers and proxies repeat what they have received.

import { bytesOf } from '../../../formats/go/text/go-string.ts'

/** How to find one secret in a text. */
interface SecretPattern {
  /**
   * Sources of short expressions, which ignore upper and lower case. A text that matches none of them does not contain
   * the secret. The prefilters of several secrets can be searched in one pass.
   */
  readonly prefilters: readonly string[]
  /**
   * Returns false for nearly all texts that do not contain the secret, much faster than `expression`. The text must be
   * in lower case.
   */
  mayBeIn(lowerCase: string): boolean
  /** Matches all occurrences. It is created when it is first read. */
  readonly expression: RegExp
}

/**
 * Shorter secrets are not searched in Base64, because their encodings are so short that other texts may contain them by
 * chance.
 */
const minBase64Length = 6

/** A prefilter has at most this many characters of a word. A longer one would hardly rule out more texts. */
const maxPrefilterLength = 16

/**
 * Creates the pattern for a secret. It matches the secret as it is, URL-encoded, with escapes of JSON or HTML, and
 * within a longer text in Base64, such as `user:password` in a header for Basic authentication. It ignores upper and
 * lower case.
 */
export function secretPattern(secret: string): SecretPattern {
  const encodings = secret.length < minBase64Length ? [] : [0, 1, 2].map((offset) => base64Part(secret, offset))
  const words = wordsOf(secret)
  const base64Words = encodings.map(({ text }) => wordsOf(text))
  const createExpression = (): RegExp => {
    const alternatives = encodings.map(
      ({ text, hasStart }) => `${hasStart ? '' : '[\\w+/-]'}${text.replace(/[+/]/g, base64Sign)}[\\w+/-]?=*`,
    )
    return new RegExp([inAnyEncoding(secret), ...alternatives].join('|'), 'giu')
  }
  let expression: RegExp | undefined
  let beginning: RegExp | undefined
  return {
    prefilters: [prefilterOf(secret), ...base64Words.map(([longest = '']) => longest.slice(0, maxPrefilterLength))],
    mayBeIn(lowerCase) {
      const hasAll = (parts: readonly string[]): boolean => parts.every((part) => lowerCase.includes(part))
      if (base64Words.some(hasAll)) return true
      if (!hasAll(words)) return false
      beginning ??= beginningOf(secret)
      return beginning.test(lowerCase)
    },
    get expression() {
      expression ??= createExpression()
      return expression
    },
  }
}

/** Returns the parts of a text that escaping does not change, in lower case, the longest first. */
function wordsOf(text: string): readonly string[] {
  return text
    .split(/[^A-Za-z0-9]+/)
    .map((word) => word.toLowerCase())
    .sort((a, b) => b.length - a.length)
}

/**
 * Returns an expression for a secret up to the end of its first word. The path of a URL is a secret, and is often as
 * ordinary as `/alerts`. Finding the word first, and then looking back for the slash in all its encodings, is much
 * faster than the other way round.
 */
function beginningOf(secret: string): RegExp {
  const [, signs = '', word = ''] = /^([!-/:-@]*)([A-Za-z0-9]*)/.exec(secret) ?? []
  return new RegExp(`${word}(?<=${inAnyEncoding(signs)}${word})`, 'i')
}

/**
 * Returns an expression for the longest word of a secret, which looks back for the sign before it, like that of
 * `beginningOf`.
 */
function prefilterOf(secret: string): string {
  const [longest] = [...secret.matchAll(/([!-/:-@]?)([A-Za-z0-9]+)/g)].sort((a, b) => b[0].length - a[0].length)
  const [, sign = '', whole = ''] = longest ?? []
  const word = whole.slice(0, maxPrefilterLength)
  return `${word}(?<=${inAnyEncoding(sign)}${word})`
}

/** Returns the source of an expression for a text as it is, URL-encoded, or with escapes of JSON or HTML. */
export function inAnyEncoding(text: string): string {
  return text.replace(/\\+|[^A-Za-z0-9]/gu, anyEncoding)
}

/**
 * Returns a pattern for all encodings of a character, or of several backslashes in a row. Escaping multiplies
 * backslashes, so the pattern allows up to four times as many. All repetitions are bounded, so that a hostile response
 * cannot make the search slow.
 */
function anyEncoding(character: string): string {
  if (character.startsWith('\\'))
    return `(?:\\\\|%(?:25){0,3}5C|&#92;|&#x5C;){${character.length},${4 * character.length}}`
  const code = character.codePointAt(0) as number
  const percent = [...bytesOf(character)].map((byte) => `%(?:25){0,3}${hex(byte, 2)}`).join('')
  const units = Array.from({ length: character.length }, (_, i) => `\\\\{1,4}u${hex(character.charCodeAt(i), 4)}`).join(
    '',
  )
  const others = [...(namedEncodings[character] ?? []), `&#0{0,4}${code};`, `&#x0{0,4}${hex(code, 0)};`, percent, units]
  // A response that repeats a byte that is not UTF-8 has some other character in its place.
  if (!character.isWellFormed()) others.push('[^\\0-~]', '\\\\{1,4}u\\w{4}')
  return `(?:\\\\{0,4}${literal(character)}|${others.join('|')})`
}

const namedEncodings: Readonly<Record<string, readonly string[]>> = {
  ' ': ['\\+'],
  '\n': ['\\\\{1,4}n'],
  '\r': ['\\\\{1,4}r'],
  '\t': ['\\\\{1,4}t'],
  '&': ['&amp;'],
  '<': ['&lt;'],
  '>': ['&gt;'],
  '"': ['&quot;'],
  "'": ['&apos;'],
}

function literal(character: string): string {
  return /[$()*+./?[\]^{|}]/.test(character) ? `\\${character}` : character
}

function hex(value: number, length: number): string {
  return value.toString(16).padStart(length, '0')
}

/**
 * Returns how a secret appears in the Base64 encoding of a longer text. This depends on the number of bytes before the
 * secret. `offset` is the remainder of this number after division by 3. Characters that also encode bytes outside the
 * secret are left out. `hasStart` is false if such a character was left out at the start.
 */
function base64Part(secret: string, offset: number): { readonly text: string; readonly hasStart: boolean } {
  const bytes = Buffer.concat([Buffer.alloc(offset), bytesOf(secret)])
  const whole = Math.floor((bytes.length * 8) / 6)
  const text = bytes.toString('base64').slice(offset === 0 ? 0 : offset + 1, whole)
  return { text, hasStart: offset === 0 }
}

/** Returns a pattern for the Base64 character `+` or `/`. URLs and JSON may have these in another form. */
function base64Sign(sign: string): string {
  return sign === '+' ? '(?:[+-]|%2B)' : '(?:[/_]|\\\\/|%2F)'
}
