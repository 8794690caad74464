// Reads times and time zones as people type them, and as Tocsin prints them.

import { Location } from '../../formats/go/time/location.ts'
import { day, hour, type Instant } from './instant.ts'
import { parseTimestamp } from './timestamp.ts'
import { formatZonedTime, inIsoForm, instantOf, localTimeOf, parseZonedTime } from './zoned-time.ts'

export interface TimeSetting {
  /** The zone of a time that names none. */
  readonly zone: Location
  /** A time of day, such as `22:00`, is the first such time after this one. */
  readonly after?: Instant
  /** A time of day is the last such time up to this one. Of a time that the clocks repeat, the first is taken. */
  readonly before?: Instant
}

/** Thrown for a text that may mean several times, or none. The message says why, and what to write. */
export class AmbiguousTimeError extends Error {
  override readonly name = 'AmbiguousTimeError'

  constructor(typed: string, problem: string) {
    super(`${JSON.stringify(typed)} ${problem}`)
  }
}

/**
 * Reads `2027-01-15 09:00`, with or without seconds. An offset, `UTC` or the name of a zone may follow. Returns
 * undefined if the text is no time.
 * @throws AmbiguousTimeError
 */
export function readTypedTime(typed: string, setting: TimeSetting): Instant | undefined {
  const { text, zone } = splitZone(typed, setting.zone)
  if (zone === undefined) return undefined
  if (/^\d\d?[./]\d\d?[./]\d{2,4}\b/.test(text))
    throw new AmbiguousTimeError(typed, 'may begin with the day or with the month: write the date like 2027-01-15')
  if (/^\d{4}-\d\d-\d\d$/.test(text)) throw new AmbiguousTimeError(typed, `has no time of day: write '${text} 09:00'`)
  if (/T.*(?:Z|[+-]\d\d:\d\d)$/.test(text)) return parseZonedTime(text, zone)?.first ?? parseTimestamp(text)?.at
  const local = isTimeOfDay(text) ? withDate(text, { ...setting, zone }) : parseZonedTime(text, Location.utc)?.first
  if (local === undefined) return undefined
  const at = instantOf(local, zone)
  if (setting.before !== undefined) return at
  if (localTimeOf(at, zone) !== local)
    throw new AmbiguousTimeError(typed, 'is skipped when the clocks change: write a later time')
  if (localTimeOf(at + hour, zone) === local)
    throw new AmbiguousTimeError(typed, 'occurs twice when the clocks change: add the offset, such as +02:00')
  return at
}

/** For a time of day that is still to come today, puts today's date before it. Undefined for any other text. */
export function laterToday(
  typed: string,
  { zone: own, now }: { readonly zone: Location; readonly now: Instant },
): string | undefined {
  const { text, zone } = splitZone(typed, own)
  if (zone === undefined || !isTimeOfDay(text)) return undefined
  const dated = `${formatZonedTime(now, zone).slice(0, 10)} ${typed.trim()}`
  return (readTypedTime(dated, { zone, before: now }) ?? now) > now ? dated : undefined
}

/** `zone` is undefined if the text names one that is not known. */
function splitZone(typed: string, otherwise: Location): { readonly text: string; readonly zone: Location | undefined } {
  const [, rest, name] = /^(.*\d) +([a-z_]+\/[\w/+-]+|utc)$/i.exec(typed.trim()) ?? []
  return { text: inIsoForm(rest ?? typed), zone: name === undefined ? otherwise : findZone(name) }
}

function isTimeOfDay(text: string): boolean {
  return /^\d\d?:/.test(text)
}

/** Returns a local time, read as if it were in UTC. */
function withDate(timeOfDay: string, { zone, after, before = after }: TimeSetting): number | undefined {
  if (before === undefined) return undefined
  const local = parseZonedTime(`${formatZonedTime(before, zone).slice(0, 10)} ${timeOfDay}`, Location.utc)?.first
  if (local === undefined) return undefined
  const isLater = instantOf(local, zone) > before
  if (after === undefined) return isLater ? local - day : local
  return isLater ? local : local + day
}

/** Like `Location.parse`, but in any case, such as `europe/zurich`. Returns undefined for an unknown name. */
export function findZone(name: string): Location | undefined {
  const capitalized = name.toLowerCase().replace(/(?<![a-z])[a-z]/g, (letter) => letter.toUpperCase())
  const listed = (): string | undefined =>
    Intl.supportedValuesOf('timeZone').find((each) => each.toLowerCase() === name.toLowerCase())
  for (const spelling of [() => name, listed, () => (/^utc$/i.test(name) ? 'UTC' : capitalized)]) {
    try {
      return Location.parse(spelling() ?? name)
    } catch {
      // The next spelling may be known.
    }
  }
  return undefined
}
