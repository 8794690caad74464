// Makes attempts to send notifications through one integration, and limits how long each may take. delivery-loop.ts
// decides whether and when to retry.
//
// Each attempt holds a slot in the queue of its service. A slow attempt frees its slot early, so that it does not delay
// the notifications of other groups.

import type { AttemptResult, Integration, OnComposing } from '../../../integrations/integration.ts'
import type { EventBus } from '../../../model/events/event-bus.ts'
import type { IntegrationRef } from '../../../model/integration-name.ts'
import { slowAfter, slowMailAfter } from '../../../model/longest-waits.ts'
import type { Delivery, Notification } from '../../../model/notification.ts'
import { type Duration, type Instant, second } from '../../../model/time/instant.ts'
import { reportBug } from '../../../platform/bug-reports.ts'
import type { Clock } from '../../../platform/event-loop/clock.ts'
import { AttemptTimers } from './attempt-timers.ts'
import type { QueueSlot, ServiceQueue } from './service-queue.ts'

/**
 * Once this many attempts are under way, slow attempts keep their slots. Otherwise, a service that hangs could use up
 * all sockets of the process.
 */
const maxUnderWay = 1024

/** An attempt gets at least this long, even if the group's next flush comes earlier, as in Alertmanager. */
const minTimeLimit: Duration = 10 * second

export interface SenderOptions {
  readonly integration: Integration
  readonly ref: IntegrationRef
  readonly queue: ServiceQueue
  readonly clock: Clock
  readonly bus: EventBus
}

/** One integration of the current configuration, shared by the delivery loops of all groups. */
export class Sender {
  readonly ref: IntegrationRef
  readonly queue: ServiceQueue
  readonly #integration: Integration
  readonly #clock: Clock
  readonly #bus: EventBus
  /** The attempts under way. A Map would keep ended attempts in memory for longer: see docs/HAZARDS.md. */
  readonly #underWay: RunningAttempt[] = []
  #isClosing = false

  constructor({ integration, ref, queue, clock, bus }: SenderOptions) {
    this.ref = ref
    this.#integration = integration
    this.queue = queue
    this.#clock = clock
    this.#bus = bus
  }

  get sendResolved(): boolean {
    return this.#integration.sendResolved
  }

  get hasLinks(): boolean {
    return this.#integration.hasLinks === true
  }

  /** True once `drain` or `close` has been called. No attempt may start after that. */
  get isClosing(): boolean {
    return this.#isClosing
  }

  /**
   * Makes one attempt, and then frees its queue slot. Never rejects.
   * @param attempt the number of this attempt, from 1
   */
  async attempt(delivery: Delivery, slot: QueueSlot, attempt: number): Promise<AttemptResult> {
    const startedAt = this.#clock.now()
    const abort = new AbortController()
    const timers = new AttemptTimers({
      clock: this.#clock,
      holdsSlotFor: this.ref.name === 'email' ? slowMailAfter : slowAfter,
      // An integration with its own timeout aborts the attempt itself.
      timeLimit: this.#integration.timeout === undefined ? timeLimit(delivery.notification, startedAt) : undefined,
      freeSlot: () => void (this.#underWay.length < maxUnderWay && slot.leave()),
      onUnanswered: () => this.#reportUnanswered(delivery, startedAt),
      onTimeOut: () => timeOut(abort),
    })
    const sent = this.#send(delivery, abort.signal, (message) => timers.composing(message))
    const sending = { startedAt, abort, result: sent }
    this.#underWay.push(sending)
    const result = await sending.result
    const took = this.#clock.now() - startedAt
    this.#underWay.splice(this.#underWay.indexOf(sending), 1)
    timers.stop()
    if (result.sent && timers.isInTime()) this.queue.isUnresponsive = false
    const pause = this.queue.report(this.ref.receiver, result.sent ? undefined : result)
    if (pause !== undefined)
      this.#bus.emit({ type: 'service paused', integration: this.ref, at: startedAt + took, length: pause })
    slot.leave()
    this.#bus.emit({
      type: 'notification attempted',
      integration: this.ref,
      groupKey: delivery.notification.groupKey,
      alerts: delivery.alerts,
      attempt,
      took,
      ...(result.sent ? {} : { error: result.error, retry: result.retry }),
      ...(delivery.progress && { isRemainder: true }),
    })
    return result
  }

  /** Allows no new attempts. Resolves when the attempts under way are finished and the integration is closed. */
  async drain(): Promise<void> {
    this.#isClosing = true
    await Promise.all(this.#underWay.map(({ result }) => result))
    await this.#integration.close()
  }

  /**
   * Call this at each reload with the sender that replaces this one. If that has another URL or login, slow attempts
   * are aborted. Otherwise, a wrong URL that hangs from 10:00 would delay the corrected one until 10:05.
   */
  replaceWith(next: Sender): void {
    if (this.#integration.service === undefined || next.queue === this.queue) return
    for (const { startedAt, abort, result } of this.#underWay) {
      const timer = this.#clock.at(startedAt + slowAfter, () => timeOut(abort))
      void result.finally(() => timer.cancel())
    }
  }

  /** Like `drain`, but aborts the attempts under way. They fail with the reason `contextCanceled`. */
  close(): Promise<void> {
    for (const { abort } of this.#underWay) abort.abort(new DOMException('the pipeline was closed', 'AbortError'))
    return this.drain()
  }

  async #send(delivery: Delivery, signal: AbortSignal, onComposing: OnComposing): Promise<AttemptResult> {
    try {
      return await this.#integration.send(delivery, signal, onComposing)
    } catch (error) {
      // `send` must not reject, so an exception is a bug in the integration. Only this notification fails.
      return { sent: false, retry: false, reason: 'other', error: reportBug(error, 'delivery') }
    }
  }

  #reportUnanswered({ notification, alerts }: Delivery, startedAt: Instant): void {
    const isFirst = !this.queue.isUnresponsive
    this.queue.reportSlow()
    this.#bus.emit({ type: 'attempt unanswered', integration: this.ref, notification, alerts, startedAt, isFirst })
  }
}

function timeOut(attempt: AbortController): void {
  attempt.abort(new DOMException('the attempt took too long', 'TimeoutError'))
}

interface RunningAttempt {
  readonly startedAt: Instant
  readonly abort: AbortController
  readonly result: Promise<AttemptResult>
}

/**
 * Returns how long an attempt may take. As in Alertmanager, this is the time until the group's next flush
 * (dispatch/dispatch.go, aggrGroup.run). If the wall clock was set back after the flush, the result is not longer than
 * the time between two flushes.
 */
function timeLimit({ now: flushedAt, untilNextFlush }: Notification, startedAt: Instant): Duration {
  return Math.max(minTimeLimit, untilNextFlush - Math.max(0, startedAt - flushedAt))
}
