// Where nothing is disturbed, the guides give each message its millisecond. This check plays the flushes of each group
// by them, on a single server up to its first stop or reload. A flush with an unsent change must send it, or else the
// rate limit was reached and a digest must. No message comes between two flushes. Where the trace leaves the times of a
// group open, as after a failure, the check waits until the group has certainly closed.

import { retryInterval } from '../../../src/model/longest-waits.ts'
import { missingHeartbeat, type Receiver, type Route, type Setup } from '../scenario.ts'
import type { Message } from '../trace.ts'
import { areGrouped, chainOf, receiverOf, routesOf, stepsOf } from './answers.ts'
import { type Evidence, longestBackoff, names } from './evidence.ts'
import { isMuted, isSuppressedOn, sendsMutedEnds, type View } from './knowledge.ts'

/** After this time, no attempt that has failed has any effect. */
const aftermath = retryInterval + longestBackoff + 15_000

/** The alerts that share their groups, on one of their routes. */
interface Way {
  readonly evidence: Evidence
  readonly setup: Setup
  readonly route: Omit<Route, 'team'>
  readonly alerts: readonly string[]
  /** No flush is checked from this time on. */
  readonly knownUntil: number
}

interface Flush {
  readonly at: number
  /** The alerts that fire and are not suppressed. */
  readonly firing: readonly string[]
  /** Those that have resolved, and have not been suppressed since. */
  readonly resolved: readonly string[]
  /** Those of them that are certainly still in the group. After a failure, an earlier flush may have removed others. */
  readonly justResolved: readonly string[]
  readonly isAcknowledged: boolean
  /** False if something has changed in the same millisecond. */
  readonly isCertain: boolean
}

/** A time in which a group is open, and all of its flushes are known. */
interface Life {
  readonly from: number
  to: number
  readonly flushes: Flush[]
}

export function* exactFlushes(evidence: Evidence): Generator<string> {
  const { setup } = evidence.trace.scenario
  if (evidence.undisturbedUntil === 0) return
  const groups = new Map(
    evidence.alerts.map((alert) => [evidence.alerts.filter((other) => areGrouped(setup, alert, other)).join(), alert]),
  )
  for (const [key, alert] of groups) {
    const alerts = key.split(',').filter((each) => each !== missingHeartbeat)
    if (alerts.length === 0) continue
    // The trace does not say when exactly Tocsin posts the alert about a heartbeat.
    const unknown = evidence.views[0]?.find(
      ({ mayFire }) => key.includes(missingHeartbeat) && mayFire.has(missingHeartbeat),
    )
    const knownUntil = Math.min(evidence.undisturbedUntil, unknown?.from ?? Number.POSITIVE_INFINITY)
    const routes = routesOf(setup, alert)
    for (const route of routes) {
      const [receiver] = chainOf(setup, route.receiver)
      if (receiver === undefined) continue
      const way = { evidence, setup, route, alerts, knownUntil }
      const lives = livesOf(way)
      const others = routes.filter((each) => each !== route && each.receiver === route.receiver)
      for (const { kind, sendResolved } of receiver.integrations) {
        // Only a webhook says which route it took, and only by its group key.
        const hasKey = kind.startsWith('webhook')
        if (others.some(({ spelling = 0 }) => !hasKey || spelling === (route.spelling ?? 0))) continue
        const isOwn = (message: Message) =>
          !message.escalatedFrom &&
          !message.isFallback &&
          (others.length === 0 || spellingOf(message) === (route.spelling ?? 0))
        yield* new Recipient(way, receiver, { endpoint: `${receiver.name}/${kind}`, sendResolved, isOwn }).check(lives)
      }
    }
  }
}

function spellingOf({ key }: Message): number {
  return key.includes('=~') ? 1 : key.includes('env!=') ? 2 : 0
}

function livesOf(way: Way): readonly Life[] {
  const { evidence, setup, alerts } = way
  const interval = setup.groupInterval * 1000
  const posts = evidence.trace.events.flatMap((event) =>
    event.type === 'accepted' && event.kind === 'alert' && alerts.includes(event.alert) ? event : [],
  )
  const activeFrom = evidence.views[0]?.find(({ isActive }) => isActive)?.from ?? 0
  const lives: Life[] = []
  /** When the group has certainly closed. */
  let closedAt = activeFrom - 1
  for (let post = posts.shift(); post !== undefined; post = posts.shift()) {
    if (post.at <= closedAt || post.until <= post.at) {
      // A resolved alert opens a group, too, at a time that depends on what the store still has.
      const waited = Math.max(post.until, post.at, activeFrom) + setup.groupWait * 1000 + 1
      const isIdle = post.at > closedAt && !hasTrouble(way, post.at) && !hasTrouble(way, waited)
      closedAt = isIdle ? waited : Math.max(closedAt, closedAfter(way, waited))
      continue
    }
    const members = new Map([[post.alert, post]])
    const life: Life = { from: post.at, to: post.at, flushes: [] }
    lives.push(life)
    for (let at = post.at + setup.groupWait * 1000; ; at += interval) {
      let isKnown = at < way.knownUntil
      for (; posts[0] !== undefined && posts[0].at < at; posts.shift()) {
        const { at: postedAt } = posts[0]
        // After an inhibition, an escalation has a flush of its own, which may have closed the group.
        if (setup.inhibits && stepsOf(setup, way.route).length > 0)
          isKnown &&= members.values().some(({ until }) => until > postedAt)
        members.set(posts[0].alert, posts[0])
      }
      const ended = [...members.values()].filter(({ until }) => until <= at)
      const isTroubled = hasTrouble(way, at)
      const flush = flushOf(way, at, [...members.values()])
      if (isKnown) {
        life.flushes.push(flush)
        life.to = at
      }
      const mayWait = sendsMutedEnds(setup, way.route) && flush.firing.length + flush.resolved.length < members.size
      if (!isKnown || (ended.length === members.size && isTroubled)) {
        closedAt = closedAfter(way, Math.max(at, ...members.values().map(({ until }) => until)))
        break
      }
      for (const { alert } of ended) if (!isTroubled || !flush.resolved.includes(alert)) members.delete(alert)
      if (members.size > 0) continue
      // A step may wait some seconds for the route's receiver, and the group for the step.
      closedAt = mayWait ? closedAfter(way, at) : at + (setup.escalate ? 6000 : -1)
      break
    }
  }
  return lives
}

/** Returns when a group has closed at the latest, if nothing fires from this time on. */
function closedAfter(way: Way, time: number): number {
  const { evidence, setup, alerts } = way
  // An alert whose end is far away is resolved by a later post.
  const idle = evidence.viewsDuring(0, Math.min(time, evidence.trace.end), evidence.trace.end)
  const idleFrom = idle.find(({ firing }) => !alerts.some((alert) => firing.has(alert)))?.from ?? time
  let at = Math.max(idleFrom, time) + setup.groupInterval * 1000 + 6000
  while (hasTrouble(way, at)) at += setup.groupInterval * 1000
  return at
}

/** A route that is a shift has a further flush when it begins. */
function startsShift({ evidence, setup, route }: Way, at: number): boolean {
  const [before, after] = evidence.viewsDuring(0, at - 1, at)
  return setup.hasRota === true && !!before && !!after && isMuted(before, route) && !isMuted(after, route)
}

function hasTrouble({ evidence, alerts, setup, route }: Way, at: number): boolean {
  const receivers = [route, ...stepsOf(setup, route)].flatMap(({ receiver }) => chainOf(setup, receiver))
  const pauses = ({ answer, endpoint }: Message) =>
    answer === 429 && receivers.some(({ name }) => name === receiverOf(endpoint))
  return evidence.troubled.some(
    (each) =>
      each.at <= at + 6000 &&
      each.at > at - aftermath &&
      (pauses(each) || (!each.isDigest && alerts.some((alert) => names(each, alert)))),
  )
}

function flushOf(
  { evidence, route, setup }: Way,
  at: number,
  members: readonly { alert: string; until: number }[],
): Flush {
  const views = evidence.viewsDuring(0, at - 1, at)
  const isSuppressed = (view: View, alert: string) => isSuppressedOn(view, alert, route)
  const firing = members.filter(({ alert, until }) => until > at && !views.some((view) => isSuppressed(view, alert)))
  const resolved = members.filter(
    ({ alert, until }) =>
      until <= at && !evidence.viewsDuring(0, until - 1, at).some((view) => isSuppressed(view, alert)),
  )
  return {
    at,
    firing: firing.map(({ alert }) => alert),
    resolved: resolved.map(({ alert }) => alert),
    justResolved: resolved.filter(({ until }) => until > at - setup.groupInterval * 1000).map(({ alert }) => alert),
    isAcknowledged: firing.every(({ alert }) => views.some(({ mayBeAcknowledged }) => mayBeAcknowledged.has(alert))),
    isCertain: members.every(({ alert }) => new Set(views.map((view) => isSuppressed(view, alert))).size === 1),
  }
}

/**
 * What one integration has been sent about a group. Where that is uncertain, it has whatever makes fewer messages due.
 */
class Recipient {
  readonly #way: Way
  readonly #receiver: Receiver
  readonly #endpoint: string
  readonly #sendResolved: boolean
  readonly #messages: readonly Message[]
  /** The alerts that it may have as firing, and those that it certainly has. */
  #mayHave = new Set<string>()
  #has = new Set<string>()
  #notifiedAt = 0
  /** When the last digest that may hold one of the alerts is due at the latest. */
  #heldUntil = 0
  /** Whether the notification log may have changed without a message. */
  #isUncertain = false

  constructor(
    way: Way,
    receiver: Receiver,
    { endpoint, sendResolved, isOwn }: { endpoint: string; sendResolved: boolean; isOwn(message: Message): boolean },
  ) {
    this.#way = way
    this.#receiver = receiver
    this.#endpoint = endpoint
    this.#sendResolved = sendResolved
    this.#messages = way.evidence.trace.messages.filter(
      (each) =>
        each.endpoint === endpoint &&
        (each.isDigest || isOwn(each)) &&
        (way.alerts.some((alert) => names(each, alert)) || (each.isDigest && each.isCut)),
    )
  }

  *check(lives: readonly Life[]): Generator<string> {
    const { evidence } = this.#way
    const pending = [...this.#messages]
    for (const life of lives) {
      this.#isUncertain ||= this.#receiver.limit !== undefined
      for (const flush of life.flushes) {
        for (; pending[0] !== undefined && pending[0].at < flush.at; pending.shift()) {
          if (this.#isEarly(pending[0], life)) yield `${evidence.describe(pending[0])} is sent between two flushes`
          this.#learn(pending[0])
        }
        const changes = flush.isCertain && !this.#isBusy(flush.at) ? this.#unsentChangesIn(flush) : []
        const isSent = pending.some(({ at, isDigest }) => at === flush.at && !isDigest)
        const mayHold = evidence.isLimitReached(this.#receiver, this.#endpoint, flush.at)
        if (changes.length > 0 && !isSent) {
          const due = `the flush at ${evidence.time(flush.at)} has a change of ${changes} for ${this.#endpoint}`
          if (!mayHold) yield `${due}, and sends nothing`
          else if (changes.some((alert) => this.#isLostInDigest(alert, flush.at, this.#mayHave.size === 0)))
            yield `${due}, and no digest has it`
        }
        if (!isSent) this.#passWithoutMessage(flush, { isHeld: mayHold && (changes.length > 0 || this.#isUncertain) })
      }
    }
  }

  /** Returns the alerts because of which a message is due. */
  #unsentChangesIn({ at, firing, resolved, isAcknowledged }: Flush): readonly string[] {
    const repeat = this.#way.setup.repeatInterval * 1000
    // The log forgets an entry after two repeat intervals.
    const isRemembered = at - this.#notifiedAt < 2 * repeat
    const isRepeatDue = !isAcknowledged && at - this.#notifiedAt > repeat + 50
    return [
      ...firing.filter((alert) => isRepeatDue || !this.#mayHave.has(alert)),
      ...resolved.filter((alert) => this.#sendResolved && isRemembered && this.#has.has(alert)),
    ]
  }

  #learn({ firing, resolved, isDigest, isCut, confirmedAt, at }: Message): void {
    const listed = isCut ? this.#way.alerts : firing
    if (isDigest) {
      this.#mayHave = this.#mayHave.union(new Set(listed))
      for (const alert of isCut ? this.#way.alerts : resolved) this.#has.delete(alert)
      this.#isUncertain = true
      // The digest is the repeat of a group that it names.
      if (listed.some((alert) => this.#way.alerts.includes(alert))) this.#notifiedAt = Math.max(this.#notifiedAt, at)
    } else if (confirmedAt !== undefined) {
      this.#mayHave = new Set(listed)
      this.#has = new Set(firing)
      this.#notifiedAt = confirmedAt
      this.#isUncertain = this.#mayNotifyAgain
    } else if (at > this.#notifiedAt) this.#isUncertain = true
  }

  #passWithoutMessage({ at, firing, justResolved, isCertain }: Flush, { isHeld }: { isHeld: boolean }): void {
    if (isHeld || !isCertain) {
      if (firing.length > 0 || !isCertain) this.#heldUntil = this.#windowEnd(at)
      this.#mayHave = this.#mayHave.union(new Set(isCertain ? firing : this.#way.alerts))
      this.#has = this.#has.intersection(new Set(firing))
      this.#notifiedAt = this.#mayHave.size > 0 && isHeld ? at : this.#notifiedAt
    } else if (
      firing.length === 0 &&
      justResolved.some((alert) => this.#hasFiredSinceLastMessage(alert, at)) &&
      !this.#sendResolved &&
      !this.#isBusy(at) &&
      !this.#mayAwaitDigest(at)
    )
      this.#mayHave.clear()
  }

  /** A client may repeat the end of an alert that was over before the last message. That changes nothing. */
  #hasFiredSinceLastMessage(alert: string, at: number): boolean {
    return this.#way.evidence.viewsDuring(0, this.#notifiedAt, at).some(({ firing }) => firing.has(alert))
  }

  #windowEnd(at: number): number {
    const per = (this.#receiver.limit?.per ?? 1) * 1000
    return at - (at % per) + per
  }

  #mayAwaitDigest(at: number): boolean {
    const hasFailed = this.#way.evidence.troubled.some(
      (each) => each.isDigest && each.endpoint === this.#endpoint && each.at <= at,
    )
    return this.#receiver.limit !== undefined && (at <= this.#heldUntil || hasFailed)
  }

  /** Whether the configuration has more reasons for a message than this check knows. */
  get #mayNotifyAgain(): boolean {
    const { setup, route } = this.#way
    return stepsOf(setup, route).length > 0 || !!setup.hasRota || !!setup.renotifies || !!this.#receiver.fallback
  }

  #isEarly(message: Message, { from, to, flushes }: Life): boolean {
    const { evidence, setup, route } = this.#way
    const { at, isDigest } = message
    if (isDigest || at <= from || at > to || flushes.some((flush) => flush.at === at)) return false
    if (startsShift(this.#way, at)) return false
    return stepsOf(setup, route).length === 0 && !hasTrouble(this.#way, at) && !evidence.isResent(message)
  }

  /** Whether an attempt may be under way, or the pause after one. A refusal has neither. */
  #isBusy(at: number): boolean {
    if (this.#way.evidence.mayBePaused(this.#endpoint, at)) return true
    const last = this.#messages.findLast((each) => each.at < at && !each.isDigest)
    const isResent = this.#way.evidence.hasEvent(['resent'], at - aftermath, at)
    if (last === undefined || last.answer === 200 || last.answer === 403) return isResent
    return last.answer === 'slow' ? (last.confirmedAt ?? at) >= at || isResent : last.at > at - aftermath
  }

  /**
   * Whether a held alert is in no message by the end of its window, although nothing has spoken against that.
   * @param isPage whether the group has no incident, so that it sends no resolution of its own while the window is full
   */
  #isLostInDigest(alert: string, heldAt: number, isPage: boolean): boolean {
    const { evidence, route } = this.#way
    const dueAt = this.#windowEnd(heldAt)
    const views = evidence.viewsDuring(0, heldAt, dueAt)
    const isDropped = views.some(
      (view) => isSuppressedOn(view, alert, route) || !(this.#sendResolved || view.firing.has(alert)),
    )
    const isDelayed = evidence.troubled.some(
      ({ endpoint, at }) => endpoint === this.#endpoint && at > heldAt - aftermath && at <= dueAt,
    )
    const isNamed = this.#messages.some(
      (each) =>
        each.at >= heldAt &&
        each.at <= dueAt &&
        (names(each, alert) || each.isCut) &&
        // A flush at the very time of the digest says what the digest would have said.
        (each.isDigest || each.isFiring || !isPage || each.at === dueAt),
    )
    return dueAt < evidence.undisturbedUntil && !isDropped && !isDelayed && !isNamed
  }
}
