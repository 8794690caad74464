// The protocol between Tocsin and an OpenID provider: the authorization code flow with PKCE, and the URL of the
// provider's logout.

import { errors } from 'jose'
import * as openid from 'openid-client'
import type { Clock } from '../../../platform/event-loop/clock.ts'
import type { ProviderClient } from '../provider/provider-client.ts'
import { throttledLoad } from '../provider/throttled-load.ts'
import { compareClocks, lacksSigningKey, type TokenVerifier } from '../provider/token-verifier.ts'
import { isSecureUrl } from '../schema/credential-fields.ts'
import type { OidcConfig } from '../schema/oidc-schema.ts'
import { type Claims, isComplete } from './claims.ts'

/** The random values that tie the response of the provider to one login in one browser. */
export interface LoginSecrets {
  readonly state: string
  readonly nonce: string
  readonly codeVerifier: string
}

/** What a provider has said at the end of a login. */
export interface RedeemedLogin {
  readonly claims: Claims
  readonly idToken: string
  /** Why there are only the claims of the ID token although they are incomplete, as a sentence. */
  readonly gap?: string
}

export interface OpenIdProviderOptions {
  readonly config: OidcConfig
  readonly clock: Clock
  readonly client: ProviderClient
  readonly verifier: TokenVerifier
}

/** The methods reject with a ProviderError, or with an error that has one as its cause, if the provider is down. */
export class OpenIdProvider {
  readonly #options: OpenIdProviderOptions
  /**
   * Each login asks for the metadata, so that Tocsin can say that the provider is down before it sends a browser there.
   */
  readonly #discover: () => Promise<openid.Configuration>

  constructor(options: OpenIdProviderOptions) {
    this.#options = options
    this.#discover = throttledLoad(options.clock, () => discover(options))
  }

  /** Returns where a browser logs in. */
  async authorize(redirectUri: string, { state, nonce, codeVerifier }: LoginSecrets): Promise<string> {
    const url = openid.buildAuthorizationUrl(await this.#discover(), {
      redirect_uri: redirectUri,
      scope: [...new Set(['openid', ...this.#options.config.scopes])].join(' '),
      code_challenge: await openid.calculatePKCECodeChallenge(codeVerifier),
      code_challenge_method: 'S256',
      state,
      nonce,
    })
    return url.href
  }

  /** Exchanges the code in the URL of the callback for the claims of the user. */
  async redeem(callback: URL, { state, nonce, codeVerifier }: LoginSecrets): Promise<RedeemedLogin> {
    const { config, verifier } = this.#options
    const provider = await this.#discover()
    const checks = { expectedState: state, expectedNonce: nonce, pkceCodeVerifier: codeVerifier }
    const tokens = await openid.authorizationCodeGrant(provider, callback, checks)
    // openid-client checks the claims of the ID token, but relies on TLS instead of its signature.
    const idToken = tokens.id_token ?? ''
    const claims = await verifier.verify(idToken, ['sub', 'exp'])
    if (isComplete(claims, config) || provider.serverMetadata().userinfo_endpoint === undefined)
      return { claims, idToken }
    try {
      const info = await openid.fetchUserInfo(provider, tokens.access_token, String(claims.sub))
      // `email_verified` must not vouch for an address from the other document.
      const { email, email_verified } =
        'email' in claims && claims.email !== info.email ? claims : { ...claims, ...info }
      return { claims: { ...info, ...claims, email, email_verified }, idToken }
    } catch (error) {
      // AD FS refuses an access token that was issued for anything but UserInfo. The ID token may suffice.
      const status = statusOf(error)
      if (status !== 401 && status !== 403) throw error
      const gap = `The provider's UserInfo has answered with status ${status}, so the ID token must have the name and the groups, and role_bindings must name one of them.`
      return { claims, idToken, gap }
    }
  }

  /** Returns where a browser logs out of the provider, or undefined if the provider has no such page. */
  async logoutUrl(returnTo: string, idToken: string | undefined): Promise<string | undefined> {
    const provider = await this.#discover()
    if (!isSecureUrl(provider.serverMetadata().end_session_endpoint ?? '')) return undefined
    const hint = idToken === undefined ? {} : { id_token_hint: idToken }
    return openid.buildEndSessionUrl(provider, { post_logout_redirect_uri: returnTo, ...hint }).href
  }
}

/** The status of the response that an error of openid-client is about. */
function statusOf(error: unknown): number | undefined {
  if (error instanceof openid.WWWAuthenticateChallengeError) return error.status
  return error instanceof openid.ClientError && error.cause instanceof Response ? error.cause.status : undefined
}

async function discover({ config, client }: OpenIdProviderOptions): Promise<openid.Configuration> {
  // openid-client checks each field when it uses it.
  const metadata = (await client.discover(config.issuer)) as openid.ServerMetadata
  const provider = new openid.Configuration(metadata, config.clientId, {}, clientAuthentication(config, metadata))
  // The schema allows http only for loopback.
  if (config.issuer.startsWith('http:')) openid.allowInsecureRequests(provider)
  provider[openid.customFetch] = async (url, { method, headers, body }) => {
    const response = await client.request(
      method === 'POST' ? { url, method, headers, body: String(body) } : { url, method: 'GET', headers },
    )
    return new Response(response.body || null, response)
  }
  return provider
}

function clientAuthentication(config: OidcConfig, metadata: openid.ServerMetadata): openid.ClientAuth {
  const secret = config.clientSecret?.reveal()
  if (!secret) return openid.None()
  const methods = config.clientAuthMethod ? [config.clientAuthMethod] : metadata.token_endpoint_auth_methods_supported
  return methods?.includes('client_secret_post') ? openid.ClientSecretPost(secret) : openid.ClientSecretBasic(secret)
}

/**
 * Says why `redeem` has failed. Anyone can put texts into the URL of the callback, so only an error code of OAuth is
 * quoted.
 */
export function describeLoginError(error: unknown): string {
  const isInvalidClient = error instanceof openid.ResponseBodyError && error.error === 'invalid_client'
  if (isInvalidClient || error instanceof openid.WWWAuthenticateChallengeError)
    return 'The identity provider does not accept Tocsin (invalid_client): check client_id, client_secret and client_auth_method.'
  if (error instanceof openid.AuthorizationResponseError || error instanceof openid.ResponseBodyError)
    return `The identity provider has refused the login${/^[a-z_]{1,32}$/.test(error.error) ? `: ${error.error}` : ''}.`
  const cause = error instanceof openid.ClientError && error.cause instanceof Error ? error.cause : error
  return `The response of the identity provider is invalid: ${whyInvalid(cause as Error)}.`
}

/** openid-client checks the algorithm and the times of an ID token first, and puts the details into `cause`. */
function whyInvalid(error: Error): string {
  if (error instanceof errors.JOSEAlgNotAllowed) return lacksSigningKey
  const { claim, header } = (error.cause ?? {}) as { readonly claim?: string; readonly header?: { alg?: unknown } }
  if (claim === 'nbf') return `the token is not valid yet: ${compareClocks}`
  if (claim === 'exp') return `the token has expired already: ${compareClocks}`
  return /^(?:HS\d+|none)$/.test(String(header?.alg)) ? lacksSigningKey : error.message.slice(0, 200)
}
