// Decides what a received alert does to the stored one. The functions are pure, and `AlertStore.put` applies the plan.

import { type Alert, isResolvedAt, mergeAlerts, withRepeatedEnd } from '../../model/alert.ts'
import { asSeenBy } from '../../model/extension.ts'
import { type Duration, type Instant, second } from '../../model/time/instant.ts'

/**
 * If the clocks of a client and of Tocsin differ by less than this, the difference is not reported. A client may resend
 * a resolved alert with the current time as its end, and the request takes a moment to arrive.
 */
const minClockDifference: Duration = 10 * second

export interface UpdateContext {
  readonly from: 'client' | 'other instance'
  readonly now: Instant
}

export interface UpdatePlan {
  /** The version that the update continues. Undefined if the alert counts as unknown. */
  readonly before: Alert | undefined
  /** The version to store, which the groups get too. */
  readonly after: Alert
  /**
   * Present if a client has only repeated an end. `after` then keeps the times of the first end. This version has those
   * of the post, and goes to the event and to the limit for the alert's name.
   */
  readonly repeatedEnd: Alert | undefined
  /** Whether only the end has moved, so that the response need not wait for the disk. */
  readonly isResend: boolean
}

/**
 * Merges an update with the stored alert.
 * @param isRemoved whether the garbage collection has removed the stored alert, which then counts only for a repeated
 * end
 */
export function planUpdate(
  update: Alert,
  stored: Alert | undefined,
  isRemoved: boolean,
  { from, now }: UpdateContext,
): UpdatePlan {
  const firstEnd = stored && from === 'client' ? withRepeatedEnd(stored, update, now) : undefined
  const before = firstEnd || !isRemoved ? asSeenBy(update, stored, now) : undefined
  const merged = before === undefined ? update : mergeAlerts(before, update, now)
  const after = firstEnd ?? merged
  return { before, after, repeatedEnd: firstEnd && merged, isResend: !!before && isPlainResend(before, after, now) }
}

/**
 * Returns what to report about a client's alert that has ended before it arrives, and was never received as firing.
 * `isExtended` means that its end keeps moving, as it does if the client's clock is behind.
 */
export function arrivalAfterEnd(
  update: Alert,
  before: Alert | undefined,
  { from, now }: UpdateContext,
): { readonly behind: Duration; readonly isExtended: boolean } | undefined {
  const behind = now - update.endsAt.at
  if (from !== 'client' || behind < 0) return undefined
  if (before === undefined) return { behind, isExtended: false }
  const isExtended =
    before.endsAt.at <= before.updatedAt.at &&
    before.startsAt.at === update.startsAt.at &&
    before.endsAt.at < update.endsAt.at &&
    behind >= minClockDifference
  return isExtended ? { behind, isExtended } : undefined
}

/** True if an alert was resent unchanged. Its end may have moved, but it is still firing, or still resolved. */
function isPlainResend(before: Alert, after: Alert, now: Instant): boolean {
  return (
    isResolvedAt(before, now) === isResolvedAt(after, now) &&
    before.startsAt.at === after.startsAt.at &&
    before.timeout === after.timeout &&
    before.extension === undefined &&
    before.generatorURL === after.generatorURL &&
    before.annotations.equals(after.annotations)
  )
}
