// Reads the body and the query of a request to Tocsin's own API, and validates them by the schemas of its route.

import type { FastifyRequest } from 'fastify'
import * as v from 'valibot'
import { isJsonObject } from '../../formats/go/json-object.ts'
import { Query } from '../query.ts'
import { emptyResponse, invalid, type Parsed, problemResponse } from '../response/api-response.ts'
import type { BodyReader } from '../v2/body-reader.ts'
import * as w from '../wire.ts'
import type { BodyFormat } from './tocsin-route.ts'

/** The format of bodies unless a route has another one. */
export const jsonBody: BodyFormat = {
  contentType: 'application/json',
  maxSize: 65_536,
  wrongType: 'send the body with Content-Type: application/json',
  tooLarge: 'the body is larger than 64 KiB',
  decode(text) {
    try {
      const value: unknown = JSON.parse(text)
      if (isJsonObject(value)) return { ok: true, value }
    } catch {
      // The message below covers this case, too.
    }
    return invalid('the body must be a JSON object')
  },
}

/** Returns the decoded body, or the response to one that has another type or is too large. */
export async function readBody(
  request: FastifyRequest,
  format: BodyFormat,
  bodies: BodyReader,
): Promise<Parsed<unknown>> {
  if (request.raw.headers['content-type']?.split(';', 1)[0]?.trim().toLowerCase() !== format.contentType)
    return { ok: false, response: problemResponse(415, format.wrongType) }
  let decoded: Parsed<unknown> | undefined
  const response = await bodies.withBody(request, (body) => {
    if (body.length > format.maxSize) return problemResponse(413, format.tooLarge)
    decoded = format.decode(body.toString())
    return emptyResponse
  })
  return decoded ?? { ok: false, response }
}

/** A validator of fastify. Its error describes the first problem. */
type Validator<Input> = (input: Input) => { readonly value: unknown } | { readonly error: Error }

export function bodyValidator(schema: w.Schema): Validator<unknown> {
  return (input) => {
    const { success, output, issues } = v.safeParse(schema, input, { abortEarly: true })
    if (success) return { value: output }
    const [issue] = issues
    return {
      error: new Error(issue.message.startsWith('must ') ? `${v.getDotPath(issue)} ${issue.message}` : issue.message),
    }
  }
}

/**
 * Reads a query as API v2 does: of several values, the last one counts unless the parameter is a list, and an empty one
 * is absent.
 */
export function queryValidator(parameters: w.Fields): Validator<{ readonly text: string }> {
  const validate = bodyValidator(w.object(parameters))
  return ({ text }) => {
    const query = Query.of(`?${text}`)
    const values = Object.entries(parameters).flatMap(([name, schema]) => {
      const { type } = 'wrapped' in schema ? (schema.wrapped as w.Schema) : schema
      const value = type === 'array' ? query.all(name) : type === 'boolean' ? query.flag(name) : query.last(name)
      return value === undefined ? [] : [[name, value]]
    })
    return validate(Object.fromEntries(values))
  }
}
