// The parts of a request that the handlers of /api/v2 use.

import type { Caller } from '../identity/caller.ts'
import type { Query } from '../query.ts'

export interface ApiRequest {
  readonly query: Query
  /** The last part of /silence/{silenceID}, decoded; '' for other paths. */
  readonly silenceID: string
  readonly body: Buffer | undefined
  /** Undefined if the web configuration has no section `tocsin`. */
  readonly caller: Caller | undefined
  /** The name that the client has given for its user. */
  readonly claimedAuthor?: string | undefined
  /** True once the client has disconnected or its request has timed out. */
  readonly isAborted: () => boolean
}
