// Invariant 3. Nothing is sent twice, except a send that was open at a kill or a partition, and repeats that the configuration asks for.

import { teams } from '../scenario.ts'
import type { Message } from '../trace.ts'
import { chainOf, integrationOf, receiverOf } from './answers.ts'
import { type Evidence, noticeInterval } from './evidence.ts'
import type { View } from './knowledge.ts'

export function* nothingTwice(evidence: Evidence): Generator<string> {
  const latest = new Map<string, Message>()
  for (const message of evidence.accepted) {
    if (message.key === '') continue
    const incident = `${message.endpoint} ${message.key}`
    const previous = latest.get(incident)
    latest.set(incident, message)
    if (previous && !hasNews(message, previous) && !mayRepeat(evidence, message, previous))
      yield `${evidence.describe(message)} repeats ${evidence.describe(previous)}`
  }
}

function hasNews(message: Message, previous: Message): boolean {
  return (
    message.isFiring !== previous.isFiring ||
    message.firing.some((alert) => !previous.firing.includes(alert)) ||
    message.resolved.some((alert) => !previous.resolved.includes(alert))
  )
}

function mayRepeat(evidence: Evidence, message: Message, previous: Message): boolean {
  const { member, endpoint, at, firing } = message
  const between = evidence.viewsDuring(member, previous.at - evidence.lag, at)
  const setups = [...new Set(between.map(({ setup }) => setup))]
  if (previous.confirmedAt === undefined || !knowsOf(evidence, message, previous)) return true
  // A dead letter whose alerts have ended is sent as resolved, like the episode before.
  const isResent = evidence.trace.events.some((event) => event.type === 'resent' && Math.abs(event.at - at) < 2000)
  if (
    isResent &&
    message.resolved.some((alert) => between.some((view) => view.from > previous.at && view.mayFire.has(alert)))
  )
    return true
  // A member that was cut off may have a dead letter of what the others have delivered.
  if (isResent && evidence.viewsDuring(member, at - 2 * 60_000, at).some(({ isPartitioned }) => isPartitioned))
    return true
  // A new episode takes all steps again, even if no flush has seen the end of the one before.
  const isRefired = (view: View) =>
    firing.some((alert) => !view.firing.has(alert) || (view.episodes.get(alert) ?? 0) > previous.at - noticeInterval)
  if (message.escalatedFrom && evidence.viewsDuring(member, previous.at - noticeInterval, at).some(isRefired))
    return true
  // The notification log is kept by receiver, integration and route.
  const identities = setups.map((setup) => JSON.stringify([setup.routes, integrationOf(setup, endpoint)]))
  if (new Set(identities).size > 1) return true
  // An end that is not sent, and what goes into a digest, changes the log without a message under this key.
  const hasSilentChanges = setups.some(
    (setup) => !integrationOf(setup, endpoint)?.sendResolved || chainOf(setup, receiverOf(endpoint))[0]?.limit,
  )
  const states = evidence.viewsDuring(member, previous.at - noticeInterval - evidence.lag, at).map(stateOf)
  if (hasSilentChanges && (!message.isDigest || message.isFallback) && new Set(states).size > 1) return true
  const isGroup = !message.isDigest && firing.some((alert) => alert in teams)
  const isDue = setups.some(({ repeatInterval }) => at - previous.at >= repeatInterval * 1000)
  const recent = evidence.viewsDuring(member, at - evidence.lag - (evidence.isRetry(message) ? noticeInterval : 0), at)
  const isAcknowledged = recent.every(({ acknowledged }) => firing.every((alert) => acknowledged.has(alert)))
  // An entry of the log lasts for two repeat intervals, and only flushes prolong it.
  const mayBeForgotten = between.some(
    (view) => !view.isUp || view.silenced.size > 0 || view.isQuiet || view.setup.inhibits,
  )
  return isGroup && isDue && (!isAcknowledged || mayBeForgotten || message.isFallback)
}

/** Whether the sender of a message must have known of an earlier one. */
function knowsOf(evidence: Evidence, { member, at }: Message, previous: Message): boolean {
  const from = previous.at - evidence.lag
  if (evidence.hasLostDisk(from, at)) return false
  if (member === previous.member) return true
  const own = evidence.viewsDuring(member, from, at)
  const other = evidence.viewsDuring(previous.member, from, at)
  const haveMet = own.some(
    (view, index) => view.isUp && other[index]?.isUp && view.to > (previous.confirmedAt ?? at) + 1000,
  )
  return haveMet && !own.some(({ isPartitioned }) => isPartitioned)
}

/** A view in which a heartbeat is in doubt equals no other. */
function stateOf({ from, firing, mayFire, silenced, isQuiet, setup }: View): string {
  return [[...firing], [...mayFire], [...silenced], isQuiet, setup.inhibits, mayFire.size > firing.size && from].join(
    ' ',
  )
}
