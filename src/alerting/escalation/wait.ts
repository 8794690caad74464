// How long a group, or one of its alerts, has been unanswered. The functions are pure.
//
//   first notification     a gap below group_interval
//   ├─────── 10m ────────┤ ⋯⋯⋯⋯⋯⋯ paused ⋯⋯⋯⋯⋯⋯ ├── 5m ──┤ the step with `after: 15m`

import * as v from 'valibot'
import type { Requester } from '../../model/escalation.ts'
import type { Duration, Instant } from '../../model/time/instant.ts'
import { decoderOf, storedInstant, storedInstantOrNone } from '../../platform/records/stored-fields.ts'

/** The names of the fields must not change, because they are stored. */
export interface Wait {
  /**
   * The time at which the wait began, moved later by the length of its past pauses. Undefined if the wait has yet to
   * begin, or to begin again.
   */
  readonly since: Instant | undefined
  /** The time at which the current pause began. Undefined if the wait is not paused. */
  readonly pausedAt?: Instant | undefined
}

/**
 * The wait of a group. Its record is kept for `group_interval` after the group closes, because a new group with the
 * same key may continue the wait.
 */
export interface GroupWait extends Wait {
  readonly changedAt: Instant
  /** The time at which a person last used "Escalate now". 0 if no one has. */
  readonly requestedAt: Instant
  /** Who has asked for which steps during this wait. */
  readonly requests?: readonly (Requester & { readonly step: string })[] | undefined
}

export const noWait: GroupWait = { since: undefined, changedAt: 0, requestedAt: 0 }

/** Returns `since`, unless the wait is paused. */
export function runningSince(wait: Wait | undefined): Instant | undefined {
  return wait?.pausedAt === undefined ? wait?.since : undefined
}

/** Pauses a running wait. Returns the same object if the wait is not running. */
export function paused<W extends Wait>(wait: W, pausedAt: Instant): W {
  return runningSince(wait) === undefined ? wait : { ...wait, pausedAt }
}

/**
 * Returns the `since` that a wait has if it resumes now: a pause of 2m moves `since` 2m later. Undefined if the pause
 * has lasted `maxGap` or more.
 */
export function resumedSince({ since, pausedAt }: Wait, now: Instant, maxGap: Duration): Instant | undefined {
  if (since === undefined || pausedAt === undefined) return since
  return now - pausedAt < maxGap ? since + (now - pausedAt) : undefined
}

/** What an evaluation has found of all alerts of a group. */
export interface GroupObservation {
  readonly now: Instant
  readonly maxGap: Duration
  /** Whether a person has answered an alert since the last evaluation. */
  readonly hasNewAnswer: boolean
  /** The time since which the group has had no unanswered alert. Undefined if it has one now. */
  readonly gapFrom: Instant | undefined
  /** The `since` of the unanswered alert that has waited longest. Infinite if none has been flushed. */
  readonly oldestSince: Instant
}

/**
 * Returns the wait of a group after an evaluation, which is `known` itself if nothing has changed. After a new answer,
 * the group's wait becomes the longest wait among the alerts that are still unanswered.
 */
export function advanceGroup(known: GroupWait, seen: GroupObservation): GroupWait {
  const { now, maxGap, hasNewAnswer, gapFrom, oldestSince } = seen
  const kept = hasNewAnswer ? noWait : known
  const continued = resumedSince(kept, now, maxGap)
  const resumed = Math.min(continued ?? oldestSince, oldestSince)
  const { since, pausedAt }: Wait =
    gapFrom === undefined
      ? { since: Number.isFinite(resumed) ? resumed : undefined }
      : { since: kept.since, pausedAt: kept.since && (kept.pausedAt ?? gapFrom) }
  if (since === known.since && pausedAt === known.pausedAt) return known
  return { ...known, since, pausedAt, changedAt: now, requests: continued === undefined ? undefined : known.requests }
}

/** Returns the wait with its times adjusted after the wall clock has moved by `by` milliseconds. */
export function shiftedWait<W extends Wait>(wait: W, by: Duration): W {
  return { ...wait, since: wait.since && wait.since + by, pausedAt: wait.pausedAt && wait.pausedAt + by }
}

/** The fields of a stored `Wait`. */
export const waitFields = { since: storedInstantOrNone, pausedAt: storedInstantOrNone }

const storedRequests = v.array(
  v.object({ step: v.optional(v.string(), ''), author: v.string(), comment: v.exactOptional(v.string()) }),
)

/** Restores the wait of a group from its JSON. Returns undefined if the value has another form. */
export const decodeGroupWait: (json: unknown) => GroupWait | undefined = decoderOf(
  v.object({
    ...waitFields,
    changedAt: storedInstant,
    requestedAt: storedInstant,
    requests: v.fallback(v.undefinedable(storedRequests), () => undefined),
  }),
)
