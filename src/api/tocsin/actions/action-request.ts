// The signature of the handlers in this folder.

import type { JsonObject } from '../../../go/json-object.ts'
import type { Caller } from '../../../identity/caller.ts'
import type { ApiDeps } from '../../api-deps.ts'
import type { Query } from '../../query.ts'
import type { ApiResponse } from '../../response/api-response.ts'

/** The parts of a request that the handlers use. */
export interface ActionRequest {
  readonly query: Query
  /** Empty unless the method is POST. */
  readonly body: JsonObject
  /** Undefined if the web configuration has no section `tocsin`. */
  readonly caller: Caller | undefined
}

/** Handles one method of one path. */
export type Action = (deps: ApiDeps, request: ActionRequest) => Promise<ApiResponse>
