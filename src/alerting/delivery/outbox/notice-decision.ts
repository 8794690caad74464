// Decides what a flush does with a queued notice or digest. The function is pure, and `Outbox` carries the result out.

import { retryInterval } from '../../../model/longest-waits.ts'
import type { Instant } from '../../../model/time/instant.ts'
import type { RecheckedDigest } from '../digests/recheck-digest.ts'

export interface NoticeState {
  readonly now: Instant
  /** Since when the configuration lacks the receiver or the integration. */
  readonly unknownSince: Instant | undefined
  readonly expiresAt: Instant
  /** Compares the entries with the current alerts. It is not called for a notice that waits. */
  readonly recheck: () => RecheckedDigest
}

/** `remove entries` is followed by another flush if any are left. The last two actions abandon the notice. */
export type NoticeDecision =
  | { readonly action: 'wait' }
  | (RecheckedDigest & { readonly action: 'remove entries' | 'send' | 'unknown receiver' | 'expired' })

/** Returns the next action for a notice that is due. */
export function decideOnNotice({ now, unknownSince, expiresAt, recheck }: NoticeState): NoticeDecision {
  // During a rolling reload, other instances may know the receiver. They get one retry interval to send the notice.
  if (unknownSince !== undefined && now < unknownSince + retryInterval) return { action: 'wait' }
  const rechecked = recheck()
  if (rechecked.listed.length === 0 || rechecked.finished.length > 0) return { ...rechecked, action: 'remove entries' }
  if (unknownSince !== undefined) return { ...rechecked, action: 'unknown receiver' }
  return { ...rechecked, action: now >= expiresAt ? 'expired' : 'send' }
}
