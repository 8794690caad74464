// A digest, a fallback and a dead letter send their alerts some time after the flush. `DiskFull` is held at 10:00 and
// silenced at 10:05, so the digest of 10:10 must leave it out. They therefore look up the alerts' current state first.
// src/alerting/flush/recheck-alerts.ts has the implementation.

import type { Alert } from '../../model/alert.ts'
import type { Notification } from '../../model/notification.ts'
import type { Instant } from '../../model/time/instant.ts'

/** An alert as a flush would find it now. */
export interface RecheckedAlert {
  readonly alert: Alert
  /**
   * `rerouted` means that the alert fires, but no route leads to the receiver any more, or the alert is not due at the
   * step.
   */
  readonly verdict: 'passes' | 'suppressed' | 'rerouted'
  /** True if the verdict is `rerouted` because no route of this configuration leads the alert to the receiver. */
  readonly lacksRoute?: boolean
}

/**
 * Which of an alert's routes count. For an alert at a fallback, `receiver` is the one for which the fallback stands in.
 * It may be a rota, or its member.
 */
export interface RecheckScope {
  readonly receiver: string
  /** Set if `receiver` belongs to an escalation step: the route's own receiver. */
  readonly from?: string | undefined
  /**
   * The key of the alert's group. While the group exists, only its route is checked, and no other route to the same
   * receiver.
   */
  readonly groupKey?: string | undefined
  /**
   * Whether the alert waits in a digest. With `notify_resolved_when_muted`, its resolution is then sent even while
   * other alerts of its group fire under a silence: a digest has its own key, and cannot close the group's incident.
   */
  readonly isInDigest?: boolean
}

export interface CurrentState {
  /**
   * Returns a promise to await before asking about these alerts, or undefined if the answers are ready now. The promise
   * never rejects.
   */
  prepare(alerts: readonly Alert[]): Promise<unknown> | undefined
  /**
   * Returns the current state of earlier copies of alerts, in the same order. An alert that is no longer known counts
   * as resolved, unless there may have been no room for it here.
   */
  recheck(alerts: readonly Alert[], scopeOf: (alert: Alert) => RecheckScope): readonly RecheckedAlert[]
  /** Sets `renotify`, `nextStep` and `notDue` as a flush with these alerts would: see flush/delivery-hints.ts. */
  withDeliveryHints(notification: Notification): Notification
  /** Returns the alerts of the notification's group, or no alerts if the group no longer exists. */
  groupOf(notification: Notification): Iterable<Alert>
  /**
   * If the notification's route is muted at `dueAt`, or its rota member is off call then, returns the time a minute
   * before that duty ends: 16:59 for office hours until 17:00. Of several active times, the last one counts. Undefined
   * if the receiver is on duty at `dueAt`, or if that minute has begun.
   */
  lastMinuteOnDuty(notification: Notification, dueAt: Instant): Instant | undefined
  /** Whether an alert causes no notification for now, because resends are still to come after a downtime. */
  awaitsResend(alert: Pick<Alert, 'labels'>): boolean
  /** Whether a notice is no longer true, such as "this silence ends soon" after the silence was extended. */
  isOutdated(alert: Alert): boolean
}
