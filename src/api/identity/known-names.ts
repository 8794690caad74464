// Which users and tokens a web configuration lets log in, whatever their roles are.

import type { Secret } from '../../platform/schema/secret.ts'
import type { Identity } from './identity.ts'
import type { IdentityConfig } from './schema/identity-schema.ts'

/** The parts of the web configuration that define users and tokens. */
export interface Logins {
  readonly basicAuthUsers: ReadonlyMap<string, Secret | undefined>
  readonly tocsin: IdentityConfig | undefined
}

/**
 * Returns the names that can log in at a source: none if the source is not configured, and undefined if only another
 * service knows them.
 */
export function knownNames(
  { basicAuthUsers, tocsin }: Logins,
  source: Identity['source'],
): readonly string[] | undefined {
  switch (source) {
    case 'basic_auth_users':
      return [...basicAuthUsers.keys()]
    case 'tokens':
      return tocsin?.tokens.map(({ name }) => name) ?? []
    case 'client_certificates':
      return tocsin?.clientCertificates.map(({ name }) => name) ?? []
    case 'oidc':
      return tocsin?.oidc ? undefined : []
    case 'kubernetes':
      return tocsin?.kubernetes?.audiences.length ? undefined : []
    case 'trusted_proxy':
      return tocsin?.trustedProxy?.userHeader && tocsin.trustedProxy.addresses.length > 0 ? undefined : []
    default:
      return source satisfies never
  }
}
