// `oauth2` in `http_config`: requests carry a token, which is fetched before the first request. The settings correspond
// to OAuth2 in prometheus/common/config.

import { type Infer, member } from '../field.ts'
import { anyMap } from '../fields/any-value.ts'
import { listOrEmpty, mapOf } from '../fields/collection-fields.ts'
import { object } from '../fields/object.ts'
import { filePath, masked, secret, text, workingDirectoryPath } from '../fields/text-fields.ts'
import { checkOnlyOne, countSet } from '../only-one.ts'
import type { Secret } from '../secret.ts'
import { checkProxy, proxyMembers } from './proxy.ts'
import { secretReference, tlsConfig } from './tls.ts'

/** The grant type that uses a signed JWT in place of a client secret (RFC 7523). */
export const jwtBearerGrant = 'urn:ietf:params:oauth:grant-type:jwt-bearer'

/** The smallest key that may sign a JWT (RFC 7518, 3.3). */
export const minRsaBits = 2048

const signatureAlgorithms: readonly string[] = ['RS256', 'RS384', 'RS512']

const members = {
  client_id: member(text, 'Client ID.'),
  client_secret: member(secret, 'Client secret.'),
  client_secret_file: member(filePath, 'File with the client secret, read for each token request.'),
  client_secret_ref: member(text, secretReference),
  client_certificate_key_id: member(text, 'Key ID (`kid`) in the JWT header.'),
  client_certificate_key: member(
    secret,
    `Private key (PEM) that signs the JWT: RSA, with at least ${minRsaBits} bits.`,
  ),
  client_certificate_key_file: member(workingDirectoryPath, 'File with the private key.'),
  client_certificate_key_ref: member(text, secretReference),
  grant_type: member(text, `\`client_credentials\` (default) or \`${jwtBearerGrant}\`.`),
  signature_algorithm: member(text, 'JWT signature algorithm: `RS256`, `RS384` or `RS512`. Defaults to `RS256`.'),
  iss: member(text, 'Issuer (`iss`) of the JWT. Defaults to `client_id`.'),
  audience: member(text, 'Audience (`aud`) of the JWT. Defaults to `token_url`.'),
  claims: member(masked(anyMap), 'Additional JWT claims.'),
  scopes: member(listOrEmpty(text), 'Scopes to request.'),
  token_url: member(masked(text), 'URL of the token endpoint.'),
  endpoint_params: member(masked(mapOf(text)), 'Additional parameters for token requests.'),
  tls_config: member(
    tlsConfig,
    'TLS settings for the connection to `token_url`. The receiver’s TLS settings do not apply here.',
  ),
  ...proxyMembers,
} as const

export const oauth2 = object('oauth2', members, {
  finish(value, report) {
    checkProxy(value, report)
    return value
  },
})

export type OAuth2Config = Infer<typeof oauth2>

/** A way to obtain access tokens: that of `oauth2`, or with a refresh token (RFC 6749, 6). */
export interface OAuth2Grant extends OAuth2Config {
  readonly refreshToken?: Secret | undefined
  readonly refreshTokenFile?: string
}

/** `auth_xoauth2` of mails. */
export const xoauth2 = object(
  'auth_xoauth2',
  {
    ...members,
    refresh_token: member(secret, 'Refresh token, for services that act on a user’s behalf, such as Gmail.'),
    refresh_token_file: member(filePath, 'File with the refresh token, read for each email.'),
  },
  {
    finish(value, report) {
      checkProxy(value, report)
      // The keys are those of `members`.
      checkOAuth2(value, (key, message, hint) => report(key as keyof typeof members | undefined, message, hint))
      const count = countSet(value.refreshToken, value.refreshTokenFile)
      checkOnlyOne(value, ['refresh_token', 'refresh_token_file'], report)
      if (count > 0 && !['', 'refresh_token'].includes(value.grantType))
        report('grant_type', 'a refresh token excludes this grant_type', 'Remove grant_type, or the refresh token.')
      if (count === 0 && value.grantType === 'refresh_token')
        report('grant_type', 'this grant_type needs a refresh token', 'Add refresh_token or refresh_token_file.')
      for (const key of ['client_secret_ref', 'client_certificate_key_ref'] as const) {
        if ((key === 'client_secret_ref' ? value.clientSecretRef : value.clientCertificateKeyRef) !== '')
          report(
            key,
            `${key} refers to a secret manager, which is not supported`,
            `Use ${key.replace(/_ref$/, '_file')}.`,
          )
      }
      return value
    },
  },
)

/** Reports missing and contradictory credentials, like HTTPClientConfig.Validate in prometheus/common/config. */
export function checkOAuth2(
  value: OAuth2Config,
  report: (key: string | undefined, message: string, hint: string) => void,
): void {
  if (value.clientId === '') report(undefined, 'oauth2 needs a client_id', 'Add client_id.')
  if (value.tokenUrl === '') report(undefined, 'oauth2 needs a token_url', 'Add token_url.')
  if (value.grantType !== jwtBearerGrant) {
    if (countSet(value.clientSecret, value.clientSecretFile, value.clientSecretRef) <= 1) return
    report(
      'client_secret_file',
      'only one of client_secret, client_secret_file and client_secret_ref can be set',
      'Remove the others.',
    )
    return
  }
  checkOnlyOne(value, ['client_certificate_key', 'client_certificate_key_file', 'client_certificate_key_ref'], report)
  if (value.signatureAlgorithm !== '' && !signatureAlgorithms.includes(value.signatureAlgorithm)) {
    report(
      'signature_algorithm',
      `"${value.signatureAlgorithm}" is not a signature algorithm`,
      `Use one of: ${signatureAlgorithms.join(', ')}.`,
    )
  }
}
