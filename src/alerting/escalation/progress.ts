// Where one alert stands in the escalation of its group. The functions are pure.

import { isJsonObject } from '../../formats/go/json-object.ts'
import { type EpisodeMark, isSameEpisode } from '../../model/acknowledgement.ts'
import { type Alert, isResolvedAt } from '../../model/alert.ts'
import type { Renotification } from '../../model/notification.ts'
import { type Duration, type Instant, isInstant, minute } from '../../model/time/instant.ts'
import { decodeWait, paused, resumedSince, runningSince, shiftedWait, type Wait } from './wait.ts'

/** How a person has answered an alert. */
export type Answer = 'acknowledgement' | 'silence'

/** An alert from its first notification until its resolution is reported. The names of the fields must not change, because they are stored. */
export interface Progress extends EpisodeMark, Wait {
  readonly answer?: Answer | undefined
  /** When the alert began, or its wait had to begin again. A receiver that was last notified before then is notified again. */
  readonly renotify?: Renotification | undefined
  readonly reached: readonly ReachedStep[]
}

interface ReachedStep {
  readonly id: string
  /** The `since` of the wait that has led to the step. */
  readonly since: Instant
}

/** The present state of an alert. */
export interface Observation {
  readonly alert: Alert
  readonly isSuppressed: boolean
  readonly answer: Answer | undefined
  /** The time of the flush, if the alert is observed because a flush has included it. */
  readonly flushedAt: Instant | undefined
  /** Whether another route has the same matchers and receiver. It may have notified in place of this one. */
  readonly hasDuplicateRoute?: boolean
  /** A forecast leaves this out, because no inhibition begins in it. */
  readonly isInhibited?: () => boolean
  readonly now: Instant
  /** A gap of this length or more begins the wait again. */
  readonly maxGap: Duration
}

/** Returns the same object if nothing has changed, and undefined before the first notification of the alert, and after its last. */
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
    return begunAgain(progress, { at: progress.pausedAt ?? now, reason: `${progress.answer} ended` }, now)
  }
  if (isSuppressed) return paused(progress, now)
  if (runningSince(progress) !== undefined) return progress
  const since = resumedSince(progress, now, maxGap)
  if (since !== undefined) return { ...progress, since, pausedAt: undefined }
  const longFrom = (progress.pausedAt ?? 0) + maxGap
  // The gap was short, but no wait had begun before it, so the first one begins now.
  if (now < longFrom) return begin(seen)
  // `renotify` is dated back by up to a minute. A member that notices the change a moment later then does not repeat the message of another.
  const at = Math.max(now - minute, longFrom)
  return begunAgain(progress, { at, reason: 'suppression ended' }, now)
}

/** Whether the wait has begun again between two states of an alert. The first line is then notified at once. */
export function hasBegunAgain(before: Progress | undefined, after: Progress | undefined): boolean {
  const reason = after?.renotify?.reason ?? 'new alerts added'
  return before !== undefined && reason !== 'new alerts added' && before.renotify !== after?.renotify
}

/**
 * Returns the `renotify` of a new alert. It is needed if the notification log still lists the last episode as firing, because that has resolved while
 * it was suppressed.
 */
export function renotifyOfNew({ startsAt, updatedAt }: Alert, now: Instant): Renotification {
  // If a client sends an end but no start, the start equals the end.
  return { at: startsAt.at <= now ? startsAt.at : Math.min(updatedAt.at, now), reason: 'new alerts added' }
}

/** Whether the receiver of a step is to be notified of the alert. */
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
 * Returns the first progress of an alert, normally at its first flush. It gets a stopped one earlier if it is acknowledged, or if it is silenced or
 * inhibited and a duplicate route may have notified of it.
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

/** Whether an alert that is found to fire again at this time goes on where it was. It does unless the gap was long. */
export function outlastsDip(known: Progress, at: Instant, maxGap: Duration): boolean {
  return known.answer !== undefined || resumedSince(known, at, maxGap) !== undefined
}

/** Returns the progress of an alert's last episode as that of the present one. */
export function carriedOver(known: Progress, { startsAt }: Alert, now: Instant): Progress {
  return { ...known, createdAt: now, alertStartsAt: startsAt.at }
}

function afterDip(known: Progress, { alert, now, maxGap }: Observation): Progress | undefined {
  if (isSameEpisode(known, alert)) return known
  return outlastsDip(known, now, maxGap) ? carriedOver(known, alert, now) : undefined
}

/**
 * Notes when the answer to an alert has ended while the alert is still suppressed. On a duplicate route, a long inhibition after that cancels the
 * answer, so that the end of the inhibition is what notifies again.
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

/** Returns the progress after the wall clock was set by `by` milliseconds. */
export function shiftedProgress({ createdAt, renotify, ...progress }: Progress, by: Duration): Progress {
  return {
    ...shiftedWait(progress, by),
    createdAt: createdAt + by,
    renotify: renotify && { ...renotify, at: renotify.at + by },
  }
}

/** Restores a progress from its JSON. Throws or returns undefined if the value has another form. */
export function decodeProgress(json: unknown): Progress | undefined {
  if (!isJsonObject(json)) return undefined
  const { createdAt, alertStartsAt, answer, renotify, reached } = json as Partial<Progress> // checked below
  if (!isInstant(createdAt) || !isInstant(alertStartsAt) || (renotify && !isInstant(renotify.at))) return undefined
  if (!reached?.every((step) => typeof step.id === 'string' && isInstant(step.since))) return undefined
  return { ...decodeWait(json), createdAt, alertStartsAt, answer, renotify, reached }
}
