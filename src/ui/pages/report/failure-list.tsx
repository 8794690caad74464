// The integrations whose attempts have failed. They come before all noise, because someone may have missed a page.

import { plural, t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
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
        {report.failures.map(
          ({ receiver, integration, attempts, accepted, lastAt, lastError, failingSince, missed }) => (
            <li key={`${receiver} ${integration}`}>
              <HistoryLink period={report} view={{ receiver, topic: 'failures' }}>
                {targetLabel(receiver, integration)}
              </HistoryLink>{' '}
              {failingSince !== undefined && (
                <mark>
                  <Trans>
                    Nothing has arrived since <ShortTime at={failingSince} />.
                  </Trans>
                </mark>
              )}{' '}
              {t`Failed attempts: ${attempts}. Accepted notifications: ${accepted}.`}
              {missed.count > 0 && (
                <p>
                  <mark>
                    {plural(missed.count, { one: '# alert reached no one:', other: '# alerts reached no one:' })}
                  </mark>{' '}
                  {missed.alerts.map(({ name }) => name).join('; ')}
                </p>
              )}
              <p className="quiet">
                <ShortTime at={lastAt} /> {lastError}
              </p>
            </li>
          ),
        )}
      </ul>
    </section>
  )
}
