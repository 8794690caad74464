// Stops the notifications of a route outside of its `active_time_intervals`.

import { notificationStage, type Stage } from '../stage.ts'
import { inactiveBy, type TimeIntervals } from '../time-intervals.ts'

export function activeTimesStage(intervals: TimeIntervals): Stage {
  return notificationStage('inactive', ({ activeTimeIntervals, now }) =>
    inactiveBy(activeTimeIntervals, intervals, now),
  )
}
