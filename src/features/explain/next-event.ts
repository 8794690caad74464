// The field `next` of a row.

import type { Forecast } from '../../alerting/explain/forecast.ts'
import { isoTime } from '../../api/tocsin/iso-time.ts'
import type { Instant } from '../../model/time/instant.ts'
import type { Outcome } from './outcome.ts'

type NextEvent = NonNullable<Outcome['next']>['event']

/** Returns what a forecast message is to its receiver. `isKnown` says whether the receiver has the alert by then. */
export function eventOf(
  { by, reason }: Forecast,
  { hasEnded, isKnown }: { readonly hasEnded: boolean; readonly isKnown: boolean },
): NextEvent {
  if (by !== 'flush') return by
  if (hasEnded) return 'end'
  return isKnown && reason === 'repeat interval elapsed' ? 'repetition' : 'notification'
}

/** Returns the field, to be spread into a row. */
export function nextOf(event: NextEvent, at?: Instant): Pick<Outcome, 'next'> {
  return { next: { event, ...(at !== undefined && { at: isoTime(at) }) } }
}
