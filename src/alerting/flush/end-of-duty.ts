// Finds the last chance to send a digest before its receiver goes off duty. A receiver is on duty for a notification
// while the route is not muted and, in a rota, while it is on call. A digest drops the alerts for which it is not.

import { fallbackFor } from '../../model/delivery-path.ts'
import type { Notification } from '../../model/notification.ts'
import { type Duration, type Instant, minute } from '../../model/time/instant.ts'
import { boundaries, intervalsOf, isActiveAt, type TimeIntervals } from '../pipeline/time-intervals.ts'
import type { RotaStore } from '../rotas/rota-store.ts'

/** How long before the end of a duty its digest is due: enough for some retries, or for the turns of a cluster. */
const digestLead: Duration = minute

interface Sources {
  readonly timeIntervals: TimeIntervals
  readonly rotas: Pick<RotaStore, 'dutyAt'>
}

/** See `CurrentState.lastMinuteOnDuty`. */
export function lastMinuteOnDuty(
  notification: Notification,
  dueAt: Instant,
  { timeIntervals, rotas }: Sources,
): Instant | undefined {
  const { path, receiver, now } = notification
  const isActive = (at: Instant): boolean => isActiveAt(notification, timeIntervals, at)
  const lastMinuteBefore = (limit: Instant): Instant | undefined => {
    const times = [...boundaries(intervalsOf([notification], timeIntervals), { first: now, last: limit }), limit]
    const end = times.findLast((at) => at - digestLead > now && isActive(at - 1) && isActive(at - digestLead))
    return end && end - digestLead
  }
  // A fallback stands in for a member only while that member is on call.
  const member = fallbackFor(path) ?? receiver
  const dutyAt = (at: Instant) => path.rota && rotas.dutyAt(path.rota.name, at)
  const isOnCall = (at: Instant): boolean => path.rota === undefined || dutyAt(at)?.receiver === member
  if (isOnCall(dueAt)) {
    const beforeMute = isActive(dueAt) ? undefined : lastMinuteBefore(dueAt)
    if (beforeMute === undefined || isOnCall(beforeMute)) return beforeMute
  }
  const shift = dutyAt(now)
  return shift?.receiver === member ? lastMinuteBefore(Math.min(shift.endsAt, dueAt)) : undefined
}
