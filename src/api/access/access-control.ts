// Decides whether a client may use the server. The web configuration file sets the rate limit, the users, and the
// headers of every response. Behaves like ServeHTTP in exporter-toolkit's web/handler.go. If the file has the section
// `tocsin`, an Authorizer takes the place of the password check.

import { toByteString } from '../../formats/byte-string.ts'
import { isWrite } from '../api-route.ts'
import { AttemptLimiter } from '../identity/attempt-limiter.ts'
import { errorText, type TextResponse } from '../response/text-response.ts'
import { BasicAuth } from '../web/basic-auth.ts'
import { type ComparePassword, TooManyLoginsError } from '../web/password-queue.ts'
import { RateLimiter } from '../web/rate-limiter.ts'
import type { WebConfig } from '../web/web-config.ts'
import type { WebConfigFile } from '../web/web-config-file.ts'
import { type AccessChanges, accessChanges } from './access-changes.ts'
import type { AccessDecision, AccessRequest } from './access-request.ts'
import type { Authenticator } from './authenticator.ts'
import { Authorizer, type AuthorizerOptions } from './authorizer.ts'

export interface AccessControlOptions
  extends Pick<
    AuthorizerOptions,
    'clock' | 'bus' | 'network' | 'externalURL' | 'corsOrigin' | 'logouts' | 'logoutHints'
  > {
  readonly file: WebConfigFile
  readonly comparePassword: ComparePassword
  /** Called when an edit of the file has come into force. */
  readonly onApplied?: (changes: AccessChanges) => void
}

export class AccessControl implements AsyncDisposable {
  readonly #options: AccessControlOptions
  readonly #attempts: AttemptLimiter
  readonly #auth: BasicAuth
  /**
   * Applies the limit that was configured when the server started. Like exporter-toolkit, Tocsin ignores later changes
   * of this limit.
   */
  readonly #rateLimiter: RateLimiter | undefined
  readonly #stopWatching: () => void
  /** The last valid configuration. */
  #config: WebConfig
  #authorizer: Authorizer | undefined

  /** @throws an Error if the certificates for an identity provider cannot be used */
  constructor(options: AccessControlOptions) {
    const { file, clock, comparePassword } = options
    this.#options = options
    this.#auth = new BasicAuth(comparePassword)
    this.#attempts = new AttemptLimiter(clock)
    this.#config = file.load().config
    this.#authorizer = this.#createAuthorizer(this.#config)
    const { rateLimit } = this.#config
    this.#rateLimiter = rateLimit.interval === 0 ? undefined : new RateLimiter(clock, rateLimit)
    this.#stopWatching = file.watch(({ config }) => this.#apply(config))
  }

  /** Undefined while the file has no section `tocsin`. */
  get authenticator(): Authenticator | undefined {
    return this.#authorizer?.authenticator
  }

  /**
   * Whether the section `tocsin` makes clients log in. Passwords alone do not count: such a file is one of
   * Alertmanager.
   */
  get hasLogins(): boolean {
    return this.#authorizer?.isOpen === false
  }

  /**
   * Checks a request, and counts it towards the rate limits.
   * @param options.isRepeated true for a stream that is already open, which the limit for all clients does not end
   */
  async check(request: AccessRequest, { isRepeated = false } = {}): Promise<AccessDecision> {
    this.#options.file.load()
    const config = this.#config
    if (this.#isExcluded(request) || this.#isLocalReload(request)) return { headers: headersOf(config) }
    if (!isRepeated && this.#rateLimiter?.tryAcquire() === false)
      return { headers: {}, refusal: errorText(429, 'Too Many Requests') }
    const headers = headersOf(config)
    const tls = this.#options.file.portTls
    // The handshake lets such a client pass, because only its request shows whether it has a login or needs none.
    const lacksCertificate = tls?.clientAllowedSans !== undefined && !request.satisfiesTls(tls)
    if (lacksCertificate && !config.needsLogin) return { headers, refusal: this.#askForCertificate(request) }
    // A certificate that is not allowed is no login either.
    const credentials = lacksCertificate ? { ...request, certificateSubject: () => undefined } : request
    const decision = this.#authorizer && (await this.#authorizer.check(credentials))
    if (decision !== undefined) return { ...decision, headers: { ...headers, ...decision.headers } }
    const refusal = await this.#checkPassword(config, request)
    return refusal === undefined ? { headers } : { headers, refusal }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#stopWatching()
    await this.authenticator?.[Symbol.asyncDispose]()
  }

  /**
   * With the section `tocsin`, an excluded path is open only for reading and for posting alerts, so it bypasses no
   * bounds and no policy.
   */
  #isExcluded({ path, method, requirement }: AccessRequest): boolean {
    if (!this.#config.basicAuthExcludedPaths.includes(path)) return false
    return this.#authorizer === undefined || requirement === (isWrite(method) ? 'post alerts' : 'read')
  }

  /** A proxy on the same machine and a browser also connect from loopback, but they add these headers. */
  #isLocalReload({ method, route, peer, headers }: AccessRequest): boolean {
    if (!this.#config.tocsin?.localReload || method !== 'POST' || route !== '/-/reload') return false
    const isPassedOn = ['x-forwarded-for', 'forwarded', 'x-real-ip', 'origin'].some((name) => name in headers)
    return !isPassedOn && /^(?:::1$|(?:::ffff:)?127\.)/.test(peer)
  }

  #askForCertificate({ peer }: AccessRequest): TextResponse {
    const message = 'send a client certificate with a name from client_allowed_sans'
    const client = { address: peer, identity: undefined }
    this.#options.bus.emit({ type: 'access denied', client, reason: 'invalid credentials', message })
    return errorText(401, `Unauthorized: ${message}`)
  }

  async #checkPassword(config: WebConfig, { headers, peer, signal }: AccessRequest): Promise<TextResponse | undefined> {
    if (!config.needsLogin) return undefined
    const login = { authorization: headers.authorization, client: peer, signal }
    try {
      if (config.basicAuthUsers.size > 0 && (await this.#auth.verify(passwordHashesOf(config), login))) return undefined
    } catch (error) {
      if (error instanceof TooManyLoginsError) return errorText(429, 'Too Many Requests', { 'retry-after': '1' })
      // If the client has closed its connection, the error does not matter, because no one reads the response.
      if (!login.signal.aborted) throw error
    }
    return errorText(401, 'Unauthorized', { 'www-authenticate': 'Basic' })
  }

  #apply(config: WebConfig): void {
    const { file, onApplied } = this.#options
    const replaced = this.authenticator
    try {
      this.#authorizer = this.#createAuthorizer(config)
    } catch (error) {
      file.refuse(error)
      return
    }
    const changes = accessChanges(this.#config, config)
    this.#config = config
    void replaced?.[Symbol.asyncDispose]()
    onApplied?.(changes)
  }

  #createAuthorizer(config: WebConfig): Authorizer | undefined {
    if (config.tocsin === undefined) return undefined
    return new Authorizer({
      ...this.#options,
      config: config.tocsin,
      needsLogin: config.needsLogin,
      passwordHashes: passwordHashesOf(config),
      basicAuth: this.#auth,
      attempts: this.#attempts,
    })
  }
}

function passwordHashesOf({ basicAuthUsers }: WebConfig): ReadonlyMap<string, string> {
  return new Map([...basicAuthUsers].map(([user, hash]) => [user, hash?.reveal() ?? '']))
}

function headersOf({ httpServerConfig }: WebConfig): Readonly<Record<string, string>> {
  return Object.fromEntries(
    [...httpServerConfig.headers].map(([name, value]) => [name.toLowerCase(), toByteString(value)]),
  )
}
