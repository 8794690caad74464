// An alert in a digest, and its present state. Its marks say how it got there: through an escalation step, a fallback,
// or neither.

import type { Alert } from '../../../model/alert.ts'
import { isNoticeAlert } from '../../../model/notice.ts'
import type { Notification } from '../../../model/notification.ts'
import type { PresentState, ReviewedAlert } from '../current-state.ts'

/** A held alert, together with its present state as a flush would find it. */
export interface ReviewedHeldAlert extends ReviewedAlert {
  /** The alert as it was when it was held. */
  readonly copy: Alert
}

/** Whether an alert was held for an escalation step. */
export function isForStep({ marks }: Alert): boolean {
  return marks?.escalation !== undefined
}

/** Returns the alerts of a digest without the summary, which is the first alert. */
export function listedIn({ alerts }: Pick<Notification, 'alerts'>): readonly Alert[] {
  return alerts.slice(1)
}

/**
 * Returns the present state of the alerts in a digest for `receiver`. Unlike `PresentState.review`, this function also
 * handles held notices.
 */
export function reviewHeld(
  copies: readonly Alert[],
  receiver: string,
  present: PresentState,
): readonly ReviewedHeldAlert[] {
  const reviewed = present.review(
    copies.filter((copy) => !isNoticeAlert(copy)),
    ({ marks }) => ({ receiver: marks?.fallbackFor ?? receiver, from: marks?.escalation?.from, isInDigest: true }),
  )
  let next = 0
  return copies.map((copy) =>
    isNoticeAlert(copy)
      ? { copy, alert: copy, verdict: present.isOutdated(copy) ? 'suppressed' : 'passes' }
      : { copy, ...(reviewed[next++] as ReviewedAlert) },
  )
}
