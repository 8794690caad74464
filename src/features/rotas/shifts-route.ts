// GET /api/tocsin/v1/shifts: who is on call when, as JSON or as a calendar.

import * as v from 'valibot'
import { invalidRequest, refusal } from '../../api/api-route.ts'
import { errorResponse } from '../../api/response/api-response.ts'
import { listResponse } from '../../api/response/record-responses.ts'
import { isoTime } from '../../api/tocsin/iso-time.ts'
import { defineRoute, type TocsinRoute, timeParameter } from '../../api/tocsin/tocsin-route.ts'
import * as w from '../../api/wire.ts'
import { firstRotationAt, membersOf, type Period, type Shift } from '../../model/rota.ts'
import { day, type Instant } from '../../model/time/instant.ts'
import { runWithinBudget } from '../../platform/event-loop/chunked.ts'
import type { Services } from '../feature.ts'
import { boundedBy, calendarOf, pastShifts, type ShiftOfRota } from './calendar.ts'
import type { RotaEdits } from './rota-edits.ts'
import { WireShift } from './schema.ts'

/** The most shifts of one rota in a response. A year of three shifts a day has fewer. */
const maxShifts = 1100

export function shiftsRoute(
  { clock, scheduler, coordinator }: Pick<Services, 'clock' | 'scheduler' | 'coordinator'>,
  edits: RotaEdits,
): TocsinRoute {
  const { rotas } = coordinator
  return defineRoute({
    method: 'GET',
    path: '/shifts',
    permission: 'read',
    summary: 'List who is on call, now and later',
    query: {
      receiver: w.optional(w.text, 'A rota, or a member for its own shifts in all rotas. By default, all rotas.'),
      from: timeParameter(
        'The list begins with the shift at this time. By default, now, and a calendar also has the past year.',
      ),
      to: timeParameter('The list ends with the last shift that begins earlier. By default, a year after `from`.'),
      replace: w.optional(
        w.text,
        'With `by`: lists the shifts as if this member were replaced from `from` until `to`, by an override of the client.',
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
    async handle({ query, caller }) {
      const { receiver, from = clock.now(), to = from + 366 * day, replace, by, format } = query
      if (to <= from) return errorResponse(400, 'to must be later than from')
      if (!replace !== !by) return errorResponse(400, 'replace and by need each other')
      const chosen = [...rotas.all].filter(([name, rota]) =>
        [undefined, name, ...membersOf(rota), ...rotas.replacementsIn(name)].includes(receiver),
      )
      const names = chosen.map(([name]) => name)
      const firstRotations = new Map(chosen.map(([name, rota]) => [name, firstRotationAt(rota)]))
      if (receiver !== undefined && names.length === 0) {
        const known =
          rotas.all.size === 0 ? 'the configuration has no rota' : `the rotas are: ${[...rotas.all.keys()].join(', ')}`
        return errorResponse(404, `${JSON.stringify(receiver)} is neither a rota nor a member of one; ${known}`)
      }
      const period = { startsAt: from, endsAt: to }
      const bounds = caller?.grant.bounds
      const assumed = replace && by ? { receiver: replace, by, ...period, ...(bounds && { bounds }) } : undefined
      // A calendar drops the events that its feed no longer has.
      const hasPast = format === 'ics' && query.from === undefined
      const editedAt = new Map<string, Instant | undefined>()
      const listing = listShifts(names, period, function* (rota) {
        editedAt.set(rota, edits.editedAt(rota, period))
        if (hasPast) yield* pastShifts(rotas, rota, from).take(maxShifts)
        yield* rotas.shifts(rota, from, assumed).take(maxShifts)
      })
      const budget = scheduler.startJob()
      const all = await runWithinBudget(listing, budget)
      const shifts = all.filter((shift) => [undefined, shift.rota, shift.receiver].includes(receiver))
      if (format !== 'ics')
        return listResponse(shifts, (shift) => wireShift(shift, period, { firstRotations, editedAt }), budget)
      const name = receiver === undefined ? 'On call' : `On call: ${receiver}`
      const body = await calendarOf(shifts, {
        name,
        period,
        firstRotations,
        revision: rotas.revision,
        now: clock.now(),
        budget,
      })
      return { status: 200, body, headers: { 'content-type': 'text/calendar; charset=utf-8' } }
    },
  })
}

/** Yields after each shift. */
function* listShifts(
  names: readonly string[],
  period: Period,
  shiftsOf: (rota: string) => Generator<Shift>,
): Generator<void, ShiftOfRota[], void> {
  const shifts: ShiftOfRota[] = []
  for (const rota of names) {
    for (const shift of shiftsOf(rota)) {
      if (shift.startsAt >= period.endsAt) break
      shifts.push({ rota, ...shift })
      yield
    }
  }
  return shifts
}

function wireShift(
  { rota, receiver, insteadOf, ...shift }: ShiftOfRota,
  period: Period,
  { firstRotations, editedAt }: Record<'firstRotations' | 'editedAt', ReadonlyMap<string, Instant | undefined>>,
): WireShift {
  const edited = editedAt.get(rota)
  const { startsAt, endsAt } = boundedBy(shift, period)
  const first = firstRotations.get(rota) ?? startsAt
  return {
    rota,
    receiver,
    ...(insteadOf !== undefined && { insteadOf }),
    startsAt: isoTime(startsAt),
    endsAt: isoTime(endsAt),
    ...(edited !== undefined && { editedAt: isoTime(edited) }),
    ...(startsAt < first && { firstRotationAt: isoTime(first) }),
  }
}
