// Computes the new waits of a group and of its alerts at an evaluation. Real evaluations and forecasts both use these
// functions, which are pure.

import { isResolvedAt } from '../../model/alert.ts'
import type { Instant } from '../../model/time/instant.ts'
import { advance, hasBegunAgain, type Observation, type Progress } from './progress.ts'
import { advanceGroup, type GroupObservation, type GroupWait, runningSince } from './wait.ts'

/** An alert as an evaluation finds it. */
export interface ObservedAlert extends Omit<Observation, keyof EvaluationContext> {
  readonly known: Progress | undefined
  /** Whether the alert counted for the group's wait at the last evaluation. */
  readonly wasWaiting: boolean
}

export type EvaluationContext = Pick<Observation, 'now' | 'maxGap' | 'hasDuplicateRoute'>

export interface PlannedAlert extends ObservedAlert {
  readonly progress: Progress | undefined
  /** Whether the alert is firing, and is neither answered nor suppressed. */
  readonly isUnanswered: boolean
}

export interface EvaluationPlan extends Tally {
  readonly alerts: readonly PlannedAlert[]
  readonly wait: GroupWait
}

/** What the alerts that have been evaluated so far mean for the wait of their group. */
interface Tally extends Pick<GroupObservation, 'hasNewAnswer' | 'oldestSince'> {
  readonly hasUnanswered: boolean
  /** The last time at which any of these alerts counted for the group's wait. 0 if none did. */
  readonly waitedUntil: Instant
}

const noAlerts: Tally = {
  hasNewAnswer: false,
  oldestSince: Number.POSITIVE_INFINITY,
  hasUnanswered: false,
  waitedUntil: 0,
}

/**
 * Returns the progress of each alert, and the wait of the group.
 * @param earlier the plan of the previous slice, if a large group is planned in slices. Only the `wait` in the plan of
 * the last slice is valid.
 */
export function planEvaluation(
  wait: GroupWait,
  observed: readonly ObservedAlert[],
  context: EvaluationContext,
  earlier: Tally = noAlerts,
): EvaluationPlan {
  const { now, maxGap } = context
  let { hasNewAnswer, oldestSince, hasUnanswered, waitedUntil } = earlier
  const alerts = observed.map((each) => {
    const { alert, known, wasWaiting, isSuppressed, answer } = each
    const progress = advance(known, { ...each, ...context })
    const isFiring = !isResolvedAt(alert, now)
    const isUnanswered = isFiring && !isSuppressed && answer === undefined
    if (wasWaiting) waitedUntil = isFiring ? now : Math.max(waitedUntil, alert.endsAt.at, alert.updatedAt.at)
    hasNewAnswer ||= wasWaiting && isFiring && answer !== undefined
    hasUnanswered ||= isUnanswered
    if (isUnanswered) oldestSince = Math.min(oldestSince, progress?.since ?? oldestSince)
    return { ...each, progress, isUnanswered }
  })
  const gapFrom = hasUnanswered ? undefined : waitedUntil || now
  const tally = { hasNewAnswer, oldestSince, hasUnanswered, waitedUntil }
  return { ...tally, alerts, wait: advanceGroup(wait, { now, maxGap, hasNewAnswer, oldestSince, gapFrom }) }
}

/** With the last two, the wait of the alert has begun again. */
export type Finding = 'nothing new' | 'inhibited' | 'inhibition ended' | 'new wait'

/** Compares a firing alert with its state at the last evaluation. */
export function findingOf(
  { progress, isSuppressed, isInhibited, isUnanswered }: PlannedAlert,
  { before, wasInhibited }: { readonly before: Progress | undefined; readonly wasInhibited: boolean },
): Finding {
  if (progress && progress.answer === undefined && isSuppressed && isInhibited?.()) return 'inhibited'
  if (!isUnanswered || (before?.answer === undefined && !hasBegunAgain(before, progress))) return 'nothing new'
  return wasInhibited ? 'inhibition ended' : 'new wait'
}

/** Returns the invariant that a plan breaks, if there is one. */
export function brokenInvariant({ alerts, wait, hasUnanswered }: EvaluationPlan): string | undefined {
  const since = runningSince(wait)
  if (since !== undefined && !hasUnanswered)
    return 'the wait of a group runs only while one of its alerts is unanswered'
  for (const { progress, isUnanswered } of alerts) {
    const own = runningSince(progress)
    if (own === undefined) continue
    if (!isUnanswered) return 'the wait of an alert runs only while it is unanswered'
    if (since === undefined || own < since) return 'a group has waited at least as long as each of its alerts'
  }
  return undefined
}
