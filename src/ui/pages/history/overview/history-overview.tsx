// An overview of the last day: the notifications of each hour, how reliable each integration was, and which alerts are
// flapping.

import { plural, t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import { Link } from '@tanstack/react-router'
import type { WireHistorySummary } from '../../../../features/history/schema.ts'
import { hour } from '../../../../model/time/instant.ts'
import { useHistorySummary } from '../../../api/queries.ts'
import { ShortTime } from '../../../components/time/times.tsx'
import { type Chip, matchersOf } from '../../../filter/chip.ts'
import { moreText } from '../../../i18n/terms.ts'
import { HeatMap } from './heat-map.tsx'
import classes from './history-overview.module.css'
import { IntegrationTable } from './integration-table.tsx'

interface HistoryOverviewProps {
  /** Alerts that do not match all of these do not count. */
  readonly chips: readonly Chip[]
  /** The only receiver whose notifications count. '' means all. */
  readonly receiver: string
}

export function HistoryOverview({ chips, receiver }: HistoryOverviewProps) {
  const { data } = useHistorySummary(matchersOf(chips), receiver)
  if (data === undefined || data.integrations.length + data.flapping.length === 0) return null
  return (
    <details className={classes.overview}>
      <summary>
        {isPartial(data) ? (
          <Trans>
            Since <ShortTime at={data.from} />
          </Trans>
        ) : (
          t`Last 24 hours`
        )}
        : {countsText(data)}
      </summary>
      <Flapping alerts={data.flapping} />
      <div className={classes.figures}>
        <HeatMap summary={data} />
        <IntegrationTable integrations={data.integrations} />
      </div>
    </details>
  )
}

/**
 * Whether the summary covers less than the requested day, because counting all of it would have taken the server too
 * long. `firstHour` is always the hour in which the requested day begins.
 */
function isPartial({ from, firstHour }: WireHistorySummary): boolean {
  return Date.parse(from) - Date.parse(firstHour) >= hour
}

function countsText({ integrations }: WireHistorySummary): string {
  const sent = integrations.reduce((sum, each) => sum + each.sent, 0)
  const failed = integrations.reduce((sum, each) => sum + each.failedAttempts, 0)
  return t`${plural(sent, { one: '# notification', other: '# notifications' })}, ${plural(failed, { one: '# failed attempt', other: '# failed attempts' })}`
}

/** How many flapping alerts are listed. */
const maxFlapping = 3

function Flapping({ alerts }: { readonly alerts: WireHistorySummary['flapping'] }) {
  if (alerts.length === 0) return null
  const worst = alerts.toSorted((a, b) => b.perHour - a.perHour)
  return (
    <p className={classes.flapping}>
      <strong>{t`Flapping:`}</strong>{' '}
      {worst.slice(0, maxFlapping).map(({ fingerprint, alertname, perHour }, index) => (
        <span key={fingerprint}>
          {index > 0 && ', '}
          <Link to="/history" search={{ fingerprint: [fingerprint] }}>
            {alertname || fingerprint}
          </Link>{' '}
          {t`fired ${perHour} times within an hour`}
        </span>
      ))}
      {worst.length > maxFlapping && `, ${moreText(worst.length - maxFlapping)}`}
    </p>
  )
}
