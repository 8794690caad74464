// The filter as a list of chips. A chip is either one matcher, or a text with a syntax error and the error's message.

import { errorMessage } from '../../model/error-message.ts'
import { formatMatchers, type Matcher } from '../../model/matchers/matcher.ts'
import { MatcherSyntaxError, parseMatcher, parseMatchers } from '../../model/matchers/matcher-parser.ts'

export type Chip =
  | { readonly text: string; readonly matcher: Matcher }
  | {
      readonly text: string
      readonly matcher?: undefined
      readonly error: string
      /** The index of the character at which the error is. Undefined when the parser does not report it. */
      readonly position: number | undefined
    }

export function chipOf(matcher: Matcher): Chip {
  return { text: matcher.toString(), matcher }
}

/** Parses typed or pasted text: one matcher or several, with or without braces. Text with an error becomes a single chip. */
export function parseChips(text: string): readonly Chip[] {
  const trimmed = text.trim()
  if (trimmed === '') return []
  const inBraces = trimmed.startsWith('{')
  const single = inBraces ? undefined : tryParse(() => [parseMatcher(trimmed, 'fallback')])
  if (single?.ok) return single.chips
  const several = tryParse(() => parseMatchers(trimmed, 'fallback'))
  if (several.ok) return several.chips
  return [{ text: trimmed, error: several.error, position: several.position }]
}

/** Parses the `filter` parameters of a URL. Alertmanager writes all matchers into one parameter, in braces. */
export function parseFilters(filters: readonly string[]): readonly Chip[] {
  return filters.flatMap(parseChips)
}

/** Returns the `filter` parameters for a URL: one with all matchers in braces, and one for each text with an error. */
export function formatFilters(chips: readonly Chip[]): readonly string[] {
  const matchers = matchersOf(chips)
  const erroneous = chips.filter((chip) => chip.matcher === undefined).map(({ text }) => text)
  return matchers.length === 0 ? erroneous : [formatMatchers(matchers), ...erroneous]
}

/** Returns the matchers of all chips without an error. */
export function matchersOf(chips: readonly Chip[]): readonly Matcher[] {
  return chips.flatMap(({ matcher }) => (matcher === undefined ? [] : [matcher]))
}

/** Appends a chip, unless the list already contains a chip with the same text. */
export function addChip(chips: readonly Chip[], added: Chip): readonly Chip[] {
  return chips.some(({ text }) => text === added.text) ? chips : [...chips, added]
}

type ParseResult =
  | { readonly ok: true; readonly chips: readonly Chip[] }
  | { readonly ok: false; readonly error: string; readonly position: number | undefined }

function tryParse(parse: () => readonly Matcher[]): ParseResult {
  try {
    return { ok: true, chips: parse().map(chipOf) }
  } catch (error) {
    if (error instanceof MatcherSyntaxError) return { ok: false, error: error.message, position: error.position }
    // The error of an invalid regular expression is not a MatcherSyntaxError, and has no position.
    return { ok: false, error: errorMessage(error), position: undefined }
  }
}
