// The schema of `tocsin.oidc` in the web configuration: the identity provider, and the sessions of those who have
// logged in.

import { day, hour, minute } from '../../../model/time/instant.ts'
import { type Infer, member, optional } from '../../../platform/schema/field.ts'
import { listOrEmpty } from '../../../platform/schema/fields/collection-fields.ts'
import { boolean } from '../../../platform/schema/fields/number-fields.ts'
import { object } from '../../../platform/schema/fields/object.ts'
import { choice, duration, secret, text } from '../../../platform/schema/fields/text-fields.ts'
import { httpClient } from '../../../platform/schema/http-client/http-client.ts'
import { countSet } from '../../../platform/schema/only-one.ts'
import { Secret } from '../../../platform/schema/secret.ts'
import { providerUrl, secretFile } from './credential-fields.ts'

/** No session lasts longer, so a logout need not be retained for longer. */
export const longestSession = 30 * day

const minSecretLength = 32

export const oidc = object(
  'oidc',
  {
    issuer: member(providerUrl, "The identity provider's URL, without /.well-known/openid-configuration."),
    client_id: member(text, "Tocsin's client ID, as registered with the provider."),
    client_secret: member(secret, 'The client secret. Public clients have none.'),
    client_secret_file: member(secretFile, 'A file containing the client secret.'),
    client_auth_method: member(
      choice(['client_secret_post', 'client_secret_basic'], { what: 'way to send the client secret' }),
      'How the secret is sent. By default `client_secret_post`, if the provider supports it.',
    ),
    scopes: member(listOrEmpty(text), 'The scopes to request besides `openid`.', { initial: ['email', 'profile'] }),
    username_claim: member(text, 'The claim containing the username.', { initial: 'email' }),
    groups_claim: member(text, "The claim containing the user's groups. Use dots for nested claims.", {
      initial: 'groups',
    }),
    provider_logout: member(boolean, "Whether logging out also redirects to the provider's logout page.", {
      initial: true,
    }),
    http_config: member(optional(httpClient), 'TLS and proxy settings for requests to the provider.'),
    session_secret: member(secret, 'Cookie secrets, one per line. The first is used for signing; all are accepted.'),
    session_secret_file: member(secretFile, 'A file containing these secrets.'),
    session_max_age: member(duration, 'How long a session lasts after login.', { initial: day }),
    session_idle_timeout: member(duration, 'How long a session lasts after its last request.', { initial: 8 * hour }),
  },
  {
    finish(value, report) {
      if (value.issuer === '') report('issuer', 'oidc needs an issuer', 'Add the URL of the identity provider.')
      if (value.issuer.includes('/.well-known/'))
        report(
          'issuer',
          'the issuer is the URL of a discovery document',
          'Remove /.well-known/ and everything after it.',
        )
      if (value.clientId === '') report('client_id', 'oidc needs a client_id', 'Add the ID of the registered client.')
      if (countSet(value.clientSecret, value.clientSecretFile) > 1)
        report('client_secret', 'only one of client_secret and client_secret_file can be set', 'Remove one of them.')
      const lines =
        (value.sessionSecret ?? value.sessionSecretFile?.content)
          ?.reveal()
          .trim()
          .split(/\s*\n\s*/) ?? []
      const hint = 'Create a secret with: openssl rand -hex 32'
      if (countSet(value.sessionSecret, value.sessionSecretFile) !== 1)
        report(undefined, 'oidc needs exactly one of session_secret and session_secret_file', hint)
      if (lines.some(({ length }) => length < minSecretLength)) {
        const key = value.sessionSecret === undefined ? 'session_secret_file' : 'session_secret'
        report(key, `a secret of ${key} has fewer than ${minSecretLength} characters`, hint)
      }
      if (value.sessionMaxAge < minute || value.sessionMaxAge > longestSession)
        report('session_max_age', 'session_max_age is out of range', 'Use a duration from 1m to 30d.')
      if (value.sessionIdleTimeout < 5 * minute)
        report('session_idle_timeout', 'session_idle_timeout is too short', 'Use 5m or more.')
      return {
        ...value,
        clientSecret: value.clientSecret ?? value.clientSecretFile?.content,
        sessionSecrets: lines.map((line) => new Secret(line)),
      }
    },
  },
)

export type OidcConfig = Infer<typeof oidc>
