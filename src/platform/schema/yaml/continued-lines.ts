// Go's yaml.v2 ignores indentation inside brackets and quotes, but the yaml package requires continued lines to be
// indented there. This module indents such lines, and maps offsets back to the original text.

import { type YAMLError, YAMLParseError } from 'yaml'
import type { Chunked } from '../../event-loop/chunked.ts'

/**
 * The maximum number of characters to parse in all attempts together. Each attempt indents a few lines and parses the
 * whole text again.
 */
const maxParsedCharacters = 4_000_000

/** A text with some lines indented. */
export interface IndentedText {
  readonly text: string
  /** Converts an offset in `text` to the offset in the original text. */
  originalOffset(offset: number): number
}

/** Returns a text as it is, with no lines indented. */
export function withoutIndentation(text: string): IndentedText {
  return { text, originalOffset: (offset) => offset }
}

/**
 * The yaml package cuts a quoted text before a line that is not indented. It reports a missing quote, unless the cut
 * follows an escaped one, as in `"Disk \"db\"`. This error is for that case.
 */
export class CutAfterEscapedQuote extends YAMLParseError {
  /** @param end the offset after the token */
  static in(token: string, end: number): CutAfterEscapedQuote | undefined {
    const quote = token.charAt(0)
    if (token.at(-1) !== quote || (quote !== '"' && quote !== "'") || closingQuote(token, 1, quote) !== undefined)
      return
    return new CutAfterEscapedQuote([end, end + 1], 'MISSING_CHAR', `Missing closing ${quote}quote`)
  }
}

/**
 * Indents continued lines until the text has no errors. Returns undefined if indentation does not remove all errors.
 * @param parse parses a text and returns its errors
 */
export function* indentContinuedLines(
  text: string,
  parse: (text: string) => Chunked<{ readonly errors: readonly YAMLError[] }>,
): Chunked<IndentedText | undefined> {
  let current = text
  const insertions: { readonly at: number; readonly width: number }[] = []
  for (let parsed = text.length; parsed <= maxParsedCharacters; parsed += current.length) {
    const { errors } = yield* parse(current)
    if (errors.length === 0) return { text: current, originalOffset: (offset) => originalOffsetOf(offset, insertions) }
    const starts = linesToIndent(current, errors)
    if (starts.length === 0) return undefined
    // The last line is indented first, because an insertion moves the offsets of all later lines.
    for (const start of starts.toReversed()) {
      const width = sufficientIndentation(current, start)
      current = current.slice(0, start) + ' '.repeat(width) + current.slice(start)
      insertions.push({ at: start, width })
      // Each insertion copies the whole text.
      if (insertions.length % 100 === 0) yield 'long'
    }
  }
  return undefined
}

/**
 * Converts an offset in the indented text to the original text. Undoes the insertions in reverse order, because the
 * offset of an insertion refers to the text before that insertion.
 */
function originalOffsetOf(offset: number, insertions: readonly { at: number; width: number }[]): number {
  let original = offset
  for (const { at, width } of insertions.toReversed()) {
    if (original > at) original = Math.max(at, original - width)
  }
  return original
}

/**
 * Returns the offsets of the lines to indent next: one line that needs indentation, or all continued lines of a quoted
 * string.
 */
function linesToIndent(text: string, errors: readonly YAMLError[]): readonly number[] {
  for (const { message, pos } of errors) {
    if (/must be sufficiently indented/.test(message)) return startOfLine(text, skipLineBreaks(text, pos[0]))
    const quote = /^Missing closing (["'])quote/.exec(message)?.[1]
    if (quote !== undefined) return linesUpToQuote(text, pos[0], quote)
  }
  return []
}

/**
 * If an offset is at the end of a line, moves it to the next text, because an error at the end of a line is about the
 * text below.
 */
function skipLineBreaks(text: string, offset: number): number {
  const rest = /^[\r\n]\s*/.exec(text.slice(offset))?.[0] ?? ''
  return offset + rest.length
}

function startOfLine(text: string, offset: number): readonly number[] {
  const start = text.lastIndexOf('\n', offset - 1) + 1
  // Document markers must not be indented, and there is nothing to indent at the end of the text.
  return offset >= text.length || /^(---|\.\.\.)(\s|$)/.test(text.slice(start, start + 4)) ? [] : [start]
}

/** Returns the offsets of all lines of a quoted string except the first one. */
function linesUpToQuote(text: string, from: number, quote: string): readonly number[] {
  const end = closingQuote(text, from, quote)
  if (end === undefined) return []
  const starts: number[] = []
  for (let i = text.indexOf('\n', from); i >= 0 && i < end; i = text.indexOf('\n', i + 1))
    starts.push(...startOfLine(text, i + 1))
  return starts
}

/** Returns the offset of the next quote that is not escaped. */
function closingQuote(text: string, from: number, quote: string): number | undefined {
  const quoteOrEscape = quote === '"' ? /\\.|"/gs : /''|'/g
  quoteOrEscape.lastIndex = from
  return text.matchAll(quoteOrEscape).find(([found]) => found === quote)?.index
}

/** Returns the length of the previous line that is not blank, which is always more than the required indentation. */
function sufficientIndentation(text: string, start: number): number {
  for (let end = start - 1; end > 0;) {
    const begin = text.lastIndexOf('\n', end - 1) + 1
    const line = text.slice(begin, end)
    if (line.trim() !== '') return Math.min(line.length, 1000)
    end = begin - 1
  }
  return 1
}
