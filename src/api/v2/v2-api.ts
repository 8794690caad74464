// The routes of Alertmanager's API v2, and the checks that run before every handler. The checks have the same order as in Alertmanager.

import type { FastifyPluginCallback, RouteHandlerMethod } from 'fastify'
import { RequestAborted } from '../../event-loop/time-budget.ts'
import type { ApiContext } from '../api-context.ts'
import { contentNegotiation } from '../plugins/content-negotiation.ts'
import { cors } from '../plugins/cors.ts'
import { Query } from '../query.ts'
import type { ApiResponse } from '../response/api-response.ts'
import { isAborted, sendApiResponse } from '../response/send-response.ts'
import { v2Root, v2Routes } from '../routes.ts'
import { listAlertGroups } from './alerts/list-alert-groups.ts'
import { listAlerts } from './alerts/list-alerts.ts'
import type { ApiRequest } from './api-request.ts'
import { BodyReader } from './body-reader.ts'
import { PostAlertsHandler } from './ingest/post-alerts-handler.ts'
import { listReceivers } from './receivers.ts'
import { deleteSilence, getSilence, listSilences, postSilence } from './silences/silence-handlers.ts'
import { getStatus } from './status.ts'
import { StepRunner } from './step-runner.ts'
import { v2NotFound } from './v2-not-found.ts'

/** A handler of a route. It may throw RequestAborted when the client no longer waits for the response. */
type Handler = (request: ApiRequest) => ApiResponse | Promise<ApiResponse>

type Handlers = {
  readonly [Path in keyof typeof v2Routes]: { readonly [Method in (typeof v2Routes)[Path][number]]: Handler }
}

export const v2Api: FastifyPluginCallback<{ readonly context: ApiContext }> = (server, { context }, done) => {
  server.register(cors, { corsOrigin: context.deps.options.corsOrigin })
  server.register(v2NotFound)
  server.register(contentNegotiation)
  const handlers = createHandlers(context)
  const bodies = new BodyReader(context.deps)
  for (const [path, methods] of Object.entries(v2Routes) as [keyof Handlers, (typeof v2Routes)[keyof Handlers]][]) {
    for (const method of methods) {
      const handler = toFastifyHandler(handlers[path][method as keyof Handlers[keyof Handlers]], bodies)
      for (const url of [path, `${path}/`]) {
        const label = v2Root + url.replace(':silenceID', '{silenceID}')
        server.route({ method, url, config: { handler: label, omitsSize: true }, handler })
      }
    }
  }
  done()
}

function createHandlers(context: ApiContext): Handlers {
  const { deps } = context
  const runner = new StepRunner(deps.scheduler)
  const postAlerts = new PostAlertsHandler(deps, runner)
  return {
    '/alerts': { GET: (request) => listAlerts(context, request), POST: (request) => postAlerts.handle(request) },
    '/alerts/groups': { GET: (request) => listAlertGroups(context, request) },
    '/receivers': { GET: (request) => listReceivers(deps, request) },
    '/silence/:silenceID': {
      GET: (request) => getSilence(deps, request),
      DELETE: (request) => deleteSilence(deps, request),
    },
    '/silences': {
      GET: (request) => listSilences(deps, request),
      POST: (request) => postSilence(deps, runner, request),
    },
    '/status': { GET: () => getStatus(deps) },
  }
}

function toFastifyHandler(handle: Handler, bodies: BodyReader): RouteHandlerMethod {
  return async (request, reply) => {
    const { silenceID = '' } = request.params as { readonly silenceID?: string }
    const respond = (body?: Buffer): ApiResponse | Promise<ApiResponse> =>
      handle({
        query: Query.of(request.url),
        silenceID,
        body,
        caller: request.caller,
        isAborted: () => isAborted(reply),
      })
    try {
      sendApiResponse(reply, await (request.method === 'POST' ? bodies.withBody(request, respond) : respond()))
    } catch (error) {
      if (!(error instanceof RequestAborted)) throw error
    }
    return reply
  }
}
