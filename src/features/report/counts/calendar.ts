// Counts notifications by the days and hours of the reader's time zone.

import { isoTime } from '../../../api/tocsin/iso-time.ts'
import { Location } from '../../../formats/go/time/location.ts'
import { day, hour, type Instant } from '../../../model/time/instant.ts'
import { instantOf, localTimeOf, quarterHour } from '../../../model/time/zoned-time.ts'
import type { ReportQuery } from '../report-source.ts'
import type { WireReport } from '../schema.ts'

/** An hour on the reader's clock. */
export interface LocalHour {
  readonly start: Instant
  /** In days since 1970. */
  readonly date: number
  /** From 0, on Monday. */
  readonly ofWeek: number
  readonly isNight: boolean
  readonly isWeekend: boolean
}

export class Calendar {
  readonly #query: ReportQuery
  readonly #zone: Location
  /** All offsets are whole quarters of an hour. */
  readonly #byQuarter = new Map<number, LocalHour>()
  readonly #days = new Map<number, { notifications: number; previous: number }>()
  readonly #hours = new Map<number, { readonly notifications: number; readonly latest: Instant }>()

  constructor(query: ReportQuery) {
    this.#query = query
    this.#zone = Location.parse(query.timeZone)
    for (let { date } = this.hourOf(query.from); date <= this.hourOf(query.to - 1).date; date++)
      this.#days.set(date, { notifications: 0, previous: 0 })
  }

  hourOf(at: Instant): LocalHour {
    const quarter = Math.floor(at / quarterHour)
    const known = this.#byQuarter.get(quarter)
    if (known !== undefined) return known
    const local = localTimeOf(quarter * quarterHour, this.#zone)
    const weekday = (new Date(local).getUTCDay() + 6) % 7
    const hours = new Date(local).getUTCHours()
    const found = {
      start: quarter * quarterHour - (local % hour),
      date: Math.floor(local / day),
      ofWeek: weekday * 24 + hours,
      isNight: hours >= 22 || hours < 7,
      isWeekend: weekday >= 5,
    }
    this.#byQuarter.set(quarter, found)
    return found
  }

  /** Counts a notification of the period, or of the one before. */
  add(at: Instant): void {
    const { from, to } = this.#query
    const isPrevious = at < from
    const { date, ofWeek, start } = this.hourOf(isPrevious ? at + to - from : at)
    const counts = this.#days.get(date)
    if (counts !== undefined) counts[isPrevious ? 'previous' : 'notifications']++
    if (!isPrevious)
      this.#hours.set(ofWeek, { notifications: (this.#hours.get(ofWeek)?.notifications ?? 0) + 1, latest: start })
  }

  toWire(): Pick<WireReport, 'days' | 'hours'> {
    const { from, to } = this.#query
    const startOf = (date: number): string => isoTime(Math.min(to, Math.max(from, instantOf(date * day, this.#zone))))
    return {
      days: Array.from(this.#days, ([date, counts]) => ({ from: startOf(date), to: startOf(date + 1), ...counts })),
      hours: Array.from({ length: 7 * 24 }, (_, index) => {
        const counts = this.#hours.get(index)
        return counts === undefined ? { notifications: 0 } : { ...counts, latest: isoTime(counts.latest) }
      }),
    }
  }
}
