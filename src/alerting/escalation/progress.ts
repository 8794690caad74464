// Where one alert stands in the escalation of its group. The functions are pure.

import * as v from 'valibot'
import { type EpisodeMark, isSameEpisode } from '../../model/acknowledgement.ts'
import { type Alert, isResolvedAt } from '../../model/alert.ts'
import type { Renotification } from '../../model/notification.ts'
import { type Duration, type Instant, minute } from '../../model/time/instant.ts'
import { decoderOf, storedInstant } from '../../platform/records/stored-fields.ts'
import { paused, resumedSince, runningSince, shiftedWait, type Wait, waitFields } from './wait.ts'

/** How a person has answered an alert. */
export type Answer = 'acknowledgement' | 'silence'

/**
 * The escalation state of an alert, from its first notification until its resolution is flushed. The fields are stored,
 * so do not rename them.
 */
export interface Progress extends EpisodeMark, Wait {
  readonly answer?: Answer | undefined
  /**
   * The time at which the alert started or its wait began again, and the reason. A receiver last notified before that
   * time is notified again.
   */
  readonly renotify?: Renotification | undefined
  readonly reached: readonly ReachedStep[]
}

interface ReachedStep {
  readonly id: string
  /** The `since` of the wait that has led to the step. */
  readonly since: Instant
}

/** The current state of an alert. */
export interface Observation {
  readonly alert: Alert
  readonly isSuppressed: boolean
  readonly answer: Answer | undefined
  /** Whether "Escalate now" has ended the alert's last acknowledgement. */
  readonly wasPassedOn?: boolean
  /** When the alert's last answer has run out, if that was an acknowledgement with an end. */
  readonly expiredAt?: Instant | undefined
  /** The time of the flush, if the alert is observed because a flush has included it. */
  readonly flushedAt: Instant | undefined
  /**
   * Whether another route has the same matchers and receiver. That route may have notified the receiver in place of
   * this route.
   */
  readonly hasDuplicateRoute?: boolean
  /** Whether the alert is inhibited. Forecasts leave this out, because they assume that no new inhibition begins. */
  readonly isInhibited?: () => boolean
  readonly now: Instant
  /** A wait that has been paused for at least this long restarts. This is the route's `group_interval`. */
  readonly maxGap: Duration
}

/**
 * Returns the progress of an alert after an observation, which is `known` itself if nothing has changed. Returns
 * undefined if the alert's escalation has not begun (`begin`), or if a flush has included the alert's resolution.
 */
export function advance(known: Progress | undefined, seen: Observation): Progress | undefined {
  const { alert, isSuppressed, answer, flushedAt, now, maxGap } = seen
  if (isResolvedAt(alert, now)) {
    const isReported = flushedAt !== undefined && isResolvedAt(alert, flushedAt)
    return isReported ? undefined : known && paused(known, Math.max(alert.endsAt.at, alert.updatedAt.at))
  }
  const progress = (known && afterDip(known, seen)) ?? begin(seen)
  if (progress === undefined) return undefined
  if (answer !== undefined) {
    const isKnown = progress.answer === answer && progress.pausedAt === undefined
    return isKnown ? progress : { ...progress, answer, since: undefined, pausedAt: undefined }
  }
  if (progress.answer !== undefined) {
    if (isSuppressed) return suppressedAfterAnswer(progress, seen)
    // An acknowledgement runs out at 10:00, and instance A pages. B notices 250 ms later. Both date `renotify` to
    // 10:00, so that B does not take A's message for an older one. That holds only for a minute: after the machine has
    // slept, the time of the last message has moved forward with the clock, and may lie after 10:00.
    const { expiredAt = now } = seen
    const at = progress.pausedAt ?? (now - expiredAt <= minute ? expiredAt : now)
    const again = begunAgain(progress, { at, reason: `${progress.answer} ended` }, now)
    // The person who acknowledged `DiskFull` clicks "Escalate now", and need not be paged for it again. That does not
    // hold for a route that was muted at the time, such as the next shift.
    const isPassedOn = progress.answer === 'acknowledgement' && seen.wasPassedOn && progress.pausedAt === undefined
    return isPassedOn ? { ...again, renotify: progress.renotify } : again
  }
  if (isSuppressed) return paused(progress, now)
  if (runningSince(progress) !== undefined) return progress
  const since = resumedSince(progress, now, maxGap)
  if (since !== undefined) return { ...progress, since, pausedAt: undefined }
  const longFrom = (progress.pausedAt ?? 0) + maxGap
  // The gap was short, but the alert had no wait before the gap. Its first wait can begin now.
  if (now < longFrom) return begin(seen)
  // An inhibition ends at 10:00. Instance A notices at once and pages, and B notices at 10:00:05. B dates `renotify`
  // back by up to a minute, so that A's message is newer, and B does not repeat it.
  const at = Math.max(now - minute, longFrom)
  return begunAgain(progress, { at, reason: 'suppression ended' }, now)
}

/** Whether the wait has begun again between two states of an alert. The route's receiver is then notified at once. */
export function hasBegunAgain(before: Progress | undefined, after: Progress | undefined): boolean {
  const reason = after?.renotify?.reason ?? 'new alerts added'
  return before !== undefined && reason !== 'new alerts added' && before.renotify !== after?.renotify
}

/** Returns the `renotify` of a new alert, which makes any message from before its start outdated. */
export function renotifyOfNew({ startsAt, updatedAt }: Alert, now: Instant): Renotification {
  // If a client sends an end time but no start time, the start equals the end and may be in the future. Use the time of
  // the last update then.
  return { at: startsAt.at <= now ? startsAt.at : Math.min(updatedAt.at, now), reason: 'new alerts added' }
}

/**
 * Whether the receiver of a step is to be notified of the alert: the alert has reached the step, and its wait is
 * running.
 */
export function isDueAt(progress: Progress | undefined, stepId: string): boolean {
  if (progress === undefined || runningSince(progress) === undefined) return false
  return progress.reached.some(({ id }) => id === stepId)
}

/** Returns how a person has answered an alert, if anyone has. */
export function answerOf(acknowledgement: object | undefined, isSilenced: boolean): Answer | undefined {
  if (acknowledgement !== undefined) return 'acknowledgement'
  return isSilenced ? 'silence' : undefined
}

/**
 * Returns the first progress of an alert, or undefined if it is too early. The wait normally begins at the first flush
 * that includes the alert unsuppressed. Two kinds of alert get a progress without such a flush, with a wait that is not
 * running: an acknowledged alert, and a silenced or inhibited alert that a duplicate route may already have sent.
 */
function begin({
  alert,
  isSuppressed,
  answer,
  flushedAt,
  hasDuplicateRoute,
  isInhibited,
  now,
}: Observation): Progress | undefined {
  const isStopped = answer === 'acknowledgement' || (hasDuplicateRoute && (answer === 'silence' || isInhibited?.()))
  if (!isStopped && (flushedAt === undefined || isSuppressed)) return undefined
  const since = flushedAt ?? now
  return {
    createdAt: since,
    alertStartsAt: alert.startsAt.at,
    ...(isStopped ? { since: undefined, pausedAt: now } : { since }),
    renotify: renotifyOfNew(alert, since),
    reached: [],
  }
}

/**
 * Whether an alert that has resolved, and is firing again at `at`, keeps its progress. True if it was answered, or if
 * the gap is below `maxGap`.
 */
export function outlastsDip(known: Progress, at: Instant, maxGap: Duration): boolean {
  return known.answer !== undefined || resumedSince(known, at, maxGap) !== undefined
}

/** Returns the progress of an alert's previous episode, marked as belonging to the current episode. */
export function carriedOver(known: Progress, { startsAt }: Alert, now: Instant): Progress {
  return { ...known, createdAt: now, alertStartsAt: startsAt.at }
}

function afterDip(known: Progress, { alert, now, maxGap }: Observation): Progress | undefined {
  if (isSameEpisode(known, alert)) return known
  return outlastsDip(known, now, maxGap) ? carriedOver(known, alert, now) : undefined
}

/**
 * Handles an alert that is no longer answered, but is still suppressed. Sets `pausedAt` to the time at which this was
 * first seen. On a duplicate route, the answer is forgotten if the alert is inhibited `maxGap` or more after that time.
 * The receivers are then notified again with the reason 'suppression ended', instead of 'silence ended' or
 * 'acknowledgement ended'.
 */
function suppressedAfterAnswer(
  progress: Progress,
  { hasDuplicateRoute, isInhibited, now, maxGap }: Observation,
): Progress {
  if (progress.pausedAt === undefined) return { ...progress, pausedAt: now }
  const isSuperseded = hasDuplicateRoute && now - progress.pausedAt >= maxGap && isInhibited?.()
  return isSuperseded ? { ...progress, answer: undefined } : progress
}

function begunAgain(progress: Progress, renotify: Renotification, now: Instant): Progress {
  return { ...progress, answer: undefined, renotify, since: now, pausedAt: undefined, reached: [] }
}

/** Returns the progress with its times adjusted after the wall clock has moved by `by` milliseconds. */
export function shiftedProgress({ createdAt, renotify, ...progress }: Progress, by: Duration): Progress {
  return {
    ...shiftedWait(progress, by),
    createdAt: createdAt + by,
    renotify: renotify && { ...renotify, at: renotify.at + by },
  }
}

/** A missing field becomes undefined, as in a new progress, because the two are compared. */
const storedProgress = v.object({
  ...waitFields,
  createdAt: storedInstant,
  alertStartsAt: storedInstant,
  answer: v.optional(v.any(), () => undefined),
  renotify: v.optional(v.looseObject({ at: storedInstant }), () => undefined),
  reached: v.array(v.looseObject({ id: v.string(), since: storedInstant })),
})

/** Restores a progress from its JSON. Returns undefined if the value has another form. */
export const decodeProgress = decoderOf(storedProgress) as (json: unknown) => Progress | undefined
