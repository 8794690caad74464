// Shows the fallbacks and the rate limits of the receivers, and whether they are in effect.

import { plural, t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import type { WireReceiverRecord } from '../../../api/tocsin/schema.ts'
import { useReceiverRecords } from '../../api/queries.ts'
import { CardTable } from '../../components/card/card-table.tsx'
import { TitledCard } from '../../components/card/titled-card.tsx'
import { formatDuration } from '../../components/time/format-time.ts'
import { ShortTime } from '../../components/time/times.tsx'
import classes from './status-page.module.css'

export function DeliveryPoliciesSection() {
  const { data = [] } = useReceiverRecords()
  const receivers = data.filter(({ fallback, rateLimit }) => fallback !== undefined || rateLimit !== undefined)
  if (receivers.length === 0) return null
  return (
    <TitledCard title={t`Fallbacks and rate limits`}>
      <CardTable label={t`Fallbacks and rate limits`} columns={[t`Receiver`, t`Fallback`, t`Rate limit`]}>
        {receivers.map((record) => (
          <tr key={record.name} data-state={record.fallback?.activeSince && 'failing'}>
            <th scope="row" className={classes.name}>
              {record.name}
            </th>
            <td data-label={t`Fallback`}>
              <Fallback {...record} />
            </td>
            <td data-label={t`Rate limit`}>
              <RateLimit {...record} />
            </td>
          </tr>
        ))}
      </CardTable>
    </TitledCard>
  )
}

function Fallback({ fallback }: WireReceiverRecord) {
  if (fallback === undefined) return <span className="quiet">{t`none`}</span>
  const { receiver, activeSince } = fallback
  const after = formatDuration(fallback.after)
  if (activeSince === undefined) return t`${receiver}, after ${after}`
  return (
    <strong className="critical-text">
      <Trans>
        {receiver} has been standing in since <ShortTime at={activeSince} />
      </Trans>
    </strong>
  )
}

function RateLimit({ rateLimit, digest }: WireReceiverRecord) {
  if (rateLimit === undefined) return <span className="quiet">{t`none`}</span>
  const { notifications } = rateLimit
  const per = formatDuration(rateLimit.per)
  return (
    <>
      {t`${plural(notifications, { one: '# notification', other: '# notifications' })} per ${per}`}
      {digest !== undefined && <Digest {...digest} />}
    </>
  )
}

function Digest({ alerts, dueAt }: NonNullable<WireReceiverRecord['digest']>) {
  const waiting = plural(alerts, { one: '# alert is waiting', other: '# alerts are waiting' })
  return (
    <div>
      <strong>
        <Trans>
          {waiting} for the digest of <ShortTime at={dueAt} />
        </Trans>
      </strong>
    </div>
  )
}
