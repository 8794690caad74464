// A short list of alerts. Each line shows the severity, the name, the distinguishing labels and the age.

import { t } from '@lingui/core/macro'
import { Link } from '@tanstack/react-router'
import type { WireAlert } from '../../../api/v2/schema.ts'
import { severityOf, severityText } from '../../alerts/severity.ts'
import { alertSearch } from '../../filter/alert-links.ts'
import { labelOf } from '../../filter/labels.ts'
import { moreText } from '../../i18n/terms.ts'
import { Age } from '../time/times.tsx'
import classes from './alert-summary-list.module.css'

/** The maximum number of alerts in the list. The Alerts page shows all alerts. */
const maxAlerts = 100

const maxLabels = 6

export function AlertSummaryList({ alerts }: { readonly alerts: readonly WireAlert[] }) {
  const hidden = alerts.length - maxAlerts
  const shared = sharedLabelNames(alerts)
  return (
    <ul className={classes.list}>
      {alerts.slice(0, maxAlerts).map((alert) => (
        <AlertSummary key={alert.fingerprint} alert={alert} shared={shared} />
      ))}
      {hidden > 0 && <li className={classes.rest}>{moreText(hidden)}</li>}
    </ul>
  )
}

/** Returns the names of the labels that have the same value in all alerts. */
function sharedLabelNames(alerts: readonly WireAlert[]): ReadonlySet<string> {
  const [first, ...others] = alerts
  if (first === undefined || others.length === 0) return new Set()
  const names = Object.entries(first.labels)
    .filter(([name, value]) => others.every(({ labels }) => labelOf(labels, name) === value))
    .map(([name]) => name)
  return new Set(names)
}

function AlertSummary({ alert, shared }: { readonly alert: WireAlert; readonly shared: ReadonlySet<string> }) {
  const { labels, startsAt } = alert
  const distinct = Object.entries(labels).filter(
    ([name]) => name !== 'alertname' && name !== 'severity' && !shared.has(name),
  )
  return (
    <li className={classes.alert} data-severity={severityOf(labels)}>
      <span className={classes.labels}>
        <Link className={classes.name} to="/alerts" search={alertSearch(alert)}>
          {labelOf(labels, 'alertname') || t`Unnamed alert`}
        </Link>
        {distinct.slice(0, maxLabels).map(([name, value]) => (
          <span key={name} className={classes.label}>
            <span className="quiet">{name}</span> {value}
          </span>
        ))}
      </span>
      <span className={classes.severity}>{severityText(labels)}</span>
      <Age at={startsAt} />
    </li>
  )
}
