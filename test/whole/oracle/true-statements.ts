// Checks what Tocsin says about notifications outside of explanations: the countdown of a group, the page of a link,
// and the history.

import { retryInterval } from '../../../src/model/longest-waits.ts'
import { teams } from '../scenario.ts'
import type { Countdown, HistoryEntry, LinkPage, Message } from '../trace.ts'
import { areGrouped, chainOf, endpointsOf, receiverOf, routesOf } from './answers.ts'
import { accepts, type Evidence, longestBackoff, names } from './evidence.ts'
import { isSuppressed, mayBeUnconfirmed, type View } from './knowledge.ts'

export function* trueStatements(evidence: Evidence): Generator<string> {
  const { countdowns, pages, histories } = evidence.trace
  for (const countdown of countdowns) {
    const { askedAt, receiver, alerts, at } = countdown
    const fault = countdownFault(evidence, countdown)
    if (fault)
      yield `at ${evidence.time(askedAt)}, the page announces ${alerts} to ${receiver} for ${evidence.time(at)}, but ${fault}`
  }
  for (const page of pages) {
    const fault = pageFault(evidence, page) ?? offerFault(evidence, page)
    if (fault)
      yield `at ${evidence.time(page.askedAt)}, the link of ${evidence.describe(page.message)} at member ${page.member} ${fault}`
  }
  for (const [member, entries] of histories.entries()) {
    for (const entry of entries) {
      const fault = entryFault(evidence, entry)
      if (fault)
        yield `the history of member ${member} says at ${evidence.time(entry.at)} "${entry.text}", but ${fault}`
    }
  }
}

/** While nothing happens and the receiver works, no message comes earlier than announced, and one comes then. */
function countdownFault(evidence: Evidence, { askedAt, member, receiver, alerts, at }: Countdown): string | undefined {
  const { events, end } = evidence.trace
  const setup = evidence.setupAt(askedAt, member)
  const [own] = chainOf(setup, receiver)
  const [first = ''] = alerts
  if (at < askedAt - 1000) return 'that is in the past'
  // Other members flush at other times. A schedule creates its silences as it goes.
  const isOpen =
    evidence.views.length > 1 || events.some((event) => event.type === 'accepted' && event.kind === 'schedule')
  if (own === undefined || isOpen || evidence.hasSeveralWays(first, receiver) || !(first in teams)) return undefined
  const isCalm = (until: number): boolean => {
    const views = evidence.viewsDuring(member, askedAt, until)
    const isSame = (view: View) =>
      view.mayFire.symmetricDifference(views[0]?.firing ?? new Set()).size === 0 &&
      !alerts.some((alert) => mayBeUnconfirmed(view, alert))
    return (
      until < end &&
      !events.some((event) => event.at >= askedAt && event.at <= until) &&
      views.every((view) => isSame(view) && endpointsOf(own).every((each) => accepts(view, each, member))) &&
      !evidence.troubled.some(
        (each) =>
          receiverOf(each.endpoint) === receiver &&
          each.at > askedAt - retryInterval - longestBackoff &&
          each.at <= until,
      )
    )
  }
  const isOfGroup = (message: Message) =>
    receiverOf(message.endpoint) === receiver &&
    message.at > askedAt &&
    // The countdown is about whoever is on call.
    !evidence.isEverOffCall(message, message.at, message.at) &&
    evidence.alerts.some((alert) => areGrouped(setup, first, alert) && names(message, alert))
  const next = evidence.accepted.find(isOfGroup)
  // A digest may still have ends that have left the group.
  const isUnsentChange = next && (!next.isDigest || alerts.some((alert) => next.firing.includes(alert)))
  if (isUnsentChange && next.at < at - 1000 && isCalm(next.at)) return `${evidence.describe(next)} comes first`
  // Other groups may use up the window until then.
  const per = (own.limit?.per ?? 0) * 1000
  const deadline = (per === 0 ? at : Math.ceil((at + 1) / per) * per) + 1000
  const isLeftOut =
    per > 0 &&
    evidence
      .viewsDuring(member, at, deadline)
      .some((view) => alerts.some((alert) => isSuppressed(view, alert, receiver)))
  const isCut = endpointsOf(own).some((each) => evidence.mayCut(each))
  return (next?.at ?? end) > deadline && !isLeftOut && !isCut && isCalm(deadline) ? 'nothing comes by then' : undefined
}

/** The page lists only those who have accepted a message with one of its alerts, and all who have in this episode. */
function pageFault(evidence: Evidence, { askedAt, member, alerts, notified }: LinkPage): string | undefined {
  const hasAlert = (message: Message) => alerts.some((alert) => message.firing.includes(alert))
  for (const { receiver, at } of notified) {
    const isThen = (message: Message) =>
      receiverOf(message.endpoint) === receiver &&
      (at === undefined ? message.at <= askedAt : Math.abs((message.confirmedAt ?? 0) - at) < 1100) &&
      (hasAlert(message) || message.isCut)
    if (!evidence.accepted.some(isThen))
      return `says that ${receiver} was notified ${at ? `at ${evidence.time(at)}` : 'earlier'}`
  }
  const isRemembered = ({ at, confirmedAt = askedAt, firing }: Message, alert: string): boolean => {
    // A digest may have been held for an hour.
    const views = evidence.allDuring(at - 3_600_000 - retryInterval, askedAt)
    const { setup, episodes } = evidence.viewsDuring(member, askedAt, askedAt)[0] as View
    const [route, ...others] = routesOf(setup, alert)
    const isUnchanged = (view: View) =>
      view.setup === setup &&
      !view.isPartitioned &&
      (view.to <= at - retryInterval || (view.isUp && !isSuppressed(view, alert, route?.receiver ?? '')))
    const isOfEpisode = (episodes.get(alert) ?? askedAt) < at - (evidence.lag - 1000)
    return (
      firing.includes(alert) &&
      confirmedAt + evidence.lag < askedAt &&
      others.length === 0 &&
      isOfEpisode &&
      views.every(isUnchanged)
    )
  }
  const isAfterOutage = ({ endpoint, at }: Message): boolean =>
    evidence.troubled.some((each) => each.endpoint === endpoint && Math.abs(at - each.at) < 2 * retryInterval)
  const missing = evidence.accepted.find(
    (message) =>
      message.at < askedAt &&
      !notified.some(({ receiver }) => receiver === receiverOf(message.endpoint)) &&
      !evidence.isRetry(message) &&
      // The notification log links a group only to its latest digest.
      !(message.isDigest && (message.isFallback || isAfterOutage(message))) &&
      alerts.some((alert) => isRemembered(message, alert)),
  )
  return missing && `leaves out ${evidence.describe(missing)}`
}

/** The page offers the alerts of the message that have fired ever since. */
function offerFault(evidence: Evidence, { askedAt, member, message, alerts }: LinkPage): string | undefined {
  const { at, confirmedAt = askedAt, firing } = message
  if (confirmedAt + evidence.lag >= askedAt || evidence.hasLostDisk(at, askedAt)) return undefined
  // A member that has no group with this link needs the sender's notification log.
  if (
    (message.isDigest || evidence.setups.length > 1) &&
    !evidence.knowsOf({ member, at: askedAt - evidence.lag }, message)
  )
    return undefined
  const lasts = (alert: string) =>
    evidence
      .allDuring(at, askedAt)
      .every((view) => !view.isPartitioned && view.firing.has(alert) && !isSuppressed(view, alert, ''))
  const missing = firing.find((alert) => !alerts.includes(alert) && lasts(alert))
  return missing && `does not offer ${missing}`
}

function entryFault(evidence: Evidence, { at, kind, endpoint, alerts, text }: HistoryEntry): string | undefined {
  // The history has whole milliseconds.
  const earlier = evidence.trace.messages.filter((message) => message.endpoint === endpoint && message.at < at + 1)
  if (kind === 'notification sent')
    return earlier.some(({ confirmedAt = 0 }) => Math.abs(confirmedAt - at) < 1100)
      ? undefined
      : 'it accepted nothing then'
  const hasLimit = evidence.allDuring(0, at).some(({ setup }) => chainOf(setup, receiverOf(endpoint))[0]?.limit)
  if (kind === 'notification held') return hasLimit ? undefined : 'there was no rate limit'
  const isOfGroup = (message: Message) =>
    message.isCut ||
    evidence.alerts.some(
      (other) => names(message, other) && alerts.some((alert) => areGrouped({ groupBy: 'team' }, alert, other)),
    )
  const isAlert = alerts.some((alert) => alert in teams)
  return text.includes('notified again') && isAlert && !hasLimit && !earlier.some(isOfGroup)
    ? 'it had never been notified'
    : undefined
}
