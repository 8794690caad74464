// Decides which other origins may use /api/v2 from a browser. Without --web.cors.origin, none may. No response has
// `Access-Control-Allow-Credentials`, so a page can send a token of its own, but never the browser's stored login.

import type { IncomingHttpHeaders } from 'node:http'
import { Regexp } from '../../model/matchers/regexp.ts'
import { versionHeader } from '../../model/version-header.ts'

type Headers = Readonly<Record<string, string>>

const allowedMethods: ReadonlySet<string> = new Set(['GET', 'HEAD', 'POST', 'DELETE'])
const allowedHeaders: ReadonlySet<string> = new Set([
  'accept',
  'authorization',
  'content-type',
  'x-requested-with',
  versionHeader,
])

export class CrossOriginPolicy {
  readonly #allowedOrigins: Regexp | undefined
  readonly #allowsAll: boolean

  /**
   * @param pattern a regular expression that must match the whole origin; undefined allows no other origin
   * @throws RegexpSyntaxError
   */
  constructor(pattern: string | undefined) {
    this.#allowedOrigins = pattern === undefined ? undefined : new Regexp(pattern)
    this.#allowsAll = pattern === '.*'
  }

  /** True for a preflight request, by which a browser asks whether it may send the actual request. */
  static isPreflight(method: string, headers: IncomingHttpHeaders): boolean {
    return method === 'OPTIONS' && Boolean(headers['access-control-request-method'])
  }

  /** The headers of the response to a preflight request. */
  preflightHeaders(headers: IncomingHttpHeaders): Headers {
    const vary = { vary: 'Origin, Access-Control-Request-Method, Access-Control-Request-Headers' }
    const origin = this.#allowedOrigin(headers.origin)
    const method = headers['access-control-request-method'] ?? ''
    const requested = headers['access-control-request-headers']
    if (origin === undefined || !allowedMethods.has(method) || !areAllowed(requested)) return vary
    return {
      ...vary,
      'access-control-allow-origin': origin,
      'access-control-allow-methods': method,
      'access-control-max-age': '600',
      ...(requested ? { 'access-control-allow-headers': requested } : {}),
    }
  }

  /**
   * Returns the value of Access-Control-Allow-Origin for any request that is not a preflight request; undefined when
   * the response must not have this header.
   */
  allowOrigin(method: string, origin: string | undefined): string | undefined {
    return method === 'OPTIONS' || allowedMethods.has(method) ? this.#allowedOrigin(origin) : undefined
  }

  /**
   * Whether a request from this origin may change something. Browsers send some requests to other sites without a
   * preflight request, so the server has to check the origin itself. Clients other than browsers send no origin, and
   * are accepted.
   * @param host the host and port that the request was sent to
   */
  acceptsChange(origin: string | undefined, host: string): boolean {
    return !origin || URL.parse(origin)?.host === host.toLowerCase() || this.#allowedOrigin(origin) !== undefined
  }

  #allowedOrigin(origin: string | undefined): string | undefined {
    if (!origin || !this.#allowedOrigins?.matches(origin)) return undefined
    return this.#allowsAll ? '*' : origin
  }
}

function areAllowed(requested: string | string[] | undefined): boolean {
  if (!requested) return true
  return String(requested)
    .split(',')
    .every((name) => allowedHeaders.has(name.trim().toLowerCase()))
}
