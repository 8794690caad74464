// Parses the response of a token server (RFC 6749, 5.1). Accepts JSON and form encoding, and is as lenient as Go's oauth2
// package.

import type { Duration } from '../../../../model/time/instant.ts'
import type { HttpResponse } from '../../network.ts'
import { redact } from '../../secrets/redact.ts'
import { parseResponseObject } from '../response-object.ts'

export interface AccessToken {
  /** The scheme for the Authorization header, such as `Bearer`. */
  readonly type: string
  readonly text: string
  /** The lifetime of the token. Undefined if the response does not contain it. */
  readonly expiresIn: Duration | undefined
  /** The refresh token to use from now on, or '' if it stays the same. */
  readonly refreshToken: string
}

/** How many characters of a response body an error contains. */
const maxExcerptLength = 256

/**
 * Returns the token in a response. If there is no token, throws an Error that does not contain the secrets in the
 * response.
 */
export function parseToken(response: HttpResponse): AccessToken {
  const fields = readFields(response)
  if (response.status < 200 || response.status > 299 || fields.error !== '') {
    const { status, body, secrets = [] } = response
    // The secrets are removed before the text is cut, because `redact` would not find half a secret.
    const explanation =
      fields.error === ''
        ? `: ${redact(body, secrets).slice(0, maxExcerptLength)}`
        : ` ${redact(fields.error, secrets)}`
    throw new Error(`oauth2: cannot fetch token: ${status}${explanation}`)
  }
  if (fields.token === '') throw new Error('oauth2: server response missing access_token')
  const seconds = Number(fields.expiresIn)
  return {
    type: headerType(fields.type),
    text: fields.token,
    expiresIn: Number.isFinite(seconds) && seconds > 0 ? seconds * 1000 : undefined,
    refreshToken: fields.refreshToken,
  }
}

function readFields({ headers, body }: HttpResponse): {
  token: string
  type: string
  expiresIn: string
  refreshToken: string
  error: string
} {
  const contentType = (headers['content-type'] ?? '').split(';')[0]?.trim().toLowerCase()
  const isForm = contentType === 'application/x-www-form-urlencoded' || contentType === 'text/plain'
  const values = isForm ? Object.fromEntries(new URLSearchParams(body)) : (parseResponseObject(body) ?? {})
  const text = (name: string): string => {
    const value = values[name]
    return typeof value === 'string' || typeof value === 'number' ? String(value) : ''
  }
  return {
    token: text('access_token'),
    type: text('token_type'),
    expiresIn: text('expires_in'),
    refreshToken: text('refresh_token'),
    error: text('error'),
  }
}

/**
 * Returns the scheme for a token type, like Go's oauth2.Token.Type. Well-known types get their usual spelling, and others
 * stay unchanged.
 */
function headerType(type: string): string {
  const known: Readonly<Record<string, string>> = { bearer: 'Bearer', mac: 'MAC', basic: 'Basic', '': 'Bearer' }
  return known[type.toLowerCase()] ?? type
}
