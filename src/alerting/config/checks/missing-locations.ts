// Finds time intervals and rotas that are in UTC, although `global.time_zone` suggests that local time is meant.

import type { Location } from '../../../formats/go/time/location.ts'
import type { TimeInterval } from '../../../model/time/time-interval.ts'
import type { Finding } from '../../../platform/schema/diagnostics.ts'
import type { CheckedConfig } from './config-check.ts'

const halfYearInSeconds = 183 * 24 * 3600

/** Yields at most one hint for each name, because a list of holidays can have dozens of entries. */
export function* checkIntervalZones(checked: CheckedConfig): Generator<Finding> {
  const { decoded, context } = checked
  const zone = localZone(checked)
  if (zone === undefined) return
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

/** Yields a hint for each rota without `location`. One with `next_in` has the shifts of another. */
export function* checkRotaZones(checked: CheckedConfig): Generator<Finding> {
  const { decoded, context } = checked
  const zone = localZone(checked)
  if (zone === undefined) return
  for (const { name, rota } of decoded.receivers) {
    if (rota === undefined || rota.location !== undefined || rota.nextIn !== '') continue
    yield {
      range: context.positionOf(rota, 'rotations').range,
      message: `the rota "${name}" hands over in UTC, because global.time_zone applies only to messages`,
      // On a rota in use, the zone can page the next member at once.
      hint: `Add location: UTC to keep its shifts. location: ${zone.name} can move every handover, and change who is on call now; overrides do not move.`,
    }
  }
}

/** Returns `global.time_zone`, unless it equals UTC all year. Europe/London does so only in winter. */
function localZone({ config, now }: CheckedConfig): Location | undefined {
  const zone = config.global.timeZone
  const seasons = [0, halfYearInSeconds].map((later) => Math.floor(now / 1000) + later)
  return seasons.every((seconds) => zone?.offsetAt(seconds) === 0) ? undefined : zone
}

function dependsOnZone({ times = [], weekdays, daysOfMonth, recurrence }: TimeInterval): boolean {
  const hasHours = times.some(({ startMinute, endMinute }) => endMinute - startMinute < 24 * 60)
  return hasHours || (weekdays ?? daysOfMonth ?? recurrence) !== undefined
}
