// Decides about a request by the section `tocsin` of the web configuration: authentication, the client's rate limit,
// its role, and the protection against cross-site request forgery (CSRF), in this order.

import { hash } from 'node:crypto'
import { LruMap } from 'toad-cache'
import type { ClientRef } from '../../model/events/event.ts'
import { type Duration, second } from '../../model/time/instant.ts'
import { isWrite, tocsinRoot, v2Root } from '../api-route.ts'
import { findGrant } from '../identity/find-grant.ts'
import type { AuthenticationFailure, Identity } from '../identity/identity.ts'
import { networkOf } from '../identity/network-of.ts'
import type { Session } from '../identity/oidc/sessions.ts'
import { findMissingRole, unrestricted } from '../identity/role.ts'
import { CrossOriginPolicy } from '../plugins/cross-origin-policy.ts'
import { errorText } from '../response/text-response.ts'
import { RateLimiter } from '../web/rate-limiter.ts'
import type { AccessDecision, AccessRequest } from './access-request.ts'
import { Authenticator, type AuthenticatorOptions } from './authenticator.ts'
import { loginRedirectPage } from './login-pages.ts'

const maxLimitedClients = 10_000

const statuses = {
  'no credentials': [401, 'Unauthorized'],
  'invalid credentials': [401, 'Unauthorized'],
  'missing role': [403, 'Forbidden'],
  'cross-site request': [403, 'Forbidden'],
  'too many attempts': [429, 'Too Many Requests'],
  'rate limit': [429, 'Too Many Requests'],
  unavailable: [503, 'Service Unavailable'],
} as const

interface Denial {
  readonly failure: keyof typeof statuses
  readonly message: string
  readonly retryAfter?: Duration
}

export interface AuthorizerOptions extends AuthenticatorOptions {
  /** The value of --web.cors.origin. */
  readonly corsOrigin: string | undefined
  /** See `AccessSettings`. */
  readonly needsLogin: boolean
}

/** Applies one version of the web configuration. */
export class Authorizer {
  readonly authenticator: Authenticator
  readonly #options: AuthorizerOptions
  readonly #origins: CrossOriginPolicy
  readonly #limiters = new LruMap<RateLimiter>(maxLimitedClients)

  constructor(options: AuthorizerOptions) {
    this.#options = options
    this.#origins = new CrossOriginPolicy(options.corsOrigin)
    this.authenticator = new Authenticator(options)
  }

  /** Whether everyone gets in without logging in, and may then do everything. */
  get isOpen(): boolean {
    return !this.#options.needsLogin
  }

  /** Checks a request, and counts it towards the rate limit of its client. */
  async check(request: AccessRequest): Promise<AccessDecision> {
    const { config } = this.#options
    const { requirement } = request
    const anonymous = { address: this.authenticator.addressOf(request), identity: undefined }
    if (requirement === 'login' && config.oidc !== undefined) return this.#limit(request, anonymous) ?? { headers: {} }

    const identity = this.isOpen ? undefined : await this.authenticator.authenticate(request)
    if (identity !== undefined && 'failure' in identity)
      return this.#limit(request, anonymous) ?? this.#askForCredentials(request, anonymous, identity)
    const client = { ...anonymous, identity: identity && withoutSession(identity) }
    const limited = this.#limit(request, client)
    if (limited !== undefined) return limited

    const grant = config.hasRoles ? identity && findGrant(identity, config.roleBindings) : unrestricted
    if (grant === undefined)
      return this.#deny(client, { failure: 'missing role', message: `${identity?.name} has no role in role_bindings` })
    const missing = findMissingRole(grant, requirement === 'login' ? 'read' : requirement)
    if (missing !== undefined) {
      const message = `${identity?.name} has the role ${grant.role}, and this request needs ${missing}`
      return this.#deny(client, { failure: 'missing role', message })
    }

    const session = identity?.session
    const forgery = isWrite(request.method) && !this.isOpen ? this.#findForgery(request, session) : undefined
    if (forgery !== undefined) return this.#deny(client, { failure: 'cross-site request', message: forgery })
    const caller = { ...client, grant, session, silencePolicy: config.silencePolicy }
    return { caller, headers: session === undefined ? {} : await this.#rotate(request, session) }
  }

  #limit({ requirement }: AccessRequest, client: ClientRef): AccessDecision | undefined {
    const { clock, config } = this.#options
    if (config.rateLimit === undefined) return undefined
    const { requestsPerSecond, burst, includeAlerts } = config.rateLimit
    if (!includeAlerts && requirement === 'post alerts') return undefined
    const { identity, address } = client
    const key = identity === undefined ? networkOf(address) : `${identity.source} ${identity.name}`
    const limiter = this.#limiters.get(key) ?? new RateLimiter(clock, { interval: second / requestsPerSecond, burst })
    this.#limiters.set(key, limiter)
    if (limiter.tryAcquire()) return undefined
    const message = `the limit is ${requestsPerSecond} requests per second`
    return this.#deny(client, { failure: 'rate limit', message, retryAfter: limiter.retryAfter })
  }

  /**
   * Browsers add passwords, certificates and the cookies of proxies to the requests of any page, so the origin is
   * checked for all of them.
   */
  #findForgery({ headers, host }: AccessRequest, session: Session | undefined): string | undefined {
    // Hashes are compared, so that the time of the comparison says nothing about the token.
    if (session !== undefined && hash('sha256', String(headers['x-csrf-token'])) !== hash('sha256', session.csrfToken))
      return 'the header X-CSRF-Token is missing or wrong: reload the page'
    const isAccepted =
      this.#origins.acceptsChange(headers.origin, host) ||
      // A proxy may have replaced the host.
      headers['sec-fetch-site'] === 'same-origin' ||
      headers.origin === new URL(this.#options.externalURL()).origin
    return isAccepted ? undefined : 'pages of this origin may change nothing, unless --web.cors.origin allows it'
  }

  /** The files of the page never carry a new cookie, because shared caches may store them. */
  async #rotate({ route }: AccessRequest, session: Session): Promise<AccessDecision['headers']> {
    const isUncached = route?.startsWith(`${tocsinRoot}/`) || route?.startsWith(`${v2Root}/`)
    const cookie = isUncached ? await (await this.authenticator.login)?.sessions.rotate(session) : undefined
    return cookie === undefined ? {} : { 'set-cookie': cookie }
  }

  #askForCredentials(request: AccessRequest, client: ClientRef, failure: AuthenticationFailure): AccessDecision {
    const { config, passwordHashes, externalURL } = this.#options
    const denied = this.#deny(client, failure)
    if (denied.refusal?.status !== 401) return denied
    // `Basic` makes browsers ask for a password, which users of the identity provider do not have.
    const headers = { 'www-authenticate': passwordHashes.size > 0 && config.oidc === undefined ? 'Basic' : 'Bearer' }
    // A session would not override wrong credentials in a header, so a login would lead back here, again and again.
    const startsLogin = config.oidc !== undefined && failure.failure === 'no credentials' && isPage(request)
    return { headers, refusal: startsLogin ? loginRedirectPage(externalURL()) : denied.refusal }
  }

  #deny(client: ClientRef, { failure, message, retryAfter }: Denial): AccessDecision {
    this.#options.bus.emit({ type: 'access denied', client, reason: failure, message })
    const [status, name] = statuses[failure]
    const headers = retryAfter === undefined ? {} : { 'retry-after': String(Math.ceil(retryAfter / second)) }
    return { headers: {}, refusal: errorText(status, `${name}: ${message}`, headers) }
  }
}

/** Events must not carry the CSRF token. */
function withoutSession({ source, name, groups }: Identity): Identity {
  return { source, name, groups }
}

/** The route prefix without its slash has no route, but is a common way to write the address of the page. */
function isPage({ method, route, headers }: AccessRequest): boolean {
  return method === 'GET' && (route === '/' || (route === undefined && headers.accept?.includes('text/html') === true))
}
