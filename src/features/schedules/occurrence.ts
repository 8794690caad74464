// Derives the silence of an occurrence. It depends on neither the time nor the instance, so all instances of a cluster
// create the same silence without coordination, and an instance that is late cannot undo what a user has done to it.
// The functions are pure.

import { hash } from 'node:crypto'
import { LabelSet } from '../../model/labels/label-set.ts'
import type { Silence } from '../../model/silence.ts'
import { silenceAnnotations } from '../../model/silence-annotations.ts'
import type { Instant } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import { matchersOf, type Schedule, type Skip, type SparedSilence } from './schedule.ts'

/** One time that a schedule applies. */
export interface Occurrence {
  readonly schedule: Schedule
  readonly startsAt: Instant
  readonly skip: Skip | undefined
}

/** The id changes with the schedule and the skip, because an expired silence cannot be used again. */
export function silenceIdOf({ schedule, startsAt, skip }: Occurrence): string {
  return uuidOf([schedule.id, schedule.updatedAt, startsAt, skip?.updatedAt].join())
}

/** Returns a UUID of version 8 (RFC 9562) that follows from a text. */
export function uuidOf(text: string): string {
  return hash('sha256', text).replace(/^(.{8})(.{4})(.{3})(.{3})(.{12}).*/, '$1-$2-8$3-8$4-$5')
}

/** When a user last changed something about an occurrence. */
export function changedAt({ schedule, skip }: Occurrence): Instant {
  return Math.max(schedule.updatedAt, skip?.updatedAt ?? 0)
}

/** Returns the silence. Like any other, it does not begin before it was asked for. */
export function silenceOf(occurrence: Occurrence): Silence {
  const { schedule, startsAt } = occurrence
  const endsAt = startsAt + schedule.recurrence.duration
  return {
    id: silenceIdOf(occurrence),
    matchers: matchersOf(schedule),
    startsAt: timestampOf(Math.min(Math.max(startsAt, changedAt(occurrence)), endsAt)),
    endsAt: timestampOf(endsAt),
    updatedAt: timestampOf(changedAt(occurrence)),
    createdBy: schedule.createdBy,
    comment: schedule.comment,
    annotations: LabelSet.fromRecord({
      ...schedule.annotations,
      [silenceAnnotations.schedule]: schedule.id,
      [silenceAnnotations.occurrence]: timestampOf(startsAt).text,
    }),
  }
}

/** Returns the start of the occurrence that a silence of a schedule is linked to. */
export function occurrenceStartOf({ annotations }: Silence): Instant {
  return Date.parse(annotations.get(silenceAnnotations.occurrence))
}

/** Returns the id of the silence that the occurrence has kept from an earlier version, unless a later skip ends it. */
export function sparedIdOf(occurrence: Occurrence): string | undefined {
  return sparedSilencesOf(occurrence).find((each) => each.occurrence === occurrence.startsAt)?.id
}

/** False if the occurrence is skipped, or has kept a silence from an earlier version. */
export function wantsSilence(occurrence: Occurrence): boolean {
  return !occurrence.skip?.isSkipped && sparedIdOf(occurrence) === undefined
}

function sparedSilencesOf({ schedule, skip }: Occurrence): readonly SparedSilence[] {
  return (skip?.updatedAt ?? 0) > schedule.updatedAt ? [] : (schedule.spared ?? [])
}

/**
 * Whether the schedule was changed or deleted, or the occurrence skipped, since the silence was last updated. A newer
 * silence is left alone, because it can arrive from another instance before the change that has caused it, or a user
 * may have recreated it.
 */
export function isObsolete(silence: Silence, occurrence: Occurrence): boolean {
  if (silence.id === silenceIdOf(occurrence)) return false
  return (
    silence.updatedAt.at <= changedAt(occurrence) && !sparedSilencesOf(occurrence).some(({ id }) => id === silence.id)
  )
}
