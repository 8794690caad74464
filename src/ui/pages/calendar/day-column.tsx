// One day of the calendar.

import { t } from '@lingui/core/macro'
import { Link } from '@tanstack/react-router'
import { useMemo, useState } from 'react'
import type { Instant } from '../../../model/time/instant.ts'
import { Button } from '../../components/button/button.tsx'
import { formatShortDay, formatTimeOfDay } from '../../components/time/format-time.ts'
import { showMoreText, silenceStateNames } from '../../i18n/terms.ts'
import type { TimeZone } from '../../settings/settings.ts'
import { lineText } from '../../silences/line-matchers.ts'
import { fromWireMatcher } from '../../silences/wire-silence.ts'
import { type CalendarDay, type CalendarEntry, isCancelled, shownEntries } from './calendar-days.ts'
import classes from './day-column.module.css'
import { scheduleName } from './schedule-texts.ts'
import { SkipButton } from './skip-button.tsx'

interface DayProps {
  readonly day: CalendarDay
  readonly now: Instant
  readonly zone: TimeZone
}

/** How many entries a click adds. */
const step = 50

export function DayColumn({ entries, ...props }: DayProps & { readonly entries: readonly CalendarEntry[] }) {
  const [limit, setLimit] = useState(6)
  const { day, now, zone } = props
  const hidden = entries.length - limit
  return (
    <section className={classes.day} aria-current={day.start <= now && now < day.end ? 'date' : undefined}>
      <h2>{formatShortDay(day.start, now, zone)}</h2>
      <ul>
        {shownEntries(entries, now, limit).map((entry) => (
          <Entry key={entry.key} entry={entry} {...props} />
        ))}
      </ul>
      {hidden > 0 && (
        <Button variant="text" onClick={() => setLimit(limit + step)}>
          {hidden > step ? showMoreText(step, hidden) : t`${hidden} more`}
        </Button>
      )}
    </section>
  )
}

function Entry({ entry, day, now, zone }: DayProps & { readonly entry: CalendarEntry }) {
  const { subject, silenceId, occurrence } = entry
  const start = Math.max(entry.start, day.start)
  const end = Math.min(entry.end, day.end)
  const isOff = occurrence !== undefined && isCancelled(occurrence)
  const isActive = !isOff && silenceId !== undefined && start <= now && now < end
  const matchers = useMemo(() => lineText(subject.matchers.map(fromWireMatcher)), [subject])
  const comment = subject.comment.trim()
  const summary = (
    <>
      <strong className={classes.title} title={`${comment}\n${matchers}`.trim()}>
        {comment || matchers}
      </strong>
      <span className={classes.time}>
        <span className="figures">{timeText(entry, day, zone)}</span>
        {isActive && <span>{silenceStateNames.active}</span>}
      </span>
    </>
  )
  return (
    <li className={classes.entry} data-state={isOff ? 'cancelled' : isActive ? 'active' : undefined}>
      {silenceId === undefined ? (
        summary
      ) : (
        <Link to="/silences/$silenceId" params={{ silenceId }}>
          {summary}
        </Link>
      )}
      {entry.isFailing && <div className={classes.failure}>{t`The schedule is failing`}</div>}
      {occurrence && <SkipButton occurrence={occurrence} name={scheduleName(subject)} />}
    </li>
  )
}

function timeText({ start, end }: CalendarEntry, day: CalendarDay, zone: TimeZone): string {
  if (start <= day.start && end >= day.end) return t`all day`
  const time = (at: Instant): string => formatTimeOfDay(at, zone).slice(0, 5)
  if (start < day.start) return t`until ${time(end)}`
  if (end > day.end) return t({ message: `from ${time(start)}`, context: 'time of day' })
  return `${time(start)} – ${time(end)}`
}
