// The times and numbers of the configuration hold, on a single server up to its first stop or reload: a repeat comes, a
// rate limit is kept, and a digest, a fallback and a retry wait as long as they have to.

import { maxHeadStart, maxPause } from '../../../src/model/longest-waits.ts'
import { teams } from '../scenario.ts'
import { isAccepted, isChangeOfDuty, type Message } from '../trace.ts'
import { chainOf, endpointsOf, receiverOf, routesOf } from './answers.ts'
import { digestLead, type Evidence, names } from './evidence.ts'
import { isMuted, isSuppressedOn, type View } from './knowledge.ts'

export function* configuredTimes(evidence: Evidence): Generator<string> {
  const messages = evidence.trace.messages.filter(({ at }) => at < evidence.undisturbedUntil)
  for (const [index, message] of messages.entries()) {
    const earlier = messages.slice(0, index)
    const later = evidence.trace.messages.slice(index + 1)
    const problem =
      missingRepeat(evidence, message, later) ??
      missingFallback(evidence, message) ??
      (evidence.isResent(message)
        ? undefined
        : [aboveLimit, earlyDigest, earlyFallback, earlyRetry]
            .map((find) => find(evidence, message, earlier))
            .find(Boolean))
    if (problem !== undefined) yield `${evidence.describe(message)} ${problem}`
  }
}

function isUnansweredDuring(evidence: Evidence, alert: string, from: number, to: number): boolean {
  const views = evidence.viewsDuring(0, from - 1, to)
  return views.every(
    (view) =>
      view.firing.has(alert) &&
      view.episodes.get(alert) === views[0]?.episodes.get(alert) &&
      !view.mayBeAcknowledged.has(alert) &&
      !routesOf(view.setup, alert).some((route) => isSuppressedOn(view, alert, route)),
  )
}

/** A repeat comes with the first flush after `repeat_interval`, also to a step. */
function missingRepeat(evidence: Evidence, message: Message, later: readonly Message[]): string | undefined {
  const { setup } = evidence.trace.scenario
  const { at, confirmedAt, endpoint, firing, isDigest, isFallback, escalatedFrom } = message
  if (confirmedAt === undefined || isDigest || isFallback) return undefined
  const limits = [receiverOf(endpoint), escalatedFrom].map((name) => chainOf(setup, name)[0]?.limit?.per ?? 0)
  const waits = setup.repeatInterval + setup.groupInterval + (limits[0] ?? 0)
  // A step waits while the repeat of the route's receiver is held, and a held message may have begun the interval
  // again.
  if (limits[1] || (limits[0] && !escalatedFrom)) return undefined
  const dueAt = confirmedAt + (waits + (limits[0] ?? 0)) * 1000 + maxHeadStart
  const isMissingAt = (time: number) =>
    time < evidence.undisturbedUntil &&
    firing.some(
      (alert) =>
        alert in teams &&
        !later.some((each) => each.endpoint === endpoint && each.at <= time && (names(each, alert) || each.isCut)) &&
        isUnansweredDuring(evidence, alert, at - setup.groupInterval * 1000, time),
    )
  if (!isMissingAt(dueAt)) return undefined
  // Another group's 429 pauses the service. The repeat is then due when the pause ends.
  let deadline = dueAt
  for (const each of later)
    if (each.endpoint === endpoint && each.answer === 429 && each.at <= deadline)
      deadline = Math.max(deadline, each.at + maxPause + maxHeadStart)
  if (!isMissingAt(deadline) && evidence.allow('the service is paused')) return undefined
  return `is not repeated by ${evidence.time(deadline)}`
}

/** A fallback is tried `fallback_after` after the first failure, and then 10 s after each flush at the latest. */
function missingFallback(evidence: Evidence, failed: Message): string | undefined {
  const { setup } = evidence.trace.scenario
  const [receiver, fallback] = chainOf(setup, receiverOf(failed.endpoint))
  if (
    isAccepted(failed) ||
    failed.isDigest ||
    failed.isFallback ||
    !fallback ||
    fallback.limit ||
    evidence.isResent(failed)
  )
    return undefined
  // A retry repeats what the last flush has found, so after a dip only the next flush counts.
  const isOld = (alert: string) =>
    isUnansweredDuring(evidence, alert, failed.at - setup.groupInterval * 1000, failed.at)
  const flush = evidence.isRetry(failed) && !failed.firing.every(isOld) ? setup.groupInterval : 0
  const dueAt = failed.at + Math.max(flush, receiver?.fallback?.after ?? 0) * 1000 + 11_000
  const { messages } = evidence.trace
  const isMadeUpFor = evidence.accepted.some(
    ({ endpoint, at }) => endpoint === failed.endpoint && at >= failed.at && at <= dueAt,
  )
  if (isMadeUpFor || dueAt >= evidence.undisturbedUntil) return undefined
  // The alert that was the reason for the message may have gone, and the receiver may have the others already.
  const isUnsentChange = (alert: string) =>
    !evidence.accepted.some((each) => each.endpoint === failed.endpoint && each.at < failed.at && names(each, alert))
  const unanswered = failed.firing.filter(
    (each) => each in teams && isUnansweredDuring(evidence, each, failed.at, dueAt),
  )
  const isBack = evidence
    .viewsDuring(0, failed.at, dueAt)
    .some(({ mayFire }) => failed.resolved.some((alert) => mayFire.has(alert)))
  for (const alert of isBack || unanswered.length < failed.firing.length
    ? unanswered.filter(isUnsentChange)
    : unanswered) {
    // A later flush may find the rate limit reached. The delays then add up, and the fallback waits for the digest to
    // fail.
    const heldUntil = receiver?.limit ? dueAt + receiver.limit.per * 1000 : 0
    const isDigested = ({ endpoint, isDigest, at }: Message) =>
      endpoint === failed.endpoint && isDigest && failed.at < at && at <= heldUntil
    if (messages.some((each) => isDigested(each) && names(each, alert))) continue
    const lacking = endpointsOf(fallback).find((endpoint) => {
      const last = messages.findLast(
        (each) => each.endpoint === endpoint && each.at <= dueAt && (names(each, alert) || each.isCut),
      )
      const isDown = evidence.troubled.some((each) => each.endpoint === endpoint && each.at <= dueAt)
      return !isDown && (last === undefined || (!last.isCut && !last.firing.includes(alert)))
    })
    if (lacking !== undefined) return `has failed, and ${lacking} does not have ${alert} by ${evidence.time(dueAt)}`
  }
  return undefined
}

/** A page that a step would otherwise precede may exceed the limit. */
function aboveLimit(evidence: Evidence, message: Message, earlier: readonly Message[]): string | undefined {
  const { setup } = evidence.trace.scenario
  const limit = chainOf(setup, receiverOf(message.endpoint))[0]?.limit
  const counts = (each: Message) =>
    each.endpoint === message.endpoint &&
    each.isFiring &&
    !each.isDigest &&
    isAccepted(each) &&
    !evidence.isResent(each)
  if (limit === undefined || !counts(message) || [setup, ...(setup.routes ?? [])].some(({ escalate }) => escalate))
    return undefined
  const start = message.at - (message.at % (limit.per * 1000))
  // Two routes with one key count once.
  const others = earlier.filter(
    (each) => each.at >= start && counts(each) && !(each.key === message.key && message.at - each.at < 7000),
  )
  return others.length >= limit.notifications ? 'exceeds the rate limit' : undefined
}

function earlyDigest(evidence: Evidence, message: Message): string | undefined {
  const { setup, startDelay } = evidence.trace.scenario
  const { at, isDigest, isFiring, isFallback, endpoint } = message
  const limit = chainOf(setup, receiverOf(endpoint))[0]?.limit
  const isTroubled = evidence.troubled.some((each) => each.endpoint === endpoint && each.at < at)
  if (!isDigest || !isFiring || isFallback || isTroubled || !limit || setup.escalate || startDelay) return undefined
  const windowEnd = Math.ceil(at / (limit.per * 1000)) * limit.per * 1000
  return at === windowEnd || precedesEndOfDuty(evidence, message, windowEnd)
    ? undefined
    : 'is not sent at the end of a window'
}

/** Whether a message comes a minute before a mute time or a handover, and the receiver is off duty at `windowEnd`. */
function precedesEndOfDuty(evidence: Evidence, { at, endpoint }: Message, windowEnd: number): boolean {
  const { setup } = evidence.trace.scenario
  // A later override or reload may change the duty for which the digest was planned.
  if (evidence.trace.events.some((event) => isChangeOfDuty(event) && at <= event.at && event.at <= windowEnd))
    return true
  const viewAt = (time: number) => evidence.viewsDuring(0, time, time).at(-1)
  const isUsed = ({ receiver }: { receiver: string }) =>
    chainOf(setup, receiver).some(({ name }) => name === receiverOf(endpoint))
  return [{ receiver: setup.receivers[0]?.name ?? '' }, ...(setup.routes ?? [])].filter(isUsed).some((route) => {
    const person = viewAt(at)?.onCall.get(route.receiver)
    const isOnDuty = (view: View | undefined) =>
      view !== undefined && !isMuted(view, route) && view.onCall.get(route.receiver) === person
    const end = at + digestLead
    return isOnDuty(viewAt(end - 1)) && !isOnDuty(viewAt(end)) && !isOnDuty(viewAt(windowEnd))
  })
}

function earlyFallback(evidence: Evidence, { at, isFallback, isFiring, endpoint }: Message): string | undefined {
  if (!isFallback || !isFiring) return undefined
  const failing = evidence.trace.scenario.setup.receivers.filter(
    ({ fallback }) => fallback?.receiver === receiverOf(endpoint),
  )
  const isDue = failing.some(({ name, fallback }) =>
    evidence.troubled.some(
      (each) => receiverOf(each.endpoint) === name && each.at + (fallback?.after ?? 0) * 1000 <= at,
    ),
  )
  return isDue ? undefined : 'stands in before fallback_after has passed'
}

/** Only what was under way in the same millisecond may follow a 429 before its Retry-After. */
function earlyRetry(_: Evidence, { at, endpoint, person }: Message, earlier: readonly Message[]): string | undefined {
  const isPaused = earlier.some(
    (each) =>
      each.answer === 429 &&
      each.endpoint === endpoint &&
      each.person === person &&
      each.at < at &&
      at < each.at + maxPause,
  )
  return isPaused && !endpoint.endsWith('email') ? 'does not wait as Retry-After has asked' : undefined
}
