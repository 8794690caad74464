// An alert in a digest, and its current state. Its marks say how it got there: through an escalation step, a fallback,
// or neither.

import type { Alert } from '../../../model/alert.ts'
import { isNoticeAlert } from '../../../model/notice.ts'
import type { Notification } from '../../../model/notification.ts'
import type { CurrentState, RecheckedAlert } from '../current-state.ts'

/** A held alert, together with its current state as a flush would find it. */
export interface RecheckedHeldAlert extends RecheckedAlert {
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
 * Returns the current state of the alerts in a digest for `receiver`. Unlike `CurrentState.recheck`, this function also
 * handles held notices.
 */
export function recheckHeld(
  copies: readonly Alert[],
  receiver: string,
  currentState: CurrentState,
): readonly RecheckedHeldAlert[] {
  const rechecked = currentState.recheck(
    copies.filter((copy) => !isNoticeAlert(copy)),
    ({ marks }) => ({ receiver: marks?.fallbackFor ?? receiver, from: marks?.escalation?.from, isInDigest: true }),
  )
  let next = 0
  return copies.map((copy) =>
    isNoticeAlert(copy)
      ? { copy, alert: copy, verdict: currentState.isOutdated(copy) ? 'suppressed' : 'passes' }
      : { copy, ...(rechecked[next++] as RecheckedAlert) },
  )
}
