// Creates the HTTP server, a fastify instance with one plugin for each concern. listen.ts opens the ports.

import fastify, {
  type FastifyError,
  type FastifyInstance,
  type FastifyPluginCallback,
  type FastifyReply,
  type FastifyRequest,
} from 'fastify'
import { UnreadableHistoryError } from '../history/searchable-history.ts'
import type { ApiDeps } from './api-deps.ts'
import { managementRoutes } from './management-routes.ts'
import { PageFiles } from './page/page-files.ts'
import { pageRoutes } from './page/page-routes.ts'
import { notFound } from './plugins/not-found.ts'
import { pipelinedRequests } from './plugins/pipelined-requests.ts'
import { redirects } from './plugins/redirects.ts'
import { requestLimits } from './plugins/request-limits.ts'
import { requestMetrics } from './plugins/request-metrics.ts'
import { tracedRequests } from './plugins/traced-requests.ts'
import { ReadModel } from './read-model/read-model.ts'
import { problemResponse } from './response/api-response.ts'
import { sendTextResponse, writeApiResponse } from './response/send-response.ts'
import { errorText, redirect } from './response/text-response.ts'
import { tocsinRoot, v2Root } from './routes.ts'
import { tocsinApi } from './tocsin/tocsin-api.ts'
import { v2Api } from './v2/v2-api.ts'

/** The server before it listens on a port. Tests can send requests to it with `inject`. */
export type ApiServer = FastifyInstance

/** The plugins that apply the web configuration: the check of every request, and the routes of logins. See `accessCheck`. */
export interface AccessPlugins {
  readonly check: FastifyPluginCallback<{ readonly routePrefix: string }>
  readonly routes: FastifyPluginCallback<{ readonly deps: ApiDeps }>
  /** See `AccessControl.hasLogins`. */
  readonly hasLogins: () => boolean
}

/** @param access undefined when there is no web configuration file; the server then accepts every client */
export function createServer(deps: ApiDeps, access?: AccessPlugins): ApiServer {
  const { options, observer, traceRequest } = deps
  const routePrefix = options.routePrefix === '/' ? '' : options.routePrefix
  const server = fastify({
    logger: false,
    exposeHeadRoutes: false,
    // No route has a schema. Without this option, fastify would load its schema compilers anyway.
    schemaController: { compilersFactory: { buildValidator: refuseSchema, buildSerializer: refuseSchema } },
    routerOptions: { maxParamLength: 4096, querystringParser: () => ({}) },
    frameworkErrors: (_error, _request, reply) => sendTextResponse(reply, errorText(400, '400 Bad Request')),
  })
  server.decorateReply('responder', null)
  // Handlers read the body themselves: see BodyReader.
  server.removeAllContentTypeParsers()
  server.addContentTypeParser('*', (_request, _payload, done) => done(null))
  server.setErrorHandler(sendError)

  const readModel = new ReadModel(deps)
  server.addHook('onClose', async () => readModel[Symbol.dispose]())
  const context = { deps, readModel }
  const page = options.pageDirectory === undefined ? undefined : PageFiles.in(options.pageDirectory)

  // The hooks of these plugins run in the order of registration, which is also the order of Alertmanager's checks.
  server.register(pipelinedRequests)
  if (traceRequest !== undefined) server.register(tracedRequests, { traceRequest })
  if (access !== undefined) server.register(access.check, { routePrefix })
  server.register(requestLimits, deps)
  if (observer !== undefined) server.register(requestMetrics, { observer })
  server.register(redirects, { routePrefix })

  server.register(v2Api, { prefix: routePrefix + v2Root, context })
  server.register(tocsinApi, { prefix: routePrefix + tocsinRoot, context })
  if (page !== undefined) server.register(pageRoutes, { prefix: routePrefix, page })
  if (access !== undefined) server.register(access.routes, { prefix: routePrefix, deps })
  server.register(managementRoutes, { prefix: routePrefix, deps, hasPage: page !== undefined })
  if (routePrefix !== '') {
    server.get('/', { config: { handler: '/' } }, (request, reply) =>
      sendTextResponse(reply, redirect(request.method, 302, routePrefix)),
    )
  }
  // v2Api itself responds to unknown paths below /api/v2. The hook of `notFound` does not run for them, because fastify applies a hook only
  // to plugins that are registered after it.
  server.register(notFound, { routePrefix })
  return server
}

function refuseSchema(): never {
  throw new Error('a route has a schema')
}

/** Responds to errors of fastify and to unexpected errors of handlers. Clients never see the message of an unexpected error. */
function sendError(error: FastifyError, _request: FastifyRequest, reply: FastifyReply): void {
  if (reply.responder === 'timeout') return
  reply.responder = 'handler'
  const status = error.statusCode ?? 500
  const message = status < 500 || error instanceof UnreadableHistoryError ? error.message : 'internal server error'
  writeApiResponse(reply, problemResponse(status, message))
}
