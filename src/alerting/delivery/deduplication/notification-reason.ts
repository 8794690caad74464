// Decides whether an integration needs another message about a group, by comparing the group's alerts with the last
// notification. The functions are pure. Escalations do not see this decision: if it holds back a first notification,
// the steps are still paged. So a rule that keeps alerts from everyone belongs in pipeline/stages.ts.

import { type Alert, isResolvedAt } from '../../../model/alert.ts'
import type { Notification, NotificationReason } from '../../../model/notification.ts'
import type { LastNotification } from '../../notification-log/last-notification.ts'

/** The state of one integration. */
export interface IntegrationState {
  readonly last: LastNotification | undefined
  readonly sendResolved: boolean
  /** Whether all firing alerts are acknowledged. If so, changes are sent, but repeats are not. */
  readonly isAcknowledged?: boolean
}

type Acknowledged = Pick<IntegrationState, 'isAcknowledged'>

/** The alerts to compare. `resolved` lacks those whose resolution has been sent. */
export type ComparedAlerts = Readonly<Record<'firing' | 'resolved', readonly Alert[]>>

/**
 * Returns the reason to notify, or undefined if there is none. Follows Alertmanager's notify/dedup_stage.go
 * (needsUpdate). Tocsin adds `renotify`, acknowledgements, and alerts that return after an unlogged resolution.
 */
export function notificationReason(
  notification: Notification,
  { firing, resolved }: ComparedAlerts,
  state: IntegrationState,
): NotificationReason | undefined {
  const { last, sendResolved } = state
  const { repeatInterval, renotify, isUnconfirmed, now } = notification
  if (last === undefined) return firing.length > 0 ? 'first notification' : undefined
  // `DiskFull` resolves under a silence at 10:10, and fires again at 11:00. If nothing else has fired in between, this
  // is a first notification: Slack would otherwise only edit the old message, which wakes no one.
  if (last.anyResolvedWhileSuppressed && firing.some(({ labels }) => last.resolvedWhileSuppressed(labels)))
    return last.allResolvedWhileSuppressed ? 'first notification' : 'new alerts added'
  if (!last.listsAll(last.expectedAmong(firing, now), 'firing'))
    return last.hasOpenIncident ? 'new alerts added' : 'first notification'
  // The resolution may also have been lost. As a first notification, this would leave Slack's old message firing.
  if (last.anyMaybeResolved && dueAlerts(notification).some(({ labels }) => last.isMaybeResolved(labels)))
    return 'new alerts added'
  // This applies even with `send_resolved: false`, because the log must record that nothing fires any more.
  if (firing.length === 0) return last.hasOpenIncident ? 'all alerts resolved' : undefined
  const mayRemind = needsAttention(notification, state)
  // A rate limit holds `DiskFull` at 10:00:00.000, and a step that is due in the same millisecond sets `renotify` to
  // send it after all. So that `renotify` is the later one, the held notification counts as a millisecond older.
  const notifiedAt = Math.min(last.repeatsFrom, last.hold && last.at === now ? now - 1 : last.at)
  if (mayRemind && renotify !== undefined && notifiedAt < renotify.at) return renotify.reason
  if (sendResolved && !last.listsAll(resolved, 'resolved') && !awaitsLastResolution(notification, state))
    return 'some alerts resolved'
  return mayRemind && !isUnconfirmed && notifiedAt < now - repeatInterval ? 'repeat interval elapsed' : undefined
}

/**
 * Whether a step gets resolutions only once nothing fires. The step was paged for db-1 and db-2 at 02:00, and both are
 * acknowledged. db-1 resolves at 03:00. A message about that would list db-2 as firing, and so page the step again.
 * If db-2 is not acknowledged but unconfirmed, the step gets that message, as it would have without the downtime.
 */
export function awaitsLastResolution(notification: Notification, state: Acknowledged): boolean {
  const { path, isUnconfirmed } = notification
  return path.step !== undefined && !needsAttention(notification, state) && (state.isAcknowledged || !isUnconfirmed)
}

/** Returns the firing alerts of a notification, except those in `notDue`. */
export function dueAlerts({ notDue: fingerprints, alerts, now }: Notification): readonly Alert[] {
  const notDue = new Set(fingerprints)
  return alerts.filter((alert) => !isResolvedAt(alert, now) && !notDue.has(alert.labels.fingerprint))
}

function needsAttention(notification: Notification, state: Acknowledged): boolean {
  return !state.isAcknowledged && dueAlerts(notification).length > 0
}
