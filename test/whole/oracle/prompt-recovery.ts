// Once an integration has accepted a message, its other groups do not sit out their pauses.

import type { Message } from '../trace.ts'
import { type Evidence, longestBackoff } from './evidence.ts'

export function* promptRecovery(evidence: Evidence): Generator<string> {
  // Members take turns, and the outbox and the fallbacks have times of their own.
  if (evidence.views.length > 1) return
  for (const messages of Map.groupBy(evidence.trace.messages, ({ endpoint, person }) => endpoint + person).values()) {
    const lastFailure = messages.findLastIndex(({ answer }) => answer === 503)
    const [success, ...later] = messages.slice(lastFailure + 1)
    if (lastFailure < 0 || success?.answer !== 200) continue
    const recent = messages.slice(0, lastFailure + 1).filter(({ at }) => at > success.at - 2 * longestBackoff)
    if (
      recent.some(({ answer }) => answer !== 503) ||
      evidence.hasEvent(['reloaded', 'stopped'], success.at - longestBackoff, success.at + longestBackoff)
    )
      continue
    const isRetryOf = (failed: Message, message: Message) =>
      failed.key === message.key &&
      `${failed.firing} ${failed.resolved}` === `${message.firing} ${message.resolved}` &&
      message.at - failed.at <= longestBackoff &&
      !hasWaitedForRouteReceiver(evidence, failed, message)
    const late = later.find(
      (message, index) =>
        message.key !== '' &&
        message.at > success.at + 1000 &&
        !message.isFallback &&
        ![success, ...later.slice(0, index)].some(({ key }) => key === message.key) &&
        recent.some((failed) => isRetryOf(failed, message)) &&
        !evidence.hasEvent(['accepted', 'resent'], success.at - longestBackoff, message.at),
    )
    if (late) yield `${evidence.describe(late)} has waited although ${evidence.describe(success)} was accepted`
  }
}

/**
 * A repeat to a step is withdrawn while the repeat to the route's receiver waits for a digest. What follows that digest
 * is a new repeat, and no retry.
 */
function hasWaitedForRouteReceiver(
  { trace }: Evidence,
  failed: Message,
  { at: sentAt, escalatedFrom }: Message,
): boolean {
  return trace.messages.some(
    ({ at, endpoint, isDigest, firing }) =>
      isDigest &&
      failed.at < at &&
      at <= sentAt &&
      endpoint.startsWith(`${escalatedFrom}/`) &&
      firing.some((alert) => failed.firing.includes(alert)),
  )
}
