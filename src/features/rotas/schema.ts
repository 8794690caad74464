// The JSON of /api/tocsin/v1/shifts and /api/tocsin/v1/overrides.

import * as v from 'valibot'
import { comment } from '../../api/tocsin/comment.ts'
import { WireBounds } from '../../api/tocsin/schema.ts'
import * as w from '../../api/wire.ts'
import { parseTimestamp } from '../../model/time/timestamp.ts'
import { WireNameSummary } from '../history/timeline/schema.ts'

export const WireShift = w.component('Shift', 'A time in which one member of a rota is on call.', {
  rota: w.text,
  receiver: w.about(w.text, 'The member who is on call.'),
  insteadOf: w.optional(w.text, 'The member whose shift it is, if an override has replaced that member.'),
  startsAt: w.time,
  endsAt: w.about(w.time, 'Not included. If no one else is ever on call, the shift is cut to the requested time.'),
  editedAt: w.optional(w.time, 'When an edit of the configuration last changed who had been on call in this rota during the requested period. Absent once it is taken back.'),
  firstRotationAt: w.optional(w.time, "When the rota's first rotation begins, if that is after `startsAt`. The time before it does not count as hours on call."),
})
export type WireShift = w.Json<typeof WireShift>

export const WireHandover = w.component('Handover', 'What is open in a rota: the firing alerts of the routes that name it as their receiver or as a step.', {
  rota: w.text,
  alertCount: w.about(w.number, 'The alerts that are acknowledged, or neither silenced nor inhibited.'),
  suppressedCount: w.about(w.number, 'The other alerts.'),
  nameCount: w.number,
  names: w.about(
    w.list(
      w.object({
        ...WireNameSummary.entries,
        since: w.time,
        acknowledgedCount: w.number,
        acknowledgements: w.about(
          w.list(w.object({ createdBy: w.text, comment: w.text, createdAt: w.time, endsAt: w.optional(w.time), count: w.number })),
          'The five newest with different authors or notes, those with a note first.',
        ),
      }),
    ),
    'The first 50 names of `alertCount`: acknowledged ones first, then by severity and age.',
  ),
  silenceCount: w.number,
  silences: w.about(
    w.list(w.object({ id: w.text, createdBy: w.text, comment: w.text, endsAt: w.time, nameCount: w.number, names: w.list(WireNameSummary) })),
    'The first 50 silences that hide alerts of the rota and end during the present shift, each with five of its names.',
  ),
})
export type WireHandover = w.Json<typeof WireHandover>

export const WireOverride = w.component('Override', 'Replaces a member for a time, in every rota that is within its bounds.', {
  id: w.text,
  receiver: w.about(w.text, 'The member who is replaced.'),
  by: w.about(w.text, 'The member who is on call instead.'),
  startsAt: w.time,
  endsAt: w.time,
  createdBy: w.text,
  comment: w.optional(w.text),
  bounds: w.optional(w.list(WireBounds), 'Those of its creator. Absent if it applies in every rota.'),
  rotas: w.optional(w.list(w.text), 'The rotas in which it puts someone else on call. Empty if the member has no shift in that time. Absent with `problem`.'),
  formerRotas: w.optional(
    w.list(w.text),
    'The rotas that it changed when it was made, and in which the shift of the member has since moved out of it, wholly or in part. Absent if there are none.',
  ),
  excludedRotas: w.optional(w.list(w.text), 'The rotas that it would change if they were within its bounds. Absent if there are none.'),
  outOfBounds: w.optional(w.boolean, "Present in the list if the client's bounds do not allow removing it."),
  problem: w.optional(w.text, 'Present if the override has no effect since a reload, from a later time on, or because later overrides give its time to others: why.'),
  kept: w.optional(
    w.boolean,
    'Present in the response to a POST that has changed nothing, because overrides with the same bounds already let `by` replace the member for the whole period. This override is the one that applies at the requested start.',
  ),
})
export type WireOverride = w.Json<typeof WireOverride>

const time = w.parsed((text) => parseTimestamp(text)?.at, 'must be a time such as 2026-01-31T12:00:00Z')

export const WirePostableOverride = w.component('PostableOverride', 'The body of POST /api/tocsin/v1/overrides.', {
  receiver: w.about(w.text, 'The member to replace.'),
  by: w.about(w.text, "Another member of one of its rotas, which must be within the client's bounds."),
  startsAt: w.optional(time, 'By default, and if it is in the past: now.'),
  endsAt: time,
  createdBy: w.optional(v.fallback(w.text, ''), 'Required unless the client is authenticated. Then its name is used instead.'),
  comment: w.optional(comment, 'The reason, such as a holiday.'),
})
export type WirePostableOverride = w.Json<typeof WirePostableOverride>

/** What rotas add to GET /api/tocsin/v1/operation. */
export const WireRotas = w.object({
  rotas: w.optional(
    w.list(
      w.object({
        name: w.text,
        members: w.list(w.text),
        onCall: w.text,
        outOfBounds: w.optional(w.boolean, "Present if the client's bounds do not allow overrides in this rota."),
      }),
    ),
    'Absent if no receiver is a rota. `members` lacks those who have left.',
  ),
  reassignedShifts: w.optional(
    w.list(w.object({ rota: w.text, receiver: w.text, previous: w.text })),
    'The present shifts that a reload has given to `receiver` instead of `previous`. Absent if there are none.',
  ),
  ignoredOverrides: w.optional(w.list(WireOverride), 'The overrides that have no effect since a reload. Absent if there are none.'),
})
export type WireRotas = w.Json<typeof WireRotas>
