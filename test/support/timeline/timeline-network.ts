// A Network that connects integrations with the receivers of a timeline, inside the process and in virtual time.

import type { Duration, Instant } from '../../../src/model/time/instant.ts'
import type { Clock } from '../../../src/platform/event-loop/clock.ts'
import type {
  HttpFailure,
  HttpRequest,
  HttpRequestOptions,
  HttpResponse,
  Network,
} from '../../../src/platform/network/network.ts'
import type { ScriptedReceivers } from './timeline-receivers.ts'

export class TimelineNetwork implements Network {
  readonly #clock: Clock
  readonly #receivers: ScriptedReceivers
  readonly #now: () => Instant

  /** @param now returns the time without the steps by which the wall clock was set */
  constructor(clock: Clock, receivers: ScriptedReceivers, now: () => Instant) {
    this.#now = now
    this.#clock = clock
    this.#receivers = receivers
  }

  async request({ url, body }: HttpRequest, { signal }: HttpRequestOptions): Promise<HttpResponse | HttpFailure> {
    if (signal.aborted) return { error: 'aborted' }
    const { pathname, search } = new URL(url)
    const { behaviour, gaveUp } = this.#receivers.receive({
      at: this.#now(),
      to: pathname + search,
      body: typeof body === 'string' ? body : new TextDecoder().decode(body),
    })
    if ('closes' in behaviour) return { error: 'Post "<redacted>": EOF' }
    const waiting = 'hangs' in behaviour ? Number.POSITIVE_INFINITY : (behaviour.after ?? 0) * 1000
    if (!(await this.#wait(waiting, signal))) {
      gaveUp(this.#now())
      return { error: 'Post "<redacted>": aborted' }
    }
    if ('hangs' in behaviour) return { status: 0, headers: {}, body: '' }
    const { answers: status, retryAfter } = behaviour
    return { status, headers: retryAfter === undefined ? {} : { 'retry-after': `${retryAfter}` }, body: '' }
  }

  /** Waits so long. Resolves with false when the signal aborts first. */
  #wait(span: Duration, signal: AbortSignal): Promise<boolean> {
    if (span === 0) return Promise.resolve(true)
    return new Promise((resolve) => {
      const timer = Number.isFinite(span) ? this.#clock.at(this.#clock.now() + span, () => end(true)) : undefined
      const abort = (): void => end(false)
      const end = (passed: boolean): void => {
        timer?.cancel()
        signal.removeEventListener('abort', abort)
        resolve(passed)
      }
      signal.addEventListener('abort', abort, { once: true })
    })
  }
}
