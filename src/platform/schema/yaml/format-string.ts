// Formats a string as a YAML scalar: adds the quotes and escape sequences, and wraps long lines.

import { type Quoting, unprintable } from './quoting.ts'

/** Where a value is printed. */
export interface Position {
  /** The number of characters that precede the value on its first line. */
  readonly column: number
  /** The spaces that begin each further line. */
  readonly margin: string
}

/** A line is wrapped at the first opportunity after this column, so most wrapped lines are a little longer. */
export const wrapColumn = 80

/** The line breaks of YAML 1.1. */
export const lineBreak = /[\n\r\u0085\u2028\u2029]/

/** Returns the column at which a printed text ends, if it begins at `column`. */
export function columnAfter(printed: string, column: number): number {
  const lastLine = printed.split(lineBreak).at(-1) ?? ''
  return lastLine.length === printed.length ? column + printed.length : lastLine.length
}

/** Returns the scalar for a string. A block includes its last line break. Without a position, nothing is wrapped. */
export function formatString(text: string, quoting: Quoting, position?: Position): string {
  const margin = position?.margin ?? ''
  switch (quoting) {
    case 'none':
      return wrap(text, loneSpace, position)
    case 'single':
      return wrap(`'${indent(text.replaceAll("'", "''"), margin)}'`, loneInnerSpace, position)
    case 'double':
      return wrap(`"${escapeText(text)}"`, firstInnerSpace, position)
    case 'block':
      return indent(literalBlock(text), margin)
    default:
      return quoting satisfies never
  }
}

// The spaces that a line break can replace. A space next to the opening or closing quote is never one of them.
const loneSpace = /(?<! ) (?! )/
const loneInnerSpace = /(?<!^'| ) (?! |'$)/
const firstInnerSpace = /(?<!^"| ) (?!"$)/

function wrap(scalar: string, breakableSpace: RegExp, position: Position | undefined): string {
  if (position === undefined || position.column + scalar.length <= wrapColumn) return scalar
  const [first = '', ...words] = scalar.split(breakableSpace)
  let wrapped = first
  let column = columnAfter(first, position.column)
  for (const word of words) {
    // Only in double quotes can a word begin with a space. The backslash tells that space apart from the margin.
    const piece = column > wrapColumn ? `\n${position.margin}${word.replace(/^ /, '\\ ')}` : ` ${word}`
    wrapped += piece
    column = columnAfter(piece, column)
  }
  return wrapped
}

/** Indents all lines but the first. Empty lines stay empty. */
function indent(text: string, margin: string): string {
  return text.replace(/[\n\u2028\u2029](?=.)/g, `$&${margin}`)
}

function literalBlock(text: string): string {
  // A reader takes the indentation from the first line, unless the header states it.
  const header = /^[ \n\u2028\u2029]/.test(text) ? '|2' : '|'
  const lines = text.split(lineBreak)
  if (lines.at(-1) !== '') return `${header}-\n${text}\n`
  return lines.at(-2) === '' ? `${header}+\n${text}` : `${header}\n${text}`
}

const needsEscape = new RegExp(`["\\\\]|${lineBreak.source}|${unprintable.source}`, 'gu')

/** From section 5.6 of YAML 1.1. */
const namedEscapes: Readonly<Record<string, string>> = {
  '\0': '\\0',
  '\x07': '\\a',
  '\b': '\\b',
  '\t': '\\t',
  '\n': '\\n',
  '\v': '\\v',
  '\f': '\\f',
  '\r': '\\r',
  '\x1b': '\\e',
  '"': '\\"',
  '\\': '\\\\',
  '\u0085': '\\N',
  '\u00a0': '\\_',
  '\u2028': '\\L',
  '\u2029': '\\P',
}

function escapeText(text: string): string {
  // Alertmanager escapes every character of a string that begins with a byte order mark.
  const escaped = text.startsWith('\ufeff') ? /./gsu : needsEscape
  return text.replace(escaped, (character) => namedEscapes[character] ?? numericEscape(character))
}

function numericEscape(character: string): string {
  const hex = (character.codePointAt(0) ?? 0).toString(16).toUpperCase()
  if (hex.length > 4) return `\\U${hex.padStart(8, '0')}`
  return hex.length > 2 ? `\\u${hex.padStart(4, '0')}` : `\\x${hex.padStart(2, '0')}`
}
