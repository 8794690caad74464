// A matcher as a small tag, like the labels of an alert.

import type { Matcher } from '../../../model/matchers/matcher.ts'
import classes from '../../alerts/line-labels.module.css'
import { MatcherWords } from './matcher-words.tsx'

/** The tooltip has the exact matcher. */
export function MatcherTag({ matcher }: { readonly matcher: Matcher }) {
  return (
    <span className={classes.tag} title={String(matcher)}>
      <b>
        <MatcherWords matcher={matcher} maxValues={Number.POSITIVE_INFINITY} />
      </b>
    </span>
  )
}
