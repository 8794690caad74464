// An alert in a digest, and how it got there: through an escalation step, a fallback, or neither. The outbox, open digests and dead letters store
// only the alert, so this file decodes these facts from the alert's annotations. No other file of the pipeline decodes them.

import type { Alert } from '../../../model/alert.ts'
import { fallbackAnnotation } from '../../../model/delivery-policy.ts'
import { escalatedFromAnnotation } from '../../../model/escalation.ts'
import { isNoticeAlert } from '../../../model/notice.ts'
import type { Notification } from '../../../model/notification.ts'
import type { PresentState, ReviewedAlert } from '../present-state.ts'

export interface HeldAlert {
  /** The alert as it was when it was held. */
  readonly copy: Alert
  /** If the alert was held for an escalation step: the route's own receiver. */
  readonly escalatedFrom: string | undefined
  /** If the alert was sent to a fallback: the receiver for which the alert was meant. */
  readonly fallbackFor: string | undefined
}

/** A held alert, together with its present state as a flush would find it. */
export type ReviewedHeldAlert = HeldAlert & ReviewedAlert

export function decodeHeld(copy: Alert): HeldAlert {
  return {
    copy,
    escalatedFrom: copy.annotations.get(escalatedFromAnnotation) || undefined,
    fallbackFor: copy.annotations.get(fallbackAnnotation) || undefined,
  }
}

/** Returns the alerts of a digest without the summary, which is the first alert. */
export function listedIn({ alerts }: Pick<Notification, 'alerts'>): readonly Alert[] {
  return alerts.slice(1)
}

/** Returns the present state of the alerts in a digest for `receiver`. Unlike `PresentState.review`, this function also handles held notices. */
export function reviewHeld(
  copies: readonly Alert[],
  receiver: string,
  present: PresentState,
): readonly ReviewedHeldAlert[] {
  const reviewed = present.review(
    copies.filter((copy) => !isNoticeAlert(copy)),
    (copy) => {
      const { fallbackFor = receiver, escalatedFrom } = decodeHeld(copy)
      return { receiver: fallbackFor, from: escalatedFrom, isInDigest: true }
    },
  )
  let next = 0
  return copies.map((copy) =>
    isNoticeAlert(copy)
      ? { ...decodeHeld(copy), alert: copy, verdict: present.isOutdated(copy) ? 'suppressed' : 'passes' }
      : { ...decodeHeld(copy), ...(reviewed[next++] as ReviewedAlert) },
  )
}
