// Converts between matchers and sets of values. Determines which label values a list of matchers accepts, and whether
// one list accepts only what another list accepts. If this cannot be determined, as for most regular expressions, the
// functions return false or undefined.

import { LabelSet } from '../labels/label-set.ts'
import { Matcher, type MatchType } from './matcher.ts'

/**
 * Returns all values that a label can have if all matchers accept it. Returns undefined if the values cannot be listed.
 * The list is empty if the matchers contradict each other.
 */
export function onlyValuesOf(name: string, matchers: readonly Matcher[]): readonly string[] | undefined {
  const ofLabel = matchers.filter((matcher) => matcher.name === name)
  const values = ofLabel.map(({ onlyValues }) => onlyValues).find((found) => found !== undefined)
  return values?.filter((value) => ofLabel.every((matcher) => matcher.matches(value)))
}

/** Returns the name of a label whose matchers contradict each other, so that no alert matches. */
export function contradictoryLabel(matchers: readonly Matcher[]): string | undefined {
  return matchers.find(({ name }) => onlyValuesOf(name, matchers)?.length === 0)?.name
}

/** True if every label set that matches `matchers` also matches all of `others`. */
export function imply(matchers: readonly Matcher[], others: readonly Matcher[]): boolean {
  return others.every(impliedBy(matchers))
}

/** Like `imply`, for comparing the same matchers with many others. */
export function impliedBy(matchers: readonly Matcher[]): (other: Matcher) => boolean {
  const values = onlyValuesByName(matchers)
  return (other) =>
    matchers.some((matcher) => matcher.equals(other)) ||
    values.get(other.name)?.every((value) => other.matches(value)) === true
}

/** Returns a function that says whether a matcher accepts none of the values that `matchers` leave for its label. */
export function excludedBy(matchers: readonly Matcher[]): (other: Matcher) => boolean {
  const values = onlyValuesByName(matchers)
  return (other) => values.get(other.name)?.some((value) => other.matches(value)) === false
}

function onlyValuesByName(matchers: readonly Matcher[]): ReadonlyMap<string, readonly string[] | undefined> {
  const byName = Map.groupBy(matchers, ({ name }) => name)
  return new Map(byName.entries().map(([name, ofLabel]) => [name, onlyValuesOf(name, ofLabel)]))
}

/** Returns labels that satisfy the matchers. Leaves out labels whose possible values cannot be listed. */
export function exampleOf(matchers: readonly Matcher[]): LabelSet {
  const labels = new Map<string, string>()
  for (const { name } of matchers) {
    const value = onlyValuesOf(name, matchers)?.[0]
    if (value !== undefined) labels.set(name, value)
  }
  return LabelSet.fromEntries(labels)
}

/** Returns a matcher for exactly these values, or with `!=` for all others. */
export function matcherForValues(type: '=' | '!=', name: string, values: ReadonlySet<string>): Matcher {
  const sorted = [...values].sort()
  if (sorted.length === 1) return new Matcher(type, name, sorted.join())
  return new Matcher(type === '=' ? '=~' : '!~', name, sorted.map(quoteRegexp).join('|'))
}

/** Returns a regular expression that matches only this text, like Go's regexp.QuoteMeta. */
export function quoteRegexp(text: string): string {
  return text.replace(/[\\.+*?()|[\]{}^$]/g, '\\$&')
}

/** Returns undefined if the value is no valid regular expression, as while the user is still typing it. */
export function tryMatcher(operator: MatchType, name: string, value: string): Matcher | undefined {
  try {
    return new Matcher(operator, name, value)
  } catch {
    return undefined
  }
}
