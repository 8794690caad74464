// What the checks of the invariants share: the trace, the views, and the times that the guides allow.

import { maxBackoff, maxPause, retryInterval, slowAfter } from '../../../src/model/longest-waits.ts'
import { missingHeartbeat, postedIn, type Receiver, type Setup, setupsIn } from '../scenario.ts'
import {
  describeMessage,
  describeTime,
  healingTime,
  isAccepted,
  type Message,
  type Trace,
  type TraceEvent,
} from '../trace.ts'
import { type AllowanceName, type Delays, sumOf } from './allowances.ts'
import { answerFor, integrationOf, receiverOf, waysTo } from './answers.ts'
import { during, type View, viewsOf } from './knowledge.ts'

/** The longest pause between two attempts, with its jitter. */
export const longestBackoff = 1.5 * maxBackoff

/** How long before its receiver goes off duty a digest is due, by the manual. */
export const digestLead = 60_000

/** An attempt that hangs is given up when it has become slow, at the earliest. */
const longestAttempt = 1.5 * slowAfter

export class Evidence {
  readonly trace: Trace
  /** By member. */
  readonly views: readonly (readonly View[])[]
  readonly accepted: readonly Message[]
  /** All alerts that may fire, apart from Watchdog. */
  readonly alerts: readonly string[]
  readonly setups: readonly Setup[]
  /** The messages that were not accepted at once. */
  readonly troubled: readonly Message[]
  /** How long members may wait for each other's turns, and for each other's changes. */
  readonly lag: number
  /**
   * When a single server is first stopped, reloaded, refuses a post or gets an alert from before its start, or has its
   * first handover in a rota. 0 for a cluster.
   */
  readonly undisturbedUntil: number
  /** The allowances without which a check would have failed. */
  readonly used = new Set<AllowanceName>()

  constructor(trace: Trace) {
    this.trace = trace
    this.views = viewsOf(trace)
    this.accepted = trace.messages.filter(isAccepted)
    this.troubled = trace.messages.filter(({ answer }) => answer !== 200)
    this.alerts = [...postedIn(trace.scenario), missingHeartbeat]
    this.setups = setupsIn(trace.scenario)
    this.lag = trace.scenario.members === 1 ? 1000 : 50_000
    const disturbance = trace.events.find(
      (event) =>
        ['stopped', 'reloaded', 'refused'].includes(event.type) ||
        (event.type === 'accepted' && (event.startsAt ?? event.at) < trace.start),
    )
    const [first, ...later] = this.views[0] ?? []
    const handover = later.find(({ onCall }) =>
      [...onCall].some(([rota, person]) => person !== first?.onCall.get(rota)),
    )
    this.undisturbedUntil =
      trace.scenario.members > 1 ? 0 : Math.min(disturbance?.at ?? trace.end, handover?.from ?? trace.end)
  }

  /** Notes that allowances are used. Returns false if there are none to use, not even an empty list. */
  allow(names: AllowanceName | readonly AllowanceName[] | undefined): boolean {
    for (const name of [names ?? []].flat()) this.used.add(name)
    return names !== undefined
  }

  /**
   * Whether the person to whom a message has gone is not on call at some time in a period, at any member, or a reload
   * has changed the rota's form.
   */
  isEverOffCall({ endpoint, person }: Message, from: number, to: number): boolean {
    const rota = receiverOf(endpoint)
    const views = person === undefined ? [] : this.allDuring(from, to)
    return views.some(({ onCall }) => onCall.get(rota) !== person) || changesRotas(views)
  }

  viewsDuring(member: number, from: number, to: number): readonly View[] {
    return during(this.views[member] ?? [], from, to)
  }

  /** The views of all members. */
  allDuring(from: number, to: number): readonly View[] {
    return this.views.flatMap((views) => during(views, from, to))
  }

  setupAt(at: number, member: number): Setup {
    return this.viewsDuring(member, at, at)[0]?.setup ?? this.trace.scenario.setup
  }

  /**
   * Whether several routes or steps lead an alert to a receiver in any configuration. Its messages do not all say which
   * one they took.
   */
  hasSeveralWays(alert: string, receiver: string): boolean {
    return this.setups.some((setup) => waysTo(setup, alert, receiver) > 1)
  }

  /** Whether an integration has `max_alerts` in any configuration. */
  mayCut(endpoint: string): boolean {
    return this.setups.some((setup) => integrationOf(setup, endpoint)?.maxAlerts)
  }

  /** Whether any of these events has happened in a period. */
  hasEvent(types: readonly TraceEvent['type'][], from: number, to: number): boolean {
    return this.trace.events.some(({ type, at }) => types.includes(type) && from <= at && at <= to)
  }

  /** The views by which a member may have gone. While a partition heals, it may know anything that the others do. */
  possibleViews(member: number, from: number, to: number): readonly View[] {
    const isHealing = this.hasEvent(['healed'], from - healingTime, to + healingTime)
    return isHealing ? this.allDuring(from, to) : this.viewsDuring(member, from, to)
  }

  /** Whether a person may have asked for a message. In a cluster, it waits for its turn. */
  isResent({ at }: Message): boolean {
    return this.hasEvent(['resent'], at - 1000 - this.lag, at + 2000)
  }

  /** The time within which a group is certainly flushed, and the message is sent. */
  flushTime({ groupWait, groupInterval }: Setup): number {
    return Math.max(groupWait, groupInterval) * 1000 + this.lag + 1000
  }

  /** The part of `lag` that only a cluster has. */
  get turn(): Delays {
    return [["another instance's turn", this.lag - 1000]]
  }

  /**
   * How much longer than a flush a receiver's rate limit may take, and the attempts and pauses that began before
   * `from`.
   */
  delaysOf(receiver: Receiver, from: number): Delays {
    const limit = this.#mayBeAtLimit(receiver, from) ? receiver.limit : undefined
    const failures = this.#failuresOf(receiver.name, from, from)
    const isPaused = failures.length > 0 && failures.every(({ answer }) => answer === 429)
    return [
      ['rate limit', limit ? limit.per * 1000 + this.lag : 0],
      isPaused
        ? ['the service is paused', maxPause]
        : ['the receiver has just failed', this.backoffOf(receiver.name, from)],
    ]
  }

  /**
   * How long the failed attempts around a time may still hold a receiver's messages. A refused digest waits longest.
   */
  backoffOf(receiver: string, from: number, to = from): number {
    return this.#failuresOf(receiver, from, to).length > 0 ? retryInterval + longestBackoff + longestAttempt : 0
  }

  #failuresOf(receiver: string, from: number, to: number): readonly Message[] {
    return this.troubled.filter(
      ({ at, endpoint }) =>
        receiverOf(endpoint) === receiver && from - 2 * retryInterval < at && at < to + 2 * retryInterval,
    )
  }

  /**
   * Like `delaysOf`, for a resolution. It may follow a digest that closes another incident, or wait for the route's
   * receiver.
   */
  resolutionDelayOf(receiver: Receiver, from: number): number {
    const held = sumOf(this.delaysOf(receiver, from).slice(0, 1))
    return held + (held > 0 ? retryInterval : 0) + this.backoffOf(receiver.name, from) + longestAttempt
  }

  /**
   * Whether a receiver has got as many messages as any of its limits allows, in the windows that may matter for an
   * alert from this time.
   */
  #mayBeAtLimit({ name }: Receiver, from: number): boolean {
    const receivers = this.setups.flatMap((setup) => setup.receivers)
    const waits = receivers.map(({ fallback }) => fallback?.after ?? 0)
    const reach =
      2 * Math.max(...waits) * 1000 + Math.max(...this.setups.map((setup) => this.flushTime(setup))) + 2 * retryInterval
    return receivers.some(({ limit, ...each }) => {
      const isNear = ({ at, endpoint }: Message) =>
        limit && endpoint.startsWith(`${name}/`) && Math.abs(at - from) < 2 * limit.per * 1000 + reach
      return limit && each.name === name && this.trace.messages.filter(isNear).length >= limit.notifications
    })
  }

  /**
   * Whether the window of an integration may be full at a time. Digests, retries and messages that close an incident
   * take no place in it. Each person has a window.
   */
  isLimitReached({ limit }: Receiver, endpoint: string, at: number, person?: string): boolean {
    if (limit === undefined) return false
    const own = this.trace.messages.filter(
      (each) =>
        each.endpoint === endpoint && each.person === (person ?? each.person) && each.at <= at && !each.isDigest,
    )
    const start = at - (at % (limit.per * 1000))
    const counted = own.filter((message, index) => {
      if (message.at < start || message.key === '') return message.at >= start
      const earlier = own.slice(0, index).filter(({ key }) => key === message.key)
      const last = earlier.at(-1)
      const isRetry =
        last && !isAccepted(last) && last.at >= start && last.at < message.at && last.isFiring === message.isFiring
      // A message that is cut may have lost all its firing alerts.
      const closes =
        !message.isFiring &&
        !message.isCut &&
        earlier.findLast((each) => each.at < message.at && each.confirmedAt)?.isFiring
      return !isRetry && !closes
    })
    return counted.length >= limit.notifications
  }

  /** Whether a message may be a retry, which repeats what the last flush has found. */
  isRetry(message: Message): boolean {
    if (this.mayBePaused(message.endpoint, message.at, message)) return true
    return this.troubled.some(
      (other) =>
        other !== message &&
        other.endpoint === message.endpoint &&
        other.key === message.key &&
        other.at <= message.at &&
        other.at > message.at - retryInterval - longestBackoff,
    )
  }

  /** Whether a 429 to any group may hold an endpoint back until this time. The probes of a refused login back off. */
  mayBePaused(endpoint: string, at: number, except?: Message): boolean {
    const length = endpoint.endsWith('email') ? longestBackoff : maxPause
    return this.troubled.some(
      (each) =>
        each !== except && each.answer === 429 && each.endpoint === endpoint && each.at <= at && at <= each.at + length,
    )
  }

  /** Whether a member must know of an earlier message. */
  knowsOf({ member, at }: Pick<Message, 'member' | 'at'>, previous: Message): boolean {
    const from = previous.at - this.lag
    if (this.hasLostDisk(from, at)) return false
    if (member === previous.member) return true
    const own = this.viewsDuring(member, from, at)
    const other = this.viewsDuring(previous.member, from, at)
    const haveMet = own.some(
      (view, index) => view.isUp && other[index]?.isUp && view.to > (previous.confirmedAt ?? at) + 1000,
    )
    return haveMet && !own.some(({ isPartitioned }) => isPartitioned)
  }

  /** Whether a member has started with an empty disk in a period. */
  hasLostDisk(from: number, to: number): boolean {
    return this.trace.events.some(
      (event) => event.type === 'started' && event.hasEmptyDisk && from <= event.at && event.at <= to,
    )
  }

  /**
   * Whether the members have only restarted in turn during a period. Each could then get the whole state from another,
   * even with an empty disk.
   */
  restartsInTurn(from: number, to: number): boolean {
    const { events } = this.trace
    const isSteady = (member: number, since: number, until: number) =>
      this.viewsDuring(member, since, until).every((view) => view.isUp && !view.isPartitioned) &&
      !events.some((each) => each.type === 'stopped' && each.member === member && since <= each.at && each.at <= until)
    return (
      !this.allDuring(from, to).some(({ isPartitioned }) => isPartitioned) &&
      events.every((stop, index) => {
        if (stop.type !== 'stopped' || stop.at > to) return true
        const start = events.slice(index).find((each) => each.type === 'started' && each.member === stop.member)
        const backAt = start?.at ?? to
        return backAt < from || this.views.some((_, other) => isSteady(other, stop.at - this.lag, backAt + this.lag))
      })
    )
  }

  /** A kill that is followed by a start at the same time shows in no view. */
  isKilled(member: number, from: number, to: number): boolean {
    return this.trace.events.some(
      (event) =>
        event.type === 'stopped' && event.isKilled && event.member === member && from <= event.at && event.at <= to,
    )
  }

  time(at: number): string {
    return describeTime(at - this.trace.start)
  }

  describe(message: Message): string {
    return `"${describeMessage(message, this.trace)}"`
  }
}

export function accepts({ rules }: View, endpoint: string, member: number): boolean {
  const answer = answerFor(rules, endpoint, member)
  return answer === 200 || answer === 'slow'
}

export function names({ firing, resolved }: Message, alert: string): boolean {
  return firing.includes(alert) || resolved.includes(alert)
}

/**
 * Whether a reload adopts, renames or removes a rota between any of the views. That gives its incidents, and those
 * behind it, other keys.
 */
export function changesRotas(views: readonly View[]): boolean {
  return new Set(views.map(({ setup }) => setup.receivers.map(({ rota }) => rota?.form).join())).size > 1
}
