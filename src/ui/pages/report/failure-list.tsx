// The integrations whose attempts have failed. They come before all noise, because someone may have missed a page.

import { plural, t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import type { WireReport } from '../../../features/report/schema.ts'
import { targetLabel } from '../../../model/integration-name.ts'
import { cardRow, TitledCard } from '../../components/card/titled-card.tsx'
import { useFirstRows } from '../../components/card/use-first-rows.tsx'
import { ShortTime } from '../../components/time/times.tsx'
import { moreText } from '../../i18n/terms.ts'
import { HistoryLink } from './history-link.tsx'

export function FailureList({ report }: { readonly report: WireReport }) {
  const { failures } = report
  const [shown, more] = useFirstRows(
    failures.toSorted((a, b) => b.missed.count - a.missed.count),
    5,
  )
  if (failures.length === 0) return null
  return (
    <TitledCard
      title={t`Failed deliveries`}
      severity={failures.some(({ missed }) => missed.count > 0) ? 'critical' : 'warning'}
    >
      {shown.map(({ receiver, integration, attempts, accepted, lastAt, lastError, failingSince, missed }) => (
        <details key={`${receiver} ${integration}`} className={cardRow}>
          <summary>
            <strong>{targetLabel(receiver, integration)}</strong>{' '}
            {missed.count > 0 && (
              <mark>{plural(missed.count, { one: '# alert reached no one', other: '# alerts reached no one' })}</mark>
            )}{' '}
            {failingSince !== undefined && (
              <Trans>
                Nothing has arrived since <ShortTime at={failingSince} />.
              </Trans>
            )}{' '}
            <span className="quiet">{t`Failed attempts: ${attempts}. Accepted notifications: ${accepted}.`}</span>
          </summary>
          <p>
            {missed.alerts.map(({ name }) => name).join('; ')}
            {missed.count > missed.alerts.length && `; ${moreText(missed.count - missed.alerts.length)}`}
          </p>
          <p className="quiet">
            <ShortTime at={lastAt} /> {lastError}{' '}
            <HistoryLink
              period={report}
              view={{ receiver, topic: 'failures' }}
            >{t`History of ${receiver}`}</HistoryLink>
          </p>
        </details>
      ))}
      {more}
    </TitledCard>
  )
}
