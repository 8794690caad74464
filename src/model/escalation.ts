// An escalation sends the alerts of a group to further receivers when no one acknowledges them. src/alerting/escalation decides when.

import type { Duration } from './time/instant.ts'

/** One entry of a route's `escalate`. */
export interface EscalationStep {
  readonly after: Duration
  readonly receiver: string
}

/** Who asks for the next step before its time. The names of the fields must not change, because they are stored. */
export interface Requester {
  readonly author: string
  readonly comment?: string
}

/** The annotations with the receiver from which an alert was escalated, and with the `after` of the step. */
export const escalatedFromAnnotation = 'tocsin_escalated_from'
export const escalatedAfterAnnotation = 'tocsin_escalated_after'

/** The annotation with the person who has asked for the step before its time. */
export const escalatedByAnnotation = 'tocsin_escalated_by'

/** The annotation with what that person has written for the step. */
export const escalationNoteAnnotation = 'tocsin_escalation_note'

/** The annotation with the receiver of the route, if it had accepted none of the unanswered alerts when the step was notified. */
export const notReachedAnnotation = 'tocsin_not_reached'

export const escalationAnnotations: readonly string[] = [
  escalatedFromAnnotation,
  escalatedAfterAnnotation,
  escalatedByAnnotation,
  escalationNoteAnnotation,
  notReachedAnnotation,
]
