// What a user may silence. For a schedule, this is also asked long after the user's request.

import type { Caller } from '../caller.ts'
import { findGrant } from '../find-grant.ts'
import type { Identity } from '../identity.ts'
import { knownNames, type Logins } from '../known-names.ts'
import { findMissingRole, unrestricted } from '../role.ts'

/** The parts of a caller by which silences are admitted. */
export type SilenceRights = Pick<Caller, 'identity' | 'grant' | 'silencePolicy'>

/**
 * Returns the rights that an identity has in a web configuration, or why it may not silence at all.
 * @param identity undefined for what was saved before the server identified its clients. Only the policy applies to
 * that.
 */
export function findSilenceRights(
  identity: Identity | undefined,
  logins: Logins,
): SilenceRights | { readonly refused: string } {
  const { tocsin } = logins
  const silencePolicy = tocsin?.silencePolicy ?? []
  if (identity === undefined || !tocsin?.hasRoles) return { identity, grant: unrestricted, silencePolicy }
  // A role binding can outlast the token or the user that it names.
  const canLogIn = knownNames(logins, identity.source)?.includes(identity.name) ?? true
  const grant = canLogIn ? findGrant(identity, tocsin.roleBindings) : undefined
  if (grant !== undefined && findMissingRole(grant, 'silence') === undefined) return { identity, grant, silencePolicy }
  const loss = canLogIn ? 'no longer has the role silencer' : 'no longer exists'
  return { refused: `${identity.name} ${loss}: someone with the role silencer must save the schedule` }
}
