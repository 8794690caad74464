// Shifts as a calendar to subscribe to (RFC 5545).

import { hash } from 'node:crypto'
import type { ICalEventData } from 'ical-generator'
import type { RotaStore } from '../../alerting/rotas/rota-store.ts'
import { firstRotationAt, type Period, type Shift } from '../../model/rota.ts'
import { day, hour, type Instant, second } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import type { TimeBudget } from '../../platform/event-loop/time-budget.ts'

export type ShiftOfRota = Shift & { readonly rota: string }

interface CalendarOptions {
  readonly name: string
  /** Takes the place of a start or an end that is not in sight. */
  readonly period: Period
  /** When the first rotation of each rota begins. */
  readonly firstRotations: ReadonlyMap<string, Instant>
  /** See `RotaStore.revision`. Some calendars ignore a changed event unless its SEQUENCE has grown. */
  readonly revision: number
  readonly now: Instant
  readonly budget: TimeBudget
}

/** Returns the text of the calendar. */
export async function calendarOf(shifts: readonly ShiftOfRota[], options: CalendarOptions): Promise<Buffer> {
  const { name, period, firstRotations, revision, now, budget } = options
  const { default: ical, escape: escaped, foldLines, ICalEvent, ICalEventTransparency } = await import('ical-generator')
  const eventOf = ({ rota, receiver, insteadOf, ...shift }: ShiftOfRota): ICalEventData | undefined => {
    const { startsAt: listedStart, endsAt } = boundedBy(shift, period)
    const first = firstRotations.get(rota) ?? listedStart
    // Before the first rotation, only the present and later shifts are shown, because their members will be paged.
    const startsAt = first <= now || endsAt <= now ? Math.max(listedStart, first) : listedStart
    // A calendar has whole seconds, and an event must end after its start.
    if (Math.floor(startsAt / second) >= Math.floor(endsAt / second)) return undefined
    const start = Number.isFinite(shift.startsAt) ? new Date(listedStart).toISOString() : ''
    return {
      // With the same id, a calendar updates the event of a shift that an override has changed.
      id: `${hash('sha256', `${start} ${rota}`).slice(0, 32)}@tocsin`,
      sequence: revision,
      stamp: new Date(now),
      start: new Date(startsAt),
      end: new Date(endsAt),
      summary: `${rota}: ${receiver}${insteadOf === undefined ? '' : ` instead of ${insteadOf}`}`,
      // A week on call must not make its member look busy for meetings.
      transparency: ICalEventTransparency.TRANSPARENT,
    }
  }
  const starts = Array.from(firstRotations, ([rota, at]) => `${rota} ${timestampOf(at).text}`).join(', ')
  const description = `Past shifts are not listed before a rota's first rotation${starts && `: ${starts}`}.`
  // The library escapes the texts of events, but not those of the calendar.
  const texts = { name: escaped(name, false), description: escaped(description, false) }
  const calendar = ical({ ...texts, prodId: '//Tocsin//Rotas//EN', ttl: hour / second })
  // The library would print all events at once, which takes a second for 100 rotas.
  const end = 'END:VCALENDAR'
  const parts = [Buffer.from(calendar.toString().slice(0, -end.length))]
  for (const shift of shifts) {
    const event = eventOf(shift)
    if (event !== undefined) parts.push(Buffer.from(foldLines(new ICalEvent(event, calendar).toString())))
    if (budget.countItem()) await budget.yield()
  }
  return Buffer.concat([...parts, Buffer.from(`${end}\r\n`)])
}

/**
 * Yields the shifts of the year before the one at `now`, the latest first. There are none before the rota's first
 * rotation.
 */
export function* pastShifts(rotas: Pick<RotaStore, 'all' | 'shifts'>, name: string, now: Instant): Generator<Shift> {
  const rota = rotas.all.get(name)
  if (rota === undefined) return
  const since = Math.max(now - 366 * day, firstRotationAt(rota))
  let [shift] = rotas.shifts(name, now)
  while (shift !== undefined && shift.startsAt > since) {
    ;[shift] = rotas.shifts(name, shift.startsAt - 1)
    if (shift !== undefined) yield shift
  }
}

/** Replaces an infinite start or end by that of `bounds`. */
export function boundedBy({ startsAt, endsAt }: Period, bounds: Period): Period {
  return {
    startsAt: Number.isFinite(startsAt) ? startsAt : bounds.startsAt,
    endsAt: Number.isFinite(endsAt) ? endsAt : bounds.endsAt,
  }
}
