// Computes the start and the end of a silence from the flags of `silence add` and `silence update`.

import { type Duration, minute } from '../../model/time/instant.ts'
import { mayMeanMonths, readTypedDuration } from '../../model/time/typed-duration.ts'
import { CommandLineError } from '../../platform/command-line/command-line.ts'
import { SystemClock } from '../../platform/event-loop/clock.ts'
import type { Invocation } from './command.ts'
import { localTimes } from './output/output-format.ts'
import { isTerminal, printRemark } from './output/terminal.ts'
import { readTime, wireTime } from './read-arguments.ts'

/** A script that is started at 22:00 may take this long to reach its `--start=22:00`. */
const startTolerance: Duration = 5 * minute

/**
 * Returns the start in RFC 3339 format, or undefined without `--start`. At 22:03, `22:00` means today, unless the
 * period is over by then, as with `--end=22:02`.
 * @param period.end the value of --end, or else the end that the silence has. '' if `duration` applies
 */
export function startOfSilence({
  start,
  end,
  duration,
}: Record<'start' | 'end' | 'duration', string>): string | undefined {
  const now = new SystemClock().now()
  const startsAt = readTime('start', start, { after: now - startTolerance - 1 })
  if (startsAt === undefined) return undefined
  const endsAt = readTime('end', end, { after: Date.parse(startsAt) }) ?? afterStart({ startsAt, duration })
  return Date.parse(endsAt) > now ? startsAt : readTime('start', start, { after: now })
}

/** Says when a silence begins: to a script only if `--start` has named no day, and to a person if it is not now. */
export function reportStart(
  startsAt: string,
  { flags, io }: Pick<Invocation, 'io'> & { readonly flags: StartFlags },
): void {
  const isLater = Date.parse(startsAt) > new SystemClock().now()
  if (!/^\s*\d\d?:/.test(flags.start) && !(isLater && isTerminal(io, 'stderr'))) return
  const time = localTimes(flags)(startsAt)
  printRemark(
    io,
    isLater
      ? `The silence is not active yet: it starts at ${time}.`
      : `The silence starts now, because ${time} has just passed.`,
  )
}

type StartFlags = Parameters<typeof localTimes>[0] & { readonly start: string }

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
