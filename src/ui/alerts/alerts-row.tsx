// A row of a card that names a few alerts, and opens to all their labels.

import { t } from '@lingui/core/macro'
import type { ReactNode } from 'react'
import { cardRow } from '../components/card/titled-card.tsx'
import { withBreaks } from '../components/text/with-breaks.tsx'
import { type Labels, sortedLabels } from '../filter/labels.ts'
import { moreText } from '../i18n/terms.ts'
import { subjectOfAlerts, worded } from './alert-subject.ts'
import classes from './alerts-row.module.css'
import { LabelTags } from './line-labels.tsx'
import { severityText } from './severity.ts'

const maxObjects = 3
const inFull = ([name, value]: readonly [string, string]) => ({ name, value, short: value, isNameOptional: false })

interface AlertsRowProps {
  /** The opened row has each alert's `note` after its labels. */
  readonly alerts: readonly { readonly labels: Labels; readonly note: ReactNode }[]
  /** Precedes the objects, such as `13 alerts`. */
  readonly count?: string | undefined
  /** Follows the severities, such as `resolved`. */
  readonly state?: string | undefined
  /** The end of the row. */
  readonly aside: ReactNode
  /** The end of the opened row. */
  readonly children?: ReactNode
}

export function AlertsRow({ alerts, count, state, aside, children }: AlertsRowProps) {
  const { name, objects, tags } = subjectOfAlerts(alerts)
  const all = [...new Set(objects.map(worded))].filter(Boolean)
  const severities = new Set(alerts.map(({ labels }) => severityText(labels)))
  const more = all.length > maxObjects ? ` ${moreText(all.length - maxObjects)}` : ''
  return (
    <div className={`${cardRow} ${classes.row}`}>
      <details>
        <summary>
          <strong>{withBreaks(name) || t`Unnamed alert`}</strong>{' '}
          <span>
            {[count, all.slice(0, maxObjects).join(', ') + more].filter(Boolean).join(': ')} <LabelTags labels={tags} />{' '}
            <small className="quiet">{[...severities, state].filter(Boolean).join(' · ')}</small>
          </span>
        </summary>
        {alerts.map(({ labels, note }) => (
          <p key={JSON.stringify(labels)}>
            <LabelTags labels={sortedLabels(labels).map(inFull)} />
            <small className="quiet">{note}</small>
          </p>
        ))}
        {children}
      </details>
      <span className={classes.aside}>{aside}</span>
    </div>
  )
}
