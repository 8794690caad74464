// Keeps notifications that were not delivered until their integration has learnt what they say, and sends them again on
// request. Groups go on trying at each flush, as in Alertmanager, but they forget a notification when its alerts
// resolve.

import { listedIn } from '../../alerting/delivery/digests/held-alert.ts'
import { type Alert, isResolvedAt } from '../../model/alert.ts'
import { isFromOutbox } from '../../model/delivery-path.ts'
import type { EventOf } from '../../model/events/event.ts'
import { maxResendWait } from '../../model/longest-waits.ts'
import { type Instant, minute } from '../../model/time/instant.ts'
import { every, type Timer } from '../../platform/event-loop/clock.ts'
import { shareNextRun } from '../../platform/event-loop/share-next-run.ts'
import type { RecordCollection, RecordWrite } from '../../platform/records/record-collection.ts'
import type { Services } from '../feature.ts'
import {
  type DeadLetter,
  deadLetterId,
  isSameRefusal,
  letterFormat,
  maxDeadLetters,
  missingAlerts,
  newLetter,
  owesAlerts,
  stillMissing,
  withOnly,
  withOwedOf,
  withoutAlerts,
} from './dead-letter.ts'
import { DeferredMails } from './deferred-mails.ts'
import { DelayedAlerts, type DelayedAlertsOptions } from './delayed-alerts.ts'
import type { WireDeadLetter } from './schema.ts'

type DeadLetterStoreOptions = Omit<DelayedAlertsOptions, 'keep'> &
  Pick<Services, 'scheduler' | 'notificationLog' | 'storage' | 'alerts'>

/** The dead letters of all instances of the cluster. Has no timer while there are none, and no alert is delayed. */
export class DeadLetterStore implements Disposable {
  readonly #options: DeadLetterStoreOptions
  readonly #records: RecordCollection<DeadLetter>
  readonly #delayed: DelayedAlerts
  readonly #deferred: DeferredMails
  readonly #shareNextCheck = shareNextRun(() => this.#check())
  /** When the resends began that this instance has under way, by the ids of their letters. */
  readonly #resends = new Map<string, Instant>()
  #timer: Timer | undefined
  #isRunning = false
  #startedAt: Instant = 0

  constructor(options: DeadLetterStoreOptions) {
    this.#options = options
    const { bus, records } = options
    this.#records = records.collection({ name: 'dead letters', ...letterFormat })
    this.#delayed = new DelayedAlerts({ ...options, keep: (letter) => this.#keep(letter) })
    this.#deferred = new DeferredMails({ ...options, keep: (letter) => this.#keep(letter) })
    this.#records.subscribe(() => bus.emit({ type: 'dead letters changed' }))
    for (const collection of [this.#records, this.#delayed.records]) collection.subscribe(() => this.#wake())
    bus.listen({
      'notification failed': (event) => this.#refused(event),
      'notice dropped': (event) => this.#dropped(event),
      'notice ended': ({ groupKey }) => this.#noticeEnded(groupKey),
      'remainder sent': (event) => this.#refusedInPart(event),
      'notification sent': (event) => {
        const { notification, integration, alerts, refusal } = event
        if (refusal !== undefined) return this.#refusedInPart(event)
        const letter = this.#records.isEmpty ? undefined : this.get(deadLetterId(notification.groupKey, integration))
        if (letter !== undefined) this.#learnt(letter, withoutAlerts(letter, alerts))
      },
    })
  }

  /** Call this when the first configuration is in force. */
  start(): void {
    this.#isRunning = true
    this.#startedAt = this.#options.clock.now()
    this.#deferred.start()
    this.#wake()
  }

  [Symbol.dispose](): void {
    this.#isRunning = false
    this.#deferred.stop()
    this.#timer?.cancel()
  }

  get(id: string): DeadLetter | undefined {
    return this.#records.get(id)
  }

  /** Returns all dead letters, newest first. */
  list(): readonly DeadLetter[] {
    return this.#records.values().sort((one, other) => other.refusedAt - one.refusedAt)
  }

  /**
   * Deletes a dead letter without sending it.
   * @param author the authenticated user who asks for it
   */
  discard(letter: DeadLetter, author: string | undefined): RecordWrite {
    this.#report(letter, { action: 'discarded', author })
    return this.#records.delete(letter.id)
  }

  /**
   * Sends the current state of a dead letter's alerts, with the current configuration. Resolves with the reason if
   * nothing was sent.
   */
  async resend(letter: DeadLetter, author: string | undefined): Promise<string | undefined> {
    if (letter.notification.alerts.length === 0) return 'its alerts were too large to be kept: discard it'
    const { bus, clock, deliveries } = this.#options
    let isAttempted = false
    const onAttempt = (): void => {
      isAttempted = true
      this.#resends.set(letter.id, clock.now())
      this.#report(letter, { action: 'resent', author })
      bus.emit({ type: 'dead letters changed' })
    }
    const unsent = (): readonly string[] => (this.#isSentSince(letter) ? this.#restOf(letter) : letter)?.owed ?? []
    return deliveries.redeliver({ ...letter, unsent, onAttempt }).finally(() => {
      if (isAttempted && this.#resends.delete(letter.id)) bus.emit({ type: 'dead letters changed' })
    })
  }

  /** When the attempt to send a dead letter again began, if it has no answer yet. */
  resendingSince({ id }: DeadLetter): Instant | undefined {
    return this.#resends.get(id)
  }

  /** Returns the reason if a resend is sure to send nothing. */
  obstacleOf({ notification, integration }: DeadLetter): WireDeadLetter['obstacle'] {
    const { alerts, clock, deliveries } = this.#options
    if (notification.alerts.length === 0) return 'too large'
    const { kind } = notification.path
    if (kind === 'notice' || deliveries.loops.sendsResolved(integration) !== false) return undefined
    const fires = ({ labels }: Alert): boolean => {
      const alert = alerts.get(labels.fingerprint)
      return alert !== undefined && !isResolvedAt(alert, clock.now())
    }
    if (kind !== 'group') return listedIn(notification).some(fires) ? undefined : 'resolved'
    // The resend would also have the alerts that have joined the group since.
    const hasFiring =
      notification.alerts.some(fires) || Iterator.from(deliveries.currentState.groupOf(notification)).some(fires)
    return hasFiring ? undefined : 'resolved'
  }

  #refused({ refused, integration, lastError: error }: EventOf<'notification failed'>): void {
    if (refused === undefined) return
    const { clock, deliveries } = this.#options
    const { notification, reason } = refused
    const owed = owesAlerts(notification) ? missingAlerts(notification, { integration }, deliveries) : []
    this.#keep({ ...newLetter(notification, { integration, error, owed, now: clock.now() }), reason })
  }

  #refusedInPart({
    notification,
    integration,
    alerts,
    reason,
    refusal,
  }: EventOf<'notification sent' | 'remainder sent'>): void {
    if (refusal === undefined) return
    const failure = { integration, error: refusal, owed: alerts, now: this.#options.clock.now() }
    this.#keep({ ...newLetter({ ...notification, alerts }, failure), reason })
  }

  #dropped({ notification, reason }: EventOf<'notice dropped'>): void {
    const { digestOf, now } = notification
    const error = {
      expired: 'it was not accepted within --data.retention',
      ended: 'its alerts ended while the rate limit held them, and the integration has no send_resolved',
      'unknown receiver': 'the configuration no longer has its integration',
    }[reason]
    if (digestOf !== undefined)
      this.#keep(newLetter(notification, { integration: digestOf, error, owed: listedIn(notification), now }))
  }

  /** A refused notice is retried by the outbox until nothing of it is left to say. */
  #noticeEnded(groupKey: string): void {
    if (this.#records.isEmpty) return
    for (const { id, notification, owed = [] } of this.#records.values())
      if (notification.groupKey === groupKey && owed.length === 0) void this.#records.delete(id)
  }

  #keep(latest: DeadLetter): void {
    const { bus } = this.#options
    const known = this.#records.get(latest.id)
    if (known === undefined && this.#records.size >= maxDeadLetters) {
      bus.emit({ type: 'dead letter dropped' })
      return
    }
    const letter = withOwedOf(known, latest)
    if (known !== undefined && isSameRefusal(known, letter)) return
    this.#write(letter)
    const { integration, notification, error } = letter
    if (known === undefined) bus.emit({ type: 'dead letter kept', integration, groupKey: notification.groupKey, error })
  }

  /**
   * The integration has accepted a later notification of the group. Only the alerts that it has still not received
   * remain.
   */
  #learnt(letter: DeadLetter, rest: DeadLetter | undefined): void {
    if (rest === undefined || isFromOutbox(letter.notification.path)) void this.#records.delete(letter.id)
    else if (rest !== letter) this.#write(rest)
  }

  /** The retention counts from now, because the first failure may be days ago. */
  #write(letter: DeadLetter): void {
    const { clock, retention } = this.#options
    void this.#records.set(letter.id, letter, { expiresAt: clock.now() + retention })
  }

  #wake(): void {
    if (this.#isRunning) this.#timer ??= every(this.#options.clock, minute, () => void this.#shareNextCheck())
  }

  async #check(): Promise<void> {
    const { clock, deliveries, scheduler } = this.#options
    if (this.#records.isEmpty && this.#delayed.records.isEmpty) {
      this.#timer?.cancel()
      this.#timer = undefined
      return
    }
    const budget = scheduler.startJob()
    // A restored backup has no alerts, so they all look ended until they are resent.
    const isEarly = clock.now() <= this.#startedAt + maxResendWait
    for (const collection of [this.#delayed.records, this.#records]) {
      for (const letter of collection.values()) {
        if (isEarly && collection !== this.#records && letter.refusedAt < this.#startedAt) continue
        await deliveries.currentState.prepare(letter.notification.alerts)
        if (budget.countItem()) await budget.yield()
        if (!this.#isRunning || collection.get(letter.id) !== letter) continue
        if (collection !== this.#records) this.#delayed.check(letter)
        else if (this.#isSentSince(letter)) this.#learnt(letter, this.#restOf(letter))
      }
    }
  }

  /** Another instance may have notified before it knew of the dead letter, and an Alertmanager never knows of it. */
  #isSentSince({ notification, integration, refusedAt }: DeadLetter): boolean {
    const last = this.#options.notificationLog.last(notification.groupKey, integration)
    return last?.receivedAt !== undefined && last.at >= refusedAt
  }

  #restOf(letter: DeadLetter): DeadLetter | undefined {
    return withOnly(letter, stillMissing(letter, this.#options.deliveries))
  }

  #report(
    { integration, notification: { groupKey, alerts } }: DeadLetter,
    what: Pick<EventOf<'dead letter handled'>, 'action' | 'author'>,
  ): void {
    const fingerprints = alerts.map(({ labels }) => labels.fingerprint)
    this.#options.bus.emit({ type: 'dead letter handled', integration, groupKey, fingerprints, ...what })
  }
}
