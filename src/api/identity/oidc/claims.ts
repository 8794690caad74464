// Makes a user of what an OpenID provider says about them.

import { isJsonObject } from '../../../formats/go/json-object.ts'
import { findGrant, isSameAddress } from '../find-grant.ts'
import { type AuthenticationFailure, type Identity, invalidCredentials, isUserName } from '../identity.ts'
import type { RoleBinding } from '../schema/identity-schema.ts'
import type { OidcConfig } from '../schema/oidc-schema.ts'
import type { ProviderUser } from './sessions.ts'

/** Those of the ID token, and of UserInfo if it was asked. */
export type Claims = Readonly<Record<string, unknown>>

/** Where providers put the name of a user. */
const usualNameClaims = ['email', 'upn', 'preferred_username', 'unique_name']

/** Whether the claims have all that `userOf` looks for, so that UserInfo need not be asked. */
export function isComplete(claims: Claims, { usernameClaim, groupsClaim }: OidcConfig): boolean {
  const hasName = claimAt(claims, usernameClaim) !== undefined && (usernameClaim !== 'email' || isVerified(claims))
  return hasName && claimAt(claims, groupsClaim) !== undefined
}

/**
 * Returns the user, or why they cannot log in.
 * @param gap why the claims may be incomplete, as a sentence
 */
export function userOf(
  claims: Claims,
  { config, bindings, gap }: { config: OidcConfig; bindings: readonly RoleBinding[]; gap: string | undefined },
): ProviderUser | AuthenticationFailure {
  const refuse = (message: string) => invalidCredentials(gap === undefined ? message : `${message} ${gap}`)
  const name = claimAt(claims, config.usernameClaim)
  if (!isUserName(name)) {
    const others = usualNameClaims.filter((claim) => isUserName(claims[claim]))
    const hint = others.length === 0 ? '' : ` The provider has sent a name in: ${others.join(', ')}.`
    return refuse(`The claim ${config.usernameClaim} has no name: check username_claim and scopes.${hint}`)
  }
  if (config.usernameClaim === 'email' && !isVerified(claims))
    return refuse(`The identity provider has not verified the address ${name}.${adviceOnVerification(claims)}`)
  // A user can have hundreds of groups, and a cookie has room for a few dozen.
  const claimed = new Set([claimAt(claims, config.groupsClaim)].flat())
  const groups = [...new Set(bindings.flatMap((binding) => binding.groups))].filter((group) => claimed.has(group))
  const identity: Identity = { source: 'oidc', name, groups }
  if (findGrant(identity, bindings) === undefined) {
    const advice = gap === undefined ? ' Ask an admin to add you or one of your groups to role_bindings.' : ''
    return refuse(`${name} has no role.${advice}`)
  }
  return { identity, sub: String(claims.sub), sid: typeof claims.sid === 'string' ? claims.sid : undefined }
}

/**
 * Says so if the provider has sent a reference in place of the groups, as Entra ID does for a user with more than 200.
 */
export function describeOverage(claims: Claims, { groupsClaim }: OidcConfig): string | undefined {
  const isReferred =
    claimAt(claims._claim_names, groupsClaim) !== undefined || (groupsClaim === 'groups' && isTrue(claims.hasgroups))
  if (!isReferred || claimAt(claims, groupsClaim) !== undefined) return undefined
  return 'The identity provider has sent no groups, because the user has too many (in Entra ID, more than 200). An admin can let it send only the groups that are assigned to the application, or use app roles with groups_claim: roles.'
}

/**
 * Returns a claim such as `realm_access.roles`. A name may have dots of its own, as in `https://example.org/groups`.
 */
function claimAt(claims: unknown, path: string): unknown {
  if (!isJsonObject(claims)) return undefined
  if (Object.hasOwn(claims, path)) return claims[path]
  return Object.keys(claims)
    .filter((name) => path.startsWith(`${name}.`))
    .map((name) => claimAt(claims[name], path.slice(name.length + 1)))
    .find((value) => value !== undefined)
}

/**
 * Many providers let users enter any address. Entra ID never sends `email_verified`. Its optional claim `xms_edov`
 * means the same. Without it, the address counts if a member of the tenant signs in with it, because only an admin can
 * choose that name, and only from a verified domain. A guest has the claim `idp`.
 */
function isVerified(claims: Claims): boolean {
  const { email, email_verified, xms_edov, tid, iss, idp = iss, upn, preferred_username } = claims
  // For some accounts, Entra ID sends this boolean as "1".
  const statement = email_verified ?? (xms_edov === '1' || xms_edov)
  if (statement !== undefined) return isTrue(statement)
  const signInName = upn ?? preferred_username
  const isMember = typeof tid === 'string' && idp === iss
  return isMember && typeof email === 'string' && typeof signInName === 'string' && isSameAddress(email, signInName)
}

function adviceOnVerification({ email_verified, xms_edov, tid }: Claims): string {
  if ((email_verified ?? xms_edov) !== undefined)
    return ' An admin can have the provider mark it as verified (in authentik, with a scope mapping for email), or set username_claim to one that users cannot edit.'
  return tid === undefined
    ? ' It sends no claim email_verified: an admin can set username_claim to one that users cannot edit, such as upn.'
    : ' An admin can add the optional claim xms_edov to the ID token in Entra ID, or set another username_claim.'
}

/** Some providers send a boolean as a string. */
function isTrue(value: unknown): boolean {
  return value === true || value === 'true'
}
