// Compares two versions of the web configuration, for the log. The result has names, but no secret and no hash.

import type { IdentityConfig, RoleBinding } from '../identity/schema/identity-schema.ts'
import type { WebConfig } from '../web/web-config.ts'

/** What an edit has done to who may use the server, such as `token ci` or `role admin for user ada`. */
export interface AccessChanges {
  readonly added: readonly string[]
  readonly removed: readonly string[]
  /** Entries that keep their name, such as a user with a new password. */
  readonly changed: readonly string[]
}

/** A setting's description, and the details that are only compared, because they may be secret. */
type Entry = readonly [description: string, details?: unknown]

/** Returns the differences. All lists are empty if the edit was about something else, such as a header. */
export function accessChanges(before: WebConfig, after: WebConfig): AccessChanges {
  const tokenNames = new Set([before, after].flatMap(({ tocsin }) => tocsin?.tokens.map(({ name }) => name) ?? []))
  const old = detailsByDescription(entriesOf(before, tokenNames))
  const current = detailsByDescription(entriesOf(after, tokenNames))
  return {
    added: [...current.keys()].filter((name) => !old.has(name)),
    removed: [...old.keys()].filter((name) => !current.has(name)),
    changed: [...current.keys()].filter((name) => old.has(name) && old.get(name) !== current.get(name)),
  }
}

/** Several entries can have one description, as two tokens do while one replaces the other. */
function detailsByDescription(entries: Iterable<Entry>): ReadonlyMap<string, string> {
  const groups = [...Map.groupBy(entries, ([description]) => description)]
  return new Map(
    groups.map(([name, group]) => [name, [...new Set(group.map((entry) => JSON.stringify(entry)))].sort().join()]),
  )
}

function* entriesOf(config: WebConfig, tokenNames: ReadonlySet<string>): Generator<Entry> {
  const { basicAuthUsers, basicAuthExcludedPaths, tlsServerConfig: tls, tocsin } = config
  for (const [name, hash] of basicAuthUsers) yield [`user ${name}`, hash?.reveal()]
  for (const path of basicAuthExcludedPaths) yield [`excluded path ${path}`]
  if (tls.clientAllowedSans !== undefined) yield ['client_allowed_sans']
  for (const name of tls.clientAllowedSans ?? []) yield [`allowed SAN ${name}`]
  if (tls.clientAuthType !== '') yield [`client_auth_type ${tls.clientAuthType}`]
  if (tls.clientCa !== '' || tls.clientCaFile !== '') yield ['client_ca', [tls.clientCa, tls.clientCaFile]]
  if (tocsin === undefined) return
  yield* sourcesOf(tocsin)
  for (const binding of tocsin.roleBindings) yield* grantsOf(binding, tokenNames)
  if (tocsin.localReload) yield ['local_reload']
  if (tocsin.rateLimit !== undefined) yield ['tocsin.rate_limit', tocsin.rateLimit]
  for (const rule of tocsin.silencePolicy) yield ['silence_policy', rule]
}

function* sourcesOf({ tokens, clientCertificates, oidc, kubernetes, trustedProxy }: IdentityConfig): Generator<Entry> {
  for (const { name, sha256 } of tokens) yield [`token ${name}`, sha256?.reveal()]
  for (const { name, subject } of clientCertificates) yield [`certificate ${subject} of ${name}`]
  if (oidc !== undefined)
    yield ['oidc', [oidc, [oidc.clientSecret, ...oidc.sessionSecrets].map((each) => each?.reveal())]]
  if (kubernetes !== undefined) yield ['kubernetes', { ...kubernetes, audiences: undefined }]
  for (const audience of kubernetes?.audiences ?? []) yield [`Kubernetes audience ${audience}`]
  if (trustedProxy !== undefined) yield ['trusted_proxy', [trustedProxy.userHeader, trustedProxy.groupsHeader]]
  for (const address of trustedProxy?.addresses ?? []) yield [`trusted proxy ${address}`]
}

function grantsOf(binding: RoleBinding, tokenNames: ReadonlySet<string>): readonly Entry[] {
  const { role, source, matchers } = binding
  const users = [
    ...binding.users.map((name) => `user ${name}`),
    ...binding.groups.map((name) => `group ${name}`),
    ...(binding.allUsers ? ['all users'] : []),
  ].map((subject) => (source === '' ? subject : `${subject} of ${source}`))
  // A name that no token has may be the token itself.
  const tokens = binding.tokens.map((name) => (tokenNames.has(name) ? `token ${name}` : 'an unknown token'))
  const bounds = matchers.length === 0 ? '' : ` within {${matchers.join(',')}}`
  const posting = binding.postAlerts ? ' with post_alerts' : ''
  return [...users, ...tokens].map((subject) => [`role ${role}${bounds}${posting} for ${subject}`])
}
