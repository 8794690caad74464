// Delivers the notifications of one group through one integration, and retries until the integration has received the
// latest notification. The loop compares, sends, records and backs off. `Outgoing` decides what a notification
// contains.
//
// A delivery loop is always in one of these states:
//
// - idle: there is nothing to deliver. `notify` starts the loop, which then goes to comparing.
// - comparing: the loop compares the notification with the integration's entry in the notification log. If the
//   integration has already been notified of everything, the loop settles the notification and goes back to idle. If
//   there are alerts to send, the loop takes a slot in the queue of the service and goes to sending. If the slot has to
//   wait, it goes to waiting or to paused. If there are no alerts to send but the log entry has to change, it goes to
//   recording. It also goes to recording if a rate limit holds the alerts for a digest.
// - awaiting its turn: in a cluster, another instance may have the turn to notify. After the wait, the loop compares
//   again. By then, the notification log says whether another instance has notified.
// - waiting: the loop waits in the queue of the service, for another loop's attempt with the same alerts, or until the
//   current state of the alerts can be read. Then it compares again.
// - paused: the loop waits in the queue of a service that is paused. That counts as a failed attempt, so the
//   notification is reported as delayed, and another instance may take the turn. Once its slot is admitted, the loop
//   compares again.
// - sending: one attempt is under way. After a success, the loop goes to recording. After a failure that may be
//   temporary, it goes to backing off. After any other failure, it gives up the notification and goes back to
//   comparing. The next flush of the group tries again.
// - recording: the loop writes the entry in the notification log, and goes back to comparing.
// - backing off: the loop waits before the next attempt, longer after each failure. Then it goes back to comparing. A
//   reload ends the wait early. So do a flush and a success of another group, unless the service has sent
//   `Retry-After`.
//
// The loop conflates notifications: a newer notification replaces the one that waits for an attempt, but not the one
// whose attempt is under way. So a loop holds at most two notifications, however long a receiver is down. The back-off
// belongs to the loop and not to a notification, so each flush during an outage adds only one attempt.
//
// The loop enters sending only from comparing, and awaits nothing between the two. So an attempt never repeats what the
// integration was notified of while the loop was waiting or backing off.

import type { FailedAttempt } from '../../../integrations/integration.ts'
import type { EventOf } from '../../../model/events/event.ts'
import { type IntegrationRef, integrationName } from '../../../model/integration-name.ts'
import { maxPause } from '../../../model/longest-waits.ts'
import { type Delivery, type DeliveryData, joinProblems, type Notification } from '../../../model/notification.ts'
import type { Duration, Instant } from '../../../model/time/instant.ts'
import { withIncluded, withRefusal } from '../../notification-log/last-notification.ts'
import type { NotificationUpdate } from '../deduplication/notification-update.ts'
import type { DeliverySources } from '../delivery-sources.ts'
import { Backoff } from './backoff.ts'
import { DeliveryTurn } from './delivery-turn.ts'
import type { Outgoing } from './outgoing.ts'
import { planRetry } from './plan-retry.ts'
import type { Sender } from './sender.ts'
import type { Pause, QueueSlot } from './service-queue.ts'

/** What all delivery loops share. */
export interface DeliveryLoopOptions extends Pick<DeliverySources, 'clock' | 'bus' | 'notificationLog'> {
  /** Returns a number from 0 up to but not including 1, for the jitter of the back-off. */
  readonly random: () => number
}

/** The loop's integration, and what it shares with the other loops. */
export interface LoopDependencies extends Pick<DeliverySources, 'turns'> {
  readonly integration: IntegrationRef
  /** Returns the integration's sender in the current configuration. Undefined if a reload has removed it. */
  readonly findSender: () => Sender | undefined
  /** Returns an attempt of another loop that may send the same alerts, and for which this loop must wait. */
  readonly conflictingAttemptOf: (outgoing: Outgoing) => Promise<unknown> | undefined
  /** A function for each loop of this integration that is backing off. A success calls them all, so that they retry. */
  readonly backoffs: Set<() => void>
  /** Called with each attempt that has begun. */
  readonly onAttempt: (outgoing: Outgoing, attempt: Promise<unknown>) => void
  /** Called when the loop has become idle. An idle loop has no state worth keeping, so its owner can drop it. */
  readonly onIdle: (loop: DeliveryLoop) => void
}

/** A notification that has not been delivered yet. */
interface PendingNotification {
  readonly outgoing: Outgoing
  /** Resolves the promise of `notify`. */
  readonly settle: (isDelivered: boolean) => void
  /** True if the event `notification started` was emitted. */
  isStarted: boolean
  attempts: number
  lastFailure: FailedAttempt | undefined
}

/** The result of comparing: what to send, and what to write to the notification log. */
interface PendingUpdate extends NotificationUpdate {
  readonly pending: PendingNotification
  readonly sender: Sender
}

type State =
  | { readonly name: 'idle' | 'comparing' | 'waiting' }
  | { readonly name: 'sending'; readonly current: PendingNotification; readonly since: Instant }
  | { readonly name: 'recording'; readonly current: PendingNotification }
  | { readonly name: 'awaiting its turn'; readonly end: () => void; readonly isFirst: boolean }
  | { readonly name: 'paused'; readonly end: () => void; readonly slot: QueueSlot }
  | { readonly name: 'backing off'; readonly end: () => void; readonly until: Instant; readonly isAsked: boolean }

/** The states that may follow each state. */
const transitions: Readonly<Record<State['name'], readonly State['name'][]>> = {
  idle: ['comparing', 'waiting'],
  comparing: ['comparing', 'awaiting its turn', 'waiting', 'sending', 'recording', 'idle'],
  'awaiting its turn': ['comparing', 'waiting', 'idle'],
  waiting: ['comparing', 'waiting', 'paused', 'idle'],
  paused: ['comparing', 'waiting', 'idle'],
  sending: ['recording', 'backing off', 'comparing', 'waiting', 'idle'],
  recording: ['recording', 'comparing', 'waiting', 'idle'],
  'backing off': ['comparing', 'waiting', 'idle'],
}

/** What a delivery loop is doing. */
export interface LoopActivity {
  /** The newest notification that is not delivered yet. */
  readonly latest: Notification | undefined
  /** The attempt under way. */
  readonly attempt: { readonly notification: Notification; readonly since: Instant } | undefined
  /** When the loop retries. Undefined unless it is backing off, or its service is paused. */
  readonly nextAttempt: Instant | undefined
  /** Whether the notification is sent as soon as there is room for it. */
  readonly isQueued: boolean
  /** Whether the loop waits for another instance's turn, and knows of no failed attempt. */
  readonly awaitsFirstTurn: boolean
  /** Whether the last attempt has failed, here or at another instance. */
  readonly isFailing: boolean
}

export class DeliveryLoop {
  readonly integration: IntegrationRef
  readonly #options: DeliveryLoopOptions
  readonly #dependencies: LoopDependencies
  readonly #backoff: Backoff
  #state: State = { name: 'idle' }
  /**
   * The newest notification, until it is delivered or given up. While the loop sends this notification, it is also
   * `current` in the state.
   */
  #latest: PendingNotification | undefined
  readonly #turn: DeliveryTurn
  #isCancelled = false
  /** Why the last attempt has failed. Undefined after a success. */
  #lastError: string | undefined
  /** Whether the last back-off was cut short because the integration accepted another group's notification. */
  #wasHurried = false
  #running: Promise<void> = Promise.resolve()
  /** The queue slot for which the loop has waited, until it has compared again. */
  #admitted: QueueSlot | undefined

  constructor(options: DeliveryLoopOptions, dependencies: LoopDependencies) {
    this.integration = dependencies.integration
    this.#options = options
    this.#dependencies = dependencies
    this.#backoff = new Backoff(options.random)
    this.#turn = new DeliveryTurn({ turns: dependencies.turns, bus: options.bus })
  }

  /**
   * Delivers a notification, which replaces the one that waits for an attempt. Resolves with true if the integration
   * was notified or needed no notification. Resolves with false if the loop gave up the notification, for example
   * because a newer one replaced it.
   */
  notify(outgoing: Outgoing): Promise<boolean> {
    return new Promise((settle) => {
      this.drop()
      this.#latest = { outgoing, settle, isStarted: false, attempts: 0, lastFailure: undefined }
      if (this.#state.name === 'idle') this.#running = this.#run(outgoing.key)
      else this.#delay(this.#latest, this.#lastError ?? 'an earlier notification was still being sent')
      // The back-off would last until 10:01, and a new alert fires only from 10:00:10 to 10:00:50. So try at once.
      if (this.#state.name === 'backing off' && !this.#state.isAsked) this.#state.end()
    })
  }

  /** Gives up the notification that waits for an attempt. An attempt that is under way is finished, but not retried. */
  drop(): void {
    const dropped = this.#latest
    this.#latest = undefined
    if (dropped !== undefined && dropped !== this.#current) this.#giveUp(dropped)
  }

  /**
   * Stops all retries. If the loop is in the state `waiting`, its notification still gets one attempt, unless its
   * service is paused.
   */
  cancel(): void {
    this.#isCancelled = true
    if (this.#state.name !== 'waiting') this.drop()
    if ('end' in this.#state) this.#state.end()
  }

  /**
   * Call this after a reload, which ends a back-off, also one for `Retry-After`. If the integration now has another
   * service, such as one with a corrected password, the loop leaves the old one's queue.
   */
  followReload(): void {
    const state = this.#state
    if (state.name === 'backing off') state.end()
    if (state.name === 'paused' && state.slot.queue !== this.#dependencies.findSender()?.queue) state.end()
  }

  get activity(): LoopActivity {
    const state = this.#state
    return {
      latest: this.#latest?.outgoing.notification,
      attempt:
        state.name === 'sending'
          ? { notification: state.current.outgoing.notification, since: state.since }
          : undefined,
      nextAttempt: this.#nextAttempt,
      isQueued: state.name === 'waiting',
      awaitsFirstTurn: state.name === 'awaiting its turn' && state.isFirst,
      isFailing: this.#isFailing,
    }
  }

  /** The newest notification, until it is delivered or given up. */
  get latest(): Outgoing | undefined {
    return this.#latest?.outgoing
  }

  /** Whether the loop is sending or recording a notification with this key of the notification log. */
  isSending(key: string): boolean {
    return this.#current?.outgoing.key === key
  }

  /** Returns the attempt under way if its notification contains one of these alerts. */
  attemptWith(fingerprints: ReadonlySet<string>): Promise<unknown> | undefined {
    const { notification, attempt } = this.#current?.outgoing ?? {}
    return notification?.alerts.some(({ labels }) => fingerprints.has(labels.fingerprint)) ? attempt : undefined
  }

  /** The number of notifications that the loop holds: at most two. */
  get size(): number {
    const current = this.#current
    return Number(this.#latest !== undefined) + Number(current !== undefined && current !== this.#latest)
  }

  /** Resolves when the loop is idle. */
  drained(): Promise<void> {
    return this.#running
  }

  /** The notification that is being sent or recorded. */
  get #current(): PendingNotification | undefined {
    return 'current' in this.#state ? this.#state.current : undefined
  }

  get #isFailing(): boolean {
    return (
      this.#lastError !== undefined ||
      (!!this.#latest && this.#dependencies.turns.failures(this.#latest.outgoing.key) > 0)
    )
  }

  get #nextAttempt(): Instant | undefined {
    const state = this.#state
    if (state.name === 'paused') return Math.max(this.#options.clock.now(), state.slot.queue.pause?.until ?? 0)
    return state.name === 'backing off' ? state.until : undefined
  }

  async #run(key: string): Promise<void> {
    try {
      while (this.#latest !== undefined) {
        const preparing = this.#latest.outgoing.prepare(this.#isFailing)
        if (preparing !== undefined) {
          this.#enter({ name: 'waiting' })
          await preparing
          if (this.#latest === undefined) break
        }
        const admitted = this.#admitted
        this.#admitted = undefined
        const step = this.#takeStep(this.#latest, admitted)
        if (this.#state.name !== 'sending') admitted?.leave()
        if (step !== undefined) await step
      }
    } finally {
      this.#admitted?.leave()
      this.#turn.release(key)
      this.#becomeIdle()
    }
  }

  /**
   * Compares, and enters the state that follows. Returns a promise that resolves when the loop has to compare again.
   * @param admitted the slot for which the loop has just waited
   */
  #takeStep(pending: PendingNotification, admitted: QueueSlot | undefined): Promise<unknown> | undefined {
    const { outgoing } = pending
    const conflicting = this.#dependencies.conflictingAttemptOf(outgoing)
    if (conflicting !== undefined) {
      this.#enter({ name: 'waiting' })
      return Promise.allSettled([conflicting])
    }
    const update = this.#compare(pending)
    if (update === undefined) return undefined
    const wait = admitted && this.#turn.isMine ? undefined : this.#turn.take(outgoing.key)
    if (wait !== undefined) {
      const isFirst = this.#dependencies.turns.failures(outgoing.key) === 0
      this.#enter({ name: 'awaiting its turn', end: wait.end, isFirst })
      return wait.done
    }
    const held = outgoing.hold(update)
    if (held !== undefined) {
      this.#enter({ name: 'recording', current: pending })
      // Held alerts that are not on disk would not survive a crash, so they do not count as delivered. The next flush
      // tries again.
      return held.then((data) => (data ? this.#record(update, data) : this.#settle(pending, false)))
    }
    this.#start(pending)
    if (update.alerts.length === 0) return this.#record(update, update.previous)
    const { queue } = update.sender
    if (admitted?.queue === queue) return this.#send(update, admitted)
    // A reload may have given the integration another service.
    admitted?.leave()
    const slot = queue.enter(this.integration.receiver)
    return slot.isAdmitted ? this.#send(update, slot) : this.#waitIn(slot)
  }

  /**
   * Enters the state `comparing`. Returns what the integration has to be notified of. If that is nothing, resolves the
   * promise of `notify`, and returns undefined.
   */
  #compare(pending: PendingNotification): PendingUpdate | undefined {
    this.#enter({ name: 'comparing' })
    const { outgoing } = pending
    const hasAlerts = outgoing.refresh()
    const sender = this.#dependencies.findSender()
    if (sender === undefined || sender.isClosing || !hasAlerts) return this.#settle(pending, false)
    if (outgoing.isNeedless(this.#isFailing)) return void this.#giveUp(pending)
    const comparison = outgoing.compare(sender)
    if (comparison.update !== undefined) return { ...comparison.update, pending, sender }
    this.#turn.end(outgoing.key)
    return this.#settle(pending, outgoing.finishUnsent(comparison))
  }

  #enter(next: State): void {
    const { name } = this.#state
    if (!transitions[name].includes(next.name))
      this.#options.bus.assert(false, `a delivery loop does not go from ${name} to ${next.name}`)
    this.#state = next
  }

  #start(pending: PendingNotification): void {
    if (pending.isStarted) return
    pending.isStarted = true
    const { bus } = this.#options
    bus.emit({
      type: 'notification started',
      integration: this.integration,
      notification: pending.outgoing.notification,
    })
  }

  /**
   * Enters the state `waiting`. The loop compares again afterwards, because a newer notification may have replaced the
   * one that had to wait.
   */
  async #waitIn(slot: QueueSlot): Promise<void> {
    this.#enter({ name: 'waiting' })
    while (slot.isWaiting && slot.queue.pause === undefined) await slot.changed()
    if (slot.isWaiting && slot.queue.pause !== undefined) this.#waitDuringPause(slot, slot.queue.pause)
    while (slot.isWaiting) await slot.changed()
    if (slot.isAdmitted) this.#admitted = slot
    const checking = this.#latest?.outgoing.leaveQueue()
    if (checking !== undefined) await checking
  }

  /** Enters the state `paused`. Leaves the queue if the notification may not be retried. */
  #waitDuringPause(slot: QueueSlot, { reason, error: cause, until }: Pause): void {
    const { bus, clock } = this.#options
    const pending = this.#latest
    this.#enter({ name: 'paused', end: () => slot.leave(), slot })
    if (pending === undefined) {
      slot.leave()
      return
    }
    const { outgoing, attempts, lastFailure } = pending
    const { groupKey, alerts } = outgoing.notification
    const error = lastFailure?.error ?? `the service is paused after another attempt has failed: ${cause}`
    this.#lastError = error
    const remainingPause = Math.max(0, until - clock.now())
    this.#turn.fail(outgoing.key, Math.min(remainingPause, maxPause))
    if (lastFailure === undefined) {
      pending.lastFailure = { sent: false, retry: true, reason, error }
      outgoing.attempted(pending.lastFailure)
      const skipped = { attempt: attempts + 1, took: 0, error, retry: true, isSkipped: true } as const
      bus.emit({ type: 'notification attempted', integration: this.integration, groupKey, alerts, ...skipped })
      this.#delay(pending, error)
    }
    if (this.#isCancelled || !outgoing.mayRetry) {
      this.#giveUp(pending)
      slot.leave()
    }
    this.followReload()
  }

  /** Enters the state `sending`. */
  async #send(update: PendingUpdate, slot: QueueSlot): Promise<void> {
    const { pending, sender, reason, added, alerts, previous, lastNotified, returnedAt } = update
    const { outgoing } = pending
    const { notification } = outgoing
    const startedAt = this.#options.clock.now()
    this.#enter({ name: 'sending', current: pending, since: startedAt })
    pending.attempts++
    outgoing.attempting(alerts)
    const delivery: Delivery = {
      notification,
      alerts,
      reason,
      added,
      logKey: outgoing.key,
      ...(outgoing.progress && { progress: outgoing.progress }),
      ...(previous && { previous }),
      ...(lastNotified !== undefined && { lastNotified }),
      ...(returnedAt !== undefined && { returnedAt }),
    }
    const attempt = sender.attempt(delivery, slot, pending.attempts)
    outgoing.attempt = attempt
    this.#dependencies.onAttempt(outgoing, attempt)
    const result = await attempt
    outgoing.attempt = undefined
    this.#lastError = result.sent ? undefined : result.error
    outgoing.attempted(result)
    if (!result.sent) return this.#handleFailure(update, result)
    this.#backoff.reset()
    const { integration, backoffs } = this.#dependencies
    for (const end of backoffs) end()
    const { leftOut = [] } = result
    const { attempts } = pending
    const { insteadOf } = this.#turn
    const took = this.#options.clock.now() - startedAt
    this.#options.bus.emit({
      type: outgoing.progress ? 'remainder sent' : 'notification sent',
      integration,
      notification,
      reason,
      alerts,
      ...(added && { added }),
      leftOut,
      attempts,
      took,
      problem: joinProblems(result.problems),
      ...(result.deferral && { deferral: result.deferral }),
      ...(result.refusal && { refusal: result.refusal }),
      ...(insteadOf !== undefined && { insteadOf }),
      ...(result.payload && { payload: result.payload }),
    })
    const data = result.refusal ? withRefusal(result.data ?? previous, result.refusal) : (result.data ?? previous)
    const included = leftOut.length > 0 && new Set(alerts).difference(new Set(leftOut))
    await this.#record(update, included ? withIncluded(data, included) : data)
  }

  async #handleFailure(update: PendingUpdate, failure: FailedAttempt): Promise<void> {
    const { pending, reason, sender } = update
    pending.lastFailure = failure
    const { turns } = this.#dependencies
    const { key, notification, mayRetry } = pending.outgoing
    if (!failure.retry || !mayRetry) {
      this.#options.notificationLog.retain(key)
      this.#turn.fail(key, 0)
      this.#backoff.reset()
      this.#giveUp(pending, { notification, reason })
      return
    }
    if (pending.attempts === 1) this.#delay(pending, failure.error)
    const isReplaced = this.#latest !== pending
    if (isReplaced || this.#isCancelled) this.#giveUp(pending)
    // If the service has refused the login, its queue is paused, which replaces this loop's back-off.
    if (this.#isCancelled || failure.isClientRefused) {
      this.#turn.fail(key, 0)
      return
    }
    const now = this.#options.clock.now()
    const { wait, announcedWait, isAsked } = planRetry({
      backoff: this.#backoff.next(turns.failures(key)),
      hasChanged: isReplaced || sender.isClosing,
      retryAfter: failure.after ?? 0,
      untilNextFlush: notification.now + notification.untilNextFlush - now,
    })
    this.#turn.fail(key, announcedWait)
    await this.#backOff(wait, { isAsked })
  }

  /**
   * Reports a delay, and keeps the entry in the notification log from expiring. Without the entry, the resolved
   * notification would never be sent.
   */
  #delay(pending: PendingNotification, error: string): void {
    const { bus, notificationLog } = this.#options
    notificationLog.retain(pending.outgoing.key)
    bus.emit({
      type: 'notification delayed',
      integration: this.integration,
      notification: pending.outgoing.notification,
      error,
    })
  }

  /** Enters the state `recording`. Writes to the notification log what the integration has been notified of. */
  async #record(update: PendingUpdate, data: DeliveryData | undefined): Promise<void> {
    const { pending, sender } = update
    this.#enter({ name: 'recording', current: pending })
    await pending.outgoing.record(update, sender, data)
    this.#turn.end(pending.outgoing.key)
    this.#settle(pending, true)
  }

  /**
   * Enters the state `backing off`. Resolves after `wait`, or earlier if the loop is cancelled. Unless the service has
   * asked for the wait, it also resolves as soon as the integration accepts another group's notification.
   */
  async #backOff(wait: Duration, { isAsked }: { readonly isAsked: boolean }): Promise<void> {
    const { clock } = this.#options
    const { promise, resolve } = Promise.withResolvers<boolean>()
    const until = clock.now() + wait
    const end = () => resolve(false)
    const hurry = () => resolve(true)
    const timer = clock.at(until, end, this.integration.receiver)
    // If the last wait was cut short, this one runs in full. Otherwise, steady successes of other groups would make
    // this loop retry without a pause.
    if (!isAsked && !this.#wasHurried) this.#dependencies.backoffs.add(hurry)
    this.#enter({ name: 'backing off', end, until, isAsked })
    this.#wasHurried = await promise
    timer.cancel()
    this.#dependencies.backoffs.delete(hurry)
  }

  #becomeIdle(): void {
    // A notification can only be unsettled here after an exception, which is a bug. The next flush of the group tries
    // again.
    this.#current?.settle(false)
    this.#latest?.settle(false)
    this.#latest = undefined
    this.#enter({ name: 'idle' })
    this.#dependencies.onIdle(this)
  }

  #settle(pending: PendingNotification, isDelivered: boolean): undefined {
    if (this.#latest === pending) this.#latest = undefined
    pending.settle(isDelivered)
    return undefined
  }

  /**
   * Settles a notification that is not delivered. If there was an attempt, emits `notification failed` with the message
   * of Alertmanager's notify/retry_stage.go.
   */
  #giveUp(pending: PendingNotification, refused?: EventOf<'notification failed'>['refused']): void {
    this.#settle(pending, false)
    const { integration, findSender } = this.#dependencies
    // Nothing is reported if a reload has removed the integration, or for a deferred mail (`progress`): its caller
    // does.
    if (pending.lastFailure === undefined || findSender() === undefined || pending.outgoing.progress) return
    const { reason, error, payload, retry } = pending.lastFailure
    const { attempts } = pending
    const { notification } = pending.outgoing
    const why = refused === undefined ? '' : ' due to unrecoverable error'
    this.#options.bus.emit({
      type: 'notification failed',
      integration,
      groupKey: notification.groupKey,
      alerts: notification.alerts,
      reason,
      error: `${integration.receiver}/${integrationName(integration)}: notify retry canceled${why} after ${attempts} attempts: ${error}`,
      lastError: error,
      ...(refused ? { refused } : { isRetried: true }),
      ...(refused && retry && { isTemporary: true }),
      attempts,
      ...(payload && { payload }),
    })
  }
}
