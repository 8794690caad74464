// Decides whether a held alert is sent when its digest is due, and what happens to it otherwise. The function is pure.

import { isResolvedAt } from '../../../model/alert.ts'
import type { Instant } from '../../../model/time/instant.ts'
import { type DeliveryStatus, isOpen } from '../delivery-status.ts'
import { isForStep, type RecheckedHeldAlert } from './held-alert.ts'

export type HeldAlertDecision =
  /** The digest lists the alert. */
  | 'list'
  /** The digest has already been sent without the alert, so the alert moves to the next digest. */
  | 'too late'
  /**
   * A step's resolution of `DiskFull` was held, and the alert fires again but has not reached the step yet. The step
   * still has the old episode as firing, so the entry moves to the next digest.
   */
  | 'pending at step'
  /** The alert stays for now. During a rolling reload, only the instance that held it may have its route. */
  | 'await holder'
  /** The digest has already sent the alert. */
  | 'sent by digest'
  /** The alert's own group has already sent the alert, from another instance. */
  | 'sent by group'
  /**
   * The alert no longer goes to this receiver. The receiver got it as firing in an earlier message, so the notification
   * log must list it as firing.
   */
  | 'rerouted'
  /** The alert is not sent, because it is suppressed, or of no use to the receiver. */
  | 'drop'
  /**
   * The alert resolved before it was ever sent, and the integration does not have `send_resolved`. The alert becomes a
   * dead letter.
   */
  | 'dead letter'

export interface DigestFacts {
  readonly now: Instant
  /** The `send_resolved` setting of the integration. Undefined if the configuration no longer has the integration. */
  readonly sendResolved: boolean | undefined
  /** Whether the integration has accepted the digest. */
  readonly isDigestSent: boolean
  /** Whether a next digest can follow, which requires that the receiver still has a rate limit. */
  readonly hasNext: boolean
  /**
   * True if the alert was new to the integration when it was held. False if an earlier message had reported it as
   * firing. Undefined for a notice, and for an entry from an earlier version.
   */
  readonly isNew: boolean | undefined
  /** The integration's delivery status for the alert from this digest. */
  readonly status: DeliveryStatus
  /** The integration's delivery status for the alert from the alert's own group. */
  readonly statusInGroup: () => DeliveryStatus
  /**
   * Whether another instance held the alert, and that instance's time to send it (`retryInterval` after the digest is
   * due) has not run out.
   */
  readonly awaitsHolder: () => boolean
}

export function decideHeldAlert(held: RecheckedHeldAlert, facts: DigestFacts): HeldAlertDecision {
  const { copy, alert, verdict, lacksRoute } = held
  const { now, sendResolved, isDigestSent, hasNext, isNew, status } = facts
  const wasResolved = isResolvedAt(copy, now)
  const isResolved = isResolvedAt(alert, now)
  if (!isDigestSent && isNew && isOwnPage(facts.statusInGroup(), held)) return 'sent by group'
  if (lacksRoute && status.state === 'none' && facts.awaitsHolder()) return 'await holder'

  // Do not wake a step for the resolution of an alert that the step never got.
  const isUnknownToStep = isResolved && isForStep(copy) && isNew === true
  // If a reload has removed the integration, a firing alert is not wanted here: its group sends it to the receiver's
  // new integrations.
  const isWanted =
    verdict === 'passes' && (isResolved ? sendResolved !== false && !isUnknownToStep : sendResolved !== undefined)
  // The digest was sent with `DiskFull` as firing, and its resolution was added later. That is still unsent.
  const isUnsent = status.state === 'none' || (isOpen(status) && wasResolved && isResolved)
  if (isWanted && isUnsent) return isDigestSent ? 'too late' : 'list'
  if (status.state !== 'none') return 'sent by digest'

  if (verdict === 'rerouted' && !isNew)
    return isForStep(copy) && isNew === false && wasResolved && hasNext && sendResolved ? 'pending at step' : 'rerouted'
  return verdict === 'passes' && isNew && sendResolved === false && !isForStep(copy) ? 'dead letter' : 'drop'
}

/** Whether the alert's own group, and not a digest, has sent a message that names this episode as firing. */
function isOwnPage(status: DeliveryStatus, { copy }: RecheckedHeldAlert): boolean {
  return status.state === 'named' && isOpen(status) && !status.digestKey && (status.at ?? 0) >= copy.startsAt.at
}
