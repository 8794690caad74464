// What a waiting message asks before it is sent. A digest, a fallback and a dead letter keep copies of their alerts only for what may end and be
// forgotten in the meantime. src/alerting/coordinator/review-alerts.ts has the answers.

import type { Alert } from '../../model/alert.ts'
import type { Notification } from '../../model/notification.ts'

/** An alert as a flush would find it now. */
export interface ReviewedAlert {
  readonly alert: Alert
  /** `rerouted`: it fires, but no route leads to the receiver any more. */
  readonly verdict: 'passes' | 'suppressed' | 'rerouted'
}

export interface PresentState {
  /** Returns a promise if questions about these alerts cannot be answered yet. It never rejects. */
  prepare(alerts: readonly Alert[]): Promise<unknown> | undefined
  /** Returns the present state of earlier copies of alerts, in the same order. An alert that is no longer known has ended. */
  review(alerts: readonly Alert[], receiver: string): readonly ReviewedAlert[]
  /** Returns the alerts of the notification's group, if that is still open. */
  groupOf(notification: Notification): Iterable<Alert>
  /** Whether the alert of a notice or of a digest says something that is no longer true. */
  isOutdated(alert: Alert): boolean
}
