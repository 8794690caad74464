// The integrations whose attempts have failed. They come before all noise, because someone may have missed a page.

import { t } from '@lingui/core/macro'
import type { WireReport } from '../../../features/report/schema.ts'
import { targetLabel } from '../../../model/integration-name.ts'
import { ShortTime } from '../../components/time/times.tsx'
import { HistoryLink } from './history-link.tsx'

export function FailureList({ report }: { readonly report: WireReport }) {
  if (report.failures.length === 0) return null
  return (
    <section>
      <h2>{t`Failed deliveries`}</h2>
      <ul>
        {report.failures.map(({ receiver, integration, attempts, accepted, lastAt, lastError }) => (
          <li key={`${receiver} ${integration}`}>
            <HistoryLink period={report} view={{ receiver, topic: 'failures' }}>
              {targetLabel(receiver, integration)}
            </HistoryLink>{' '}
            <mark>{t`Failed attempts: ${attempts}. Accepted notifications: ${accepted}.`}</mark>
            <p className="quiet">
              <ShortTime at={lastAt} /> {lastError}
            </p>
          </li>
        ))}
      </ul>
    </section>
  )
}
