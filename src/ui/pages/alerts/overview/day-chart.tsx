// A small chart of the last day: how many alerts began to fire in each hour, by severity. A click on an hour shows what
// happened then.

import { t } from '@lingui/core/macro'
import { Link } from '@tanstack/react-router'
import { hour, minute } from '../../../../model/time/instant.ts'
import { severities } from '../../../alerts/severity.ts'
import { useHistorySummary } from '../../../api/queries.ts'
import { formatTimeOfDay } from '../../../components/time/format-time.ts'
import { type Chip, matchersOf } from '../../../filter/chip.ts'
import { formatNumber } from '../../../i18n/formats.ts'
import { severityNames } from '../../../i18n/terms.ts'
import { useObservable } from '../../../observable.ts'
import { useServices } from '../../../services.tsx'
import { readHistoryView, writeHistoryView } from '../../history/model/history-view.ts'
import classes from './day-chart.module.css'
import { barText, type HourBar, toHourBars } from './hour-bars.ts'

const hoursPerTick = 4

/** @param props.chips the filter of the page. Alerts that do not match it are not counted. */
export function DayChart({ chips }: { readonly chips: readonly Chip[] }) {
  const zone = useObservable(useServices().settings.timeZone)
  const { data } = useHistorySummary(matchersOf(chips))
  const bars = data === undefined ? [] : toHourBars(data)
  const most = Math.max(...bars.map(({ total }) => total))
  if (bars.length === 0) return null
  const searchOf = ({ start }: HourBar) =>
    writeHistoryView({
      ...readHistoryView({}),
      chips,
      topic: 'alerts',
      range: 'exact',
      from: new Date(start).toISOString(),
      to: new Date(start + hour - minute).toISOString(),
    })
  const timeOf = ({ start }: HourBar): string => formatTimeOfDay(start, zone).slice(0, 5)
  const occurring = new Set(bars.flatMap(({ parts }) => parts.map(({ severity }) => severity)))
  return (
    <figure className={classes.chart}>
      <figcaption className={classes.caption}>
        {t`New alerts per hour`}
        {severities
          .filter((severity) => occurring.has(severity))
          .map((severity) => (
            <span key={severity} className={classes.legend} data-severity={severity}>
              {severityNames[severity]}
            </span>
          ))}
      </figcaption>
      {/* Each bar says its time and its numbers, so screen readers need no axes. */}
      <span className={classes.scale} aria-hidden="true">
        <span>{formatNumber(most)}</span>
        <span>0</span>
      </span>
      <nav className={classes.bars} aria-label={t`New alerts in the last 24 hours`}>
        {bars.map((bar) => {
          if (bar.total === 0) return <span key={bar.start} className={classes.bar} />
          const text = `${timeOf(bar)}: ${barText(bar)}`
          return (
            <Link
              key={bar.start}
              className={classes.bar}
              to="/history"
              search={searchOf(bar)}
              title={text}
              aria-label={text}
            >
              {bar.parts.map(({ severity, count }) => (
                <span key={severity} data-severity={severity} style={{ height: `${(count / most) * 100}%` }} />
              ))}
            </Link>
          )
        })}
      </nav>
      <span className={classes.hours} aria-hidden="true">
        {bars.slice(0, -1).map((bar, index) => (
          <span key={bar.start}>{index % hoursPerTick === 0 && timeOf(bar)}</span>
        ))}
        <span>{t({ message: 'now', context: 'end of a time axis' })}</span>
      </span>
    </figure>
  )
}
