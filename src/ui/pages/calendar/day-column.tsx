// One day of the calendar. A bar shows which part of the day each entry covers.

import { t } from '@lingui/core/macro'
import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import type { Instant } from '../../../model/time/instant.ts'
import { Button } from '../../components/button/button.tsx'
import { formatDay, formatTimeOfDay } from '../../components/time/format-time.ts'
import { sortedMatchers } from '../../filter/matchers-for-labels.ts'
import { silenceStateNames } from '../../i18n/terms.ts'
import type { TimeZone } from '../../settings/settings.ts'
import { matcherInWords } from '../../silences/host-words.ts'
import { fromWireMatcher } from '../../silences/wire-silence.ts'
import { type CalendarDay, type CalendarEntry, comingFirst, isCancelled } from './calendar-days.ts'
import classes from './day-column.module.css'
import { SkipButton } from './skip-button.tsx'

interface DayProps {
  readonly day: CalendarDay
  readonly now: Instant
  readonly zone: TimeZone
}

/** @param entries undefined while they are loaded */
export function DayColumn({
  entries,
  ...props
}: DayProps & { readonly entries: readonly CalendarEntry[] | undefined }) {
  const [limit, setLimit] = useState(6)
  const { day, now, zone } = props
  const hidden = (entries?.length ?? 0) - limit
  return (
    <section className={classes.day} aria-current={day.start <= now && now < day.end ? 'date' : undefined}>
      <h2>{formatDay(day.date, now, zone).replace(', ', '\n')}</h2>
      {entries?.length === 0 && <p className="quiet">{t`No silences`}</p>}
      <ul>
        {comingFirst(entries ?? [], now)
          .slice(0, limit)
          .map((entry) => (
            <Entry key={entry.key} entry={entry} {...props} />
          ))}
      </ul>
      {hidden > 0 && <Button variant="text" onClick={() => setLimit(limit + 50)}>{t`${hidden} more`}</Button>}
    </section>
  )
}

function Entry({ entry, day, now, zone }: DayProps & { readonly entry: CalendarEntry }) {
  const { subject, silenceId, occurrence } = entry
  const start = Math.max(entry.start, day.start)
  const end = Math.min(entry.end, day.end)
  const share = (duration: number): string => `${(100 * duration) / (day.end - day.start)}%`
  const isOff = occurrence !== undefined && isCancelled(occurrence)
  const isActive = !isOff && silenceId !== undefined && start <= now && now < end
  const matchers = sortedMatchers(subject.matchers.map(fromWireMatcher))
    .map((each) => matcherInWords(each))
    .join(', ')
  const title = subject.comment || matchers
  return (
    <li className={classes.entry} data-state={isOff ? 'cancelled' : isActive ? 'active' : undefined}>
      <div className={classes.time}>
        <span className="figures">{timeText(entry, day, zone)}</span>
        {isActive && <strong>{silenceStateNames.active}</strong>}
      </div>
      <div className={classes.bar}>
        <div style={{ marginInlineStart: share(start - day.start), width: share(end - start) }} />
      </div>
      <div className={classes.text} title={matchers}>
        {silenceId === undefined ? (
          title
        ) : (
          <Link to="/silences/$silenceId" params={{ silenceId }}>
            {title}
          </Link>
        )}
      </div>
      {entry.isFailing && <div className={classes.failure}>{t`The schedule is failing`}</div>}
      {occurrence && <SkipButton occurrence={occurrence} />}
    </li>
  )
}

function timeText({ start, end }: CalendarEntry, day: CalendarDay, zone: TimeZone): string {
  if (start <= day.start && end >= day.end) return t`all day`
  const time = (at: Instant): string => formatTimeOfDay(at, zone).slice(0, 5)
  return `${start < day.start ? '…' : time(start)} – ${end > day.end ? '…' : time(end)}`
}
