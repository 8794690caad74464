// Decides whether a held alert is sent when its digest is due, and what happens to it otherwise. The function is pure.

import { isResolvedAt } from '../../../model/alert.ts'
import type { Instant } from '../../../model/time/instant.ts'
import { isOpen, type Receipt } from '../delivery/receipts.ts'
import type { ReviewedHeldAlert } from './held-alert.ts'

export type Fate =
  /** The digest lists it. */
  | 'list'
  /** The digest has been sent without it, so it moves to the next one. */
  | 'too late'
  /** It has resolved and fires again, but is not due at its step. It moves to the next digest, because the step is still owed a resolution. */
  | 'owed to step'
  /** It stays where it is for now. The member that has held it may have a route for it that this one lacks. */
  | 'await holder'
  /** The digest has been sent with it. */
  | 'sent by digest'
  /** Another member has sent it in a message of its group. */
  | 'sent by group'
  /** It no longer goes to this receiver, which still has it as firing from an earlier message. */
  | 'rerouted'
  /** It is not sent, because it is suppressed, or of no use to the receiver. */
  | 'drop'
  /** It has resolved before it was ever sent, and the integration has no `send_resolved`. It becomes a dead letter. */
  | 'dead letter'

export interface DigestFacts {
  readonly now: Instant
  /** Undefined if the configuration no longer has the integration. */
  readonly sendResolved: boolean | undefined
  /** Whether the integration has accepted the digest. */
  readonly isDigestSent: boolean
  /** Whether the receiver still has a rate limit, and so a next digest. */
  readonly hasNext: boolean
  /** True if the alert was new to the integration when it was held, and false if the integration had it as firing. Undefined for a notice. */
  readonly isNew: boolean | undefined
  /** What the integration has of the alert from the digest. */
  readonly receipt: Receipt
  /** What it has of the alert from the alert's own group. */
  readonly groupReceipt: () => Receipt
  /** Whether another member has held the alert, and has not yet had the time to send it. */
  readonly awaitsHolder: () => boolean
}

export function fateOf(held: ReviewedHeldAlert, facts: DigestFacts): Fate {
  const { copy, alert, verdict, lacksRoute, escalatedFrom } = held
  const { now, sendResolved, isDigestSent, hasNext, isNew, receipt } = facts
  const [wasResolved, isResolved] = [isResolvedAt(copy, now), isResolvedAt(alert, now)]
  const isForStep = escalatedFrom !== undefined
  if (!isDigestSent && isNew && isOwnPage(facts.groupReceipt(), held)) return 'sent by group'
  if (lacksRoute && receipt.state === 'none' && facts.awaitsHolder()) return 'await holder'

  // A step is not woken for an alert that has resolved before the step has heard of it.
  const isUnknownToStep = isResolved && isForStep && isNew === true
  // If the integration is gone, the group sends a firing alert to the new ones.
  const isWanted =
    verdict === 'passes' && (isResolved ? sendResolved !== false && !isUnknownToStep : sendResolved !== undefined)
  // A digest that has called the alert firing does not count as having sent its resolution.
  const isUnsent = receipt.state === 'none' || (isOpen(receipt) && wasResolved && isResolved)
  if (isWanted && isUnsent) return isDigestSent ? 'too late' : 'list'
  if (receipt.state !== 'none') return 'sent by digest'

  if (verdict === 'rerouted' && !isNew)
    return isForStep && isNew === false && wasResolved && hasNext && sendResolved ? 'owed to step' : 'rerouted'
  return verdict === 'passes' && isNew && sendResolved === false && !isForStep ? 'dead letter' : 'drop'
}

/** Whether a message of the group itself has called this episode of the alert firing. */
function isOwnPage(receipt: Receipt, { copy }: ReviewedHeldAlert): boolean {
  return receipt.state === 'named' && isOpen(receipt) && !receipt.digestKey && (receipt.at ?? 0) >= copy.startsAt.at
}
