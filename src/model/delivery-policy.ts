// What happens to the notifications of a receiver that fails, or that would get too many.

import type { Duration, Instant } from './time/instant.ts'

/** The receiver that is notified of what another receiver has not accepted within `after`. */
export interface Fallback {
  readonly receiver: string
  readonly after: Duration
}

/** How many notifications each integration of a receiver sends in a fixed window of the length `per`. */
export interface RateLimit {
  readonly notifications: number
  readonly per: Duration
}

/** The fallback and the rate limit of the receiver with this name. */
export interface DeliveryPolicy {
  readonly name: string
  readonly fallback?: Fallback | undefined
  readonly rateLimit?: RateLimit | undefined
}

/** The current effects of a receiver's policy. */
export interface DeliveryState {
  /** For a rota: the member who is on call. */
  readonly onCall?: string | undefined
  /** Since when the fallback stands in. Undefined if it does not. */
  readonly fallbackSince?: Instant | undefined
  /** The number of alerts that wait for a digest, and when the first digest is due. */
  readonly digest?: { readonly alerts: number; readonly dueAt: Instant } | undefined
}
