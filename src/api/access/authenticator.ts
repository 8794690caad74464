// Finds out who has sent a request. The first kind of credentials that the request has decides: the header of a trusted
// proxy, the Authorization header, a session, or a client certificate. If these are wrong, the others are not tried.

import { hash } from 'node:crypto'
import type { EventBus } from '../../model/events/event-bus.ts'
import { second } from '../../model/time/instant.ts'
import type { Clock } from '../../platform/event-loop/clock.ts'
import type { AttemptLimiter } from '../identity/attempt-limiter.ts'
import { type AuthenticationFailure, type Identity, invalidCredentials, tokenLength } from '../identity/identity.ts'
import { networkOf } from '../identity/network-of.ts'
import type { LogoutHints } from '../identity/oidc/logout-hints.ts'
import type { Logouts } from '../identity/oidc/logouts.ts'
import type { OidcLogin } from '../identity/oidc/oidc-login.ts'
import type { Session } from '../identity/oidc/sessions.ts'
import { ProviderClient, type ProviderClientOptions } from '../identity/provider/provider-client.ts'
import type { IdentityConfig } from '../identity/schema/identity-schema.ts'
import type { ServiceAccounts } from '../identity/service-accounts.ts'
import { type ProxiedRequest, TrustedProxy } from '../identity/trusted-proxy.ts'
import { type BasicAuth, parseCredentials } from '../web/basic-auth.ts'
import { TooManyLoginsError } from '../web/password-queue.ts'
import type { AccessRequest } from './access-request.ts'

export interface AuthenticatorOptions extends Pick<ProviderClientOptions, 'network'> {
  readonly config: IdentityConfig
  /** The bcrypt hash of each user of `basic_auth_users`. */
  readonly passwordHashes: ReadonlyMap<string, string>
  readonly clock: Clock
  readonly bus: EventBus
  /** Returns the URL under which browsers reach the server, without a slash at the end. */
  readonly externalURL: () => string
  readonly basicAuth: BasicAuth
  readonly attempts: AttemptLimiter
  readonly logouts: Logouts
  readonly logoutHints: LogoutHints
}

type Outcome = Identity | AuthenticationFailure

/** Applies one version of the web configuration. */
export class Authenticator implements AsyncDisposable {
  /** Undefined unless OpenID Connect is configured. */
  readonly login: Promise<OidcLogin> | undefined
  readonly #options: AuthenticatorOptions
  readonly #serviceAccounts: Promise<ServiceAccounts> | undefined
  readonly #proxy: TrustedProxy | undefined
  /**
   * The names of the tokens by their hashes. The time of a lookup can reveal at most a part of a hash, which does not
   * help to find a token.
   */
  readonly #tokens: ReadonlyMap<string | undefined, string>
  readonly #clients = new AsyncDisposableStack()

  /** @throws an Error if the certificates for a provider cannot be used */
  constructor(options: AuthenticatorOptions) {
    const { tokens, trustedProxy, oidc, kubernetes, roleBindings: bindings } = options.config
    const { clock, externalURL, logouts } = options
    this.#options = options
    this.#tokens = new Map(tokens.map(({ sha256, name }) => [sha256?.reveal().toLowerCase(), name]))
    this.#proxy = trustedProxy && new TrustedProxy(trustedProxy)
    if (oidc !== undefined) {
      const client = this.#clients.use(new ProviderClient({ ...options, source: 'oidc', http: oidc.httpConfig }))
      this.login = import('../identity/oidc/oidc-login.ts').then(
        (loaded) =>
          new loaded.OidcLogin({
            config: oidc,
            clock,
            externalURL,
            client,
            bindings,
            logouts,
            logoutHints: options.logoutHints,
          }),
      )
    }
    // A TokenReview without audiences would accept the tokens that every pod has for the API server.
    if (kubernetes !== undefined && kubernetes.audiences.length > 0) {
      const http = kubernetes.httpConfig
      const client = this.#clients.use(new ProviderClient({ ...options, source: 'kubernetes', http }))
      this.#serviceAccounts = import('../identity/service-accounts.ts').then(
        (loaded) => new loaded.ServiceAccounts(kubernetes, { clock, client }),
      )
    }
  }

  /** Returns the IP address of the client, which is behind the trusted proxy if there is one. */
  addressOf(request: ProxiedRequest): string {
    return this.#proxy?.clientAddress(request) ?? request.peer
  }

  /** Returns the identity of a request, with its session if it has used one. */
  async authenticate(
    request: AccessRequest,
  ): Promise<(Identity & { readonly session?: Session }) | AuthenticationFailure> {
    const proxied = this.#proxy?.authenticate(request)
    if (proxied !== undefined) return proxied
    const { authorization, cookie } = request.headers
    if (authorization) {
      if (!/^bearer /i.test(authorization)) return this.#byPassword(request)
      return this.#byToken(authorization.slice('bearer '.length).trim(), networkOf(this.addressOf(request)))
    }
    const session = await (await this.login)?.sessions.find(cookie)
    if (session !== undefined) return { ...session.identity, session }
    return this.#byCertificate(request) ?? { failure: 'no credentials', message: 'log in, or send credentials' }
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#clients.disposeAsync()
  }

  /** Tokens cannot be guessed, so a right one is accepted even from an address that has used up its attempts. */
  async #byToken(token: string, client: string): Promise<Outcome> {
    const { attempts } = this.#options
    const { min, max } = tokenLength
    if (token.length < min || token.length > max)
      return attempts.attempt(client, token, () => invalidCredentials(`a token must have ${min} to ${max} characters`))
    const name = this.#tokens.get(hash('sha256', token))
    if (name !== undefined) return { source: 'tokens', name, groups: [] }
    const accounts = await this.#serviceAccounts
    if (accounts?.needsFirstReview(token)) return attempts.attempt(client, token, () => accounts.authenticate(token))
    const outcome = (await accounts?.authenticate(token)) ?? invalidCredentials('the token is unknown')
    return 'failure' in outcome ? attempts.attempt(client, token, () => outcome) : outcome
  }

  async #byPassword(request: AccessRequest): Promise<Outcome> {
    const { attempts, basicAuth, passwordHashes } = this.#options
    const { authorization } = request.headers
    const credentials = parseCredentials(authorization)
    const wrong = invalidCredentials('the user name or the password is wrong')
    if (credentials === undefined || passwordHashes.size === 0) return wrong
    const client = networkOf(this.addressOf(request))
    return attempts.attempt(`${client} ${credentials.user}`, credentials.password, async () => {
      try {
        const isRight = await basicAuth.verify(passwordHashes, { authorization, client, signal: request.signal })
        return isRight ? { source: 'basic_auth_users', name: credentials.user, groups: [] } : wrong
      } catch (error) {
        if (!(error instanceof TooManyLoginsError) && !request.signal.aborted) throw error
        return { failure: 'too many attempts', message: 'too many logins are waiting', retryAfter: second }
      }
    })
  }

  #byCertificate(request: AccessRequest): Outcome | undefined {
    const { clientCertificates } = this.#options.config
    const subject = clientCertificates.length === 0 ? undefined : request.certificateSubject()
    if (subject === undefined) return undefined
    const known = clientCertificates.find((certificate) => certificate.subject === subject)
    if (known === undefined) return invalidCredentials(`the subject ${subject} is not in client_certificates`)
    return { source: 'client_certificates', name: known.name, groups: [] }
  }
}
