// Finds time intervals in the past or with months that do not exist, and repeat intervals that do not have the expected
// effect.

import { Location } from '../../../formats/go/time/location.ts'
import { formatDuration } from '../../../model/time/duration.ts'
import { type Instant, second } from '../../../model/time/instant.ts'
import type { TimeInterval } from '../../../model/time/time-interval.ts'
import type { Finding } from '../../../platform/schema/diagnostics.ts'
import { isShift } from '../../pipeline/shifts.ts'
import { timingOf } from '../../routing/shift-routes.ts'
import type { CheckedConfig } from './config-check.ts'
import { RouteCalendar } from './route-calendar.ts'
import { writtenRoutes } from './written-routes.ts'

export function* checkTimeIntervals({ decoded, context, now }: CheckedConfig): Generator<Finding> {
  for (const named of [...decoded.muteTimeIntervals, ...decoded.timeIntervals]) {
    for (const interval of named.timeIntervals ?? []) {
      if (interval.months?.some(({ begin, end }) => begin < 1 || end > 12)) {
        yield {
          range: context.positionOf(interval, 'months').range,
          message: `the time interval "${named.name}" has a month outside 1 to 12`,
          hint: 'Such a month never matches, and Alertmanager 0.35 rejects it. January is 1, and December is 12.',
        }
      }
      if (!isPast(interval, now)) continue
      yield {
        range: context.positionOf(interval, 'years').range,
        message: `this part of the time interval "${named.name}" is in the past`,
        hint: 'It no longer has any effect. Change its years, or remove it.',
      }
    }
  }
}

/** Finds a time range that ends at 23:59, whose author probably means midnight. Yields one hint for each name. */
export function* checkLastMinute({ decoded, context }: CheckedConfig): Generator<Finding> {
  for (const { name, timeIntervals } of [...decoded.muteTimeIntervals, ...decoded.timeIntervals]) {
    const interval = timeIntervals?.find(({ times }) => times?.some(({ endMinute }) => endMinute === 23 * 60 + 59))
    if (interval === undefined) continue
    yield {
      range: context.positionOf(interval, 'times').range,
      message: `the time interval "${name}" ends at 23:59, so it leaves out the last minute of the day`,
      hint: "As a mute time, it lets a notification through at 23:59:30. To include that minute, write end_time: '24:00'.",
    }
  }
}

function isPast({ years, months, location }: TimeInterval, now: Instant): boolean {
  if (years === undefined || years.length === 0) return false
  const current = (location ?? Location.utc).civilTimeAt(now)
  const monthsArePast = months?.every(({ end }) => end < current.month) === true
  return years.every(({ end }) => end < current.year || (end === current.year && monthsArePast))
}

export function* checkRepeatIntervals(checked: CheckedConfig): Generator<Finding> {
  const { context } = checked
  // `route` has the values that it inherits. `written` has only the values that are in the file.
  for (const [route, { written }] of writtenRoutes(checked)) {
    const { groupInterval, repeatInterval } = route
    const key = written.repeatInterval === undefined ? 'group_interval' : 'repeat_interval'
    const { range } = context.positionOf(written, key)
    // A child route that inherits both intervals would only repeat the warning of its parent.
    const isOwn = written.repeatInterval !== undefined || written.groupInterval !== undefined
    // A slightly shorter one is the known way to repeat at every flush.
    if (isOwn && repeatInterval <= groupInterval / 2) {
      yield {
        range,
        message: `the repeat_interval ${formatDuration(repeatInterval)} is shorter than the group_interval ${formatDuration(groupInterval)}`,
        hint: 'Reminders are sent every group_interval. Shorten group_interval to send them sooner.',
      }
    }
  }
}

/**
 * Finds a route that repeats half as often as its author thinks (prometheus/alertmanager#676). Its findings are hints.
 */
export function* checkEqualIntervals(checked: CheckedConfig): Generator<Finding> {
  for (const [{ groupInterval, repeatInterval }, { written }] of writtenRoutes(checked)) {
    if (repeatInterval !== groupInterval || (written.repeatInterval ?? written.groupInterval) === undefined) continue
    const key = written.repeatInterval === undefined ? 'group_interval' : 'repeat_interval'
    const shorter = Math.floor((groupInterval * 5) / 6 / second) * second
    yield {
      range: checked.context.positionOf(written, key).range,
      message: `the repeat_interval equals the group_interval, so reminders are sent only every ${formatDuration(2 * groupInterval)}`,
      hint: `At the next flush, repeat_interval has not quite elapsed. For a reminder every ${formatDuration(groupInterval)}, make it a little shorter${shorter > 0 ? `, such as ${formatDuration(shorter)}` : ''}.`,
    }
  }
}

/**
 * Finds a route whose flushes may all miss the times in which it is active. A shift has a flush when it begins. Its
 * findings are hints.
 */
export async function* checkMissedPeriods(checked: CheckedConfig): AsyncGenerator<Finding> {
  const calendar = new RouteCalendar(checked)
  for (const [route, { written }] of writtenRoutes(checked)) {
    if (timingOf(route) === '' || isShift(route, checked.config.timeIntervals)) continue
    const longest = await calendar.longestPeriod(route, route.groupInterval)
    if (longest === 0 || route.groupInterval <= longest) continue
    const key = route.activeTimeIntervals.length > 0 ? 'active_time_intervals' : 'mute_time_intervals'
    yield {
      range: checked.context.positionOf(written, key).range,
      message: `this route is active for at most ${formatDuration(longest)} at a time, but its group_interval is ${formatDuration(route.groupInterval)}, so an alert that starts outside that time may never be sent`,
      hint: 'Shorten group_interval, for example to 1h. For infrequent reminders, set a long repeat_interval instead.',
    }
  }
}
