// What the history records about silences and schedules.

import type { EventOf } from '../../model/events/event.ts'
import type { Silence } from '../../model/silence.ts'
import { scheduleOf, silenceAnnotations } from '../../model/silence-annotations.ts'
import { formatDuration } from '../../model/time/duration.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import type { WireHistoryDetails } from './schema.ts'

/** Returns the details of an entry about a silence. */
export function silenceDetails(event: EventOf<'silence set' | 'silence expired'>): WireHistoryDetails {
  const { author, overrideReason, idleFor } = event
  const { id, annotations } = event.silence
  const { renotify } = silenceAnnotations
  const schedule = scheduleOf(event.silence)
  return {
    ...(author !== undefined && { author }),
    ...(overrideReason !== undefined && { overrideReason }),
    ...(idleFor !== undefined && { idleFor: formatDuration(idleFor) }),
    ...(schedule !== undefined && { schedule }),
    // A replay of the history needs this annotation, and no other.
    ...(annotations.has(renotify) && { annotations: { [renotify]: annotations.get(renotify) } }),
    ...(event.type === 'silence set' && changeDetails(event)),
    silence: id,
    ...shownFields(event.silence),
  }
}

type ShownFields = Required<NonNullable<WireHistoryDetails['previous']>>

function shownFields({ matchers, startsAt, endsAt, createdBy, comment }: Silence): ShownFields {
  return { matchers: matchers.map(String), startsAt: startsAt.text, endsAt: endsAt.text, createdBy, comment }
}

function changeDetails({ silence, replaced, previous = replaced }: EventOf<'silence set'>): WireHistoryDetails {
  if (previous === undefined) return {}
  const now = shownFields(silence)
  // The replacement of an active silence starts now, which no one has chosen.
  const isStartChosen = replaced === undefined || silence.startsAt.at > silence.updatedAt.at
  const changed = Object.entries(shownFields(previous)).filter(
    ([name, value]) =>
      String(value) !== String(now[name as keyof ShownFields]) && (name !== 'startsAt' || isStartChosen),
  )
  return { previous: Object.fromEntries(changed), ...(replaced && { replaces: replaced.id }) }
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
