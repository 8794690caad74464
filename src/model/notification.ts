// A notification: the alerts of a group at one flush, and why they are sent.

import { type Alert, isResolvedAt } from './alert.ts'
import { type DeliveryPath, type Destination, fallbackFor, keyOf } from './delivery-path.ts'
import type { IntegrationRef } from './integration-name.ts'
import type { LabelSet } from './labels/label-set.ts'
import type { MessageStyle } from './message/message-style.ts'
import type { Duration, Instant } from './time/instant.ts'

/**
 * Why a notification is sent. These texts are part of the payload, and are those of Alertmanager's notify/notify.go
 * (NotifyReason).
 */
export type NotificationReason =
  | 'first notification'
  | 'new alerts added'
  | 'some alerts resolved'
  | 'all alerts resolved'
  | 'repeat interval elapsed'
  /** Only Tocsin has these: see `Renotification`. */
  | 'silence ended'
  | 'acknowledgement ended'
  | 'suppression ended'
  | 'shift began'

/** An event after which firing alerts are sent again to each integration that was last notified before `at`. */
export interface Renotification {
  readonly at: Instant
  readonly reason: NotificationReason
}

/** The repeat interval of a notification that is never repeated. It is finite, so that JSON can store it. */
export const noRepeats: Duration = Number.MAX_SAFE_INTEGER

/** Returns the fingerprints of the alerts that a notification calls firing. */
export function firingIn({ alerts, now }: Notification): ReadonlySet<string> {
  return new Set(alerts.flatMap((alert) => (isResolvedAt(alert, now) ? [] : alert.labels.fingerprint)))
}

/** Returns the receiver that the route or the step names, even if the message goes to a member or a fallback. */
export function namedReceiver({ path, receiver }: Destination): string {
  return path.rota?.name ?? fallbackFor(path) ?? receiver
}

/** Returns the receiver of the route at which a path begins. */
export function routeReceiverOf(destination: Destination): string {
  return destination.path.step?.from ?? namedReceiver(destination)
}

/** Returns the notification as it goes to a destination. */
export function addressedTo(notification: Notification, { path, receiver }: Destination): Notification {
  return { ...notification, path, groupKey: keyOf(path), receiver }
}

/** Returns the notification with the latest of its own renotification and these. */
export function withLatestRenotify(
  notification: Notification,
  others: readonly (Renotification | undefined)[],
): Notification {
  let { renotify } = notification
  for (const other of others) if (other !== undefined && other.at > (renotify?.at ?? 0)) renotify = other
  return renotify === notification.renotify ? notification : { ...notification, renotify }
}

/**
 * Why a notification could not be sent. These are the values of the `reason` label of
 * alertmanager_notifications_failed_total, as in Alertmanager's notify/util.go (Reason).
 */
export type FailureReason =
  | 'other'
  | 'clientError'
  | 'serverError'
  | 'contextCanceled'
  | 'contextDeadlineExceeded'
  | 'authError'
  | 'rateLimited'
  | 'templateError'
  | 'fileReadError'
  | 'configError'
  | 'encodingError'
  | 'requestError'
  | 'missingContext'

/** What went wrong with a notification that was sent all the same: a recipient was refused, or a field was lost. */
export interface DeliveryProblem {
  readonly reason: FailureReason
  /** A sentence without secrets that says what was lost, and why. */
  readonly error: string
}

/** How far a mail has got with its recipients. */
export interface MailProgress {
  /** Those that need no further attempt, because they were accepted or refused permanently. */
  readonly done: readonly string[]
  /** Those that were refused for now. */
  readonly deferred: readonly string[]
}

/** Says that a mail server has accepted a mail for some recipients, and has refused others for now. */
export interface Deferral {
  readonly progress: MailProgress
  /** The replies for the deferred recipients. */
  readonly error: string
}

/** Returns one problem that stands for all, with the reason of the first. Returns undefined if there is none. */
export function joinProblems(problems: readonly DeliveryProblem[] = []): DeliveryProblem | undefined {
  const [first] = problems
  return first && { reason: first.reason, error: problems.map(({ error }) => error).join('; ') }
}

/** The alerts of a group at one flush. Immutable: a pipeline stage that removes alerts returns a copy. */
export interface Notification {
  /** `keyOf(path)`. It begins with the route's key and the group's labels, such as `{}/{team="db"}:{alertname="X"}`. */
  readonly groupKey: string
  readonly groupLabels: LabelSet
  readonly routeId: string
  readonly routeLabels: LabelSet
  readonly receiver: string
  readonly path: DeliveryPath
  /**
   * The fingerprints of the alerts that are not due: at a step, or while they wait for resends. An integration gets
   * such an alert only if it has it as firing already.
   */
  readonly notDue?: readonly string[]
  /**
   * In a digest, the integration whose rate limit has held the alerts. In the resolution of a digest, the integration
   * that has accepted the digest.
   */
  readonly digestOf?: IntegrationRef | undefined
  /** In a digest: the fingerprints of the alerts that its integration has from an earlier message. */
  readonly repeated?: readonly string[]
  readonly repeatInterval: Duration
  readonly renotify?: Renotification | undefined
  /**
   * True if its alerts would have timed out, had their resends been able to arrive. They are not repeated, or a dead
   * man's switch would stay quiet.
   */
  readonly isUnconfirmed?: boolean
  /**
   * On a route that escalates: when the step after this receiver is due, and how long after it. A rate limit must send
   * a page before that.
   */
  readonly nextStep?: { readonly at: Instant; readonly after: Duration }
  /** Whether integrations are notified of resolved alerts even if these alerts are suppressed. */
  readonly notifyResolvedWhenMuted: boolean
  readonly muteTimeIntervals: readonly string[]
  readonly activeTimeIntervals: readonly string[]
  /** The time of the flush. All decisions about this notification are based on this time. */
  readonly now: Instant
  /** How long after `now` the group is flushed again. An attempt to send the notification may take this long. */
  readonly untilNextFlush: Duration
  /** The number of this flush. The first flush of a group has the number 1. */
  readonly flush: number
  /** The alerts, sorted by compareAlerts. The endsAt of a firing alert is zeroTimestamp. */
  readonly alerts: readonly Alert[]
}

/**
 * The data that an integration stores about a message, such as the message's id. With this data, the next notification
 * can update the message.
 */
export type DeliveryData = Readonly<Record<string, string | number>>

/**
 * The part of a notification that one integration has to send. `alerts` does not include resolved alerts if the
 * integration has `send_resolved: false`.
 */
export interface Delivery {
  readonly notification: Notification
  readonly alerts: readonly Alert[]
  readonly reason: NotificationReason
  /**
   * The fingerprints of the alerts that are new to the integration. If it is absent, all are in a first notification,
   * and none in a later one.
   */
  readonly added?: ReadonlySet<string> | undefined
  readonly style?: MessageStyle | undefined
  /** Identifies the group and the integration: the key of their entry in the notification log. */
  readonly logKey: string
  /** Present if a mail is retried for some of its recipients. */
  readonly progress?: MailProgress | undefined
  /**
   * The page on which the alerts can be acknowledged. Absent unless the receiver has `acknowledge_links`, and an alert
   * fires.
   */
  readonly acknowledgeURL?: string | undefined
  /** Who has acknowledged firing alerts, such as `day-shift (2 of 3 alerts)`. Absent if no one has. */
  readonly acknowledgedBy?: string | undefined
  /** The notes of these acknowledgements, in one line. */
  readonly acknowledgedNote?: string | undefined
  /** When the first of these acknowledgements runs out. Absent if all last until their alerts resolve. */
  readonly acknowledgedUntil?: Instant | undefined
  /** When the integration was last notified of the group. Undefined if the notification log has no entry. */
  readonly lastNotified?: Instant
  /**
   * When one of the alerts has last fired again, if its earlier resolution is not in the notification log. If an alert
   * flaps while no attempt is confirmed, only this time tells its notifications apart.
   */
  readonly returnedAt?: Instant
  /** What the integration stored with the group's last message. Undefined for the first notification. */
  readonly previous?: DeliveryData
}
