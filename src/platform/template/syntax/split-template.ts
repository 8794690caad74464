// The first step of parsing: splits a template into texts and actions, and each action into tokens.

import { sprintf } from '../../../formats/go/format/printf.ts'
import { goQuote, isPrintable } from '../../../formats/go/text/quote.ts'
import type { Text } from './tree.ts'

export interface Token {
  readonly kind: 'word' | 'field' | 'variable' | 'number' | 'string' | 'character' | 'sign' | 'invalid'
  /** For an invalid token, the error message. It is only reported if the action has no earlier mistake. */
  readonly text: string
  readonly offset: number
  /** True for the `}}` of ` -}}`. */
  readonly trims?: boolean
}

/** What follows `{{`. The last token is `}}`, or is invalid. */
export interface Action {
  readonly kind: 'action'
  readonly offset: number
  readonly tokens: readonly Token[]
}

const letter = String.raw`[\p{L}\p{Nd}_]`

/** Whatever is meant as a number, even `-` or `1__0`. Its value is checked later. */
const numeral = `[-+]?(?:${[
  String.raw`0[xX][\da-fA-F_]*(?:\.[\da-fA-F_]*)?(?:[pP][-+]?[\d_]*)?`,
  String.raw`0[oO][0-7_]*(?:\.[0-7_]*)?`,
  String.raw`0[bB][01_]*(?:\.[01_]*)?`,
  String.raw`[\d_]*(?:\.[\d_]*)?(?:[eE][-+]?[\d_]*)?`,
].join('|')})i?`

/** The first pattern that matches decides. */
const patterns: readonly (readonly [Token['kind'], RegExp])[] = [
  [
    'number',
    new RegExp(String.raw`(?=[-+]|\.?\d)${numeral}(?<imaginary>(?=[-+])${numeral})?(?<stray>${letter})?`, 'uy'),
  ],
  ['field', new RegExp(`[.]${letter}*`, 'uy')],
  ['variable', new RegExp(`[$]${letter}*`, 'uy')],
  ['word', new RegExp(`${letter}+`, 'uy')],
  // A quote ends a constant if an even number of backslashes precedes it.
  ['string', /"[^\n]*?"(?<=[^\\](?:\\\\)*")|`[^`]*`/y],
  ['character', /'[^\n]*?'(?<=[^\\](?:\\\\)*')/y],
  ['sign', /:=|(?![:"'`])[!-~]/y],
]

/** Why no pattern matches, by the first character. */
const unfinished: Readonly<Record<string, string>> = {
  '': 'unclosed action',
  '"': 'unterminated quoted string',
  '`': 'unterminated raw quoted string',
  "'": 'unterminated character constant',
  ':': 'expected :=',
}

const spaces = /[ \t\r\n]*/y
/** What stands between two tokens. This includes the minus of ` -}}`. */
const gap = /(?:[ \t\r\n]+(?:-(?=\}\}))?)?/y

/** Yields the texts and actions up to the first invalid token. Leaves out comments, and the spaces that `-` trims. */
export function* splitTemplate(source: string): Generator<Text | Action> {
  const opening = /\{\{(?<trim>-[ \t\r\n])?(?<comment>\/\*)?/g
  for (let offset = 0; offset < source.length; opening.lastIndex = offset) {
    const found = opening.exec(source)
    const untrimmed = source.slice(offset, found?.index)
    const text = found?.groups?.trim ? untrimmed.replace(/(?<![ \t\r\n])[ \t\r\n]+$/, '') : untrimmed
    if (text !== '') yield { kind: 'text', offset, text }
    if (found === null) return

    const isComment = found.groups?.comment !== undefined
    const tokens = isComment ? [endOfComment(source, opening.lastIndex)] : tokensFrom(source, opening.lastIndex)
    const last = tokens.at(-1) as Token
    if (!isComment || last.kind === 'invalid') yield { kind: 'action', offset: found.index, tokens }
    if (last.kind === 'invalid') return
    offset = endOf(last)
    if (last.trims) offset = skip(spaces, source, offset)
  }
}

/** Returns the index after a token. */
export function endOf({ offset, text }: Token): number {
  return offset + text.length
}

function endOfComment(source: string, start: number): Token {
  const end = source.indexOf('*/', start)
  if (end < 0) return invalid('unclosed comment', start)
  const offset = skip(/\*\/(?:[ \t\r\n]-)?/y, source, end)
  if (source.startsWith('}}', offset)) return tokenAt(source, offset)
  return invalid('comment ends before closing delimiter', start)
}

function tokensFrom(source: string, start: number): Token[] {
  const tokens: Token[] = []
  for (let offset = start; ;) {
    const token = tokenAt(source, skip(gap, source, offset))
    tokens.push(token)
    if (token.kind === 'invalid' || token.text === '}}') return tokens
    offset = endOf(token)
  }
}

function tokenAt(source: string, offset: number): Token {
  if (source.startsWith('}}', offset)) return { kind: 'sign', text: '}}', offset, trims: source[offset - 1] === '-' }
  for (const [kind, pattern] of patterns) {
    pattern.lastIndex = offset
    const match = pattern.exec(source)
    if (match === null) continue
    const problem = problemIn(kind, match)
    return problem === undefined ? { kind, text: match[0], offset } : invalid(problem, offset)
  }
  const problem = unfinished[source.charAt(offset)]
  return invalid(problem ?? `unrecognized character in action: ${characterAt(source, offset)}`, offset)
}

/** Finds a token that runs into something else, as in `5m`, `1+2` or `.Labels.my-label`. */
function problemIn(kind: Token['kind'], { 0: text, index, input, groups }: RegExpExecArray): string | undefined {
  if (groups?.stray || (groups?.imaginary && !text.endsWith('i'))) return `bad number syntax: ${goQuote(text)}`
  if (kind !== 'word' && kind !== 'field' && kind !== 'variable') return undefined
  const end = index + text.length
  return ' \t\r\n.,:|()}'.includes(input.charAt(end)) ? undefined : `bad character ${characterAt(input, end)}`
}

function characterAt(source: string, offset: number): string {
  const code = source.codePointAt(offset) ?? 0
  return sprintf(isPrintable(String.fromCodePoint(code)) ? '%#U' : '%U', [BigInt(code)])
}

function invalid(text: string, offset: number): Token {
  return { kind: 'invalid', text, offset }
}

/** Returns the index after a sticky pattern that is sure to match. */
function skip(pattern: RegExp, source: string, offset: number): number {
  pattern.lastIndex = offset
  pattern.test(source)
  return pattern.lastIndex
}
