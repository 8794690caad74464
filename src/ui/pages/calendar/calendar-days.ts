// Arranges silences and the occurrences of schedules by day. The functions are pure.

import type { WireSilence } from '../../../api/v2/schema.ts'
import type { WireOccurrence, WireSchedule } from '../../../features/schedules/schema.ts'
import { day, type Instant } from '../../../model/time/instant.ts'
import { parseLocalDateTime } from '../../components/time/local-date-time.ts'
import type { TimeZone } from '../../settings/settings.ts'

/** A silence, an occurrence, or an occurrence with its silence. */
export interface CalendarEntry {
  readonly key: string
  readonly start: Instant
  readonly end: Instant
  readonly subject: Pick<WireSilence, 'comment' | 'matchers'>
  readonly silenceId: string | undefined
  readonly occurrence?: WireOccurrence
  /** Whether the schedule is unable to create the silence at the moment. */
  readonly isFailing?: boolean
}

export interface CalendarDay {
  /** Such as `2026-11-21`. */
  readonly date: string
  readonly start: Instant
  readonly end: Instant
}

interface Sources {
  readonly silences: readonly WireSilence[]
  readonly schedules: readonly WireSchedule[]
  readonly occurrences: readonly WireOccurrence[]
}

/**
 * Returns the day that comes `offset` days after a date. It has 23 or 25 hours when daylight saving time begins or
 * ends.
 */
export function dayAfter(date: string, offset: number, zone: TimeZone): CalendarDay {
  const dateAt = (days: number): string => new Date(Date.parse(date) + days * day).toISOString().slice(0, 10)
  const midnight = (days: number): Instant => parseLocalDateTime(`${dateAt(days)}T00:00`, zone) ?? 0
  return { date: dateAt(offset), start: midnight(offset), end: midnight(offset + 1) }
}

/** Whether an occurrence silences nothing, but can be restored. */
export function isCancelled({ state }: WireOccurrence): boolean {
  return state === 'skipped' || state === 'expired'
}

/**
 * Returns what is and will be silenced, sorted by start. If someone has edited the silence of an occurrence, its times
 * count.
 */
export function calendarEntries({ silences, schedules, occurrences }: Sources): readonly CalendarEntry[] {
  const unexpired = new Map(silences.filter(({ status }) => status.state !== 'expired').map((each) => [each.id, each]))
  const schedulesById = new Map(schedules.map((each) => [each.id, each]))
  const entries: CalendarEntry[] = []
  for (const occurrence of occurrences) {
    const { scheduleID, silenceID, startsAt, state } = occurrence
    const schedule = schedulesById.get(scheduleID)
    if (schedule === undefined) continue
    const silence = unexpired.get(silenceID ?? '')
    unexpired.delete(silenceID ?? '')
    entries.push({
      key: scheduleID + startsAt,
      ...timesOf(silence ?? occurrence),
      subject: silence ?? schedule,
      silenceId: silenceID,
      occurrence,
      isFailing: state === 'planned' && schedule.problem !== undefined,
    })
  }
  for (const [id, silence] of unexpired) entries.push({ key: id, ...timesOf(silence), subject: silence, silenceId: id })
  return entries.sort((a, b) => a.start - b.start)
}

/**
 * Whether an entry is a silence of two days or more that has begun. It would be in every cell, and hide what changes.
 */
function isLongRunning({ start, end, occurrence }: CalendarEntry, now: Instant): boolean {
  return occurrence === undefined && start <= now && end - start >= 2 * day
}

/** Returns the long-running entries that overlap a period. */
export function longRunningIn(
  { start, end }: Pick<CalendarDay, 'start' | 'end'>,
  entries: readonly CalendarEntry[],
  now: Instant,
): readonly CalendarEntry[] {
  return entries.filter((entry) => entry.start < end && entry.end > start && isLongRunning(entry, now))
}

/** Returns the entries that overlap a day, except the long-running ones. */
export function entriesOn(
  { start, end }: CalendarDay,
  entries: readonly CalendarEntry[],
  now: Instant,
): readonly CalendarEntry[] {
  return entries.filter((entry) => entry.start < end && entry.end > start && !isLongRunning(entry, now))
}

/**
 * Chooses the entries that a day has room for, and keeps their order. It prefers the next occurrence of each schedule,
 * and then whatever else has yet to begin.
 */
export function shownEntries(entries: readonly CalendarEntry[], now: Instant, limit: number): readonly CalendarEntry[] {
  const unfinished = entries.filter(({ occurrence, end }) => occurrence !== undefined && end > now)
  const next = [...Map.groupBy(unfinished, ({ occurrence }) => occurrence?.scheduleID).values()].flatMap((all) =>
    all.slice(0, 1),
  )
  const preferred = new Set([...next, ...entries.filter(({ start }) => start > now), ...entries])
  const shown = new Set([...preferred].slice(0, limit))
  return entries.filter((entry) => shown.has(entry))
}

function timesOf({ startsAt, endsAt }: WireSilence | WireOccurrence): Pick<CalendarEntry, 'start' | 'end'> {
  return { start: Date.parse(startsAt), end: Date.parse(endsAt) }
}
