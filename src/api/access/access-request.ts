// The input and the result of the decision whether a request is allowed.

import type { Requirement } from '../api-route.ts'
import type { Caller } from '../identity/caller.ts'
import type { ProxiedRequest } from '../identity/trusted-proxy.ts'
import type { TextResponse } from '../response/text-response.ts'
import type { TlsServerConfig } from '../web/web-config.ts'

/** The parts of a request that decide about access. */
export interface AccessRequest extends ProxiedRequest {
  readonly method: string
  /** As the client has sent it, without the query. */
  readonly path: string
  /** The pattern of the matching route, without the route prefix. Undefined if no route matches. */
  readonly route: string | undefined
  readonly requirement: Requirement
  /** The host and port that the request was sent to. */
  readonly host: string
  /** Returns the subject of the client's certificate, if it has a verified one. */
  readonly certificateSubject: () => string | undefined
  /** Whether the client's certificate, or its lack of one, satisfies these settings. */
  readonly satisfiesTls: (config: TlsServerConfig) => boolean
  /** Aborts when the client has closed its connection. */
  readonly signal: AbortSignal
}

export interface AccessDecision {
  /** Headers to add to the response, whether the request is allowed or refused. */
  readonly headers: Readonly<Record<string, string>>
  /** The error response; undefined when the request is allowed. */
  readonly refusal?: TextResponse
  readonly caller?: Caller
}
