// Finds out what an integration has not been notified of yet. Compares a group's notification with the integration's
// entry in the notification log. The functions are pure.

import { type Alert, type AlertStatus, isResolvedAt } from '../../../model/alert.ts'
import { alertNameLabel, type LabelSet } from '../../../model/labels/label-set.ts'
import { digestName } from '../../../model/notice.ts'
import type { DeliveryData, Notification, NotificationReason } from '../../../model/notification.ts'
import type { Instant } from '../../../model/time/instant.ts'
import { importedIdentity, isImported, portableIdentity } from '../../notification-log/notification-log-snapshot.ts'
import { type LastNotification, notificationReason } from './notification-reason.ts'

/** What to send to an integration, and what to write to the notification log afterwards. */
export interface NotificationUpdate {
  readonly reason: NotificationReason
  /** See `Delivery.added`. */
  readonly added?: ReadonlySet<string>
  /**
   * The alerts to send. They do not include resolved alerts if the integration has `send_resolved: false`, so the list
   * may be empty.
   */
  readonly alerts: readonly Alert[]
  /**
   * The data that the integration stored with its last notification of this group. Undefined for a first notification.
   */
  readonly previous: DeliveryData | undefined
  /** When the integration was last notified of this group. Undefined if the notification log has no entry. */
  readonly lastNotified: Instant | undefined
  /** The identities of all firing alerts, for the notification log. `resolved` has those of all resolved alerts. */
  readonly firing: readonly string[]
  readonly resolved: readonly string[]
}

export interface LoggedNotification extends LastNotification {
  readonly data?: DeliveryData
  /** When this instance received the entry from another member of the cluster. Undefined if this instance wrote the entry itself. */
  readonly receivedAt?: Instant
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
  /** Whether the notification has alerts that have waited, and must be named even if they have ended. */
  readonly isOwed?: boolean
}

/** Returns what an integration has to be notified of, or undefined if it has already been notified of everything. */
export function findUpdate(
  notification: Notification,
  {
    last,
    sendResolved,
    isAcknowledged,
    isOwed = notification.digestOf !== undefined && last === undefined,
  }: UpdateContext,
): NotificationUpdate | undefined {
  const { now, escalation } = notification
  const alerts = alertsFor(last, notification)
  const firing = alerts.filter((alert) => !isResolvedAt(alert, now))
  const withheld = escalation && new Set(escalation.withheld)
  const paging = withheld ? firing.filter(({ labels }) => !withheld.has(labels.fingerprint)) : firing
  const isQuiet = isAcknowledged || (withheld !== undefined && paging.length === 0)
  const repeatInterval = isQuiet ? Number.POSITIVE_INFINITY : notification.repeatInterval
  const resolved = firing.length === alerts.length ? [] : alerts.filter((alert) => isResolvedAt(alert, now))
  const identities = identify(firing, resolved, loggedIdentity(notification))
  // An entry that was imported from Alertmanager identifies alerts by Alertmanager's hashes.
  const compared =
    !notification.isNotice && last !== undefined && isImported(last)
      ? identify(firing, resolved, importedIdentity)
      : identities
  const news = notificationReason({
    last: last && inOwnTime(last),
    ...compared,
    silenceEndedAt: isQuiet ? undefined : notification.silenceEndedAt,
    repeatInterval,
    sendResolved,
    now,
  })
  const isNewEpisode =
    !isQuiet && escalation !== undefined && paging.some((alert) => isEscalatedAgain(alert, notification, last))
  const reason = news ?? (isOwed || isNewEpisode ? reasonForOwed(firing, resolved) : undefined)
  if (reason === undefined) return undefined
  return {
    reason,
    ...(reason === 'new alerts added' && { added: new Set(identities.firing).difference(new Set(last?.firing)) }),
    alerts: sendResolved ? alerts : firing,
    previous: reason === 'first notification' ? undefined : last?.data,
    lastNotified: last?.at,
    ...identities,
  }
}

/** Returns the alerts of a notification that an integration with this entry may get. See `Escalation.withheld`. */
export function alertsFor(last: LastNotification | undefined, notification: Notification): readonly Alert[] {
  const { alerts, escalation } = notification
  if (escalation === undefined || escalation.withheld.length === 0) return alerts
  const withheld = new Set(escalation.withheld)
  const stateOf = loggedStates(last, notification)
  return alerts.filter(({ labels }) => !withheld.has(labels.fingerprint) || stateOf(labels) === 'firing')
}

/** Whether an entry is from before the episode of an escalated alert. It may list the alert as firing, because no flush has seen it end. */
export function isEscalatedAgain(
  { startsAt }: Alert,
  { escalation }: Notification,
  last: LastNotification | undefined,
): boolean {
  // The start alone would not do, because it is the client's.
  return escalation !== undefined && last !== undefined && last.at < Math.min(escalation.waitedFrom, startsAt.at)
}

function reasonForOwed(firing: readonly Alert[], resolved: readonly Alert[]): NotificationReason {
  return firing.length === 0 ? 'all alerts resolved' : resolved.length > 0 ? 'some alerts resolved' : 'new alerts added'
}

/** If another member with a fast clock has notified, its time would delay the next repeated notification, so the time of receipt counts. */
function inOwnTime(last: LoggedNotification): LastNotification {
  return last.receivedAt === undefined || last.receivedAt >= last.at ? last : { ...last, at: last.receivedAt }
}

/** Returns a function that says in which state an entry lists an alert, if it does. */
export function loggedStates(
  last: Pick<LastNotification, 'firing' | 'resolved'> | undefined,
  notification: Pick<Notification, 'isNotice'>,
): (labels: LabelSet) => AlertStatus | undefined {
  if (last === undefined) return () => undefined
  const [firing, resolved] = [new Set(last.firing), new Set(last.resolved)]
  const identityOf = identityIn(last, notification)
  return (labels) => {
    const identity = identityOf(labels)
    return firing.has(identity) ? 'firing' : resolved.has(identity) ? 'resolved' : undefined
  }
}

/** Returns how an existing entry identifies alerts. One that was imported from Alertmanager has Alertmanager's hashes. */
export function identityIn(
  last: Pick<LastNotification, 'firing' | 'resolved'>,
  notification: Pick<Notification, 'isNotice'>,
): (labels: LabelSet) => string {
  return !notification.isNotice && isImported(last) ? importedIdentity : loggedIdentity(notification)
}

/**
 * Whether another member of the cluster has notified of all these alerts since the group was flushed. That member may have sent newer
 * states of the alerts, so the receiver must not get the older ones now. The group's next flush compares again.
 */
export function isOutdatedBy(last: LoggedNotification | undefined, notification: Notification): boolean {
  if (last?.receivedAt === undefined || last.receivedAt <= notification.now) return false
  const stateOf = loggedStates(last, notification)
  return alertsFor(last, notification).every(({ labels }) => stateOf(labels) !== undefined)
}

/** Returns how the notification log identifies the alerts of a notification. */
function loggedIdentity({ isNotice }: Pick<Notification, 'isNotice'>): (labels: LabelSet) => string {
  // The alerts of a notice are not in the alert store, so their labels are unknown when the entry is sent to other members.
  return isNotice ? identityInNotice : fingerprintOf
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
