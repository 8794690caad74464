// Shows when each expected heartbeat last arrived, and when the outbound heartbeat was last sent.

import { t } from '@lingui/core/macro'
import { useHeartbeats } from '../../api/queries.ts'
import { formatDuration } from '../../components/time/format-time.ts'
import classes from './receivers-section.module.css'
import { Ago } from './receivers-section.tsx'

export function HeartbeatsSection() {
  const { heartbeats = [], outboundHeartbeat: outbound } = useHeartbeats().data ?? {}
  if (heartbeats.length === 0 && outbound === undefined) return null
  return (
    <section aria-labelledby="heartbeats">
      <h2 id="heartbeats">{t`Heartbeats`}</h2>
      <table className={classes.table}>
        <thead>
          <tr>
            <th scope="col">{t`Heartbeat`}</th>
            <th scope="col">{t`Expected every`}</th>
            <th scope="col">{t`Last heartbeat`}</th>
          </tr>
        </thead>
        <tbody>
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
        </tbody>
      </table>
    </section>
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
    <tr data-state={problem && 'failing'}>
      <th scope="row" className={classes.wide}>
        {name} {matchers !== undefined && <code className="quiet">{matchers.join(', ')}</code>}
      </th>
      <td data-label={t`Expected every`}>{formatDuration(interval)}</td>
      <td data-label={t`Last heartbeat`}>
        {last === undefined ? <span className="quiet">{t`none`}</span> : <Ago at={last} />}
        {problem !== undefined && <strong className={classes.failing}> · {problem}</strong>}
      </td>
    </tr>
  )
}
