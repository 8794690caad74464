// A digest, a fallback and a dead letter send their alerts some time after the flush, so they first look up the alerts' present state. Their own
// copies are used only for alerts that the store has forgotten. src/alerting/coordinator/review-alerts.ts implements this interface.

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
  /** The key of its group. While that group is open, only its route is checked, and no other route to the same receiver. */
  readonly groupKey?: string | undefined
  /**
   * Whether it waits in a digest. With `notify_resolved_when_muted`, its resolution then always passes, because it cannot close a group's incident too
   * early.
   */
  readonly isInDigest?: boolean
}

export interface PresentState {
  /** Returns a promise if questions about these alerts cannot be answered yet. It never rejects. */
  prepare(alerts: readonly Alert[]): Promise<unknown> | undefined
  /** Returns the present state of earlier copies of alerts, in the same order. An alert that is no longer known counts as resolved. */
  review(alerts: readonly Alert[], wayOf: (alert: Alert) => Way): readonly ReviewedAlert[]
  /** Adds the `renotify` and the `nextStep` that a flush with these alerts would have. */
  amend(notification: Notification): Notification
  /** Returns the alerts of the notification's group, if that is still open. */
  groupOf(notification: Notification): Iterable<Alert>
  /** Whether the alert of a notice or of a digest says something that is no longer true. */
  isOutdated(alert: Alert): boolean
}
