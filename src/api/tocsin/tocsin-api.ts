// Serves the routes of Tocsin's own API, which Alertmanager does not have. Errors have the same format as in API v2.

import { Readable } from 'node:stream'
import { createGzip } from 'node:zlib'
import type { FastifyError, FastifyPluginCallback, FastifyReply, FastifyRequest } from 'fastify'
import type { ApiDeps } from '../api-deps.ts'
import { tocsinRoot } from '../api-route.ts'
import { Query } from '../query.ts'
import { errorResponse } from '../response/api-response.ts'
import { claimResponse, isAborted, sendApiResponse, writeStream } from '../response/send-response.ts'
import { BodyReader } from '../v2/body-reader.ts'
import * as w from '../wire.ts'
import { bodyValidator, jsonBody, queryValidator, readBody } from './read-request.ts'
import { acceptsGzip, type TocsinRequest, type TocsinResponse, type TocsinRoute } from './tocsin-route.ts'

interface TocsinApiOptions {
  readonly deps: Pick<ApiDeps, 'clock' | 'options' | 'freeMemory'>
  readonly routes: readonly TocsinRoute[]
}

/** A fastify plugin, registered below /api/tocsin/v1. */
export const tocsinApi: FastifyPluginCallback<TocsinApiOptions> = (server, { deps, routes }, done) => {
  const bodies = new BodyReader(deps)
  server.setErrorHandler((error: FastifyError, _request, reply) => {
    if (error.validationContext === undefined) throw error
    sendApiResponse(reply, errorResponse(400, error.message))
  })
  for (const route of routes) {
    const { method, path, permission, query, body, bodyFormat = jsonBody, isEndless = false } = route
    server.route({
      method,
      url: path,
      config: { handler: tocsinRoot + path, permission, isEndless },
      schema: { ...(query && { querystring: w.object(query) }), ...(body && { body }) },
      validatorCompiler: ({ schema, httpPart }) =>
        httpPart === 'body' ? bodyValidator(schema as w.Schema) : queryValidator(query ?? {}),
      preValidation: async (request, reply) => {
        reply.header('cache-control', 'no-store').header('x-content-type-options', 'nosniff')
        if (body === undefined) return undefined
        const read = await readBody(request, bodyFormat, bodies)
        if (read.ok) request.body = read.value
        else sendApiResponse(reply, read.response)
        return read.ok ? undefined : reply
      },
      handler: async (request, reply) => {
        send(await route.handle(tocsinRequest(request, reply)), reply)
        return reply
      },
    })
  }
  done()
}

function tocsinRequest(request: FastifyRequest, reply: FastifyReply): TocsinRequest<Record<string, unknown>> {
  const { url, headers, body, caller } = request
  return {
    url,
    headers,
    body,
    caller,
    // The router and the validators have made these objects.
    params: request.params as Record<string, string>,
    query: request.query as Record<string, unknown>,
    rawQuery: Query.of(url),
    isAborted: () => isAborted(reply),
    releaseSlot: () => request.releaseSlot?.(),
    untilClosed() {
      const closed = new AbortController()
      if (isAborted(reply)) closed.abort()
      reply.raw.once('close', () => closed.abort())
      return closed.signal
    },
  }
}

/**
 * Shorter JSON is sent at once. A compressing stream takes several iterations of the event loop, and holds a slot of
 * --web.get-concurrency meanwhile.
 */
const minCompressedLength = 16_384

function send(response: TocsinResponse<unknown>, reply: FastifyReply): void {
  if ('status' in response) sendApiResponse(reply, response)
  else if ('stream' in response) sendStream(response, reply)
  else {
    const body = `${JSON.stringify(response.json)}\n`
    send(body.length < minCompressedLength ? { status: 200, body } : { stream: Readable.from([body]) }, reply)
  }
}

/** Even gzip's fastest level shrinks thousands of alerts to about a tenth of their size. */
function sendStream(
  { stream, contentType = 'application/json' }: { readonly stream: Readable; readonly contentType?: string },
  reply: FastifyReply,
): void {
  if (!claimResponse(reply)) return
  reply.header('content-type', contentType).header('vary', 'accept-encoding')
  if (!acceptsGzip(reply.request)) {
    writeStream(reply, stream)
    return
  }
  const compressed = createGzip({ level: 1 })
  stream.on('error', (error) => compressed.destroy(error))
  compressed.on('close', () => stream.destroy())
  writeStream(reply.header('content-encoding', 'gzip'), stream.pipe(compressed))
}
