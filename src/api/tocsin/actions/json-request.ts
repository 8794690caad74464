// Reads the small JSON bodies of Tocsin's own API.

import type { FastifyRequest } from 'fastify'
import { isJsonObject, type JsonObject } from '../../../go/json-object.ts'
import {
  emptyResponse,
  errorResponse,
  type Parsed,
  type ParseFailure,
  problemResponse,
} from '../../response/api-response.ts'
import type { BodyReader } from '../../v2/body-reader.ts'

/** In bytes. */
const maxSize = 65_536

/** Returns the body of a request if it is a JSON object. */
export async function readJsonObject(request: FastifyRequest, bodies: BodyReader): Promise<Parsed<JsonObject>> {
  // Pages of other origins cannot send this type, so they cannot act in the name of a browser's user.
  if (!/^application\/json(?:;|$)/i.test(request.headers['content-type'] ?? ''))
    return { ok: false, response: problemResponse(415, 'send the body with Content-Type: application/json') }
  let fields: JsonObject | undefined
  const response = await bodies.withBody(request, (body) => {
    if (body.length > maxSize) return problemResponse(413, 'the body is larger than 64 KiB')
    fields = parseObject(body.toString())
    return fields === undefined ? errorResponse(400, 'the body must be a JSON object') : emptyResponse
  })
  return fields === undefined ? { ok: false, response } : { ok: true, value: fields }
}

/** Refuses a request with the status 400. */
export function invalid(message: string): ParseFailure {
  return { ok: false, response: errorResponse(400, message) }
}

function parseObject(text: string): JsonObject | undefined {
  try {
    const value: unknown = JSON.parse(text)
    return isJsonObject(value) ? value : undefined
  } catch {
    return undefined
  }
}
