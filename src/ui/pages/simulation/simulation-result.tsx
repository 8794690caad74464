// How the notifications of a simulation differ from those of its baseline: the verdict with the table of receivers, and
// then the alerts, from the most to the least important difference.

import { plural, t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import type { ReactNode } from 'react'
import type {
  Baseline,
  WireAffectedAlerts,
  WireNotificationCounts,
  WireSimulation,
} from '../../../features/simulation/schema.ts'
import { targetLabel } from '../../../model/integration-name.ts'
import { AlertsRow } from '../../alerts/alerts-row.tsx'
import { UnroutedCard } from '../../alerts/unrouted-card.tsx'
import { CardTable } from '../../components/card/card-table.tsx'
import { cardBody, cardRow, TitledCard } from '../../components/card/titled-card.tsx'
import { useFirstRows } from '../../components/card/use-first-rows.tsx'
import { ExactTime, ShortTime } from '../../components/time/times.tsx'
import { labelOf } from '../../filter/labels.ts'
import { formatNumber } from '../../i18n/formats.ts'
import { alertCountText } from '../../i18n/terms.ts'
import classes from './simulation-page.module.css'

/** Longer lists and tables show only some of their rows at first. */
const maxRows = 12
const maxNames = 30

const stops = {
  flood: t`The simulation was stopped early, because the configuration causes a flood of notifications.`,
  'running floods': t`The comparison ends early, because the running configuration causes a flood of notifications. The edited one does not.`,
  timeout: t`The simulation was stopped early, because it took too long.`,
}

const caveats = {
  'config changed': t`The server loaded a configuration during this period or the day before. Any changes in it are included in the differences.`,
  'receivers failed': t`Receivers failed during this period. In the simulation, they accept everything immediately.`,
  cluster: t`Notifications that other replicas sent while this one was down or disconnected are not in this history, and count as added.`,
  'older alerts': t`Some alerts were already firing before the replayed period. Their notification times may differ.`,
  overrides: t`A member of a rota covered for another. Overrides are not replayed, so such swaps may appear as differences.`,
  'escalate now': t`Someone used Escalate now. That is not replayed, so its notifications may appear as differences.`,
}

export function SimulationResult({
  result,
  baseline,
  isOutdated,
}: {
  readonly result: WireSimulation
  readonly baseline: Baseline
  readonly isOutdated: boolean
}) {
  const { from, to, events, stopped, total, receivers, hours, failures } = result
  const eventCount = plural(events, { one: '# event', other: '# events' })
  const differs = changesOf(total) + failures.length > 0
  const byHour = hours.map((row) => ({ ...row, key: row.at, name: <ShortTime at={row.at} /> }))
  const changed = receivers.filter((row) => changesOf(row) > 0)
  const verdict = differs ? summaryOf(total) : sameNotificationsVerdict(result)
  const { changed: edited = [], withSecrets = [] } = result.settings ?? {}
  const { unrouted, noLongerNotified, rerouted, newlyNotified } = result
  const lost = plural(noLongerNotified.count, {
    one: '# alert would have reached no receiver',
    other: '# alerts would have reached no receiver',
  })
  return (
    <>
      {isOutdated && <TitledCard title={t`The configuration has changed since this simulation.`} severity="warning" />}
      {unrouted && (
        <UnroutedCard
          title={plural(unrouted.count, {
            one: '# alert would have had no route',
            other: '# alerts would have had no route',
          })}
          unrouted={unrouted}
        />
      )}
      <TitledCard
        title={
          // Without the label, the heading around a status would have no name.
          <span className={classes.verdict} role="status" aria-label={verdict}>
            {verdict}
          </span>
        }
      >
        <div className={cardBody}>
          <small className="quiet">
            <Trans>
              Replayed {eventCount} from <ExactTime at={from} /> to <ExactTime at={to} />.
            </Trans>
            {baseline === 'running' && ` ${t`Failures, fallbacks, overrides and Escalate now are not replayed.`}`}{' '}
            {result.settings
              ? t`Compared: which receiver gets which alerts and when, and the receivers' settings apart from secrets.`
              : t`The receivers' settings were not compared.`}
          </small>
          {edited.length > 0 && (
            <p className="warning-text">{t`Receivers whose settings differ from the running configuration: ${listOf(edited)}`}</p>
          )}
          {withSecrets.length > 0 && (
            <p>{t`Secrets such as webhook URLs are never compared. They may have changed for: ${listOf(withSecrets)}`}</p>
          )}
          {stopped !== undefined && <strong className={classes.failure}>{stops[stopped]}</strong>}
          {noLongerNotified.count > 0 && <strong className={classes.failure}>{lost}</strong>}
          {failures.map(({ receiver, integration, count, error }) => (
            <p
              key={`${receiver}/${integration}`}
              className={classes.failure}
            >{t`${targetLabel(receiver, integration)} could not render ${count} of its messages: ${error}`}</p>
          ))}
          {differs &&
            result.caveats.map((caveat) => (
              <p key={caveat} className="warning-text">
                {caveats[caveat]}
              </p>
            ))}
          {result.escalations.map(({ receiver, count }) => (
            <p key={receiver}>{t`Escalations to ${receiver}: ${count}`}</p>
          ))}
        </div>
        <CountTable
          title={t`By receiver`}
          column={t`Receiver`}
          rows={receivers
            .toSorted((a, b) => changesOf(b) - changesOf(a))
            .map((row) => ({ ...row, key: row.receiver, name: row.receiver }))}
          baseline={baseline}
          shown={Math.min(maxRows, changed.length || maxRows)}
        />
      </TitledCard>
      <AffectedAlerts title={lost} severity="critical" {...noLongerNotified} />
      <AffectedAlerts
        title={plural(rerouted.count, {
          one: '# alert would have gone to other receivers',
          other: '# alerts would have gone to other receivers',
        })}
        severity="warning"
        {...rerouted}
      />
      <AffectedAlerts
        title={plural(newlyNotified.count, {
          one: '# more alert would have been sent',
          other: '# more alerts would have been sent',
        })}
        severity="info"
        {...newlyNotified}
      />
      {hours.length > 0 && (
        <TitledCard title={t`By hour`}>
          <details open={hours.length <= maxRows}>
            <summary className={cardRow}>{plural(hours.length, { one: '# hour', other: '# hours' })}</summary>
            <CountTable title={t`By hour`} column={t`Hour`} rows={byHour} baseline={baseline} shown={byHour.length} />
          </details>
        </TitledCard>
      )}
    </>
  )
}

function changesOf({ added, removed, moved }: WireNotificationCounts): number {
  return added + removed + moved
}

function sameNotificationsVerdict({ settings }: WireSimulation): string {
  const count = settings?.changed.length ?? 0
  if (count > 0)
    return plural(count, {
      one: 'The same alerts go to the same receivers, but # receiver has different settings.',
      other: 'The same alerts go to the same receivers, but # receivers have different settings.',
    })
  return settings?.withSecrets.length ? t`No difference. Secrets were not compared.` : t`No difference.`
}

/** A change in `global` may concern hundreds of receivers. */
function listOf(names: readonly string[]): string {
  const listed = names.slice(0, maxNames).join(', ')
  const others = names.length - maxNames
  return others > 0 ? t`${listed} and ${others} more` : listed
}

function summaryOf({ sent, simulated }: WireNotificationCounts): string {
  if (simulated === sent) return t`The number of notifications stays at ${sent}, but they differ.`
  if (simulated > sent) return t`More notifications: ${simulated} instead of ${sent}.`
  const percent = Math.round((100 * (sent - simulated)) / sent)
  return t`${percent} % fewer notifications: ${simulated} instead of ${sent}.`
}

/** A row for each alert name and its receivers. `alerts` may have only the first of `count` alerts. */
function AffectedAlerts({
  title,
  severity,
  count,
  alerts,
}: WireAffectedAlerts & { readonly title: string; readonly severity: 'critical' | 'warning' | 'info' }) {
  const alike = Map.groupBy(alerts, ({ labels, receivers, insteadOf }) =>
    JSON.stringify([labelOf(labels, 'alertname'), receivers.toSorted(), insteadOf]),
  )
  const [rows, more] = useFirstRows([...alike], maxRows)
  if (count === 0) return null
  const isPartial = count > alerts.length
  const countOf = ({ length }: typeof alerts): string =>
    isPartial ? t`at least ${alertCountText(length)}` : alertCountText(length)
  return (
    <TitledCard title={title} severity={severity} note={isPartial && t`Only the first ${alerts.length} are listed.`}>
      {rows.map(([key, own]) => {
        const { receivers = [], insteadOf } = own[0] ?? {}
        const [before, after] = severity === 'critical' ? [receivers, [t`no one`]] : [insteadOf, receivers]
        return (
          <AlertsRow
            key={key}
            alerts={own.map(({ labels, at }) => ({ labels, note: <ShortTime at={at} /> }))}
            count={isPartial || own.length > 1 ? countOf(own) : undefined}
            aside={
              <>
                <span className="quiet">{before?.join(', ')} →</span> {after.join(', ')}
              </>
            }
          />
        )
      })}
      {more}
    </TitledCard>
  )
}

interface CountTableProps {
  readonly title: string
  /** The heading of the first column. */
  readonly column: string
  readonly rows: readonly (WireNotificationCounts & { readonly key: string; readonly name: ReactNode })[]
  readonly baseline: Baseline
  /** How many rows are shown at first. */
  readonly shown: number
}

const countKeys = ['sent', 'simulated', 'removed', 'added', 'moved'] as const

function CountTable({ title, column, rows: all, baseline, shown }: CountTableProps) {
  const [rows, more] = useFirstRows(all, shown)
  const sides = baseline === 'running' ? [t`Running`, t`Edited`] : [t`Sent`, t`Simulated`]
  if (rows.length === 0) return null
  return (
    <>
      <CardTable label={title} columns={[column, ...sides, t`Removed`, t`Added`, t`At another time`]} hasFigures>
        {rows.map((row) => (
          <tr key={row.key}>
            <th scope="row">{row.name}</th>
            {countKeys.map((key) => (
              <td key={key} className={row[key] === 0 ? 'quiet' : undefined}>
                {formatNumber(row[key])}
              </td>
            ))}
          </tr>
        ))}
      </CardTable>
      {more}
    </>
  )
}
