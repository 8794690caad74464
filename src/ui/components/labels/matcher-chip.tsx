// One matcher of a silence or a route.

import type { Matcher } from '../../../model/matchers/matcher.ts'
import { matcherText } from '../../../model/matchers/typed-matchers.ts'
import classes from './matcher-chip.module.css'

export function MatcherChip({ matcher }: { readonly matcher: Matcher }) {
  return <span className={classes.chip}>{matcherText(matcher)}</span>
}
