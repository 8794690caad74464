// A notification for one integration, until it is delivered. The delivery loop asks `Outgoing` what is left to send, so
// it need not know whether the notification comes from a group, an escalation step or the outbox.

import type { AttemptResult } from '../../../integrations/integration.ts'
import { type Alert, compareAlerts, isResolvedAt } from '../../../model/alert.ts'
import { isFromOutbox } from '../../../model/delivery-path.ts'
import type { IntegrationRef } from '../../../model/integration-name.ts'
import { withMarks } from '../../../model/marks.ts'
import { type DeliveryData, firingIn, type MailProgress, type Notification } from '../../../model/notification.ts'
import { type Duration, second } from '../../../model/time/instant.ts'
import { outlastsRepeats } from '../../notification-log/entry-expiry.ts'
import { LastNotification, withIncomplete, withResolutions } from '../../notification-log/last-notification.ts'
import { entryKey } from '../../notification-log/log-entry.ts'
import type { TraceStage } from '../../pipeline/stage.ts'
import { awaitsLastResolution } from '../deduplication/notification-reason.ts'
import {
  alertsFor,
  findUpdate,
  isOutdatedBy,
  justResolved,
  type NotificationUpdate,
} from '../deduplication/notification-update.ts'
import type { DeliverySources } from '../delivery-sources.ts'
import { type DeliveryStatusOf, firingMessage, isOnlyHeld, isOpen } from '../delivery-status.ts'
import type { Sender } from './sender.ts'

/** A notification that has queued for less time is sent as it is. Checking it again costs as much as its flush. */
const maxUncheckedAge: Duration = second

/**
 * Returns undefined if the update may be sent now. Otherwise, adds its alerts to a digest and returns a promise. Once
 * the alerts are on disk, the promise resolves with the data for the notification log. If the write fails, it resolves
 * with undefined, and the alerts are only in memory.
 */
export type HoldUpdate = (
  update: NotificationUpdate,
  notification: Notification,
  integration: IntegrationRef,
) => Promise<DeliveryData | undefined> | undefined

export interface OutgoingSources
  extends Pick<DeliverySources, 'clock' | 'bus' | 'notificationLog' | 'incompleteNames'> {
  /** Whether all firing alerts of a notification are acknowledged. */
  readonly isAcknowledged: (notification: Notification) => boolean
  readonly traceStage?: TraceStage | undefined
  /** Applies the receiver's rate limit. */
  readonly hold: HoldUpdate
  /** Returns the integration's delivery statuses for the alerts of a group. */
  readonly statusesOf: (groupKey: string, integration: IntegrationRef) => DeliveryStatusOf
  /** Returns a notification with the current state of its alerts. */
  readonly refresh: (waiting: Notification) => Notification
  /** Returns a notification without the alerts that have been suppressed since its flush. */
  readonly withoutSuppressed: (waiting: Notification) => Notification
  /** See `IncidentCloser.endedAlertsOf`. */
  readonly endedAlertsOf: (notification: Notification) => readonly Alert[]
  /** Returns a promise to await before `refresh` or `withoutSuppressed`, or undefined if they can answer now. */
  readonly prepare: (waiting: Notification) => Promise<unknown> | undefined
}

/** The result of comparing a notification with the notification log. */
export interface Comparison {
  /** Undefined if there is nothing to send or to record. */
  readonly update: NotificationUpdate | undefined
  readonly last: LastNotification | undefined
  readonly isAcknowledged: boolean
  /** Whether another instance has sent newer states of the alerts: see `isOutdatedBy` and `justResolved`. */
  readonly isOutdated: boolean
  /** Whether resolutions are left for a later message (`awaitsLastResolution`). */
  readonly isPostponed: boolean
}

export class Outgoing {
  readonly integration: IntegrationRef
  /** The key of the entry for this group and integration in the notification log. */
  readonly key: string
  /** Whether the loop retries after a temporary failure. */
  readonly mayRetry: boolean = true
  /** Defined if a mail is retried for some of its recipients. */
  readonly progress: MailProgress | undefined
  /** The attempt under way. The delivery loop sets it. */
  attempt: Promise<unknown> | undefined
  protected readonly sources: OutgoingSources
  #notification: Notification
  #followsAlerts: boolean
  #isCompared = false
  /** The fingerprints that the attempt under way has added to `LogEntry.maybeResolved`. */
  #resolving: ReadonlySet<string> | undefined

  constructor(notification: Notification, integration: IntegrationRef, sources: OutgoingSources) {
    this.integration = integration
    this.key = entryKey(notification.groupKey, integration)
    this.sources = sources
    this.#notification = notification
    this.#followsAlerts = isFromOutbox(notification.path)
  }

  get notification(): Notification {
    return this.#notification
  }

  /**
   * Makes each further attempt send the current state of the alerts, as notices and digests always do. Without this,
   * the retries of a group send the state of its last flush, as in Alertmanager.
   */
  followAlerts(): void {
    this.#followsAlerts = true
  }

  /**
   * Returns a promise to await before `refresh` and `isNeedless`, if they will read the current state of the alerts,
   * and that is not available yet.
   * @param isFailing whether the last attempt has failed. A retry on a route with `escalate` reads that state too
   */
  prepare(isFailing: boolean): Promise<unknown> | undefined {
    const readsAlerts = this.#followsAlerts || this.#isEscalatingRetry(isFailing)
    return readsAlerts ? this.sources.prepare(this.#notification) : undefined
  }

  /** Call this before each comparison. Returns false if no alert is left. */
  refresh(): boolean {
    if (this.#followsAlerts) this.#notification = this.sources.refresh(this.#notification)
    return this.#notification.alerts.length > 0
  }

  /**
   * Call this after a wait in the service's queue. In a storm, a message from 10:00 may leave the queue at 10:04, after
   * someone has silenced its alerts at 10:02. These are left out. Returns a promise if there is anything to check.
   */
  leaveQueue(): Promise<void> | undefined {
    const isRecent = this.sources.clock.now() - this.#notification.now <= maxUncheckedAge
    return isRecent || this.#followsAlerts ? undefined : this.#dropSuppressed()
  }

  /**
   * Whether to give up a retry on a route that escalates, because none of its alerts fires any more. `DiskFull` cannot
   * be sent at 10:00, and resolves at 10:01. A retry at 10:02 would page for nothing.
   */
  isNeedless(isFailing: boolean): boolean {
    if (!this.#isEscalatingRetry(isFailing)) return false
    const firing = firingIn(this.#notification)
    return firing.size > 0 && firing.isDisjointFrom(firingIn(this.sources.refresh(this.#notification)))
  }

  /** Finds out what the integration has to be notified of. */
  compare({ sendResolved }: Pick<Sender, 'sendResolved'>): Comparison {
    const { notificationLog, traceStage } = this.sources
    const notification = this.#notification
    const endSpan = traceStage?.('duplicate', notification)
    const entry = notificationLog.find(notification.groupKey, this.integration)
    const last = entry && new LastNotification(entry)
    const isAcknowledged = this.sources.isAcknowledged(notification)
    const stale = justResolved(last, notification)
    const context = { last, sendResolved, isAcknowledged, unsent: this.unsent() }
    const compared = without(stale, this.#withoutUnsent())
    const plain = findUpdate(compared, context)
    const isClosing = plain?.reason === 'all alerts resolved' && sendResolved && last?.anyResolvedWhileSuppressed
    const found = isClosing ? findUpdate(this.#withWithheld(compared, last), context) : plain
    if (!sendResolved && !this.#isCompared) this.#reportUnsentResolutions(last)
    this.#isCompared = true
    const isOutdated = found === undefined ? stale.length > 0 : isOutdatedBy(last, notification)
    const update = isOutdated ? undefined : found
    endSpan?.(update === undefined ? notification.alerts.length : 0)
    const isPostponed =
      sendResolved &&
      awaitsLastResolution(notification, { isAcknowledged }) &&
      firingIn(notification).size > 0 &&
      notification.alerts.some(
        (alert) => isResolvedAt(alert, notification.now) && last?.statusOf(alert.labels) === 'firing',
      )
    return { update, last, isAcknowledged, isOutdated, isPostponed }
  }

  /**
   * Call this if the comparison has found nothing to send. Returns whether the notification counts as delivered. It
   * does not if another instance has notified since the flush, or if resolutions are postponed, because the next flush
   * must then compare again.
   */
  finishUnsent({ last, isAcknowledged, isOutdated, isPostponed }: Comparison): boolean {
    const { bus, notificationLog } = this.sources
    const { notification, integration } = this
    const { now, repeatInterval } = notification
    // A repeat was due but is not sent, for example because the alerts are acknowledged. The entry must not expire.
    if (last !== undefined && last.at < now - repeatInterval) notificationLog.retain(this.key)
    const alerts = alertsFor(last, notification).map((alert) => ({ fingerprint: alert.labels.fingerprint, by: [] }))
    if (alerts.length === 0) return true
    bus.emit({
      type: 'notification stopped',
      reason: 'duplicate',
      notification,
      alerts,
      integration,
      isAcknowledged,
      isUnsent: notification.alerts.every((alert) => isResolvedAt(alert, now) && !last?.statusOf(alert.labels)),
      ...(last?.sender ?? { isSentByOther: false }),
    })
    return !isOutdated && !isPostponed
  }

  /** Applies the receiver's rate limit: see `HoldUpdate`. */
  hold(update: NotificationUpdate): ReturnType<HoldUpdate> {
    return this.sources.hold(update, this.#notification, this.integration)
  }

  /**
   * Called before each attempt, with its alerts. Notes their resolutions in the log entry at once, because the process
   * may be killed after the service has handled the request.
   */
  attempting(alerts: readonly Alert[]): void {
    const { notificationLog } = this.sources
    const { groupKey, path, now } = this.#notification
    const resolved = isFromOutbox(path) ? [] : alerts.filter((alert) => isResolvedAt(alert, now))
    const last = resolved.length > 0 ? notificationLog.last(groupKey, this.integration) : undefined
    const added = resolved.filter(({ labels }) => last?.statusOf(labels) === 'firing' && !last.isMaybeResolved(labels))
    this.#resolving = added.length > 0 ? new Set(added.map(({ labels }) => labels.fingerprint)) : undefined
    if (this.#resolving) notificationLog.setMaybeResolved(this.key, this.#resolving, true)
  }

  /** Called with the result of each attempt. After a clear failure, undoes `attempting`. */
  attempted(result: AttemptResult): void {
    if (this.#resolving && !result.sent && !result.mayHaveArrived)
      this.sources.notificationLog.setMaybeResolved(this.key, this.#resolving, false)
    this.#resolving = undefined
  }

  /** Writes an update to the notification log. Resolves when it is on disk, or the write has failed or stalls. */
  record(
    { alerts, firing, resolved }: NotificationUpdate,
    { hasLinks }: Pick<Sender, 'hasLinks'>,
    data: DeliveryData | undefined,
  ): Promise<void> {
    const { clock, notificationLog, traceStage, incompleteNames } = this.sources
    const { groupKey, now: flushedAt, notifyResolvedWhenMuted, path, repeatInterval } = this.#notification
    const reported = resolved.length === 0 ? [] : alerts.filter((alert) => isResolvedAt(alert, flushedAt))
    const marked = incompleteNames?.size && firing.length > 0 ? withIncomplete(data, incompleteNames) : data
    const endSpan = traceStage?.('record', this.#notification)
    const written = notificationLog.record({
      groupKey,
      integration: this.integration,
      at: clock.now(),
      flushedAt,
      firing,
      resolved,
      repeatInterval: outlastsRepeats({ path, hasLinks, notifyResolvedWhenMuted }) ? undefined : repeatInterval,
      data: reported.length < resolved.length ? withResolutions(marked, reported) : marked,
    })
    return endSpan === undefined ? written : written.then(() => endSpan(0))
  }

  /** For a dead letter that is sent again: the fingerprints of the alerts that the message must name. */
  protected unsent(): readonly string[] | undefined {
    return undefined
  }

  async #dropSuppressed(): Promise<void> {
    await this.sources.prepare(this.#notification)
    this.#notification = this.sources.withoutSuppressed(this.#notification)
  }

  #isEscalatingRetry(isFailing: boolean): boolean {
    return isFailing && this.#notification.nextStep !== undefined && this.#notification.path.step === undefined
  }

  /**
   * Leaves out the alerts that a step never got, and that are no longer due. db-1 is held for the step's digest at
   * 10:15, so the log lists it. It is acknowledged at 10:16. The step's message about db-2 must not include it.
   */
  #withoutUnsent(): Notification {
    const { groupKey, alerts, now } = this.#notification
    if (!this.#notification.notDue?.length || !this.#notification.path.step) return this.#notification
    const notDue = new Set(this.#notification.notDue)
    const deliveryStatusOf = this.sources.statusesOf(groupKey, this.integration)
    const isUnsent = ({ labels }: Alert): boolean =>
      notDue.has(labels.fingerprint) && !firingMessage(deliveryStatusOf(labels))
    const hasFiring = alerts.some((alert) => !isResolvedAt(alert, now) && !isUnsent(alert))
    // A resolved alert is left out only if it was merely held while others fire, or if this is a dead letter (no
    // `mayRetry`). Otherwise, it closes the step's incident, or the rate limit drops it (`admissionOf`).
    const staysResolved = (alert: Alert): boolean =>
      this.mayRetry && isResolvedAt(alert, now) && !(hasFiring && isOnlyHeld(deliveryStatusOf(alert.labels)))
    return { ...this.#notification, alerts: alerts.filter((alert) => !isUnsent(alert) || staysResolved(alert)) }
  }

  /**
   * db-1 has resolved under a silence, and db-2, the last alert of the group, without one. The message that closes the
   * incident lists both, because some receivers track each alert.
   */
  #withWithheld(notification: Notification, last: LastNotification): Notification {
    const listed = new Set(notification.alerts.map(({ labels }) => labels.fingerprint))
    const withheld = last
      .stillOpenAmong(this.sources.endedAlertsOf(notification))
      .filter(({ labels }) => !listed.has(labels.fingerprint))
    const { marks } = notification.alerts[0] as Alert
    const marked = marks === undefined ? withheld : withheld.map((alert) => withMarks(alert, marks))
    return { ...notification, alerts: [...notification.alerts, ...marked].sort(compareAlerts) }
  }

  #reportUnsentResolutions(last: LastNotification | undefined): void {
    const { bus, statusesOf } = this.sources
    const { integration, notification } = this
    const { groupKey, alerts: all, now } = notification
    const resolved = all.filter((alert) => isResolvedAt(alert, now))
    if (resolved.length === 0) return
    const deliveryStatusOf = statusesOf(groupKey, integration)
    const alerts = resolved.filter(({ labels }) => isOpen(deliveryStatusOf(labels)))
    if (alerts.length > 0) bus.emit({ type: 'end not sent', integration, groupKey, alerts })
    // An alert that is older than the last notification may have been in an earlier one.
    const unsent = resolved.filter(({ labels, startsAt }) => startsAt.at > (last?.at ?? 0) && !last?.statusOf(labels))
    // `finishUnsent` reports a notification that has no other alerts.
    if (unsent.length > 0 && unsent.length < all.length)
      bus.emit({ type: 'alerts ended unsent', integration, notification, alerts: unsent })
  }
}

function without(omitted: readonly Alert[], notification: Notification): Notification {
  if (omitted.length === 0) return notification
  const all = new Set(omitted)
  return { ...notification, alerts: notification.alerts.filter((alert) => !all.has(alert)) }
}
