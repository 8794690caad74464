// Builds requests for access tokens, with client credentials (RFC 6749, 4.4), with a refresh token (RFC 6749, 6) or
// with a signed assertion (RFC 7523, 2.1).

import { createPrivateKey, randomUUID } from 'node:crypto'
import { goJson, type JsonValue } from '../../../../formats/go/json.ts'
import { bytesOf } from '../../../../formats/go/text/go-string.ts'
import { type Instant, minute, second } from '../../../../model/time/instant.ts'
import { jwtBearerGrant, minRsaBits, type OAuth2Config } from '../../../schema/http-client/oauth2.ts'
import type { HttpRequest } from '../../network.ts'
import { basicAuthorization } from '../headers.ts'

/**
 * Builds a request with client credentials, and with a refresh token unless that is ''.
 * @param secretIn whether the client's id and secret go into the Authorization header or into the body.
 */
export function clientCredentialsRequest(
  oauth2: OAuth2Config,
  { secret, refreshToken }: { readonly secret: string; readonly refreshToken: string },
  secretIn: 'header' | 'body',
): HttpRequest {
  const form = new URLSearchParams(
    refreshToken === ''
      ? { grant_type: 'client_credentials' }
      : { grant_type: 'refresh_token', refresh_token: refreshToken },
  )
  if (oauth2.scopes.length > 0) form.set('scope', oauth2.scopes.join(' '))
  addParameters(form, oauth2)
  if (secretIn === 'header') {
    const Authorization = basicAuthorization({ name: formEncode(oauth2.clientId), password: formEncode(secret) })
    return { ...formRequest(oauth2, form, { Authorization }), secrets: [Authorization.slice('Basic '.length)] }
  }
  form.set('client_id', oauth2.clientId)
  if (secret !== '') form.set('client_secret', secret)
  const request = formRequest(oauth2, form)
  return { ...request, body: `${form}`.replace(/(?<=&client_secret=)[^&]*/, (given) => formEncode(secret) || given) }
}

/**
 * Builds a request with an assertion that is signed with `key` and valid for ten minutes. Follows oauth_assertion.go in
 * Prometheus' common/config.
 */
export async function assertionRequest(oauth2: OAuth2Config, key: string, now: Instant): Promise<HttpRequest> {
  const scope = oauth2.scopes.join(' ')
  const assertion = await sign({
    algorithm: oauth2.signatureAlgorithm === '' ? 'RS256' : oauth2.signatureAlgorithm,
    keyId: oauth2.clientCertificateKeyId,
    key,
    claims: {
      iss: oauth2.iss === '' ? oauth2.clientId : oauth2.iss,
      sub: oauth2.clientId,
      jti: randomUUID(),
      aud: oauth2.audience === '' ? oauth2.tokenUrl : oauth2.audience,
      iat: Math.floor(now / second),
      exp: Math.floor((now + 10 * minute) / second),
      ...(scope === '' ? {} : { scope }),
      ...asObject(oauth2.claims.json),
    },
  })
  const form = new URLSearchParams({ grant_type: jwtBearerGrant, assertion })
  if (scope !== '') form.set('scope', scope)
  addParameters(form, oauth2)
  return { ...formRequest(oauth2, form), secrets: [assertion] }
}

function formRequest(
  oauth2: OAuth2Config,
  form: URLSearchParams,
  headers: Readonly<Record<string, string>> = {},
): HttpRequest {
  form.sort()
  return {
    method: 'POST',
    url: oauth2.tokenUrl,
    headers: { 'Content-Type': 'application/x-www-form-urlencoded', ...headers },
    body: form.toString(),
  }
}

/**
 * Adds `endpoint_params`. The only existing parameter that they may replace is the grant type, because some servers
 * have their own name for it.
 */
function addParameters(form: URLSearchParams, { endpointParams }: OAuth2Config): void {
  const conflict = endpointParams.keys().find((name) => name !== 'grant_type' && form.has(name))
  if (conflict !== undefined) throw new Error(`oauth2: cannot overwrite parameter "${conflict}"`)
  for (const [name, value] of endpointParams) form.set(name, value)
}

async function sign(token: {
  algorithm: string
  keyId: string
  key: string
  claims: Readonly<Record<string, JsonValue>>
}): Promise<string> {
  // Few installations sign assertions, so the others do not load the library at their start.
  // Loading jose's index on demand would keep the bundler from merging chunks.
  const { CompactSign } = await import('jose/jws/compact/sign')
  const header = { alg: token.algorithm, ...(token.keyId === '' ? {} : { kid: token.keyId }), typ: 'JWT' }
  try {
    const claims = Buffer.from(goJson(token.claims))
    return await new CompactSign(claims).setProtectedHeader(header).sign(createPrivateKey(token.key))
  } catch {
    // OpenSSL's message may contain parts of the key.
    throw new Error(
      `oauth2: the client certificate key cannot sign: use an RSA key in PEM format with at least ${minRsaBits} bits and no password`,
    )
  }
}

function asObject(value: JsonValue): Readonly<Record<string, JsonValue>> {
  // The schema accepts only a mapping.
  return value as Readonly<Record<string, JsonValue>>
}

/**
 * Encodes a client id or secret like a form value, which OAuth 2 requires for Basic authentication (RFC 6749, 2.3.1).
 */
function formEncode(text: string): string {
  // URLSearchParams would replace the bytes that are not UTF-8.
  const escaped = (sign: string): string =>
    Buffer.from(bytesOf(sign)).toString('hex').toUpperCase().replace(/../g, '%$&')
  return text.replace(/[^\w*. -]/gu, escaped).replaceAll(' ', '+')
}
