// Parses matchers in one of three modes. Follows Alertmanager's matcher/compat/parse.go.

import { formatMatchers, Matcher, type MatchType } from './matcher.ts'
import { parseClassicMatcher, parseClassicMatchers } from './matcher-classic.ts'
import { MatcherSyntaxError } from './matcher-error.ts'
import { parseUtf8Matcher, parseUtf8Matchers } from './matcher-utf8.ts'

/**
 * Selects the matcher grammar. The default is 'fallback': the parser tries both grammars, and prefers the result of the
 * classic one. The other modes use only one grammar, and are named after the values of --enable-feature.
 */
export type MatcherMode = 'fallback' | 'classic-mode' | 'utf8-strict-mode'

/**
 * A warning about a text that only the classic grammar accepts ('incompatible'), or that the two grammars parse into
 * different matchers ('disagreement'). Only the fallback mode has warnings.
 */
export interface MatcherWarning {
  readonly kind: 'incompatible' | 'disagreement'
  readonly text: string
  /** The reason why the UTF-8 grammar rejects the text. Only for 'incompatible'. */
  readonly reason?: string
  /** The same matchers in a form that both grammars parse alike. */
  readonly suggestion: string
}

export { MatcherSyntaxError }

/**
 * Matches a single matcher that both grammars parse alike. Nearly all matchers are like this, and need to be parsed
 * only once.
 */
const unambiguousMatcher = /^[a-zA-Z_][a-zA-Z0-9_]*(?:=~?|![=~])"[^"\\\x00-\x1f\x7f-\x9f\ud800-\udfff]*"$/

/**
 * Parses a list of matchers, with or without braces, such as an entry of `matchers:` in the configuration. Throws a
 * MatcherSyntaxError if the text is invalid.
 */
export function parseMatchers(
  text: string,
  mode: MatcherMode,
  warn?: (warning: MatcherWarning) => void,
): readonly Matcher[] {
  if (mode === 'classic-mode') return parseClassicMatchers(text)
  if (mode === 'utf8-strict-mode') return parseUtf8Matchers(text)
  if (unambiguousMatcher.test(text)) return [parseClassicMatcher(text)]
  return preferClassic({
    text,
    classic: attempt(() => parseClassicMatchers(text)),
    utf8: attempt(() => parseUtf8Matchers(text)),
    warn,
  })
}

/**
 * Parses exactly one matcher without braces, such as a `filter` parameter of the API. Throws a MatcherSyntaxError if
 * the text is invalid.
 */
export function parseMatcher(text: string, mode: MatcherMode, warn?: (warning: MatcherWarning) => void): Matcher {
  if (mode === 'classic-mode') return parseClassicMatcher(text)
  if (text.startsWith('{') || text.endsWith('}')) {
    throw new MatcherSyntaxError(`unexpected open or close brace: ${text}`)
  }
  if (mode === 'utf8-strict-mode') return parseUtf8Matcher(text)
  const [matcher] = preferClassic({
    text,
    classic: attempt(() => [parseClassicMatcher(text)]),
    utf8: attempt(() => [parseUtf8Matcher(text)]),
    warn,
  })
  return matcher as Matcher
}

/**
 * True if `name` is a valid label name. In classic mode, a name consists of ASCII letters, digits and `_`, and does not
 * start with a digit. In the other modes, any non-empty text of valid Unicode is a label name.
 */
export function isValidLabelName(name: string, mode: MatcherMode): boolean {
  return mode === 'classic-mode' ? /^[a-zA-Z_][a-zA-Z0-9_]*$/.test(name) : name !== '' && name.isWellFormed()
}

/** Returns the regular expressions that `parseMatchers` may compile for a text, in any mode. Does not compile them. */
export function findRegexps(text: string): readonly string[] {
  const found = [parseClassicMatchers, parseUtf8Matchers].map((parse) => {
    const sources: string[] = []
    const record = (type: MatchType, name: string, value: string): Matcher => {
      if (type.endsWith('~')) sources.push(value)
      return Matcher.lazy(type, name, value)
    }
    attempt(() => parse(text, record))
    return sources
  })
  const [classic = [], utf8 = []] = found
  return [...classic, ...utf8.filter((source, i) => source !== classic[i])]
}

type Attempt = { readonly matchers: readonly Matcher[] } | { readonly error: MatcherSyntaxError }

function attempt(parse: () => readonly Matcher[]): Attempt {
  try {
    return { matchers: parse() }
  } catch (error) {
    if (error instanceof MatcherSyntaxError) return { error }
    throw error
  }
}

function preferClassic({
  text,
  classic,
  utf8,
  warn,
}: {
  readonly text: string
  readonly classic: Attempt
  readonly utf8: Attempt
  readonly warn: ((warning: MatcherWarning) => void) | undefined
}): readonly Matcher[] {
  if ('error' in classic) {
    if ('error' in utf8) throw classic.error
    return utf8.matchers
  }
  const suggestion = (): string => formatMatchers(classic.matchers).slice(1, -1)
  if ('error' in utf8) {
    warn?.({ kind: 'incompatible', text, reason: utf8.error.message, suggestion: suggestion() })
  } else if (!areEqualMatchers(classic.matchers, utf8.matchers)) {
    warn?.({ kind: 'disagreement', text, suggestion: suggestion() })
  }
  return classic.matchers
}

function areEqualMatchers(a: readonly Matcher[], b: readonly Matcher[]): boolean {
  return a.length === b.length && a.every((matcher, i) => matcher.equals(b[i] as Matcher))
}
