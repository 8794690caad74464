// Invariant 4. With `send_resolved`, whoever was sent a firing alert is sent its end, and the incident of a digest is closed.

import { type Setup, stepReceivers, teams } from '../scenario.ts'
import type { Message } from '../trace.ts'
import { chainOf, integrationOf, receiverOf, routesOf } from './answers.ts'
import { accepts, type Evidence, noticeInterval } from './evidence.ts'
import { isSuppressed, stretches, type View } from './knowledge.ts'

export function* whatWasOpenedIsClosed(evidence: Evidence): Generator<string> {
  for (const message of evidence.accepted) {
    if (message.confirmedAt === undefined) continue
    const later = evidence.accepted.filter(({ endpoint, at }) => endpoint === message.endpoint && at >= message.at)
    for (const alert of message.firing.filter((name) => name in teams)) {
      // A fallback gets the ends of a digest's alerts together.
      if (message.isDigest && message.isFallback) continue
      if (later.some(({ firing, at }) => at > message.at && firing.includes(alert))) continue
      const deadline = deadlineFor(evidence, message, [alert])
      if (deadline !== undefined && !later.some(({ resolved, at }) => at <= deadline && resolved.includes(alert)))
        yield `the end of ${alert} has not followed ${evidence.describe(message)} by ${evidence.time(deadline)}`
    }
    if (!message.isDigest || !message.isFiring) continue
    if (later.some(({ key, isDigest, isFiring, at }) => key === message.key && isDigest && isFiring && at > message.at))
      continue
    const deadline = message.firing.every((name) => name in teams) && deadlineFor(evidence, message, message.firing)
    const isClosed = (time: number) =>
      later.some(({ key, isFiring, at }) => key === message.key && !isFiring && at <= time)
    if (deadline && deadline + noticeInterval < evidence.trace.end && !isClosed(deadline + noticeInterval))
      yield `the incident of ${evidence.describe(message)} is still open at ${evidence.time(deadline + noticeInterval)}`
  }
}

/**
 * Returns when the end of these alerts must have arrived. Undefined if they do not stay resolved for that long, or if an exception applies. As in
 * Alertmanager, no end is owed for an alert that was suppressed or routed differently in the meantime.
 */
function deadlineFor(evidence: Evidence, message: Message, alerts: readonly string[]): number | undefined {
  const { member, endpoint, at } = message
  const receiver = receiverOf(endpoint)
  const views = evidence.viewsDuring(member, at, evidence.trace.end)
  const canClose = (view: View) =>
    view.isUp && accepts(view, endpoint, member) && !alerts.some((alert) => view.mayFire.has(alert))
  for (const { from, to, setup } of stretches(views, canClose)) {
    const origins = stepReceivers.includes(receiver)
      ? [{ receiver: 'second' }]
      : alerts.flatMap((alert) => routesOf(setup, alert))
    const chains = origins.flatMap((origin) => chainOf(setup, origin.receiver))
    const waiting = message.isFallback ? [...new Set(chains)] : chainOf(setup, receiver).slice(0, 1)
    const waits = waiting.map(
      (each) => evidence.delayOf(each, from) + (message.isFallback ? (each.fallback?.after ?? 0) * 1000 : 0),
    )
    const deadline = Math.max(from, at) + evidence.flushTime(setup) + waits.reduce((sum, wait) => sum + wait, 0)
    if (deadline >= to) continue
    const since = at - (message.isDigest ? 3_600_000 : 0) - noticeInterval
    const between = evidence.viewsDuring(member, since, deadline)
    const isExcused = (view: View) =>
      !integrationOf(view.setup, endpoint)?.sendResolved ||
      alerts.some(
        (alert) =>
          view.to > at - noticeInterval &&
          routesOf(view.setup, alert).some((route) => isSuppressed(view, alert, route.receiver)),
      )
    // A digest that leaves out a new episode of an escalation, because that is acknowledged, forgets the episode before.
    const isDroppedEpisode = (view: View) =>
      stepReceivers.includes(receiver) &&
      !!chainOf(view.setup, receiver)[0]?.limit &&
      alerts.some((alert) => view.acknowledged.has(alert) && (view.episodes.get(alert) ?? 0) > at)
    if (between.some(isDroppedEpisode)) return undefined
    const ways = new Set(between.map((view) => wayOf(view.setup)))
    // A member that returns after its entry of the notification log has expired leaves the end to the others.
    const hasForgotten = evidence.trace.events.some(
      (event) =>
        event.type === 'started' &&
        event.member === member &&
        event.at > at + 2 * setup.repeatInterval * 1000 &&
        event.at <= deadline,
    )
    const othersMayNotSend = evidence.views.some(
      (_, other) =>
        other !== member &&
        evidence
          .viewsDuring(other, since, deadline)
          .some((view) => !view.isUp || view.isPartitioned || isExcused(view)),
    )
    if (hasForgotten && othersMayNotSend) return undefined
    return ways.size > 1 || between.some(isExcused) || evidence.hasLostDisk(since, deadline) ? undefined : deadline
  }
  return undefined
}

/** What decides the keys of groups, and their receivers. */
function wayOf({ groupBy, routes = [], receivers }: Setup): string {
  return JSON.stringify([
    groupBy,
    routes.map(({ receiver }) => receiver),
    receivers.map(({ name, fallback }) => [name, fallback?.receiver]),
  ])
}
