// A route as one value. The router, the check of permissions, the responses to other methods and the OpenAPI document
// all derive from it.

import type { Permission } from './identity/role.ts'
import { WireProblem } from './v2/schema.ts'
import * as w from './wire.ts'

export type Method = 'GET' | 'HEAD' | 'POST' | 'DELETE'

export const v2Root = '/api/v2'
export const tocsinRoot = '/api/tocsin/v1'

/**
 * `login` is for the steps of logins and logouts that come without a session. With OpenID Connect, anyone may request
 * them.
 */
export type Requirement = Permission | 'login'

declare module 'fastify' {
  interface FastifyContextConfig {
    /** What a caller needs. A route without it is for admins only. */
    readonly permission?: Requirement | undefined
  }
}

/** All of a route but its handler, whose signature depends on the API. */
export interface RouteDescription {
  readonly method: Method
  /** Below the root of its API. `:name` matches one segment. */
  readonly path: string
  /** What a caller needs. A route without it is for admins only. */
  readonly permission?: Permission
  /** One sentence without a full stop. A route without it is not in the OpenAPI document. */
  readonly summary?: string
  readonly query?: w.Fields
  /** Whether it reads the header with the version that the client has seen. */
  readonly takesVersion?: boolean
  readonly body?: w.Schema
  /** The content type of the body, if it is not JSON. */
  readonly bodyFormat?: { readonly contentType: string }
  /** By status. */
  readonly responses: Readonly<Record<number, ResponseDescription>>
}

export interface ResponseDescription {
  readonly description: string
  /** The schema of the body, or of each item of a stream. */
  readonly schema?: w.Schema
  /** The content type of the body, if it is not JSON. */
  readonly contentType?: string
}

/** Describes a response of `errorResponse`. */
export function refusal(description: string): ResponseDescription {
  return { description, schema: w.text }
}

/** Describes a response of `problemResponse`. */
export function problem(description: string): ResponseDescription {
  return { description, schema: WireProblem }
}

export const invalidRequest = refusal('The request is invalid; the body says why')

/** Returns the methods that a path supports, in the order of the routes. Undefined when no route matches the path. */
export function findMethods(routes: readonly RouteDescription[], path: string): readonly Method[] | undefined {
  const segments = path.split('/')
  const matches = (pattern: readonly string[]): boolean =>
    pattern.length === segments.length &&
    pattern.every((each, index) => (each.startsWith(':') ? segments[index] !== '' : each === segments[index]))
  const methods = routes.filter((route) => matches(route.path.split('/'))).map(({ method }) => method)
  return methods.length === 0 ? undefined : methods
}

/** Whether a request with this method may change something. */
export function isWrite(method: string): boolean {
  return method !== 'GET' && method !== 'HEAD' && method !== 'OPTIONS'
}
