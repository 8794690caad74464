// How many notifications each integration has sent, how many attempts failed, and how long they took.

import { t } from '@lingui/core/macro'
import { Link } from '@tanstack/react-router'
import type { WireHistorySummary } from '../../../../features/history/schema.ts'
import { integrationLabel, parseIntegrationName } from '../../../../model/integration-name.ts'
import { CardTable } from '../../../components/card/card-table.tsx'
import { formatNumber } from '../../../i18n/formats.ts'

export function IntegrationTable({ integrations }: Pick<WireHistorySummary, 'integrations'>) {
  const rows = integrations.toSorted((a, b) => b.failedAttempts - a.failedAttempts || b.sent - a.sent)
  if (rows.length === 0) return null
  const columns = [t`Receiver`, t`Sent`, t`Failed attempts`, t`Median time`, t`Longest`]
  return (
    <CardTable label={t`Receivers`} columns={columns} hasFigures>
      {rows.map(({ receiver, integration, sent, failedAttempts, medianTime, longestTime }) => (
        <tr key={`${receiver} ${integration}`}>
          <th scope="row">
            <Link to="/history" search={{ receiver: [receiver], show: ['notifications'] }}>
              {receiver}
            </Link>{' '}
            <span className="quiet">{integrationLabel(parseIntegrationName(integration))}</span>
          </th>
          <td>{formatNumber(sent)}</td>
          <td className={failedAttempts > 0 ? 'critical-text' : undefined}>{formatNumber(failedAttempts)}</td>
          <td>{timeText(medianTime)}</td>
          <td>{timeText(longestTime)}</td>
        </tr>
      ))}
    </CardTable>
  )
}

function timeText(duration: number | undefined): string {
  if (duration === undefined) return ''
  return duration < 1000 ? `${Math.round(duration)} ms` : `${(duration / 1000).toFixed(1)} s`
}
