// The template functions match and reReplaceAll. They use re2js, and follow Go's rules for replacements.

import { type Matcher, RE2JS } from 're2js'
import { canBackquote, goQuote } from '../../../formats/go/text/quote.ts'
import { type CallContext, type GoFunction, stringType } from '../../../formats/go/value/value.ts'
import { checkRegexpSize, compileSearch, validateRegexp } from '../../../model/matchers/regexp.ts'
import { withRe2jsClassNames } from '../../../model/matchers/regexp-dialect.ts'
import { estimateSize } from '../../../model/matchers/regexp-size.ts'

/** The maximum number of patterns that each of the two functions keeps. */
const maxPatterns = 256

/** V8 copies so short a part of a string. A longer one could keep a whole request in memory. */
const maxRememberedLength = 12

/** Matching one character against this many instructions of a compiled pattern costs as much as one evaluation step. */
const instructionsPerStep = 16

/** Compiling an instruction of a pattern takes as long as matching this many characters with it. */
const charactersPerCompiling = 500

/** A pattern with its approximate size in instructions, and what it is compiled to. */
interface Compiled<T> {
  readonly size: number
  readonly compiled: T
}

/** Returns the functions match and reReplaceAll, which cache compiled patterns. */
export function regexpFunctions(): Readonly<Record<string, GoFunction>> {
  const searches = new PatternCache((source) => rememberingLast(compileSearch(source)))
  const replacements = new PatternCache(compileReplacement)
  return {
    match: {
      parameters: [stringType, stringType],
      call: ([source, text], context) => {
        const { size, compiled: matches } = searches.get(source as string, context)
        context.spendOnMatch(workOf(size, (text as string).length))
        return matches((text as string).toWellFormed())
      },
    },
    reReplaceAll: {
      parameters: [stringType, stringType, stringType],
      call: ([source, replacement, text], context) => {
        const pattern = replacements.get(source as string, context)
        const matches = matchesIn(text as string, pattern, context)
        return withReplacements(text as string, matches, replacement as string)
      },
    },
  }
}

/** The alerts of a group mostly have the same value, such as their severity, so a loop tests one text many times. */
function rememberingLast(test: (text: string) => boolean): (text: string) => boolean {
  let last: { readonly text: string; readonly result: boolean } | undefined
  return (text) => {
    if (text.length > maxRememberedLength) return test(text)
    if (last?.text !== text) last = { text, result: test(text) }
    return last.result
  }
}

/** Returns the steps that a match takes at most. */
function workOf(size: number, textLength: number): number {
  return (size * textLength) / instructionsPerStep
}

/** Keeps the compiled patterns that were used last. */
class PatternCache<T> {
  readonly #patterns = new Map<string, Compiled<T>>()
  readonly #compile: (source: string) => T

  /** @param compile throws an Error if the pattern is invalid */
  constructor(compile: (source: string) => T) {
    this.#compile = compile
  }

  get(source: string, context: CallContext): Compiled<T> {
    const known = this.#patterns.get(source)
    if (known !== undefined) return known
    const size = estimateSize(source)
    context.spendOnMatch(workOf(size, charactersPerCompiling))
    checkRegexpSize([source])
    const pattern = { size, compiled: this.#compile(source) }
    if (this.#patterns.size >= maxPatterns) this.#patterns.delete(this.#patterns.keys().next().value as string)
    this.#patterns.set(source, pattern)
    return pattern
  }
}

/**
 * Compiles a pattern whose groups are needed.
 * @throws an Error with the message of Go's regexp.MustCompile
 */
function compileReplacement(source: string): RE2JS {
  try {
    validateRegexp(source)
    return RE2JS.compile(/\\p/i.test(source) ? withRe2jsClassNames(source) : source)
  } catch (error) {
    const shown = canBackquote(source) ? `\`${source}\`` : goQuote(source)
    throw new Error(`regexp: Compile(${shown}): ${(error as Error).message}`)
  }
}

type Expansion = (matcher: Matcher) => string

/** Yields the matcher at each match. Unlike in JavaScript, an empty match right after another match does not count. */
function* matchesIn(text: string, { size, compiled }: Compiled<RE2JS>, context: CallContext): Generator<Matcher> {
  const matcher = compiled.matcher(text)
  for (let previousEnd: number | undefined; ; previousEnd = matcher.end()) {
    // Each search can read the whole rest of the text.
    context.spendOnMatch(workOf(size, text.length - (previousEnd ?? 0)))
    if (!matcher.find()) return
    if (matcher.end() !== previousEnd) yield matcher
  }
}

function withReplacements(text: string, matches: Iterable<Matcher>, replacement: string): string {
  // Most calls find no match, so the replacement is only parsed at the first one.
  let expand: Expansion | undefined
  let result = ''
  let copied = 0
  for (const match of matches) {
    expand ??= expansion(replacement)
    result += text.slice(copied, match.start()) + expand(match)
    copied = match.end()
  }
  return result + text.slice(copied)
}

/** Expands `$1`, `$name`, `${name}` and `$$` in a replacement. As in Go, `$2_total` refers to a group `2_total`. */
function expansion(template: string): Expansion {
  const parts: (string | { readonly group: string })[] = []
  const reference = /\$(?:\$|([\p{L}\p{Nd}_]+)|\{([\p{L}\p{Nd}_]+)\})/gu
  let end = 0
  for (const found of template.matchAll(reference)) {
    parts.push(template.slice(end, found.index))
    const group = found[1] ?? found[2]
    parts.push(group === undefined ? '$' : { group })
    end = found.index + found[0].length
  }
  parts.push(template.slice(end))
  return (matcher) => parts.map((part) => (typeof part === 'string' ? part : groupText(matcher, part.group))).join('')
}

/** Returns the text of a group, or '' if the group does not exist or did not match. */
function groupText(matcher: Matcher, name: string): string {
  try {
    if (/^(?:0|[1-9][0-9]{0,8})$/.test(name)) {
      const index = Number(name)
      return index > matcher.groupCount() ? '' : (matcher.group(index) ?? '')
    }
    return matcher.group(name) ?? ''
  } catch {
    return ''
  }
}
