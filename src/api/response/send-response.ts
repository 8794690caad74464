// Writes responses to the connection. Each request gets one response, from its handler or from the request timeout,
// whichever comes first.

import { Readable } from 'node:stream'
import type { FastifyReply } from 'fastify'
import type { ApiResponse } from './api-response.ts'
import { reportHandlerError } from './handler-error.ts'
import type { TextResponse } from './text-response.ts'

declare module 'fastify' {
  interface FastifyReply {
    /**
     * Who has responded to the request; null before the response begins. fastify's own property `sent` cannot replace
     * this one, because it becomes true only after a streamed response has ended.
     */
    responder: 'handler' | 'timeout' | null
  }
}

/**
 * Must be called before a response is sent. Returns false when another response has already begun; the caller must then
 * send nothing.
 */
export function claimResponse(reply: FastifyReply, responder: 'handler' | 'timeout' = 'handler'): boolean {
  // `responder` is undefined when the URL is malformed, because fastify then responds before it has set up the reply.
  if ((reply.responder ?? null) !== null) return false
  reply.responder = responder
  return true
}

/** True if the client no longer waits for the response: it has disconnected, or has got a timeout error. */
export function isAborted(reply: FastifyReply): boolean {
  return reply.raw.destroyed || reply.responder === 'timeout'
}

export function sendApiResponse(reply: FastifyReply, response: ApiResponse): void {
  if (claimResponse(reply)) writeApiResponse(reply, response)
}

/** Sends a response that the caller has already claimed. */
export function writeApiResponse(reply: FastifyReply, { status, headers, body }: ApiResponse): void {
  reply.code(status)
  if (headers !== undefined) reply.headers(headers)
  if (body === undefined) {
    reply.send()
    return
  }
  // A complete text is sent as bytes, because fastify would add a charset to the content type of a string.
  // Alertmanager's content type has no charset.
  if (headers?.['content-type'] === undefined) reply.header('content-type', 'application/json')
  if (typeof body === 'string') reply.send(Buffer.from(body))
  else if (Buffer.isBuffer(body)) reply.send(body)
  else writeStream(reply, body instanceof Readable ? body : Readable.from(body, { highWaterMark: 2 }))
}

/** Sends the body of a response that the caller has already claimed. */
export function writeStream(reply: FastifyReply, body: Readable): void {
  // Once the headers are sent, fastify only closes the connection, and does not call the error handler.
  reply.send(body.on('error', (error) => reply.raw.headersSent && reportHandlerError(error, reply.request)))
}

export function sendTextResponse(reply: FastifyReply, { status, headers, body }: TextResponse): void {
  if (!claimResponse(reply)) return
  reply
    .code(status)
    .headers(headers)
    .send(body === '' ? undefined : Buffer.from(body))
}
