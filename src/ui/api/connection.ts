// Decides whether the data on the screen is current. It looks at the queries that components use, because a response to
// one request says nothing about the others, and a gateway may respond in the server's place.

import type { Query, QueryClient } from '@tanstack/react-query'
import { type Duration, type Instant, minute, second } from '../../model/time/instant.ts'
import { Observable } from '../observable.ts'
import type { PageClock } from '../page-clock.ts'
import { ApiError, type ApiErrorKind, type RequestOutcome } from './client.ts'
import { isExpectedRefusal } from './expected-refusal.ts'
import { isLiveQuery, isPolledQuery } from './query-names.ts'

export interface ConnectionProblem {
  /** `late`: no request has failed, but the data is old. */
  readonly kind: ApiErrorKind | 'late'
  /** When the page noticed the problem. */
  readonly since: Instant
  /** When the oldest data on the screen was read. Undefined if the failed queries have never had any. */
  readonly dataFrom: Instant | undefined
  /** The names of the affected queries. `all` unless the alerts still arrive. */
  readonly affected: readonly string[] | 'all'
}

export interface ConnectionState {
  /** `live`: the server announces changes. `polling`: the page requests all data at intervals. */
  readonly mode: 'connecting' | 'live' | 'polling'
  /** Undefined while all data on the screen is current. */
  readonly problem: ConnectionProblem | undefined
}

/** Data is late at this age, which is several times the interval of the polls. */
const maxAge = { visible: minute, hidden: 3 * minute } as const

/** Old data is normal for a moment, such as after the computer has slept, or on a page that was last open hours ago. */
const timeToCatchUp: Duration = 5 * second

/** What the page does about updates. While they are paused, the data is meant to stay as it is. */
export type UpdateActivity = keyof typeof maxAge | 'paused'

export class Connection {
  readonly state = new Observable<ConnectionState>({ mode: 'connecting', problem: undefined })
  readonly #clock: PageClock
  readonly #queries: QueryClient
  /** A query without data forgets its error whenever it is retried. */
  readonly #errors = new WeakMap<Query, unknown>()
  #oldSince = new Map<Query, Duration>()
  #activity: UpdateActivity = 'visible'
  #lastOutcome: RequestOutcome = 'succeeded'

  constructor(clock: PageClock, queries: QueryClient) {
    this.#clock = clock
    this.#queries = queries
    queries.getQueryCache().subscribe((event) => {
      if (event.type !== 'updated') return
      const { query, action } = event
      if (action.type !== 'success' && action.type !== 'error') return
      this.#oldSince.delete(query)
      if (action.type === 'error' && !isExpectedRefusal(action.error, query, queries))
        this.#errors.set(query, action.error)
      else this.#errors.delete(query)
      this.#updateProblem()
    })
  }

  /** Updates the state after each request, so that a change which cannot be sent counts too. */
  requestEnded(outcome: RequestOutcome): void {
    this.#lastOutcome = outcome
    this.#updateProblem()
  }

  /** Looks for data that has become old, and for queries that have left the screen. Call it about once a second. */
  checkAges(activity: UpdateActivity): void {
    this.#activity = activity
    const now = this.#clock.now()
    const isOld = (query: Query): boolean =>
      activity !== 'paused' &&
      isLiveQuery(query) &&
      query.state.errorUpdatedAt <= query.state.dataUpdatedAt &&
      now - (this.#readAt(query) ?? now) > maxAge[activity]
    const old = this.#shown().filter(isOld)
    this.#oldSince = new Map(old.map((query) => [query, this.#oldSince.get(query) ?? this.#clock.elapsed()]))
    // Such a query is fetched again when it returns to the screen.
    for (const query of this.#queries.getQueryCache().findAll({ type: 'inactive' })) this.#errors.delete(query)
    this.#updateProblem()
  }

  /** Whether the last read of a query has failed, and keeps its data from being current. */
  hasFailed(query: Query): boolean {
    return this.#errors.has(query) && (isLiveQuery(query) || isPolledQuery(query))
  }

  setMode(mode: ConnectionState['mode']): void {
    if (mode !== this.state.value.mode) this.state.set({ ...this.state.value, mode })
  }

  #updateProblem(): void {
    const { value } = this.state
    const problem = this.#findProblem()
    if (JSON.stringify(problem) !== JSON.stringify(value.problem)) this.state.set({ ...value, problem })
  }

  #findProblem(): ConnectionProblem | undefined {
    const shown = this.#shown()
    const now = this.#clock.elapsed()
    const failed = shown.filter((query) => this.hasFailed(query))
    const outdated = [...failed, ...shown.filter((query) => now - (this.#oldSince.get(query) ?? now) >= timeToCatchUp)]
    const outcome = this.#lastOutcome
    const isCutOff = outcome === 'unreachable' || outcome === 'signed out'
    if (!isCutOff && outdated.length === 0) return undefined

    const errors = failed.map((query) => this.#errors.get(query))
    const kinds = errors.map((error) => (error instanceof ApiError ? error.kind : 'refused'))
    const names = outdated.map(({ queryKey }) => String(queryKey[0]))
    // While the updates are paused, only the identity is polled.
    const isTotal = isCutOff || names.includes('groups') || (this.#activity === 'paused' && names.includes('identity'))
    const times = (isTotal ? shown.filter(isLiveQuery) : outdated).flatMap((query) => this.#readAt(query) ?? [])
    return {
      kind: isCutOff ? outcome : (kinds[0] ?? 'late'),
      since: this.state.value.problem?.since ?? this.#clock.now(),
      dataFrom: times.length === 0 ? undefined : Math.min(...times),
      affected: isTotal ? 'all' : names,
    }
  }

  #shown(): readonly Query[] {
    return this.#queries.getQueryCache().findAll({ type: 'active' })
  }

  #readAt({ state }: Query): Instant | undefined {
    return state.data === undefined ? undefined : this.#clock.toServerTime(state.dataUpdatedAt)
  }
}
