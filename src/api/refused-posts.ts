// Notices when posts of alerts keep being refused, for whatever reason. Such a server looks calm, although it hears nothing.

import { hash } from 'node:crypto'
import type { FastifyPluginCallback } from 'fastify'
import fastifyPlugin from 'fastify-plugin'
import { LruMap } from 'toad-cache'
import type { RefusedPosts } from '../alerting/coordinator/hearing-gaps.ts'
import type { EventBus } from '../model/events/event-bus.ts'
import { type Duration, type Instant, minute, second } from '../model/time/instant.ts'
import type { Clock, Timer } from '../platform/event-loop/clock.ts'

/** Refusals within this time count as one, such as those of a person who tries a command twice. */
const minSpan: Duration = 10 * second

/** A client's refusals belong together unless they are this far apart. Prometheus resends its alerts at least every two minutes. */
const maxPause: Duration = 5 * minute

/** Who has posted. */
interface Client {
  readonly address: string
  /** What distinguishes clients with one address, as behind a proxy: their path and credentials. */
  readonly request?: string
}

/** How many refused clients are remembered for one address. */
const maxClients = 10

/** The refusals of one address. */
interface Series {
  readonly first: Instant
  last: Instant
  longestPause: Duration
  cause: string
  /** The clients whose last post was refused, by `keyOf`, each with its first refusal since it was accepted. */
  readonly unheard: Map<string, Instant>
  /** When `onGap` was last called. */
  reportedAt: Instant
}

interface RefusalWatchOptions {
  readonly clock: Clock
  readonly bus: EventBus
  /** Called for a refusal, but at most once a second for each address. */
  readonly onGap: (refused: RefusedPosts) => void
}

export class RefusalWatch implements Disposable {
  readonly #options: RefusalWatchOptions
  /** By address. */
  readonly #series = new LruMap<Series>(100)
  /** When a post was last accepted from each address. */
  readonly #heardAt = new LruMap<Instant>(1000)
  #timer: Timer | undefined

  constructor(options: RefusalWatchOptions) {
    this.#options = options
  }

  /** Says whose posts keep being refused, and why. Undefined if there is no such client. */
  get problem(): string | undefined {
    const now = this.#options.clock.now()
    const texts = [...this.#series.keys()].flatMap((address) => {
      const series = this.#series.get(address)
      return series && now < endOf(series) ? `${address}: ${series.cause}` : []
    })
    return texts.length === 0 ? undefined : texts.slice(0, 5).join('; ')
  }

  /**
   * Call this for each response to a post of alerts.
   * @param isHeard whether its valid alerts were stored
   */
  answered(client: Client, status: number, isHeard: boolean): void {
    // After any other redirect, a client sends a GET without the alerts.
    if (status === 307 || status === 308) return
    if (status >= 300) this.#refused(client, `status ${status}, ${causes[status] ?? "see the client's log"}`, isHeard)
    if (!isHeard) return
    const { address } = client
    this.#heardAt.set(address, this.#options.clock.now())
    const unheard = this.#series.get(address)?.unheard
    // A failed handshake has no request.
    if (unheard?.size) for (const each of [client, { address }]) unheard.delete(keyOf(each))
  }

  /**
   * Call this for a connection that TLS has kept from sending its request. That may be a browser. So it counts only if the address has posted alerts
   * before, or if no one has.
   */
  handshakeFailed(address: string, cause: string): void {
    if (this.#heardAt.size === 0 || this.#heardAt.get(address) !== undefined) this.#refused({ address }, cause)
  }

  [Symbol.dispose](): void {
    this.#timer?.cancel()
  }

  #refused(client: Client, cause: string, isHeard = false): void {
    const { clock, bus, onGap } = this.#options
    const now = clock.now()
    const { address } = client
    const known = this.#series.get(address)
    const series: Series =
      known && Math.abs(now - known.last) < maxPause
        ? known
        : { first: now, last: now, longestPause: 0, cause, unheard: new Map(), reportedAt: 0 }
    this.#series.set(address, series)
    series.longestPause = Math.max(series.longestPause, now - series.last)
    series.last = now
    series.cause = cause
    const key = keyOf(client)
    const clientSince = series.unheard.get(key) ?? now
    if (!isHeard && series.unheard.size < maxClients) series.unheard.set(key, clientSince)
    if (Math.abs(now - series.reportedAt) < second) return
    series.reportedAt = now
    const starts = [clientSince, ...series.unheard.values()]
    const [since, latestSince] = [Math.min(...starts), Math.max(...starts)]
    if (!isHeard) onGap({ since, latestSince, heardAt: this.#heardAt.get(address), isLasting: now > series.first })
    if (now >= endOf(series)) return
    bus.emit({ type: 'problems changed' })
    this.#timer?.cancel()
    this.#timer = clock.at(endOf(series) + second, () => bus.emit({ type: 'problems changed' }))
  }
}

/** A hash, so that no credentials are kept. */
function keyOf({ request = '' }: Client): string {
  return hash('sha256', request)
}

/** Returns when a series stops being a problem: once the client has missed three turns. 0 while it may be a stray request. */
function endOf({ first, last, longestPause }: Series): Instant {
  return last - first < minSpan ? 0 : last + Math.min(Math.max(3 * longestPause, 2 * minSpan), maxPause)
}

const causes: Readonly<Record<number, string>> = {
  400: 'some or all of the alerts are invalid',
  401: 'the password or token is missing or wrong',
  403: 'the client has no role binding with post_alerts',
  404: 'the path is wrong: compare path_prefix with --web.route-prefix',
  410: 'the client uses API v1: set api_version to v2',
  413: 'the request is too large',
  422: 'the alerts are invalid',
  429: 'the client has exceeded a limit',
  500: 'see the log',
  503: 'the server is overloaded, or its disk does not respond',
}

const plugin: FastifyPluginCallback<{ readonly watch: Pick<RefusalWatch, 'answered'> }> = (server, { watch }, done) => {
  server.addHook('onSend', (request, { statusCode }, payload, next) => {
    // Any path with this end counts, because a wrong prefix is one of the reasons.
    if (request.method === 'POST' && /\/api\/v[12]\/alerts\/?(?:\?|$)/.test(request.url)) {
      // The API answers with a JSON string if it has stored the valid alerts, and with an object if it could not read the body.
      const isHeard = statusCode < 300 || (statusCode === 400 && String(payload).startsWith('"'))
      const client = { address: request.ip ?? '', request: `${request.url} ${request.headers.authorization}` }
      watch.answered(client, statusCode, isHeard)
    }
    next()
  })
  done()
}

/** Reports the responses to posts of alerts. */
export const watchedPosts = fastifyPlugin(plugin, { name: 'watched-posts' })
