// Verifies JSON Web Tokens with the published keys of their issuer. Unlike jose's own remote key set, it goes on with
// the known keys while the issuer is down, which is just when alerts have to arrive.

import { createLocalJWKSet, errors, type JWTPayload, type JWTVerifyGetKey, jwtVerify } from 'jose'
import { type Instant, minute } from '../../../model/time/instant.ts'
import type { Clock } from '../../../platform/event-loop/clock.ts'
import type { ProviderClient } from './provider-client.ts'
import { throttledLoad } from './throttled-load.ts'

/**
 * Only signatures with private keys: neither `none`, nor an HMAC for which the public key could serve as the secret.
 */
const algorithms = ['RS256', 'RS384', 'RS512', 'PS256', 'PS384', 'PS512', 'ES256', 'ES384', 'ES512', 'EdDSA', 'Ed25519']

/** After this time, the keys are loaded again, so that a withdrawn key is no longer accepted. */
const maxKeyAge = 5 * minute

export interface TokenVerifierOptions {
  readonly clock: Clock
  readonly client: ProviderClient
  readonly issuer: string
  readonly audiences: readonly string[]
  /** By default, the discovery document of the issuer says where the keys are. */
  readonly jwksUrl?: string
}

export class TokenVerifier {
  readonly #options: TokenVerifierOptions
  readonly #loadKeys: () => Promise<JWTVerifyGetKey>
  #known: { readonly find: JWTVerifyGetKey; checkedAt: Instant } | undefined

  constructor(options: TokenVerifierOptions) {
    const { clock, client, issuer, jwksUrl } = options
    this.#options = options
    this.#loadKeys = throttledLoad(clock, async () => {
      const url = jwksUrl || String((await client.discover(issuer)).jwks_uri)
      const { keys } = await client.json(url)
      if (!Array.isArray(keys)) throw client.report(`${url} did not respond with a set of keys`)
      this.#known = { find: createLocalJWKSet({ keys }), checkedAt: clock.now() }
      return this.#known.find
    })
  }

  /**
   * Returns the claims of a valid token. Rejects with a ProviderError if its key cannot be loaded, and otherwise with
   * an error of jose.
   */
  async verify(token: string, requiredClaims: readonly string[]): Promise<JWTPayload> {
    const { clock, issuer, audiences } = this.#options
    const { payload } = await jwtVerify(token, this.#findKey, {
      algorithms,
      issuer,
      audience: [...audiences],
      requiredClaims: [...requiredClaims],
      currentDate: new Date(clock.now()),
      clockTolerance: '30s',
    })
    return payload
  }

  readonly #findKey: JWTVerifyGetKey = async (header, token) => {
    const now = this.#options.clock.now()
    if (this.#known !== undefined && Math.abs(now - this.#known.checkedAt) >= maxKeyAge) {
      this.#known.checkedAt = now
      // The client has reported the error.
      await this.#loadKeys().catch(() => undefined)
    }
    try {
      if (this.#known !== undefined) return await this.#known.find(header, token)
    } catch (error) {
      if (!(error instanceof errors.JWKSNoMatchingKey)) throw error
    }
    return (await this.#loadKeys())(header, token)
  }
}

/** The remedy for a new token whose times are not those of the present. */
export const compareClocks = "compare the clock of Tocsin's machine with the issuer's"

/** Why a token with HS256, or without a signature, is refused. */
export const lacksSigningKey =
  'the token is not signed with a private key: if the issuer uses HS256, as authentik does without a signing key, choose a signing key there'

/** Says why `verify` has refused a token, without quoting any part of it. */
export function describeTokenError(error: unknown): string {
  if (error instanceof errors.JWTExpired) return 'the token has expired'
  if (error instanceof errors.JOSEAlgNotAllowed) return lacksSigningKey
  if (!(error instanceof errors.JWTClaimValidationFailed)) return 'the token is not signed by the issuer'
  if (error.claim === 'nbf') return `the token is not valid yet: ${compareClocks}`
  return error.claim === 'aud' ? 'the token is for another audience' : `the claim ${error.claim} is missing or wrong`
}
