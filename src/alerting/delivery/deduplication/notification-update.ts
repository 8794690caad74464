// Finds out what an integration has not been notified of yet. Compares a group's notification with the integration's
// entry in the notification log. The functions are pure.

import { type Alert, isResolvedAt } from '../../../model/alert.ts'
import { isFromOutbox } from '../../../model/delivery-path.ts'
import type { DeliveryData, Notification, NotificationReason } from '../../../model/notification.ts'
import { type Duration, type Instant, second } from '../../../model/time/instant.ts'
import { type Identities, identitiesOf, type LastNotification } from '../../notification-log/last-notification.ts'
import { type ComparedAlerts, dueAlerts, type IntegrationState, notificationReason } from './notification-reason.ts'

/** How much later than another instance this one may learn that an alert has resolved. */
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
  /** What the integration stored with the group's last message, such as its id. Undefined for a first notification. */
  readonly previous: DeliveryData | undefined
  /** Whether the group has sent the integration a message of its own, and not only a digest, since it began to fire. */
  readonly hasIncident: boolean
  /** When the integration was last notified of this group. Undefined if the notification log has no entry. */
  readonly lastNotified: Instant | undefined
  /** See `Delivery`. */
  readonly returnedAt?: Instant
}

interface UpdateContext extends IntegrationState {
  /** When a person sends a dead letter again: the fingerprints of the alerts that it must name, even if resolved. */
  readonly unsent?: readonly string[] | undefined
}

/** Returns what an integration has to be notified of, or undefined if it has already been notified of everything. */
export function findUpdate(notification: Notification, context: UpdateContext): NotificationUpdate | undefined {
  const sorted = sortAlerts(notification, context)
  if (sorted.firing.length + sorted.resolved.length === 0) return undefined
  const reason = notificationReason(notification, sorted, context) ?? reasonForUnsent(notification, sorted, context)
  return reason && buildUpdate({ ...sorted, reason }, notification, context)
}

interface SortedAlerts extends ComparedAlerts {
  /** `firing` and `resolved` in the order of the notification. */
  readonly both: readonly Alert[]
  /** The resolved alerts that the new log entry lists: `resolved`, and those that the last entry lists too. */
  readonly logged: readonly Alert[]
}

function sortAlerts(notification: Notification, { last, unsent }: UpdateContext): SortedAlerts {
  const { path, now } = notification
  const alerts = alertsFor(last, notification)
  const firing = alerts.filter((alert) => !isResolvedAt(alert, now))
  if (firing.length === alerts.length) return { firing, resolved: [], both: firing, logged: [] }
  // `OpenDigests` includes only resolutions that it has not sent, so the log entry need not be asked.
  const isUnsent = (alert: Alert): boolean =>
    unsent?.includes(alert.labels.fingerprint) || path.kind === 'digest resolution' || !last?.postdates(alert)
  const both = alerts.filter((alert) => !isResolvedAt(alert, now) || isUnsent(alert))
  const logged = alerts.filter((alert) => isResolvedAt(alert, now) && (isUnsent(alert) || last?.statusOf(alert.labels)))
  return { firing, resolved: both.filter((alert) => isResolvedAt(alert, now)), both, logged }
}

/**
 * A digest and a dead letter have alerts that never arrived, which are sent even if the log sees no reason. `DiskFull`
 * is refused at 10:00, and resolves at 10:30. Its dead letter, sent again at 11:00, reports it as resolved.
 */
function reasonForUnsent(
  notification: Notification,
  { firing, resolved }: ComparedAlerts,
  { last, sendResolved, unsent }: UpdateContext,
): NotificationReason | undefined {
  const resolutions = sendResolved ? resolved : []
  const isNamed = ({ labels }: Alert): boolean => unsent?.includes(labels.fingerprint) === true
  const isNeeded =
    last === undefined
      ? (notification.path.kind === 'digest' || unsent !== undefined) && firing.length + resolutions.length > 0
      : unsent !== undefined && [...dueAlerts(notification), ...resolutions].some(isNamed)
  if (!isNeeded) return undefined
  return firing.length === 0 ? 'all alerts resolved' : resolved.length > 0 ? 'some alerts resolved' : 'new alerts added'
}

function buildUpdate(
  { reason, firing, both, logged }: SortedAlerts & Pick<NotificationUpdate, 'reason'>,
  notification: Notification,
  { last, sendResolved }: UpdateContext,
): NotificationUpdate {
  const isFirst = reason === 'first notification'
  const hadEnded = last?.allResolvedWhileSuppressed === true
  const alerts = sendResolved ? both : firing
  const returnedAt = last && latestReturn(alerts, notification, last)
  return {
    reason,
    ...((reason === 'new alerts added' || notification.repeated) && { added: addedAlerts(firing, notification, last) }),
    alerts,
    // db-1 resolves under a silence, and db-2 fires an hour later. That needs a new message, not an edit of db-1's.
    previous: isFirst || (hadEnded && firing.length > 0) ? undefined : last?.ownData,
    hasIncident: (!isFirst || hadEnded) && last?.hold?.hasIncident !== false,
    lastNotified: last?.at,
    ...(returnedAt && { returnedAt }),
    ...identitiesOf(notification.groupKey, firing, logged),
  }
}

/**
 * Returns the latest start among the alerts that have returned since the last notification, or 0. A resolved alert
 * counts without `isMaybeResolved`, which is only true from its second attempt on.
 */
function latestReturn(alerts: readonly Alert[], { now, path }: Notification, last: LastNotification): Instant {
  let latest = 0
  for (const alert of isFromOutbox(path) ? [] : alerts) {
    const { labels, startsAt } = alert
    if (startsAt.at <= Math.max(latest, last.at) || last.statusOf(labels) !== 'firing') continue
    if (isResolvedAt(alert, now) || last.isMaybeResolved(labels)) latest = startsAt.at
  }
  return latest
}

/**
 * Returns the alerts that an integration may get. It gets one in `notDue` only if it already has it as firing: an
 * acknowledged db-1 stays in the messages to a step that was paged for it, but is not sent to a later step.
 */
export function alertsFor(last: LastNotification | undefined, notification: Notification): readonly Alert[] {
  const { alerts, now } = notification
  if (!notification.notDue?.length) return alerts
  const notDue = new Set(notification.notDue)
  const isKnown = (alert: Alert) =>
    (last?.statusOf(alert.labels) === 'firing' &&
      (isResolvedAt(alert, now) || !last.resolvedWhileSuppressed(alert.labels))) ||
    last?.needsResolution(alert, now)
  return alerts.filter((alert) => !notDue.has(alert.labels.fingerprint) || isKnown(alert))
}

/**
 * Returns the alerts that fire here, but that another instance has just reported as resolved. Prometheus posts the end
 * of `DiskFull` to A at 10:00:00, and to B a second later. If B flushes in between, it must not page again.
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
 * Whether another instance has sent all these alerts since this flush. B flushes `DiskFull` as firing at 10:00 and
 * waits for its turn. A sends it as resolved at 10:00:10. B must not send its older state after that.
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
      (last?.statusOf(labels) !== 'firing' || last.resolvedSince(labels)) && !known.has(labels.fingerprint),
  )
  const added = unlisted.length > 0 ? unlisted : firing.filter(({ startsAt }) => last && startsAt.at > last.at)
  return new Set(added.map(({ labels }) => labels.fingerprint))
}
