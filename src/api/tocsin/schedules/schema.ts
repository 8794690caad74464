// The JSON of /api/tocsin/v1/schedules.

import type { WireMatcher } from '../../v2/schema.ts'

/** A date such as `2026-01-31`, or a time such as `2026-01-31T22:00`. It is in the time zone of the schedule unless it has an offset. */
export type WireDateOrTime = string

/** When silences begin: either `cron` or `rrule`. */
export interface WireRecurrence {
  /** Five fields, as in `0 22 * * SAT`. */
  readonly cron?: string
  /** A rule of RFC 5545, as in `FREQ=MONTHLY;BYDAY=2TU;BYHOUR=22`. */
  readonly rrule?: string
  /** A name such as `Europe/Berlin`. UTC by default. */
  readonly timeZone?: string
  /** How long each silence lasts, as in `2h30m`. */
  readonly duration: string
  /** No occurrence begins earlier. For `rrule`, it is the DTSTART, and today at 00:00 by default. */
  readonly start?: WireDateOrTime
  /** No occurrence begins later. A date includes the whole day. */
  readonly until?: WireDateOrTime
  /** The days on which, and the times at which, no occurrence begins. */
  readonly exceptions?: readonly WireDateOrTime[]
}

/** The body of POST /api/tocsin/v1/schedules. */
export interface WirePostableSchedule extends WireRecurrence {
  /** The schedule to replace. Absent for a new one. */
  readonly id?: string
  readonly matchers: readonly WireMatcher[]
  readonly createdBy: string
  readonly comment: string
  /** Each silence gets these annotations. */
  readonly annotations?: Readonly<Record<string, string>>
}

/** A schedule. It can be posted as it is. */
export interface WireSchedule extends WirePostableSchedule {
  readonly id: string
  readonly updatedAt: string
  /** The first ten occurrences that have not ended. */
  readonly next: readonly WireOccurrence[]
  /** Why the schedule lacks a silence that it should have by now. */
  readonly problem?: string
}

/** The time of an occurrence. */
export interface WirePeriod {
  readonly startsAt: string
  readonly endsAt: string
}

/** One time that a schedule applies. */
export interface WireOccurrence extends WirePeriod {
  readonly scheduleID: string
  /** `planned` means that there is no silence yet. `pending`, `active` and `expired` are the states of the silence. */
  readonly state: 'planned' | 'skipped' | 'pending' | 'active' | 'expired'
  readonly silenceID?: string
}

/** The response of GET /api/tocsin/v1/schedules/occurrences. */
export interface WireOccurrences {
  /** Sorted by their start. */
  readonly occurrences: readonly WireOccurrence[]
  /** False if there may be more: only the next 500 of each schedule are known, and a response has at most 2,000. */
  readonly isComplete: boolean
}

/** The body of POST /api/tocsin/v1/schedules/skip. */
export interface WireSkip {
  readonly scheduleID: string
  /** The start of the occurrence. */
  readonly startsAt: string
  /** False restores an occurrence that was skipped, or whose silence was expired. True by default. */
  readonly isSkipped?: boolean
}
