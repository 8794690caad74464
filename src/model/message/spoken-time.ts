// Durations and times as people say them. The functions are pure.

import type { Location } from '../../formats/go/time/location.ts'
import { type Duration, day, hour, type Instant, minute, second } from '../time/instant.ts'

/** Rounds a duration: `40 s`, `25 min`, `1 h 30 min`, `5 h`, `3 days`. */
export function spokenDuration(duration: Duration): string {
  const rounded = (unit: Duration): number => Math.round(duration / unit)
  if (rounded(second) < 60) return `${Math.max(1, rounded(second))} s`
  if (rounded(minute) < 60) return `${rounded(minute)} min`
  const minutes = rounded(10 * minute) * 10
  if (minutes > 60 && minutes < 120) return `1 h ${minutes - 60} min`
  return rounded(hour) < 48 ? `${rounded(hour)} h` : `${rounded(day)} days`
}

/** Returns `03:12`, or `26 Dec 03:12` for a time that is twelve hours or more from the message. */
export type SpokenTime = (at: Instant) => string

/** Returns the function for one message. Without a zone, its times are in UTC, and say so. */
export function spokenTimes(now: Instant, zone: Location | undefined): SpokenTime {
  return (at) => {
    const local = new Date(at + (zone?.offsetAt(Math.floor(at / second)) ?? 0) * second)
    const time = `${twoDigits(local.getUTCHours())}:${twoDigits(local.getUTCMinutes())}${zone ? '' : ' UTC'}`
    const distance = Math.abs(now - at)
    if (distance < 12 * hour) return time
    const [, , month, year] = local.toUTCString().split(' ')
    return `${local.getUTCDate()} ${month} ${distance >= 300 * day ? `${year} ` : ''}${time}`
  }
}

function twoDigits(number: number): string {
  return String(number).padStart(2, '0')
}
