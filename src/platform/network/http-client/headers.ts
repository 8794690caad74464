// Builds the headers that http_config adds to a request (Authorization, and those in `http_headers`), and encodes
// headers for sending.

import { toByteString } from '../../../formats/byte-string.ts'
import { bytesOf } from '../../../formats/go/text/go-string.ts'
import type { HttpClientConfig } from '../../schema/http-client/http-client.ts'
import { readCredential } from './read-credential.ts'
import type { Target } from './target.ts'

/**
 * Returns the value of the Authorization header, or undefined if there are no credentials. The user info of the URL has
 * precedence over http_config.
 */
export async function authorizationFor(target: Target, http: HttpClientConfig): Promise<string | undefined> {
  if (target.user !== undefined) return basicAuthorization(target.user)
  const { basicAuth, authorization } = http
  if (authorization !== undefined) {
    const credentials = await readHeaderValue(
      'authorization credentials',
      authorization.credentials,
      authorization.credentialsFile,
    )
    return `${authorization.type} ${credentials}`
  }
  if (basicAuth !== undefined) {
    const name = await readCredential('basic auth username', basicAuth.username, basicAuth.usernameFile)
    const password = await readCredential('basic auth password', basicAuth.password, basicAuth.passwordFile)
    return basicAuthorization({ name, password })
  }
  return undefined
}

/** Like readCredential, but also throws if the file has several lines, which no header can carry. */
async function readHeaderValue(...[what, inline, file]: Parameters<typeof readCredential>): Promise<string> {
  const value = await readCredential(what, inline, file)
  if (file && /[\r\n]/.test(value))
    throw new Error(`unable to use ${what}: the file ${file} has a line break; leave only the value, on one line`)
  return value
}

/** Returns the value of an Authorization or Proxy-Authorization header for Basic authentication. */
export function basicAuthorization(user: { readonly name: string; readonly password: string }): string {
  return `Basic ${Buffer.from(bytesOf(`${user.name}:${user.password}`)).toString('base64')}`
}

/**
 * Returns `http_headers` as a flat list of names and values. The values of each header are followed by its secrets, and
 * then by the contents of its files. The `secrets` in the result are the values that errors must not contain.
 * @param isTrusted whether the target may receive secrets and the contents of files.
 */
export async function configuredHeaders(
  http: HttpClientConfig,
  isTrusted: boolean,
): Promise<{ headers: readonly string[]; secrets: readonly string[] }> {
  const headers: string[] = []
  const secrets: string[] = []
  for (const [name, header] of http.httpHeaders ?? []) {
    for (const value of header.values) headers.push(name, value)
    if (!isTrusted) continue
    for (const secret of header.secrets) {
      const value = secret?.reveal() ?? ''
      headers.push(name, value)
      secrets.push(value)
    }
    for (const file of header.files) {
      const value = await readHeaderValue('headers file', undefined, file)
      headers.push(name, value)
      secrets.push(value)
    }
  }
  return { headers, secrets }
}

/**
 * Returns a value as Go sends it: in UTF-8, and without blanks around it. Throws an Error if Go would refuse the header
 * (golang.org/x/net/http/httpguts). The error does not quote the value.
 */
export function encodeHeader(name: string, value: string): string {
  if (!/^[\w!#$%&'*+.^`|~-]+$/.test(name))
    throw new Error(`${JSON.stringify(name)} cannot be the name of a header: use ASCII letters, digits and hyphens`)
  const bytes = toByteString(value)
  if (/[^\t -~\x80-\xff]/.test(bytes)) {
    const advice = 'write it on one line, or in YAML with |- or >- instead of | or >'
    throw new Error(`the value of the header ${name} has a line break or another control character: ${advice}`)
  }
  return bytes.replace(/^[ \t]+|(?<![ \t])[ \t]+$/g, '')
}

/** Applies `encodeHeader` to a flat list of names and values. */
export function encodeHeaders(headers: readonly string[]): string[] {
  return headers.map((text, i) => (i % 2 === 0 ? text : encodeHeader(headers[i - 1] as string, text)))
}

/** Headers that are not sent to another host after a redirect (net/http makeHeadersCopier). */
export const sensitiveHeaders: ReadonlySet<string> = new Set([
  'authorization',
  'www-authenticate',
  'cookie',
  'cookie2',
  'proxy-authorization',
  'proxy-authenticate',
])
