// What each route requires of its callers. A route that is not listed here is for admins only, whatever its method.

import type { Permission } from '../../identity/role.ts'
import type { loginRoutes, managementRoutes, tocsinRoot, tocsinRoutes, v2Root, v2Routes } from '../routes.ts'

/** `login` is for the steps of logins and logouts that come without a session. With OpenID Connect, anyone may request them. */
export type Requirement = Permission | 'login'

type Path =
  | keyof typeof managementRoutes
  | keyof typeof loginRoutes
  | `${typeof v2Root}${keyof typeof v2Routes}`
  | `${typeof tocsinRoot}${keyof typeof tocsinRoutes}`
  | '/assets/*'
  | `/favicon.${'svg' | 'ico'}`

const read = { GET: 'read', HEAD: 'read' } as const

const requirements: Readonly<Record<string, Readonly<Record<string, Requirement>>>> = {
  '/': read,
  '/assets/*': read,
  '/favicon.svg': read,
  '/favicon.ico': read,
  '/metrics': read,
  '/-/healthy': read,
  '/-/ready': read,
  '/-/login': { GET: 'login' },
  '/-/login/callback': { GET: 'login' },
  '/-/logout': { POST: 'read' },
  '/-/logout/done': { GET: 'login' },
  '/-/logout/back-channel': { POST: 'login' },
  '/-/logout/front-channel': { GET: 'login' },
  '/api/v1/status': read,
  '/api/v1/receivers': read,
  '/api/v1/alerts': { ...read, POST: 'post alerts' },
  '/api/v1/silences': { ...read, POST: 'silence' },
  '/api/v1/silence/:silenceID': { ...read, DELETE: 'silence' },
  '/api/v2/status': read,
  '/api/v2/receivers': read,
  '/api/v2/alerts': { ...read, POST: 'post alerts' },
  '/api/v2/alerts/groups': read,
  '/api/v2/silences': { ...read, POST: 'silence' },
  '/api/v2/silence/:silenceID': { ...read, DELETE: 'silence' },
  '/api/tocsin/v1/groups': read,
  '/api/tocsin/v1/identity': read,
  '/api/tocsin/v1/receivers': read,
  '/api/tocsin/v1/acknowledgements': { ...read, POST: 'silence', DELETE: 'silence' },
  '/api/tocsin/v1/dead-letters': read,
  '/api/tocsin/v1/routes': read,
  '/api/tocsin/v1/operation': read,
  '/api/tocsin/v1/views': read,
  '/api/tocsin/v1/history': read,
  '/api/tocsin/v1/history/payload': read,
  '/api/tocsin/v1/history/summary': read,
  '/api/tocsin/v1/explain': read,
  '/api/tocsin/v1/schedules': { ...read, POST: 'silence' },
  '/api/tocsin/v1/schedules/occurrences': read,
  '/api/tocsin/v1/schedules/preview': read,
  '/api/tocsin/v1/schedules/skip': { POST: 'silence' },
  '/api/tocsin/v1/schedule/:id': { ...read, DELETE: 'silence' },
  '/api/tocsin/v1/live': read,
  '/api/tocsin/v1/openapi.json': read,
} satisfies { readonly [Route in Path]?: Readonly<Record<string, Requirement>> }

/**
 * Returns what a request requires. It goes by the route that the router has chosen, so no other spelling of a path can change the answer.
 * @param route the pattern without the route prefix; undefined if no route matches, so that the response is an error or a redirect
 */
export function requirementOf(method: string, route: string | undefined): Requirement {
  if (route === undefined) return 'read'
  return requirements[route.replace(/(.)\/$/, '$1')]?.[method] ?? 'administer'
}

/** Whether a request with this method may change something. */
export function isWrite(method: string): boolean {
  return method !== 'GET' && method !== 'HEAD' && method !== 'OPTIONS'
}
