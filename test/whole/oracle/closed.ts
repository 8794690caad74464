// With `send_resolved`, whoever was sent a firing alert is sent its end, and the incident of a group or a digest is
// closed.

import { retryInterval } from '../../../src/model/longest-waits.ts'
import { type Route, stepReceivers, teams } from '../scenario.ts'
import { isAccepted, type Message } from '../trace.ts'
import type { AllowanceName } from './allowances.ts'
import { areGrouped, chainOf, integrationOf, receiverOf, routesOf, wayOf } from './answers.ts'
import { accepts, changesRotas, type Evidence, names } from './evidence.ts'
import {
  closesWhenSuppressed,
  isMuted,
  keepsIncidents,
  mayBeSuppressedOn,
  sendsMutedEnds,
  stretches,
  type View,
} from './knowledge.ts'

export function* whatWasOpenedIsClosed(evidence: Evidence): Generator<string> {
  for (const message of evidence.accepted) {
    if (message.confirmedAt === undefined || evidence.mayCut(message.endpoint)) continue
    const later = evidence.accepted.filter(
      ({ endpoint, person, at }) => endpoint === message.endpoint && person === message.person && at >= message.at,
    )
    const setup = evidence.setupAt(message.at, message.member)
    const groupOf = (some: readonly string[]) =>
      evidence.alerts.filter((other) => some.some((alert) => areGrouped(setup, alert, other)))
    for (const alert of message.firing.filter((name) => name in teams)) {
      if (later.some(({ firing, at }) => at > message.at && firing.includes(alert))) continue
      const own = deadlineFor(evidence, message, [alert])
      const comesLast =
        own && (own.allowance === 'resolved while suppressed' || awaitsLastEnd(evidence, message, own.at))
      const deadline = comesLast ? deadlineFor(evidence, message, groupOf([alert]), alert) : own
      // The title of the chat message that closes a digest has its alerts, but not in a list of ends.
      const isEnd = ({ resolved, isDigest, isFiring, endpoint }: Message) =>
        resolved.includes(alert) || (message.isFallback && isDigest && !isFiring && endpoint.endsWith('slack'))
      const closesFormer = ({ key, isFiring, at }: Message) =>
        key === message.key && !isFiring && evidence.isEverOffCall(message, message.at, at)
      const inTime = later.filter(({ at }) => at <= (deadline?.at ?? 0))
      if (deadline === undefined || inTime.some(isEnd)) continue
      const returned = waitsForReturnedAlert(evidence, message, deadline.at)
      const lastEnd = returned && deadlineFor(evidence, message, groupOf([alert]))
      const comesWithLastEnd = !lastEnd || later.some((each) => each.at <= lastEnd.at && isEnd(each))
      if (returned && comesWithLastEnd) evidence.allow('back before it is due at a step')
      else if (!evidence.allow(inTime.some(closesFormer) ? "a former member's incident" : deadline.allowance))
        yield `the end of ${alert} has not followed ${evidence.describe(message)} by ${evidence.time(deadline.at)}`
    }
    if (!message.isFiring || (message.key === '' && !message.isDigest)) continue
    if (
      later.some(
        ({ key, isDigest, isFiring, at }) =>
          key === message.key && isDigest === message.isDigest && isFiring && at > message.at,
      )
    )
      continue
    const alerts = message.isDigest ? message.firing : groupOf(message.firing)
    const deadline =
      alerts.length > 0 && alerts.every((name) => name in teams) && deadlineFor(evidence, message, alerts)
    const closedBy = deadline ? deadline.at + retryInterval : evidence.trace.end
    if (!deadline || closedBy >= evidence.trace.end) continue
    if (later.some(({ key, isFiring, at }) => key === message.key && !isFiring && at <= closedBy)) continue
    // Both sides of a partition send under one key.
    const isPartitioned = evidence.allDuring(message.at, message.at).some((view) => view.isPartitioned)
    if (!evidence.allow(isPartitioned ? 'the later change wins' : deadline.allowance))
      yield `the incident of ${evidence.describe(message)} is still open at ${evidence.time(closedBy)}`
  }
}

/**
 * A former member of a rota, and its fallbacks, get only the notification in which all has resolved. So does a step at
 * which nothing is due: after an answer, a suppression or a reload.
 */
function awaitsLastEnd(evidence: Evidence, message: Message, deadline: number): boolean {
  const { at, endpoint, firing, member } = message
  const mayRest = (view: View): boolean => {
    const resting = [...view.mayFire].filter(
      (alert) => view.mayBeAcknowledged.has(alert) || isEverSuppressed(view, alert),
    )
    return (
      // A reload can come in the same millisecond as the message, but after it.
      view.setup !== evidence.setupAt(at - 1, member) ||
      resting.some((other) => firing.some((alert) => areGrouped(view.setup, alert, other)))
    )
  }
  const isStep = stepReceivers.includes(receiverOf(endpoint)) || message.escalatedFrom !== undefined
  const views = evidence.allDuring(at, deadline)
  const standsInForFormer = ({ setup, onCall }: View): boolean =>
    [...onCall].some(
      ([rota, person]) =>
        person !== views[0]?.onCall.get(rota) && chainOf(setup, rota).some(({ name }) => name === receiverOf(endpoint)),
    )
  return (
    evidence.isEverOffCall(message, at, deadline) ||
    (message.isFallback && (views.some(standsInForFormer) || changesRotas(views))) ||
    (isStep && views.some(mayRest))
  )
}

/**
 * Whether another alert of a step's message has returned after an attempt with its resolution has failed. The step
 * still has that alert as firing, so a message with the other resolutions would page it before the alert is due there.
 */
function waitsForReturnedAlert(evidence: Evidence, message: Message, deadline: number): boolean {
  const { at, key, endpoint, member, escalatedFrom } = message
  const hasReturned = (failed: Message) =>
    evidence
      .viewsDuring(member, failed.at, deadline)
      .some(({ firing }) => failed.resolved.some((each) => firing.has(each)))
  return (
    escalatedFrom !== undefined &&
    evidence.troubled.some(
      (each) => each.endpoint === endpoint && each.key === key && each.at > at && hasReturned(each),
    )
  )
}

interface Deadline {
  readonly at: number
  /** The exception by which the end may be missing nevertheless. */
  readonly allowance?: AllowanceName | undefined
}

/**
 * Returns when the end of these alerts must have arrived. Undefined if they do not stay resolved for that long, or if
 * the integration has no `send_resolved`.
 * @param named if the alerts are a whole group: the one that the end must name. By default, any will do
 */
function deadlineFor(
  evidence: Evidence,
  message: Message,
  alerts: readonly string[],
  named?: string,
): Deadline | undefined {
  const { member, endpoint, at } = message
  const receiver = receiverOf(endpoint)
  const views = evidence.viewsDuring(member, at, evidence.trace.end)
  const canClose = (view: View) =>
    view.isActive &&
    accepts(view, endpoint, member) &&
    !keepsDigestOpen(view, message) &&
    !alerts.some((alert) => view.mayFire.has(alert) || isPostponed(view, alert))
  for (const { from, to, setup } of stretches(views, canClose)) {
    const origins = stepReceivers.includes(receiver)
      ? [{ receiver: 'second' }]
      : alerts.flatMap((alert) => routesOf(setup, alert))
    const chains = evidence.setups.flatMap((each) => origins.flatMap((origin) => chainOf(each, origin.receiver)))
    const waiting = message.isFallback
      ? [...new Map(chains.map((each) => [JSON.stringify(each), each])).values()]
      : chainOf(setup, receiver).slice(0, 1)
    const waits = waiting.map(
      (each) => evidence.resolutionDelayOf(each, from) + (message.isFallback ? (each.fallback?.after ?? 0) * 1000 : 0),
    )
    const isSlow = message.isDigest && message.isFallback
    const deadline =
      Math.max(from, at) +
      evidence.flushTime(setup) +
      (isSlow ? retryInterval : 0) +
      waits.reduce((sum, wait) => sum + wait, 0)
    if (deadline >= to) continue
    const since = at - (message.isDigest ? 3_600_000 : 0) - retryInterval
    const between = evidence.viewsDuring(member, since, deadline)
    // The notification log forgets a suppressed alert when its group notifies of others.
    const remembers = (some: readonly string[]) =>
      !evidence.trace.messages.some(
        (other) =>
          other.endpoint === endpoint &&
          other.at > at &&
          other.at <= deadline &&
          other.key === message.key &&
          !some.every((alert) => names(other, alert)),
      )
    const isRemembered = remembers(alerts)
    const isLastEndOwed = (view: View) =>
      isLastEnd(view, { message, alerts, evidence }) &&
      (named === undefined || (remembers([named]) && isDirect(evidence, { ...message, isFallback: false })))
    const isEndOwed = (view: View) =>
      alerts.every((alert) => routesOf(view.setup, alert).every((route) => sendsMutedEnds(view.setup, route))) &&
      isRemembered &&
      (view.setup.groupBy === 'alertname' || isDirect(evidence, message))
    const isExcused = (view: View) =>
      !integrationOf(view.setup, endpoint)?.sendResolved ||
      (view.to > at - retryInterval &&
        !isEndOwed(view) &&
        !isLastEndOwed(view) &&
        alerts.some((alert) => isEverSuppressed(view, alert)))
    const everywhere = evidence.allDuring(since, deadline)
    // A member that has opened a group after an edit of its matchers gives it another key than one that has opened it
    // before.
    const ways = new Set(everywhere.map((view) => wayOf(view.setup, evidence.views.length > 1)))
    if (everywhere.some((view) => !integrationOf(view.setup, endpoint)?.sendResolved)) return undefined
    // A member that returns after its entry of the notification log has expired leaves the end to the others.
    const hasForgotten = evidence.trace.events.some(
      (event) =>
        event.type === 'started' &&
        event.member === member &&
        event.at > at + 2 * setup.repeatInterval * 1000 &&
        event.at <= deadline,
    )
    const isInTurn = evidence.restartsInTurn(since, deadline)
    const othersMayNotSend = evidence.views.some(
      (_, other) =>
        other !== member &&
        evidence
          .viewsDuring(other, since, deadline)
          .some((view) => (!view.isUp && !isInTurn) || view.isPartitioned || isExcused(view)),
    )
    if (hasForgotten && othersMayNotSend) return { at: deadline, allowance: 'the last notification is forgotten' }
    // As in Alertmanager, a member that has never had the alert, suppresses it, or is cut off from its sender, replaces
    // the entry that lists it.
    const isReplaced = evidence.accepted.some(
      (other) =>
        other.endpoint === endpoint &&
        other.key === message.key &&
        other.at > at &&
        other.at <= deadline &&
        (evidence.viewsDuring(other.member, other.at, other.at).some(isExcused) ||
          evidence
            .viewsDuring(other.member, at, other.at)
            .every(
              (view) => view.isPartitioned && other.member !== member && !alerts.every((alert) => names(other, alert)),
            ) ||
          !evidence
            .viewsDuring(other.member, at, other.at)
            .some((view) => view.isUp && alerts.some((alert) => view.firing.has(alert)))),
    )
    if (evidence.views.length > 1 && (isReplaced || mayBeHeldElsewhere(evidence, message)))
      return { at: deadline, allowance: isReplaced ? 'an instance has missed an alert' : 'the later change wins' }
    // The members share a digest, and any of them takes out an end that it suppresses.
    const deciding = isDirect(evidence, { ...message, isFallback: false })
      ? between
      : [...between, ...everywhere.filter(({ isUp }) => isUp)]
    if (deciding.some(isExcused)) return { at: deadline, allowance: 'resolved while suppressed' }
    if (ways.size > 1) return { at: deadline, allowance: 'route removed' }
    const isAlone = evidence.hasLostDisk(since, deadline) && !isInTurn
    return { at: deadline, allowance: isAlone ? 'an instance decides alone' : undefined }
  }
  return undefined
}

/**
 * Exception 39. A notification that is held beyond a partition replaces the entry too, without any message. That takes
 * a step whose rate limit may be used up, and a member that has not sent it these alerts itself.
 */
function mayBeHeldElsewhere(evidence: Evidence, { endpoint, member, at, firing, isDigest }: Message): boolean {
  const receiver = receiverOf(endpoint)
  const view = evidence.viewsDuring(member, at, at).find(({ isPartitioned }) => isPartitioned)
  const limit = view && chainOf(view.setup, receiver)[0]?.limit
  if (!limit || !stepReceivers.includes(receiver)) return false
  const near = evidence.trace.messages.filter(
    (each) => each.endpoint === endpoint && Math.abs(each.at - at) <= limit.per * 1000,
  )
  const hasSent = (other: number) =>
    near.some(
      (each) =>
        each.member === other &&
        isAccepted(each) &&
        each.at >= at - evidence.lag &&
        firing.every((alert) => each.firing.includes(alert)),
    )
  return (isDigest || near.length > limit.notifications) && !evidence.views.every((_, other) => hasSent(other))
}

/**
 * By default, the end of a whole group is sent although its alerts are suppressed. In a mute time, only a pager gets
 * it. An integration that has got the alerts in a digest has only the digest's incident.
 */
function isLastEnd(
  view: View,
  {
    message,
    alerts,
    evidence,
  }: { readonly message: Message; readonly alerts: readonly string[]; readonly evidence: Evidence },
): boolean {
  const { setup } = view
  const isLeftOut = (other: string) =>
    !alerts.includes(other) && alerts.some((alert) => areGrouped(setup, alert, other))
  const sendsEnd = (route: Omit<Route, 'team'>) =>
    closesWhenSuppressed(setup, route) && (keepsIncidents(message.endpoint) || !isMuted(view, route))
  return (
    !message.isDigest &&
    !evidence.alerts.some(isLeftOut) &&
    alerts.every((alert) => routesOf(setup, alert).every(sendsEnd))
  )
}

function isEverSuppressed(view: View, alert: string): boolean {
  return routesOf(view.setup, alert).some((route) => mayBeSuppressedOn(view, alert, route))
}

/**
 * An end in a fallback's digest waits while all alerts that still fire are suppressed. Alone, it would close their
 * incident.
 */
function keepsDigestOpen(view: View, { isDigest, isFallback, firing }: Message): boolean {
  const open = firing.filter((alert) => view.mayFire.has(alert))
  return isDigest && isFallback && open.length > 0 && open.every((alert) => isEverSuppressed(view, alert))
}

/**
 * With `notify_resolved_when_muted`, an end waits while it would close the incident of an alert that fires, but is
 * suppressed.
 */
function isPostponed(view: View, alert: string): boolean {
  const isOpen = (other: string) => areGrouped(view.setup, alert, other) && isEverSuppressed(view, other)
  return (
    routesOf(view.setup, alert).some((route) => sendsMutedEnds(view.setup, route)) &&
    isEverSuppressed(view, alert) &&
    [...view.mayFire].some(isOpen)
  )
}

/**
 * Whether no message about the group can have changed the notification log without reaching the integration under the
 * same key.
 */
function isDirect(evidence: Evidence, { endpoint, isFallback }: Message): boolean {
  const receiver = receiverOf(endpoint)
  return !isFallback && !evidence.setups.some((each) => chainOf(each, receiver)[0]?.limit)
}
