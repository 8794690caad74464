// The job of worker threads that match slow regular expressions.

import { Matcher, type MatchType } from '../../model/matchers/matcher.ts'

export interface MatchTextsInput {
  readonly type: MatchType
  /** The regular expression. */
  readonly value: string
  readonly texts: readonly string[]
}

/** Returns for each text whether the matcher matches it. */
export type MatchTexts = (input: MatchTextsInput) => Promise<readonly boolean[]>

/**
 * Creates the function that runs these jobs. It keeps the last compiled expression, because successive jobs usually
 * have the same one.
 */
export function createMatchTexts(): (input: MatchTextsInput) => readonly boolean[] {
  let last = new Matcher('=', '', '')
  return ({ type, value, texts }) => {
    if (last.type !== type || last.value !== value) last = Matcher.lazy(type, '', value)
    return texts.map((text) => last.matches(text))
  }
}
