// GET /api/tocsin/v1/shifts: who is on call when, as JSON or as a calendar.

import { hash } from 'node:crypto'
import * as v from 'valibot'
import { invalidRequest, refusal } from '../../api/api-route.ts'
import { errorResponse } from '../../api/response/api-response.ts'
import { isoTime } from '../../api/tocsin/iso-time.ts'
import { defineRoute, type TocsinRoute, timeParameter } from '../../api/tocsin/tocsin-route.ts'
import * as w from '../../api/wire.ts'
import { membersOf, type Period, type Shift } from '../../model/rota.ts'
import { day, hour, type Instant, second } from '../../model/time/instant.ts'
import { runWithinBudget } from '../../platform/event-loop/chunked.ts'
import type { Services } from '../feature.ts'
import { WireShift } from './schema.ts'

/** The most shifts of one rota in a response. A year of three shifts a day has fewer. */
const maxShifts = 1100

export function shiftsRoute({
  clock,
  scheduler,
  coordinator,
}: Pick<Services, 'clock' | 'scheduler' | 'coordinator'>): TocsinRoute {
  const { rotas } = coordinator
  return defineRoute({
    method: 'GET',
    path: '/shifts',
    permission: 'read',
    summary: 'List who is on call, now and later',
    query: {
      receiver: w.optional(w.text, 'A rota, or a member for its own shifts in all rotas. By default, all rotas.'),
      from: timeParameter('The list begins with the shift at this time. By default, now.'),
      to: timeParameter('The list ends with the last shift that begins earlier. By default, a year after `from`.'),
      replace: w.optional(
        w.text,
        'With `by`: lists the shifts as if this member were replaced from `from` until `to`.',
      ),
      by: w.optional(w.text, 'The member who replaces `replace`.'),
      format: w.optional(
        v.picklist(['json', 'ics'], 'must be json or ics'),
        '`ics` is a calendar (RFC 5545) to subscribe to.',
      ),
    },
    responses: {
      200: { description: `The shifts, rota by rota, and at most ${maxShifts} of each`, schema: w.list(WireShift) },
      400: invalidRequest,
      404: refusal('The receiver is neither a rota nor a member of one'),
    },
    async handle({ query: { receiver, from = clock.now(), to = from + 366 * day, replace, by, format } }) {
      if (to <= from) return errorResponse(400, 'to must be later than from')
      if (!replace !== !by) return errorResponse(400, 'replace and by need each other')
      const names = [...rotas.all].flatMap(([name, rota]) =>
        receiver === undefined ||
        receiver === name ||
        [...membersOf(rota), ...rotas.replacementsIn(name)].includes(receiver)
          ? name
          : [],
      )
      if (receiver !== undefined && names.length === 0) {
        const known =
          rotas.all.size === 0 ? 'the configuration has no rota' : `the rotas are: ${[...rotas.all.keys()].join(', ')}`
        return errorResponse(404, `${JSON.stringify(receiver)} is neither a rota nor a member of one; ${known}`)
      }
      const period = { startsAt: from, endsAt: to }
      const assumed = replace && by ? { receiver: replace, by, ...period } : undefined
      const listing = listShifts(names, period, (rota) => rotas.shifts(rota, from, assumed))
      const all = await runWithinBudget(listing, scheduler.startJob())
      const shifts = all.filter((shift) => [undefined, shift.rota, shift.receiver].includes(receiver))
      if (format !== 'ics') return { json: shifts }
      const body = await calendarOf(shifts, receiver === undefined ? 'On call' : `On call: ${receiver}`, clock.now())
      return { status: 200, body, headers: { 'content-type': 'text/calendar; charset=utf-8' } }
    },
  })
}

/** Yields after each shift. */
function* listShifts(
  names: readonly string[],
  period: Period,
  shiftsOf: (rota: string) => Generator<Shift>,
): Generator<void, WireShift[], void> {
  const shifts: WireShift[] = []
  for (const rota of names) {
    for (const { receiver, insteadOf, startsAt, endsAt } of shiftsOf(rota).take(maxShifts)) {
      if (startsAt >= period.endsAt) break
      shifts.push({
        rota,
        receiver,
        ...(insteadOf !== undefined && { insteadOf }),
        startsAt: isoTime(Number.isFinite(startsAt) ? startsAt : period.startsAt),
        endsAt: isoTime(Number.isFinite(endsAt) ? endsAt : period.endsAt),
      })
      yield
    }
  }
  return shifts
}

async function calendarOf(shifts: readonly WireShift[], name: string, now: Instant): Promise<string> {
  const { default: ical, ICalEventTransparency } = await import('ical-generator')
  const events = shifts.map(({ rota, receiver, insteadOf, startsAt, endsAt }) => ({
    // With the same id, a calendar updates the event of a shift that an override has changed.
    id: `${hash('sha256', `${startsAt} ${rota}`).slice(0, 32)}@tocsin`,
    stamp: new Date(now),
    start: new Date(startsAt),
    end: new Date(endsAt),
    summary: `${rota}: ${receiver}${insteadOf === undefined ? '' : ` instead of ${insteadOf}`}`,
    // A week on call must not make its member look busy for meetings.
    transparency: ICalEventTransparency.TRANSPARENT,
  }))
  return `${ical({ name, prodId: '//Tocsin//Rotas//EN', ttl: hour / second, events })}\r\n`
}
