// When may an alert that a rate limit holds reach no one within one window and a minute? Exception 18 has the cases.

import type { Route } from '../scenario.ts'
import { isChangeOfDuty, type TraceEvent } from '../trace.ts'
import type { AllowanceName } from './allowances.ts'
import { chainOf } from './answers.ts'
import { type Debt, decidesAlone } from './earlier-outages.ts'
import { digestLead, type Evidence } from './evidence.ts'
import { isMuted, mayBeSuppressedOn, mayBeUnconfirmed, type Stretch, type View } from './knowledge.ts'

type HeldDebt = Debt & { readonly route: Omit<Route, 'team'> }

/**
 * Returns the allowance for an alert that no one has got by the deadline, or undefined if there is none.
 * @param stretch the time in which the alert fires, and is not suppressed
 */
export function whyDigestMayDrop(
  evidence: Evidence,
  debt: HeldDebt,
  stretch: Stretch,
  deadline: number,
): AllowanceName | undefined {
  const { member, alert, route } = debt
  const { from } = stretch
  const views = evidence.viewsDuring(member, from, deadline)
  // The members share a digest, and any of them takes out an alert that it suppresses.
  const everywhere = evidence.allDuring(earliestDigest(evidence, debt, stretch), deadline).filter(({ isUp }) => isUp)
  if (everywhere.some((view) => mayBeSuppressedOn(view, alert, { receiver: route.receiver })))
    return 'suppressed when its digest is due'
  const changesDuty = (event: TraceEvent) => isChangeOfDuty(event) && from <= event.at && event.at <= deadline
  if (evidence.trace.events.some(changesDuty) || mayBeHeldInLastMinute(evidence, debt, stretch))
    return 'off duty when its digest is due'
  if (views.some((view) => !view.isActive || mayBeUnconfirmed(view, alert))) return 'reload or restart'
  if (evidence.backoffOf(route.receiver, from, deadline) > 0) return 'the receiver fails'
  return decidesAlone(evidence, { from, to: deadline }) ? 'an instance decides alone' : undefined
}

/**
 * Returns when a digest with the alert is due at the earliest: at the end of the window, or before a duty ends. If the
 * window ends at 11:00, a silence from 10:10 to 10:20 is no reason to drop the alert.
 */
function earliestDigest(evidence: Evidence, debt: HeldDebt, { from, setup }: Stretch): number {
  const per = (chainOf(setup, debt.route.receiver)[0]?.limit?.per ?? 1) * 1000
  const windowEnd = Math.ceil((from - evidence.lag) / per) * per
  const end = endOfDuty(evidence, debt, from, windowEnd)
  return Math.max(from, end === undefined ? windowEnd : end.from - digestLead)
}

/** Returns the first view after `from` in which the route is muted, or someone else is on call. */
function endOfDuty(evidence: Evidence, { member, route }: HeldDebt, from: number, to: number): View | undefined {
  const [first, ...later] = evidence.viewsDuring(member, from, to)
  return later.find(
    (view) => isMuted(view, route) || view.onCall.get(route.receiver) !== first?.onCall.get(route.receiver),
  )
}

/**
 * A handover in that minute is an excuse only if the next member's flush may not find the alert, or may hold it in its
 * own last minute.
 */
function mayBeHeldInLastMinute(evidence: Evidence, debt: HeldDebt, { from, to, setup }: Stretch): boolean {
  const flushTime = evidence.flushTime(setup)
  const endOfDutyAfter = (start: number) => endOfDuty(evidence, debt, start, start + flushTime + digestLead)
  const next = endOfDutyAfter(from)
  return next !== undefined && (next.from + flushTime >= to || endOfDutyAfter(next.from) !== undefined)
}
