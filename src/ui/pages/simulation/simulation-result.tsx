// How the notifications of a simulation differ from those that were sent, from the most to the least important
// difference.

import { plural, t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import type { ReactNode } from 'react'
import type { WireAffectedAlerts, WireNotificationCounts, WireSimulation } from '../../../features/simulation/schema.ts'
import { targetLabel } from '../../../model/integration-name.ts'
import { LabelSet } from '../../../model/labels/label-set.ts'
import { ExactTime, ShortTime } from '../../components/time/times.tsx'
import { formatNumber } from '../../i18n/formats.ts'
import classes from './simulation-result.module.css'

/** Longer lists and tables are closed at first. */
const maxOpenRows = 12

const stops = {
  flood: t`The simulation was stopped early, because the configuration causes a flood of notifications.`,
  timeout: t`The simulation was stopped early, because it took too long.`,
}

const caveats = {
  'config changed': t`The server loaded a configuration during this period or the day before. Any changes in it are included in the differences.`,
  'receivers failed': t`Receivers failed during this period. In the simulation, they accept everything immediately.`,
  cluster: t`Notifications that other replicas sent while this one was down or disconnected are not in this history, and count as added.`,
  'older alerts': t`Some alerts were already firing before the replayed period. Their notification times may differ.`,
}

export function SimulationResult({
  result,
  isOutdated,
}: {
  readonly result: WireSimulation
  readonly isOutdated: boolean
}) {
  const { from, to, events, stopped, total, receivers, hours, failures } = result
  const eventCount = plural(events, { one: '# event', other: '# events' })
  const differs = total.added + total.removed + total.moved + failures.length > 0
  return (
    <div className={classes.result}>
      {isOutdated && <p data-severity="warning">{t`The configuration has changed since this simulation.`}</p>}
      {stopped !== undefined && <p data-severity="critical">{stops[stopped]}</p>}
      <p role="status">
        <strong>{differs ? summaryOf(total) : t`No difference.`}</strong>{' '}
        <span className="quiet">
          <Trans>
            Replayed {eventCount} from <ExactTime at={from} /> to <ExactTime at={to} />.
          </Trans>
        </span>
      </p>
      {result.escalations.map(({ receiver, count }) => (
        <p key={receiver}>{t`Escalations to ${receiver}: ${count}`}</p>
      ))}
      {failures.map(({ receiver, integration, count, error }) => (
        <p
          key={`${receiver}/${integration}`}
          data-severity="critical"
        >{t`${targetLabel(receiver, integration)} could not render ${count} of its messages: ${error}`}</p>
      ))}
      <AffectedAlerts
        title={t`Alerts that no receiver would have been notified of`}
        severity="critical"
        {...result.noLongerNotified}
      />
      <AffectedAlerts
        title={t`Alerts that would have gone to other receivers`}
        severity="warning"
        {...result.rerouted}
      />
      <AffectedAlerts
        title={t`Additional alerts that a receiver would have been notified of`}
        severity="info"
        {...result.newlyNotified}
      />
      <CountTable
        title={t`By receiver`}
        column={t`Receiver`}
        rows={receivers.map((row) => ({ ...row, key: row.receiver, name: row.receiver }))}
      />
      <CountTable
        title={t`By hour`}
        column={t`Hour`}
        rows={hours.map((row) => ({ ...row, key: row.at, name: <ShortTime at={row.at} /> }))}
      />
      {differs &&
        result.caveats.map((caveat) => (
          <p key={caveat} className="quiet">
            {caveats[caveat]}
          </p>
        ))}
    </div>
  )
}

function summaryOf({ sent, simulated }: WireNotificationCounts): string {
  if (simulated === sent) return t`The number of notifications stays at ${sent}, but they differ.`
  if (simulated > sent) return t`More notifications: ${simulated} instead of ${sent}.`
  const percent = Math.round((100 * (sent - simulated)) / sent)
  return t`${percent} % fewer notifications: ${simulated} instead of ${sent}.`
}

function AffectedAlerts({
  title,
  severity,
  count,
  alerts,
}: WireAffectedAlerts & { readonly title: string; readonly severity: 'critical' | 'warning' | 'info' }) {
  if (count === 0) return null
  const others = count - alerts.length
  return (
    <details data-severity={severity} open={count <= maxOpenRows}>
      <summary>
        {title} ({formatNumber(count)})
      </summary>
      <ul aria-label={title}>
        {alerts.map(({ labels, at, receivers, insteadOf }) => {
          const text = String(LabelSet.fromRecord(labels))
          return (
            <li key={text}>
              <code>{text}</code>{' '}
              <span className="quiet">
                {insteadOf?.join(', ')} → {receivers.join(', ')} · <ShortTime at={at} />
              </span>
            </li>
          )
        })}
        {others > 0 && <li className="quiet">{t`and ${others} more`}</li>}
      </ul>
    </details>
  )
}

interface CountTableProps {
  readonly title: string
  /** The heading of the first column. */
  readonly column: string
  readonly rows: readonly (WireNotificationCounts & { readonly key: string; readonly name: ReactNode })[]
}

const countColumns = [
  ['sent', t`Sent`],
  ['simulated', t`Simulated`],
  ['removed', t`Removed`],
  ['added', t`Added`],
  ['moved', t`At another time`],
] as const

function CountTable({ title, column, rows }: CountTableProps) {
  if (rows.length === 0) return null
  return (
    <details open={rows.length <= maxOpenRows}>
      <summary>{title}</summary>
      <table className="figures" aria-label={title}>
        <thead>
          <tr>
            <th scope="col">{column}</th>
            {countColumns.map(([key, heading]) => (
              <th key={key} scope="col">
                {heading}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={row.key}>
              <th scope="row">{row.name}</th>
              {countColumns.map(([key]) => (
                <td key={key} className={row[key] === 0 ? 'quiet' : undefined}>
                  {formatNumber(row[key])}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </details>
  )
}
