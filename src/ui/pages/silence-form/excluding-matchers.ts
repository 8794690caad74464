// Finds the matchers that defeat a user who widens a silence. For example, `pod="cart-0"` becomes `pod=~"cart-.*"`, but
// `uid="u0"` still keeps out the same alert of cart-1. The functions are pure.

import { alertNameLabel } from '../../../model/labels/label-set.ts'
import type { Matcher } from '../../../model/matchers/matcher.ts'
import { type Labels, labelOf, matchesAll } from '../../filter/labels.ts'

/** Matchers that keep out alerts which the user probably means. */
export interface ExcludingMatchers {
  readonly matchers: readonly Matcher[]
  /** How many more of the firing alerts the silence would match without them. */
  readonly count: number
}

/** The end of a UUID, or the id of a container. */
const generatedId = /[\da-f]{12}/

/**
 * Returns the fewest matchers whose removal lets a pattern or a list match another value among the alerts.
 * @param deliberate the texts of matchers that are meant to keep alerts out
 */
export function findExcludingMatchers(
  matchers: readonly Matcher[],
  alerts: readonly Labels[],
  deliberate: readonly string[] = [],
): ExcludingMatchers | undefined {
  const names = new Set(matchers.map(({ name }) => name))
  // A silence of all alerts of `db-.*` in one cluster was not copied from an alert, so each matcher is intended.
  if (!names.has(alertNameLabel)) return undefined
  const { '=': exact = [], '=~': wide = [] } = Object.groupBy(
    matchers.filter(({ name }) => name !== alertNameLabel),
    ({ type }) => type,
  )
  const removable = exact.filter((matcher) => !deliberate.includes(String(matcher)))
  const kept = matchers.filter((matcher) => !removable.includes(matcher))
  const candidates = alerts.filter((labels) => matchesAll(kept, labels))
  const matching = candidates.filter((labels) => matchesAll(removable, labels))
  const valuesOf = (labels: Labels): string => JSON.stringify(wide.map(({ name }) => labelOf(labels, name)))
  const covered = new Set(matching.map(valuesOf))
  const missed = wide.length === 0 ? [] : candidates.filter((labels) => !covered.has(valuesOf(labels)))
  const failing = (labels: Labels): readonly Matcher[] => removable.filter((matcher) => !matchesAll([matcher], labels))
  // If no other pod fires yet, only the look of a value shows that the next pod will have another one.
  const isWidened = wide.length > 0 || matching.some((labels) => Object.keys(labels).some((name) => !names.has(name)))
  const ids = isWidened && matching.length <= 1 ? removable.filter(({ value }) => generatedId.test(value)) : []
  const [fewest = ids] = missed.map(failing).sort((one, other) => one.length - other.length)
  if (fewest.length === 0) return undefined
  const gained = candidates.map(failing).filter((own) => own.length > 0 && own.every((each) => fewest.includes(each)))
  return { matchers: fewest, count: gained.length }
}
