// Finds time intervals and rotas that are in UTC, although `global.time_zone` suggests that local time is meant.

import type { Location } from '../../../formats/go/time/location.ts'
import type { TimeInterval } from '../../../model/time/time-interval.ts'
import type { Problem } from '../../../platform/schema/config-error.ts'
import type { Finding } from '../../../platform/schema/diagnostics.ts'
import type { DecodedConfig } from '../config.ts'
import type { CheckedConfig } from './config-check.ts'

const monthInSeconds = 30 * 24 * 3600

type ConfigAt = DecodedConfig & Pick<CheckedConfig, 'now'>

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

/**
 * Returns a problem for each rota without `location`, for which either zone could be meant. One with `next_in` has the
 * shifts of another.
 * @param severity 'warning' at the start of a server, which must come up with a file that earlier releases accepted
 */
export function findRotasWithoutLocation(checked: ConfigAt, severity: 'error' | 'warning'): readonly Problem[] {
  const { decoded, context } = checked
  const zone = localZone(checked)
  if (zone === undefined) return []
  const consequence =
    severity === 'warning' ? '; reloads are rejected until it has a location' : '; it needs a location'
  return decoded.receivers.flatMap(({ name, rota }) => {
    if (rota === undefined || rota.location !== undefined || rota.nextIn !== '') return []
    return context.diagnostics.locate(severity, {
      range: context.positionOf(rota, 'rotations').range,
      message: `the rota "${name}" hands over in UTC, because global.time_zone applies only to messages${consequence}`,
      // On a rota in use, the zone can page the next member at once.
      hint: `Add location: UTC to keep its shifts. location: ${zone.name} can move every handover, and change who is on call now; overrides do not move.`,
    })
  })
}

/**
 * Returns `global.time_zone`, unless it equals UTC all year. Europe/London does so for five months, and
 * Atlantic/Azores for seven.
 */
function localZone({ config, now }: ConfigAt): Location | undefined {
  const zone = config.global.timeZone
  const months = Array.from({ length: 12 }, (_, index) => Math.floor(now / 1000) + index * monthInSeconds)
  return months.every((seconds) => zone?.offsetAt(seconds) === 0) ? undefined : zone
}

function dependsOnZone({ times = [], weekdays, daysOfMonth, recurrence }: TimeInterval): boolean {
  const hasHours = times.some(({ startMinute, endMinute }) => endMinute - startMinute < 24 * 60)
  return hasHours || (weekdays ?? daysOfMonth ?? recurrence) !== undefined
}
