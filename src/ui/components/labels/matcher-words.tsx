// A matcher as people read it: a quiet name, values without needless quotes, and hosts instead of their pattern.

import { t } from '@lingui/core/macro'
import { Fragment } from 'react'
import type { Matcher } from '../../../model/matchers/matcher.ts'
import { moreText } from '../../i18n/terms.ts'
import { hostGroups, hostNames, suggestedHosts, valueInWords } from '../../silences/host-words.ts'

interface MatcherWordsProps {
  readonly matcher: Matcher
  /** Further values or hosts are only counted. */
  readonly maxValues?: number
}

export function MatcherWords({ matcher, maxValues = 20 }: MatcherWordsProps) {
  const hosts = suggestedHosts(matcher)
  const { name, type, value, onlyValues = [] } = matcher
  const isList = onlyValues.length > 1
  return (
    <>
      <span className="quiet">{name + (hosts || isList ? '=' : type)}</span>
      {hosts
        ? hostGroups(hosts).map(({ hosts, note }, index) => (
            <Fragment key={note}>
              {index > 0 && '; '}
              {hostNames(hosts, maxValues)}
              {note && <span className="quiet"> {note}</span>}
            </Fragment>
          ))
        : (isList ? onlyValues.slice(0, maxValues) : [value]).map((each, index) => (
            <Fragment key={each}>
              {index > 0 && <span className="quiet"> {t`or`} </span>}
              <span>{valueInWords(each)}</span>
            </Fragment>
          ))}
      {onlyValues.length > maxValues && ` ${moreText(onlyValues.length - maxValues)}`}
    </>
  )
}
