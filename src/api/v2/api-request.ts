// The parts of a request that the handlers of /api/v2 use.

import type { Instant } from '../../model/time/instant.ts'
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
  /** The version that a write names in its header. NaN if the header is not a time. */
  readonly basedOn?: Instant | undefined
  /** True once the client has disconnected or its request has timed out. */
  readonly isAborted: () => boolean
}
