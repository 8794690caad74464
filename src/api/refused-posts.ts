// Notices when posts of alerts keep being refused, for whatever reason. Such a server looks calm, although it receives
// nothing.

import type { FastifyPluginCallback } from 'fastify'
import fastifyPlugin from 'fastify-plugin'
import { LruMap } from 'toad-cache'
import type { EventBus } from '../model/events/event-bus.ts'
import { maxResendWait } from '../model/longest-waits.ts'
import { type Duration, type Instant, minute, second } from '../model/time/instant.ts'
import type { Clock, Timer } from '../platform/event-loop/clock.ts'

/** Refusals within this time count as one, such as those of a person who tries a command twice. */
const minSpan: Duration = 10 * second

/**
 * A client's refusals belong together unless they are this far apart. Prometheus resends its alerts at least every two
 * minutes.
 */
const maxPause: Duration = 5 * minute

/** The refusals of one address. */
interface Series {
  readonly first: Instant
  last: Instant
  longestPause: Duration
  cause: string
  /** When the problem was last announced. */
  reportedAt: Instant
}

interface RefusalWatchOptions {
  readonly clock: Clock
  readonly bus: EventBus
  /** Called for each post whose alerts were not stored. */
  readonly onGap: () => void
}

export class RefusalWatch implements Disposable {
  readonly #options: RefusalWatchOptions
  /** By address. */
  readonly #series = new LruMap<Series>(100)
  /** When a post was last accepted from each address. */
  readonly #receivedAt = new LruMap<Instant>(1000)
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
   * @param isReceived whether its valid alerts were stored
   */
  answered(address: string, status: number, isReceived: boolean): void {
    // After any other redirect, a client sends a GET without the alerts.
    if (status === 307 || status === 308) return
    // A lack of memory has a condition of its own.
    if (status >= 300 && !(status === 429 && isReceived))
      this.#refused(address, `status ${status}, ${causes[status] ?? "see the client's log"}`)
    if (isReceived) this.#receivedAt.set(address, this.#options.clock.now())
    else this.#options.onGap()
  }

  /**
   * Call this for a connection that TLS has kept from sending its request. That may be a browser or a scrape. So it
   * counts only if the address has posted alerts and has then fallen silent, or if no one has posted.
   */
  handshakeFailed(address: string, cause: string): void {
    const { clock, onGap } = this.#options
    const receivedAt = this.#receivedAt.get(address)
    if (receivedAt === undefined && this.#receivedAt.size > 0) return
    onGap()
    if (clock.now() > (receivedAt ?? 0) + maxResendWait) this.#refused(address, cause)
  }

  [Symbol.dispose](): void {
    this.#timer?.cancel()
  }

  #refused(address: string, cause: string): void {
    const { clock, bus } = this.#options
    const now = clock.now()
    const known = this.#series.get(address)
    const series: Series =
      known && Math.abs(now - known.last) < maxPause
        ? known
        : { first: now, last: now, longestPause: 0, cause, reportedAt: 0 }
    this.#series.set(address, series)
    series.longestPause = Math.max(series.longestPause, now - series.last)
    series.last = now
    series.cause = cause
    if (Math.abs(now - series.reportedAt) < second || now >= endOf(series)) return
    series.reportedAt = now
    bus.emit({ type: 'problems changed' })
    this.#timer?.cancel()
    this.#timer = clock.at(endOf(series) + second, () => bus.emit({ type: 'problems changed' }))
  }
}

/**
 * Returns when a series stops being a problem: once the client has missed three turns. 0 while it may be a stray
 * request.
 */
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
      // The API answers with a JSON string if it has stored the valid alerts, and with an object if it could not read
      // the body.
      const isReceived = statusCode < 300 || ([400, 429].includes(statusCode) && String(payload).startsWith('"'))
      watch.answered(request.ip ?? '', statusCode, isReceived)
    }
    next()
  })
  done()
}

/** Reports the responses to posts of alerts. */
export const watchedPosts = fastifyPlugin(plugin, { name: 'watched-posts' })
