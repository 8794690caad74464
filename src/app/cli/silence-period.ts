// Computes the end of a silence from the flags of `silence add` and `silence update`.

import { mayMeanMonths, readTypedDuration } from '../../model/time/typed-duration.ts'
import { CommandLineError } from '../../platform/command-line/command-line.ts'
import { SystemClock } from '../../platform/event-loop/clock.ts'
import { readTime, wireTime } from './read-arguments.ts'

/**
 * Returns the end in RFC 3339 format.
 * @param period.startsAt the start in RFC 3339 format
 * @param period.end the value of --end, which has precedence. '' if the flag is absent.
 * @param period.duration the value of --duration
 */
export function endOfSilence(period: {
  readonly startsAt: string
  readonly end: string
  readonly duration: string
}): string {
  const after = Math.max(Date.parse(period.startsAt), new SystemClock().now())
  const endsAt = readTime('end', period.end, { after }) ?? afterStart(period)
  checkPeriod(period.startsAt, endsAt)
  return endsAt
}

/**
 * Returns the end of a period in RFC 3339 format.
 * @param period.duration the value of --duration
 */
export function afterStart({ startsAt, duration }: { readonly startsAt: string; readonly duration: string }): string {
  const length = readTypedDuration(duration) ?? 0
  if (length > 0) return wireTime(Date.parse(startsAt) + length)
  if (mayMeanMonths(duration))
    throw new CommandLineError(
      `--duration: the M in "${duration}" is ambiguous: write 1m for a minute, or 30d for a month`,
    )
  throw new CommandLineError(`--duration: "${duration}" is not a duration above zero, such as 30m, 1h30m or 2d`)
}

export function checkPeriod(startsAt: string, endsAt: string): void {
  if (Date.parse(startsAt) > Date.parse(endsAt))
    throw new CommandLineError('silence cannot start after it ends: check --start and --end')
}
