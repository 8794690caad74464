// The regular expressions that users write in matchers, in `match_re`, and in the API's `receiver` parameter. They have
// the semantics of RE2, have to match the whole text, and run in linear time. JavaScript's own RegExp is never used for
// them, because it cannot guarantee linear time.

import { RE2JSSyntaxException, RE2Set } from 're2js'
import { withoutGroupNames, withRe2jsClassNames } from './regexp-dialect.ts'
import { RegexpSyntaxError } from './regexp-error.ts'
import { fastTest } from './regexp-fast-path.ts'
import { type RegexpList, splitList } from './regexp-list.ts'
import { ListSearch } from './regexp-list-search.ts'
import { literalsTest } from './regexp-literals.ts'
import { estimateSize } from './regexp-size.ts'

type Test = (text: string) => boolean

const maxCachedResults = 256
const maxCachedTextLength = 256

/**
 * The memory for the DFA of a pattern, in bytes. re2js matches with a DFA, which is fast for recurring texts. Some
 * texts make it build a new state for each character, though, which takes ten times as long as matching with an NFA.
 * With little memory for its states, re2js soon changes to the NFA.
 */
const maxDfaMemory = 50_000

/**
 * The maximum work of one match in the main thread. The work of a match is the size of the regular expression,
 * multiplied by the length of the text. One unit takes up to 50 ns, so the maximum takes 0.5 ms. Nearly all matches in
 * practice take far less.
 */
export const maxWork = 10_000

/** A valid pattern, which must match the whole text. `.` does not match a newline. */
export class Regexp {
  readonly source: string
  readonly #test: Test
  readonly #list: ListSearch | undefined

  /** Throws a RegexpSyntaxError with the message of Go's regexp package if the pattern is invalid. */
  constructor(source: string) {
    this.source = source
    const simple = fastTest(source)
    this.#list = simple === undefined ? searchOfList(source) : undefined
    this.#test = simple ?? (this.#list === undefined ? testByEngine(source) : testOfList(this.#list, source))
  }

  matches(text: string): boolean {
    return this.#test(text)
  }

  /** Like `matches` for a list of hosts, if that takes no more than `maxWork`. Otherwise, returns undefined. */
  matchesQuickly(text: string): boolean | undefined {
    return this.#list?.matches(text, maxWork)
  }

  toString(): string {
    return this.source
  }
}

/**
 * Returns the approximate size of the program that the pattern is compiled to, in instructions. Returns 0 if the
 * pattern matches without the regular expression engine.
 */
export function regexpSize(source: string): number {
  if (fastTest(source) !== undefined) return 0
  const list = splitList(source)
  if (list?.isAnchored) return sizeOfList(list)
  return source.length > maxEstimatedLength ? source.length : estimateSize(source)
}

/** To compare so many characters of names takes no longer than one instruction of the engine for a short text. */
const charactersPerInstruction = 100

function sizeOfList({ groups }: RegexpList): number {
  let size = 0
  for (const { 0: entry, length } of groups)
    size += 1 + Math.ceil((length * (entry.name.length + 1)) / charactersPerInstruction) + estimateSize(entry.after)
  return size
}

/** The length of a longer pattern serves as its size, which is large in any case. */
const maxEstimatedLength = 10_000

/**
 * The largest total size of the regular expressions in a request. Compiling expressions of this size takes up to 200 MB
 * of memory. Alertmanager's limit is higher.
 */
const maxAcceptedSize = 250_000

/** Throws an Error if the patterns are so large together that compiling them could use up the memory. */
export function checkRegexpSize(sources: readonly string[]): void {
  let size = 0
  for (const source of sources) if (fastTest(source) === undefined) size += estimateSize(source)
  if (size > maxAcceptedSize) throw new Error('the regular expression is too large')
}

/**
 * The largest size of an expression that is parsed in the main thread. Parsing takes up to 12 µs for each instruction,
 * and some matchers are parsed twice.
 */
const maxParsedSize = 2000

/**
 * The largest number of expressions that are parsed in the main thread together. Even the smallest take up to 0.05 ms
 * each.
 */
const maxParsedAtOnce = 500

/** Whether the patterns are so large together, or so many, that only a worker thread should parse them. */
export function isLargeRegexp(sources: readonly string[]): boolean {
  if (sources.length > maxParsedAtOnce) return true
  let size = 0
  for (const source of sources) {
    size += regexpSize(source)
    if (size > maxParsedSize) return true
  }
  return false
}

/**
 * Throws a RegexpSyntaxError if the pattern without anchors is invalid. Alertmanager validates the patterns of silences
 * in this way (silence/silence.go, validateMatcher). For other matchers, it adds anchors first, which makes patterns
 * such as `a)|(b` valid.
 */
export function validateRegexp(source: string): void {
  // Simple patterns are valid. `isLargeRegexp` does not count them, so a long list of literals would be parsed in the
  // main thread.
  if ((fastTest(source) ?? searchOfList(source)) === undefined) engineTest(source)
}

/**
 * Returns a function that searches a text for a match of the pattern. Throws a RegexpSyntaxError if the pattern is
 * invalid.
 */
export function compileSearch(source: string): (text: string) => boolean {
  return engineTest(source)
}

/**
 * Adds anchors to a pattern before it is parsed, as Alertmanager does for matchers. This makes `a)|(b` a valid
 * pattern: `^(?:a)|(b)$`.
 */
function anchored(source: string): string {
  return `^(?:${source})$`
}

function searchOfList(source: string): ListSearch | undefined {
  const list = splitList(source)
  return list && new ListSearch(list, (part) => fastTest(part) ?? testByEngine(part))
}

/** If names can be anywhere in a text, the search could take quadratic time. The engine then takes over. */
function testOfList(list: ListSearch, source: string): Test {
  const limit = list.isAnchored ? Number.POSITIVE_INFINITY : maxWork
  let engine: Test | undefined
  return (text) => {
    const result = list.matches(text, limit)
    if (result !== undefined) return result
    engine ??= testByEngine(source)
    return engine(text)
  }
}

function testByEngine(source: string): Test {
  return withLiterals(source, withCache(engineTest(anchored(source))))
}

/** Parses a pattern. Throws a RegexpSyntaxError if it is invalid. */
function engineTest(whole: string): Test {
  const pattern = /\\p/i.test(whole) ? withRe2jsClassNames(whole) : whole
  try {
    const parsed = parse(pattern)
    return (text) => parsed.match(text).length > 0
  } catch (error) {
    if (!(error instanceof RE2JSSyntaxException)) throw error
    throw new RegexpSyntaxError(error.getDescription(), fragmentOf(error, whole))
  }
}

/**
 * Parses a pattern, and returns a set that contains only this pattern. Compiling takes up to twenty times as long as
 * parsing. Unlike re2js's class for single patterns, a set compiles only at the first match. A set also allows a limit
 * for the memory of the DFA.
 */
function parse(pattern: string): RE2Set {
  const set = new RE2Set(undefined, undefined, maxDfaMemory)
  try {
    set.add(pattern)
    return set
  } catch (error) {
    if (!(error instanceof RE2JSSyntaxException) || error.getDescription() !== 'duplicate capture group name')
      throw error
    return parse(withoutGroupNames(pattern))
  }
}

/**
 * Returns the part of the pattern that Go quotes in its error message. This is usually the invalid part, as the user
 * wrote it.
 */
function fragmentOf(error: RE2JSSyntaxException, whole: string): string {
  const fragment = error.getPattern()
  if (fragment === null) return error.getDescription().startsWith('trailing backslash') ? '' : whole
  if (whole.includes(fragment)) return fragment
  const classes = whole.match(/\\p(?:\{[^}]*\}|.)/giu) ?? []
  return classes.find((written) => withRe2jsClassNames(written) === fragment) ?? whole
}

function withLiterals(source: string, test: Test): Test {
  const mayMatch = literalsTest(source)
  return mayMatch === undefined ? test : (text) => mayMatch(text) && test(text)
}

/** Returns the same test with a cache of the latest results, because the same few label values recur. */
function withCache(test: Test): Test {
  const results = new Map<string, boolean>()
  return (text) => {
    if (text.length > maxCachedTextLength) return test(text)
    const cached = results.get(text)
    if (cached !== undefined) return cached
    const result = test(text)
    if (results.size >= maxCachedResults) results.delete(results.keys().next().value as string)
    results.set(text, result)
    return result
  }
}
