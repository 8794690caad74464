// Turns the schedules and recurrences of requests into those of the store. Rules and dates are checked when they are
// expanded, and matchers by the silence store.

import type { MatcherInput } from '../../../alerting/silences/silence-rules.ts'
import { invalid, type Parsed } from '../../../api/response/api-response.ts'
import { jsonBody } from '../../../api/tocsin/read-request.ts'
import type { BodyFormat } from '../../../api/tocsin/tocsin-route.ts'
import { findExceededLimit } from '../../../api/v2/silences/silence-limits.ts'
import type { Location } from '../../../formats/go/time/location.ts'
import { type Duration, day, hour, type Instant, minute } from '../../../model/time/instant.ts'
import { readTypedDuration } from '../../../model/time/typed-duration.ts'
import { findZone } from '../../../model/time/typed-time.ts'
import { formatZonedTime, inIsoForm } from '../../../model/time/zoned-time.ts'
import type { Recurrence } from '../recurrence/recurrence.ts'
import type { Schedule, ScheduleDraft } from '../schedule.ts'
import type { WirePostableSchedule, WireRecurrence } from '../schema.ts'

/** Like `jsonBody`, but a field that is null counts as absent. */
export const scheduleBody: BodyFormat = {
  ...jsonBody,
  decode(text) {
    const body = jsonBody.decode(text)
    if (!body.ok) return body
    return {
      ok: true,
      value: Object.fromEntries(Object.entries(body.value as object).filter(([, value]) => value !== null)),
    }
  },
}

/** @param previous the version that is replaced, if any */
export function parseSchedule(body: WirePostableSchedule, now: Instant, previous?: Schedule): Parsed<ScheduleDraft> {
  const name = body.name || previous?.name
  if (name !== undefined && (!/^\w[\w.-]{0,99}$/.test(name) || /^[\da-f]{8}-[\da-f-]{27}$/i.test(name)))
    return invalid('name must have 1 to 100 letters, digits, dots, dashes or underscores, and must not look like an id')
  const exceeded = findExceededLimit(body)
  if (exceeded !== undefined) return invalid(exceeded)
  // A rule starts today by default. If the same request is made again tomorrow, that must not move it.
  const { rrule, start = '' } = previous?.recurrence ?? {}
  const keepsStart = !body.start && !!rrule && rrule === body.rrule?.trim() && /^[\d-]{10}$/.test(start)
  const recurrence = parseRecurrence(keepsStart && Date.parse(start) < now + 14 * hour ? { ...body, start } : body, now)
  if (!recurrence.ok) return recurrence
  const { createdBy, comment, annotations = {} } = body
  const matchers = body.matchers.map(({ name, value, isRegex = false, isEqual = true }): MatcherInput => {
    return { type: isRegex ? (isEqual ? '=~' : '!~') : isEqual ? '=' : '!=', name, value }
  })
  return { ok: true, value: { name, matchers, recurrence: recurrence.value, createdBy, comment, annotations } }
}

export function parseRecurrence(
  { exceptions = [], ...texts }: Partial<WireRecurrence>,
  now: Instant,
): Parsed<Recurrence> {
  const optional = (name: keyof typeof texts): string => texts[name]?.trim() ?? ''
  const cron = optional('cron')
  const rrule = optional('rrule')
  const until = inIsoForm(optional('until'))
  if ((cron === '') === (rrule === '')) return invalid('a schedule needs either cron or rrule')
  const zone = readZone(optional('timeZone'))
  if (!zone.ok) return zone
  const duration = readDuration(optional('duration'))
  if (!duration.ok) return duration
  const start = inIsoForm(optional('start')) || (rrule && formatZonedTime(now, zone.value).slice(0, 10))
  const value = {
    ...(cron === '' ? { rrule } : { cron }),
    timeZone: zone.value.name,
    duration: duration.value,
    ...(start !== '' && { start }),
    ...(until !== '' && { until }),
    exceptions: exceptions.map(inIsoForm),
  }
  return { ok: true, value }
}

function readZone(name: string): Parsed<Location> {
  const zone = findZone(name)
  if (zone?.name === 'Local') return invalid('timeZone cannot be Local, which may differ between replicas')
  if (zone !== undefined) return { ok: true, value: zone }
  return invalid(`timeZone ${JSON.stringify(name)} is unknown: use a name such as Europe/Berlin`)
}

function readDuration(written: string): Parsed<Duration> {
  const duration = readTypedDuration(written) ?? 0
  if (duration >= minute && duration <= 365 * day) return { ok: true, value: duration }
  return invalid('duration must be from 1m to 1y, and written like 2h30m')
}
