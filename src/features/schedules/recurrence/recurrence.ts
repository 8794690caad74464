// When the silences of a schedule begin, and how long they last.

import type { Duration, Instant } from '../../../model/time/instant.ts'

/** Has either `cron` or `rrule`. Its times are texts that `parseZonedTime` reads. */
export interface Recurrence {
  /** Five fields, or a name such as `@daily`. */
  readonly cron?: string
  /** The value of an RRULE (RFC 5545, section 3.3.10). */
  readonly rrule?: string
  readonly timeZone: string
  readonly duration: Duration
  /** No occurrence begins earlier. It is the DTSTART of an RRULE, which therefore needs it. */
  readonly start?: string
  /** No occurrence begins later. A date includes the whole day. */
  readonly until?: string
  /** The days on which, and the times at which, no occurrence begins. */
  readonly exceptions: readonly string[]
}

/** The next occurrences of a recurrence. */
export interface Expansion {
  /** The starts of the occurrences that have not ended, in ascending order. */
  readonly starts: readonly Instant[]
  /** Those of `starts` that were added in place of a time that the clocks skip. */
  readonly movedStarts?: readonly Instant[]
  /** No occurrence that begins up to this time is missing. */
  readonly completeUntil: Instant
}

/** Why a recurrence cannot be used. */
export interface RecurrenceProblem {
  readonly problem: string
}

/** What to expand, and from when. */
export interface ExpansionInput {
  readonly recurrence: Recurrence
  readonly now: Instant
  /** Occurrences that begin later are left out. Default: `searchedYears` after `now`. */
  readonly horizon?: Instant | undefined
}

/** Runs `expandRecurrence`, which the server does in a worker thread. Never rejects. */
export type Expand = (input: ExpansionInput) => Promise<Expansion | RecurrenceProblem>
