// `http_config`: the authentication, TLS and proxy settings of requests to a receiver. They correspond to
// HTTPClientConfig in prometheus/common/config.

import type { DecodeContext } from '../decode-context.ts'
import { type Infer, member, optional } from '../field.ts'
import { boolean } from '../fields/number-fields.ts'
import { type Decoded, object, type ReportIssueIn } from '../fields/object.ts'
import { filePath, masked, secret, text } from '../fields/text-fields.ts'
import { checkOnlyOne, countSet } from '../only-one.ts'
import { httpHeaders } from './http-headers.ts'
import { checkOAuth2, oauth2 } from './oauth2.ts'
import { checkProxy, proxyMembers } from './proxy.ts'
import { secretReference, tlsConfig } from './tls.ts'

const basicAuth = object('basic_auth', {
  username: member(text, 'User name.'),
  username_file: member(filePath, 'File with the user name, read for each request.'),
  username_ref: member(text, secretReference),
  password: member(secret, 'Password.'),
  password_file: member(filePath, 'File with the password, read for each request.'),
  password_ref: member(text, secretReference),
})

const authorization = object('authorization', {
  type: member(
    masked(text),
    'Authentication scheme, the first word of the Authorization header. Defaults to `Bearer`.',
  ),
  credentials: member(secret, 'Credentials.'),
  credentials_file: member(filePath, 'File with the credentials, read for each request.'),
  credentials_ref: member(text, secretReference),
})

export type BasicAuthConfig = Infer<typeof basicAuth>
export type AuthorizationConfig = Infer<typeof authorization>

const members = {
  basic_auth: member(optional(basicAuth), 'HTTP basic authentication.'),
  authorization: member(optional(authorization), 'Sets the Authorization header.'),
  oauth2: member(optional(oauth2), 'Authenticates with a token from an OAuth 2.0 server.'),
  bearer_token: member(secret, 'Same as `credentials` in `authorization`.', {
    deprecated: 'use authorization: {credentials: …}',
  }),
  bearer_token_file: member(filePath, 'Same as `credentials_file` in `authorization`.', {
    deprecated: 'use authorization: {credentials_file: …}',
  }),
  tls_config: member(tlsConfig, 'TLS settings for the connection.'),
  follow_redirects: member(boolean, 'Follow HTTP redirects.', { initial: true, always: true }),
  enable_http2: member(boolean, 'Use HTTP/2 if the server supports it.', { initial: true, always: true }),
  ...proxyMembers,
  http_headers: member(optional(httpHeaders), 'Headers to add to each request.'),
} as const

type DecodedHttpClient = Decoded<typeof members>

/**
 * The field for `http_config`. The decoded value has at most one kind of authentication, and contains a bearer token as
 * `authorization`. Absent strings and paths are ''. Absent secrets and sections are undefined.
 */
export const httpClient = object('http_config', members, { finish })

export type HttpClientConfig = Infer<typeof httpClient>

function finish(
  value: DecodedHttpClient,
  report: ReportIssueIn<typeof members>,
  context: DecodeContext,
): DecodedHttpClient {
  const bearer = countSet(value.bearerToken, value.bearerTokenFile)
  checkOnlyOne(value, ['bearer_token', 'bearer_token_file'], report, 'Remove one of them.')
  const methodCount =
    [value.basicAuth, value.authorization, value.oauth2].filter((method) => method !== undefined).length +
    Math.min(bearer, 1)
  if (methodCount > 1) {
    report(
      undefined,
      'only one of basic_auth, authorization, oauth2 and bearer_token can be set',
      'Keep the one that the server expects.',
    )
  }
  checkBasicAuth(value.basicAuth, context)
  const authorized = finishAuthorization(value.authorization, context)
  if (value.oauth2 !== undefined) {
    const section = value.oauth2
    checkOAuth2(section, (key, message, hint) => context.reportAt(section, key, message, hint))
  }
  checkProxy(value, report)
  if (bearer === 0 || authorized !== undefined) return { ...value, authorization: authorized }
  const { bearerToken, bearerTokenFile } = value
  return {
    ...value,
    authorization: { type: 'Bearer', credentials: bearerToken, credentialsFile: bearerTokenFile, credentialsRef: '' },
    bearerToken: undefined,
    bearerTokenFile: '',
  }
}

function checkBasicAuth(value: BasicAuthConfig | undefined, context: DecodeContext): void {
  if (value === undefined) return
  checkOnlyOne(value, ['username', 'username_file', 'username_ref'], (...issue) => context.reportAt(value, ...issue))
  checkOnlyOne(value, ['password', 'password_file', 'password_ref'], (...issue) => context.reportAt(value, ...issue))
}

function finishAuthorization(
  value: AuthorizationConfig | undefined,
  context: DecodeContext,
): AuthorizationConfig | undefined {
  if (value === undefined) return undefined
  checkOnlyOne(value, ['credentials', 'credentials_file', 'credentials_ref'], (...issue) =>
    context.reportAt(value, ...issue),
  )
  const type = value.type.trim()
  if (type.toLowerCase() === 'basic') {
    context.reportAt(
      value,
      'type',
      'the authorization type cannot be basic',
      'Use basic_auth, which encodes the username and password.',
    )
  }
  return { ...value, type: type === '' ? 'Bearer' : type }
}
