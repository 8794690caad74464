// Routes outside API v2 and Tocsin's own API: health, reload, metrics, the removed API v1, and a plain page at `/`.

import type { FastifyPluginCallback } from 'fastify'
import type { PartStatus } from '../model/events/event.ts'
import { reportIfBug } from '../platform/bug-reports.ts'
import type { ManagementDeps, ResultSources } from './api-deps.ts'
import type { Method, ResponseDescription, RouteDescription } from './api-route.ts'
import type { Permission } from './identity/role.ts'
import { CrossOriginPolicy } from './plugins/cross-origin-policy.ts'
import { sendTextResponse } from './response/send-response.ts'
import { errorText, plainText, type TextResponse } from './response/text-response.ts'

export interface ManagementRoute extends RouteDescription {
  handle(): TextResponse | Promise<TextResponse>
}

type Deps = ManagementDeps & Pick<ResultSources, 'operation'>

export function managementRoutes(deps: Deps): readonly ManagementRoute[] {
  const text = (description: string): ResponseDescription => ({ description, contentType: 'text/plain' })
  const probes = (['GET', 'HEAD'] as const).flatMap((method): readonly ManagementRoute[] => {
    const [passed, describe] = method === 'GET' ? [ok, text] : [empty, (description: string) => ({ description })]
    return [
      {
        method,
        path: '/-/healthy',
        permission: 'read',
        summary: 'Check whether the process responds',
        responses: { 200: describe('OK') },
        handle: () => passed,
      },
      {
        method,
        path: '/-/ready',
        permission: 'read',
        summary: 'Check whether the server is ready for alerts',
        responses: { 200: describe('OK'), 503: describe('Not ready') },
        handle: () => (deps.ready() ? passed : errorText(503, 'Not ready')),
      },
    ]
  })
  return [
    { method: 'GET', path: '/', permission: 'read', responses: {}, handle: () => frontPage },
    {
      method: 'GET',
      path: '/metrics',
      permission: 'read',
      summary: 'Get the metrics, for Prometheus',
      responses: { 200: text('The metrics') },
      handle: () => exposeMetrics(deps),
    },
    ...probes,
    {
      method: 'POST',
      path: '/-/reload',
      summary: 'Load the configuration file again',
      responses: {
        200: text('The new configuration is in force. The body is empty, unless it lists parts that were refused'),
        500: text('The new configuration is invalid, and the old one stays in force; the body says why'),
      },
      handle: () => reload(deps),
    },
    ...['status', 'receivers', 'alerts', 'silences', 'silence/:silenceID'].map((path) => removed('GET', path, 'read')),
    removed('POST', 'alerts', 'post alerts'),
    removed('POST', 'silences', 'silence'),
    removed('DELETE', 'silence/:silenceID', 'silence'),
  ]
}

function removed(method: Method, path: string, permission: Permission): ManagementRoute {
  return { method, path: `/api/v1/${path}`, permission, responses: {}, handle: () => removedApi }
}

/** A fastify plugin, registered below the route prefix. */
export const managementApi: FastifyPluginCallback<{
  readonly corsOrigin: string | undefined
  readonly routes: readonly ManagementRoute[]
}> = (server, { corsOrigin, routes }, done) => {
  const policy = new CrossOriginPolicy(corsOrigin)
  for (const { method, path, permission, handle } of routes) {
    server.route({
      method,
      url: path,
      prefixTrailingSlash: 'slash',
      // As in Alertmanager, the metrics label routes of API v1 without their prefix.
      config: { handler: path.replace(/^\/api\/v1/, '').replace(':silenceID', ':sid'), permission },
      handler: async (request, reply) => {
        const isAccepted = method !== 'POST' || policy.acceptsChange(request.headers.origin, request.host)
        sendTextResponse(reply, isAccepted ? await handle() : foreignOrigin)
        return reply
      },
    })
  }
  done()
}

const foreignOrigin = errorText(403, 'Pages of this origin may not use the server. --web.cors.origin can allow it.')

const ok: TextResponse = { status: 200, headers: { 'content-type': plainText }, body: 'OK' }
const empty: TextResponse = { status: 200, headers: {}, body: '' }

async function exposeMetrics(deps: ManagementDeps): Promise<TextResponse> {
  const { contentType, body } = await deps.metrics()
  return { status: 200, headers: { 'content-type': contentType }, body }
}

async function reload(deps: Deps): Promise<TextResponse> {
  try {
    await deps.reload()
    const refused = (deps.operation().parts ?? []).filter(({ error }) => error !== undefined)
    // The status stays 200, because all else has taken effect.
    return refused.length === 0 ? empty : errorText(200, refused.map(describeRefusal).join('\n'))
  } catch (error) {
    return errorText(500, `failed to reload config: ${reportIfBug(error, 'POST /-/reload')}`)
  }
}

function describeRefusal({ name, inForce, error }: PartStatus): string {
  const consequence = inForce === 'none' ? 'nothing of it is in force' : 'its last good version stays in force'
  return `warning: ${name} was refused, so ${consequence}:\n${error}`
}

const removedApi: TextResponse = {
  status: 410,
  headers: { 'content-type': 'application/json' },
  body: `${JSON.stringify({
    status: 'deprecated',
    error:
      'The Alertmanager v1 API was deprecated in version 0.16.0 and is removed as of version 0.27.0 - please use the equivalent route in the v2 API',
  })}\n`,
}

/** The page at `/` when the web page has not been built. */
const frontPage: TextResponse = {
  status: 200,
  headers: {
    'content-type': 'text/html; charset=utf-8',
    'cache-control': 'no-cache, no-store, must-revalidate',
    'content-security-policy': "default-src 'none'; frame-ancestors 'none'",
    'x-content-type-options': 'nosniff',
  },
  body: `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<title>Tocsin</title>
<h1>Tocsin</h1>
<p>The server is running, but its web page is not built. <code>npm run build</code> builds it; during <code>npm run dev</code>, it is at
<a href="http://localhost:5173/">http://localhost:5173/</a>.</p>
<ul>
<li><a href="api/v2/status">Status</a></li>
<li><a href="metrics">Metrics</a></li>
</ul>
</html>
`,
}
