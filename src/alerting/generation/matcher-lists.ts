// Finds the matchers of a configuration that have regular expressions, and so may be slow.

import type { Matcher } from '../../model/matchers/matcher.ts'
import { MatcherIndex } from '../../model/matchers/matcher-index.ts'
import type { Config } from '../config/config.ts'
import { walkRoutes } from '../routing/route.ts'

/** The lists of matchers with which routes, heartbeats and inhibition rules match alerts. */
export function matcherListsOf({ route, inhibitRules, heartbeats }: Config): MatcherIndex<readonly Matcher[]> {
  // A list that its pattern rules out here may be a candidate in another index, which then runs its slow matchers.
  const index = new MatcherIndex<readonly Matcher[]>({ fewItems: Number.POSITIVE_INFINITY })
  const lists = [
    ...Array.from(walkRoutes(route), ({ matchers }) => matchers),
    ...heartbeats.map(({ matchers }) => matchers),
    ...inhibitRules.flatMap(({ sourceMatchers, targetMatchers }) => [sourceMatchers, targetMatchers]),
  ]
  for (const [order, matchers] of lists.entries()) {
    if (matchers.some(({ regexpSize }) => regexpSize > 0)) index.add(matchers, matchers, order)
  }
  return index
}
