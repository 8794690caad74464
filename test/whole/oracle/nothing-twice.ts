// Nothing is sent twice, except the repeats that the guarantees promise, and their numbered exceptions.

import { retryInterval } from '../../../src/model/longest-waits.ts'
import { missingHeartbeat, type Setup, teams } from '../scenario.ts'
import { isInDoubt, type Message } from '../trace.ts'
import type { AllowanceName } from './allowances.ts'
import { areGrouped, chainOf, integrationOf, receiverOf, routesOf, stepsOf, wayOf } from './answers.ts'
import { lateEndOf } from './books.ts'
import { changesRotas, type Evidence, names } from './evidence.ts'
import { mayBeSuppressedOn, type View } from './knowledge.ts'
import { mayHaveLongGap } from './waits.ts'

/** How long Prometheus repeats an end. */
const endRetention = 15 * 60_000

export function* nothingTwice(evidence: Evidence): Generator<string> {
  const latest = new Map<string, Message>()
  const hasVersions = evidence.views.length > 1 && new Set(evidence.setups.map((each) => wayOf(each, true))).size > 1
  for (const [index, message] of evidence.accepted.entries()) {
    const { endpoint, key, isDigest } = message
    const before = evidence.accepted.slice(0, index)
    const earlier = isDigest ? repeatedByDigest(evidence, message, before) : undefined
    if (earlier) yield `${evidence.describe(message)} says no more than ${evidence.describe(earlier)}`
    // The title of a chat message does not say which of two routes it has taken, or which version of a route.
    const isAmbiguous =
      endpoint.endsWith('slack') && (hasVersions || alertsOf(message).some((alert) => hasTwinRoutes(evidence, alert)))
    if (key === '' || isAmbiguous) continue
    const previous = latest.get(`${endpoint} ${key}`)
    latest.set(`${endpoint} ${key}`, message)
    if (previous === undefined || previous.isCut || message.isCut) continue
    // Nor does it name its rota. After a reload has renamed that, the incident is opened under the new key, and closed
    // under both.
    const from = message.isFiring ? previous.at : openedAt(evidence, message)
    if (endpoint.endsWith('slack') && changesRotas(evidence.allDuring(from - evidence.lag, message.at))) continue
    if (
      !hasChange(message, previous) &&
      !isPromised(evidence, message, previous) &&
      !contradictsDoubtfulEnd(evidence, message, previous) &&
      !(message.isFiring && (lateEndOf(evidence, previous)?.confirmedAt ?? Number.POSITIVE_INFINITY) <= message.at) &&
      !evidence.allow(whyRepeated(evidence, message, previous))
    )
      yield `${evidence.describe(message)} repeats ${evidence.describe(previous)}`
    for (const alert of message.resolved) {
      const last = before.findLast((each) => each.endpoint === endpoint && each.key === key && names(each, alert))
      if (
        last &&
        isEndAgain(evidence, alert, { message, previous: last }) &&
        !evidence.allow(whyUnknown(evidence, message, last))
      )
        yield `${evidence.describe(message)} repeats the end of ${alert} in ${evidence.describe(last)}`
    }
  }
}

/** Returns when the last run of firing messages before a resolved one has begun. */
function openedAt({ accepted }: Evidence, { endpoint, key, at }: Message): number {
  const own = accepted.filter((each) => each.endpoint === endpoint && each.key === key && each.at <= at)
  return own.findLast((each, index) => each.isFiring && !own[index - 1]?.isFiring)?.at ?? 0
}

function alertsOf({ firing, resolved }: Message): readonly string[] {
  return [...firing, ...resolved].filter((alert) => alert in teams)
}

function hasTwinRoutes({ setups }: Evidence, alert: string): boolean {
  return setups.some((setup) => {
    const routes = routesOf(setup, alert)
    return new Set(routes.map(({ receiver }) => receiver)).size < routes.length
  })
}

/** Whether two messages have the end of the same outage. A client that only repeats the end begins no new one. */
function isEndAgain(evidence: Evidence, alert: string, { message, previous }: Record<'message' | 'previous', Message>) {
  if (!previous.resolved.includes(alert) || alert === missingHeartbeat) return false
  // What was posted during an attempt was not in it.
  const since = previous.at - evidence.lag - (evidence.isRetry(previous) ? retryInterval : 0)
  const posts = evidence.trace.events.flatMap((event) =>
    event.type === 'accepted' && event.kind === 'alert' && event.alert === alert && event.at <= message.at ? event : [],
  )
  const wasMissed = (post: (typeof posts)[number] | undefined) => post?.members.length === 0 && post.until > post.at
  // An outage that began while all members were down has its own end. And the store forgets an end that no client has
  // repeated for 15 minutes.
  const isNew = ({ at, until }: (typeof posts)[number], index: number) =>
    at >= since &&
    (until > at ||
      wasMissed(posts[index - 1]) ||
      (at - Math.min(posts[index - 1]?.until ?? 0, at) > endRetention &&
        at - (posts[index - 1]?.at ?? 0) > endRetention))
  return !posts.some(isNew)
}

/** Returns why the sender of a message may not have known of an earlier one under the same key, or has ignored it. */
function whyUnknown(evidence: Evidence, message: Message, previous: Message): AllowanceName | undefined {
  const { confirmedAt } = previous
  if (confirmedAt === undefined) return 'no response'
  // The groups of two routes with one key do not wait for each other.
  if (confirmedAt >= message.at && alertsOf(message).some((alert) => hasTwinRoutes(evidence, alert)))
    return 'twin routes'
  if (!evidence.knowsOf(message, previous)) return 'an instance decides alone'
  const setups = evidence.allDuring(previous.at - evidence.lag, message.at).map(({ setup }) => setup)
  if (new Set(setups.map((setup) => identityOf(setup, message.endpoint))).size > 1) return 'sent again after a reload'
  return evidence.isResent(message) && message.resolved.length > 0 ? 'sent again as a dead letter' : undefined
}

/**
 * Returns the message from which an integration knew all that a digest says, if nothing has happened in its group
 * since.
 */
function repeatedByDigest(evidence: Evidence, digest: Message, earlier: readonly Message[]): Message | undefined {
  const { endpoint, firing, at, member } = digest
  const alerts = alertsOf(digest)
  const last = (alert: string) =>
    earlier.findLast((each) => each.endpoint === endpoint && each.person === digest.person && names(each, alert))
  const isKnown = (alert: string): boolean => {
    const previous = last(alert)
    if (previous?.confirmedAt === undefined || !previous.firing.includes(alert) || previous.key === digest.key)
      return false
    const views = evidence.viewsDuring(member, previous.at - 2 * retryInterval - evidence.lag, at)
    const { setup } = views.at(-1) as View
    const states = views
      .filter((view) => view.firing.has(alert) || view.to > previous.at)
      .map((view) => stateOf(view, alert))
    // The repeat interval counts from the flush, which a digest follows at the end of its window, or of an outage.
    const waited = previous.isDigest ? (chainOf(setup, receiverOf(endpoint))[0]?.limit?.per ?? 0) * 1000 : 0
    const failed = evidence.troubled.find((each) => each.endpoint === endpoint && each.key === previous.key)
    const flushedAt = previous.isDigest ? Math.min(previous.at, failed?.at ?? previous.at) - waited : previous.at
    return (
      !evidence.alerts.some(
        (other) => areGrouped(setup, alert, other) && isDueAgain(evidence, other, { message: digest, previous }),
      ) &&
      (previous.at === at || at - flushedAt < setup.repeatInterval * 1000 - retryInterval - evidence.lag) &&
      new Set(states).size === 1 &&
      // A digest does not say by which of several paths an alert has come.
      !evidence.hasSeveralWays(alert, receiverOf(endpoint))
    )
  }
  const isPlain = alerts.length > 0 && alerts.length === firing.length && digest.resolved.length === 0
  if (!isPlain || evidence.mayCut(endpoint) || !alerts.every(isKnown)) return undefined
  const allowance = alerts.map((alert) => whyInDigest(evidence, digest, last(alert) as Message)).find(Boolean)
  return evidence.allow(allowance) ? undefined : last(alerts[0] ?? '')
}

function whyInDigest(evidence: Evidence, digest: Message, previous: Message): AllowanceName | undefined {
  const { endpoint, at, member } = digest
  const setup = evidence.setupAt(at, member)
  const views = evidence.viewsDuring(member, previous.at - 2 * retryInterval - evidence.lag, at)
  if (evidence.isResent(digest) || evidence.isResent(previous)) return 'sent again as a dead letter'
  if (!evidence.knowsOf(digest, previous)) return 'an instance decides alone'
  if (views.some((view) => view.setup !== setup || view.isRolling)) return 'sent again after a reload'
  if (evidence.allDuring(0, at).some((view) => wayOf(view.setup, true) !== wayOf(setup, true)))
    return 'sent again after a reload'
  const isAfterDowntime =
    previous.isDigest && evidence.hasEvent(['started'], previous.at - 3 * retryInterval, previous.at)
  // All integrations of a fallback get the same digest, which has what any of them lacks.
  const isForSibling =
    digest.isFallback &&
    evidence.troubled.some(
      (each) => each.endpoint !== endpoint && receiverOf(each.endpoint) === receiverOf(endpoint) && each.at <= at,
    )
  return isAfterDowntime || isForSibling ? 'sent again around a digest' : undefined
}

/** The notification log is kept by receiver, integration and route. An edit of the matchers alone changes nothing. */
function identityOf(setup: Setup, endpoint: string): string {
  return JSON.stringify([setup.routes?.map(({ spelling: _, ...route }) => route), integrationOf(setup, endpoint)])
}

function hasChange(message: Message, previous: Message): boolean {
  return (
    message.isFiring !== previous.isFiring ||
    message.firing.some((alert) => !previous.firing.includes(alert)) ||
    message.resolved.some((alert) => !previous.resolved.includes(alert))
  )
}

/** Whether an alert of the message fires again after a resolution that the service may have handled. */
function contradictsDoubtfulEnd({ troubled }: Evidence, message: Message, previous: Message): boolean {
  return troubled.some(
    (end) =>
      isInDoubt(end) &&
      end.endpoint === message.endpoint &&
      previous.at <= end.at &&
      end.at <= message.at &&
      message.firing.some((alert) => end.resolved.includes(alert)),
  )
}

/** Whether the guarantees ask for the message: it is about a new outage, or in their list of repeats. */
function isPromised(evidence: Evidence, message: Message, previous: Message): boolean {
  const { member, at, firing } = message
  const pair = { message, previous }
  if (firing.some((alert) => isDueAgain(evidence, alert, pair) || isNewOutage(evidence, alert, pair))) return true
  const setups = [...new Set(evidence.allDuring(previous.at - evidence.lag, at).map(({ setup }) => setup))]
  // A member may learn of a silence only after its end.
  const hasSilenceEnded = evidence.views.some((_, other) => {
    const views = evidence.viewsDuring(other, previous.at - evidence.lag, at)
    return views.some(({ silenceEnds }, index) =>
      silenceEnds.keys().some((id) => views[index + 1]?.silenceEnds.has(id) === false),
    )
  })
  if (setups.some(({ renotifies }) => renotifies) && hasSilenceEnded && !message.isDigest) return true
  const recent = evidence.possibleViews(member, at - evidence.lag - (evidence.isRetry(message) ? retryInterval : 0), at)
  const isAcknowledged = recent.every(({ acknowledged }) => firing.every((alert) => acknowledged.has(alert)))
  return isRepeatDue(evidence, pair) && !isAcknowledged
}

function isRepeatDue(evidence: Evidence, { message, previous }: Record<'message' | 'previous', Message>): boolean {
  const views = evidence.allDuring(previous.at - evidence.lag, message.at)
  return (
    !message.isDigest &&
    message.firing.some((alert) => alert in teams) &&
    views.some(({ setup }) => message.at - previous.at >= setup.repeatInterval * 1000)
  )
}

/** Whether an alert has resolved since a message, and the integration has not been sent that end. */
function isNewOutage(
  evidence: Evidence,
  alert: string,
  { message, previous }: Record<'message' | 'previous', Message>,
): boolean {
  const { member, endpoint, at, isFallback, isDigest } = message
  const views = evidence.allDuring(previous.at - evidence.lag - (evidence.isRetry(previous) ? retryInterval : 0), at)
  const isGrouped = (other: string) => views.some(({ setup }) => areGrouped(setup, alert, other))
  const isSuppressed = (view: View, each: string) =>
    routesOf(view.setup, each).some((route) => mayBeSuppressedOn(view, each, route))
  const ended = views.filter(({ firing }) => !firing.has(alert))
  if (ended.some((view) => isSuppressed(view, alert))) return true
  // Without send_resolved, only the end of the whole group counts. See exception 2.
  const isSilent = views.some(({ setup }) => !integrationOf(setup, endpoint)?.sendResolved)
  const hasGroupEnded = ended.some((view) =>
    [...view.firing].filter(isGrouped).every((each) => isSuppressed(view, each)),
  )
  if (isSilent && hasGroupEnded) return true
  if (isDigest) return false
  // The end has gone to the fallback while the receiver was down, or to the receiver while it was up again.
  const between = evidence.accepted.filter((other) => other.at > previous.at && other.at <= at)
  if (!isFallback) return between.some((other) => other.isFallback && other.resolved.includes(alert))
  return (
    evidence.viewsDuring(member, previous.at, at).some(({ episodes }) => (episodes.get(alert) ?? 0) > previous.at) &&
    between.some(
      (other) =>
        receiverOf(other.endpoint) !== receiverOf(endpoint) &&
        !other.firing.includes(alert) &&
        alertsOf(other).some(isGrouped),
    )
  )
}

/** Returns the exception by which a message may say the same as the one before it. */
function whyRepeated(evidence: Evidence, message: Message, previous: Message): AllowanceName | undefined {
  const unknown = whyUnknown(evidence, message, previous)
  if (unknown !== undefined) return unknown
  const { member, endpoint, at, firing } = message
  const between = evidence.viewsDuring(member, previous.at - evidence.lag, at)
  const setups = [...new Set(evidence.allDuring(previous.at - evidence.lag, at).map(({ setup }) => setup))]
  // A member that was cut off may have a dead letter of what the others have delivered.
  if (
    evidence.isResent(message) &&
    evidence.viewsDuring(member, at - 2 * 60_000, at).some(({ isPartitioned }) => isPartitioned)
  )
    return 'an instance decides alone'
  const hasEnded = between.some((view) => view.from > previous.at && firing.some((alert) => !view.firing.has(alert)))
  // A group that opens again after an edit of its matchers has another key, which the title of a chat message does not
  // show. A route that a reload has added sends an alert that has started again.
  const isEdited = evidence.setups.some(({ routes = [] }) => routes.some(({ spelling }) => spelling))
  const isRerouted = new Set(setups.map((setup) => wayOf(setup, true))).size > 1
  if (hasEnded && (isRerouted || (isEdited && endpoint.endsWith('slack')))) return 'sent again after a reload'
  const views = evidence.viewsDuring(member, previous.at - retryInterval - evidence.lag, at)
  const hasChanged = new Set(views.map((view) => stateOf(view))).size > 1
  // What goes into a digest changes the notification log without a message under this key.
  const hasLimit = setups.some((setup) => chainOf(setup, receiverOf(endpoint))[0]?.limit)
  if (hasChanged && (message.isDigest ? message.isFallback : hasLimit)) return 'sent again around a digest'
  // Without send_resolved, the end of another alert drops a suppressed one from the log, without a message.
  const wasSuppressed = between.some((view) =>
    firing.some((alert) => routesOf(view.setup, alert).some((route) => mayBeSuppressedOn(view, alert, route))),
  )
  const isSilent = setups.some((setup) => !integrationOf(setup, endpoint)?.sendResolved)
  return isSilent && wasSuppressed && hasChanged ? 'dropped from its incident' : undefined
}

/**
 * A shift is sent what fires when it begins. A route with steps also pages when an answer or a long suppression has
 * ended, and for an episode whose forerunner's end was not sent.
 */
function isDueAgain(
  evidence: Evidence,
  alert: string,
  { message, previous }: Record<'message' | 'previous', Message>,
): boolean {
  // A member learns from the others what has happened while it was down.
  const views = evidence
    .allDuring(previous.at - evidence.lag - 1, message.at)
    .filter((view) => view.isUp || evidence.views[message.member]?.includes(view))
  const isHandover =
    (views.some(({ setup }) => setup.hasRota) && new Set(views.map(({ isQuiet }) => isQuiet)).size > 1) ||
    evidence.isEverOffCall(message, previous.at - evidence.lag, message.at)
  const hasSteps = views.some(({ setup }) => routesOf(setup, alert).some((route) => stepsOf(setup, route).length > 0))
  const wasAtRest = (view: View) =>
    view.mayBeAcknowledged.has(alert) ||
    view.silenced.has(alert) ||
    !view.firing.has(alert) ||
    (view.episodes.get(alert) ?? 0) > previous.at
  const isUnanswered = evidence
    .possibleViews(
      message.member,
      message.at - evidence.lag - (evidence.isRetry(message) ? retryInterval : 0),
      message.at,
    )
    .some(({ acknowledged }) => !acknowledged.has(alert))
  return (
    alert in teams &&
    (isHandover ||
      (hasSteps &&
        (views.some(wasAtRest) || mayHaveLongGap(evidence, alert, previous.at, message.at)) &&
        (isUnanswered || message.isDigest)))
  )
}

/**
 * A view in which a heartbeat is uncertain equals no other.
 * @param alert leaves out the alerts of other groups
 */
function stateOf({ from, firing, mayFire, silenced, isQuiet, setup, episodes }: View, alert?: string): string {
  const counts = (other: string) =>
    alert === undefined || areGrouped(setup, alert, other) || (setup.inhibits && other === 'DatabaseDown')
  const [certain = [], possible = [], quiet] = [firing, mayFire, silenced].map((set) => [...set].filter(counts))
  return [
    certain,
    possible,
    quiet,
    isQuiet,
    setup.inhibits,
    possible.length > certain.length && from,
    alert && episodes.get(alert),
  ].join(' ')
}
