// A short list of alerts. Each line shows the severity, the name, the distinguishing labels and the age.

import { t } from '@lingui/core/macro'
import { Link } from '@tanstack/react-router'
import { useMemo } from 'react'
import type { WireAlert } from '../../../api/v2/schema.ts'
import { compareAlerts } from '../../alerts/alert-comparison.ts'
import { LineLabels } from '../../alerts/line-labels.tsx'
import { severityOf, severityText } from '../../alerts/severity.ts'
import { alertSearch } from '../../filter/alert-links.ts'
import { labelOf } from '../../filter/labels.ts'
import { moreText } from '../../i18n/terms.ts'
import { Age } from '../time/times.tsx'
import classes from './alert-summary-list.module.css'

/** The maximum number of alerts in the list. The Alerts page shows all alerts. */
const maxAlerts = 100

type ListedAlert = Pick<WireAlert, 'fingerprint' | 'labels' | 'startsAt'>

export interface AlertSummaryListProps {
  readonly alerts: readonly ListedAlert[]
  /** Whether the alerts have ended. They then link to their history. */
  readonly isPast?: boolean
  /** The alerts that are marked, because the user has not chosen them. */
  readonly extra?: ReadonlySet<ListedAlert>
}

/** Lists the first alerts in the given order, and counts the rest. */
export function AlertSummaryList({ alerts, extra, isPast = false }: AlertSummaryListProps) {
  const hidden = alerts.length - maxAlerts
  const comparison = useMemo(() => compareAlerts(alerts.slice(0, maxAlerts), { lineLength: 120 }), [alerts])
  return (
    <ul className={classes.list}>
      {alerts.slice(0, maxAlerts).map((alert) => (
        <li key={alert.fingerprint} className={classes.alert} data-severity={severityOf(alert.labels)}>
          <span className={classes.labels}>
            {extra?.has(alert) && <strong className={classes.extra}>{t`not chosen`}</strong>}
            <Link
              className={classes.name}
              to={isPast ? '/history' : '/alerts'}
              search={isPast ? { fingerprint: [alert.fingerprint] } : alertSearch(alert)}
            >
              {labelOf(alert.labels, 'alertname') || t`Unnamed alert`}
            </Link>
            <LineLabels labels={comparison.labelsOf(alert)} />
          </span>
          <span className={classes.severity}>{severityText(alert.labels)}</span>
          <Age at={alert.startsAt} />
        </li>
      ))}
      {hidden > 0 && <li className={classes.rest}>{moreText(hidden)}</li>}
    </ul>
  )
}
