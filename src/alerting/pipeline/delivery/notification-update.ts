// Finds out what an integration has not been notified of yet. Compares a group's notification with the integration's
// entry in the notification log. The functions are pure.

import { type Alert, isResolvedAt } from '../../../model/alert.ts'
import type { DeliveryData, Notification, NotificationReason } from '../../../model/notification.ts'
import type { Instant } from '../../../model/time/instant.ts'
import { type Identities, identitiesOf, type LastNotification } from '../../notification-log/last-notification.ts'
import { notificationReason } from './notification-reason.ts'

/** What to send to an integration, and what to write to the notification log afterwards. */
export interface NotificationUpdate extends Identities {
  readonly reason: NotificationReason
  /** See `Delivery.added`. */
  readonly added?: ReadonlySet<string> | undefined
  /**
   * The alerts to send. They do not include resolved alerts if the integration has `send_resolved: false`, so the list
   * may be empty.
   */
  readonly alerts: readonly Alert[]
  /**
   * The data that the integration stored with its last notification of this group. Undefined for a first notification.
   */
  readonly previous: DeliveryData | undefined
  /** Whether the integration has received a message about this group alone since the group began to fire. */
  readonly hasIncident: boolean
  /** When the integration was last notified of this group. Undefined if the notification log has no entry. */
  readonly lastNotified: Instant | undefined
}

interface UpdateContext {
  readonly last: LastNotification | undefined
  readonly sendResolved: boolean
  /** Whether all firing alerts are acknowledged. Then only changes are sent. */
  readonly isAcknowledged?: boolean
  /** For a resend: the fingerprints of the alerts that it must name, even if they have resolved. */
  readonly owed?: readonly string[] | undefined
}

/** Returns what an integration has to be notified of, or undefined if it has already been notified of everything. */
export function findUpdate(notification: Notification, context: UpdateContext): NotificationUpdate | undefined {
  const { last, sendResolved, isAcknowledged, owed } = context
  const { groupKey, now, origin, renotify } = notification
  const alerts = alertsFor(last, notification)
  const firing = alerts.filter((alert) => !isResolvedAt(alert, now))
  const allResolved = firing.length === alerts.length ? [] : alerts.filter((alert) => isResolvedAt(alert, now))
  const isOwedAlert = ({ labels }: Alert): boolean => owed?.includes(labels.fingerprint) === true
  // `OpenDigests` passes only resolutions that are owed, whatever the last message has listed.
  const isNews = (alert: Alert): boolean =>
    isOwedAlert(alert) || origin.kind === 'digest resolution' || !last?.postdates(alert)
  const resolved = allResolved.filter(isNews)
  if (firing.length + resolved.length === 0) return undefined

  const notDue = origin.kind === 'step' ? new Set(origin.notDue) : undefined
  const paging = notDue ? firing.filter(({ labels }) => !notDue.has(labels.fingerprint)) : firing
  const isQuiet = isAcknowledged || (notDue !== undefined && paging.length === 0)
  const news = notificationReason({
    last,
    firing,
    resolved,
    // A new shift is also sent the alerts that are acknowledged.
    renotify: isQuiet && renotify?.reason !== 'shift began' ? undefined : renotify,
    repeatInterval: isQuiet ? Number.POSITIVE_INFINITY : notification.repeatInterval,
    sendResolved,
    now,
  })
  const sent = sendResolved ? resolved : []
  const isOwed =
    last === undefined
      ? (origin.kind === 'digest' || owed !== undefined) && firing.length + sent.length > 0
      : owed !== undefined && [...paging, ...sent].some(isOwedAlert)
  const reason = news ?? (isOwed ? reasonForOwed(firing, resolved) : undefined)
  if (reason === undefined) return undefined
  const isFirst = reason === 'first notification'
  // An old resolution that the last entry lacks may never have been sent, so the new entry must not list it either.
  const logged = allResolved.filter((alert) => isNews(alert) || last?.statusOf(alert.labels))
  return {
    reason,
    ...((reason === 'new alerts added' || notification.repeated) && { added: addedAlerts(firing, notification, last) }),
    alerts: sent.length === 0 ? firing : alerts.filter((alert) => !isResolvedAt(alert, now) || isNews(alert)),
    previous: isFirst ? undefined : last?.ownData,
    hasIncident: !isFirst && last?.hold?.hasIncident !== false,
    lastNotified: last?.at,
    ...identitiesOf(groupKey, firing, logged),
  }
}

/** Returns the alerts of a notification that an integration with this entry may get. See `StepOrigin.notDue`. */
export function alertsFor(last: LastNotification | undefined, { alerts, origin, now }: Notification): readonly Alert[] {
  if (origin.kind !== 'step' || origin.notDue.length === 0) return alerts
  const notDue = new Set(origin.notDue)
  const isOwed = (alert: Alert) => last?.statusOf(alert.labels) === 'firing' || last?.needsResolution(alert, now)
  return alerts.filter((alert) => !notDue.has(alert.labels.fingerprint) || isOwed(alert))
}

/**
 * Whether another member of the cluster has notified of all these alerts since the group was flushed. That member may have sent newer
 * states of the alerts, so the receiver must not get the older ones now. The group's next flush compares again.
 */
export function isOutdatedBy(last: LastNotification | undefined, notification: Notification): boolean {
  if (last?.receivedAt === undefined || last.receivedAt <= notification.now) return false
  return alertsFor(last, notification).every(({ labels }) => last.statusOf(labels) !== undefined)
}

/** The new alerts are those that the last notification lacks. If it lacks none, they are those that have begun to fire again since. */
function addedAlerts(
  firing: readonly Alert[],
  { repeated, fallbackFor }: Notification,
  last: LastNotification | undefined,
): ReadonlySet<string> {
  const known = new Set(fallbackFor === undefined ? repeated : [])
  const unlisted = firing.filter(({ labels }) => last?.statusOf(labels) !== 'firing' && !known.has(labels.fingerprint))
  const added = unlisted.length > 0 ? unlisted : firing.filter(({ startsAt }) => last && startsAt.at > last.at)
  return new Set(added.map(({ labels }) => labels.fingerprint))
}

function reasonForOwed(firing: readonly Alert[], resolved: readonly Alert[]): NotificationReason {
  return firing.length === 0 ? 'all alerts resolved' : resolved.length > 0 ? 'some alerts resolved' : 'new alerts added'
}
