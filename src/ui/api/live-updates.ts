// Keeps the page's queries up to date. The server's event stream reports what has changed, and LiveUpdates refetches
// the affected queries. It also refetches all queries at intervals. While the user edits a silence, it only
// checks that the server still responds, and repeats the reads that have failed.

import type { Query, QueryClient } from '@tanstack/react-query'
import type { WireChange, WireGroups } from '../../api/tocsin/schema.ts'
import type { Duration } from '../../model/time/instant.ts'
import type { PageClock } from '../page-clock.ts'
import { type ApiClient, TimeoutError } from './client.ts'
import type { Connection } from './connection.ts'
import { isLiveQuery, type QueryName, queryNames } from './query-names.ts'

/**
 * The minimum pause between two refreshes. After a slow refresh, the pause is as long as the refresh, to spare a slow
 * connection.
 */
const minPause: Duration = 1_000

/**
 * The pause after a window that was already outdated. In a storm, an earlier request would mostly get the same shared
 * response again.
 */
const stormPause: Duration = 3_000

/**
 * The page polls even while the event stream is open. The server sends no event when an alert reaches its end, and
 * behind a load balancer, one replica may announce a change while another still answers with an older list.
 */
const pollInterval: Duration = 15_000
const hiddenPollInterval: Duration = 60_000

/**
 * The delay before the page reopens an event stream that the browser has closed. After most errors the browser itself
 * reconnects.
 */
const reconnectDelay: Duration = 10_000

const ageCheckInterval: Duration = 1_000

export class LiveUpdates {
  readonly #clock: PageClock
  readonly #client: ApiClient
  readonly #connection: Connection
  readonly #queries: QueryClient
  readonly #outdated = new Set<QueryName>()
  readonly #cleanups: (() => void)[] = []
  /** Number of callers of `pause` that have not resumed the updates yet. */
  #pauses = 0
  #events: EventSource | undefined
  #cancelReconnect: () => void = () => {}
  #isRefreshing = false
  /** The cursor of the last change that the event stream has reported. */
  #lastChange = ''

  constructor(options: { clock: PageClock; client: ApiClient; connection: Connection; queries: QueryClient }) {
    this.#clock = options.clock
    this.#client = options.client
    this.#connection = options.connection
    this.#queries = options.queries
  }

  /** Starts the updates. Returns a function that stops them. */
  start(): () => void {
    this.#cleanups.push(this.#openStreamWhenLoaded(), this.#startPolling(), this.#startCheckingAges())
    const onVisibilityChange = (): void => {
      // A browser allows only a few connections per server, so a hidden tab does not hold one.
      if (document.hidden) this.#closeStream('polling')
      else this.refreshNow()
    }
    document.addEventListener('visibilitychange', onVisibilityChange)
    this.#cleanups.push(() => document.removeEventListener('visibilitychange', onVisibilityChange))
    // When the computer loses its network, a request fails at once, which the page reports.
    const onNetworkChange = (): void => this.refreshNow()
    for (const event of ['online', 'offline'] as const) {
      window.addEventListener(event, onNetworkChange)
      this.#cleanups.push(() => window.removeEventListener(event, onNetworkChange))
    }
    return () => {
      for (const cleanup of this.#cleanups.splice(0)) cleanup()
      this.#closeStream('connecting')
    }
  }

  /**
   * Pauses the updates until the caller calls the returned function. The silence form uses this, so its preview does
   * not change.
   */
  pause(): () => void {
    this.#pauses++
    let isResumed = false
    return () => {
      if (isResumed) return
      isResumed = true
      this.#pauses--
      if (this.#pauses === 0) void this.#refresh()
    }
  }

  /** Refetches all queries. Also opens the event stream if it is not open, unless the tab is hidden. */
  refreshNow(): void {
    if (this.#events?.readyState !== EventSource.OPEN && !document.hidden) this.#openStream()
    this.#refreshAll()
  }

  #refreshAll(): void {
    const isPaused = this.#pauses > 0
    // The identity is cheap to read, and does not change the form.
    const predicate = (query: Query): boolean =>
      (isPaused && query.queryKey[0] === ('identity' satisfies QueryName)) ||
      ((isPaused || !isLiveQuery(query)) && this.#connection.hasFailed(query))
    void this.#queries.refetchQueries({ type: 'active', predicate }, { cancelRefetch: false })
    this.#invalidate(queryNames)
  }

  /**
   * Opens the event stream when the first groups have arrived, so that it can begin with the first change after that
   * response.
   */
  #openStreamWhenLoaded(): () => void {
    const openIfLoaded = (): void => {
      const state = this.#queries.getQueryState(['groups' satisfies QueryName])
      if (state?.fetchStatus !== 'idle' || state.status === 'pending') return
      unsubscribe()
      if (this.#events === undefined) this.#openStream()
    }
    const unsubscribe = this.#queries.getQueryCache().subscribe(openIfLoaded)
    openIfLoaded()
    return unsubscribe
  }

  #openStream(): void {
    this.#closeStream('connecting')
    const url = this.#client.urlOf('api/tocsin/v1/live')
    // The stream begins with the first change after the groups that the page shows, so the page misses no change.
    const shown = this.#queries.getQueryData<WireGroups>(['groups'])
    if (shown !== undefined) url.searchParams.set('after', shown.cursor)
    const events = new EventSource(url)
    this.#events = events
    events.addEventListener('open', () => {
      this.#connection.setMode('live')
      if (this.#connection.state.value.problem !== undefined) this.#refreshAll()
    })
    events.addEventListener('change', ({ data, lastEventId }) => {
      this.#lastChange = lastEventId
      this.#onChange(JSON.parse(data) as WireChange) // the server sends a WireChange
    })
    events.addEventListener('start-over', () => this.#invalidate(queryNames))
    events.addEventListener('error', () => {
      this.#connection.setMode('polling')
      // The error event does not say what failed. Refetching the groups shows whether the server is reachable.
      this.#invalidate(['groups'])
      if (events.readyState !== EventSource.CLOSED) return
      this.#closeStream('polling')
      this.#cancelReconnect = this.#clock.after(reconnectDelay, () => this.#openStream())
    })
  }

  #closeStream(mode: 'connecting' | 'polling'): void {
    this.#cancelReconnect()
    this.#events?.close()
    this.#events = undefined
    this.#connection.setMode(mode)
  }

  #onChange(change: WireChange): void {
    this.#clock.synchronize(Date.parse(change.now))
    const outdated: QueryName[] = []
    if (change.alerts ?? change.silences ?? change.groups ?? change.notifications ?? change.config)
      outdated.push('groups', 'explanations', 'latest-history', 'linked-group')
    if (change.silences !== undefined) outdated.push('silences', 'latest-silence', 'operation')
    if (change.silences ?? change.schedules) outdated.push('schedules')
    if (change.notifications !== undefined) outdated.push('receiver-records')
    if (change.config !== undefined) outdated.push('status', 'receiver-records', 'routes', 'operation')
    if (change.cluster !== undefined) outdated.push('status', 'operation')
    if (change.acknowledgements) outdated.push('acknowledgements', 'groups', 'explanations', 'latest-history')
    if (change.escalations ?? change.silences ?? change.config) outdated.push('escalations', 'explanations')
    if (change.escalations ?? change.acknowledgements) outdated.push('linked-group')
    if (change.rotas ?? change.config) outdated.push('rotas')
    if (change.rotas)
      outdated.push('groups', 'explanations', 'latest-history', 'linked-group', 'receiver-records', 'operation')
    if (change.deadLetters) outdated.push('dead-letters')
    if (outdated.includes('groups')) outdated.push('handovers')
    this.#invalidate(outdated)
  }

  #invalidate(names: readonly QueryName[]): void {
    for (const name of names) this.#outdated.add(name)
    void this.#refresh()
  }

  async #refresh(): Promise<void> {
    if (this.#isRefreshing || this.#pauses > 0 || this.#outdated.size === 0) return
    this.#isRefreshing = true
    const names = [...this.#outdated]
    this.#outdated.clear()
    const start = this.#clock.elapsed()
    const wasDown = this.#haveGroupsFailed()
    await Promise.all(names.map((name) => this.#queries.invalidateQueries({ queryKey: [name] })))
    // The other queries have probably failed or recovered too, and should not wait for the next poll to find out.
    if (wasDown !== this.#haveGroupsFailed()) this.#refreshAll()
    // With many alerts, all pages share one response for some seconds. It may be older than the last change.
    const isBehind = this.#hasOldGroups()
    if (isBehind) this.#outdated.add('groups')
    const isStorm = isBehind && this.#queries.getQueryData<WireGroups>(['groups'])?.window !== undefined
    const hung = queryNames.filter((name) => this.#shown(name).some(({ state }) => state.error instanceof TimeoutError))
    for (const name of hung) this.#outdated.add(name)
    const duration = hung.length > 0 ? 0 : this.#clock.elapsed() - start
    this.#clock.after(Math.max(isStorm ? stormPause : minPause, duration), () => {
      this.#isRefreshing = false
      void this.#refresh()
    })
  }

  #haveGroupsFailed(): boolean {
    return this.#shown('groups').some((query) => this.#connection.hasFailed(query))
  }

  #hasOldGroups(): boolean {
    return this.#shown('groups').some(({ state }) =>
      isBefore((state.data as WireGroups | undefined)?.cursor, this.#lastChange),
    )
  }

  #shown(name: QueryName): readonly Query[] {
    return this.#queries.getQueryCache().findAll({ queryKey: [name], type: 'active' })
  }

  #startPolling(): () => void {
    // Counting the ticks would not do, because a browser may run a hidden tab's timers only once a minute.
    let lastPoll = this.#clock.elapsed()
    return this.#clock.every(pollInterval, () => {
      if (document.hidden && this.#clock.elapsed() - lastPoll < hiddenPollInterval - pollInterval / 2) return
      lastPoll = this.#clock.elapsed()
      this.#refreshAll()
    })
  }

  #startCheckingAges(): () => void {
    return this.#clock.every(ageCheckInterval, () => {
      const visibility = document.hidden ? 'hidden' : 'visible'
      this.#connection.checkAges(this.#pauses > 0 ? 'paused' : visibility)
    })
  }
}

/** Whether a cursor is before another one of the same epoch. A cursor has the form `epoch.sequence`. */
function isBefore(cursor: string | undefined, other: string): boolean {
  const [epoch, sequence] = cursor?.split('.') ?? []
  const [otherEpoch, otherSequence] = other.split('.')
  return epoch === otherEpoch && Number(sequence) < Number(otherSequence)
}
