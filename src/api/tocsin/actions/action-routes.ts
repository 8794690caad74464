// The routes with which people act on alerts and receivers: acknowledgements, dead letters and tests.

import type { FastifyReply, FastifyRequest } from 'fastify'
import type { ApiDeps } from '../../api-deps.ts'
import { Query } from '../../query.ts'
import { sendApiResponse } from '../../response/send-response.ts'
import { BodyReader } from '../../v2/body-reader.ts'
import { acknowledge, listAcknowledgements, removeAcknowledgements } from './acknowledgement-handlers.ts'
import type { Action } from './action-request.ts'
import { discardDeadLetter, listDeadLetters, resendDeadLetter } from './dead-letter-handlers.ts'
import { readJsonObject } from './json-request.ts'
import { receiverTestHandler } from './receiver-test-handler.ts'

/** Returns the handlers by their paths below /api/tocsin/v1. */
export function actionRoutes(deps: ApiDeps) {
  const bodies = new BodyReader(deps)
  const byMethod =
    (actions: Readonly<Record<string, Action>>) => async (request: FastifyRequest, reply: FastifyReply) => {
      const { method, url, caller } = request
      const action = actions[method]
      if (action === undefined) throw new Error(`the route has no handler for ${method}`)
      const body = method === 'POST' ? await readJsonObject(request, bodies) : { ok: true as const, value: {} }
      sendApiResponse(
        reply,
        body.ok ? await action(deps, { body: body.value, query: Query.of(url), caller }) : body.response,
      )
    }
  return {
    '/acknowledgements': byMethod({ GET: listAcknowledgements, POST: acknowledge, DELETE: removeAcknowledgements }),
    '/dead-letters': byMethod({ GET: listDeadLetters, DELETE: discardDeadLetter }),
    '/dead-letters/resend': byMethod({ POST: resendDeadLetter }),
    '/receivers/test': byMethod({ POST: receiverTestHandler() }),
  }
}
