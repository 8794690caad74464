// The alerts that still fire, and of which no notification is going to remind anyone.

import { t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import type { WireReport } from '../../../features/report/schema.ts'
import { cardRow, TitledCard } from '../../components/card/titled-card.tsx'
import { useFirstRows } from '../../components/card/use-first-rows.tsx'
import { ShortTime } from '../../components/time/times.tsx'
import { moreText } from '../../i18n/terms.ts'
import { HistoryLink } from './history-link.tsx'

export function ForgottenList({ report }: { readonly report: WireReport }) {
  const { count, alerts } = report.forgotten
  const [shown, more] = useFirstRows(alerts, 5)
  if (count === 0) return null
  return (
    <TitledCard title={t`Still firing, and perhaps forgotten`} severity="warning">
      {shown.map(({ name, labels, cause, since, createdBy, comment }) => (
        <div key={JSON.stringify(labels)} className={cardRow}>
          <HistoryLink period={report} view={{ labels, topic: 'everything', range: 'all' }}>
            {name}
          </HistoryLink>{' '}
          {cause === 'silenced' ? (
            <Trans>
              Never sent. It began <ShortTime at={since} />, and is silenced by {createdBy}.
            </Trans>
          ) : (
            <Trans>
              Acknowledged <ShortTime at={since} /> by {createdBy}.
            </Trans>
          )}{' '}
          <span className="quiet">{comment}</span>
        </div>
      ))}
      {more || (count > alerts.length && <div className={cardRow}>{moreText(count - alerts.length)}</div>)}
    </TitledCard>
  )
}
