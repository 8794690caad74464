// An alert that fires, is routed to an integration and is not suppressed is named in a message that this integration or
// its fallback has accepted, within the bound that the configuration implies. Otherwise it is a dead letter.

import { originalName, type Setup } from '../scenario.ts'
import type { Message } from '../trace.ts'
import { type AllowanceName, type Delays, neededFor, sumOf } from './allowances.ts'
import { areGrouped, chainOf, endpointsOf, integrationOf, receiverOf, routesOf } from './answers.ts'
import { whyDigestMayDrop } from './dropped-by-digest.ts'
import { allowancesFor, type Debt } from './earlier-outages.ts'
import { accepts, digestLead, type Evidence, names } from './evidence.ts'
import { during, isSuppressed, mayBeSuppressedOn, type Stretch, stretches, type View } from './knowledge.ts'

interface RoutedDebt extends Debt {
  readonly views: readonly View[]
  /** Which of the alert's routes to the receiver, from 0. */
  readonly way: number
}

export function* noLostPage(evidence: Evidence): Generator<string> {
  const { setups } = evidence
  const endpoints = new Set(setups.flatMap(({ receivers }) => receivers.flatMap(endpointsOf)))
  for (const [member, views] of evidence.views.entries()) {
    for (const alert of evidence.alerts) {
      for (const endpoint of endpoints) {
        for (const way of [0, 1]) {
          const debt = { member, views, alert, endpoint, way }
          if (!setups.some((setup) => routeOf(setup, debt))) continue
          const persons = new Set(views.map(({ onCall }) => onCall.get(receiverOf(endpoint))))
          for (const person of persons) yield* namedInTime(evidence, { ...debt, person })
          yield* namedWithinWindow(evidence, debt)
          yield* namedOrDeadLetter(evidence, debt)
        }
      }
    }
    yield* reminded(evidence, member, views)
    for (const view of views) if (view.firing.has('DiskFull')) evidence.allow(view.waitForCause)
  }
}

function routeOf(setup: Setup, { alert, endpoint, way }: RoutedDebt) {
  const routes = routesOf(setup, alert).filter(({ receiver }) => receiver === receiverOf(endpoint))
  return integrationOf(setup, endpoint) && routes[way]
}

function passes(view: View, debt: RoutedDebt): boolean {
  const route = routeOf(view.setup, debt)
  return view.isActive && route !== undefined && !mayBeSuppressedOn(view, debt.alert, route)
}

/** While the integration or all integrations of one of its fallbacks work, the alert is named as firing in time. */
function* namedInTime(evidence: Evidence, debt: RoutedDebt): Generator<string> {
  const { member, views, alert, endpoint } = debt
  const isOnCall = ({ onCall }: View) => onCall.get(receiverOf(endpoint)) === debt.person
  for (const depth of [0, 1, 2]) {
    const works = (view: View): boolean => {
      const receiver = chainOf(view.setup, receiverOf(endpoint))[depth]
      return (
        !!receiver && (depth === 0 ? [endpoint] : endpointsOf(receiver)).every((each) => accepts(view, each, member))
      )
    }
    for (const stretch of stretches(
      views,
      (view) => view.firing.has(alert) && passes(view, debt) && works(view) && isOnCall(view),
    )) {
      const { from, to, setup } = stretch
      const chain = chainOf(setup, receiverOf(endpoint)).slice(0, depth + 1)
      const delays: Delays = [
        ...evidence.turn,
        ...chain
          .slice(0, -1)
          .map(({ fallback }) => ['the receiver fails', (fallback?.after ?? 0) * 1000 + evidence.lag] as const),
        ...chain.flatMap((each) => evidence.delaysOf(each, from)),
      ]
      const dueAt = from + evidence.flushTime(setup) - sumOf(evidence.turn)
      const deadline = dueAt + sumOf(delays)
      const isNamed = (message: Message) => message.at <= deadline && message.firing.includes(alert)
      const found = leastAllowance(evidence, debt, from, isNamed, (message) =>
        message.at <= deadline ? neededFor(message.at - dueAt, delays) : undefined,
      )
      if (
        evidence.allow(
          found ?? (deadline >= to ? whyCutShort(evidence, debt, stretch, { dueAt, delays, depth }) : undefined),
        )
      )
        continue
      if (evidence.allow(isAcknowledgedAtHandover(evidence, debt, stretch, deadline))) continue
      // During a rolling reload, a member with a new inhibition takes the alert out of the digest that all share.
      const drops = (view: View) => view.isUp && view.isRolling && isSuppressed(view, alert, receiverOf(endpoint))
      const isDropped = chain.some(({ limit }) => limit) && evidence.allDuring(from, deadline).some(drops)
      if (isDropped && evidence.allow('suppressed when its digest is due')) continue
      yield `${alert} fires from ${evidence.time(from)}, and ${endpoint} has not learnt it by ${evidence.time(deadline)}`
    }
  }
}

/**
 * Returns what excuses a stretch that has ended before its deadline. If the alert is still owed, the next stretch has a
 * deadline of its own.
 */
function whyCutShort(
  evidence: Evidence,
  debt: RoutedDebt,
  { to, setup }: Stretch,
  { dueAt, delays, depth }: { readonly dueAt: number; readonly delays: Delays; readonly depth: number },
): readonly AllowanceName[] {
  const [next] = evidence.viewsDuring(debt.member, to, to)
  if (depth > 0 || next === undefined) return []
  // What has resolved or is suppressed by then is left to `namedOrDeadLetter`.
  if (to > dueAt) return neededFor(to - dueAt, delays)
  if (!next.isActive || next.setup !== setup) return ['reload or restart']
  if (!accepts(next, debt.endpoint, debt.member)) return ['the receiver fails']
  return next.firing.has(debt.alert) && passes(next, debt) ? [] : ['over before its flush']
}

/**
 * A member who comes on call again is not sent an alert that its open incident lists, and that someone else has
 * answered.
 */
function isAcknowledgedAtHandover(
  evidence: Evidence,
  { member, alert, endpoint, person }: RoutedDebt,
  { from }: Stretch,
  deadline: number,
): AllowanceName | undefined {
  const [before, ...views] = evidence.viewsDuring(member, from - 1, deadline)
  const isHandover = person !== undefined && before?.onCall.get(receiverOf(endpoint)) !== person
  const isListed = evidence.accepted.some(
    (each) => each.endpoint === endpoint && each.person === person && each.at < from && each.firing.includes(alert),
  )
  return isHandover && isListed && views[0]?.mayBeAcknowledged.has(alert)
    ? 'acknowledged before the handover'
    : undefined
}

/**
 * A rate limit holds an alert for one window and a minute at most. Unlike in `namedInTime`, neither a handover nor a
 * mute time ends that deadline, and any member of a rota may get the alert.
 */
function* namedWithinWindow(evidence: Evidence, debt: RoutedDebt): Generator<string> {
  const { views, alert, endpoint } = debt
  for (const stretch of stretches(views, (view) => view.firing.has(alert) && passes(view, debt))) {
    const { from, to, setup } = stretch
    const route = routeOf(setup, debt)
    const limit = chainOf(setup, receiverOf(endpoint))[0]?.limit
    const heldBy = from + evidence.flushTime(setup)
    if (!route || !limit || heldBy >= to) continue
    const deadline = heldBy + limit.per * 1000 + digestLead + evidence.lag
    if (deadline >= evidence.trace.end || isDeadLetter(evidence, debt)) continue
    const inTime = ({ at }: Message) => (at <= deadline ? [] : undefined)
    const found = leastAllowance(evidence, debt, from, (message) => names(message, alert), inTime)
    if (!evidence.allow(found ?? whyDigestMayDrop(evidence, { ...debt, route }, stretch, deadline)))
      yield `${alert} fires from ${evidence.time(from)}, and no one at ${endpoint} has it by ${evidence.time(deadline)}`
  }
}

function isDeadLetter(evidence: Evidence, { alert, endpoint }: RoutedDebt): boolean {
  const chain = chainEndpoints(evidence, endpoint)
  return evidence.trace.deadLetters.some((letter) => chain.includes(letter.endpoint) && letter.alerts.includes(alert))
}

/** An alert that a flush has certainly found firing is named at some time, or is a dead letter at the end. */
function* namedOrDeadLetter(evidence: Evidence, debt: RoutedDebt): Generator<string> {
  const { views, alert, endpoint } = debt
  const { end } = evidence.trace
  for (const stretch of stretches(views, (view) => view.firing.has(alert) && passes(view, debt))) {
    const { from, to, setup } = stretch
    if (from + evidence.flushTime(setup) + 2000 >= to) continue
    const found = leastAllowance(evidence, debt, from, (message) => names(message, alert))
    if (found?.length === 0 || isDeadLetter(evidence, debt) || evidence.allow(found)) continue
    // An alert becomes a dead letter when it resolves. A heartbeat may still be missing at the end, and be suppressed.
    const isUndecided =
      during(views, from, end).every(({ mayFire }) => mayFire.has(alert)) && !passes(views.at(-1) as View, debt)
    if (!evidence.allow(isUndecided ? 'the receiver fails' : whyNeverNamed(evidence, debt, stretch)))
      yield `${alert} fired from ${evidence.time(from)}, but ${endpoint} never received it, and it is no dead letter`
  }
}

function whyNeverNamed(evidence: Evidence, debt: RoutedDebt, { from, to }: Stretch): AllowanceName | undefined {
  const { alert, endpoint } = debt
  const { end, messages, events } = evidence.trace
  const later = evidence.allDuring(from, end)
  const receiver = receiverOf(endpoint)
  if (later.some((view) => view.mayFire.has(alert) && !routeOf(view.setup, debt))) return 'route removed'
  // Whoever resends a dead letter has seen it.
  const isResent = (each: Message) =>
    each.endpoint === endpoint &&
    each.at > to &&
    evidence.isResent(each) &&
    !integrationOf(evidence.setupAt(each.at, each.member), endpoint)?.sendResolved
  if (evidence.accepted.some(isResent)) return 'resolved when its dead letter is sent'
  // A digest outlasts a reload that removes the limit.
  const mayHold = (view: View) => view.mayFire.has(alert) && chainOf(view.setup, receiver).some(({ limit }) => limit)
  if (evidence.allDuring(0, end).some(mayHold) && later.some((view) => isSuppressed(view, alert, receiver)))
    return 'suppressed when its digest is due'
  const hangs = messages.some((each) => each.answer === 'hang' && each.endpoint === endpoint && each.at < to)
  if (hangs && events.some((event) => event.type === 'stopped' && event.isKilled && event.at >= from))
    return 'killed during the request'
  return evidence.hasLostDisk(from, end) ? 'an instance decides alone' : undefined
}

/** Returns an endpoint, followed by those of its fallbacks in any configuration. */
function chainEndpoints({ setups }: Evidence, endpoint: string): readonly string[] {
  const receiver = originalName(receiverOf(endpoint))
  const chains = setups.flatMap((setup) =>
    setup.receivers.flatMap(({ name }) => (originalName(name) === receiver ? chainOf(setup, name).slice(1) : [])),
  )
  return [endpoint, ...chains.flatMap(endpointsOf)]
}

/**
 * Returns the fewest allowances with which a message to the integration or a fallback counts for the outage at `at`.
 * Undefined if no message does.
 * @param delaysOf returns the allowances for the time of a message, or undefined if it is too late
 */
function leastAllowance(
  evidence: Evidence,
  debt: RoutedDebt,
  at: number,
  isNamed: (message: Message) => boolean,
  delaysOf: (message: Message) => readonly AllowanceName[] | undefined = () => [],
): readonly AllowanceName[] | undefined {
  const { alert, endpoint, person } = debt
  const fallbacks = chainEndpoints(evidence, endpoint).slice(1)
  const hasNoRoom = ({ isCut, isDigest, firing, resolved }: Message): boolean =>
    isCut === true &&
    (isDigest ||
      [...firing, ...resolved].every((other) => evidence.setups.some((setup) => areGrouped(setup, alert, other))))
  let least: readonly AllowanceName[] | undefined
  for (const message of evidence.accepted.toReversed()) {
    const isOwn = message.endpoint === endpoint && (person ?? message.person) === message.person
    if (!isOwn && !(message.isFallback && fallbacks.includes(message.endpoint))) continue
    if (!isNamed(message) && !hasNoRoom(message)) continue
    const delays = delaysOf(message)
    const gaps = delays && allowancesFor(evidence, debt, message, at)
    if (delays === undefined || gaps === undefined) continue
    const needed = [...delays, ...gaps, ...(isNamed(message) ? [] : (['no room in the message'] as const))]
    if (needed.length < (least?.length ?? Number.POSITIVE_INFINITY)) least = needed
    if (needed.length === 0) break
  }
  return least
}

/** A silence that runs until its end, and is longer than `remind_before`, gets its reminder. */
function* reminded(evidence: Evidence, member: number, views: readonly View[]): Generator<string> {
  const before = (evidence.trace.scenario.setup.remindBefore ?? 0) * 1000
  if (before === 0) return
  for (const [id, until] of new Map(views.flatMap(({ silenceEnds }) => [...silenceEnds]))) {
    const works = (view: View) =>
      view.isActive && view.silenceEnds.get(id) === until && accepts(view, 'notices/webhook', member)
    const isDue =
      until < evidence.trace.end && evidence.viewsDuring(member, until - before - 2 * 60_000, until - 1).every(works)
    const isReminder = ({ reminder }: Message) => reminder?.id === id && reminder.until === until
    if (!isDue || evidence.accepted.some(isReminder)) continue
    // The silence may end before the turn has come from a member whose request hangs.
    const hangs = before < evidence.lag && evidence.troubled.some((each) => each.answer === 'hang' && isReminder(each))
    if (hangs) evidence.allow("another instance's turn")
    else yield `the silence that ends at ${evidence.time(until)} had no reminder`
  }
}
