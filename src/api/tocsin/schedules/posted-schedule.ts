// Parses the schedules and recurrences of requests. Rules and dates are checked when they are expanded, and matchers by the silence store.

import { isJsonObject, type JsonObject } from '../../../go/json-object.ts'
import { Location } from '../../../go/time/location.ts'
import { parseDuration } from '../../../model/time/duration.ts'
import { type Duration, day, type Instant, minute } from '../../../model/time/instant.ts'
import type { Recurrence } from '../../../schedules/recurrence/recurrence.ts'
import { formatZonedTime } from '../../../schedules/recurrence/zoned-time.ts'
import type { ScheduleDraft } from '../../../schedules/schedule.ts'
import type { MatcherInput } from '../../../silences/silence-rules.ts'
import { errorResponse, type Parsed } from '../../response/api-response.ts'

/** The fields of a recurrence that are texts. */
export const recurrenceFields = ['cron', 'rrule', 'timeZone', 'duration', 'start', 'until']

const fields = ['id', 'matchers', ...recurrenceFields, 'exceptions', 'createdBy', 'comment', 'annotations']

/** Responses have these fields, and clients may send them back. */
const ignoredFields = ['updatedAt', 'next', 'problem']

class InvalidField extends Error {}

/** Parses a WirePostableSchedule. Unknown fields are refused, because a misspelled `timeZone` would silence alerts at the wrong time. */
export function parseSchedule(body: JsonObject, now: Instant): Parsed<{ id: string; draft: ScheduleDraft }> {
  return parsed(() => {
    const unknown = Object.keys(body).find((key) => !fields.includes(key) && !ignoredFields.includes(key))
    if (unknown !== undefined) throw new InvalidField(`a schedule has no field ${unknown}: use ${fields.join(', ')}`)
    const annotations = body.annotations ?? {}
    if (!isJsonObject(annotations)) throw new InvalidField('annotations must be an object')
    const draft = {
      matchers: list(body.matchers, 'matchers').map(readMatcher),
      recurrence: readRecurrence(body, now),
      createdBy: text(body.createdBy, 'createdBy'),
      comment: text(body.comment, 'comment'),
      annotations: Object.fromEntries(
        Object.entries(annotations).map(([name, value]) => [name, text(value, `annotations.${name}`)]),
      ),
    }
    return { id: text(body.id ?? '', 'id'), draft }
  })
}

/** Parses a WireRecurrence. */
export function parseRecurrence(body: JsonObject, now: Instant): Parsed<Recurrence> {
  return parsed(() => readRecurrence(body, now))
}

function parsed<T>(read: () => T): Parsed<T> {
  try {
    return { ok: true, value: read() }
  } catch (error) {
    if (!(error instanceof InvalidField)) throw error
    return { ok: false, response: errorResponse(400, error.message) }
  }
}

function readRecurrence(body: JsonObject, now: Instant): Recurrence {
  const optional = (name: string): string => text(body[name] ?? '', name).trim()
  const [cron, rrule, until] = [optional('cron'), optional('rrule'), optional('until')]
  if ((cron === '') === (rrule === '')) throw new InvalidField('a schedule needs either cron or rrule')
  const zone = readZone(optional('timeZone'))
  const start = optional('start') || (rrule && formatZonedTime(now, zone).slice(0, 10))
  return {
    ...(cron === '' ? { rrule } : { cron }),
    timeZone: zone.name,
    duration: readDuration(optional('duration')),
    ...(start !== '' && { start }),
    ...(until !== '' && { until }),
    exceptions: list(body.exceptions ?? [], 'exceptions').map((value, index) => text(value, `exceptions.${index}`)),
  }
}

function readZone(name: string): Location {
  if (name === 'Local') throw new InvalidField('timeZone cannot be Local, which may differ between instances')
  try {
    return Location.parse(name)
  } catch {
    throw new InvalidField(`timeZone ${JSON.stringify(name)} is unknown: use a name such as Europe/Berlin`)
  }
}

function readDuration(written: string): Duration {
  try {
    const duration = parseDuration(written)
    if (duration >= minute && duration <= 365 * day) return duration
  } catch {
    // The message below covers this case, too.
  }
  throw new InvalidField('duration must be from 1m to 1y, and written like 2h30m')
}

function readMatcher(matcher: unknown, index: number): MatcherInput {
  const path = `matchers.${index}`
  if (!isJsonObject(matcher)) throw new InvalidField(`${path} must be an object with name and value`)
  const { name, value, isRegex = false, isEqual = true } = matcher
  if (typeof isRegex !== 'boolean' || typeof isEqual !== 'boolean')
    throw new InvalidField(`isRegex and isEqual of ${path} must be true or false`)
  const type = isRegex ? (isEqual ? '=~' : '!~') : isEqual ? '=' : '!='
  return { type, name: text(name, `${path}.name`), value: text(value, `${path}.value`) }
}

function text(value: unknown, path: string): string {
  if (typeof value !== 'string') throw new InvalidField(`${path} must be a string`)
  return value
}

function list(value: unknown, path: string): readonly unknown[] {
  if (!Array.isArray(value)) throw new InvalidField(`${path} must be a list`)
  return value
}
