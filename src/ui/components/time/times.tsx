// Components that show a time. They update themselves, so their parents do not have to render again.

import type { Instant } from '../../../model/time/instant.ts'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import { formatAge, formatDayAndTime, formatExactTime, formatShortTime } from './format-time.ts'

/** Returns the server's time, rounded down to the second. The calling component renders again every second. */
export function useNow(): Instant {
  return useObservable(useServices().ticker.now)
}

interface TimeProps {
  /** The time in RFC 3339 format. */
  readonly at: string
}

/** The time that has passed since `at`, such as `14 m`. The tooltip shows the exact time. */
export function Age({ at }: TimeProps) {
  const now = useNow()
  const zone = useObservable(useServices().settings.timeZone)
  const instant = Date.parse(at)
  return (
    <time className="figures" dateTime={at} title={formatExactTime(instant, zone)}>
      {formatAge(now - instant)}
    </time>
  )
}

/** The date and time with seconds, such as `2026-11-21 14:03:21`. */
export function ExactTime({ at }: TimeProps) {
  const zone = useObservable(useServices().settings.timeZone)
  return (
    <time className="figures" dateTime={at}>
      {formatExactTime(Date.parse(at), zone)}
    </time>
  )
}

/** The time without seconds, such as `14:03`. The day precedes it if that is not today, or with `hasDay`. */
export function ShortTime({ at, hasDay = false }: TimeProps & { readonly hasDay?: boolean }) {
  const { settings, ticker } = useServices()
  const zone = useObservable(settings.timeZone)
  const instant = Date.parse(at)
  return (
    <time className="figures" dateTime={at} title={formatExactTime(instant, zone)}>
      {(hasDay ? formatDayAndTime : formatShortTime)(instant, ticker.now.value, zone)}
    </time>
  )
}
