// The state of the connection to the server, which the header shows.

import type { Instant } from '../../model/time/instant.ts'
import { Observable } from '../observable.ts'
import type { PageClock } from '../page-clock.ts'
import type { RequestOutcome } from './client.ts'

export interface ConnectionState {
  /** `live`: the server announces changes. `polling`: the page requests all data at intervals. */
  readonly mode: 'connecting' | 'live' | 'polling'
  /** Why requests fail, and since when. Undefined while requests succeed. */
  readonly problem: { readonly since: Instant; readonly kind: 'unreachable' | 'signed out' } | undefined
}

export class Connection {
  readonly state = new Observable<ConnectionState>({ mode: 'connecting', problem: undefined })
  readonly #clock: PageClock
  #hasHungQuery = false
  #lastOutcome: RequestOutcome = 'succeeded'

  constructor(clock: PageClock) {
    this.#clock = clock
  }

  /** Updates the state after each request, according to its outcome. */
  requestEnded(outcome: RequestOutcome): void {
    this.#lastOutcome = outcome
    const { problem } = this.state.value
    const isAnswered = outcome === 'succeeded' || outcome === 'refused'
    const kind = isAnswered ? 'unreachable' : outcome
    if (isAnswered && !this.#hasHungQuery) this.#update({ problem: undefined })
    else if (problem?.kind !== kind) this.#update({ problem: { since: problem?.since ?? this.#clock.now(), kind } })
  }

  /** While a query keeps timing out, the page stays offline, even if other requests succeed. */
  setHungQuery(hasHungQuery: boolean): void {
    this.#hasHungQuery = hasHungQuery
    this.requestEnded(this.#lastOutcome)
  }

  setMode(mode: ConnectionState['mode']): void {
    this.#update({ mode })
  }

  #update(change: Partial<ConnectionState>): void {
    const { value } = this.state
    const next = { ...value, ...change }
    if (next.mode === value.mode && next.problem === value.problem) return
    this.state.set(next)
  }
}
