// Decides how long a delivery loop waits after a failed attempt.

import { maxPause } from '../../../model/longest-waits.ts'
import type { Duration } from '../../../model/time/instant.ts'

/** What is known when an attempt has failed. */
export interface RetryFacts {
  /** The next wait of the loop's `Backoff`. */
  readonly backoff: Duration
  /** Whether a flush or a reload came during the attempt, so that there is something new to try. */
  readonly hasChanged: boolean
  /** The wait that the service has asked for, or 0. */
  readonly retryAfter: Duration
  /** Zero or negative if the group's next flush is overdue. */
  readonly untilNextFlush: Duration
}

export interface RetryPlan {
  readonly wait: Duration
  /** The wait that the other instances of a cluster are told to expect. */
  readonly announcedWait: Duration
  /** Whether the service has asked for a wait. A flush does not end such a wait. */
  readonly isAsked: boolean
}

/** Returns the wait before the next attempt. */
export function planRetry({ backoff, hasChanged, retryAfter, untilNextFlush }: RetryFacts): RetryPlan {
  // The back-off counts from the end of the attempt, so that a service that fails slowly gets a rest too.
  const ownWait = hasChanged ? 0 : backoff
  if (retryAfter > 0) {
    const longerWait = Math.max(ownWait, retryAfter)
    const wait = Math.min(longerWait, maxPause)
    return { wait, announcedWait: wait, isAsked: true }
  }
  // The next flush ends the back-off, so the other instances must not count on a longer one.
  const announcedWait = untilNextFlush > 0 ? Math.min(ownWait, untilNextFlush) : ownWait
  return { wait: ownWait, announcedWait, isAsked: false }
}
