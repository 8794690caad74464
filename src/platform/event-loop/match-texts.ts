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

/** The total size of the expressions that stay compiled, which then take up to 80 MB. */
const maxKeptSize = 100_000

/** A smaller expression counts as this large, because of the memory for its DFA. */
const minSize = 200

/**
 * Creates the function that runs these jobs. It keeps the latest compiled expressions, because each new alert needs the
 * same ones again.
 */
export function createMatchTexts(): (input: MatchTextsInput) => readonly boolean[] {
  /** The one that was used last comes last. */
  const kept = new Map<string, Matcher>()
  const sizeOf = ({ regexpSize }: Matcher): number => Math.max(regexpSize, minSize)
  let size = 0
  return ({ type, value, texts }) => {
    const key = type + value
    const matcher = kept.get(key) ?? Matcher.lazy(type, '', value)
    if (!kept.delete(key)) size += sizeOf(matcher)
    for (const [oldKey, old] of kept) {
      if (size <= maxKeptSize) break
      kept.delete(oldKey)
      size -= sizeOf(old)
    }
    kept.set(key, matcher)
    return texts.map((text) => matcher.matches(text))
  }
}
