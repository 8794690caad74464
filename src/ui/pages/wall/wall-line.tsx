// One group of alerts on the wall display: its labels, what is wrong, and for how long.

import { t } from '@lingui/core/macro'
import { Fragment } from 'react'
import { type Duration, minute } from '../../../model/time/instant.ts'
import { withBreaks } from '../../components/text/with-breaks.tsx'
import { formatAgeInWords } from '../../components/time/format-time.ts'
import { useNow } from '../../components/time/times.tsx'
import { summaryOf } from '../../filter/labels.ts'
import { formatNumber } from '../../i18n/formats.ts'
import { moreText, severityNames } from '../../i18n/terms.ts'
import { useAcknowledgements } from '../alerts/acknowledge/use-acknowledgements.ts'
import type { DisplayGroup } from '../alerts/view-model/grouping.ts'
import classes from './wall-line.module.css'
import type { WallTitle } from './wall-titles.ts'

/** How long a group is marked as new after its last alert has started. People look at the display only now and then. */
const newFor: Duration = 5 * minute

const maxWholeWord = 24

/** More than two lines can show. Each word becomes an element, so the rest is left out. */
const maxSummaryLength = 500

export function WallLine({ group, title }: { readonly group: DisplayGroup; readonly title: WallTitle }) {
  const { entries, worst, newestUnsent } = group
  const now = useNow()
  const acknowledgements = useAcknowledgements()
  const [first] = entries
  if (first === undefined) return null
  const count = entries.length + group.more
  const newest = newestUnsent ? Date.parse(newestUnsent) : Math.max(...entries.map(({ startsAt }) => startsAt))
  const people = [...new Set(entries.map(({ alert }) => acknowledgements?.get(alert.fingerprint)?.createdBy))]
  const isAcknowledged = group.more === 0 && !people.includes(undefined)
  const taken = count - group.unacknowledged
  const summary = summaryOf(first.alert.annotations)
  const createdBy = people.join(', ')
  return (
    <li className={classes.line} data-severity={worst} title={severityNames[worst]}>
      <span className={classes.title}>
        {count > 1 && <span className={`figures ${classes.count}`}>{formatNumber(count)} × </span>}
        <bdi>
          <WholeWords text={title.text || t`Unnamed alert`} />
        </bdi>{' '}
        <span className={classes.names}>
          <WholeWords text={title.subject} />
        </span>
      </span>
      <span className={classes.summary}>
        {isAcknowledged && (
          <span className={classes.acknowledged} title={t`acknowledged by ${createdBy}`}>
            ✓ {createdBy}{' '}
          </span>
        )}
        {!isAcknowledged && taken > 0 && <span className={classes.acknowledged}>{`✓ ${taken}/${count} `}</span>}
        <WholeWords text={summary.slice(0, maxSummaryLength)} />
        {entries.some(({ alert }) => summaryOf(alert.annotations) !== summary) && ` ${moreText(count - 1)}`}
      </span>
      {now - newest < newFor ? <strong className={classes.new}>{t`new`}</strong> : <span />}
      <span className={classes.age}>{formatAgeInWords(now - newest)}</span>
    </li>
  )
}

/** A browser would break `eu-central-1` before the `1`. A word that is too long for a line still has to break. */
function WholeWords({ text }: { readonly text: string }) {
  return Array.from(text.matchAll(/\S+|\s+/g), ({ 0: word, index }) =>
    word.includes('-') && word.length <= maxWholeWord ? (
      <span key={index} className={classes.word}>
        {word}
      </span>
    ) : (
      <Fragment key={index}>{withBreaks(word)}</Fragment>
    ),
  )
}
