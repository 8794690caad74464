// Formats the time of an occurrence.

import type { WirePeriod } from '../../features/schedules/schema.ts'
import type { Instant } from '../../model/time/instant.ts'
import { formatDayAndTime, formatShortTime } from '../components/time/format-time.ts'
import type { TimeZone } from '../settings/settings.ts'

/** Returns a text such as `Sat 21 Nov 22:00 – 23:30`. The end has a date only if it is on another day. */
export function periodText({ startsAt, endsAt }: WirePeriod, now: Instant, zone: TimeZone): string {
  const start = Date.parse(startsAt)
  return `${formatDayAndTime(start, now, zone)} – ${formatShortTime(Date.parse(endsAt), start, zone)}`
}
