// Sends one request with undici's low-level method `dispatch`. Unlike undici's `request`, it creates no stream for the
// body, and the signal can also abort a request that is still waiting for a connection.

import type { Agent, Dispatcher } from 'undici'
import type { HttpResponse } from '../network.ts'
import { statusBeforeError } from './response-heads.ts'
import { decodeBody } from './response-object.ts'

/**
 * The default for the maximum size of a response body, in bytes. The rest of a longer body is not read, and the
 * connection is closed. The limit is high because Slack repeats the whole message in its response, with six bytes for
 * each non-ASCII character.
 */
const defaultMaxSize = 1024 * 1024

export interface DispatchOptions {
  readonly signal: AbortSignal
  /** Called when the request has a connection, and is about to be written to it. */
  readonly onSent?: (() => void) | undefined
  readonly maxSize?: number | undefined
}

/**
 * Sends a request and reads its response. If only a part of the response arrives, resolves with that part, and sets
 * `isIncomplete`. If not even the status arrives, rejects with the network error, or with an Unanswered if the
 * signal has aborted.
 */
export function dispatchRequest(
  agent: Agent,
  request: Agent.DispatchOptions,
  { signal, onSent, maxSize = defaultMaxSize }: DispatchOptions,
): Promise<HttpResponse> {
  return new Promise((resolve, reject) => {
    const collector = new ResponseCollector({ resolve, reject, signal, onSent, maxSize })
    if (signal.aborted) collector.abort()
    else agent.dispatch(request, collector)
  })
}

/** A request was aborted before its response. */
export class Unanswered extends Error {
  /** False if the request was still waiting for a connection. */
  readonly isSent: boolean

  constructor(isSent: boolean) {
    super('aborted')
    this.isSent = isSent
  }
}

interface ResponseCollectorOptions extends DispatchOptions {
  readonly resolve: (response: HttpResponse) => void
  readonly reject: (error: unknown) => void
  readonly maxSize: number
}

class ResponseCollector implements Dispatcher.DispatchHandler {
  readonly #options: ResponseCollectorOptions
  readonly #onAbort = (): void => this.abort()
  #controller: Dispatcher.DispatchController | undefined
  #head: Omit<HttpResponse, 'body'> | undefined
  readonly #chunks: Buffer[] = []
  #size = 0

  constructor(options: ResponseCollectorOptions) {
    this.#options = options
    options.signal.addEventListener('abort', this.#onAbort, { once: true })
  }

  abort(): void {
    const { reason } = this.#options.signal
    this.#settle(new Unanswered(this.#controller !== undefined))
    this.#controller?.abort(asError(reason))
  }

  onRequestStart(controller: Dispatcher.DispatchController): void {
    const { signal } = this.#options
    // `controller.abort` would also close the connection. If connecting takes longer than a webhook's `timeout`, only
    // this connection lets the retry succeed.
    if (signal.aborted) throw asError(signal.reason)
    this.#controller = controller
    this.#options.onSent?.()
  }

  /**
   * undici also calls this for the interim responses (1xx) of HTTP/2. They are ignored, because they do not contain the
   * outcome.
   */
  onResponseStart(_: unknown, status: number, headers: NodeJS.Dict<string | string[]>): void {
    if (status >= 200) this.#head = { status, headers: joinRepeated(headers) }
  }

  onResponseData(controller: Dispatcher.DispatchController, chunk: Buffer): void {
    this.#chunks.push(chunk)
    this.#size += chunk.length
    if (this.#size <= this.#options.maxSize) return
    this.#settle(undefined)
    controller.abort(new Error('the response body is too long'))
  }

  onResponseEnd(): void {
    this.#settle(undefined)
  }

  onResponseError(_: unknown, error: Error): void {
    this.#settle(error)
  }

  #settle(error: unknown): void {
    const { resolve, reject, signal } = this.#options
    signal.removeEventListener('abort', this.#onAbort)
    // A request that waits for an idle connection also receives its error, whose status is that of an earlier request.
    const status = this.#controller === undefined ? undefined : statusBeforeError(error)
    const head = this.#head ?? (status === undefined ? undefined : { status, headers: {} })
    if (head === undefined) reject(error)
    else resolve({ ...head, body: this.#body(), ...(error === undefined ? {} : { isIncomplete: true }) })
  }

  #body(): string {
    if (this.#size === 0) return ''
    const bytes = Buffer.concat(this.#chunks).subarray(0, this.#options.maxSize)
    return decodeBody(bytes, this.#head?.headers['content-type'])
  }
}

function joinRepeated(headers: NodeJS.Dict<string | string[]>): Record<string, string> {
  const joined: Record<string, string> = {}
  for (const [name, value] of Object.entries(headers))
    joined[name] = Array.isArray(value) ? value.join(', ') : (value ?? '')
  return joined
}

function asError(reason: unknown): Error {
  return reason instanceof Error ? reason : new Error('aborted')
}
