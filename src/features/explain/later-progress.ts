// How far a firing alert will have come at one integration at a later time. The functions are pure.

import type { ExplainedTarget } from '../../alerting/explain/explain-alert.ts'
import type { Forecast } from '../../alerting/explain/forecast.ts'
import { isoTime } from '../../api/tocsin/iso-time.ts'
import type { Instant } from '../../model/time/instant.ts'
import { eventOf, nextOf } from './next-event.ts'
import { defined, type Progress } from './outcome.ts'

interface LaterFacts extends Pick<ExplainedTarget, 'next' | 'around' | 'isAcknowledged'> {
  /** The explained time. */
  readonly at: Instant
  /** How far the alert has come now. */
  readonly present: Progress
  /** Why the last attempt has failed, if it has. */
  readonly error: string | undefined
  readonly hasRateLimit: boolean
  readonly isRotaMember: boolean
}

type LaterCase =
  /** A message had no room for the alert, which causes no further one. */
  | 'left out'
  /** The integration lacks the alert, and no one knows when it will accept a message. */
  | 'depends on the receiver'
  /** The integration lacks the alert, which is held or may be. */
  | 'depends on the rate limit'
  /** The first message comes after the explained time. */
  | 'still waiting'
  /** The integration has the alert by then, and gets no reminders. */
  | 'acknowledged'
  /** The integration has the alert now, and the next message comes after the explained time. */
  | 'nothing sent meanwhile'
  /** The integration has the alert by then, but the time of the last message is not known. */
  | 'sent at an unknown time'
  /** The forecast knows the last message before the explained time. */
  | 'sent meanwhile'

/** Returns the row of an integration, for an alert that is not suppressed at the explained time. */
export function laterProgress(facts: LaterFacts): Progress {
  const { present, error, next, around } = facts
  const { notifiedAt, sender } = present
  const known = defined({ notifiedAt, sender })
  const upcoming = (forecast: Forecast | undefined, isKnown: boolean) =>
    forecast && nextOf(eventOf(forecast, { hasEnded: false, isKnown }), forecast.at)
  const found = caseOf(facts)
  switch (found) {
    case 'left out':
      return { state: present.state, cause: 'left out' }
    case 'depends on the receiver':
      return { state: 'unknown', cause: 'failing now', ...defined({ error }) }
    case 'depends on the rate limit':
      return { state: 'unknown', cause: 'rate limit' }
    case 'still waiting':
      return { state: 'waiting', ...upcoming(next, false) }
    case 'acknowledged':
      return { state: 'notified', ...known, isAcknowledged: true }
    case 'nothing sent meanwhile':
      return { state: 'notified', ...defined({ at: notifiedAt }), ...known, ...upcoming(next, true) }
    case 'sent at an unknown time':
      return { state: 'notified', ...known }
    case 'sent meanwhile':
      return {
        state: 'notified',
        ...(around?.last && { at: isoTime(around.last.at) }),
        ...upcoming(around?.next, true),
      }
    default:
      return found satisfies never
  }
}

function caseOf(facts: LaterFacts): LaterCase {
  const { at, present, error, next, around, hasRateLimit, isAcknowledged, isRotaMember } = facts
  const hasAlert = present.notifiedAt !== undefined
  const isFailing = error !== undefined || present.state === 'sending'
  const isDue = next !== undefined && next.at <= at
  if (present.cause === 'left out') return 'left out'
  if (!hasAlert && isFailing) return 'depends on the receiver'
  if (!hasAlert && (present.state !== 'waiting' || (isDue && hasRateLimit))) return 'depends on the rate limit'
  if (!hasAlert && !isDue) return 'still waiting'
  // A member may get an acknowledged alert in an earlier shift, and then does not get it again.
  if (isAcknowledged && (hasAlert || isRotaMember)) return 'acknowledged'
  if (next !== undefined && !isDue) return 'nothing sent meanwhile'
  return hasRateLimit || isFailing || around?.last === undefined ? 'sent at an unknown time' : 'sent meanwhile'
}
