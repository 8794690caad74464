// The schema of the section `tocsin` of the web configuration: who the clients are, and what they may do.

import { type Infer, member, optional } from '../../../platform/schema/field.ts'
import { matchers } from '../../../platform/schema/fields/label-fields.ts'
import { listOfEntries } from '../../../platform/schema/fields/list-of-entries.ts'
import { boolean, integer, number } from '../../../platform/schema/fields/number-fields.ts'
import { object } from '../../../platform/schema/fields/object.ts'
import { choice, text } from '../../../platform/schema/fields/text-fields.ts'
import { userSources } from '../identity.ts'
import { roles } from '../role.ts'
import { oidc } from './oidc-schema.ts'
import { silenceRule } from './silence-rule-schema.ts'
import { clientCertificate, kubernetes, token, trustedProxy } from './source-schemas.ts'

const roleBinding = object(
  'a role binding',
  {
    role: member(choice(roles, { what: 'role' }), 'The role to grant.'),
    source: member(choice(userSources, { what: 'source of users' }), 'Where the users and groups come from.'),
    users: member(listOfEntries(text), 'The users who get the role.'),
    groups: member(listOfEntries(text), 'The groups whose members get the role.'),
    all_users: member(boolean, 'Whether every user from the source gets the role.'),
    tokens: member(listOfEntries(text), 'The names of the tokens that get the role.'),
    matchers: member(matchers, "A silencer's bounds: silences must stay within these matchers."),
    post_alerts: member(boolean, 'Also allows posting alerts, which otherwise only admins can do.'),
  },
  {
    finish(value, report, context) {
      if (value.role === '') report('role', 'a role binding needs a role', `Add one of: ${roles.join(', ')}.`)
      if (!namesUsers(value) && value.tokens.length === 0) {
        const hint = 'Remove it, or add users, groups, tokens or all_users: true.'
        context.diagnostics.warn(context.positionOf(value), 'this role binding applies to no one', hint)
      }
      const isBounded = value.matchers.length > 0
      if (isBounded && (value.role === 'admin' || value.role === 'viewer'))
        report('matchers', `matchers do not restrict the role ${value.role}`, 'Remove them, or use role: silencer.')
      // A template that has produced no matchers by mistake must not allow everything.
      if (!isBounded && context.hasKey(value, 'matchers'))
        report('matchers', 'matchers is empty', 'Add a matcher, or remove the key to allow all silences.')
      return value
    },
  },
)

export type RoleBinding = Infer<typeof roleBinding>

const rateLimit = object(
  'rate_limit',
  {
    requests_per_second: member(number, 'How many requests each identity (or, without one, each address) may send.'),
    burst: member(integer({ minimum: 1 }), 'How many requests each client may send at once.', { initial: 100 }),
    include_alerts: member(boolean, 'Whether the limit also applies to POST /api/v2/alerts.'),
  },
  {
    finish(value, report) {
      if (!(value.requestsPerSecond > 0 && Number.isFinite(value.requestsPerSecond)))
        report('requests_per_second', 'requests_per_second must be a number above 0', 'Use a number such as 20.')
      return value
    },
  },
)

const members = {
  tokens: member(listOfEntries(token), 'Bearer tokens.'),
  oidc: member(optional(oidc), 'Web UI login with OpenID Connect.'),
  kubernetes: member(optional(kubernetes), 'Kubernetes service account tokens.'),
  trusted_proxy: member(optional(trustedProxy), 'A reverse proxy whose headers identify the client.'),
  client_certificates: member(listOfEntries(clientCertificate), 'Users who have a TLS client certificate.'),
  role_bindings: member(
    listOfEntries(roleBinding),
    'Who has which role. If the key has no entries, no one has a role.',
  ),
  local_reload: member(
    boolean,
    "Whether to allow POST /-/reload without credentials from loopback, for example from the Prometheus Operator's sidecar.",
  ),
  silence_policy: member(listOfEntries(silenceRule), 'Rules for new and changed silences.'),
  rate_limit: member(optional(rateLimit), 'How many requests each client may send.'),
}

/** `hasRoles` says whether clients need a role. Without role bindings, no one then gets in. */
export const identityConfig = object('tocsin', members, {
  finish: (value, _report, context) => ({ ...value, hasRoles: context.hasKey(value, 'role_bindings') }),
})

export type IdentityConfig = Infer<typeof identityConfig>

/** Whether a role binding is for users, and not only for tokens. */
export function namesUsers(binding: {
  users: readonly string[]
  groups: readonly string[]
  allUsers: boolean
}): boolean {
  return binding.allUsers || binding.users.length > 0 || binding.groups.length > 0
}
