// Provides access tokens for the `oauth2` section of http_config. A token is fetched when it is first needed, and cached
// until shortly before it expires. Follows golang.org/x/oauth2 and the oauth2RoundTripper in Prometheus' common/config.

import { type Duration, type Instant, second } from '../../../../model/time/instant.ts'
import type { Clock } from '../../../event-loop/clock.ts'
import { withDeadline } from '../../../event-loop/clock.ts'
import { jwtBearerGrant, type OAuth2Config } from '../../../schema/http-client/oauth2.ts'
import type { HttpRequest } from '../../network.ts'
import { secretsOfUrl } from '../../secrets/find-secrets.ts'
import { redact } from '../../secrets/redact.ts'
import type { AuthorizationSource, HttpClient } from '../http-client.ts'
import { readCredential } from '../read-credential.ts'
import { abortable } from './abortable.ts'
import { type AccessToken, parseToken } from './parse-token.ts'
import { assertionRequest, clientCredentialsRequest } from './token-request.ts'

/** A token is replaced this long before it expires. */
const expiryMargin: Duration = 10 * second

/** The time limit for fetching a token. While a token server hangs, all notifications of the integration wait. */
const fetchTimeout: Duration = 30 * second

interface CachedToken {
  readonly authorization: string
  readonly expiresAt: Instant
  /** The client secret with which the token was fetched. A new secret needs a new token. */
  readonly secret: string
}

export class TokenSource implements AuthorizationSource {
  readonly #oauth2: OAuth2Config
  readonly #clock: Clock
  readonly #client: HttpClient
  #token: CachedToken | undefined
  #fetching: { readonly secret: string; readonly token: Promise<CachedToken> } | undefined
  /** Where the server expects the client secret. Undefined until a fetch has succeeded. */
  #secretIn: 'header' | 'body' | undefined

  /** @param options.client sends the requests for tokens. The token source closes it. */
  constructor(options: { readonly oauth2: OAuth2Config; readonly clock: Clock; readonly client: HttpClient }) {
    this.#oauth2 = options.oauth2
    this.#clock = options.clock
    this.#client = options.client
  }

  /**
   * Returns the value of the Authorization header with a valid token, such as `Bearer …`. Concurrent callers share one
   * fetch. Throws if no token can be obtained.
   */
  async authorization(signal: AbortSignal): Promise<string> {
    const secret = await this.#readSecret()
    const cached = this.#token
    if (cached !== undefined && cached.secret === secret && this.#clock.now() < cached.expiresAt)
      return cached.authorization
    if (this.#fetching?.secret !== secret) this.#fetching = { secret, token: this.#refresh(secret) }
    return (await abortable(this.#fetching.token, signal)).authorization
  }

  close(): Promise<void> {
    return this.#client.close()
  }

  get #usesAssertion(): boolean {
    return this.#oauth2.grantType === jwtBearerGrant
  }

  #readSecret(): Promise<string> {
    const { clientCertificateKey, clientCertificateKeyFile, clientSecret, clientSecretFile } = this.#oauth2
    return this.#usesAssertion
      ? readCredential('oauth2 client certificate key', clientCertificateKey, clientCertificateKeyFile)
      : readCredential('oauth2 client secret', clientSecret, clientSecretFile)
  }

  async #refresh(secret: string): Promise<CachedToken> {
    try {
      const { type, text, expiresIn } = await this.#fetch(secret)
      const expiresAt =
        expiresIn === undefined ? Number.POSITIVE_INFINITY : this.#clock.now() + expiresIn - expiryMargin
      this.#token = { authorization: `${type} ${text}`, expiresAt, secret }
      return this.#token
    } finally {
      this.#fetching = undefined
    }
  }

  /**
   * Fetches a token. Some servers expect the client secret in the header, others in the body. Until one of these has
   * worked, each fetch tries the header first and then the body.
   */
  async #fetch(secret: string): Promise<AccessToken> {
    if (this.#usesAssertion) return this.#request(assertionRequest(this.#oauth2, secret, this.#clock.now()), secret)
    const first = this.#secretIn ?? 'header'
    try {
      const token = await this.#request(clientCredentialsRequest(this.#oauth2, secret, first), secret)
      this.#secretIn = first
      return token
    } catch (error) {
      if (this.#secretIn !== undefined) throw error
    }
    const token = await this.#request(clientCredentialsRequest(this.#oauth2, secret, 'body'), secret)
    this.#secretIn = 'body'
    return token
  }

  async #request(request: HttpRequest, secret: string): Promise<AccessToken> {
    const { tokenUrl, endpointParams } = this.#oauth2
    const secrets = new Set([secret, ...secretsOfUrl(tokenUrl), ...endpointParams.values(), ...(request.secrets ?? [])])
    try {
      return parseToken(
        await withDeadline(this.#clock, fetchTimeout, 'no answer in time', (signal) =>
          this.#client.send(request, signal, secrets),
        ),
      )
    } catch (error) {
      const message = redact((error as Error).message, secrets)
      throw new Error(message.startsWith('oauth2: ') ? message : `oauth2: cannot fetch token: ${message}`)
    }
  }
}
