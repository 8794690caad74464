// Creates matchers from the labels of one or several alerts, for example to silence these alerts.

import { byImportance } from '../../model/labels/distinguishing-labels.ts'
import { Matcher } from '../../model/matchers/matcher.ts'
import type { Labels } from './labels.ts'

/** Returns one `=` matcher per label. The matchers also match alerts that have additional labels. */
export function matchersForLabels(labels: Labels): readonly Matcher[] {
  return Object.entries(labels).map(([name, value]) => new Matcher('=', name, value))
}

/** Sorts matchers, so that those whose labels say most about an alert come first. */
export function sortedMatchers(matchers: readonly Matcher[]): readonly Matcher[] {
  const byName = Map.groupBy(matchers, ({ name }) => name)
  return byImportance(byName.keys()).flatMap((name) => byName.get(name) ?? [])
}
