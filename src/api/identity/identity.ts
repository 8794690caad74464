// Who has sent a request, or why that could not be established.

import type { Duration } from '../../model/time/instant.ts'

/**
 * The ways to authenticate users, named after their keys in the web configuration. Two of them may have users of the
 * same name.
 */
export const userSources = ['basic_auth_users', 'oidc', 'kubernetes', 'trusted_proxy', 'client_certificates'] as const

/** Tokens are hashed with a fast function, so they have to be too long to guess. */
export const tokenLength = { min: 32, max: 16_384 } as const

/** An authenticated user or token. */
export interface Identity {
  readonly source: (typeof userSources)[number] | 'tokens'
  readonly name: string
  readonly groups: readonly string[]
}

/** Why a request has no identity. */
export interface AuthenticationFailure {
  /** `unavailable` means that the service that verifies the credentials cannot be asked. */
  readonly failure: 'no credentials' | 'invalid credentials' | 'too many attempts' | 'unavailable'
  /** For the client and the log. Never quotes credentials. */
  readonly message: string
  readonly retryAfter?: Duration
}

/** Creates the failure for credentials that are wrong. */
export function invalidCredentials(message: string): AuthenticationFailure {
  return { failure: 'invalid credentials', message }
}

/** Whether a value from a proxy or an identity provider can be the name of a user: one line of reasonable length. */
export function isUserName(value: unknown): value is string {
  return typeof value === 'string' && /^[^\p{Cc}]{1,256}$/u.test(value)
}
