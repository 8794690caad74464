// Provides access tokens for `oauth2` of http_config, and for mails. A token is fetched when it is first needed, and
// cached until shortly before it expires. Follows golang.org/x/oauth2 and the oauth2RoundTripper in Prometheus'
// common/config. Nodemailer's own token source has no client credentials, and would bypass the network layer.

import { type Duration, type Instant, second } from '../../../../model/time/instant.ts'
import { reportIfBug } from '../../../bug-reports.ts'
import { type Clock, withDeadline } from '../../../event-loop/clock.ts'
import { jwtBearerGrant, type OAuth2Grant } from '../../../schema/http-client/oauth2.ts'
import type { HttpRequest } from '../../network.ts'
import { secretsOfUrl } from '../../secrets/find-secrets.ts'
import { redact } from '../../secrets/redact.ts'
import type { AuthorizationSource, HttpClient } from '../http-client.ts'
import { readCredential } from '../read-credential.ts'
import { abortable } from './abortable.ts'
import { type AccessToken, parseToken, refusalPrefix, TokenRefusal } from './parse-token.ts'
import { type RefreshTokens, readRefreshToken } from './refresh-tokens.ts'
import { assertionRequest, clientCredentialsRequest } from './token-request.ts'

/** A token is replaced this long before it expires. */
const expiryMargin: Duration = 10 * second

/** The time limit for fetching a token. While a token server hangs, all notifications of the integration wait. */
const fetchTimeout: Duration = 30 * second

/** What the client proves its identity with. `refreshToken` is '' if there is none. */
interface ClientSecrets {
  readonly secret: string
  readonly refreshToken: string
}

interface CachedToken extends AccessToken {
  readonly expiresAt: Instant
  /** The configured secrets with which the token was fetched, as JSON. New secrets need a new token. */
  readonly fetchedWith: string
}

export class TokenSource implements AuthorizationSource {
  readonly #oauth2: OAuth2Grant
  readonly #clock: Clock
  readonly #client: HttpClient
  readonly #refreshTokens: RefreshTokens
  #token: CachedToken | undefined
  #fetching: { readonly fetchedWith: string; readonly token: Promise<CachedToken> } | undefined
  /** Where the server expects the client secret. Undefined until a fetch has succeeded. */
  #secretIn: 'header' | 'body' | undefined

  /** @param options.client sends the requests for tokens. The token source closes it. */
  constructor(options: {
    readonly oauth2: OAuth2Grant
    readonly clock: Clock
    readonly client: HttpClient
    readonly refreshTokens: RefreshTokens
  }) {
    this.#refreshTokens = options.refreshTokens
    this.#oauth2 = options.oauth2
    this.#clock = options.clock
    this.#client = options.client
  }

  /** Returns the value of the Authorization header with a valid token, such as `Bearer …`. Throws like `token`. */
  async authorization(signal: AbortSignal): Promise<string> {
    const { type, text } = await this.token(signal)
    return `${type} ${text}`
  }

  /**
   * Returns a valid token. Concurrent callers share one fetch. Throws if no token can be obtained.
   * @param refused a token that a service has refused, and that is replaced even if it has not expired
   */
  async token(signal: AbortSignal, refused?: string): Promise<AccessToken> {
    const secrets = await this.#readSecrets()
    const fetchedWith = JSON.stringify(secrets)
    const cached = this.#token?.fetchedWith === fetchedWith ? this.#token : undefined
    if (cached !== undefined && cached.text !== refused && this.#clock.now() < cached.expiresAt) return cached
    if (this.#fetching?.fetchedWith !== fetchedWith)
      this.#fetching = { fetchedWith, token: this.#refresh(secrets, fetchedWith) }
    return abortable(this.#fetching.token, signal)
  }

  close(): Promise<void> {
    return this.#client.close()
  }

  get #usesAssertion(): boolean {
    return this.#oauth2.grantType === jwtBearerGrant
  }

  async #readSecrets(): Promise<ClientSecrets> {
    const { clientCertificateKey, clientCertificateKeyFile, clientSecret, clientSecretFile } = this.#oauth2
    const secret = await (this.#usesAssertion
      ? readCredential('oauth2 client certificate key', clientCertificateKey, clientCertificateKeyFile)
      : readCredential('oauth2 client secret', clientSecret, clientSecretFile))
    return { secret, refreshToken: await readRefreshToken(this.#oauth2) }
  }

  async #refresh(secrets: ClientSecrets, fetchedWith: string): Promise<CachedToken> {
    try {
      const fetchWith = (refreshToken: string): Promise<AccessToken> => this.#fetch({ ...secrets, refreshToken })
      const token = await (secrets.refreshToken === ''
        ? fetchWith('')
        : this.#refreshTokens.exchange(this.#oauth2, secrets.refreshToken, fetchWith))
      const expiresAt = this.#clock.now() + (token.expiresIn ?? Number.POSITIVE_INFINITY) - expiryMargin
      this.#token = { ...token, expiresAt, fetchedWith }
      return this.#token
    } finally {
      this.#fetching = undefined
    }
  }

  /**
   * Fetches a token. Some servers expect the client secret in the header, others in the body. Until one of these has
   * worked, each fetch tries the header first and then the body.
   */
  async #fetch(own: ClientSecrets): Promise<AccessToken> {
    if (this.#usesAssertion)
      return this.#request(await assertionRequest(this.#oauth2, own.secret, this.#clock.now()), own)
    const attempt = async (secretIn: 'header' | 'body'): Promise<AccessToken> => {
      const token = await this.#request(clientCredentialsRequest(this.#oauth2, own, secretIn), own)
      this.#secretIn = secretIn
      return token
    }
    if (this.#secretIn !== undefined) return attempt(this.#secretIn)
    return attempt('header').catch((first) =>
      attempt('body').catch((second) => {
        throw bothRefusals(first, second)
      }),
    )
  }

  async #request(request: HttpRequest, { secret, refreshToken }: ClientSecrets): Promise<AccessToken> {
    const { tokenUrl, endpointParams } = this.#oauth2
    const secrets = new Set([
      secret,
      refreshToken,
      ...secretsOfUrl(tokenUrl),
      ...endpointParams.values(),
      ...(request.secrets ?? []),
    ])
    try {
      return parseToken(
        await withDeadline(this.#clock, fetchTimeout, 'no answer in time', (signal) =>
          this.#client.send(request, { signal, secrets }),
        ),
      )
    } catch (error) {
      const message = redact(reportIfBug(error, 'OAuth 2'), secrets)
      if (error instanceof TokenRefusal) throw new TokenRefusal(error.code, message)
      throw new Error(message.startsWith('oauth2: ') ? message : `${refusalPrefix}${message}`)
    }
  }
}

/**
 * A server that takes the secret in one place only gives the real reason there, and merely misses the secret in the
 * other request.
 */
function bothRefusals(inHeader: unknown, inBody: unknown): unknown {
  if (!(inHeader instanceof TokenRefusal && inBody instanceof TokenRefusal)) return inBody
  // Entra ID appends a trace id and the time to each description.
  const [first, second] = [inHeader, inBody].map(({ message }) => message.replace(/\sTrace ID: .*/, ''))
  if (first === second) return inBody
  const code = inHeader.code === 'invalid_grant' ? inHeader.code : inBody.code
  const other = inBody.message.replace(refusalPrefix, '')
  return new TokenRefusal(code, `${inHeader.message}. With the secret in the body instead of the header: ${other}`)
}
