// Logins and logouts with OpenID Connect. This module and its packages are loaded only if `tocsin.oidc` is configured.

import { LruMap } from 'toad-cache'
import { isJsonObject } from '../../../formats/go/json-object.ts'
import { minute, second } from '../../../model/time/instant.ts'
import { findGrant } from '../find-grant.ts'
import { type AuthenticationFailure, type Identity, invalidCredentials, isUserName } from '../identity.ts'
import { type ProviderClient, ProviderError } from '../provider/provider-client.ts'
import { describeTokenError, TokenVerifier } from '../provider/token-verifier.ts'
import type { RoleBinding } from '../schema/identity-schema.ts'
import { describeLoginError, type LoginSecrets, OpenIdProvider } from './openid-provider.ts'
import { type ProviderUser, Sessions, type SessionsOptions } from './sessions.ts'
import { maxCookieSize, SignedCookies } from './signed-cookies.ts'

/** How long a user has for logging in at the provider, and how old a logout token may be. */
const maxDelay = 10 * minute

/** The longest route of the page that fits into the cookie of a login. */
const maxFragmentLength = 2400

const logoutEvent = 'http://schemas.openid.net/event/backchannel-logout'

/** Where a browser goes next, and the values of the Set-Cookie headers that it receives. */
export interface Navigation {
  readonly location: string
  readonly cookies: readonly string[]
}

export interface OidcLoginOptions extends SessionsOptions {
  readonly client: ProviderClient
  readonly bindings: readonly RoleBinding[]
}

export class OidcLogin {
  readonly sessions: Sessions
  readonly #options: OidcLoginOptions
  readonly #verifier: TokenVerifier
  readonly #provider: OpenIdProvider
  /** The logins that have begun. Each has its own cookie, because several tabs may log in at once. */
  readonly #pending: SignedCookies<LoginSecrets & { readonly fragment: string }>
  readonly #usedStates = new LruMap<true>(10_000)
  readonly #usedLogoutTokens = new LruMap<true>(10_000)

  constructor(options: OidcLoginOptions) {
    const { config, clock, client } = options
    this.#options = options
    this.sessions = new Sessions(options)
    this.#pending = new SignedCookies(options)
    this.#verifier = new TokenVerifier({ clock, client, issuer: config.issuer, audiences: [config.clientId] })
    this.#provider = new OpenIdProvider({ config, clock, client, verifier: this.#verifier })
  }

  /**
   * Begins a login.
   * @param returnTo the route of the page to show afterwards, such as `#/silences`. Only a fragment is accepted, so it leads to no other site.
   */
  async begin(returnTo: string): Promise<Navigation | AuthenticationFailure> {
    const { clock, externalURL } = this.#options
    const fragment = JSON.stringify(returnTo).length <= maxFragmentLength && /^#[!-~]*$/.test(returnTo) ? returnTo : ''
    try {
      const { url, secrets } = await this.#provider.authorize(`${externalURL()}/-/login/callback`)
      const cookie = await this.#pending.write(
        loginCookie(secrets.state),
        { ...secrets, fragment },
        clock.now() + maxDelay,
      )
      return { location: url, cookies: [cookie] }
    } catch (error) {
      return loginFailure(error)
    }
  }

  /** Finishes a login with the query that the provider has sent the browser back with, and starts a session. */
  async finish(
    query: URLSearchParams,
    cookieHeader: string | undefined,
  ): Promise<(Navigation & { readonly identity: Identity }) | AuthenticationFailure> {
    const { externalURL } = this.#options
    const state = query.get('state') ?? ''
    const login = await this.#pending.read(loginCookie(state), cookieHeader)
    if (login?.state !== state || this.#usedStates.get(state))
      return invalidCredentials('This login has expired, was already used, or began in another browser.')
    this.#usedStates.set(login.state, true)
    const user = await this.#provider
      .redeem(new URL(`${externalURL()}/-/login/callback?${query}`), login)
      .then((claims) => this.#userOf(claims), loginFailure)
    if ('failure' in user) return user
    const cookie = await this.sessions.start(user)
    if (cookie.length > maxCookieSize)
      return invalidCredentials('Your groups do not fit into a cookie: role_bindings has to name fewer of them.')
    const cookies = [cookie, this.#pending.clear(loginCookie(state))]
    return { identity: user.identity, location: `${externalURL()}/${login.fragment}`, cookies }
  }

  /** Ends a session, even if the provider is down. Leads to the provider's own logout if there is one. */
  async logout(sessionId: string): Promise<Navigation> {
    const cookies = [await this.sessions.end(sessionId)]
    const loggedOut = `${this.#options.externalURL()}/-/logout/done`
    return { location: (await this.#provider.logoutUrl(loggedOut).catch(() => undefined)) ?? loggedOut, cookies }
  }

  /** Ends the sessions that a logout token names (Back-Channel Logout 1.0, section 2.6). Returns the problem if the token is invalid. */
  async backChannelLogout(token: string): Promise<string | undefined> {
    const { clock, logouts } = this.#options
    const claims = await this.#verifier.verify(token, ['iat', 'jti']).catch(describeTokenError)
    if (typeof claims === 'string') return claims
    const { events, nonce, sid, sub, iat = 0, jti = '' } = claims
    if (!isJsonObject(events) || !isJsonObject(events[logoutEvent]) || nonce !== undefined)
      return 'the token is not a logout token'
    if (typeof sid !== 'string' && typeof sub !== 'string') return 'the token has neither sid nor sub'
    if (Math.abs(clock.now() - iat * second) > maxDelay) return 'the token was not issued recently'
    if (this.#usedLogoutTokens.get(jti)) return 'the token was already used'
    this.#usedLogoutTokens.set(jti, true)
    await logouts.add(typeof sid === 'string' ? `sid ${sid}` : `sub ${sub}`)
    return undefined
  }

  /**
   * Ends the sessions that stem from a session at the provider (Front-Channel Logout 1.0). Browsers send no cookie from the provider's
   * frame, so the parameters are required. Returns the problem if they are invalid.
   */
  async frontChannelLogout(query: URLSearchParams): Promise<string | undefined> {
    const { config, logouts } = this.#options
    const sid = query.get('sid')
    if (!sid || query.get('iss') !== config.issuer)
      return 'iss or sid is missing or wrong: enable frontchannel_logout_session_required at the provider'
    await logouts.addUnauthenticated(`sid ${sid}`)
    return undefined
  }

  #userOf(claims: Readonly<Record<string, unknown>>): ProviderUser | AuthenticationFailure {
    const { config, bindings } = this.#options
    const name = claims[config.usernameClaim]
    if (!isUserName(name))
      return invalidCredentials(`The claim ${config.usernameClaim} has no name: check username_claim and scopes.`)
    // Many providers let users enter any address. Some send the boolean as a string.
    if (config.usernameClaim === 'email' && claims.email_verified !== true && claims.email_verified !== 'true')
      return invalidCredentials(`The identity provider has not verified the address ${name}.`)
    // A user can have hundreds of groups, and a cookie has room for a few dozen.
    const claimed = new Set([claims[config.groupsClaim]].flat())
    const groups = [...new Set(bindings.flatMap((binding) => binding.groups))].filter((group) => claimed.has(group))
    const identity: Identity = { source: 'oidc', name, groups }
    if (findGrant(identity, bindings) === undefined)
      return invalidCredentials(`${name} has no role. Ask an admin to add you or one of your groups to role_bindings.`)
    return { identity, sub: String(claims.sub), sid: typeof claims.sid === 'string' ? claims.sid : undefined }
  }
}

function loginCookie(state: string): string {
  return `login-${state.slice(0, 8)}`
}

function loginFailure(error: unknown): AuthenticationFailure {
  if (!(error instanceof ProviderError || (error as Error).cause instanceof ProviderError))
    return invalidCredentials(describeLoginError(error))
  const message = 'The identity provider is not available. The log of Tocsin says why. Existing sessions still work.'
  return { failure: 'unavailable', message }
}
