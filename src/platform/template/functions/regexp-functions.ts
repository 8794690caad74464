// The template functions match and reReplaceAll. They use re2js, and follow Go's rules for replacements.

import { type Matcher, RE2JS } from 're2js'
import { canBackquote, goQuote } from '../../../formats/go/text/quote.ts'
import { type CallContext, type GoFunction, stringType } from '../../../formats/go/value/value.ts'
import { checkRegexpSize, compileSearch, validateRegexp } from '../../../model/matchers/regexp.ts'
import { withRe2jsClassNames } from '../../../model/matchers/regexp-dialect.ts'
import { estimateSize } from '../../../model/matchers/regexp-size.ts'

/** The maximum number of patterns that each of the two functions keeps. */
const maxPatterns = 256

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
  const searches = new PatternCache(compileSearch)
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
        return replaceAll(pattern, text as string, { replacement: replacement as string, context })
      },
    },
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

/** Replaces all matches like Go's ReplaceAllString, which ignores an empty match right after another match. */
function replaceAll(
  { size, compiled }: Compiled<RE2JS>,
  text: string,
  { replacement, context }: { readonly replacement: string; readonly context: CallContext },
): string {
  const matcher = compiled.matcher(text)
  const expand = expansion(replacement)
  // Each search can read the whole rest of the text.
  const findsMatch = (from: number): boolean => {
    if (from > text.length) return false
    context.spendOnMatch(workOf(size, text.length - from))
    return matcher.find(from)
  }
  let result = ''
  let replacedUntil: number | undefined
  for (let from = 0; findsMatch(from); from = Math.max(matcher.end(), afterCharacter(text, from))) {
    if (matcher.end() === replacedUntil) continue
    result += text.slice(replacedUntil, matcher.start()) + expand(matcher)
    replacedUntil = matcher.end()
  }
  return result + text.slice(replacedUntil)
}

function afterCharacter(text: string, index: number): number {
  return index + ((text.codePointAt(index) ?? 0) > 0xffff ? 2 : 1)
}

/**
 * Expands `$1`, `$name`, `${name}` and `$$` in a replacement. As in Go, `$1x` refers to the group `1x`, not to group 1.
 */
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
