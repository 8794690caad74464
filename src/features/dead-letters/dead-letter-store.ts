// Keeps refused notifications until their integration accepts one of the same group, and sends them again on request. Groups go on trying at
// each flush, as in Alertmanager, but they forget a notification when its alerts resolve.

import type { AlertStore } from '../../alerting/alerts/alert-store.ts'
import { entryKey } from '../../alerting/notification-log/log-entry.ts'
import type { NotificationLog } from '../../alerting/notification-log/notification-log.ts'
import type { Redelivery } from '../../alerting/pipeline/delivery/redeliver.ts'
import { type Alert, isResolvedAt } from '../../model/alert.ts'
import type { EventOf } from '../../model/events/event.ts'
import type { EventBus } from '../../model/events/event-bus.ts'
import type { Notification } from '../../model/notification.ts'
import type { Duration } from '../../model/time/instant.ts'
import { timestampOf } from '../../model/time/timestamp.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import type { RecordCollection, RecordWrite } from '../../platform/records/record-collection.ts'
import type { RecordStore } from '../../platform/records/record-store.ts'
import { alertsToKeep, type DeadLetter, deadLetterId, decodeDeadLetter, isSameRefusal } from './dead-letter.ts'

/** Further refusals are not kept. Evicting old ones instead would rewrite all of them at each flush of a storm. */
const maxDeadLetters = 500

interface DeadLetterStoreOptions {
  readonly clock: Clock
  readonly bus: EventBus
  readonly records: RecordStore
  readonly alerts: Pick<AlertStore, 'get'>
  readonly notificationLog: Pick<NotificationLog, 'get'>
  /** How long a dead letter is kept. */
  readonly retention: Duration
  /** Makes one attempt. Resolves with the error if it fails. */
  readonly redeliver: (redelivery: Redelivery) => Promise<string | undefined>
}

/** The dead letters of all members of the cluster. */
export class DeadLetterStore {
  readonly #options: DeadLetterStoreOptions
  readonly #records: RecordCollection<DeadLetter>
  /** The ids of the dead letters that are being sent. */
  readonly #sending = new Set<string>()

  constructor(options: DeadLetterStoreOptions) {
    this.#options = options
    const { bus, records } = options
    this.#records = records.collection({ name: 'dead letters', decode: decodeDeadLetter })
    this.#records.subscribe(() => bus.emit({ type: 'dead letters changed' }))
    bus.on('notification failed', (event) => this.#keep(event))
    bus.on('notification sent', ({ notification, integration }) => {
      if (!this.#records.isEmpty) void this.#records.delete(deadLetterId(notification.groupKey, integration))
    })
  }

  get(id: string): DeadLetter | undefined {
    return this.#records.get(id)
  }

  /** Returns all dead letters, newest first. */
  list(): readonly DeadLetter[] {
    return this.#records.values().sort((one, other) => other.refusedAt - one.refusedAt)
  }

  /** Deletes a dead letter without sending it. @param author the authenticated user who asks for it */
  discard(letter: DeadLetter, author: string | undefined): RecordWrite {
    this.#report(letter, { action: 'discarded', author })
    return this.#records.delete(letter.id)
  }

  /**
   * Sends a dead letter with the current configuration. If its alerts have resolved since, a notification about that follows, because no
   * group is left that would close the incident. Resolves with the reason if something was not sent.
   */
  async resend(letter: DeadLetter, author: string | undefined): Promise<string | undefined> {
    const obstacle = this.#findObstacle(letter)
    if (obstacle !== undefined) return obstacle
    const { redeliver } = this.#options
    this.#report(letter, { action: 'resent', author })
    this.#sending.add(letter.id)
    try {
      const error = await redeliver(letter)
      if (error !== undefined) return error
      // There was no `notification sent` if the integration no longer wants resolved alerts.
      await this.#records.delete(letter.id)
      const notification = this.#resolutionOf(letter.notification)
      if (notification === undefined) return undefined
      return await redeliver({ integration: letter.integration, notification, reason: 'all alerts resolved' })
    } finally {
      this.#sending.delete(letter.id)
    }
  }

  #keep({ refused, integration, groupKey, lastError: error }: EventOf<'notification failed'>): void {
    if (refused === undefined) return
    const { clock, bus, retention } = this.#options
    const id = deadLetterId(groupKey, integration)
    const known = this.#records.get(id)
    if (known === undefined && this.#records.size >= maxDeadLetters) {
      bus.emit({ type: 'dead letter dropped' })
      return
    }
    const { notification, reason } = refused
    const letter: DeadLetter = {
      id,
      integration,
      notification: { ...notification, alerts: alertsToKeep(notification) },
      alertCount: notification === known?.notification ? known.alertCount : notification.alerts.length,
      reason,
      refusedAt: clock.now(),
      error,
    }
    if (known === undefined || !isSameRefusal(known, letter))
      void this.#records.set(id, letter, { expiresAt: letter.refusedAt + retention })
  }

  #findObstacle({
    id,
    integration,
    refusedAt,
    notification: { groupKey, alerts, now },
  }: DeadLetter): string | undefined {
    if (this.#sending.has(id)) return 'it is being sent already'
    if (alerts.length === 0) return 'its alerts were too large to be kept: discard it'
    if (alerts.some((alert) => isResolvedAt(alert, now) && this.#isFiring(alert)))
      return 'it reports an alert as resolved that is firing again: discard it'
    // An Alertmanager in the cluster notifies without deleting dead letters.
    const last = this.#options.notificationLog.get(entryKey(groupKey, integration))
    const isSuperseded = last !== undefined && last.at > refusedAt && last.firing.length > 0
    return isSuperseded ? 'a newer notification of its group has been sent: discard it' : undefined
  }

  /** Returns the notification that resolves the firing alerts of another one. Undefined if it has none, or if one is still firing. */
  #resolutionOf(notification: Notification): Notification | undefined {
    const { clock, alerts } = this.#options
    const firing = notification.alerts.filter((alert) => !isResolvedAt(alert, notification.now))
    if (notification.isNotice || firing.length === 0 || firing.some((alert) => this.#isFiring(alert))) return undefined
    const now = clock.now()
    const resolved = firing.map(
      (alert) => alerts.get(alert.labels.fingerprint) ?? { ...alert, endsAt: timestampOf(now) },
    )
    return { ...notification, now, alerts: resolved }
  }

  #isFiring({ labels }: Alert): boolean {
    const current = this.#options.alerts.get(labels.fingerprint)
    return current !== undefined && !isResolvedAt(current, this.#options.clock.now())
  }

  #report(
    { integration, notification: { groupKey, alerts } }: DeadLetter,
    what: Pick<EventOf<'dead letter handled'>, 'action' | 'author'>,
  ): void {
    const fingerprints = alerts.map(({ labels }) => labels.fingerprint)
    this.#options.bus.emit({ type: 'dead letter handled', integration, groupKey, fingerprints, ...what })
  }
}
