// A list of alerts with one line for each name, which opens to all alerts with that name.

import { t } from '@lingui/core/macro'
import { Link } from '@tanstack/react-router'
import { useMemo, useState } from 'react'
import type { WireAlert } from '../../../api/v2/schema.ts'
import { compareAlerts } from '../../alerts/alert-comparison.ts'
import { LabelTags } from '../../alerts/line-labels.tsx'
import { severityOf } from '../../alerts/severity.ts'
import { useCommonLabels } from '../../alerts/use-common-labels.ts'
import { useAllGroups } from '../../api/queries.ts'
import { alertSearch } from '../../filter/alert-links.ts'
import { labelOf } from '../../filter/labels.ts'
import { alertCountText } from '../../i18n/terms.ts'
import { Age } from '../time/times.tsx'
import classes from './alert-summary-list.module.css'

/** No line has room for more objects. */
const maxObjects = 8

type ListedAlert = Pick<WireAlert, 'fingerprint' | 'labels' | 'startsAt'> & Partial<Pick<WireAlert, 'annotations'>>

export interface AlertSummaryListProps {
  readonly alerts: readonly ListedAlert[]
  /** Whether the alerts have ended. They then link to their history. */
  readonly isPast?: boolean
  /** The alerts that are marked, because the user has not chosen them. */
  readonly extra?: ReadonlySet<ListedAlert>
}

/** Keeps the order of the alerts. */
export function AlertSummaryList({ alerts, ...props }: AlertSummaryListProps) {
  const common = useCommonLabels(useAllGroups().data?.alerts)
  const byName = useMemo(() => [...Map.groupBy(alerts, ({ labels }) => labelOf(labels, 'alertname'))], [alerts])
  return byName.map(([name, own]) => <NameLine key={name} name={name} alerts={own} common={common} {...props} />)
}

function NameLine(props: AlertSummaryListProps & { readonly name: string; readonly common: readonly string[] }) {
  const { name, alerts, common, extra, isPast = false } = props
  const [isOpen, setOpen] = useState(false)
  const { rowOf } = useMemo(
    () =>
      compareAlerts(isOpen ? alerts : alerts.slice(0, maxObjects), {
        title: { alertname: name },
        common,
        isPartial: true,
        lineLength: 120,
      }),
    [alerts, name, common, isOpen],
  )
  const objectOf = (alert: ListedAlert): string =>
    rowOf(alert)
      .object.map(({ short }) => short)
      .join(' ')
  const count = alerts.filter((alert) => extra?.has(alert)).length
  return (
    <details className={classes.name} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary data-severity={severityOf(alerts[0]?.labels ?? {})}>
        <strong>{name || t`Unnamed alert`}</strong>
        <span className={classes.cut}>
          {count > 0 && <strong className={classes.extra}>{t`${count} not chosen`}</strong>}
          {alerts.slice(0, maxObjects).map(objectOf).filter(Boolean).join(', ')}
        </span>
        <small className="quiet">{alertCountText(alerts.length)}</small>
      </summary>
      {isOpen &&
        alerts.map((alert) => (
          <div key={alert.fingerprint} className={classes.alert}>
            <span className={classes.cut}>
              {extra?.has(alert) && <strong className={classes.extra}>{t`not chosen`}</strong>}
              <Link
                to={isPast ? '/history' : '/alerts'}
                search={isPast ? { fingerprint: [alert.fingerprint] } : alertSearch(alert)}
              >
                {objectOf(alert) || name}
              </Link>{' '}
              <LabelTags labels={rowOf(alert).tags} />
            </span>
            <Age at={alert.startsAt} />
          </div>
        ))}
    </details>
  )
}
