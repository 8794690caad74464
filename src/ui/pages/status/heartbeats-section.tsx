// Shows when each expected heartbeat last arrived, and when the outbound heartbeat was last sent.

import { t } from '@lingui/core/macro'
import { useHeartbeats } from '../../api/queries.ts'
import { CardTable } from '../../components/card/card-table.tsx'
import { TitledCard } from '../../components/card/titled-card.tsx'
import { formatDuration } from '../../components/time/format-time.ts'
import { Ago } from './receivers-section.tsx'
import classes from './status-page.module.css'

export function HeartbeatsSection() {
  const { heartbeats = [], outboundHeartbeat: outbound } = useHeartbeats().data ?? {}
  if (heartbeats.length === 0 && outbound === undefined) return null
  return (
    <TitledCard title={t`Heartbeats`}>
      <CardTable label={t`Heartbeats`} columns={[t`Heartbeat`, t`Expected every`, t`Last heartbeat`]}>
        {heartbeats
          .toSorted((a, b) => Number(b.isMissing) - Number(a.isMissing))
          .map(({ name, matchers, expectEvery, lastReceived, isMissing }) => (
            <Row
              key={name}
              name={name}
              matchers={matchers}
              interval={expectEvery}
              last={lastReceived}
              problem={isMissing ? t`missing` : undefined}
            />
          ))}
        {outbound !== undefined && (
          <Row
            name={t`From this server`}
            interval={outbound.interval}
            last={outbound.lastSent}
            problem={outbound.problem}
          />
        )}
      </CardTable>
    </TitledCard>
  )
}

interface RowProps {
  readonly name: string
  readonly matchers?: readonly string[]
  readonly interval: number
  readonly last: string | undefined
  readonly problem: string | undefined
}

function Row({ name, matchers, interval, last, problem }: RowProps) {
  return (
    <tr data-state={problem ? 'failing' : last && 'working'}>
      <th scope="row" className={classes.name}>
        {name} {matchers !== undefined && <code className="quiet">{matchers.join(', ')}</code>}
      </th>
      <td data-label={t`Expected every`}>{formatDuration(interval)}</td>
      <td data-label={t`Last heartbeat`}>
        {last === undefined ? <span className="quiet">{t`none`}</span> : <Ago at={last} />}
        {problem !== undefined && <strong className="critical-text"> · {problem}</strong>}
      </td>
    </tr>
  )
}
