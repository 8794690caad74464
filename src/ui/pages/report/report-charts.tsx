// The pictures of the report: its days, the hours of the week, and the strip of an alert.

import { t } from '@lingui/core/macro'
import type { WireReport, WireReportedAlert } from '../../../features/report/schema.ts'
import { hour } from '../../../model/time/instant.ts'
import card from '../../components/card/card.module.css'
import { language } from '../../i18n/language.ts'
import { HistoryLink } from './history-link.tsx'
import classes from './report-charts.module.css'

/** With more days, their names and figures do not fit. */
const maxLabelledDays = 8

const hoursOfDay = Array.from({ length: 24 }, (_, index) => index)

/** 2024 began on a Monday. */
const weekdays = Array.from({ length: 7 }, (_, index) =>
  new Date(2024, 0, index + 1).toLocaleDateString(language, { weekday: 'short' }),
)

const shortDate: Intl.DateTimeFormatOptions = { month: 'short', day: 'numeric' }

/** The notifications of each day, beside those of the period before. */
export function DayChart({ report: { days, total, timeZone } }: { readonly report: WireReport }) {
  const hasPrevious = total.previous !== undefined
  const max = Math.max(1, ...days.flatMap(({ notifications, previous }) => [notifications, hasPrevious ? previous : 0]))
  const step = Math.ceil(days.length / maxLabelledDays)
  return (
    <figure className={`${card.box} ${classes.chart}`}>
      <figcaption className={classes.ends}>
        <strong>{t`Notifications by day`}</strong> {hasPrevious && t`grey: the previous period`}
      </figcaption>
      <div className={classes.days}>
        <div className={classes.scale} aria-hidden>
          <span>{max}</span>
          <span>0</span>
        </div>
        {days.map((day, index) => {
          const name = (parts: Intl.DateTimeFormatOptions): string =>
            new Date(day.from).toLocaleDateString(language, { timeZone, ...parts })
          return (
            <HistoryLink
              key={day.from}
              period={day}
              title={`${name({ dateStyle: 'full' })}: ${day.notifications}${hasPrevious ? ` (${day.previous})` : ''}`}
            >
              <span>{step === 1 && day.notifications}</span>
              <span className={classes.bars}>
                {hasPrevious && (
                  <span className={classes.previous} style={{ height: `${(100 * day.previous) / max}%` }} />
                )}
                <span style={{ height: `${(100 * day.notifications) / max}%` }} />
              </span>
              <span className={classes.date}>{index % step === 0 && name({ weekday: 'short' })}</span>
              <span className={classes.date}>{index % (2 * step) === 0 && name(shortDate)}</span>
            </HistoryLink>
          )
        })}
      </div>
    </figure>
  )
}

/** The notifications of each hour of the week. A cell leads to the latest of its hours. */
export function WeekChart({ report: { hours } }: { readonly report: WireReport }) {
  const max = Math.max(...hours.map(({ notifications }) => notifications))
  const shadeOf = (count: number) => ({ opacity: 0.2 + (0.8 * count) / max })
  return (
    <figure className={`${card.box} ${classes.chart}`}>
      <figcaption className={classes.ends}>
        <strong>{t`By hour of the week`}</strong>
        {max > 0 && (
          <span className={classes.legend}>
            {[...new Set([1, Math.ceil(max / 2), max])].map((count) => (
              <span key={count}>
                <span className={classes.cell} style={shadeOf(count)} />
                {count}
              </span>
            ))}
          </span>
        )}
      </figcaption>
      {weekdays.map((weekday, row) => (
        <div key={weekday} className={classes.hours}>
          {weekday}
          {hoursOfDay.map((column) => {
            const { notifications = 0, latest } = hours[24 * row + column] ?? {}
            if (latest === undefined) return <span key={column} className={classes.empty} />
            return (
              <HistoryLink
                key={column}
                period={{ from: latest, to: new Date(Date.parse(latest) + hour).toISOString() }}
                title={`${weekday} ${column}:00: ${notifications}`}
              >
                <span className={classes.cell} style={shadeOf(notifications)} />
              </HistoryLink>
            )
          })}
        </div>
      ))}
      <div className={classes.hours} aria-hidden>
        <span />
        {hoursOfDay.map((column) => (
          <span key={column}>{column % 6 === 0 && `${column}:00`}</span>
        ))}
      </div>
    </figure>
  )
}

/** When an alert fired, with its notifications as marks above. */
export function Strip({
  report,
  alert: { alertname, strip },
}: {
  readonly report: WireReport
  readonly alert: WireReportedAlert
}) {
  if (strip === undefined) return null
  const max = Math.max(...strip.notifications)
  return (
    <HistoryLink
      period={report}
      view={{ labels: { alertname }, topic: 'everything' }}
      title={t`The firings and notifications of ${alertname}`}
    >
      <svg
        className={classes.strip}
        viewBox={`0 0 ${strip.firings.length} 24`}
        preserveAspectRatio="none"
        aria-hidden="true"
      >
        <path
          className={classes.firings}
          d={strip.firings.map((count, x) => (count > 0 ? `M${x} 18h1v6h-1z` : '')).join('')}
        />
        <path
          d={strip.notifications
            .map((count, x) => (count > 0 ? `M${x} 16h.7v${-4 - (10 * count) / max}h-.7z` : ''))
            .join('')}
        />
      </svg>
    </HistoryLink>
  )
}

/** The dates at the start, the middle and the end of a strip. For a short period, also the times. */
export function StripAxis({ report: { from, to, days, timeZone } }: { readonly report: WireReport }) {
  const start = Date.parse(from)
  const end = Date.parse(to)
  const isShort = days.length <= 2
  const format = new Intl.DateTimeFormat(language, {
    timeZone,
    ...shortDate,
    ...(isShort && { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' }),
  })
  return (
    <div className={`${classes.chart} ${classes.ends}`}>
      {(isShort ? [start, end] : [start, (start + end) / 2, end]).map((time) => (
        <span key={time}>{format.format(time)}</span>
      ))}
    </div>
  )
}
