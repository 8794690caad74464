// Responses of the APIs. Handlers return them as values, and send-response.ts writes them to the connection.

import type { WireProblem } from '../v2/schema.ts'

export interface ApiResponse {
  readonly status: number
  /**
   * The text, which is JSON unless `headers` says otherwise, either complete or as a stream of chunks. When undefined,
   * the response has no body and no content type.
   */
  readonly body?: string | Buffer | AsyncIterable<string | Buffer>
  readonly headers?: Readonly<Record<string, string>>
}

/** The parsed part of a request, or an error response when that part is invalid. */
export type Parsed<T> = { readonly ok: true; readonly value: T } | ParseFailure

export interface ParseFailure {
  readonly ok: false
  readonly response: ApiResponse
}

export const emptyResponse: ApiResponse = { status: 200 }

/** JSON followed by a newline, as Go's encoder writes it. */
export function jsonResponse(value: unknown, status = 200): ApiResponse {
  return { status, body: `${JSON.stringify(value)}\n` }
}

/** An error in the format of Alertmanager's handlers: the body is a JSON string. */
export function errorResponse(
  status: 400 | 403 | 404 | 409 | 412 | 421 | 429 | 500 | 503 | 507,
  message: string,
): ApiResponse {
  return jsonResponse(message, status)
}

/**
 * An error in the format of go-openapi, which checks Alertmanager's requests before a handler runs:
 * `{"code":…,"message":…}`.
 * @param code the HTTP status, or the number of a validation error (600 or higher), which is sent with status 422
 */
export function problemResponse(
  code: number,
  message: string,
  headers?: Readonly<Record<string, string>>,
): ApiResponse {
  const body: WireProblem = { code, message }
  const response = jsonResponse(body, code >= 600 ? 422 : code)
  return headers === undefined ? response : { ...response, headers }
}

/** Refuses a part of a request with the status 400. */
export function invalid(message: string): ParseFailure {
  return { ok: false, response: errorResponse(400, message) }
}

/** An error of the server whose message a client may see. A handler that throws it responds with the status 500. */
export class PublicError extends Error {
  override readonly name = 'PublicError'
}
