// Creates the HTTP server, a fastify instance with one plugin for each concern. listen.ts opens the ports.

import fastify, {
  type FastifyError,
  type FastifyInstance,
  type FastifyPluginCallback,
  type FastifyReply,
  type FastifyRequest,
} from 'fastify'
import type { ApiDeps } from './api-deps.ts'
import { type RouteDescription, tocsinRoot, v2Root } from './api-route.ts'
import { managementApi, managementRoutes } from './management-routes.ts'
import { PageFiles } from './page/page-files.ts'
import { pageRoutes } from './page/page-routes.ts'
import { notFound } from './plugins/not-found.ts'
import { pipelinedRequests } from './plugins/pipelined-requests.ts'
import { redirects } from './plugins/redirects.ts'
import { requestLimits } from './plugins/request-limits.ts'
import { requestMetrics } from './plugins/request-metrics.ts'
import { tracedRequests } from './plugins/traced-requests.ts'
import { ReadModel } from './read-model/read-model.ts'
import { watchedPosts } from './refused-posts.ts'
import { PublicError, problemResponse } from './response/api-response.ts'
import { reportHandlerError } from './response/handler-error.ts'
import { sendTextResponse, writeApiResponse } from './response/send-response.ts'
import { errorText, redirect } from './response/text-response.ts'
import { coreRoutes } from './tocsin/core-routes.ts'
import type { OperationSection } from './tocsin/operation.ts'
import { tocsinApi } from './tocsin/tocsin-api.ts'
import type { TocsinRoute } from './tocsin/tocsin-route.ts'
import { v2Api } from './v2/v2-api.ts'
import { v2Routes } from './v2/v2-routes.ts'

/** The server before it listens on a port. Tests can send requests to it with `inject`. */
export type ApiServer = FastifyInstance & {
  /** The routes of the APIs, with their whole paths but without the route prefix. */
  readonly routes: readonly RouteDescription[]
}

/**
 * The plugins that apply the web configuration: the check of every request, and the routes of logins. See
 * `accessCheck`.
 */
export interface AccessPlugins {
  readonly check: FastifyPluginCallback<{ readonly routePrefix: string }>
  readonly routes: FastifyPluginCallback<{ readonly deps: ApiDeps }>
  /** See `AccessControl.hasLogins`. */
  readonly hasLogins: () => boolean
}

/** What is added to the server from outside. */
export interface ServerExtensions {
  /** Undefined when there is no web configuration file; the server then accepts every client. */
  readonly access?: AccessPlugins | undefined
  /** Further routes of Tocsin's own API. */
  readonly routes?: readonly TocsinRoute[]
  readonly operationSections?: readonly OperationSection[]
}

export function createServer(
  deps: ApiDeps,
  { access, routes = [], operationSections = [] }: ServerExtensions = {},
): ApiServer {
  const { options, observer, traceRequest } = deps
  const routePrefix = options.routePrefix === '/' ? '' : options.routePrefix
  const server = fastify({
    logger: false,
    exposeHeadRoutes: false,
    // Routes with a schema bring their validator. Without this option, fastify would load ajv anyway.
    schemaController: { compilersFactory: { buildValidator: refuseSchema, buildSerializer: refuseSchema } },
    // Queries are parsed as Go does, and only where they are needed: see Query.
    routerOptions: { maxParamLength: 4096, querystringParser: (text) => ({ text }) },
    frameworkErrors: (_error, _request, reply) => sendTextResponse(reply, errorText(400, '400 Bad Request')),
  })
  server.decorateReply('responder', null)
  // Handlers read the body themselves: see BodyReader.
  server.removeAllContentTypeParsers()
  server.addContentTypeParser('*', (_request, _payload, done) => done(null))
  // They also check its type, in `request.raw`. fastify would refuse some that Go accepts, as with `charset = utf-8`.
  server.addHook('preParsing', (request, _reply, payload, done) => {
    const { 'content-type': type = 'application/json' } = request.headers
    if (type !== 'application/json') request.headers = { 'content-type': 'application/octet-stream' }
    done(null, payload)
  })
  server.setErrorHandler(sendError)

  const readModel = new ReadModel(deps)
  server.addHook('onClose', async () => readModel[Symbol.dispose]())
  const context = { deps, readModel }
  const page = options.pageDirectory === undefined ? undefined : PageFiles.in(options.pageDirectory)
  const management = managementRoutes(deps)
  const v2 = v2Routes(context)
  const tocsin = [...coreRoutes(context, operationSections), ...routes]
  const all = [...below(v2Root, v2), ...below(tocsinRoot, tocsin), ...management]

  // The hooks of these plugins run in the order of registration, which is also the order of Alertmanager's checks.
  server.register(pipelinedRequests)
  server.register(watchedPosts, { watch: deps.refusals })
  if (traceRequest !== undefined) server.register(tracedRequests, { traceRequest })
  if (access !== undefined) server.register(access.check, { routePrefix })
  server.register(requestLimits, deps)
  if (observer !== undefined) server.register(requestMetrics, { observer })
  server.register(redirects, { routePrefix, routes: management })

  server.register(v2Api, { prefix: routePrefix + v2Root, deps, routes: v2 })
  server.register(tocsinApi, { prefix: routePrefix + tocsinRoot, deps, routes: tocsin })
  if (page !== undefined) server.register(pageRoutes, { prefix: routePrefix, page })
  if (access !== undefined) server.register(access.routes, { prefix: routePrefix, deps })
  const withoutPage = management.filter(({ path }) => path !== '/' || page === undefined)
  server.register(managementApi, { prefix: routePrefix, corsOrigin: options.corsOrigin, routes: withoutPage })
  if (routePrefix !== '') {
    server.get('/', { config: { handler: '/', permission: 'read' } }, (request, reply) =>
      sendTextResponse(reply, redirect(request.method, 302, routePrefix)),
    )
  }
  // v2Api itself responds to unknown paths below /api/v2. The hook of `notFound` does not run for them, because fastify
  // applies a hook only to plugins that are registered after it.
  server.register(notFound, { routePrefix, routes: all })
  return Object.assign(server, { routes: all })
}

function below(root: string, routes: readonly RouteDescription[]): readonly RouteDescription[] {
  return routes.map((route) => ({ ...route, path: root + route.path }))
}

function refuseSchema(): never {
  throw new Error('a route has a schema, but no validator')
}

/**
 * Responds to errors of fastify and to unexpected errors of handlers. Clients never see the message of an unexpected
 * error.
 */
function sendError(error: FastifyError, request: FastifyRequest, reply: FastifyReply): void {
  reportHandlerError(error, request)
  if (reply.responder === 'timeout') return
  reply.responder = 'handler'
  const status = error.statusCode ?? 500
  const message = status < 500 || error instanceof PublicError ? error.message : 'internal server error'
  // A compressed stream may have failed before its first byte, and the error's own body is not compressed.
  writeApiResponse(reply.removeHeader('content-encoding'), problemResponse(status, message))
}
