// Finds the next notification that has a certain alert, if all alerts stay as they are. It skips from the end of one suppression to the next, because a
// silence may last for thousands of flushes.

import type { NotificationReason } from '../../model/notification.ts'
import type { Duration, Instant } from '../../model/time/instant.ts'
import type { IntegrationPreview } from '../pipeline/delivery/deliveries.ts'
import { nextRepeat } from '../pipeline/delivery/notification-reason.ts'
import type { Suppression } from '../pipeline/pipeline.ts'
import type { SilenceStore } from '../silences/silence-store.ts'

/** When a notification is due at the latest. News about other alerts of the group may cause an earlier one. */
export interface Forecast {
  readonly at: Instant
  readonly reason: NotificationReason
  /** If it is due by the explained time: the last of it and its repetitions until then, and the one after that. Undefined if there are too many. */
  readonly repetitions?: { readonly last: Instant; readonly next: Instant | undefined } | undefined
}

interface Schedule {
  readonly nextFlush: Instant
  /** A flush that is due earlier happens at this time. The following ones keep their schedule. */
  readonly notBefore: Instant
  readonly groupInterval: Duration
  readonly repeatInterval: Duration
}

interface ForecastSources {
  readonly schedule: Schedule
  readonly hasEnded: boolean
  /** The explained time. */
  readonly at: Instant
  readonly silences: Pick<SilenceStore, 'get'>
  /** `until` is the end of the muting by time intervals. */
  suppressionsAt(time: Instant): readonly (Suppression & { readonly until?: Instant | undefined })[]
  previewAt(time: Instant): readonly IntegrationPreview[]
}

/** After this many suppressions in a row, no notification is in sight. */
const maxSuppressions = 10

/** How many repetitions are followed up to the explained time. */
const maxRepetitions = 100

/** Returns a forecast for each integration, in the order of `previewAt`. */
export function forecast(sources: ForecastSources): readonly (Forecast | undefined)[] {
  const { schedule, hasEnded } = sources
  const next = firstFlushFrom(schedule.nextFlush, schedule)
  const first = firstPassingFlush(next, sources)
  // An alert that has ended leaves its group with the next flush.
  if (first === undefined || (hasEnded && first > next)) return []
  return sources.previewAt(first).map(({ reason, lastNotified, isAcknowledged }) => {
    if (reason !== undefined) return withRepetitions({ at: first, reason }, sources)
    if (hasEnded || isAcknowledged || lastNotified === undefined) return undefined
    const at = firstPassingFlush(
      nextRepeat(lastNotified, { ...schedule, nextFlush: firstFlushFrom(first + 1, schedule) }),
      sources,
    )
    return at === undefined ? undefined : withRepetitions({ at, reason: 'repeat interval elapsed' }, sources)
  })
}

function withRepetitions(first: Forecast, sources: ForecastSources): Forecast {
  let last = first.at
  for (let count = 0; count < maxRepetitions && last <= sources.at; count++) {
    const next = firstPassingFlush(nextRepeat(last, sources.schedule), sources)
    if (next === undefined || next > sources.at) return { ...first, repetitions: { last, next } }
    last = next
  }
  return first
}

/** Returns the first flush at `time` or later. */
export function firstFlushFrom(time: Instant, { nextFlush, notBefore, groupInterval }: Schedule): Instant {
  const first = Math.max(nextFlush, notBefore)
  return time <= first ? first : nextFlush + Math.ceil((time - nextFlush) / groupInterval) * groupInterval
}

function firstPassingFlush(
  from: Instant,
  { schedule, silences, suppressionsAt }: ForecastSources,
): Instant | undefined {
  const never = Number.POSITIVE_INFINITY
  let flush = from
  for (let count = 0; count < maxSuppressions && flush < never; count++) {
    const ends = suppressionsAt(flush).flatMap(({ reason, by, until = never }) =>
      reason === 'silenced' ? by.map((id) => silences.get(id)?.endsAt.at ?? never) : until,
    )
    if (ends.length === 0) return flush
    flush = firstFlushFrom(Math.max(flush + 1, ...ends), schedule)
  }
  return undefined
}
