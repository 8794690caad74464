// The job of worker threads that parse matchers with large regular expressions.

import type { MatchType } from '../../model/matchers/matcher.ts'
import { type MatcherMode, parseMatcher } from '../../model/matchers/matcher-parser.ts'
import { checkRegexpSize } from '../../model/matchers/regexp.ts'
import { reportIfBug } from '../../platform/bug-reports.ts'

export interface MatcherTexts {
  /** Each text contains one matcher. */
  readonly texts: readonly string[]
  readonly mode: MatcherMode
}

/** The fields of the matchers, or the message of the first error. */
export type ParsedMatcherTexts =
  | { readonly matchers: readonly { readonly type: MatchType; readonly name: string; readonly value: string }[] }
  | { readonly error: string }

export function parseMatcherTexts({ texts, mode }: MatcherTexts): ParsedMatcherTexts {
  try {
    checkRegexpSize(texts)
    return {
      matchers: texts.map((text) => parseMatcher(text, mode)).map(({ type, name, value }) => ({ type, name, value })),
    }
  } catch (error) {
    return { error: reportIfBug(error, 'matchers') }
  }
}
