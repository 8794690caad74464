// An escalation sends the alerts of a group to further receivers when no one acknowledges them. src/features/escalation decides when.

import type { Duration, Instant } from './time/instant.ts'

/** One entry of a route's `escalate`. */
export interface EscalationStep {
  readonly after: Duration
  readonly receiver: string
}

/** What the notification of a step has in addition to that of a group. */
export interface Escalation {
  /** The receiver of the group. */
  readonly from: string
  /** The fingerprints of the alerts that must page no one. An integration gets them only if it knows them as firing, so that it learns their end. */
  readonly withheld: readonly string[]
  /** When the latest wait began that has led to this step. A notification from before then was about an earlier episode. */
  readonly waitedFrom: Instant
}

/** The annotations with the receiver from which an alert was escalated, and with the `after` of the step. */
export const escalatedFromAnnotation = 'tocsin_escalated_from'
export const escalatedAfterAnnotation = 'tocsin_escalated_after'

/** Returns a group's key at a step. It differs, because a route or another step may send the receiver a group with the same key. */
export function escalationKey(groupKey: string, { from, id }: { readonly from: string; readonly id: string }): string {
  return `${groupKey}:{tocsin_escalated_from=${JSON.stringify(from)}, tocsin_step=${JSON.stringify(id)}}`
}

const stepPart = /\}:\{tocsin_escalated_from=("(?:[^"\\]|\\["\\bfnrt]|\\u[0-9a-f]{4})*"), tocsin_step=.*/s

/** Returns the receiver from which a group was escalated, given its key at a step. Undefined for other keys. */
export function escalatedFromIn(key = ''): string | undefined {
  const quoted = stepPart.exec(key)?.[1]
  return quoted === undefined ? undefined : JSON.parse(quoted)
}

/** Returns the key of the group itself, given that or its key at a step. */
export function withoutEscalation(key: string): string {
  return key.replace(stepPart, '}')
}
