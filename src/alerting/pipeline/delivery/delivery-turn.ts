// Whether it is this instance's turn to make the next attempt of one delivery loop. The cluster decides; this class remembers the decision, and
// reports who has notified in whose place.

import type { EventBus } from '../../../model/events/event-bus.ts'
import type { Duration } from '../../../model/time/instant.ts'
import type { Turns } from '../turns.ts'

/** The wait for a turn. */
export interface TurnWait {
  /** Resolves when the loop should compare with the notification log again. */
  readonly done: Promise<void>
  /** Ends the wait early. */
  readonly end: () => void
}

/** The parameter `key` of the methods is that of `Turns`. */
export class DeliveryTurn {
  readonly #turns: Turns
  readonly #bus: EventBus
  /** Whether this member has the turn. It keeps the turn if a newer notification replaces the waiting one. */
  #isMine = false
  /** Whether the loop has waited for its turn, and has made no attempt since. */
  #hasWaited = false
  #awaited: string | undefined

  constructor({ turns, bus }: { readonly turns: Turns; readonly bus: EventBus }) {
    this.#turns = turns
    this.#bus = bus
  }

  /** The member that should have notified first. Undefined if there was none, or if it is not known. */
  get insteadOf(): string | undefined {
    return this.#awaited
  }

  /** Begins an attempt and returns undefined if it is this instance's turn. Otherwise, begins to wait. */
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

  /** Call this method when the integration was notified, by whichever member, or needs no notification. */
  end(key: string): void {
    this.#turns.end(key)
    if (this.#hasWaited) this.#bus.emit({ type: 'turn taken', by: 'other', isTakeover: false })
    this.#isMine = false
    this.#hasWaited = false
    this.#awaited = undefined
  }

  /** Gives back a turn whose notification was dropped, so that the other members do not wait for it. */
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
      // With an engine, the awaited member is not known before the engine has answered.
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
