// Finds time intervals that are in UTC, although `global.time_zone` suggests that their author means local time.

import type { TimeInterval } from '../../../model/time/time-interval.ts'
import type { Finding } from '../../../platform/schema/diagnostics.ts'
import type { CheckedConfig } from './config-check.ts'

const halfYearInSeconds = 183 * 24 * 3600

/** Yields at most one hint for each name, because a list of holidays can have dozens of entries. */
export function* checkIntervalZones({ config, decoded, context, now }: CheckedConfig): Generator<Finding> {
  const zone = config.global.timeZone
  // Europe/London equals UTC only in winter.
  const seasons = [0, halfYearInSeconds].map((later) => Math.floor(now / 1000) + later)
  if (zone === undefined || seasons.every((seconds) => zone.offsetAt(seconds) === 0)) return
  for (const { name, timeIntervals } of [...decoded.muteTimeIntervals, ...decoded.timeIntervals]) {
    const interval = timeIntervals?.find((each) => each.location === undefined && dependsOnZone(each))
    if (interval === undefined) continue
    yield {
      range: context.positionOf(interval, 'times').range,
      message: `the time interval "${name}" is in UTC here, because global.time_zone applies only to messages`,
      hint: `Add location: ${zone.name} to each of its entries, or location: UTC if you meant UTC.`,
    }
  }
}

function dependsOnZone({ times = [], weekdays, daysOfMonth, recurrence }: TimeInterval): boolean {
  const hasHours = times.some(({ startMinute, endMinute }) => endMinute - startMinute < 24 * 60)
  return hasHours || (weekdays ?? daysOfMonth ?? recurrence) !== undefined
}
