// Finds out what an integration has not been notified of yet. Compares a group's notification with the integration's
// entry in the notification log. The functions are pure.

import { type Alert, isResolvedAt } from '../../../model/alert.ts'
import type { DeliveryData, Notification, NotificationReason } from '../../../model/notification.ts'
import { type Duration, type Instant, second } from '../../../model/time/instant.ts'
import { type Identities, identitiesOf, type LastNotification } from '../../notification-log/last-notification.ts'
import { notificationReason } from './notification-reason.ts'

/**
 * How much later than another instance this one may learn that an alert has resolved, from Prometheus or from that
 * instance.
 */
const resolutionLag: Duration = 2 * second

/** What to send to an integration, and what to write to the notification log afterwards. */
export interface NotificationUpdate extends Identities {
  readonly reason: NotificationReason
  /** The fingerprints of the alerts that are new to the integration. Becomes `Delivery.added`. */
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
  /**
   * Whether the integration has received a message from the group itself, not just a digest, since the group began to
   * fire.
   */
  readonly hasIncident: boolean
  /**
   * The time at which the integration was last notified of this group. Undefined if the notification log has no entry.
   */
  readonly lastNotified: Instant | undefined
}

interface UpdateContext {
  readonly last: LastNotification | undefined
  readonly sendResolved: boolean
  /** Whether all firing alerts are acknowledged. If so, changes are sent, but repeats are not. */
  readonly isAcknowledged?: boolean
  /**
   * For the resend of a dead letter: the fingerprints of the alerts that the message must name, even if they have
   * resolved.
   */
  readonly unsent?: readonly string[] | undefined
}

/** Returns what an integration has to be notified of, or undefined if it has already been notified of everything. */
export function findUpdate(notification: Notification, context: UpdateContext): NotificationUpdate | undefined {
  const { last, sendResolved, isAcknowledged, unsent } = context
  const { groupKey, now, path, renotify } = notification
  const alerts = alertsFor(last, notification)
  const firing = alerts.filter((alert) => !isResolvedAt(alert, now))
  const allResolved = firing.length === alerts.length ? [] : alerts.filter((alert) => isResolvedAt(alert, now))
  const isOwedAlert = ({ labels }: Alert): boolean => unsent?.includes(labels.fingerprint) === true
  // In the resolution of a digest, every resolved alert is news, whatever the entry lists: `OpenDigests` includes only
  // resolutions that are owed.
  const isNews = (alert: Alert): boolean =>
    isOwedAlert(alert) || path.kind === 'digest resolution' || !last?.postdates(alert)
  const resolved = allResolved.filter(isNews)
  if (firing.length + resolved.length === 0) return undefined

  const paging = dueAlerts(notification)
  const isQuiet = isAcknowledged || paging.length === 0
  const news = notificationReason({
    last,
    firing,
    resolved,
    renotify: isQuiet ? undefined : renotify,
    repeatInterval: isQuiet || notification.isUnconfirmed ? Number.POSITIVE_INFINITY : notification.repeatInterval,
    sendResolved: sendResolved && !awaitsLastResolution(notification, context),
    now,
  })
  const sent = sendResolved ? resolved : []
  const isOwed =
    last === undefined
      ? (path.kind === 'digest' || unsent !== undefined) && firing.length + sent.length > 0
      : unsent !== undefined && [...paging, ...sent].some(isOwedAlert)
  const reason = news ?? (isOwed ? reasonForOwed(firing, resolved) : undefined)
  if (reason === undefined) return undefined
  const isFirst = reason === 'first notification'
  // A resolution that is no news stays in the log only if the last entry lists the alert. Otherwise, the log could
  // claim a resolution that was never sent.
  const logged = allResolved.filter((alert) => isNews(alert) || last?.statusOf(alert.labels))
  return {
    reason,
    ...((reason === 'new alerts added' || notification.repeated) && { added: addedAlerts(firing, notification, last) }),
    alerts: sent.length === 0 ? firing : alerts.filter((alert) => !isResolvedAt(alert, now) || isNews(alert)),
    // Another alert's outage is new too, and must not only edit the message about one that is over.
    previous: isFirst || (last?.allResolvedWhileSuppressed && firing.length > 0) ? undefined : last?.ownData,
    hasIncident: (!isFirst || last?.allResolvedWhileSuppressed === true) && last?.hold?.hasIncident !== false,
    lastNotified: last?.at,
    ...identitiesOf(groupKey, firing, logged),
  }
}

/**
 * Whether resolutions wait until no alert fires any more. A message about some of them would list the others as firing,
 * and so page someone who has nothing to do: a step at which no alert is due, for example because all are acknowledged.
 */
export function awaitsLastResolution(
  notification: Notification,
  { isAcknowledged }: Pick<UpdateContext, 'isAcknowledged'>,
): boolean {
  return notification.path.step !== undefined && (isAcknowledged || dueAlerts(notification).length === 0)
}

/** Returns the firing alerts of a notification. Leaves out those that are not due. */
function dueAlerts({ notDue: fingerprints, alerts, now }: Notification): readonly Alert[] {
  const notDue = new Set(fingerprints)
  return alerts.filter((alert) => !isResolvedAt(alert, now) && !notDue.has(alert.labels.fingerprint))
}

/**
 * Returns the alerts of a notification that an integration may get, given its last entry. An alert that is not due is
 * included only if the entry lists its present outage, or if its resolution is needed.
 */
export function alertsFor(last: LastNotification | undefined, notification: Notification): readonly Alert[] {
  const { alerts, now } = notification
  if (!notification.notDue?.length) return alerts
  const notDue = new Set(notification.notDue)
  const isOwed = (alert: Alert) =>
    (last?.statusOf(alert.labels) === 'firing' &&
      (isResolvedAt(alert, now) || !last.resolvedWhileSuppressed(alert.labels))) ||
    last?.needsResolution(alert, now)
  return alerts.filter((alert) => !notDue.has(alert.labels.fingerprint) || isOwed(alert))
}

/**
 * Returns the firing alerts whose resolutions another instance has just reported. The same resolutions are on their way
 * to this instance.
 */
export function justResolved(last: LastNotification | undefined, { alerts, now }: Notification): readonly Alert[] {
  const receivedAt = last?.receivedAt
  if (last === undefined || receivedAt === undefined || now - last.repeatsFrom > resolutionLag) return []
  return alerts.filter(
    (alert) =>
      !isResolvedAt(alert, now) && alert.updatedAt.at < receivedAt && last.statusOf(alert.labels) === 'resolved',
  )
}

/**
 * Whether another instance of the cluster has notified of all these alerts since the group was flushed. That instance
 * may have sent newer states of the alerts, so the receiver must not get the older ones now. The group's next flush
 * compares again.
 */
export function isOutdatedBy(last: LastNotification | undefined, notification: Notification): boolean {
  if (last?.receivedAt === undefined || last.receivedAt <= notification.now) return false
  return alertsFor(last, notification).every(({ labels }) => last.statusOf(labels) !== undefined)
}

/**
 * Returns the fingerprints of the firing alerts that are new to the integration. If the integration already knows all
 * of them as firing, returns those that have started to fire again since the last notification.
 */
function addedAlerts(
  firing: readonly Alert[],
  { repeated, path }: Notification,
  last: LastNotification | undefined,
): ReadonlySet<string> {
  const known = new Set(path.fallbacks.length === 0 ? repeated : [])
  const unlisted = firing.filter(
    ({ labels }) =>
      (last?.statusOf(labels) !== 'firing' || last.resolvedWhileSuppressed(labels)) && !known.has(labels.fingerprint),
  )
  const added = unlisted.length > 0 ? unlisted : firing.filter(({ startsAt }) => last && startsAt.at > last.at)
  return new Set(added.map(({ labels }) => labels.fingerprint))
}

function reasonForOwed(firing: readonly Alert[], resolved: readonly Alert[]): NotificationReason {
  return firing.length === 0 ? 'all alerts resolved' : resolved.length > 0 ? 'some alerts resolved' : 'new alerts added'
}
