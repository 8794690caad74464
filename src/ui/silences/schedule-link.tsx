// Names the schedule that has created a silence.

import { t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import { Link } from '@tanstack/react-router'
import type { WireSchedule } from '../../features/schedules/schema.ts'
import { useSchedules } from '../api/schedule-queries.ts'
import { choiceOf, weekdayName, weekdays } from './rule-choice.ts'

/** A link with the comment of the schedule, followed by its rule. */
export function ScheduleLink({ id }: { readonly id: string }) {
  const { data } = useSchedules()
  const schedule = data?.find((each) => each.id === id)
  if (schedule === undefined) return data && t`This schedule no longer exists.`
  return (
    <>
      <Link to="/silences/schedules/$scheduleId" params={{ scheduleId: id }}>
        {schedule.comment || t`Edit schedule`}
      </Link>{' '}
      <ScheduleRule schedule={schedule} />
    </>
  )
}

/** When a schedule silences, and for how long. */
export function ScheduleRule({ schedule }: { readonly schedule: WireSchedule }) {
  return (
    <>
      <RuleText schedule={schedule} /> <span className="quiet">{`· ${schedule.duration} · ${schedule.timeZone}`}</span>
    </>
  )
}

/** Says briefly when the silence of this schedule repeats. Shows nothing if the schedule was deleted. */
export function Repetition({ id }: { readonly id: string }) {
  const schedule = useSchedules().data?.find((each) => each.id === id)
  return (
    schedule && (
      <Trans>
        Repeats <RuleText schedule={schedule} /> ({schedule.timeZone})
      </Trans>
    )
  )
}

function RuleText({ schedule }: { readonly schedule: WireSchedule }) {
  const { kind, days, time } = choiceOf(schedule)
  const names = days.length === weekdays.length ? t`every day` : days.map(weekdayName).join(', ')
  return kind === 'weekly' ? t`${names} at ${time}` : <span className="mono">{schedule.cron ?? schedule.rrule}</span>
}
