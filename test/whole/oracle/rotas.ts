// Only the person who is on call in a rota is paged, and at a handover the new one is sent what fires at once. The
// other checks take a rota for one receiver, so they show that its escalation timer runs on.

import { maxHeadStart, retryInterval } from '../../../src/model/longest-waits.ts'
import { stepReceivers, teams } from '../scenario.ts'
import type { Message } from '../trace.ts'
import { chainOf, endpointsOf, receiverOf, routesOf } from './answers.ts'
import { type Evidence, longestBackoff } from './evidence.ts'
import { mayBeSuppressedOn, type View } from './knowledge.ts'

export function* onlyOnCall(evidence: Evidence): Generator<string> {
  for (const message of evidence.trace.messages) {
    const { at, member, endpoint, person, firing } = message
    if (person === undefined || !firing.some((alert) => alert in teams) || evidence.isResent(message)) continue
    // An attempt may have waited for a slow one.
    const views = evidence.possibleViews(member, at - evidence.lag - 7000, at)
    if (!views.some(({ onCall }) => [undefined, person].includes(onCall.get(receiverOf(endpoint)))))
      yield `${evidence.describe(message)} pages someone who is not on call`
  }
}

/**
 * On a single server, whatever the former person has got, and no one has answered since, reaches the new one within
 * seconds.
 */
export function* promptHandovers(evidence: Evidence): Generator<string> {
  const [views = [], ...others] = evidence.views
  if (others.length > 0) return
  for (const [index, view] of views.entries()) {
    for (const [rota, person] of view.onCall) {
      const former = views[index - 1]?.onCall.get(rota)
      const [receiver] = chainOf(view.setup, rota)
      if (former === undefined || former === person || receiver === undefined) continue
      const deadline = view.from + 2 * maxHeadStart
      for (const endpoint of endpointsOf(receiver)) {
        const own = evidence.trace.messages.filter((each) => each.endpoint === endpoint && each.at <= deadline)
        const last = own.findLast(
          (each) => each.person === former && each.confirmedAt && !each.isFallback && !each.isDigest,
        )
        const sent = own.filter((each) => each.person === person && each.at >= view.from)
        const isSent = (alert: string) => sent.some(({ firing }) => firing.includes(alert))
        const missing = last?.firing.find(
          (alert) => alert in teams && isStillOpen(evidence, last, alert, deadline) && !isSent(alert),
        )
        const stays = evidence.viewsDuring(0, view.from, deadline).every(({ onCall }) => onCall.get(rota) === person)
        if (missing === undefined || !stays) continue
        if (own.some(({ at, answer }) => answer !== 200 && at > view.from - retryInterval - longestBackoff))
          evidence.allow('the receiver has just failed')
        else if ([view.from, deadline].some((at) => evidence.isLimitReached(receiver, endpoint, at, person)))
          evidence.allow('rate limit')
        else if (sent.some(({ isCut }) => isCut)) evidence.allow('no room in the message')
        else
          yield `${person} comes on call at ${evidence.time(view.from)}, and ${endpoint} is not sent ${missing} at once`
      }
    }
  }
}

/** Whether nothing has happened to the alert of a message, or to the server, until a time. */
function isStillOpen(evidence: Evidence, { at, endpoint }: Message, alert: string, until: number): boolean {
  const views = evidence.viewsDuring(0, at - retryInterval, until)
  const isStep = stepReceivers.includes(receiverOf(endpoint))
  // A step's message waits for that to the route's receiver.
  const hasTrouble = evidence.troubled.some((each) => at - retryInterval < each.at && each.at <= until)
  const isOpen = (view: View): boolean =>
    view.isActive &&
    view.setup === views[0]?.setup &&
    (view.to <= at - 1000 ||
      (view.firing.has(alert) &&
        (view.episodes.get(alert) ?? 0) < at &&
        !view.mayBeAcknowledged.has(alert) &&
        !routesOf(view.setup, alert).some((route) => mayBeSuppressedOn(view, alert, route))))
  return until < evidence.trace.end && views.every(isOpen) && !(isStep && hasTrouble)
}
