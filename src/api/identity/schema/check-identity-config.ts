// Checks the section `tocsin` against the rest of the web configuration. Whatever is left over after someone's access
// was deleted is only a warning: an error would keep the previous file in force, and with it that access.

import type { DecodeContext } from '../../../platform/schema/decode-context.ts'
import { tokenLength, userSources } from '../identity.ts'
import { knownNames, type Logins } from '../known-names.ts'
import { type IdentityConfig, namesUsers, type RoleBinding } from './identity-schema.ts'

/** A configuration that has the section. */
type CheckedLogins = Logins & { readonly tocsin: IdentityConfig }

/**
 * Reports settings that contradict each other or could give a role to the wrong user. Warns of those without effect.
 * @param verifiesCertificates whether client certificates are verified, and only by the configured authorities
 */
export function checkIdentityConfig(
  logins: CheckedLogins,
  verifiesCertificates: boolean,
  context: DecodeContext,
): void {
  const { tocsin: config } = logins
  const sources = userSources.filter((source) => knownNames(logins, source)?.length !== 0)
  if (config.clientCertificates.length > 0 && !verifiesCertificates) {
    const hint = 'In tls_server_config, set client_ca_file and client_auth_type: VerifyClientCertIfGiven.'
    context.reportAt(config, 'client_certificates', 'client_certificates are not verified', hint)
  }
  // Even a source that lets no one in shows that the server is not meant to be open.
  const { tokens, clientCertificates, oidc, kubernetes, trustedProxy: proxy } = config
  const needsRoles =
    tokens[0] || clientCertificates[0] || oidc || kubernetes || proxy?.userHeader || proxy?.groupsHeader
  if (needsRoles && !config.hasRoles)
    context.reportAt(config, 'role_bindings', 'no one has a role', 'Add role_bindings.')
  if (context.hasKey(config, 'role_bindings') && config.roleBindings.length === 0) {
    const hint = 'Add a role binding to let someone in.'
    context.diagnostics.warn(context.positionOf(config, 'role_bindings'), 'no one has a role', hint)
  }
  if (new Set(config.tokens.map(({ sha256 }) => sha256?.reveal().toLowerCase())).size < config.tokens.length)
    context.reportAt(config, 'tokens', 'two tokens have the same sha256', 'Create a token for each client.')
  for (const binding of config.roleBindings) {
    warnOfUnknownNames(binding, { key: 'tokens', source: 'tokens', logins }, context)
    if (namesUsers(binding)) checkUsers(binding, { sources, logins }, context)
  }
}

/** @param sources the sources at which someone can log in */
function checkUsers(
  binding: RoleBinding,
  { sources, logins }: { readonly sources: readonly (typeof userSources)[number][]; readonly logins: Logins },
  context: DecodeContext,
): void {
  // Otherwise, someone who can choose a name at one source could get the role of a user of another.
  if (binding.source === '' && sources.length > 1) {
    context.reportAt(
      binding,
      'source',
      'this role binding needs a source',
      `Set source to one of: ${sources.join(', ')}.`,
    )
    return
  }
  const source = binding.source || sources[0]
  if (source !== undefined && sources.includes(source)) {
    warnOfUnknownNames(binding, { key: 'users', source, logins }, context)
    return
  }
  const message = source === undefined ? 'no users can log in' : `the source ${source} is not configured`
  const hint = `Remove the users and groups of this role binding, or configure ${source ?? `one of: ${userSources.join(', ')}`}.`
  context.diagnostics.warn(context.positionOf(binding, 'source'), message, hint)
}

interface NameList {
  /** The key of the role binding that has the names. */
  readonly key: 'tokens' | 'users'
  readonly source: Parameters<typeof knownNames>[1]
  readonly logins: Logins
}

function warnOfUnknownNames(binding: RoleBinding, { key, source, logins }: NameList, context: DecodeContext): void {
  const known = knownNames(logins, source)
  if (known === undefined) return
  const section = source === 'basic_auth_users' ? source : `tocsin.${source}`
  for (const [index, name] of binding[key].entries()) {
    if (known.includes(name)) continue
    const position = context.positionOfItem(binding, key, index)
    // The name is not quoted, because it may be the token itself.
    if (key === 'tokens' && name.length >= tokenLength.min) context.diagnostics.mask(position)
    context.diagnostics.warn(position, `${key} has an unknown name`, `Remove it, or use a name from ${section}.`)
  }
}
