// What all cookies of logins have in common: their names, their attributes, and the keys that sign them.

import { hkdfSync } from 'node:crypto'
import { type Duration, second } from '../../../model/time/instant.ts'
import type { Clock } from '../../../platform/event-loop/clock.ts'
import type { OidcConfig } from '../schema/oidc-schema.ts'

/** Browsers drop larger cookies. */
export const maxCookieSize = 4096

export interface CookieOptions {
  readonly config: OidcConfig
  readonly clock: Clock
  /** Returns the URL under which browsers reach the server, without a slash at the end. */
  readonly externalURL: () => string
}

/** Returns a key for each session secret. The first one signs. Keys for different purposes are unrelated. */
export function cookieKeys(config: OidcConfig, purpose: string): readonly [Uint8Array, ...Uint8Array[]] {
  const { sessionSecrets, issuer, clientId, usernameClaim, groupsClaim } = config
  // With another provider or other claims, the names in a session would mean other people. The keys therefore depend on
  // them.
  const salt = JSON.stringify([issuer, clientId, usernameClaim, groupsClaim])
  const keys = sessionSecrets.map((secret) => new Uint8Array(hkdfSync('sha256', secret.reveal(), salt, purpose, 32)))
  return keys as [Uint8Array, ...Uint8Array[]] // the schema requires a secret
}

/** Returns the value of a Set-Cookie header. With a `lifetime` of 0, it deletes the cookie. */
export function setCookie(
  externalURL: string,
  { name, value, lifetime }: { readonly name: string; readonly value: string; readonly lifetime: Duration },
): string {
  const { protocol, pathname } = new URL(externalURL)
  // With SameSite=Strict, neither a link in a notification nor the redirect from the provider would carry the cookie.
  const attributes = `Path=${pathname}; Max-Age=${Math.ceil(lifetime / second)}; HttpOnly; SameSite=Lax`
  return `${prefixOf(externalURL)}${name}=${value}; ${attributes}${protocol === 'https:' ? '; Secure' : ''}`
}

/**
 * Returns Tocsin's cookies in a Cookie header, by the names that `setCookie` was given. Browsers list the oldest first.
 */
export function readCookies(externalURL: string, header = ''): ReadonlyMap<string, string> {
  const prefix = prefixOf(externalURL)
  const cookies = new Map<string, string>()
  for (const cookie of header.split('; ', maxCookies)) {
    if (!cookie.startsWith(prefix) || cookie.length > maxCookieSize) continue
    const [name = '', value = ''] = cookie.slice(prefix.length).split('=', 2)
    cookies.getOrInsert(name, value)
  }
  return cookies
}

/** Browsers keep fewer than 200 for a site. */
const maxCookies = 1000

/**
 * Browsers let no other subdomain set a cookie with the prefix `__Host-`, but allow the prefix only for the path `/`.
 */
function prefixOf(externalURL: string): string {
  const { protocol, pathname } = new URL(externalURL)
  if (protocol !== 'https:') return 'tocsin-'
  return `${pathname === '/' ? '__Host' : '__Secure'}-tocsin-`
}
