// A schedule creates a silence for each occurrence of its recurrence. Schedules and skips are plain data, and are
// stored as they are, so their field names must not change.

import * as v from 'valibot'
import type { MatcherInput } from '../../alerting/silences/silence-rules.ts'
import type { Identity } from '../../api/identity/identity.ts'
import type { ScheduleRef } from '../../model/events/event.ts'
import { isMatchType, Matcher } from '../../model/matchers/matcher.ts'
import { type Instant, isInstant } from '../../model/time/instant.ts'
import { decoderOf, storedInstant } from '../../platform/records/stored-fields.ts'
import type { Recurrence } from './recurrence/recurrence.ts'

/** What a user says about a schedule. */
export interface ScheduleDraft {
  /** Unique among the schedules that are not deleted. */
  readonly name?: string | undefined
  readonly matchers: readonly MatcherInput[]
  readonly recurrence: Recurrence
  readonly createdBy: string
  readonly comment: string
  readonly annotations: Readonly<Record<string, string>>
}

/** One version of a schedule. */
export interface Schedule extends ScheduleDraft {
  readonly id: string
  /** Identifies the version. A save that changes no silence keeps it. */
  readonly updatedAt: Instant
  /** Who has saved this version. Silences are created with the rights that this user has at the time. */
  readonly savedBy?: Identity | undefined
  /** A deleted schedule is retained, so that an instance can distinguish it from one that it has not received yet. */
  readonly isDeleted?: boolean
  /** Silences of earlier versions that this one does not end, such as those outside the bounds of its author. */
  readonly spared?: readonly SparedSilence[]
  /** In a deleted schedule: the edits of the silences that the deletion has ended, in case it is restored. */
  readonly edits?: readonly OccurrenceEdits[]
}

/** A silence that stands in for the one that a version would create for this occurrence. */
export interface SparedSilence {
  readonly id: string
  /** The start of the occurrence. */
  readonly occurrence: Instant
}

/** The fields in which the silence of an occurrence differs from its schedule. */
export interface OccurrenceEdits {
  /** The start of the occurrence. */
  readonly occurrence: Instant
  readonly matchers?: readonly MatcherInput[]
  readonly startsAt?: Instant
  readonly endsAt?: Instant
  readonly createdBy?: string
  readonly comment?: string
  /** An empty text removes the annotation. */
  readonly annotations?: Readonly<Record<string, string>>
}

/**
 * Whether a user has skipped or restored one occurrence. It is a record of its own, so concurrent changes at two
 * instances both apply.
 */
export interface Skip {
  readonly scheduleId: string
  readonly startsAt: Instant
  readonly isSkipped: boolean
  readonly updatedAt: Instant
  readonly author?: string | undefined
}

/** Returns the matchers, which were validated when the schedule was saved. */
export function matchersOf({ matchers }: Pick<ScheduleDraft, 'matchers'>): readonly Matcher[] {
  return matchers.map(({ type, name, value }) => Matcher.lazy(type, name, value))
}

/** Whether two versions select the same alerts by the same matchers, in any order. */
export function haveSameMatchers(one: ScheduleDraft, other: ScheduleDraft): boolean {
  const textOf = (draft: ScheduleDraft): string => matchersOf(draft).map(String).sort().join()
  return textOf(one) === textOf(other)
}

/** Returns what events say about a schedule. */
export function referenceTo(schedule: Schedule): ScheduleRef {
  const { id, createdBy, comment } = schedule
  return { id, createdBy, comment, matchers: matchersOf(schedule).map(String) }
}

/** Checks a stored schedule. For any other value, returns undefined or throws. */
export function decodeSchedule(json: unknown): Schedule | undefined {
  // The fields are checked below, and the rule is checked whenever it is expanded.
  const schedule = json as Schedule
  const { id, matchers, recurrence, createdBy, comment, annotations, updatedAt } = schedule
  const texts = [
    id,
    schedule.name ?? '',
    createdBy,
    comment,
    recurrence.timeZone,
    ...recurrence.exceptions,
    ...Object.values(annotations),
  ]
  const isValid =
    [...texts, ...matchers.flatMap(({ name, value }) => [name, value])].every((text) => typeof text === 'string') &&
    [updatedAt, updatedAt + recurrence.duration].every(isInstant) &&
    [...(schedule.spared ?? []), ...(schedule.edits ?? [])].every(({ occurrence }) => isInstant(occurrence)) &&
    matchers.length > 0 &&
    matchers.every(({ type }) => isMatchType(type))
  return isValid ? schedule : undefined
}

/** Checks a stored skip. Returns undefined for any other value. */
export const decodeSkip: (json: unknown) => Skip | undefined = decoderOf(
  v.looseObject({ scheduleId: v.string(), startsAt: storedInstant, isSkipped: v.boolean(), updatedAt: storedInstant }),
)
