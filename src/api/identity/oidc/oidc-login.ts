// Logins and logouts with OpenID Connect. This module and its packages are loaded only if `tocsin.oidc` is configured.

import { LruMap } from 'toad-cache'
import { isJsonObject } from '../../../formats/go/json-object.ts'
import { minute, second } from '../../../model/time/instant.ts'
import { type AuthenticationFailure, type Identity, invalidCredentials } from '../identity.ts'
import { type ProviderClient, ProviderError } from '../provider/provider-client.ts'
import { compareClocks, describeTokenError, TokenVerifier } from '../provider/token-verifier.ts'
import type { RoleBinding } from '../schema/identity-schema.ts'
import { describeOverage, userOf } from './claims.ts'
import { maxCookieSize } from './cookies.ts'
import type { LogoutHints } from './logout-hints.ts'
import { describeLoginError, OpenIdProvider } from './openid-provider.ts'
import { PendingLogins } from './pending-logins.ts'
import { type Session, Sessions, type SessionsOptions } from './sessions.ts'

/** How old a logout token may be. */
const maxDelay = 10 * minute

const logoutEvent = 'http://schemas.openid.net/event/backchannel-logout'

/** Where a browser goes next, and the values of the Set-Cookie headers that it receives. */
export interface Navigation {
  readonly location: string
  readonly cookies: readonly string[]
}

export interface OidcLoginOptions extends SessionsOptions {
  readonly client: ProviderClient
  readonly bindings: readonly RoleBinding[]
  readonly logoutHints: LogoutHints
}

export class OidcLogin {
  readonly sessions: Sessions
  readonly #options: OidcLoginOptions
  readonly #verifier: TokenVerifier
  readonly #provider: OpenIdProvider
  readonly #pending: PendingLogins
  readonly #usedLogoutTokens = new LruMap<true>(10_000)

  constructor(options: OidcLoginOptions) {
    const { config, clock, client } = options
    this.#options = options
    this.sessions = new Sessions(options)
    this.#pending = new PendingLogins(options)
    this.#verifier = new TokenVerifier({ clock, client, issuer: config.issuer, audiences: [config.clientId] })
    this.#provider = new OpenIdProvider({ config, clock, client, verifier: this.#verifier })
  }

  /**
   * Begins a login.
   * @param returnTo the route of the page to show afterwards, such as `#/silences`
   */
  async begin(returnTo: string, cookieHeader: string | undefined): Promise<Navigation | AuthenticationFailure> {
    const { secrets, cookies } = this.#pending.begin(returnTo, cookieHeader)
    return this.#provider
      .authorize(`${this.#options.externalURL()}/-/login/callback`, secrets)
      .then((location) => ({ location, cookies }), loginFailure)
  }

  /**
   * Finishes a login with the query that the provider has sent the browser back with. `identity` is that of a new
   * session.
   */
  async finish(
    query: URLSearchParams,
    cookieHeader: string | undefined,
  ): Promise<(Navigation & { readonly identity?: Identity }) | AuthenticationFailure> {
    const { config, bindings, client, externalURL, logoutHints } = this.#options
    const login = this.#pending.take(query.get('state') ?? '', cookieHeader)
    if (login === undefined) {
      // Another tab may have logged in while this one was waiting at the provider.
      if ((await this.sessions.find(cookieHeader)) !== undefined) return { location: `${externalURL()}/`, cookies: [] }
      return invalidCredentials('This login has expired, was already used, or began in another browser.')
    }
    const callback = new URL(`${externalURL()}/-/login/callback?${query}`)
    const redeemed = await this.#provider.redeem(callback, login).catch(loginFailure)
    if ('failure' in redeemed) return redeemed
    const overage = describeOverage(redeemed.claims, config)
    const user = userOf(redeemed.claims, { config, bindings, gap: overage ?? redeemed.gap })
    if ('failure' in user) return user
    const { identity } = user
    // The user may lack a role that they expect.
    if (overage !== undefined && bindings.some(({ groups }) => groups.length > 0))
      client.report(`${identity.name}: ${overage}`)
    const { session, cookie } = await this.sessions.start(user)
    if (cookie.length > maxCookieSize)
      return invalidCredentials('Your groups do not fit into a cookie: role_bindings has to name fewer of them.')
    if (config.providerLogout) logoutHints.keep(session, redeemed.idToken, session.loginAt + config.sessionMaxAge)
    return {
      identity,
      location: `${externalURL()}/${login.fragment}`,
      cookies: [cookie, this.#pending.clear(login.state)],
    }
  }

  /** Ends a session, even if the provider is down. Leads to the provider's own logout if there is one. */
  async logout(session: Session): Promise<Navigation> {
    const { config, externalURL, logoutHints } = this.#options
    const idToken = logoutHints.take(session)
    const cookies = [await this.sessions.end(session.id)]
    const loggedOut = `${externalURL()}/-/logout/done`
    if (!config.providerLogout) return { location: loggedOut, cookies }
    return {
      location: (await this.#provider.logoutUrl(loggedOut, idToken).catch(() => undefined)) ?? loggedOut,
      cookies,
    }
  }

  /**
   * Ends the sessions that a logout token names (Back-Channel Logout 1.0, section 2.6). Returns the problem if the
   * token is invalid.
   */
  async backChannelLogout(token: string): Promise<string | undefined> {
    const { clock, logouts } = this.#options
    const claims = await this.#verifier.verify(token, ['iat', 'jti']).catch(describeTokenError)
    if (typeof claims === 'string') return claims
    const { events, nonce, sid, sub, iat = 0, jti = '' } = claims
    if (!isJsonObject(events) || !isJsonObject(events[logoutEvent]) || nonce !== undefined)
      return 'the token is not a logout token'
    if (typeof sid !== 'string' && typeof sub !== 'string') return 'the token has neither sid nor sub'
    if (Math.abs(clock.now() - iat * second) > maxDelay) return `the token was not issued recently: ${compareClocks}`
    if (this.#usedLogoutTokens.get(jti)) return 'the token was already used'
    this.#usedLogoutTokens.set(jti, true)
    await logouts.add(typeof sid === 'string' ? `sid ${sid}` : `sub ${sub}`)
    return undefined
  }

  /**
   * Ends the sessions that stem from a session at the provider (Front-Channel Logout 1.0). Browsers send no cookie from
   * the provider's frame, so `sid` is required. Entra ID sends no `iss`. Returns the problem if the parameters are
   * invalid.
   */
  async frontChannelLogout(query: URLSearchParams): Promise<string | undefined> {
    const { config, logouts } = this.#options
    const sid = query.get('sid')
    if (!sid) return 'sid is missing: enable frontchannel_logout_session_required at the provider'
    if ((query.get('iss') ?? config.issuer) !== config.issuer) return 'iss is not the configured issuer'
    await logouts.addUnauthenticated(`sid ${sid}`)
    return undefined
  }
}

function loginFailure(error: unknown): AuthenticationFailure {
  if (!(error instanceof ProviderError || (error as Error).cause instanceof ProviderError))
    return invalidCredentials(describeLoginError(error))
  const message = 'The identity provider is not available. The log of Tocsin says why. Existing sessions still work.'
  return { failure: 'unavailable', message }
}
