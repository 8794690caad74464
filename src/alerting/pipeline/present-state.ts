// What a waiting message asks before it is sent. A digest, a fallback and a dead letter keep copies of their alerts only for what may end and be
// forgotten in the meantime. src/alerting/coordinator/review-alerts.ts has the answers.

import type { Alert } from '../../model/alert.ts'
import type { Notification } from '../../model/notification.ts'

/** An alert as a flush would find it now. */
export interface ReviewedAlert {
  readonly alert: Alert
  /** `rerouted`: it fires, but no route leads to the receiver any more, or the alert is not due at the step. */
  readonly verdict: 'passes' | 'suppressed' | 'rerouted'
  /** True if it is `rerouted` because this configuration has no such route. */
  readonly lacksRoute?: boolean
}

/** How an alert has come to a receiver, or to a fallback of that. */
export interface Way {
  readonly receiver: string
  /** If the receiver is that of a step: the receiver of the route. */
  readonly from?: string | undefined
  /** The key of its group. While that is open, other routes to the receiver do not count. */
  readonly groupKey?: string | undefined
  /** A digest closes no group's incident, so `notify_resolved_when_muted` lets each of its ends pass. */
  readonly isInDigest?: boolean
}

export interface PresentState {
  /** Returns a promise if questions about these alerts cannot be answered yet. It never rejects. */
  prepare(alerts: readonly Alert[]): Promise<unknown> | undefined
  /** Returns the present state of earlier copies of alerts, in the same order. An alert that is no longer known has ended. */
  review(alerts: readonly Alert[], wayOf: (alert: Alert) => Way): readonly ReviewedAlert[]
  /** Adds the `renotify` and the `nextStep` that a flush with these alerts would have. */
  amend(notification: Notification): Notification
  /** Returns the alerts of the notification's group, if that is still open. */
  groupOf(notification: Notification): Iterable<Alert>
  /** Whether the alert of a notice or of a digest says something that is no longer true. */
  isOutdated(alert: Alert): boolean
}
