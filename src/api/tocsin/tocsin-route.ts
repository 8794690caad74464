// A route of Tocsin's own API. Its schemas validate the request, and give the handler its types.

import type { IncomingHttpHeaders } from 'node:http'
import type { Readable } from 'node:stream'
import type * as v from 'valibot'
import { parseTimestamp } from '../../model/time/timestamp.ts'
import type { ResponseDescription, RouteDescription } from '../api-route.ts'
import type { Caller } from '../identity/caller.ts'
import type { Query } from '../query.ts'
import type { ApiResponse, Parsed } from '../response/api-response.ts'
import * as w from '../wire.ts'

export interface TocsinRoute<
  Parameters extends w.Fields = w.Fields,
  Body extends w.Schema = w.Schema,
  Result extends w.Schema = w.Schema,
> extends RouteDescription {
  readonly summary: string
  readonly query?: Parameters
  readonly body?: Body
  readonly bodyFormat?: BodyFormat
  readonly responses: RouteDescription['responses'] & {
    readonly 200: ResponseDescription & { readonly schema?: Result }
  }
  /** True if the response never ends by itself. Neither --web.timeout nor --web.get-concurrency applies then. */
  readonly isEndless?: boolean
  handle(
    request: TocsinRequest<w.Values<Parameters>, v.InferOutput<Body>>,
  ): TocsinResponse<NoInfer<w.Json<Result>>> | Promise<TocsinResponse<NoInfer<w.Json<Result>>>>
}

/** Returns the route as it is. Its only job is to infer the types of the handler. */
export function defineRoute<const Parameters extends w.Fields, Body extends w.Schema, Result extends w.Schema>(
  route: TocsinRoute<Parameters, Body, Result>,
): TocsinRoute {
  return route
}

/** A request that has passed the checks of its route. */
export interface TocsinRequest<Parameters = unknown, Body = unknown> {
  readonly url: string
  readonly headers: IncomingHttpHeaders
  /** The decoded segments for which the path has a `:name`. */
  readonly params: Readonly<Record<string, string | undefined>>
  readonly query: Parameters
  /** For parameters that are read as in API v2, such as `filter`. */
  readonly rawQuery: Query
  readonly body: Body
  /** Undefined if the web configuration has no section `tocsin`. */
  readonly caller: Caller | undefined
  /** True once the client has disconnected or its request has timed out. */
  isAborted(): boolean
  /** Returns a signal that aborts when the response has ended, or the client has left. */
  untilClosed(): AbortSignal
  /** Stops counting a GET request that only waits for the result of another one. */
  releaseSlot(): void
}

/** `json` and `stream` have the status 200, and are compressed for clients that accept it. */
export type TocsinResponse<Result = never> =
  { readonly json: Result } | { readonly stream: Readable; readonly contentType?: string } | ApiResponse

/** How a body is read before its schema is applied. */
export interface BodyFormat {
  /** Must be one that pages of other origins cannot send, so that they cannot act in the name of a browser's user. */
  readonly contentType: string
  /** In bytes. */
  readonly maxSize: number
  /** The messages of the responses 415 and 413. */
  readonly wrongType: string
  readonly tooLarge: string
  decode(text: string): Parsed<unknown>
}

/** A time in a query. */
export function timeParameter(description: string, message = 'must be a time such as 2026-01-31T12:00:00Z') {
  return w.optional(
    w.parsed((text) => parseTimestamp(text)?.at, message),
    description,
  )
}

export function acceptsGzip({ headers }: Pick<TocsinRequest, 'headers'>): boolean {
  return /\bgzip\b/.test(String(headers['accept-encoding'] ?? ''))
}
