// An alert in a digest, with the way by which it has come. The outbox, open digests and dead letters store only the alert as it is sent, so its way
// is decoded here from its annotations. No other file of the pipeline reads them for that.

import type { Alert } from '../../../model/alert.ts'
import { fallbackAnnotation } from '../../../model/delivery-policy.ts'
import { escalatedFromAnnotation } from '../../../model/escalation.ts'
import { isNoticeAlert } from '../../../model/notice.ts'
import type { Notification } from '../../../model/notification.ts'
import type { PresentState, ReviewedAlert } from '../present-state.ts'

export interface HeldAlert {
  /** As it was when it was held. */
  readonly copy: Alert
  /** If it was held for an escalation step: the receiver of the route. */
  readonly escalatedFrom: string | undefined
  /** If it has come to a fallback: the receiver for which it was meant. */
  readonly fallbackFor: string | undefined
}

/** A held alert, and what a flush would find of it now. */
export type ReviewedHeldAlert = HeldAlert & ReviewedAlert

export function decodeHeld(copy: Alert): HeldAlert {
  return {
    copy,
    escalatedFrom: copy.annotations.get(escalatedFromAnnotation) || undefined,
    fallbackFor: copy.annotations.get(fallbackAnnotation) || undefined,
  }
}

/** Returns the alerts of a digest without its summary, which is the first. */
export function listedIn({ alerts }: Pick<Notification, 'alerts'>): readonly Alert[] {
  return alerts.slice(1)
}

/** Like `PresentState.review`, for the alerts of a digest to a receiver. There may be notices among them. */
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
