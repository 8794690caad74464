// The route's receiver is tried before any step, also for a repeat and after an acknowledgement or a long suppression.
// No step is woken for an alert that has resolved or was answered, not even by a retry.

import { retryInterval } from '../../../src/model/longest-waits.ts'
import { stepReceivers, teams } from '../scenario.ts'
import { isAccepted, type Message } from '../trace.ts'
import { receiverOf, routesOf, stepsOf } from './answers.ts'
import { type Evidence, longestBackoff } from './evidence.ts'
import type { View } from './knowledge.ts'
import { lastLongGap } from './waits.ts'

/** The message of a step. */
export interface StepMessage {
  readonly message: Message
  /** All earlier messages. */
  readonly earlier: readonly Message[]
  /** The last one that the integration has accepted under the same key. */
  readonly previous: Message | undefined
  readonly firing: readonly string[]
  /** Those of `firing` that the integration does not have as firing. Each of them is a page. */
  readonly added: readonly string[]
  /** Whether it has neither a new alert nor an end. One of its alerts is then the reason for it. */
  readonly isRepeat: boolean
}

/** Yields the messages of steps. Those that have left alerts out do not show their reason. */
export function* stepMessages(evidence: Evidence): Generator<StepMessage> {
  const { messages } = evidence.trace
  for (const [index, message] of messages.entries()) {
    if (!isEscalation(evidence, message) || message.isCut) continue
    const earlier = messages.slice(0, index)
    const own = earlier.filter(
      (each) => each.endpoint === message.endpoint && each.person === message.person && isAccepted(each),
    )
    const previous = own.findLast(({ key }) => key === message.key)
    const firing = message.firing.filter((alert) => alert in teams)
    const isKnown = (alert: string) =>
      own.some(
        (each) =>
          (each === previous || each.isDigest || message.isDigest || evidence.views.length > 1) &&
          (each.isCut || each.firing.includes(alert)),
      )
    const added = firing.filter((alert) => !isKnown(alert))
    yield {
      message,
      earlier,
      previous,
      firing,
      added,
      isRepeat: added.length + message.resolved.length === 0 && firing.length > 0,
    }
  }
}

/** Returns what is wrong with one of the pages of a message, or with all alerts of a repeat. */
export function findFault(
  { added, firing, isRepeat }: StepMessage,
  faultOf: (alert: string) => string | undefined,
): string | undefined {
  const faults = (isRepeat ? firing : added).map(faultOf)
  return isRepeat && faults.includes(undefined) ? undefined : faults.find(Boolean)
}

export function* stepsInOrder(evidence: Evidence): Generator<string> {
  for (const message of evidence.accepted)
    if (wakesReceiverInVain(evidence, message)) yield `${evidence.describe(message)} pages for what has resolved`
  for (const step of stepMessages(evidence)) {
    const { message, earlier } = step
    const fault = findFault(
      step,
      (alert) => whyInVain(evidence, message, alert) ?? whyOutOfOrder(evidence, step, alert),
    )
    if (fault !== undefined) yield `${evidence.describe(message)} ${fault}`
    const hasGot = (alert: string) =>
      earlier.some(
        (each) => each.endpoint === message.endpoint && isAccepted(each) && (each.isCut || each.firing.includes(alert)),
      )
    const closesIncident = step.previous?.isFiring === true
    if (
      !closesIncident &&
      step.firing.length === 0 &&
      message.resolved.some((alert) => alert in teams) &&
      !message.resolved.some(hasGot)
    )
      yield `${evidence.describe(message)} has only ends of alerts that it never got`
  }
}

/**
 * A first attempt may follow its flush late: after a slow response, or when the turn comes from a member that hangs.
 */
function wakesReceiverInVain(evidence: Evidence, { at, firing, escalatedFrom, isCut }: Message): boolean {
  if (escalatedFrom !== undefined || isCut || firing.length === 0 || evidence.views.length > 1) return false
  const escalates = (alert: string) =>
    evidence.setups.every((setup) => routesOf(setup, alert).every((route) => stepsOf(setup, route).length > 0))
  const isOver = (alert: string) => evidence.allDuring(at - 7000, at).every(({ mayFire }) => !mayFire.has(alert))
  return firing.every((alert) => alert in teams && escalates(alert) && isOver(alert))
}

/** Whether all alerts of a message have come by a step. A digest does not say that for each alert. */
function isEscalation({ setups }: Evidence, { endpoint, escalatedFrom, isDigest }: Message): boolean {
  if (!isDigest) return escalatedFrom !== undefined
  const hasRoute = setups.some(({ routes = [] }) => routes.some(({ receiver }) => receiver === 'second'))
  return stepReceivers.includes(receiverOf(endpoint)) && (receiverOf(endpoint) === 'lead' || !hasRoute)
}

function whyInVain(evidence: Evidence, { at, member }: Message, alert: string): string | undefined {
  const views = evidence.possibleViews(member, at - evidence.lag - 1, at)
  if (views.every(({ mayFire }) => !mayFire.has(alert))) return `pages for ${alert}, which has resolved`
  const isAnswered = views.every(({ acknowledged, silenced }) => acknowledged.has(alert) || silenced.has(alert))
  return isAnswered ? `pages for ${alert}, which is answered` : undefined
}

function whyOutOfOrder(
  evidence: Evidence,
  { message, earlier, previous, isRepeat }: StepMessage,
  alert: string,
): string | undefined {
  const { at, member, escalatedFrom, isDigest, isFallback } = message
  const routeReceivers = isDigest
    ? evidence.setups.flatMap((setup) => routesOf(setup, alert).map(({ receiver }) => receiver))
    : [escalatedFrom]
  const isTried = (since: number) =>
    earlier.some(
      (each) =>
        routeReceivers.includes(receiverOf(each.endpoint)) &&
        // A step does not wait for a receiver that is down.
        (each.answer === 200
          ? each.at >= since && (each.isCut || each.firing.includes(alert))
          : each.at >= since - retryInterval - longestBackoff),
    )
  const gapEnd = isDigest ? 0 : lastLongGap(evidence, { alert, from: escalatedFrom, at })
  // Whoever has acknowledged an alert and then escalates it is not paged, also if it was suppressed in between.
  const isPassedOn = evidence.trace.events.some(
    (event) =>
      event.type === 'escalated' &&
      gapEnd <= event.at &&
      event.at <= at &&
      evidence.allDuring(event.at - 1, event.at - 1).some(({ mayBeAcknowledged }) => mayBeAcknowledged.has(alert)),
  )
  if (!isTried(isPassedOn ? 0 : gapEnd)) return `comes before the route's receiver has been tried for ${alert}`
  const views = evidence.viewsDuring(member, 0, at - evidence.lag)
  const changes = evidence.trace.events.flatMap((event) =>
    event.type === 'accepted' && event.kind === 'acknowledgement' && event.alert === alert ? event : [],
  )
  // Beyond a partition, or while this member was down, the acknowledgement may have ended, and the route's receiver
  // been paged.
  const answer = views.findLast(
    (view) =>
      view.isActive &&
      view.firing.has(alert) &&
      view.acknowledged.has(alert) &&
      (changes.findLast((change) => change.at <= view.from)?.until ?? 0) > view.from &&
      evidence.allDuring(view.from, view.from).every((each) => !each.isUp || each.acknowledged.has(alert)),
  )
  // Steps that a reload adds later know nothing of it, nor does anyone if it has gone with the only disk that had it.
  const hadSteps = ({ setup }: View) =>
    routesOf(setup, alert).some((route) => routeReceivers.includes(route.receiver) && stepsOf(setup, route).length > 0)
  if (
    answer !== undefined &&
    hadSteps(answer) &&
    answer.to <= at &&
    // Whoever escalates an alert is not paged for that.
    !evidence.hasEvent(['escalated'], answer.from, at) &&
    !isTried(answer.to - evidence.lag)
  ) {
    const upAt = evidence.viewsDuring(member, answer.to, at).find(({ isUp }) => isUp)?.from ?? at
    if (!evidence.allow(evidence.hasLostDisk(answer.to, upAt) ? 'an instance decides alone' : undefined))
      return `bypasses whoever had acknowledged ${alert} until ${evidence.time(answer.to)}`
  }
  const isPlainRepeat =
    isRepeat &&
    !isDigest &&
    !isFallback &&
    previous?.confirmedAt !== undefined &&
    previous.firing.includes(alert) &&
    at - previous.at >= evidence.setupAt(at, member).repeatInterval * 1000
  return isPlainRepeat && !isTried(previous.at + 1)
    ? `repeats ${alert} before the route's receiver has got its repeat`
    : undefined
}
