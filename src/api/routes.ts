// The paths of the server, with their methods. access/route-permissions.ts says who may use them.

export type Method = 'GET' | 'HEAD' | 'POST' | 'DELETE'

/** The methods of each path. `:silenceID` and `:id` match one path segment. */
export type RouteTable = Readonly<Record<string, readonly Method[]>>

export const v2Root = '/api/v2'
export const tocsinRoot = '/api/tocsin/v1'

/** The routes below /api/v2. The response header `Allow` lists their methods in this order. */
export const v2Routes = {
  '/alerts': ['GET', 'POST'],
  '/alerts/groups': ['GET'],
  '/receivers': ['GET'],
  '/silence/:silenceID': ['GET', 'DELETE'],
  '/silences': ['GET', 'POST'],
  '/status': ['GET'],
} as const satisfies RouteTable

/** The routes of Tocsin's own API, below /api/tocsin/v1. */
export const tocsinRoutes = {
  '/groups': ['GET'],
  '/identity': ['GET'],
  '/receivers': ['GET'],
  '/receivers/test': ['POST'],
  '/acknowledgements': ['GET', 'POST', 'DELETE'],
  '/dead-letters': ['GET', 'DELETE'],
  '/dead-letters/resend': ['POST'],
  '/routes': ['GET'],
  '/operation': ['GET'],
  '/views': ['GET'],
  '/history': ['GET'],
  '/history/payload': ['GET'],
  '/history/summary': ['GET'],
  '/explain': ['GET'],
  '/schedules': ['GET', 'POST'],
  '/schedules/occurrences': ['GET'],
  '/schedules/preview': ['GET'],
  '/schedules/skip': ['POST'],
  '/schedule/:id': ['GET', 'DELETE'],
  '/simulation': ['POST'],
  '/simulation/check': ['POST'],
  '/simulation/config': ['GET'],
  '/simulation/schema.json': ['GET'],
  '/live': ['GET'],
  '/openapi.json': ['GET'],
} as const satisfies RouteTable

/** The routes outside API v2 and Tocsin's own API. The routes of API v1 only respond that API v1 was removed. */
export const managementRoutes = {
  '/': ['GET'],
  '/metrics': ['GET'],
  '/-/healthy': ['GET', 'HEAD'],
  '/-/ready': ['GET', 'HEAD'],
  '/-/reload': ['POST'],
  '/api/v1/status': ['GET'],
  '/api/v1/receivers': ['GET'],
  '/api/v1/alerts': ['GET', 'POST'],
  '/api/v1/silences': ['GET', 'POST'],
  '/api/v1/silence/:silenceID': ['GET', 'DELETE'],
} as const satisfies RouteTable

/** The routes of OpenID Connect. They exist only while the web configuration enables it. */
export const loginRoutes = {
  '/-/login': ['GET'],
  '/-/login/callback': ['GET'],
  '/-/logout': ['POST'],
  '/-/logout/done': ['GET'],
  '/-/logout/back-channel': ['POST'],
  '/-/logout/front-channel': ['GET'],
} as const satisfies RouteTable

/** Returns the methods that a path supports; undefined when no route matches the path. */
export function findMethods(routes: RouteTable, path: string): readonly Method[] | undefined {
  const parent = path.slice(0, path.lastIndexOf('/') + 1)
  const patterns = path.length > parent.length ? [`${parent}:silenceID`, `${parent}:id`] : []
  for (const candidate of [path, ...patterns]) {
    if (Object.hasOwn(routes, candidate)) return routes[candidate]
  }
  return undefined
}
