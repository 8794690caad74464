// Invariant 1. An alert that fires, is routed to an integration and is not suppressed is named in a message that this integration or its fallback
// has accepted, within the bound that the configuration implies. Otherwise it is a dead letter.

import type { Receiver, Setup } from '../scenario.ts'
import type { Message, Trace } from '../trace.ts'
import { chainOf, endpointsOf, integrationOf, receiverOf, routesOf, wayOf } from './answers.ts'
import { accepts, type Evidence, names } from './evidence.ts'
import { during, isSuppressed, isSuppressedOn, type Stretch, stretches, type View } from './knowledge.ts'

/** A member that owes an integration the news of an alert. */
interface Debt {
  readonly member: number
  readonly views: readonly View[]
  readonly alert: string
  readonly endpoint: string
  /** Which of the alert's routes to the receiver, from 0. */
  readonly way: number
  /** In a rota: the one whose time on call counts. */
  readonly person?: string | undefined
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
          yield* namedOrDeadLetter(evidence, debt)
        }
      }
    }
    yield* reminded(evidence, member, views)
  }
  yield* needlessDelays(evidence)
}

/** A start waits at most two minutes for resends, and only if an alert has timed out or is about to. */
function* needlessDelays(evidence: Evidence): Generator<string> {
  const { events, scenario } = evidence.trace
  for (const delay of events.filter((event) => event.type === 'start delayed')) {
    const timesOut = events.some(
      (event) =>
        event.type === 'accepted' && event.kind === 'alert' && event.at < event.until && event.until < delay.until,
    )
    // The trace does not say for how long Tocsin posts the alert about a heartbeat.
    if (delay.until - delay.at > 121_000 || !(timesOut || scenario.setup.heartbeat))
      yield `member ${delay.member} waits from ${evidence.time(delay.at)} until ${evidence.time(delay.until)}`
  }
}

function routeOf(setup: Setup, { alert, endpoint, way }: Debt) {
  const routes = routesOf(setup, alert).filter(({ receiver }) => receiver === receiverOf(endpoint))
  return integrationOf(setup, endpoint) && routes[way]
}

function passes(view: View, debt: Debt): boolean {
  const route = routeOf(view.setup, debt)
  return view.isActive && route !== undefined && !isSuppressedOn(view, debt.alert, route)
}

/** While the integration or all integrations of one of its fallbacks work, the alert is named as firing in time. */
function* namedInTime(evidence: Evidence, debt: Debt): Generator<string> {
  const { member, views, alert, endpoint } = debt
  const isOnCall = ({ onCall }: View) => onCall.get(receiverOf(endpoint)) === debt.person
  for (const depth of [0, 1, 2]) {
    const works = (view: View): boolean => {
      const receiver = chainOf(view.setup, receiverOf(endpoint))[depth]
      return (
        !!receiver && (depth === 0 ? [endpoint] : endpointsOf(receiver)).every((each) => accepts(view, each, member))
      )
    }
    for (const { from, to, setup } of stretches(
      views,
      (view) => view.firing.has(alert) && passes(view, debt) && works(view) && isOnCall(view),
    )) {
      const chain = chainOf(setup, receiverOf(endpoint)).slice(0, depth + 1)
      const wait = (receiver: Receiver, index: number) =>
        evidence.delayOf(receiver, from) + (index < depth ? (receiver.fallback?.after ?? 0) * 1000 + evidence.lag : 0)
      const deadline = from + evidence.flushTime(setup) + chain.reduce((sum, each, index) => sum + wait(each, index), 0)
      if (deadline >= to) continue
      const isNamed = (message: Message) => message.at <= deadline && (message.firing.includes(alert) || message.isCut)
      if (!inEpisode(evidence, debt, from).some(isNamed))
        yield `${alert} fires from ${evidence.time(from)}, and ${endpoint} has not learnt it by ${evidence.time(deadline)}`
    }
  }
}

/** An alert that a flush has certainly found firing is named at some time, or is a dead letter at the end. */
function* namedOrDeadLetter(evidence: Evidence, debt: Debt): Generator<string> {
  const { views, alert, endpoint } = debt
  const { deadLetters, end } = evidence.trace
  // An alert becomes a dead letter when it resolves. A heartbeat may still be missing at the end, and be suppressed.
  const isUndecided = (since: number) =>
    during(views, since, end).every(({ mayFire }) => mayFire.has(alert)) && !passes(views.at(-1) as View, debt)
  for (const stretch of stretches(views, (view) => view.firing.has(alert) && passes(view, debt))) {
    const { from, to, setup } = stretch
    if (from + evidence.flushTime(setup) + 2000 >= to || isUndecided(from) || isExcused(evidence, debt, stretch))
      continue
    if (inEpisode(evidence, debt, from).some((message) => names(message, alert) || message.isCut)) continue
    const fallbacks = evidence.setups.flatMap((each) =>
      chainOf(each, receiverOf(endpoint)).slice(1).flatMap(endpointsOf),
    )
    const isKept = (letter: Trace['deadLetters'][number]) =>
      [endpoint, ...fallbacks].includes(letter.endpoint) && letter.alerts.includes(alert)
    if (!deadLetters.some(isKept))
      yield `${alert} fired from ${evidence.time(from)}, but ${endpoint} never heard of it, and it is no dead letter`
  }
}

/** The exceptions that the guides name. */
function isExcused(evidence: Evidence, debt: Debt, { from, to }: Stretch): boolean {
  const { alert, endpoint } = debt
  const { end, messages, events } = evidence.trace
  const later = evidence.allDuring(from, end)
  const receiver = receiverOf(endpoint)
  // A digest leaves out what is suppressed at its time. It outlasts a reload that removes the limit.
  const mayHold = (view: View) => view.mayFire.has(alert) && chainOf(view.setup, receiver).some(({ limit }) => limit)
  const isLeftOut =
    evidence.allDuring(0, end).some(mayHold) && later.some((view) => isSuppressed(view, alert, receiver))
  const hangs = messages.some((each) => each.answer === 'hang' && each.endpoint === endpoint && each.at < to)
  const isKilled = events.some((event) => event.type === 'stopped' && event.isKilled && event.at >= from)
  const isRerouted = later.some((view) => view.mayFire.has(alert) && !routeOf(view.setup, debt))
  // Whoever resends a dead letter has seen it. Without send_resolved, the message has only those of its alerts that fire.
  const isResent = evidence.accepted.some(
    (each) =>
      each.endpoint === endpoint &&
      each.at > to &&
      evidence.isResent(each) &&
      !integrationOf(evidence.setupAt(each.at, each.member), endpoint)?.sendResolved,
  )
  return isRerouted || isResent || isLeftOut || (hangs && isKilled) || evidence.hasLostDisk(from, end)
}

/**
 * Returns the messages to the integration, or to any fallback, that count for the present episode. They follow the last end that the integration
 * has learnt or a flush has certainly recorded, and the last end under their own key.
 * As in Alertmanager, an alert that resolves and fires again between two flushes, or while it is suppressed, is no news.
 */
function inEpisode(evidence: Evidence, debt: Debt, before: number): readonly Message[] {
  const { member, views, alert, endpoint } = debt
  const isOwn = (message: Message) =>
    message.endpoint === endpoint && (debt.person ?? message.person) === message.person
  const toChain = evidence.accepted.filter((message) => isOwn(message) || message.isFallback)
  if (evidence.hasLostDisk(0, before) || evidence.hasSeveralWays(alert, receiverOf(endpoint))) return toChain
  const isKnown = ({ at }: Message) =>
    evidence.viewsDuring(member, at - evidence.lag, before).some((view) => view.isUp && !view.firing.has(alert))
  const ends = toChain.filter((each) => each.at < before && each.resolved.includes(alert) && isKnown(each))
  const isRecorded = (view: View) =>
    !view.mayFire.has(alert) &&
    passes(view, debt) &&
    view.setup.groupBy === 'alertname' &&
    accepts(view, endpoint, member)
  const recorded = stretches(views, isRecorded).filter(
    ({ from, to, setup }) =>
      to <= before &&
      to - from >
        evidence.flushTime(setup) + evidence.delayOf(chainOf(setup, receiverOf(endpoint))[0] as Receiver, from) &&
      evidence
        .viewsDuring(member, from - 1, from - 1)
        .every((view) => view.firing.has(alert) && passes(view, debt) && view.setup === setup),
  )
  // Exception 14. Members that group alerts differently have different incidents, and a flush of only one of them may see a dip.
  const isForAll = ({ at }: Message) =>
    new Set(evidence.allDuring(at, at).map(({ setup }) => wayOf(setup, true))).size === 1
  const since = Math.max(
    ends.findLast((end) => end.endpoint === endpoint && isForAll(end))?.at ?? 0,
    recorded.at(-1)?.from ?? 0,
  )
  const hasEnded = (message: Message) =>
    ends.some(
      (end) => end === message || (end.endpoint === message.endpoint && end.key === message.key && end.at > message.at),
    )
  return toChain.filter((message) => message.at >= since && !hasEnded(message))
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
    // The silence may end before the turn has come from a member whose request hangs.
    const hanging = before < evidence.lag ? evidence.troubled.filter(({ answer }) => answer === 'hang') : []
    if (
      isDue &&
      ![...evidence.accepted, ...hanging].some(({ reminder }) => reminder?.id === id && reminder.until === until)
    )
      yield `the silence that ends at ${evidence.time(until)} had no reminder`
  }
}
