// A time zone with an IANA name. Its rules come from Intl.

import { type CivilTime, civilTimeOf, utcDate } from './civil-time.ts'

const secondsPerDay = 86_400
const maxCachedDays = 1000
const maxCachedZones = 32

/** Many schedules name the same few zones, and share their offsets. */
const parsed = new Map<string, Location>()

export class Location {
  static readonly utc: Location = new Location('UTC', undefined)

  /** The name that `parse` received, or `UTC` if the name was empty. */
  readonly name: string
  /** Formats times in this zone. Undefined for UTC. The format is reused, because creating one takes a millisecond. */
  readonly #format: Intl.DateTimeFormat | undefined
  /**
   * The offsets at the beginnings of days. Intl takes microseconds for each, and the end of a shift is found with
   * thousands.
   */
  readonly #dayOffsets = new Map<number, number>()

  private constructor(name: string, format: Intl.DateTimeFormat | undefined) {
    this.name = name
    this.#format = format
  }

  /**
   * Returns the time zone with a name, like Go's time.LoadLocation. '' is UTC, and `Local` is the zone of this machine.
   * Throws an Error with Go's message for an unknown name.
   */
  static parse(name: string): Location {
    if (name === '' || name === 'UTC') return Location.utc
    if (name.includes('..') || /^[/\\]/.test(name)) throw new Error('time: invalid location name')
    const known = parsed.get(name)
    if (known !== undefined) return known
    const format = formatFor(name)
    if (format === undefined) throw new Error(`unknown time zone ${name}`)
    const zone = new Location(name, format)
    if (parsed.size === maxCachedZones) parsed.clear()
    // The zone of the machine can change.
    if (name !== 'Local') parsed.set(name, zone)
    return zone
  }

  /** The name that the time zone database prefers, such as `America/New_York` for `US/Eastern`. */
  get canonicalName(): string {
    return this.#format?.resolvedOptions().timeZone ?? 'UTC'
  }

  /** The local date and time at `instant`, in milliseconds since 1970. */
  civilTimeAt(instant: number): CivilTime {
    return civilTimeOf(new Date(instant + this.offsetAt(Math.floor(instant / 1000)) * 1000))
  }

  /** Returns the zone's offset in seconds east of UTC, at a time in seconds since 1970. */
  offsetAt(seconds: number): number {
    if (this.#format === undefined) return 0
    const day = Math.floor(seconds / secondsPerDay)
    // No zone has changed its clocks, and changed them back, within a day.
    return this.#dayOffset(day) === this.#dayOffset(day + 1) ? this.#dayOffset(day) : this.#askIntl(seconds)
  }

  #dayOffset(day: number): number {
    const known = this.#dayOffsets.get(day)
    if (known !== undefined) return known
    if (this.#dayOffsets.size === maxCachedDays) this.#dayOffsets.clear()
    const offset = this.#askIntl(day * secondsPerDay)
    this.#dayOffsets.set(day, offset)
    return offset
  }

  #askIntl(seconds: number): number {
    const fields: Partial<Record<Intl.DateTimeFormatPartTypes, string>> = {}
    for (const { type, value } of this.#format?.formatToParts(seconds * 1000) ?? []) fields[type] = value
    const year = Number(fields.year)
    const local = utcDate(fields.era === 'BC' ? 1 - year : year, Number(fields.month), Number(fields.day))
    local.setUTCHours(Number(fields.hour), Number(fields.minute), Number(fields.second))
    return local.getTime() / 1000 - seconds
  }

  toString(): string {
    return this.name
  }
}

function formatFor(name: string): Intl.DateTimeFormat | undefined {
  try {
    const format = new Intl.DateTimeFormat('en-US', {
      ...(name === 'Local' ? {} : { timeZone: name }),
      calendar: 'gregory',
      numberingSystem: 'latn',
      hourCycle: 'h23',
      era: 'short',
      year: 'numeric',
      month: 'numeric',
      day: 'numeric',
      hour: 'numeric',
      minute: 'numeric',
      second: 'numeric',
    })
    return isFileName(name, format.resolvedOptions().timeZone) ? format : undefined
  } catch {
    return undefined
  }
}

/** All names in the time zone database that do not contain a slash. */
const shortNames = new Set(
  (
    'CET CST6CDT Cuba EET EST EST5EDT Egypt Eire GB GB-Eire GMT GMT+0 GMT-0 GMT0 Greenwich HST Hongkong Iceland Iran Israel ' +
    'Jamaica Japan Kwajalein Libya Local MET MST MST7MDT NZ NZ-CHAT Navajo PRC PST8PDT Poland Portugal ROC ROK Singapore ' +
    'Turkey UCT UTC Universal W-SU WET Zulu'
  ).split(' '),
)

/** Matches the parts of names such as `US/Eastern` that are not capitalized like a normal word. */
const upperCaseParts = /^(US|ACT|LHI|NSW|UCT|UTC|GMT.*)$/

/**
 * Returns true if the time zone database has a file with exactly this name, which Go requires. Intl also accepts other
 * capitalization, offsets, and abbreviations such as PST. Intl returns the correct spelling only for canonical names.
 * For an alias such as `US/Eastern`, this function checks only that each part is capitalized.
 */
function isFileName(name: string, canonical: string): boolean {
  if (!name.includes('/')) return shortNames.has(name)
  if (name.toLowerCase() === canonical.toLowerCase()) return name === canonical
  return name.split('/').every((part) => /^[A-Z][a-z]/.test(part) || upperCaseParts.test(part))
}
