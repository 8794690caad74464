// A step is paged when its group has had unanswered alerts for `after`, whichever they were, and not earlier. No alert
// waits longer than `after` itself.

import { maxHeadStart, retryInterval } from '../../../src/model/longest-waits.ts'
import type { Receiver, Setup } from '../scenario.ts'
import type { Message } from '../trace.ts'
import { type Delays, neededFor, sumOf } from './allowances.ts'
import { areGrouped, chainOf, endpointsOf, receiverOf, routesOf, stepsOf } from './answers.ts'
import { accepts, type Evidence, names } from './evidence.ts'
import { mayBeSuppressedOn, type Stretch, stretches, type View } from './knowledge.ts'
import { findFault, stepMessages } from './steps-in-order.ts'
import { certainRuns, lastLongGap, longestWait } from './waits.ts'

export function* stepsOnTime(evidence: Evidence): Generator<string> {
  if (evidence.trace.scenario.setup.escalate === undefined) return
  for (const step of stepMessages(evidence)) {
    const problem = findFault(step, (alert) => whyEarly(evidence, step.message, alert))
    if (problem !== undefined) yield `${evidence.describe(step.message)} ${problem}`
  }
  yield* findIgnoredRequests(evidence)
  for (const member of evidence.views.keys())
    for (const alert of evidence.alerts)
      for (const from of new Set(
        evidence.setups.flatMap((setup) => routesOf(setup, alert).map(({ receiver }) => receiver)),
      ))
        for (const way of [0, 1]) yield* findLate(evidence, { member, alert, from, way })
}

/** The receivers that the response to *Escalate now* names are tried at once, unless they have the alert. */
function* findIgnoredRequests(evidence: Evidence): Generator<string> {
  for (const event of evidence.trace.events) {
    if (event.type !== 'escalated') continue
    const { at, member, alert, receivers } = event
    const deadline = at + evidence.lag + 2 * maxHeadStart
    const [view, ...later] = evidence.viewsDuring(member, at, deadline)
    if (!view?.isActive || later.length > 0 || deadline >= evidence.trace.end) continue
    for (const receiver of receivers) {
      const isTried = (each: Message) =>
        receiverOf(each.endpoint) === receiver &&
        each.at <= deadline &&
        (each.firing.includes(alert) || each.isCut || each.answer !== 200)
      if (!evidence.trace.messages.some(isTried))
        yield `${alert} was escalated at ${evidence.time(at)}, and ${receiver} is not paged`
    }
  }
}

function whyEarly(
  evidence: Evidence,
  { at, endpoint, escalatedFrom, isDigest }: Message,
  alert: string,
): string | undefined {
  const step = receiverOf(endpoint) === 'deputy' ? 'second' : receiverOf(endpoint)
  const from = isDigest ? undefined : escalatedFrom
  const steps = evidence.setups.flatMap((setup) =>
    routesOf(setup, alert).flatMap((route) =>
      (from ?? route.receiver) === route.receiver ? stepsOf(setup, route) : [],
    ),
  )
  const earliest = firstNotification(evidence, { alert, from, before: at })
  const waited = longestWait(evidence, { alert, from, earliest, at }) + evidence.lag
  return steps.some(({ after, receiver }) => receiver === step && after * 1000 <= waited)
    ? undefined
    : `has ${alert} too early`
}

/**
 * Returns when the very first notification of an alert's group was due. Returns 0 if anything may have come between its
 * flush and its message.
 */
function firstNotification(
  evidence: Evidence,
  { alert, from, before }: { readonly alert: string; readonly from: string | undefined; readonly before: number },
): number {
  const { messages, events, scenario } = evidence.trace
  const own = messages.filter(({ endpoint, at }) => receiverOf(endpoint) === from && at <= before)
  if (own.some(({ isCut }) => isCut) || evidence.hasSeveralWays(alert, from ?? '')) return 0
  const first = own.find((message) =>
    evidence.alerts.some((other) => areGrouped(scenario.setup, alert, other) && names(message, other)),
  )
  if (first === undefined || scenario.members > 1 || chainOf(scenario.setup, from ?? '')[0]?.limit) return 0
  const isDisturbed = events.some(({ type, at }) => ['reloaded', 'stopped', 'answers'].includes(type) && at <= first.at)
  return isDisturbed ? 0 : first.at
}

interface Wait {
  readonly member: number
  readonly alert: string
  /** The receiver of the route. */
  readonly from: string
  /** Which of the alert's routes to that receiver, from 0. */
  readonly way: number
}

function* findLate(evidence: Evidence, wait: Wait): Generator<string> {
  const { member, alert, from, way } = wait
  const routeIn = (setup: Setup) => routesOf(setup, alert).filter(({ receiver }) => receiver === from)[way]
  if (!evidence.setups.some(routeIn)) return
  const views = evidence.views[member] ?? []
  const isUnanswered = (view: View, alert: string): boolean =>
    view.isActive &&
    !view.isPartitioned &&
    view.firing.has(alert) &&
    !view.mayBeAcknowledged.has(alert) &&
    [routeIn(view.setup)].some((route) => route && !mayBeSuppressedOn(view, alert, route))
  const waitsOf = (alert: string) =>
    [...new Set(views.map(({ episodes }) => episodes.get(alert)))]
      .flatMap((since) => stretches(views, (view) => view.episodes.get(alert) === since && isUnanswered(view, alert)))
      .map((stretch) => ({ alert, stretch, at: latestStart(evidence, { ...wait, alert }, stretch) }))
      .filter(({ stretch, at }) => at < stretch.to)
  const own = waitsOf(alert)
  if (own.length === 0) return
  const grouped = evidence.alerts.filter((other) => areGrouped(evidence.trace.scenario.setup, alert, other))
  const starts = grouped.flatMap(waitsOf).sort((one, other) => one.at - other.at)
  const runs = certainRuns(evidence, member, { alert, isUnanswered, starts })
  for (const { stretch, at: start } of own) {
    // An end that no flush has seen is none for the receivers.
    const gaps = stretches(views, (view) => !view.mayFire.has(alert) && view.isActive && view.to <= stretch.from)
    const lastEnd = gaps.findLast((gap) => gap.to - gap.from > evidence.flushTime(gap.setup))?.to ?? 0
    const lastGap = lastLongGap(evidence, { alert, from, at: stretch.from })
    // Whoever has called a later step is not paged again.
    const episode = evidence.hasEvent(['escalated'], lastGap, stretch.to) ? lastEnd : Math.max(lastEnd, lastGap)
    for (const { after, receiver: name } of stepsOf(stretch.setup, routeIn(stretch.setup) ?? { receiver: from })) {
      const receiver = chainOf(stretch.setup, name)[0] as Receiver
      const withGroup = runs.flatMap(({ from, to, since }) => {
        const at = Math.max(start, from, since + after * 1000)
        return at + evidence.lag < to ? at : []
      })
      const dueAt = Math.min(start + after * 1000, ...withGroup)
      const mayBeHeld = (endpoint: string) =>
        dueAt + 2 * maxHeadStart >= evidence.undisturbedUntil ||
        [dueAt - 1, dueAt, dueAt + 2 * maxHeadStart].some((at) => evidence.isLimitReached(receiver, endpoint, at))
      const isPlain =
        !(receiver.limit && endpointsOf(receiver).some(mayBeHeld)) &&
        !evidence.trace.messages.some(
          ({ endpoint, answer, at }) => receiverOf(endpoint) === receiver.name && answer !== 200 && at <= dueAt,
        )
      const delays: Delays = [
        ['the head start before a step', headStart(evidence, from, dueAt)],
        ...evidence.turn,
        ...(isPlain ? [] : evidence.delaysOf(receiver, dueAt)),
      ]
      const onTime = dueAt + 2000
      const deadline = onTime + sumOf(delays)
      if (onTime >= stretch.to) continue
      for (const endpoint of endpointsOf(receiver)) {
        const pages = evidence.accepted.filter(
          (each) =>
            each.endpoint === endpoint &&
            each.at <= deadline &&
            (each.escalatedFrom === from || each.isDigest || deadline >= evidence.undisturbedUntil) &&
            (each.firing.includes(alert) || each.isCut),
        )
        const own = pages.filter(({ at }) => at >= episode)
        const page = own.find(({ firing }) => firing.includes(alert)) ?? own[0]
        if (page !== undefined) {
          evidence.allow(neededFor(page.at - onTime, delays))
          if (!page.firing.includes(alert)) evidence.allow('no room in the message')
          const hasDipped = ({ at }: Message) => gaps.some((gap) => at < gap.to)
          if (own.every(hasDipped)) evidence.allow('back before a flush')
          continue
        }
        const works = (view: View) => accepts(view, endpoint, member)
        // What another member has sent during a partition, or before a restart, may belong to an episode that this one
        // never saw end.
        const wasAlone =
          evidence.trace.scenario.members > 1 &&
          (evidence.hasLostDisk(0, deadline) ||
            views.some((view) => view.from < deadline && (view.isPartitioned || !view.isUp)))
        if (!evidence.viewsDuring(member, dueAt - retryInterval, deadline).every(works))
          evidence.allow('the receiver fails')
        else if (deadline >= stretch.to) evidence.allow(neededFor(stretch.to - onTime, delays))
        else if (wasAlone && pages.length > 0) evidence.allow('an instance decides alone')
        else
          yield `${alert} has waited from ${evidence.time(start)}, and ${endpoint} is not paged by ${evidence.time(deadline)}`
      }
    }
  }
}

function headStart(evidence: Evidence, from: string, dueAt: number): number {
  // A flush also waits for its resolutions to former members of a step's rota.
  const isToFormerMember = (each: Message) =>
    each.escalatedFrom === from && each.firing.length === 0 && evidence.isEverOffCall(each, each.at, each.at)
  const isOfFlush = (each: Message) => receiverOf(each.endpoint) === from || each.isFallback || isToFormerMember(each)
  const isUnderWay = ({ at, answer, isDigest }: Message) =>
    (answer !== 200 || isDigest) && at <= dueAt + 1000 && at > dueAt - retryInterval
  return evidence.trace.messages.some((each) => isUnderWay(each) && isOfFlush(each)) ? maxHeadStart : 0
}

/**
 * Returns when the wait of a stretch has certainly begun: at its start if the receiver had been notified, and otherwise
 * with the first flush in it.
 */
function latestStart(evidence: Evidence, { member, alert, from }: Wait, stretch: Stretch): number {
  const episode = evidence.viewsDuring(member, stretch.from, stretch.from)[0]?.episodes.get(alert)
  const isUnbroken = (at: number): boolean =>
    evidence
      .viewsDuring(member, at - evidence.lag, Math.max(at, stretch.from))
      .every(
        (view) =>
          view.isUp && view.setup === stretch.setup && view.firing.has(alert) && view.episodes.get(alert) === episode,
      )
  const first = evidence.trace.messages.find(
    (message) =>
      receiverOf(message.endpoint) === from &&
      message.member === member &&
      message.firing.includes(alert) &&
      !message.isDigest &&
      !evidence.isRetry(message) &&
      !message.escalatedFrom &&
      !evidence.isResent(message) &&
      !evidence.hasSeveralWays(alert, from) &&
      isUnbroken(message.at),
  )
  return Math.min(
    stretch.from + evidence.flushTime(stretch.setup),
    Math.max(stretch.from, first?.at ?? Number.POSITIVE_INFINITY),
  )
}
