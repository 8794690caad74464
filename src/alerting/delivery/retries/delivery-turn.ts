// Tracks whether this instance has the turn to make the next attempt of one delivery loop. The cluster decides who has
// the turn. This class remembers the decision, and reports whether this instance has notified in place of another
// instance.

import type { EventBus } from '../../../model/events/event-bus.ts'
import type { Duration } from '../../../model/time/instant.ts'
import type { Turns } from '../turns.ts'

/** The wait for a turn. */
export interface TurnWait {
  /** Resolves when the loop should compare with the notification log again. */
  readonly done: Promise<void>
  /** Stops waiting early. */
  readonly end: () => void
}

/** In all methods, `key` is the key of the entry in the notification log, as in `Turns`. */
export class DeliveryTurn {
  readonly #turns: Turns
  readonly #bus: EventBus
  /** Whether this instance has the turn. It keeps the turn if a newer notification replaces the waiting one. */
  #isMine = false
  /** Whether the loop has waited for its turn, and has made no attempt since. */
  #hasWaited = false
  #awaited: string | undefined

  constructor({ turns, bus }: { readonly turns: Turns; readonly bus: EventBus }) {
    this.#turns = turns
    this.#bus = bus
  }

  /**
   * The instance that should have notified before this instance. Undefined if this instance did not take over, or if
   * the other instance is not known.
   */
  get insteadOf(): string | undefined {
    return this.#awaited
  }

  get isMine(): boolean {
    return this.#isMine
  }

  /**
   * If this instance has the turn, reports that its attempt begins and returns undefined. Otherwise, returns the wait
   * for the turn.
   */
  take(key: string): TurnWait | undefined {
    const turn = this.#isMine ? undefined : this.#turns.take(key)
    if (turn !== undefined) return this.#wait(turn, key)
    if (this.#turns.wasHandedOver?.(key)) this.#awaited = undefined
    this.#bus.emit({ type: 'turn taken', by: 'self', isTakeover: this.#hasWaited && this.#awaited !== undefined })
    this.#isMine = true
    this.#hasWaited = false
    this.#turns.begin(key)
    return undefined
  }

  /** Passes the turn on after a failed attempt. */
  fail(key: string, retryAfter: Duration): void {
    this.#isMine = false
    this.#turns.fail(key, retryAfter)
  }

  /** Call this method when any instance has notified the integration, or when the integration needs no notification. */
  end(key: string): void {
    this.#turns.end(key)
    if (this.#hasWaited) this.#bus.emit({ type: 'turn taken', by: 'other', isTakeover: false })
    this.#isMine = false
    this.#hasWaited = false
    this.#awaited = undefined
  }

  /** Gives the turn back after the notification was dropped, so that the other instances do not wait for it. */
  release(key: string): void {
    if (this.#isMine) this.#turns.end(key)
    this.#isMine = false
  }

  #wait(turn: Promise<boolean>, key: string): TurnWait {
    const { promise: done, resolve } = Promise.withResolvers<void>()
    const awaited = this.#turns.awaited?.(key)
    let isEnded = false
    this.#hasWaited = true
    void turn.then((isMine) => {
      this.#isMine = isMine
      // With an engine, the awaited instance is not known before the engine has answered.
      this.#awaited = awaited ?? this.#turns.awaited?.(key)
      if (isEnded) this.release(key)
      resolve()
    })
    const end = (): void => {
      isEnded = true
      resolve()
    }
    return { done, end }
  }
}
