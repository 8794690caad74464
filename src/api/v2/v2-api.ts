// Serves the routes of Alertmanager's API v2, with the checks that run before every handler. The checks have the same
// order as in Alertmanager.

import type { FastifyPluginCallback, RouteHandlerMethod } from 'fastify'
import { authorHeader, readAuthorHeader } from '../../model/author-header.ts'
import { readVersionHeader, versionHeader } from '../../model/version-header.ts'
import { RequestAborted } from '../../platform/event-loop/time-budget.ts'
import type { ApiDeps } from '../api-deps.ts'
import { v2Root } from '../api-route.ts'
import { contentNegotiation } from '../plugins/content-negotiation.ts'
import { cors } from '../plugins/cors.ts'
import { Query } from '../query.ts'
import type { ApiResponse } from '../response/api-response.ts'
import { isAborted, sendApiResponse } from '../response/send-response.ts'
import { BodyReader } from './body-reader.ts'
import { v2NotFound } from './v2-not-found.ts'
import type { V2Route } from './v2-routes.ts'

/** A fastify plugin, registered below /api/v2. */
export const v2Api: FastifyPluginCallback<{ readonly deps: ApiDeps; readonly routes: readonly V2Route[] }> = (
  server,
  { deps, routes },
  done,
) => {
  server.register(cors, { corsOrigin: deps.options.corsOrigin })
  server.register(v2NotFound, { routes })
  server.register(contentNegotiation)
  const bodies = new BodyReader(deps)
  for (const { method, path, permission, handle } of routes) {
    const handler = toFastifyHandler(handle, bodies)
    for (const url of [path, `${path}/`]) {
      const label = v2Root + url.replace(':silenceID', '{silenceID}')
      server.route({ method, url, config: { handler: label, omitsSize: true, permission }, handler })
    }
  }
  done()
}

function toFastifyHandler(handle: V2Route['handle'], bodies: BodyReader): RouteHandlerMethod {
  return async (request, reply) => {
    const { silenceID = '' } = request.params as { readonly silenceID?: string }
    const respond = (body?: Buffer): ApiResponse | Promise<ApiResponse> =>
      handle({
        query: Query.of(request.url),
        silenceID,
        body,
        caller: request.caller,
        claimedAuthor: readAuthorHeader(request.headers[authorHeader]),
        basedOn: readVersionHeader(request.headers[versionHeader]),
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
