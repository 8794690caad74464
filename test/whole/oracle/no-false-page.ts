// No message calls an alert firing that was known to be resolved, or the reverse, and none has an alert that a flush
// would suppress. The retry of a group follows its next flush. A fallback is notified only of what its receiver has not
// accepted.

import { retryInterval } from '../../../src/model/longest-waits.ts'
import { missingHeartbeat, stepReceivers, teams } from '../scenario.ts'
import { healingTime, isAccepted, type Message } from '../trace.ts'
import type { AllowanceName } from './allowances.ts'
import { areGrouped, chainOf, receiverOf, routesOf } from './answers.ts'
import { changesRotas, type Evidence, longestBackoff, names } from './evidence.ts'
import { closesWhenSuppressed, isSuppressed, keepsIncidents, sendsMutedEnds, type View } from './knowledge.ts'

export function* noFalsePage(evidence: Evidence): Generator<string> {
  for (const message of evidence.trace.messages) {
    const problem = findFalsehood(message, viewsBehind(evidence, message, false), evidence)
    if (problem !== undefined) {
      const isExcused =
        evidence.isRetry(message) && !findFalsehood(message, viewsBehind(evidence, message, true), evidence)
      if (!evidence.allow(isExcused ? 'a retry shows the last flush' : undefined))
        yield `${evidence.describe(message)} ${problem}`
    }
    if (isNeedlessFallback(evidence, message) && !evidence.allow(whyFallback(evidence, message)))
      yield `${evidence.describe(message)} stands in for no failure`
    if (
      !evidence.viewsDuring(message.member, message.at - 7000, message.at).some(({ isActive }) => isActive) &&
      !evidence.isResent(message)
    )
      yield `${evidence.describe(message)} is sent during the start delay`
    const unknown = message.acknowledged.find((alert) => isUnknownTo(evidence, message, alert))
    if (unknown !== undefined) yield `${evidence.describe(message)} is about ${unknown}, which that receiver never got`
  }
}

/** Returns the views of which the message must agree with one. */
function viewsBehind(evidence: Evidence, message: Message, isRetry: boolean): readonly View[] {
  const { at, member, isDigest, reminder } = message
  const { members, setup } = evidence.trace.scenario
  const intervals = [setup, evidence.setupAt(at, member), evidence.setupAt(at - retryInterval, member)].map(
    ({ groupInterval }) => groupInterval,
  )
  const interval = isDigest || reminder ? 0 : Math.max(...intervals) * 1000
  const age = evidence.lag + (isRetry ? interval : 0)
  // A healed partition counts from the time by which the members must have met.
  return evidence.possibleViews(member, at - age, at + (members === 1 ? 500 : healingTime))
}

function findFalsehood(message: Message, views: readonly View[], evidence: Evidence): string | undefined {
  const { setups } = evidence
  const { firing, resolved, endpoint, reminder, isDigest, isFiring, isFallback } = message
  const receiver = receiverOf(endpoint)
  const isKnown = (alert: string) => alert in teams
  for (const alert of firing.filter(isKnown))
    if (!views.some(({ mayFire }) => mayFire.has(alert))) return `calls ${alert} firing`
  // An unconfirmed alert stays in the messages about others, although it may have ended.
  const isUnconfirmed = (alert: string) => alert !== missingHeartbeat && !views.some(({ firing }) => firing.has(alert))
  if (firing.filter(isKnown).some(isUnconfirmed)) evidence.allow('stored alert that has ended')
  if (isOnlyUnconfirmed(message, views, evidence)) return 'has only alerts that were not resent'
  for (const alert of resolved.filter(isKnown))
    if (views.every((view) => view.firing.has(alert))) return `calls ${alert} resolved`
  for (const alert of [...firing, ...resolved].filter(isKnown)) {
    // A step is sent its end after its route is gone, whatever mutes the other routes of that receiver.
    const isEndOfStep = message.escalatedFrom !== undefined && resolved.includes(alert)
    // So is a rota's earlier incident, which a route with another receiver has opened, and a former member's digest.
    const isOfFormerMember = isDigest && !isFiring && evidence.isEverOffCall(message, message.at, message.at)
    const isEndOfFormerRota =
      resolved.includes(alert) && (isOfFormerMember || changesRotas(evidence.allDuring(0, message.at)))
    const isKeptBack = (view: View) =>
      isSuppressedFor(view, alert, message) && !mayCloseIncident(view, alert, { message, evidence })
    const isLeftOut = (view: View) =>
      !(routesOf(view.setup, alert).some((route) => sendsMutedEnds(view.setup, route)) && resolved.includes(alert)) &&
      (isEndOfFormerRota ? [{ ...view.setup, routes: [] }, view.setup] : isEndOfStep ? setups : [view.setup]).every(
        ({ routes = [] }) => isKeptBack({ ...view, setup: { ...view.setup, routes } }),
      )
    if (views.every(isLeftOut)) return `has ${alert}, which is suppressed`
    const isPlainlyLeftOut = (view: View) =>
      !routesOf(view.setup, alert).some((route) => sendsMutedEnds(view.setup, route)) && isKeptBack(view)
    if (views.every(isPlainlyLeftOut)) evidence.allow('an end on a muted path')
    const isRouted = ({ setup }: View) =>
      routesOf(setup, alert).some((route) => chainOf(setup, route.receiver).some(({ name }) => name === receiver))
    if (firing.includes(alert) && !isFallback && !stepReceivers.includes(receiver) && !views.some(isRouted))
      return `has ${alert}, which goes elsewhere`
  }
  if (reminder && !views.some(({ silenceEnds }) => silenceEnds.get(reminder.id) === reminder.until))
    return 'announces an end that the silence no longer has'
  if (isDigest && isFiring && firing.length === 0 && !message.isCut)
    return 'opens an incident, but names no firing alert'
  return undefined
}

/**
 * By default, the end of a suppressed alert is sent when nothing in its group fires, in a message that only resolves,
 * to an integration that was sent the group. In a mute time, that must be a pager.
 */
function mayCloseIncident(
  view: View,
  alert: string,
  { message, evidence }: { readonly message: Message; readonly evidence: Evidence },
): boolean {
  const { setup } = view
  const { at, endpoint, person, isFiring, isDigest } = message
  const isGrouped = (other: string) => areGrouped(setup, alert, other)
  const hasOpened = (other: Message) =>
    other.at <= at &&
    other.endpoint === endpoint &&
    other.person === person &&
    other.isFiring &&
    !other.isDigest &&
    (other.isCut || other.firing.some((each) => evidence.setups.some((earlier) => areGrouped(earlier, alert, each))))
  const onlyMuted = { ...view, silenced: new Set<string>(), setup: { ...setup, inhibits: false } }
  return (
    !isFiring &&
    !isDigest &&
    routesOf(setup, alert).some((route) => closesWhenSuppressed(setup, route)) &&
    ![...view.firing].some(isGrouped) &&
    (keepsIncidents(endpoint) || !isSuppressedFor(onlyMuted, alert, message)) &&
    evidence.accepted.some(hasOpened)
  )
}

/**
 * An unconfirmed alert causes no message, unless posts are being rejected, a person asks for one, or its digest is
 * being retried.
 */
function isOnlyUnconfirmed(message: Message, views: readonly View[], evidence: Evidence): boolean {
  const { at, firing, resolved, isCut, isFiring } = message
  return (
    isFiring &&
    !isCut &&
    resolved.length === 0 &&
    firing.length > 0 &&
    firing.every((alert) => alert in teams && alert !== missingHeartbeat) &&
    views.every((view) => !firing.some((alert) => view.firing.has(alert))) &&
    !evidence.hasEvent(['refused'], at - 2 * retryInterval, at) &&
    !evidence.hasEvent(['escalated'], 0, at) &&
    !(message.isDigest && evidence.isRetry(message)) &&
    !evidence.isResent(message)
  )
}

/** A digest does not say for each alert by which route or step it has come. */
function isSuppressedFor(view: View, alert: string, { endpoint, escalatedFrom, isDigest }: Message): boolean {
  const receiver = receiverOf(endpoint)
  if (!isDigest) return isSuppressed(view, alert, escalatedFrom ?? receiver)
  return isSuppressed(view, alert, stepReceivers.includes(receiver) ? '' : receiver)
}

function whyFallback(evidence: Evidence, message: Message): AllowanceName | undefined {
  const views = evidence.viewsDuring(message.member, message.at - 2 * retryInterval - longestBackoff, message.at)
  if (evidence.isResent(message)) return 'sent again as a dead letter'
  if (evidence.isRetry(message)) return 'a retry to a fallback'
  return views.some((view) => view.isPartitioned) ? 'an instance decides alone' : undefined
}

function isNeedlessFallback(evidence: Evidence, message: Message): boolean {
  const { at, isFallback, isDigest, firing, resolved, member } = message
  // `max_alerts` may have cut the end that is the reason of a message.
  if (!isFallback || isDigest || resolved.length > 0 || message.isCut || !firing.some((alert) => alert in teams))
    return false
  const { messages } = evidence.trace
  const since = at - 2 * retryInterval - longestBackoff
  const isMadeUpFor = (failed: Message) =>
    messages.some(
      (other) =>
        other.endpoint === failed.endpoint &&
        other.key === failed.key &&
        other.at >= failed.at &&
        (other.confirmedAt ?? at) < at - 2000,
    )
  return !messages.some(
    (other) =>
      other.at <= at &&
      other.at > since &&
      other !== message &&
      (!isAccepted(other) || other.answer === 'slow') &&
      // A pause holds all groups.
      firing.some(
        (alert) => other.answer === 429 || names(other, alert) || evidence.setupAt(at, member).groupBy === 'team',
      ) &&
      !isMadeUpFor(other),
  )
}

/** Whether a receiver has no route for an alert, and neither it nor a fallback has accepted a message with it. */
function isUnknownTo(evidence: Evidence, { at, endpoint, isFallback }: Message, alert: string): boolean {
  const receiver = receiverOf(endpoint)
  const isRouted = evidence.setups.some((setup) => routesOf(setup, alert).some((route) => route.receiver === receiver))
  const hasIt = (other: Message) =>
    other.at <= at &&
    (receiverOf(other.endpoint) === receiver || other.isFallback) &&
    (other.firing.includes(alert) || other.isCut)
  return !isFallback && !isRouted && !evidence.accepted.some(hasIt)
}
