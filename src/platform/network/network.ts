// The interface through which integrations send HTTP requests. HttpNetwork implements it. Tests pass their own
// implementation.

import type { Duration } from '../../model/time/instant.ts'
import type { HttpClientConfig } from '../schema/http-client/http-client.ts'
import type { OAuth2Grant } from '../schema/http-client/oauth2.ts'

/** One HTTP request. The network adds authentication, and handles proxies and redirects. */
export interface HttpRequest {
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE'
  /**
   * An absolute URL, which is treated as a secret. Its user info is sent as Basic authentication. Its fragment is
   * dropped.
   */
  readonly url: string
  readonly headers: Readonly<Record<string, string>>
  readonly body?: string | Uint8Array
  /** Secrets in the headers or in the body, such as API keys. Like the URL, they are removed from errors. */
  readonly secrets?: readonly string[]
  /** How many bytes of the response's body are read. 1 MiB by default. */
  readonly maxResponseSize?: number
}

export interface HttpRequestOptions {
  /**
   * Identifies the integration that sends the request. Each owner has its own connections, so a slow service does not
   * delay other integrations. Network.release closes them.
   */
  readonly owner: object
  /** The integration's `http_config`, or undefined for the defaults. */
  readonly http: HttpClientConfig | undefined
  readonly signal: AbortSignal
}

export interface AccessTokenOptions extends Pick<HttpRequestOptions, 'owner' | 'signal'> {
  /** A token that the service has refused. It is replaced even if it has not expired. */
  readonly refused?: string | undefined
}

/** The response after all redirects. */
export interface HttpResponse {
  readonly status: number
  /** The headers by their names in lower case. The values of repeated headers are joined by commas. */
  readonly headers: Readonly<Record<string, string>>
  /** The beginning of the body, up to `maxResponseSize` of the request. The rest is not read. */
  readonly body: string
  /** True if the headers or the body could not be read completely. */
  readonly isIncomplete?: boolean
  /**
   * The credentials that the network has added to the request, and the URLs of redirects. Remove them from errors that
   * quote `body`, as well as the URL and the secrets of the request, because servers may repeat them in the body.
   */
  readonly secrets?: readonly string[]
  /**
   * The first redirect that has turned the request into a GET without its body, or else the one that was not followed.
   */
  readonly redirect?: Redirect
  /** For a 401 or a 403: what is visibly wrong with the credentials of `http_config`, and how to mend it. */
  readonly credentialMistake?: string
}

export interface Redirect {
  readonly status: number
  /** The scheme and the host of the target. The rest of its URL may be a secret. */
  readonly origin: string
  readonly isFollowed: boolean
  /**
   * `moved` if the same resource has another address, `login` for a page to log in. Any other target may be the result
   * of the request.
   */
  readonly kind: 'moved' | 'login' | 'other'
  /** Set if a final slash is all that distinguishes the path of the target. */
  readonly finalSlash?: 'with' | 'without'
}

/**
 * The outcome of a request without a response: the connection failed or was closed, the request was aborted, or a
 * credential could not be read.
 */
export interface HttpFailure {
  readonly status?: never
  /**
   * The error message without secrets, such as `Post "<redacted>": context canceled`. It names the setting to change,
   * if there is one.
   */
  readonly error: string
  /** True if the request was never written to a connection. Otherwise, the server may have handled it. */
  readonly isUnsent?: true
}

export interface Network {
  /** Sends a request and follows its redirects. Never rejects. */
  request(request: HttpRequest, options: HttpRequestOptions): Promise<HttpResponse | HttpFailure>
  /**
   * Returns an access token for another protocol than HTTP. Tokens are cached, and shared by all owners with the same
   * `grant` object. Rejects with an error without secrets.
   */
  readonly accessToken?: ((grant: OAuth2Grant, options: AccessTokenOptions) => Promise<string>) | undefined
  /** Throws if a certificate or key of `http` is unusable. Alertmanager does not start then either. */
  check?(http: HttpClientConfig | undefined): void
  /**
   * Loads the code that the first request needs. The server calls this as soon as it listens. Loading the code earlier
   * would slow down the start. Loading it later would be unsafe, because an update of the installed package may replace
   * the files.
   */
  prepare?(): Promise<void>
  /** Waits for the owner's requests under way, then closes its connections. */
  release?(owner: object): Promise<void>
}

/**
 * The time limit for opening a connection, and again for its TLS handshake. Go has this limit only for the handshake.
 */
export const connectTimeout: Duration = 10_000
