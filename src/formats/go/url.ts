// Parses and prints URLs (RFC 3986) with the results of Go's net/url. The platform's URL class would reject or change
// URLs that Alertmanager uses as they are: for example, it resolves `/a/../b` and drops a default port.

import { isIPv6 } from 'node:net'
import { fromByteString, toByteString } from '../byte-string.ts'

/** A parsed URL. Its components are byte strings. The user, host, path and fragment are unescaped. */
export interface GoUrl {
  /** The scheme in lower case, or '' if the URL has none. */
  readonly scheme: string
  readonly opaque: string
  readonly user?: { readonly name: string; readonly password?: string }
  /** The host, followed by the port if there is one. */
  readonly host: string
  readonly path: string
  /**
   * The path as it was written, if escaping `path` gives a different text. Otherwise ''. `rawFragment` works in the
   * same way.
   */
  readonly rawPath: string
  /** True if the URL ends in `?` and has no query. */
  readonly emptyQuery: boolean
  readonly query: string
  readonly fragment: string
  readonly rawFragment: string
}

/** Splits any text into the components of a URL, like the pattern in appendix B of RFC 3986. */
const components = new RegExp(
  [
    '^(?:([a-z][a-z0-9+.-]*):([^/?#][^?#]*)?)?', // scheme and opaque part
    '(?:(?!^///)//(?:([^/?#]*)@)?([^/?#]*))?', // user and host; without a scheme, `///a` is a path
    '([^?#]*)', // path
    '([^#]*)', // query, with its `?`
    '#?(.*)', // fragment
  ].join(''),
  'is',
)

// Classes of characters, for use between [ and ]. RFC 3986 (2.2) calls the separators and the marks "sub-delims".
const unreserved = '\\w.~\\-'
const separators = '$&+,;='
const marks = "!'()*"
const brackets = '[\\]'
const neverInHost = ' \\\\^`{|}'

/** The bytes that are percent-encoded when a component is printed. */
const unsafeIn = {
  user: new RegExp(`[^${unreserved}${separators}]`, 'g'),
  host: new RegExp(`[^${unreserved}${separators}${marks}${brackets}:<>"]`, 'g'),
  path: new RegExp(`[^${unreserved}${separators}:@/]`, 'g'),
  fragment: new RegExp(`[^${unreserved}${separators}:@/?!()*]`, 'g'), // of the marks, only ' is encoded
}

/** A path or a fragment is printed as it was written, if that spelling matches. */
const printableAs = {
  path: new RegExp(`^[${unreserved}${separators}${marks}${brackets}:@/%]+$`),
  fragment: new RegExp(`^[${unreserved}${separators}${marks}${brackets}:@/?%]+$`),
}

const controlBeforeFragment = /^[^#]*[^ -~\x80-\xff]/

/** Matches a `%` that does not start an escape. */
export const brokenEscape = /%(?![\da-f]{2})/i
const brokenEscapeMessage = 'a % in it is not followed by two hexadecimal digits'
/** Matches a character that has to be percent-encoded in a user name or password. */
export const invalidInUser = new RegExp(`[^${unreserved}${separators}${marks}:@%]`)

/** The port is optional. Without brackets, it follows the last colon, so `db1:5432,db2:5432` is valid. */
const hostWithValidPort = /^(?:\[.*\](?::\d*)?|(?!\[)(?:[^:]*|.*:\d*))$/
/** In a host, only `%` and bytes beyond ASCII may be escaped. */
const invalidInHost = new RegExp(`[${neverInHost}]|%(?!25|[89a-f][\\da-f]).{0,2}`, 'i')
/** In an IPv6 zone, printable ASCII may be escaped, except for #/?@\^`{|}. */
const invalidInZone = new RegExp(`[${neverInHost}]|%(?:2[3f]|3f|40|5[ce]|60|7[bcdf]|(?![2-7][\\da-f]).{0,2})`, 'i')

/**
 * Parses a URL. Throws an Error if the URL is invalid. The message does not contain the URL, because it may have
 * secrets.
 */
export function parseGoUrl(text: string): GoUrl {
  const bytes = toByteString(text)
  if (controlBeforeFragment.test(bytes)) throw new Error('it contains a control character')
  const [, scheme = '', opaque = '', user, host = '', rawPath = '', search = '', rawFragment = ''] =
    components.exec(bytes) ?? []
  // `10.0.0.1:9093/alerts` is not a relative path (RFC 3986, 4.2).
  if (/^[^/:]*:/.test(rawPath)) throw new Error('the scheme (http:// or https://) is missing')
  const problem = hostProblem(host)
  if (problem !== undefined) throw new Error(problem)
  if (invalidInUser.test(user ?? '')) throw new Error('its user name or password has to be percent-encoded')
  const path = percentDecode(rawPath)
  const fragment = percentDecode(rawFragment)
  const url: GoUrl = {
    scheme: scheme.toLowerCase(),
    opaque,
    host: percentDecode(host),
    path,
    rawPath: percentEncode(path, unsafeIn.path) === rawPath ? '' : rawPath,
    emptyQuery: search === '?',
    query: search.slice(1),
    fragment,
    rawFragment: percentEncode(fragment, unsafeIn.fragment) === rawFragment ? '' : rawFragment,
  }
  if (user === undefined) return url
  const [name = '', password] = user.split(/:(.*)/, 2).map(percentDecode)
  return { ...url, user: password === undefined ? { name } : { name, password } }
}

/** Formats a URL like Go's URL.String. `hidePassword` replaces the password by `xxxxx`, like URL.Redacted. */
export function formatGoUrl(url: GoUrl, options: { readonly hidePassword?: boolean } = {}): string {
  const scheme = url.scheme && `${url.scheme}:`
  const authority = formatUser(url.user, options.hidePassword === true) + percentEncode(url.host, unsafeIn.host)
  const path = url.path === '*' ? '*' : spelling(url, 'path')
  const slashes = authority !== '' || (scheme !== '' && url.path !== '') ? '//' : ''
  const root = url.host !== '' && /^[^/]/.test(path) ? '/' : ''
  const search = url.query !== '' || url.emptyQuery ? `?${url.query}` : ''
  const hash = url.fragment && `#${spelling(url, 'fragment')}`
  return fromByteString(scheme + (url.opaque || slashes + authority + root + path) + search + hash)
}

/** Says what is wrong with a host and its port, if anything. */
function hostProblem(host: string): string | undefined {
  if (host.includes('[', 1)) return 'its host has an unexpected ['
  if (/^\[[^\]]*$/.test(host)) return 'the ] of its IPv6 address is missing'
  if (!hostWithValidPort.test(host)) return 'its port is not a number'
  const literal = /^\[(.*)\]/.exec(host)?.[1]
  const [name = '', zone] = literal?.split(/%25(.*)/) ?? [host]
  const inName = invalidInHost.exec(name)?.[0]
  const invalid = inName ?? invalidInZone.exec(zone ?? '')?.[0]
  if (invalid !== undefined) return describeInvalid(invalid, inName === undefined ? 'IPv6 zone' : 'host')
  const isValid = literal === undefined || (isIPv6(percentDecode(name)) && zone !== '')
  return isValid ? undefined : 'it has no valid IPv6 address in its brackets'
}

function describeInvalid(found: string, place: string): string {
  if (brokenEscape.test(found)) return brokenEscapeMessage
  return found.startsWith('%') ? `its ${place} has an invalid escape` : 'its host contains an invalid character'
}

function formatUser(user: GoUrl['user'], hidePassword: boolean): string {
  if (user === undefined) return ''
  const parts = user.password === undefined ? [user.name] : [user.name, hidePassword ? 'xxxxx' : user.password]
  return `${parts.map((part) => percentEncode(part, unsafeIn.user)).join(':')}@`
}

function spelling(url: GoUrl, component: 'path' | 'fragment'): string {
  const written = component === 'path' ? url.rawPath : url.rawFragment
  return printableAs[component].test(written) ? written : percentEncode(url[component], unsafeIn[component])
}

function percentEncode(bytes: string, unsafe: RegExp): string {
  return bytes.replace(unsafe, (byte) => `%${byte.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`)
}

/** Unlike decodeURIComponent, accepts bytes that are not UTF-8. */
function percentDecode(bytes: string): string {
  if (!bytes.includes('%')) return bytes
  if (brokenEscape.test(bytes)) throw new Error(brokenEscapeMessage)
  return bytes.replace(/%(..)/g, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)))
}
