// The HTTP client for the server's API. Its URLs are relative to the URL of the page, so it works with any route prefix
// or proxy.

import { t } from '@lingui/core/macro'
import { authorHeader } from '../../model/author-header.ts'
import { maxMisdirectedAttempts, misdirectedStatus } from '../../model/misdirected-requests.ts'
import { type Duration, minute, second } from '../../model/time/instant.ts'
import { outdatedStatus, versionHeader } from '../../model/version-header.ts'
import type { PageClock } from '../page-clock.ts'

/**
 * - `unreachable`: the server did not respond, or a gateway responded in its place with an error.
 * - `signed out`: the request requires a login.
 * - `refused`: the server responded with an error.
 */
export type ApiErrorKind = 'unreachable' | 'signed out' | 'refused'

export class ApiError extends Error {
  override readonly name = 'ApiError'
  readonly kind: ApiErrorKind
  /** The HTTP status, or 0 when there was no response. */
  readonly status: number

  constructor(kind: ApiErrorKind, status: number, message: string) {
    super(message)
    this.kind = kind
    this.status = status
  }
}

/** The error of a request that `ApiClient.readLive` has given up. */
export class TimeoutError extends ApiError {
  constructor() {
    super('unreachable', 0, t`The server is not reachable.`)
  }
}

/** The error for a response that lacks something, as that of a replica which has not been upgraded yet. */
export class OlderServerError extends ApiError {
  constructor() {
    super('refused', 501, t`The server is older than this page. Reload the page, and check the result.`)
  }
}

const maxWaitForHeaders: Duration = 20 * second

/** The report of a failed change waits at most this long to learn whether the login has expired. */
const maxWaitForRedirect: Duration = 2 * second

/** A large body may take any time, as long as some of it keeps arriving. */
const maxPauseInBody: Duration = minute

/** Whether a request has failed because it did not reach the instance whose history it is about. */
export function isMisdirected(error: unknown): boolean {
  return error instanceof ApiError && error.status === misdirectedStatus
}

/** Whether a write was refused because someone else has changed its object since the version in `basedOn`. */
export function isOutdated(error: unknown): boolean {
  return error instanceof ApiError && error.status === outdatedStatus
}

export interface RequestOptions {
  readonly method?: 'GET' | 'POST' | 'DELETE'
  /** A value that the client sends as JSON. */
  readonly body?: unknown
  /** A text that the client sends instead of `body`. */
  readonly yaml?: string
  /** The name that the user has entered in this browser, for the history. */
  readonly author?: string
  /** For a write: the `updatedAt` of the version that the user has seen. */
  readonly basedOn?: string | undefined
  /**
   * For a response with lines of JSON: called with each line when it arrives. The last one is the result of the
   * request.
   */
  readonly onLine?: (line: string) => void
  readonly signal?: AbortSignal
  /** Called when the headers have arrived, and for each part of the body. */
  readonly onProgress?: () => void
}

export type RequestOutcome = ApiErrorKind | 'succeeded'

interface ApiClientOptions {
  /** The URL of the folder that contains the page. */
  readonly root: URL
  readonly clock: PageClock
  /** Called after each request that its caller has not aborted. */
  readonly onOutcome: (outcome: RequestOutcome) => void
  /** Returns the token that requests of a session need to change something. */
  readonly csrfToken: () => Promise<string | undefined>
}

export class ApiClient {
  readonly #root: URL
  readonly #clock: PageClock
  readonly #csrfToken: () => Promise<string | undefined>
  readonly #onOutcome: (outcome: RequestOutcome) => void

  constructor({ root, clock, onOutcome, csrfToken }: ApiClientOptions) {
    this.#root = root
    this.#clock = clock
    this.#csrfToken = csrfToken
    this.#onOutcome = onOutcome
  }

  /** @param path relative to the route prefix, without a leading slash, such as `api/v2/status` */
  urlOf(path: string): URL {
    return new URL(path, this.#root)
  }

  /**
   * Sends a request. Returns the parsed JSON of the response, or undefined when the response is empty. The caller
   * chooses `T` from the API's schema files, which define a type for each path.
   * @throws ApiError
   */
  async request<T>(path: string, options: RequestOptions = {}): Promise<T> {
    try {
      const response = await this.#request<T>(path, options)
      this.#onOutcome('succeeded')
      return response
    } catch (error) {
      if (error instanceof ApiError) this.#onOutcome(error.kind)
      throw error
    }
  }

  /**
   * Like `request`, for a query that `LiveUpdates` refetches. Gives up if the request hangs, as behind a dead tunnel,
   * because all further updates wait for it.
   * @throws ApiError
   */
  async readLive<T>(path: string, signal?: AbortSignal): Promise<T> {
    const request = new AbortController()
    const abortAfter = (delay: Duration) => this.#clock.after(delay, () => request.abort(new TimeoutError()))
    let cancel = abortAfter(maxWaitForHeaders)
    const onProgress = (): void => {
      cancel()
      cancel = abortAfter(maxPauseInBody)
    }
    // Older browsers lack `AbortSignal.any`, and so do the polyfills.
    const abort = (): void => request.abort(signal?.reason)
    signal?.addEventListener('abort', abort)
    if (signal?.aborted) abort()
    try {
      return await this.request<T>(path, { signal: request.signal, onProgress })
    } finally {
      cancel()
      signal?.removeEventListener('abort', abort)
    }
  }

  async #request<T>(path: string, options: RequestOptions): Promise<T> {
    const { method = 'GET', body, yaml, author, basedOn, signal } = options
    const content = body === undefined ? yaml : JSON.stringify(body)
    const type = body === undefined ? 'application/yaml' : 'application/json'
    const csrfToken = method === 'GET' ? undefined : await this.#csrfToken()
    const response = await this.#fetch(path, {
      method,
      credentials: 'same-origin',
      headers: {
        accept: 'application/json',
        ...(csrfToken === undefined ? {} : { 'x-csrf-token': csrfToken }),
        ...(basedOn === undefined ? {} : { [versionHeader]: basedOn }),
        ...(author === undefined ? {} : { [authorHeader]: encodeURIComponent(author.toWellFormed()) }),
        ...(content === undefined ? {} : { 'content-type': type }),
      },
      ...(content === undefined ? {} : { body: content }),
      ...(signal === undefined ? {} : { signal }),
    })
    const text = await this.#readText(response, options)
    // A proxy that requires a login responds with its login page, or redirects the request to that page.
    const isPage = response.headers.get('content-type')?.startsWith('text/html') ?? false
    const isLogin = response.type === 'opaqueredirect' || (response.ok && (isPage || response.redirected))
    if (response.status === 401 || isLogin) {
      throw new ApiError('signed out', response.status, t`Your session has expired.`)
    }
    // A gateway responds with one of these statuses when the server behind it is down.
    if ([502, 503, 504].includes(response.status) && !isJson(response)) {
      throw new ApiError('unreachable', response.status, t`The server is not reachable (${response.status}).`)
    }
    if (!response.ok) throw new ApiError('refused', response.status, errorMessage(isPage ? '' : text, response.status))
    if (text.trim() === '') return undefined as T // the caller knows which paths have empty responses
    return JSON.parse(text) as T // the page and the server have the same version, so their types agree
  }

  async #fetch(path: string, init: RequestInit, attempt = 1): Promise<Response> {
    try {
      const response = await fetch(this.urlOf(path), init).catch(() => this.#fetchAfterFailure(path, init))
      if (response.status !== misdirectedStatus || attempt === maxMisdirectedAttempts) return response
      await response.body?.cancel()
      return this.#fetch(path, init, attempt + 1)
    } catch {
      throw toApiError(init.signal)
    }
  }

  /**
   * A redirect to a login page on another host fails like a network error, unless the request does not follow
   * redirects. The first request must follow them, because that is how some proxies renew a session.
   */
  async #fetchAfterFailure(path: string, init: RequestInit): Promise<Response> {
    if (init.method === 'GET') return fetch(this.urlOf(path), { ...init, redirect: 'manual' })
    // A change is not repeated, because the server may have saved it.
    const probe = new AbortController()
    this.#clock.after(maxWaitForRedirect, () => probe.abort())
    const response = await fetch(this.urlOf('api/v2/receivers'), { redirect: 'manual', signal: probe.signal })
    if (response.type === 'opaqueredirect') return response
    await response.body?.cancel()
    throw toApiError(init.signal)
  }

  async #readText(response: Response, { signal, onLine, onProgress }: RequestOptions): Promise<string> {
    try {
      if (onLine !== undefined && response.headers.get('content-type') === 'application/jsonl')
        return await readLines(response, onLine)
      return await (onProgress === undefined ? response.text() : readWithProgress(response, onProgress))
    } catch {
      throw toApiError(signal)
    }
  }
}

async function readWithProgress({ body }: Response, onProgress: () => void): Promise<string> {
  onProgress()
  const reader = body?.pipeThrough(new TextDecoderStream()).getReader()
  let text = ''
  for (let part = await reader?.read(); part?.value !== undefined; part = await reader?.read()) {
    text += part.value
    onProgress()
  }
  return text
}

/** Returns the last complete line. */
async function readLines({ body }: Response, onLine: (line: string) => void): Promise<string> {
  const reader = body?.pipeThrough(new TextDecoderStream()).getReader()
  let last = ''
  let rest = ''
  for (let part = await reader?.read(); part?.value !== undefined; part = await reader?.read()) {
    const lines = (rest + part.value).split('\n')
    rest = lines.pop() ?? ''
    for (const line of lines) onLine(line)
    last = lines.at(-1) ?? last
  }
  return last
}

/** Returns the error for a request that has failed in the network, or the reason for which it was aborted. */
function toApiError(signal: AbortSignal | null | undefined): unknown {
  return signal?.aborted ? signal.reason : new ApiError('unreachable', 0, t`The server is not reachable.`)
}

function isJson(response: Response): boolean {
  return response.headers.get('content-type')?.startsWith('application/json') ?? false
}

/**
 * Extracts the message from an error response. The API's handlers send a JSON string, the server's HTTP layer sends
 * `{"code":…,"message":…}`, and a proxy may send any text.
 */
function errorMessage(text: string, status: number): string {
  try {
    const value: unknown = JSON.parse(text)
    if (typeof value === 'string') return value
    const { message } = value as { readonly message?: unknown }
    if (typeof message === 'string') return message
  } catch {
    // The text is not JSON.
  }
  return text.trim().slice(0, 500) || t`The server responded with status ${status}.`
}
