// Connects the routes of schedules to their handlers.

import type { FastifyReply, FastifyRequest } from 'fastify'
import type { JsonObject } from '../../../go/json-object.ts'
import type { ApiDeps } from '../../api-deps.ts'
import { Query } from '../../query.ts'
import type { ApiResponse } from '../../response/api-response.ts'
import { sendApiResponse } from '../../response/send-response.ts'
import { BodyReader } from '../../v2/body-reader.ts'
import { readJsonObject } from '../actions/json-request.ts'
import { type ChangeContext, deleteSchedule, postSchedule, postSkip } from './change-schedules.ts'
import { getSchedule, listOccurrences, listSchedules, previewSchedule } from './read-schedules.ts'

type PostHandler = (context: ChangeContext, body: JsonObject) => Promise<ApiResponse>

/** Returns a handler for each path. */
export function scheduleRoutes(deps: ApiDeps) {
  const bodies = new BodyReader(deps)
  const post = async (request: FastifyRequest, handle: PostHandler): Promise<ApiResponse> => {
    const body = await readJsonObject(request, bodies)
    return body.ok ? handle({ deps, rights: request.caller }, body.value) : body.response
  }
  return {
    '/schedules': respond((request) => (request.method === 'GET' ? listSchedules(deps) : post(request, postSchedule))),
    '/schedules/occurrences': respond(({ url }) => listOccurrences(deps, Query.of(url))),
    '/schedules/preview': respond(({ url }) => previewSchedule(deps, Query.of(url))),
    '/schedules/skip': respond((request) => post(request, postSkip)),
    '/schedule/:id': respond(({ method, params, caller }) => {
      const { id } = params as { readonly id: string } // the path has this parameter
      return method === 'GET' ? getSchedule(deps, id) : deleteSchedule({ deps, rights: caller }, id)
    }),
  }
}

function respond(handle: (request: FastifyRequest) => Promise<ApiResponse>) {
  return async (request: FastifyRequest, reply: FastifyReply) => sendApiResponse(reply, await handle(request))
}
