// Finds out what an integration has not been notified of yet. Compares a group's notification with the integration's
// entry in the notification log. The functions are pure.

import { type Alert, type AlertStatus, isResolvedAt } from '../../../model/alert.ts'
import { alertNameLabel, type LabelSet } from '../../../model/labels/label-set.ts'
import { digestName } from '../../../model/notice.ts'
import type { DeliveryData, Notification, NotificationReason } from '../../../model/notification.ts'
import { isFromOutbox } from '../../../model/origin.ts'
import type { Instant } from '../../../model/time/instant.ts'
import { importedIdentity, isImported, portableIdentity } from '../../notification-log/notification-log-snapshot.ts'
import { holdIn, ownData } from './entry-data.ts'
import { type LastNotification, notificationReason } from './notification-reason.ts'

/** What to send to an integration, and what to write to the notification log afterwards. */
export interface NotificationUpdate {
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
  /** The identities of all firing alerts, for the notification log. `resolved` has those of all resolved alerts. */
  readonly firing: readonly string[]
  readonly resolved: readonly string[]
}

export interface LoggedNotification extends LastNotification {
  readonly data?: DeliveryData
  /** See `LogEntry.flushedAt`. */
  readonly flushedAt?: Instant
  /** When this instance received the entry from another member of the cluster. Undefined if this instance wrote the entry itself. */
  readonly receivedAt?: Instant
  /** See `LogEntry.replacedFiring`. */
  readonly replacedFiring?: readonly string[]
  /** The name of the member that has notified, if it is known. */
  readonly sender?: string
}

/** Says whether another member of the cluster sent the last notification, and which one. */
export function senderOf(last: LoggedNotification | undefined): {
  readonly isSentByOther: boolean
  readonly sender?: string
} {
  if (last?.receivedAt === undefined) return { isSentByOther: false }
  return { isSentByOther: true, ...(last.sender !== undefined && { sender: last.sender }) }
}

interface UpdateContext {
  readonly last: LoggedNotification | undefined
  readonly sendResolved: boolean
  /** Whether all firing alerts are acknowledged. Then only changes are sent. */
  readonly isAcknowledged?: boolean
  /** The fingerprints of alerts that have waited, and must be named even if they have ended. */
  readonly owed?: readonly string[] | undefined
}

/** Returns what an integration has to be notified of, or undefined if it has already been notified of everything. */
export function findUpdate(notification: Notification, context: UpdateContext): NotificationUpdate | undefined {
  const { last, sendResolved, isAcknowledged, owed } = context
  const { now, origin, renotify } = notification
  const isNotice = isFromOutbox(origin)
  const alerts = alertsFor(last, notification)
  const firing = alerts.filter((alert) => !isResolvedAt(alert, now))
  const ended = firing.length === alerts.length ? [] : alerts.filter((alert) => isResolvedAt(alert, now))
  const isOwedAlert = ({ labels }: Alert): boolean => owed?.includes(labels.fingerprint) === true
  // `OpenDigests` knows which ends are owed, even if the last message has left their alerts out.
  const isEarlier =
    ended.length > 0 && last !== undefined && origin.kind !== 'digest end' ? earlierEnds(last, isNotice) : () => false
  const isNewEnd = (alert: Alert): boolean => isOwedAlert(alert) || !isEarlier(alert)
  const resolved = ended.filter(isNewEnd)
  if (firing.length + resolved.length === 0) return undefined

  const withheld = origin.kind === 'step' ? new Set(origin.withheld) : undefined
  const paging = withheld ? firing.filter(({ labels }) => !withheld.has(labels.fingerprint)) : firing
  const isQuiet = isAcknowledged || (withheld !== undefined && paging.length === 0)
  const hold = holdIn(last?.data)
  const identityOf = identityIn(last, isNotice)
  const compared = identify(firing, resolved, identityOf)
  const news = notificationReason({
    // What was held in this very millisecond may have preceded the reason to notify again.
    last: last && { ...last, at: Math.min(notifiedAt(last), hold && last.at === now ? now - 1 : last.at) },
    // A digest may have reported the last end, but it cannot close the incident of the group.
    ...(hold?.hasIncident && { isOpen: true }),
    ...compared,
    // A new shift takes over what is acknowledged, too.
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
  const ownIdentity = identityIn(undefined, isNotice)
  // An earlier end that the entry lacks may never have been sent, because it was suppressed.
  const statusOf = loggedStates(resolved.length === ended.length ? undefined : last, isNotice)
  const logged = ended.filter((alert) => isNewEnd(alert) || statusOf(alert.labels))
  const identities =
    identityOf === ownIdentity && resolved.length === logged.length ? compared : identify(firing, logged, ownIdentity)
  return {
    reason,
    ...((reason === 'new alerts added' || notification.repeated) && { added: addedAlerts(firing, notification, last) }),
    alerts: !sendResolved
      ? firing
      : resolved.length === ended.length
        ? alerts
        : alerts.filter((alert) => !isResolvedAt(alert, now) || isNewEnd(alert)),
    previous: isFirst ? undefined : ownData(last?.data),
    hasIncident: !isFirst && hold?.hasIncident !== false,
    lastNotified: last?.at,
    ...identities,
  }
}

/** An alert that the entry lists is new only if it is the reason of the notification: it has ended unreported, and fires again. */
function addedAlerts(
  firing: readonly Alert[],
  { origin, repeated, fallbackFor }: Notification,
  last: LastNotification | undefined,
): ReadonlySet<string> {
  const statusOf = loggedStates(last, isFromOutbox(origin))
  const known = new Set(fallbackFor === undefined ? repeated : [])
  const unlisted = firing.filter(({ labels }) => statusOf(labels) !== 'firing' && !known.has(labels.fingerprint))
  const added = unlisted.length > 0 ? unlisted : firing.filter(({ startsAt }) => last && startsAt.at > last.at)
  return new Set(added.map(({ labels }) => labels.fingerprint))
}

/**
 * Returns a function that says whether the last notification was made after an alert had ended, and had no reason to call it firing. The alert
 * would have left its group by now, had not another integration failed, or this member been away.
 */
function earlierEnds(last: LoggedNotification, isNotice: boolean): (alert: Alert) => boolean {
  const statusOf = loggedStates(last, isNotice)
  const formerStatusOf = replacedStates(last, isNotice)
  const madeAt = last.flushedAt ?? last.at
  const hasIncident = holdIn(last.data)?.hasIncident
  return ({ labels, updatedAt, endsAt }) => {
    const status = statusOf(labels) ?? formerStatusOf(labels)
    // An alert expires without an update. A digest may have reported or dropped it, but it cannot close the incident of the group.
    if (hasIncident && endsAt.at > madeAt) return false
    return status === 'resolved' ? updatedAt.at <= madeAt : status === undefined && updatedAt.at < madeAt
  }
}

/**
 * Returns a function that says whether the end of an alert is owed, even if its receipt is not open. It was overlooked, or it closes the group's
 * incident, which a digest cannot. Once digests have reported or dropped all alerts of the entry, any end will do for that.
 */
export function owedEnds(last: LoggedNotification | undefined, now: Instant): (alert: Alert) => boolean {
  const isOverlooked = overlookedEnds(last)
  if (last === undefined || !holdIn(last.data)?.hasIncident) return isOverlooked
  const statusOf = loggedStates(last, false)
  return (alert) =>
    isOverlooked(alert) ||
    (isResolvedAt(alert, now) && (last.firing.length === 0 || statusOf(alert.labels) === 'firing'))
}

/** Returns a function that says whether another member has notified without an alert that had just ended, because it has never had the alert. */
export function overlookedEnds(last: LoggedNotification | undefined): (alert: Alert) => boolean {
  if (last?.replacedFiring === undefined) return () => false
  const [statusOf, formerStatusOf] = [loggedStates(last, false), replacedStates(last, false)]
  return (alert) => isResolvedAt(alert, last.at) && !statusOf(alert.labels) && !!formerStatusOf(alert.labels)
}

function replacedStates(
  { replacedFiring: firing }: LoggedNotification,
  isNotice: boolean,
): ReturnType<typeof loggedStates> {
  return loggedStates(firing && { firing, resolved: [] }, isNotice)
}

/** Returns the alerts of a notification that an integration with this entry may get. See `StepOrigin.withheld`. */
export function alertsFor(
  last: LoggedNotification | undefined,
  { alerts, origin, now }: Notification,
): readonly Alert[] {
  if (origin.kind !== 'step' || origin.withheld.length === 0) return alerts
  const withheld = new Set(origin.withheld)
  const statusOf = loggedStates(last, false)
  const isOwedEnd = owedEnds(last, now)
  const isOwed = (alert: Alert): boolean => statusOf(alert.labels) === 'firing' || isOwedEnd(alert)
  return alerts.filter((alert) => !withheld.has(alert.labels.fingerprint) || isOwed(alert))
}

function reasonForOwed(firing: readonly Alert[], resolved: readonly Alert[]): NotificationReason {
  return firing.length === 0 ? 'all alerts resolved' : resolved.length > 0 ? 'some alerts resolved' : 'new alerts added'
}

/** Returns the time from which the repeat interval counts. */
export function notifiedAt({ at, receivedAt = at, data }: LoggedNotification): Instant {
  const hold = holdIn(data)
  // The time of a member with a fast clock would delay the repeat.
  return (hold?.isDropped ? hold.sentAt : undefined) ?? Math.min(at, receivedAt)
}

/** Returns a function that says in which state an entry lists an alert, if it does. `Receipts` says what the integration really has. */
export function loggedStates(
  last: Pick<LastNotification, 'firing' | 'resolved'> | undefined,
  isNotice: boolean,
): (labels: LabelSet) => AlertStatus | undefined {
  if (last === undefined) return () => undefined
  const [firing, resolved] = [new Set(last.firing), new Set(last.resolved)]
  const identityOf = identityIn(last, isNotice)
  return (labels) => {
    const identity = identityOf(labels)
    return firing.has(identity) ? 'firing' : resolved.has(identity) ? 'resolved' : undefined
  }
}

/** Returns how an entry identifies alerts, or how a new one does. One that has come from Alertmanager, or by gossip, has Alertmanager's hashes. */
export function identityIn(
  last: Pick<LastNotification, 'firing' | 'resolved'> | undefined,
  isNotice: boolean,
): (labels: LabelSet) => string {
  // The alerts of a notice are not in the alert store, so their labels are unknown when the entry is sent to other members.
  if (isNotice) return identityInNotice
  return last !== undefined && isImported(last) ? importedIdentity : fingerprintOf
}

/**
 * Whether another member of the cluster has notified of all these alerts since the group was flushed. That member may have sent newer
 * states of the alerts, so the receiver must not get the older ones now. The group's next flush compares again.
 */
export function isOutdatedBy(last: LoggedNotification | undefined, notification: Notification): boolean {
  if (last?.receivedAt === undefined || last.receivedAt <= notification.now) return false
  const statusOf = loggedStates(last, isFromOutbox(notification.origin))
  return alertsFor(last, notification).every(({ labels }) => statusOf(labels) !== undefined)
}

/** The other labels of a digest's summary change with the alerts that it lists, which is no news. */
function identityInNotice(labels: LabelSet): string {
  return portableIdentity(labels.get(alertNameLabel) === digestName ? labels.only([alertNameLabel]) : labels)
}

function identify(
  firing: readonly Alert[],
  resolved: readonly Alert[],
  identityOf: (labels: LabelSet) => string,
): Pick<NotificationUpdate, 'firing' | 'resolved'> {
  const identitiesOf = (alerts: readonly Alert[]): readonly string[] => alerts.map(({ labels }) => identityOf(labels))
  return { firing: identitiesOf(firing), resolved: identitiesOf(resolved) }
}

function fingerprintOf(labels: LabelSet): string {
  return labels.fingerprint
}
