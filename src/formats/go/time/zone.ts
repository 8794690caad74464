// A time zone with abbreviations such as CET, which Intl does not know. Zone and Location are separate modules, because
// the web page does not need the table of abbreviations.

import { Location } from './location.ts'
import { zoneAbbreviations } from './zone-abbreviations.gen.ts'

/** The offset and abbreviation of a zone at one point in time. */
export interface ZoneState {
  /** Seconds east of UTC. */
  readonly offset: number
  /** An abbreviation such as `CET`. '' for a fixed offset without a name. */
  readonly abbreviation: string
}

export class Zone {
  static readonly utc: Zone = new Zone('UTC', () => ({ offset: 0, abbreviation: 'UTC' }))

  /** The name that Go's Location.String returns. */
  readonly name: string
  readonly #stateAt: (seconds: number) => ZoneState
  #latest: { readonly seconds: number; readonly state: ZoneState } | undefined

  private constructor(name: string, stateAt: (seconds: number) => ZoneState) {
    this.name = name
    this.#stateAt = stateAt
  }

  /** @param offset seconds east of UTC */
  static fixed(offset: number, name = ''): Zone {
    const state = { offset, abbreviation: name }
    return new Zone(name, () => state)
  }

  /** Returns the zone of this machine. It is loaded at its first use, because that takes a millisecond. */
  static local(): Zone {
    let loaded: Zone | undefined
    return new Zone('Local', (seconds) => {
      loaded ??= Zone.load('Local')
      return loaded.at(seconds)
    })
  }

  /** Returns a zone by name, like Go's time.LoadLocation. Throws an Error with Go's message for an unknown name. */
  static load(name: string): Zone {
    const location = Location.parse(name)
    if (location === Location.utc) return Zone.utc
    const abbreviations = abbreviationsOf(location)
    return new Zone(name, (seconds) => {
      const offset = location.offsetAt(seconds)
      return { offset, abbreviation: abbreviations.get(offset / 60) ?? numericName(offset) }
    })
  }

  /** @param seconds since 1970 in UTC */
  at(seconds: number): ZoneState {
    if (this.#latest?.seconds === seconds) return this.#latest.state
    const state = this.#stateAt(seconds)
    this.#latest = { seconds, state }
    return state
  }
}

/** Returns the abbreviations of a time zone by their offset in minutes. */
function abbreviationsOf({ name, canonicalName }: Location): ReadonlyMap<number, string> {
  for (const wanted of [name, canonicalName]) {
    for (const [names, zones] of Object.entries(zoneAbbreviations)) {
      if (!zones.split(' ').includes(wanted)) continue
      const pairs = names.split(' ').map((pair) => pair.split('=') as [string, string])
      return new Map(pairs.map(([abbreviation, offset]) => [Number(offset), abbreviation]))
    }
  }
  return new Map()
}

/**
 * Returns the time zone database's name for an offset without an abbreviation, such as `+0330`. An offset with seconds
 * is `LMT` (local mean time), which was used before there were time zones.
 */
function numericName(offset: number): string {
  if (offset % 60 !== 0) return 'LMT'
  const size = Math.abs(offset) / 60
  const minutes = size % 60
  const hours = String(Math.floor(size / 60)).padStart(2, '0')
  return `${offset < 0 ? '-' : '+'}${hours}${minutes === 0 ? '' : String(minutes).padStart(2, '0')}`
}
