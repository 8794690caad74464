// Stops the notifications of a route during its `mute_time_intervals`.

import { notificationStage, type Stage } from '../stage.ts'
import { mutedBy, type TimeIntervals } from '../time-intervals.ts'

export function muteTimesStage(intervals: TimeIntervals): Stage {
  return notificationStage('muted', ({ muteTimeIntervals, now }) => mutedBy(muteTimeIntervals, intervals, now))
}
