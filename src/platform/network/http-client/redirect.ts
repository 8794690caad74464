// The rules for redirects of Go's net/http Client: which redirects to follow, with which method, and which hosts may
// receive credentials.

import type { HttpRequest } from '../network.ts'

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
