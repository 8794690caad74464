// The calendar: what is and will be silenced in a week, and the schedules.

import { t } from '@lingui/core/macro'
import { Link, useNavigate, useSearch } from '@tanstack/react-router'
import { useMemo } from 'react'
import { useSilences } from '../../api/queries.ts'
import { useOccurrences, useSchedules } from '../../api/schedule-queries.ts'
import { Button, buttonClass } from '../../components/button/button.tsx'
import card from '../../components/card/card.module.css'
import { FieldError } from '../../components/field/field-error.tsx'
import { PageTitle } from '../../components/frame/page-title.tsx'
import { formatDate } from '../../components/time/format-time.ts'
import { useNow } from '../../components/time/times.tsx'
import { useMaySilence } from '../../identity/use-identity.ts'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import type { SearchParams } from '../../url-search.ts'
import { calendarEntries, dayAfter, entriesOn, longRunningIn } from './calendar-days.ts'
import classes from './calendar-page.module.css'
import { DayColumn } from './day-column.tsx'
import { MultiDaySilences } from './multi-day-silences.tsx'
import { ScheduleList } from './schedule-list.tsx'

export function CalendarPage() {
  const params = useSearch({ strict: false }) as SearchParams // parseUrlSearch returns SearchParams
  const week = Number(params.week?.findLast((text) => /^\d{1,3}$/.test(text)) ?? 0)
  const navigate = useNavigate()
  const show = (next: number) => void navigate({ to: '/silences/calendar', search: next ? { week: [`${next}`] } : {} })
  const maySilence = useMaySilence()
  return (
    <>
      <PageTitle>{t`Calendar`}</PageTitle>
      <div className={classes.toolbar}>
        <Button disabled={week === 0} onClick={() => show(0)}>{t`Today`}</Button>
        <Button disabled={week === 0} onClick={() => show(week - 1)}>{t`Previous week`}</Button>
        <Button onClick={() => show(week + 1)}>{t`Next week`}</Button>
        {maySilence && <Link to="/silences/schedules/new" className={buttonClass('primary')}>{t`New schedule`}</Link>}
      </div>
      <div className={`${card.box} ${card.ground} ${classes.card}`}>
        <Week week={week} />
      </div>
      <ScheduleList />
    </>
  )
}

/** @param week 0 for the seven days from today */
function Week({ week }: { readonly week: number }) {
  const zone = useObservable(useServices().settings.timeZone)
  const now = useNow()
  const today = formatDate(now, zone)
  const { data: silences } = useSilences()
  const { data: schedules } = useSchedules()
  const period = { start: dayAfter(today, week * 7, zone).start, end: dayAfter(today, week * 7 + 6, zone).end }
  const { data, error } = useOccurrences(period.start, period.end)
  const entries = useMemo(
    () => (silences && schedules && data ? calendarEntries({ silences, schedules, ...data }) : []),
    [silences, schedules, data],
  )
  const days = Array.from({ length: 7 }, (_, index) => dayAfter(today, week * 7 + index, zone))
  return (
    <>
      <FieldError text={error?.message} />
      <div className={classes.week}>
        {days.map((day) => (
          <DayColumn key={day.date} day={day} entries={entriesOn(day, entries, now)} now={now} zone={zone} />
        ))}
      </div>
      <MultiDaySilences entries={longRunningIn(period, entries, now)} />
      {data?.isComplete === false && (
        <p className="quiet">{t`Some occurrences of frequent schedules are not shown.`}</p>
      )}
    </>
  )
}
