// What the delivery needs to know about the escalation of a group. The function is pure.

import type { EscalationStep } from '../../model/escalation.ts'
import type { Notification, Renotification } from '../../model/notification.ts'
import type { Instant } from '../../model/time/instant.ts'

/** How far a group has escalated. */
export interface EscalationState {
  /** The steps of the route, of which there is at least one. */
  readonly steps: readonly (EscalationStep & { readonly id: string })[]
  /** The time from which each step's `after` counts. */
  readonly since: Instant
  /** The ids of the steps that a person has asked for with "Escalate now". */
  readonly requested: readonly string[]
  /** For each unanswered alert: when and why its wait has begun, such as the end of an acknowledgement. */
  readonly newWaits: readonly (Renotification | undefined)[]
  /** See `RouteReceiver.bypass`. */
  readonly bypass: Renotification | undefined
}

/** Sets `nextStep` to the step that follows the notification's receiver, if there is one. */
export function withNextStep(notification: Notification, state: EscalationState | undefined): Notification {
  if (state === undefined) return notification
  const { steps, since, requested } = state
  const own = steps.find(({ id }) => id === notification.path.step?.id)
  // Someone has asked for this step, or a later one, with "Escalate now". Even the last step then gets a `nextStep`,
  // which is in the past, and so keeps a rate limit from holding the page.
  if (own && steps.some((step) => requested.includes(step.id) && step.after >= own.after))
    return { ...notification, nextStep: { at: since, after: own.after } }
  const next = own ? steps.find(({ after }) => after > own.after) : steps[0]
  if (next === undefined) return notification
  return { ...notification, nextStep: { at: since + next.after, after: next.after - (own?.after ?? 0) } }
}
