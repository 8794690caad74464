// The timers of one attempt to send a notification.

import { slowAfter } from '../../../model/longest-waits.ts'
import type { Duration, Instant } from '../../../model/time/instant.ts'
import type { Clock, Timer } from '../../../platform/event-loop/clock.ts'

export interface AttemptTimersOptions {
  readonly clock: Clock
  /** How long the attempt may keep its slot in the queue. At least `slowAfter`. */
  readonly holdsSlotFor: Duration
  /** How long the service may take to answer. Undefined for no limit. */
  readonly timeLimit: Duration | undefined
  readonly freeSlot: () => void
  /** Called when the service has had the message for `slowAfter`. */
  readonly onUnanswered: () => void
  readonly onTimeOut: () => void
}

/**
 * Frees the slot of an attempt when it is slow, and aborts the attempt at its time limit. That limit, and the wait for
 * an answer, count from when the message is composed. A mail about 5,000 alerts may take longer to compose than
 * `group_interval`, and would otherwise be begun again and again.
 */
export class AttemptTimers {
  readonly #options: AttemptTimersOptions
  readonly #startedAt: Instant
  /** Undefined while the message is being composed. */
  #sentAt: Instant | undefined
  /** Most attempts end in time, so they need only this timer. */
  #answerTimer: Timer
  #slotTimer: Timer | undefined

  constructor(options: AttemptTimersOptions) {
    this.#options = options
    this.#startedAt = options.clock.now()
    this.#sentAt = this.#startedAt
    this.#answerTimer = options.clock.at(this.#startedAt + slowAfter, () => this.#becomeSlow())
  }

  /** Stops counting until the message is composed. */
  composing(message: Promise<unknown>): void {
    const composed = (): void => {
      this.#sentAt = this.#options.clock.now()
    }
    this.#sentAt = undefined
    message.then(composed, composed)
  }

  /** Whether the service has had the message for less than `slowAfter`. */
  isInTime(): boolean {
    return this.#options.clock.now() - (this.#sentAt ?? this.#startedAt) < slowAfter
  }

  /** Call this when the attempt has ended. */
  stop(): void {
    this.#answerTimer.cancel()
    this.#slotTimer?.cancel()
  }

  #becomeSlow(): void {
    const { clock, holdsSlotFor, freeSlot } = this.#options
    if (holdsSlotFor > slowAfter) this.#slotTimer = clock.at(this.#startedAt + holdsSlotFor, freeSlot)
    else freeSlot()
    this.#awaitAnswer()
  }

  #awaitAnswer(): void {
    const { clock, timeLimit, onUnanswered, onTimeOut } = this.#options
    const sentAt = this.#sentAt
    const answerBy = (sentAt ?? clock.now()) + slowAfter
    if (sentAt === undefined || answerBy > clock.now()) {
      this.#answerTimer = clock.at(answerBy, () => this.#awaitAnswer())
      return
    }
    onUnanswered()
    if (timeLimit !== undefined) this.#answerTimer = clock.at(sentAt + timeLimit, onTimeOut)
  }
}
