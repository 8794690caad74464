// Adds to the notification of a group what its alerts alone do not say: why they are news again (`renotify`), and how
// long a rate limit may hold them (`nextStep`). The function is pure.

import { isResolvedAt } from '../../model/alert.ts'
import type { EscalationStep } from '../../model/escalation.ts'
import { type Notification, type Renotification, withLatestRenotify } from '../../model/notification.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { EpisodeStart } from '../delivery/fallbacks/new-episodes.ts'

/**
 * What has happened around a notification. An integration that was last notified before one of these times is notified
 * again.
 */
export interface RenotifyTriggers {
  /** When a silence with `renotify` has ended. */
  readonly silenceEnd?: Instant | undefined
  /** When the route has begun its shift. */
  readonly shiftStart?: Instant | undefined
  /** When a firing alert has begun, if that was on a route that a reload had removed. */
  readonly unnoticedStart?: Instant | undefined
  /** When alerts have fired again while the receiver or its fallback was down. */
  readonly episodeStarts?: readonly EpisodeStart[] | undefined
  /** When the member of a rota has come on call. */
  readonly dutyStart?: Instant | undefined
  readonly escalation?: EscalationState | undefined
}

/** How far a group has escalated. */
export interface EscalationState {
  /** The steps of the route, of which there is at least one. */
  readonly steps: readonly (EscalationStep & { readonly id: string })[]
  /** The time from which the steps count. */
  readonly since: Instant
  /** The ids of the steps that a person has asked for. */
  readonly requested: readonly string[]
  /** For each unanswered alert: why its wait has begun again, if it has. */
  readonly newWaits: readonly (Renotification | undefined)[]
  /** Set if a step has become due while alerts still wait for the first line's digest. */
  readonly bypass: Renotification | undefined
}

/**
 * Call this after the stages have removed the suppressed alerts. Of several reasons with the same time, the first in
 * the list counts.
 */
export function withDeliveryHints(notification: Notification, background: RenotifyTriggers): Notification {
  const { silenceEnd, shiftStart, unnoticedStart, episodeStarts = [], dutyStart, escalation } = background
  const { path, alerts, now } = notification
  let episodeStart = 0
  for (const startOf of episodeStarts)
    for (const alert of alerts) if (!isResolvedAt(alert, now)) episodeStart = Math.max(episodeStart, startOf(alert))
  const isToRouteReceiver = path.step === undefined && path.fallbacks.length === 0
  const nextStep = escalation && nextStepAfter(path.step?.id, escalation)
  return withLatestRenotify(nextStep ? { ...notification, nextStep } : notification, [
    because('silence ended', silenceEnd),
    because('shift began', shiftStart),
    because('new alerts added', unnoticedStart),
    because('new alerts added', episodeStart),
    because('shift began', dutyStart),
    ...(escalation?.newWaits ?? []),
    isToRouteReceiver ? escalation?.bypass : undefined,
  ])
}

function because(reason: Renotification['reason'], at: Instant | undefined): Renotification | undefined {
  return at ? { at, reason } : undefined
}

/** @param id of the step, or undefined for the first line */
function nextStepAfter(id: string | undefined, { steps, since, requested }: EscalationState): Notification['nextStep'] {
  const own = steps.find((step) => step.id === id)
  // No rate limit may hold the notification of a requested step or of an earlier step. A `nextStep` that is already due
  // ensures that.
  if (own && steps.some((step) => requested.includes(step.id) && step.after >= own.after))
    return { at: since, after: own.after }
  const next = own ? steps.find(({ after }) => after > own.after) : steps[0]
  return next && { at: since + next.after, after: next.after - (own?.after ?? 0) }
}
