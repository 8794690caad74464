// How many notifications each integration has sent, how many attempts failed, and how long they took.

import { t } from '@lingui/core/macro'
import { Link } from '@tanstack/react-router'
import type { WireHistorySummary } from '../../../../features/history/schema.ts'
import { integrationLabel, parseIntegrationName } from '../../../../model/integration-name.ts'
import { formatNumber } from '../../../i18n/formats.ts'
import classes from './integration-table.module.css'

export function IntegrationTable({ integrations }: Pick<WireHistorySummary, 'integrations'>) {
  const rows = integrations.toSorted((a, b) => b.failedAttempts - a.failedAttempts || b.sent - a.sent)
  if (rows.length === 0) return null
  return (
    <table className={classes.table}>
      <thead>
        <tr>
          <th scope="col">{t`Receiver`}</th>
          <th scope="col">{t`Sent`}</th>
          <th scope="col">{t`Failed attempts`}</th>
          <th scope="col">{t`Median time`}</th>
          <th scope="col">{t`Longest`}</th>
        </tr>
      </thead>
      <tbody>
        {rows.map(({ receiver, integration, sent, failedAttempts, medianTime, longestTime }) => (
          <tr key={`${receiver} ${integration}`}>
            <th scope="row">
              <Link to="/history" search={{ receiver: [receiver], show: ['notifications'] }}>
                <strong>{receiver}</strong>
              </Link>{' '}
              <span className="quiet">{integrationLabel(parseIntegrationName(integration))}</span>
            </th>
            <td className="figures">{formatNumber(sent)}</td>
            <td className="figures" data-failed={failedAttempts > 0}>
              {formatNumber(failedAttempts)}
            </td>
            <td className="figures">{timeText(medianTime)}</td>
            <td className="figures">{timeText(longestTime)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}

function timeText(duration: number | undefined): string {
  if (duration === undefined) return ''
  return duration < 1000 ? `${Math.round(duration)} ms` : `${(duration / 1000).toFixed(1)} s`
}
