// Decides whether every alert that a silence or a route matches also matches the bounds of a silencer. The answer is
// true only with a proof, so a regular expression that is too intricate is refused. docs/architecture/identity.md has
// the whole argument.

import type { Matcher } from './matcher.ts'
import { literalAlternatives } from './regexp-fast-path.ts'

/** Limits for the work that a client can cause. Matchers beyond them prove nothing, and can only narrow the silence. */
const maxExamined = { matchersOfLabel: 4, characters: 4096, regexpSize: 200, valuesForRegexp: 100 }

/** True only if all label sets that match all of `matchers` also match all of `bounds`. */
export function implies(matchers: readonly Matcher[], bounds: readonly Matcher[]): boolean {
  return bounds.every(
    (bound) =>
      matchers.some((own) => own.equals(bound)) ||
      examinedMatchers(matchers, bound.name).some((own) => isSubset(own, bound)),
  )
}

/** Returns the matchers of a label that can be examined in a short time. */
export function examinedMatchers(matchers: readonly Matcher[], label: string): readonly Matcher[] {
  return matchers
    .filter(({ name, value }) => name === label && value.length <= maxExamined.characters)
    .slice(0, maxExamined.matchersOfLabel)
}

function isSubset(own: Matcher, bound: Matcher): boolean {
  const accepted = own.onlyValues
  if (accepted !== undefined) {
    if (bound.regexpSize > 0 && accepted.length > maxExamined.valuesForRegexp) return false
    return accepted.every((value) => bound.matches(value))
  }
  const forbidden = onlyRejectedValues(bound)
  if (forbidden !== undefined)
    return own.regexpSize <= maxExamined.regexpSize && !forbidden.some((value) => own.matches(value))
  const prefix = prefixOf(own)
  return prefix !== undefined && prefixOf(bound) !== undefined && bound.matches(prefix)
}

function onlyRejectedValues({ type, value }: Matcher): readonly string[] | undefined {
  if (type === '!=') return [value]
  return type === '!~' ? literalAlternatives(value) : undefined
}

/** Returns `shop-` for `=~"shop-.*"` and `=~"shop-.+"`, and undefined for a matcher of any other form. */
function prefixOf({ type, value }: Matcher): string | undefined {
  const literals = type === '=~' && /\.[*+]$/.test(value) ? literalAlternatives(value.slice(0, -2)) : undefined
  return literals?.length === 1 ? literals[0] : undefined
}
