// What the history records about silences and schedules.

import type { EventOf } from '../../model/events/event.ts'
import { scheduleOf, silenceAnnotations } from '../../model/silence-annotations.ts'
import { formatDuration } from '../../model/time/duration.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import type { WireHistoryDetails } from './schema.ts'

/** Returns the details of an entry about a silence. */
export function silenceDetails(event: EventOf<'silence set' | 'silence expired'>): WireHistoryDetails {
  const { author, overrideReason, idleFor } = event
  const { id, matchers, startsAt, endsAt, createdBy, comment, annotations } = event.silence
  const { renotify } = silenceAnnotations
  const schedule = scheduleOf(event.silence)
  return {
    ...(author !== undefined && { author }),
    ...(overrideReason !== undefined && { overrideReason }),
    ...(idleFor !== undefined && { idleFor: formatDuration(idleFor) }),
    ...(schedule !== undefined && { schedule }),
    // A replay of the history needs this annotation, and no other.
    ...(annotations.has(renotify) && { annotations: { [renotify]: annotations.get(renotify) } }),
    silence: id,
    matchers: matchers.map(String),
    startsAt: startsAt.text,
    endsAt: endsAt.text,
    createdBy,
    comment,
  }
}

/** Returns the details of an entry about a schedule. */
export function scheduleDetails(event: EventOf<'schedule changed' | 'schedule failed'>): WireHistoryDetails {
  const { id: schedule, ...fields } = event.schedule
  if (event.type === 'schedule failed') return { schedule, ...fields, error: event.error }
  const { author, startsAt } = event
  return {
    schedule,
    ...fields,
    ...(author !== undefined && { author }),
    ...(startsAt !== undefined && { startsAt: timestampOf(startsAt).text }),
  }
}
