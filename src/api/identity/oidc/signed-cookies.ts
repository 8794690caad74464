// Cookies whose content a client cannot change: JSON Web Tokens with an HMAC. All instances with the same secrets accept them.

import { hkdfSync } from 'node:crypto'
import { jwtVerify, SignJWT } from 'jose'
import { type Instant, second } from '../../../model/time/instant.ts'
import type { Clock } from '../../../platform/event-loop/clock.ts'
import type { OidcConfig } from '../schema/oidc-schema.ts'

/** Browsers drop larger cookies. */
export const maxCookieSize = 4096

export interface SignedCookiesOptions {
  readonly config: OidcConfig
  readonly clock: Clock
  /** Returns the URL under which browsers reach the server, without a slash at the end. */
  readonly externalURL: () => string
}

/** Reads and writes cookies that contain a `T`. The name is signed too, so one cookie cannot pass for another. */
export class SignedCookies<T> {
  readonly #options: SignedCookiesOptions
  readonly #keys: readonly Uint8Array[]

  constructor(options: SignedCookiesOptions) {
    this.#options = options
    const { sessionSecrets, issuer, clientId, usernameClaim, groupsClaim } = options.config
    // With another provider or other claims, the names in a session would mean other people. The keys therefore depend on them.
    const salt = JSON.stringify([issuer, clientId, usernameClaim, groupsClaim])
    this.#keys = sessionSecrets.map((secret) => new Uint8Array(hkdfSync('sha256', secret.reveal(), salt, 'cookie', 32)))
  }

  /** Returns the value of a Set-Cookie header. */
  async write(name: string, content: T, expiresAt: Instant): Promise<string> {
    const token = await new SignJWT({ content })
      .setProtectedHeader({ alg: 'HS256' })
      .setAudience(name)
      .setExpirationTime(new Date(expiresAt))
      .sign(this.#keys[0] as Uint8Array) // the schema requires a secret
    return this.#format(name, token, Math.ceil((expiresAt - this.#options.clock.now()) / second))
  }

  /** Returns the value of a Set-Cookie header that deletes a cookie. */
  clear(name: string): string {
    return this.#format(name, '', 0)
  }

  /** Returns the content of a cookie in a Cookie header. Undefined if the cookie is absent, forged or expired. */
  async read(name: string, header = ''): Promise<T | undefined> {
    const start = `; ${this.#fullName(name)}=`
    const token = `; ${header}`.split(start, 2)[1]?.split(';', 1)[0]
    if (token === undefined || token.length > maxCookieSize) return undefined
    const checks = { algorithms: ['HS256'], audience: name, currentDate: new Date(this.#options.clock.now()) }
    for (const key of this.#keys) {
      const verified = await jwtVerify<{ content: T }>(token, key, checks).catch(() => undefined)
      if (verified !== undefined) return verified.payload.content
    }
    return undefined
  }

  #format(name: string, value: string, maxAgeSeconds: number): string {
    const { protocol, pathname } = new URL(this.#options.externalURL())
    // With SameSite=Strict, neither a link in a notification nor the redirect from the provider would carry the cookie.
    const attributes = `Path=${pathname}; Max-Age=${maxAgeSeconds}; HttpOnly; SameSite=Lax`
    return `${this.#fullName(name)}=${value}; ${attributes}${protocol === 'https:' ? '; Secure' : ''}`
  }

  /** Browsers let no other subdomain set a cookie with the prefix `__Host-`, but allow the prefix only for the path `/`. */
  #fullName(name: string): string {
    const { protocol, pathname } = new URL(this.#options.externalURL())
    if (protocol !== 'https:') return `tocsin-${name}`
    return `${pathname === '/' ? '__Host' : '__Secure'}-tocsin-${name}`
  }
}
