// The rules for redirects of Go's net/http Client: which redirects to follow, with which method, and which hosts may
// receive credentials.

import type { HttpRequest, HttpResponse, Redirect } from '../network.ts'
import type { Target } from './target.ts'

/** The maximum number of requests in a chain of redirects, as in Go. */
export const maxRequests = 10

/** Headers that describe the body. If a redirect drops the body, it also drops these headers. */
const bodyHeaders = ['content-type', 'content-encoding', 'content-language', 'content-location']

/** Returns the next request after a redirect, without its URL. Returns undefined if `status` is not a redirect. */
export function redirectedRequest(
  request: Omit<HttpRequest, 'url'>,
  status: number,
): Omit<HttpRequest, 'url'> | undefined {
  if (status === 307 || status === 308) return request
  if (status !== 301 && status !== 302 && status !== 303) return undefined
  const headers = Object.entries(request.headers).filter(([name]) => !bodyHeaders.includes(name.toLowerCase()))
  const { body: _, ...others } = request
  return { ...others, method: 'GET', headers: Object.fromEntries(headers) }
}

/**
 * Whether credentials for the host `original` may also go to `host`. This is the case if `host` is the same host or one
 * of its subdomains.
 */
export function sharesCredentials(host: string, original: string): boolean {
  if (host === original) return true
  return !/[:%]/.test(host) && host.endsWith(`.${original}`)
}

/** One redirect in a chain. */
export interface RedirectStep {
  readonly status: number
  readonly from: Target
  readonly to: Target
  readonly isFollowed: boolean
}

const loginPath = /(?:\b|_|service)(?:log[-_]?[io]n|sign[-_]?in|sso|saml2?|oauth2?|authorize)(?:\b|_)/i
const loginPage = /<title>[^<]{0,200}\b(?:log|sign)[ -]?[io]n\b|type=["']?password/i

/**
 * Describes a redirect by its step, and by the `last` target and response of its chain. A 302 or a 303 alone does not
 * show whether the request was processed (RFC 9110, 15.4.3 and 15.4.4): Google Apps Script, for example, leads to the
 * result of a POST in this way.
 */
export function describeRedirect(
  { status, from, to, isFollowed }: RedirectStep,
  last: { readonly target: Target; readonly response: HttpResponse },
): Redirect {
  const before = pathOf(from)
  const after = pathOf(to)
  const isSamePath = before === '' ? after === '' : after.endsWith(before)
  const [fromPath, toPath] = [from, to].map(({ path }) => path.split('?')[0])
  const isElsewhere = from.origin !== to.origin || fromPath !== toPath
  const described = { status, origin: `${to.protocol}//${to.host}`, isFollowed }
  if (before === after && fromPath !== toPath)
    return { ...described, kind: 'moved', finalSlash: toPath === after ? 'without' : 'with' }
  if ((status !== 302 && status !== 303) || (isSamePath && isElsewhere)) return { ...described, kind: 'moved' }
  const isLogin =
    [to, last.target].some((target) => pathOf(target) !== before && loginPath.test(pathOf(target))) ||
    loginPage.test(last.response.body)
  return { ...described, kind: isLogin ? 'login' : 'other' }
}

/** Returns the path without its query and its final slash. */
function pathOf({ path }: Target): string {
  return path.replace(/\/?(?:\?.*)?$/, '')
}
