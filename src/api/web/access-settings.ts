// Derives from the users and roles of a file whether clients must log in. The web configuration and the overlay share
// this rule. Deleting entries never turns logins or roles off while the server runs.

import type { DecodeContext } from '../../platform/schema/decode-context.ts'
import type { Logins } from '../identity/known-names.ts'
import { checkIdentityConfig } from '../identity/schema/check-identity-config.ts'
import { identityConfig } from '../identity/schema/identity-schema.ts'

/** The users and roles in force. */
export interface AccessSettings extends Logins {
  /** Whether clients must log in. It can be true although no one is left who could. */
  readonly needsLogin: boolean
}

interface Surroundings {
  /** Whether client certificates are verified, and only by the configured authorities. */
  readonly verifiesCertificates: boolean
  /** What the file replaces. Undefined at a start, and in a check. */
  readonly previous: AccessSettings | undefined
}

/**
 * Returns the settings of a file, and reports its problems and warnings to `context`.
 * @param logins a decoded mapping with the keys `basic_auth_users` and `tocsin`
 */
export function accessSettings(
  logins: Logins,
  { verifiesCertificates, previous }: Surroundings,
  context: DecodeContext,
): AccessSettings {
  const { diagnostics } = context
  const { basicAuthUsers } = logins
  // Deleting the last lines of the section leaves its key without a value, which must take the roles away too.
  const isEmptied = previous?.tocsin?.hasRoles && context.hasKey(logins, 'tocsin')
  let tocsin = logins.tocsin ?? (isEmptied ? identityConfig.zero : undefined)
  if (tocsin !== undefined && !tocsin.hasRoles && previous?.tocsin?.hasRoles) {
    const hint =
      'Write role_bindings: [] to keep it so. A restart turns roles off, and whoever gets in is then an admin.'
    diagnostics.warn(
      context.positionOf(logins, 'tocsin'),
      'role_bindings is gone, so no one has a role until a restart',
      hint,
    )
    const decoded = tocsin
    tocsin = { ...decoded, hasRoles: true }
    context.extendOrigin(tocsin, decoded, [])
  }
  if (tocsin !== undefined && diagnostics.problemCount === 0)
    checkIdentityConfig({ basicAuthUsers, tocsin }, verifiesCertificates, context)
  const hasLogins = basicAuthUsers.size > 0 || tocsin?.hasRoles === true
  if (hasLogins || !context.hasKey(logins, 'basic_auth_users')) return { basicAuthUsers, tocsin, needsLogin: hasLogins }
  // Alertmanager starts without logins on such a file, and templates write the key whether or not there are users.
  const needsLogin = previous?.needsLogin === true
  diagnostics.warn(
    context.positionOf(logins, 'basic_auth_users'),
    needsLogin
      ? 'basic_auth_users is empty, so no one can log in, but after a restart no login is needed'
      : 'basic_auth_users is empty, so it requires no login',
    'Add a user. To keep everyone out, set tocsin.role_bindings to [].',
  )
  return { basicAuthUsers, tocsin, needsLogin }
}
