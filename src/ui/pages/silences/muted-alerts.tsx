// Lists the alerts of which receivers were not notified because of a silence, even after the silence has expired.

import { t } from '@lingui/core/macro'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { WireHistory } from '../../../features/history/schema.ts'
import { compareAlerts } from '../../alerts/alert-comparison.ts'
import { LineLabels } from '../../alerts/line-labels.tsx'
import { severityOf } from '../../alerts/severity.ts'
import { buttonClass } from '../../components/button/button.tsx'
import { cardRow, TitledCard } from '../../components/card/titled-card.tsx'
import { ShortTime } from '../../components/time/times.tsx'
import { labelOf } from '../../filter/labels.ts'
import { alertCountText, moreText } from '../../i18n/terms.ts'
import { useServices } from '../../services.tsx'
import { mutedAlerts } from './model/muted-alerts.ts'
import { matchesLabels, type SilenceItem } from './model/silence-item.ts'
import classes from './muted-alerts.module.css'

/** How many alerts are listed. The History page has all of them. */
const maxAlerts = 50

export function MutedAlerts({ item }: { readonly item: SilenceItem }) {
  const silenceId = item.silence.id
  const { client } = useServices()
  const { data } = useQuery({
    queryKey: ['muted-alerts', silenceId],
    queryFn: ({ signal }) => {
      const parameters = new URLSearchParams({ kind: 'alerts suppressed', text: silenceId, limit: '1000' })
      return client.request<WireHistory>(`api/tocsin/v1/history?${parameters}`, { signal })
    },
    // If the server has no history, this request always fails, and the page leaves this section out.
    retry: false,
    // The live updates do not refetch it, so a later visit must not show this response.
    gcTime: 0,
  })
  // An entry also has the alerts of its group that other silences have suppressed.
  const alerts = mutedAlerts(data?.entries ?? []).filter(({ labels }) => matchesLabels(item, labels))
  if (alerts.length === 0) return null
  const comparison = compareAlerts(alerts.slice(0, maxAlerts), { isPartial: true, lineLength: 120 })
  const isPartial = data?.next !== undefined || data?.entries.some((entry) => entry.alertCount > entry.alerts.length)
  return (
    <TitledCard
      title={t`Suppressed notifications`}
      note={isPartial ? t`at least ${alertCountText(alerts.length)}` : alertCountText(alerts.length)}
      actions={
        <Link className={buttonClass('text')} to="/history" search={{ search: [silenceId] }}>{t`Show in History`}</Link>
      }
    >
      <ul className={classes.list}>
        {alerts.slice(0, maxAlerts).map(({ fingerprint, labels, receivers, from, to }) => (
          <li key={fingerprint} className={cardRow} data-severity={severityOf(labels)}>
            <Link to="/history" search={{ fingerprint: [fingerprint] }}>
              {labelOf(labels, 'alertname') || fingerprint}
            </Link>{' '}
            <span>
              <LineLabels labels={comparison.labelsOf({ labels })} />
            </span>
            <span className={classes.times}>
              {receivers.join(', ')}, <ShortTime at={from} />
              {to !== from && (
                <>
                  {' – '}
                  <ShortTime at={to} />
                </>
              )}
            </span>
          </li>
        ))}
        {alerts.length > maxAlerts && <li className={`${cardRow} quiet`}>{moreText(alerts.length - maxAlerts)}</li>}
      </ul>
    </TitledCard>
  )
}
