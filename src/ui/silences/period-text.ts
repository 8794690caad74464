// Formats the time of an occurrence.

import type { WirePeriod } from '../../features/schedules/schema.ts'
import { formatDate, formatShortTime } from '../components/time/format-time.ts'
import { language } from '../i18n/language.ts'
import type { TimeZone } from '../settings/settings.ts'

/** Returns a text such as `Sat 2026-11-21 22:00 – 23:30`. The end has a date only if it is on another day. */
export function periodText({ startsAt, endsAt }: WirePeriod, zone: TimeZone): string {
  const start = Date.parse(startsAt)
  const weekday = new Date(formatDate(start, zone)).toLocaleDateString(language, { weekday: 'short', timeZone: 'UTC' })
  return `${weekday} ${formatShortTime(start, 0, zone)} – ${formatShortTime(Date.parse(endsAt), start, zone)}`
}
