// The JSON of /api/tocsin/v1/schedules.

import * as v from 'valibot'
import { WireMatcher } from '../../api/v2/schema.ts'
import * as w from '../../api/wire.ts'

export const WireDateOrTime = w.named(
  'DateOrTime',
  'A date such as `2026-01-31`, or a time such as `2026-01-31T22:00`. It is in the time zone of the schedule unless it has an offset.',
  w.text,
)
export type WireDateOrTime = w.Json<typeof WireDateOrTime>

/** When silences begin: either `cron` or `rrule`. */
export const recurrenceFields = {
  cron: w.optional(w.text, 'Five fields, as in `0 22 * * SAT`.'),
  rrule: w.optional(w.text, 'A rule of RFC 5545, as in `FREQ=MONTHLY;BYDAY=2TU;BYHOUR=22`.'),
  timeZone: w.optional(w.text, 'A name such as `Europe/Berlin`. UTC by default.'),
  duration: w.about(w.text, 'How long each silence lasts, as in `2h30m`.'),
  start: w.optional(WireDateOrTime, 'No occurrence begins earlier. For `rrule`, it is the DTSTART, and today at 00:00 by default.'),
  until: w.optional(WireDateOrTime, 'No occurrence begins later. A date includes the whole day.'),
  exceptions: w.optional(w.list(WireDateOrTime), 'The days on which, and the times at which, no occurrence begins.'),
}
export const WireRecurrence = w.component('Recurrence', 'When silences begin: either `cron` or `rrule`.', recurrenceFields)
export type WireRecurrence = w.Json<typeof WireRecurrence>

const annotations = w.textMap((map) => {
  if (map === undefined) return 'must be an object'
  const name = Object.keys(map).find((key) => typeof map[key] !== 'string')
  return name === undefined ? undefined : `annotations.${name} must be a string`
})

const matcher = w.object(
  { name: w.text, value: w.text, isRegex: w.optional(w.boolean), isEqual: w.optional(w.boolean, 'Absent means true.') },
  'must be an object with name and value',
)

const scheduleFields = {
  id: w.optional(w.text, 'The schedule to replace. Absent for a new one.'),
  name: w.optional(
    w.text,
    'Unique, and accepted wherever an id is. Without `id`, it selects the schedule to replace, if there is one. A schedule keeps its name if this is absent.',
  ),
  matchers: w.list(matcher),
  ...recurrenceFields,
  createdBy: w.text,
  comment: w.text,
  annotations: w.optional(annotations, 'Each silence gets these annotations.'),
}

/** Responses have these fields, and clients may send them back. */
const ignored = w.optional(v.unknown(), 'Ignored.')

// A misspelled `timeZone` would silence alerts at the wrong time.
export const WirePostableSchedule = w.named(
  'PostableSchedule',
  'The body of POST /api/tocsin/v1/schedules. Unknown fields are refused, and null counts as absent.',
  w.strictObject(
    { ...scheduleFields, updatedAt: ignored, next: ignored, skipped: ignored, edited: ignored, leftAlone: ignored, problem: ignored },
    (key) => `a schedule has no field ${key}: use ${Object.keys(scheduleFields).join(', ')}`,
  ),
)
export type WirePostableSchedule = w.Json<typeof WirePostableSchedule>

export const WirePeriod = w.component('Period', 'The time of an occurrence.', { startsAt: w.time, endsAt: w.time })
export type WirePeriod = w.Json<typeof WirePeriod>

export const WireOccurrence = w.component('Occurrence', 'One time that a schedule applies.', {
  ...WirePeriod.entries,
  scheduleID: w.text,
  state: w.about(
    v.picklist(['planned', 'skipped', 'pending', 'active', 'expired']),
    '`planned` means that there is no silence yet. `pending`, `active` and `expired` are the states of the silence.',
  ),
  silenceID: w.optional(w.text),
  planned: w.optional(WirePeriod, 'Present in `next` if a user has extended or moved the silence: the time that the schedule gives it.'),
})
export type WireOccurrence = w.Json<typeof WireOccurrence>

export const WireSchedule = w.component('Schedule', 'A schedule. It can be posted as it is.', {
  ...scheduleFields,
  id: w.text,
  matchers: w.list(WireMatcher),
  updatedAt: w.time,
  next: w.about(w.list(WireOccurrence), 'The first ten occurrences that have not ended, with the times of their silences.'),
  skipped: w.optional(w.list(WireOccurrence), 'All occurrences that are skipped or expired, and have not ended. Absent if there are none.'),
  edited: w.optional(w.list(WireOccurrence), 'The occurrences whose pending or active silence a user has extended or edited. Absent if there are none.'),
  leftAlone: w.optional(
    w.list(WireOccurrence),
    'In the response to a change: the occurrences whose silences it has left as they are, because they are outside the bounds of the role.',
  ),
  problem: w.optional(w.text, 'Why the schedule lacks a silence that it should have by now.'),
})
export type WireSchedule = w.Json<typeof WireSchedule>

export const WireOccurrences = w.component('Occurrences', 'The response of GET /api/tocsin/v1/schedules/occurrences.', {
  occurrences: w.about(w.list(WireOccurrence), 'Sorted by their start.'),
  isComplete: w.about(w.boolean, 'False if there may be more: only the next 500 of each schedule are known, and a response has at most 2,000.'),
})
export type WireOccurrences = w.Json<typeof WireOccurrences>

const badSkip = 'scheduleID and startsAt must be strings, and isSkipped must be true or false'

export const WireSkip = w.component('Skip', 'The body of POST /api/tocsin/v1/schedules/skip.', {
  scheduleID: v.string(badSkip),
  startsAt: w.about(v.string(badSkip), 'The start of the occurrence, as planned or as moved.'),
  isSkipped: w.optional(v.boolean(badSkip), 'False restores an occurrence that was skipped, or whose silence was expired. True by default.'),
})
export type WireSkip = w.Json<typeof WireSkip>
