// A matcher: a label name, an operator, and a value or a regular expression. See matcher-parser.ts for its syntax.

import { compareUtf8 } from '../../formats/go/text/compare-utf8.ts'
import { goQuote } from '../../formats/go/text/quote.ts'
import type { LabelSet } from '../labels/label-set.ts'
import { isReserved } from './matcher-characters.ts'
import { maxWork, Regexp, regexpSize } from './regexp.ts'
import { literalAlternatives } from './regexp-fast-path.ts'
import { splitList } from './regexp-list.ts'

export type MatchType = '=' | '!=' | '=~' | '!~'

/** Matches nearly all label names. They need no quotes, so the slower check for reserved characters is skipped. */
const plainName = /^\w+$/

/** The operators in the order in which Alertmanager's pkg/labels sorts them. */
const matchTypes: readonly MatchType[] = ['=', '!=', '=~', '!~']

/** True if `text` is one of the four operators. Used to validate data that is read from disk. */
export function isMatchType(text: string): text is MatchType {
  return matchTypes.some((type) => type === text)
}

/** A regular expression. `matches` returns undefined if the expression is invalid. */
interface Pattern {
  matches(text: string): boolean | undefined
  matchesQuickly?(text: string): boolean | undefined
}

/**
 * The maximum work of all matches in one call of `tryMatchAll`. Only lists of thousands of matchers exceed it. They
 * take a few milliseconds then, because most single matches take much less time than their work suggests.
 */
const maxTotalWork = 50 * maxWork

/** A shorter text counts as if it had this length, because the first match also has to compile the expression. */
const minTextLength = 10

/** One condition on one label. An absent label counts as empty. Immutable, except for its cache of results. */
export class Matcher {
  readonly type: MatchType
  readonly name: string
  readonly value: string
  /** Set only if `type` is `=~` or `!~`. */
  readonly #pattern: Pattern | undefined
  #regexpSize: number | undefined
  /** The results that `setResult` has stored. */
  #results: WeakMap<LabelSet, boolean> | undefined

  /**
   * Throws a RegexpSyntaxError if `value` is an invalid regular expression. Does not validate `value` if a `pattern` is
   * given.
   */
  constructor(type: MatchType, name: string, value: string, pattern?: Pattern) {
    this.type = type
    this.name = name
    this.value = value
    if (type === '=~' || type === '!~') this.#pattern = pattern ?? new Regexp(value)
  }

  /**
   * Creates a matcher that compiles its regular expression at the first match. Most stored silences are never matched,
   * so their expressions are never compiled. The expression was validated before it was stored. If this version of
   * Tocsin rejects the expression nevertheless, the matcher matches nothing.
   */
  static lazy(type: MatchType, name: string, value: string): Matcher {
    return new Matcher(type, name, value, new LazyPattern(value))
  }

  /** The only values that the matcher accepts, without duplicates. Undefined if the matcher may accept other values. */
  get onlyValues(): readonly string[] | undefined {
    if (this.type === '=') return [this.value]
    const alternatives = this.type === '=~' ? literalAlternatives(this.value) : undefined
    return alternatives && [...new Set(alternatives)]
  }

  matches(value: string): boolean {
    switch (this.type) {
      case '=':
        return value === this.value
      case '!=':
        return value !== this.value
      case '=~':
        return this.#pattern?.matches(value) === true
      case '!~':
        return this.#pattern?.matches(value) === false
      default:
        return this.type satisfies never
    }
  }

  /** Like `matches`, but returns undefined unless the expression is a list that needs little work for this value. */
  matchesQuickly(value: string): boolean | undefined {
    const result = this.#pattern?.matchesQuickly?.(value)
    return result === undefined ? undefined : result === (this.type === '=~')
  }

  matchesLabels(labels: LabelSet): boolean {
    return this.#results?.get(labels) ?? this.matches(labels.get(this.name))
  }

  /** The size of the regular expression, as `regexpSize` estimates it. 0 if the matcher has none. */
  get regexpSize(): number {
    this.#regexpSize ??= this.#pattern === undefined ? 0 : regexpSize(this.value)
    return this.#regexpSize
  }

  /**
   * Stores a result of `matchesLabels` that was computed elsewhere, such as in a worker thread. The matcher keeps the
   * result for as long as `labels` exists.
   */
  setResult(labels: LabelSet, matches: boolean): void {
    this.#results ??= new WeakMap()
    this.#results.set(labels, matches)
  }

  hasResult(labels: LabelSet): boolean {
    return this.#results?.has(labels) === true
  }

  equals(other: Matcher): boolean {
    return this.type === other.type && this.name === other.name && this.value === other.value
  }

  /**
   * Formats the matcher as `name="value"`, like Alertmanager's pkg/labels (Matcher.String). The name is in quotes if it
   * has characters that only the UTF-8 grammar accepts.
   */
  toString(): string {
    if (plainName.test(this.name) || ![...this.name].some(isReserved))
      return `${this.name}${this.type}"${escapeValue(this.value)}"`
    return goQuote(this.name) + this.type + goQuote(this.value)
  }
}

class LazyPattern implements Pattern {
  readonly #source: string
  /** Undefined before the first match. Null if the source is invalid. */
  #regexp: Regexp | null | undefined
  #isList: boolean | undefined

  constructor(source: string) {
    this.#source = source
  }

  matches(text: string): boolean | undefined {
    return this.#compiled()?.matches(text)
  }

  matchesQuickly(text: string): boolean | undefined {
    // The main thread may parse a list of hosts, whatever its `regexpSize`.
    this.#isList ??= splitList(this.#source) !== undefined
    return this.#isList ? this.#compiled()?.matchesQuickly(text) : undefined
  }

  #compiled(): Regexp | null {
    if (this.#regexp === undefined) this.#regexp = compileOrNull(this.#source)
    return this.#regexp
  }
}

function compileOrNull(source: string): Regexp | null {
  try {
    return new Regexp(source)
  } catch {
    return null
  }
}

/** The work of matching a label set, in the unit of `maxWork`. */
export function matchWork({ name, regexpSize }: Matcher, labels: LabelSet): number {
  return regexpSize * Math.max(labels.get(name).length, minTextLength)
}

/**
 * Returns false if matching these labels certainly takes little time. In that case, `tryMatchAll` returns true or
 * false, but no matcher. This check is much faster than `tryMatchAll`.
 * @param regexpSize the total size of the regular expressions of the matchers
 */
export function mayBeSlow(regexpSize: number, labels: LabelSet): boolean {
  if (regexpSize === 0) return false
  let longest = minTextLength
  for (const { length } of labels.values) if (length > longest) longest = length
  return regexpSize * longest > maxWork
}

/** True if all matchers match `labels`. An empty list matches every label set. */
export function matchAll(matchers: readonly Matcher[], labels: LabelSet): boolean {
  for (const matcher of matchers) {
    if (!matcher.matchesLabels(labels)) return false
  }
  return true
}

/**
 * Like `matchAll`, but never takes long. If a matcher would take too long for the main thread, returns this matcher.
 * The caller can then have the result computed by a worker thread, store it with `setResult`, and try again.
 */
export function tryMatchAll(matchers: readonly Matcher[], labels: LabelSet): boolean | Matcher {
  let work = 0
  for (const matcher of matchers) {
    if (matcher.hasResult(labels)) {
      if (matcher.matchesLabels(labels)) continue
      return false
    }
    const value = labels.get(matcher.name)
    const own = matcher.regexpSize * Math.max(value.length, minTextLength)
    work += Math.min(own, maxWork)
    if (work > maxTotalWork) return matcher
    const result = own > maxWork ? matcher.matchesQuickly(value) : matcher.matches(value)
    if (result !== true) return result ?? matcher
  }
  return true
}

/**
 * Compares two matchers for sorting: by name, by value, then by operator. Follows Alertmanager's pkg/labels
 * (Matchers.Less).
 */
export function compareMatchers(a: Matcher, b: Matcher): number {
  const order = compareUtf8(a.name, b.name) || compareUtf8(a.value, b.value)
  return order || matchTypes.indexOf(a.type) - matchTypes.indexOf(b.type)
}

/** Formats matchers as `{a="b",c=~"d"}`, in the given order. */
export function formatMatchers(matchers: readonly Matcher[]): string {
  return `{${matchers.join(',')}}`
}

/** Escapes backslashes, newlines and double quotes, as OpenMetrics does. */
function escapeValue(value: string): string {
  if (!/[\\\n"]/.test(value)) return value
  return value.replaceAll('\\', '\\\\').replaceAll('\n', '\\n').replaceAll('"', '\\"')
}

/**
 * Creates a matcher, and compiles its regular expression. Parsers take this as a parameter, so that the compilation can
 * be left out.
 */
export function createMatcher(type: MatchType, name: string, value: string): Matcher {
  return new Matcher(type, name, value)
}
