// Each statement of an explanation is compared with what the clients have done and the receivers have seen. Only "not
// known" needs no evidence.

import { maxHeadStart, retryInterval } from '../../../src/model/longest-waits.ts'
import { hasRotas } from '../scenario.ts'
import {
  type Explanation,
  endpointOf,
  type HistoryEntry,
  isAccepted,
  type Message,
  type Outcome,
  type TraceEvent,
} from '../trace.ts'
import { areGrouped, chainOf, integrationOf, receiverOf, routesOf, wayOf } from './answers.ts'
import { accepts, type Evidence, longestBackoff, names } from './evidence.ts'
import { isMuted, isSuppressedOn, mayBeUnconfirmed, stretches, type View } from './knowledge.ts'

export function* trueExplanations(evidence: Evidence): Generator<string> {
  // The rows of a rota are about its members, which this check does not know.
  if (hasRotas(evidence.trace.scenario)) return
  for (const explanation of evidence.trace.explanations) {
    const { alert, member, askedAt, at, answer } = explanation
    const fault = new Judge(evidence, explanation).findFault()
    if (fault !== undefined)
      yield `at ${evidence.time(askedAt)}, member ${member} explains ${alert} at ${evidence.time(at)}, but ${fault}: ${answer.summary}`
  }
}

function isPostOfFiring(event: TraceEvent, alert: string): event is Extract<TraceEvent, { type: 'accepted' }> {
  return event.type === 'accepted' && event.kind === 'alert' && event.alert === alert && event.until > event.at
}

const timeOf = (text: string | undefined): number => Date.parse(text ?? '')

/** How long a member may lack what the others know. A single instance knows everything at once. */
const clusterLag = 50_000

class Judge {
  readonly #evidence: Evidence
  readonly #asked: Explanation
  /** The explained time, or the present if that is earlier. */
  readonly #time: number
  readonly #lag: number
  /** When the alert last began to fire, and when it ended, as the member should know it. */
  readonly #episode: { readonly from: number; readonly to: number } | undefined

  constructor(evidence: Evidence, asked: Explanation) {
    this.#evidence = evidence
    this.#asked = asked
    this.#time = Math.min(asked.at, asked.askedAt)
    this.#lag = evidence.trace.scenario.members === 1 ? 0 : clusterLag
    const views = this.#views(0, this.#time)
    const last = views.findLastIndex((view) => view.firing.has(asked.alert))
    const first = views.findLastIndex((view, index) => index < last && !view.firing.has(asked.alert)) + 1
    const { from = 0 } = views[first] ?? {}
    const { to = 0 } = views[last] ?? {}
    // An alert may resolve and fire again in the same millisecond, which no view shows.
    const restart = evidence.trace.events.findLast(
      (event) =>
        event.type === 'accepted' &&
        event.kind === 'alert' &&
        event.alert === asked.alert &&
        (event.until === event.at || this.#views(event.at, event.at)[0]?.episodes.get(asked.alert) === event.at) &&
        event.at < Math.min(to, this.#time),
    )
    // Nor does one show an episode that ends in the millisecond in which it begins.
    const blink = evidence.trace.events.findLast(
      (event) =>
        isPostOfFiring(event, asked.alert) &&
        event.at > to &&
        event.at <= this.#time &&
        event.members.includes(asked.member),
    )
    if (blink !== undefined) this.#episode = { from: blink.at, to: blink.at }
    else this.#episode = last < 0 ? undefined : { from: Math.max(from, restart?.at ?? 0), to }
  }

  findFault(): string | undefined {
    const { answer } = this.#asked
    const faults = [this.#stateFault(), ...answer.outcomes.map((row) => this.#rowFault(row)), this.#omission()]
    return faults.find((fault) => fault !== undefined)
  }

  #stateFault(): string | undefined {
    const { alert, answer, at, askedAt } = this.#asked
    const views = this.#views(this.#time - this.#lag, this.#time)
    if (at > askedAt && answer.assumes === undefined) return 'it states no assumption'
    if (answer.state === 'unknown') return this.#isRecorded() ? 'the history has later entries' : undefined
    // A shutdown waits for attempts under way.
    if (answer.state === 'not running') return views.at(-1)?.isUp ? 'the member was running' : undefined
    if (!this.#views(this.#time - 7000, this.#time).some(({ isUp }) => isUp)) return 'the member was down'
    const agrees = this.#evidence
      .possibleViews(this.#asked.member, this.#time - this.#lag, this.#time)
      .some((view) => (answer.state === 'firing' ? view.mayFire.has(alert) : !view.firing.has(alert)))
    return agrees ? undefined : `the alert was ${answer.state === 'firing' ? 'not ' : ''}firing`
  }

  /** Whether the member has gone on, in the same process, to send a message that its history has certainly recorded. */
  #isRecorded(): boolean {
    const { member, askedAt } = this.#asked
    const { histories, start } = this.#evidence.trace
    const isLater = ({ at, kind, isSentByOther }: HistoryEntry) =>
      kind === 'notification sent' &&
      !isSentByOther &&
      at > this.#time &&
      at < askedAt &&
      !this.#evidence.hasEvent(['started', 'stopped'], this.#time, at)
    const isKept = this.#time > start && !this.#evidence.hasLostDisk(0, Number.POSITIVE_INFINITY)
    // The end of an alert that has expired is recorded later, and a kill may have lost it.
    const isFiring = this.#views(this.#time, this.#time).every(
      (view) => view.isUp && view.firing.has(this.#asked.alert),
    )
    const isStored = this.#views(askedAt, askedAt).every((view) => view.firing.has(this.#asked.alert))
    return isKept && isFiring && isStored && (histories[member] ?? []).some(isLater)
  }

  #rowFault(row: Outcome): string | undefined {
    const { answer, alert } = this.#asked
    // The title of the chat message that closes a digest does not name its alerts.
    const isNamedAt = (time: string | undefined, list: 'firing' | 'resolved') =>
      this.#messages(row).some(
        (each) =>
          (each[list].includes(alert) || (list === 'resolved' && each.isDigest && !each.isFiring)) &&
          Math.abs((each.confirmedAt ?? 0) - timeOf(time)) < 1100,
      )
    if (row.notifiedAt !== undefined && !isNamedAt(row.notifiedAt, 'firing'))
      return `${row.receiver} accepted nothing then`
    if (row.state === 'end notified' && !isNamedAt(row.at, 'resolved')) return `${row.receiver} accepted no end then`
    if (row.cause === 'left out' && !this.#messages(row).some(({ isCut }) => isCut)) return 'no message was cut'
    if (row.state === 'suppressed' && !this.#isSuppressed(row)) return `it was not ${row.suppression?.reason}`
    if (row.cause === 'rerouted' && this.#isRouted(row)) return `a route leads to ${row.receiver}`
    if (answer.assumes === 'fires') return undefined
    return (answer.assumes === undefined ? this.#factFault(row) : undefined) ?? this.#forecastFault(row)
  }

  #factFault(row: Outcome): string | undefined {
    const { alert, member } = this.#asked
    const { from = 0, to = 0 } = this.#episode ?? {}
    const own = this.#messages(row).filter((each) => each.member === member && each.at <= this.#time)
    const at = timeOf(row.at)
    // The history has whole milliseconds.
    const hasFailed = own.some(
      (each) => each.confirmedAt === undefined && each.at < at + 1 && each.at > at - 2 * retryInterval,
    )
    const isOpen = (each: Message) =>
      Math.abs(each.at - at) < 100 &&
      (each.answer === 'hang' || (each.answer === 'slow' && (each.confirmedAt ?? Infinity) >= this.#time))
    if (row.state === 'sending' && !own.some(isOpen)) return 'no request was open'
    if ((row.state === 'failing' || row.cause === 'failed') && !hasFailed) return 'no request had failed'
    if (
      row.state === 'held' &&
      !this.#evidence.allDuring(at - this.#lag, at).some(({ setup }) => chainOf(setup, row.receiver)[0]?.limit)
    )
      return 'there was no rate limit'
    if (
      row.cause === 'no send_resolved' &&
      this.#views(to - this.#lag, this.#time).every(({ setup }) => integrationOf(setup, endpointOf(row))?.sendResolved)
    )
      return 'it has send_resolved'
    const hasMissedEpisode = this.#evidence.trace.events.some(
      (event) => isPostOfFiring(event, alert) && event.at >= to && !event.members.includes(member),
    )
    if (row.cause === 'arrived ended' && hasMissedEpisode) return undefined
    if (row.cause === 'arrived ended' && this.#episode !== undefined && this.#lag === 0) return 'the alert had fired'
    const isUnconfirmed = (view: View) => mayBeUnconfirmed(view, alert)
    const isNegative = row.state === 'not notified' || (row.state === 'waiting' && row.notifiedAt === undefined)
    // A message does not say by which of several ways it has come.
    if (this.#evidence.hasSeveralWays(alert, row.receiver) && !this.#isOnlyWay(row)) return undefined
    // A receiver that was renamed has rows for its steps and fallbacks under both names.
    const isOfOtherRoute = (message: Message) =>
      this.#asked.answer.outcomes.some(
        (other) =>
          (other.escalatedFrom !== row.escalatedFrom || other.fallbackFor !== row.fallbackFor) &&
          this.#messages(other).includes(message) &&
          timeOf(other.notifiedAt) + 1 > message.at,
      )
    if (isNegative && this.#confirmed().some((each) => this.#messages(row).includes(each) && !isOfOtherRoute(each)))
      return `${row.receiver} was notified`
    if (row.cause === 'unconfirmed')
      return this.#views(this.#time - this.#lag, this.#time).some(isUnconfirmed) ? undefined : 'it was confirmed'
    // A step whose wait is going to stop has a cause in place of a time. It may have been paged in an earlier wait.
    const willStop = row.cause === 'planned silence' || row.cause === 'off duty'
    const isUntried = row.cause === 'ended too soon' || (row.state === 'waiting' && !row.next && !willStop)
    if (!isUntried || row.fallbackFor !== undefined) return undefined
    // Exception 38: the flushes and attempts are in a history that is gone.
    if (this.#evidence.hasLostDisk(from, this.#asked.askedAt)) return undefined
    if (
      own.some(
        (each) =>
          each.firing.includes(alert) &&
          each.at > from + this.#lag &&
          each.at < Math.min(to, this.#time) - 11_000 &&
          !each.isFallback,
      )
    )
      return 'an attempt had been made'
    return this.#wasFlushed(row) ? 'a flush had found it' : undefined
  }

  /** Whether the messages of a row differ from those of the other ways to its receiver. */
  #isOnlyWay({ receiver, escalatedFrom }: Outcome): boolean {
    return this.#evidence.setups.every((setup) => {
      const routes = routesOf(setup, this.#asked.alert)
      const count = (name: string | undefined) => routes.filter((route) => route.receiver === name).length
      return count(escalatedFrom) === 1 && count(receiver) === 0 && !chainOf(setup, receiver)[0]?.limit
    })
  }

  /** Whether the alert has certainly been in a flush for the receiver that nothing has held up. */
  #wasFlushed(row: Outcome): boolean {
    const { alert } = this.#asked
    const { from = 0 } = this.#episode ?? {}
    const isIn = (view: View) =>
      view.isActive &&
      view.firing.has(alert) &&
      // Delays 11 and 12: a flush leaves out an alert that waits for its cause.
      !(alert === 'DiskFull' && view.waitForCause) &&
      (!row.integration || !!integrationOf(view.setup, endpointOf(row))) &&
      routesOf(view.setup, alert).some(({ receiver }) => receiver === row.receiver)
    const isHeldUp = this.#messages(row).some(
      (each) => each.answer !== 200 && each.at > from - retryInterval - longestBackoff && each.at <= this.#time,
    )
    return (
      !isHeldUp &&
      stretches(this.#views(from, this.#time), isIn).some(
        (each) => Math.min(each.to, this.#time) - each.from > this.#evidence.flushTime(each.setup) + 2 * this.#lag,
      )
    )
  }

  /** If nothing happens and the receiver works, what is announced arrives in time. */
  #forecastFault(row: Outcome): string | undefined {
    const { alert, askedAt, member, answer } = this.#asked
    const isForecast = answer.assumes !== undefined && row.state === 'notified' && row.notifiedAt === undefined
    const due = timeOf(isForecast ? row.at : row.next?.at)
    if (Number.isNaN(due)) return undefined
    if (due < this.#time) return 'what comes next is in the past'
    if (!isForecast && !['notification', 'repetition', 'end', 'escalation'].includes(row.next?.event ?? ''))
      return undefined
    const deadline =
      due + 1000 + 2 * this.#lag + (row.escalatedFrom && this.#evidence.troubled.length > 0 ? maxHeadStart : 0)
    const views = this.#views(askedAt - this.#lag, deadline)
    const [first] = views
    const { events, end } = this.#evidence.trace
    const isCalm =
      deadline < end &&
      !events.some((event) => event.at >= askedAt - this.#lag && event.at <= deadline) &&
      views.every(
        (view) =>
          view.isUp &&
          !view.isPartitioned &&
          !view.isRolling &&
          !mayBeUnconfirmed(view, alert) &&
          accepts(view, endpointOf(row), member) &&
          view.mayFire.symmetricDifference(first?.firing ?? new Set()).size === 0,
      ) &&
      !this.#messages(row).some(
        (each) => each.answer !== 200 && each.at > askedAt - retryInterval - longestBackoff && each.at <= deadline,
      ) &&
      // Other groups may use up a window until then. The repeat of a step follows that of the route's receiver.
      ![row.receiver, row.next?.event === 'repetition' ? row.escalatedFrom : undefined].some(
        (name) => chainOf(this.#evidence.setupAt(askedAt, member), name)[0]?.limit,
      )
    // Other members flush at other times, and may find the alert suppressed or not. The text of an escalation names
    // that exception.
    if (
      !isCalm ||
      ((this.#lag > 0 || row.next?.event === 'escalation') &&
        views.some((view) =>
          routesOf(view.setup, alert).some(
            (route) => route.receiver === (row.escalatedFrom ?? row.receiver) && isSuppressedOn(view, alert, route),
          ),
        ))
    )
      return undefined
    const isAnswered = ({ silenced, acknowledged }: View, other: string) =>
      silenced.has(other) || acknowledged.has(other)
    // A review has seen the answers that were there when the question was asked, except during the start delay.
    const hasNewAnswer = (view: View) =>
      [...view.firing].some(
        (other) =>
          areGrouped(view.setup, alert, other) &&
          isAnswered(view, other) &&
          !(first?.isActive && isAnswered(first, other)),
      )
    if (row.next?.event === 'escalation' && views.some(hasNewAnswer)) return undefined
    const arrives = this.#messages(row).some(
      (each) =>
        isAccepted(each) && (names(each, alert) || each.isCut) && each.at >= askedAt - this.#lag && each.at <= deadline,
    )
    return arrives ? undefined : `nothing reached ${row.receiver} by then`
  }

  /** Whoever was notified of the alert has a row that says so. */
  #omission(): string | undefined {
    const { answer } = this.#asked
    if (
      answer.assumes !== undefined ||
      answer.state === 'unknown' ||
      answer.outcomes.some(({ cause }) => cause === 'arrived ended')
    )
      return undefined
    const isListed = ({ endpoint }: Message) =>
      answer.outcomes.some((row) => endpointOf(row) === endpoint && row.notifiedAt !== undefined)
    const missing = this.#confirmed().find((each) => !isListed(each))
    return missing && `it leaves out ${this.#evidence.describe(missing)}`
  }

  /** The messages of this episode that were accepted, and that the member must know of. */
  #confirmed(): readonly Message[] {
    const { alert, member } = this.#asked
    const { from = Infinity, to = 0 } = this.#episode ?? {}
    // A member of a cluster may not have learnt of this episode yet, or of the end of the one before it.
    if (this.#time < from + this.#lag || this.#evidence.hasLostDisk(from, this.#asked.askedAt)) return []
    return this.#evidence.accepted.filter(({ at, confirmedAt = Infinity, firing, member: sender }) => {
      const delay = sender === member ? 0 : clusterLag
      if (!firing.includes(alert) || at <= from + this.#lag || at >= to || confirmedAt + delay >= this.#time)
        return false
      // A message of another member reaches the history by its group key, which depends on the configuration.
      const { setup } = this.#evidence.viewsDuring(sender, at, at)[0] as View
      const isReceived = (view: View) =>
        view.isUp && (sender === member || (!view.isPartitioned && wayOf(view.setup, true) === wayOf(setup, true)))
      const isSenderUp = this.#evidence.viewsDuring(sender, at, confirmedAt + delay).every(({ isUp }) => isUp)
      // The history is written once a second.
      const writtenAt = confirmedAt + delay + 1100
      if (this.#evidence.isKilled(member, at, writtenAt)) return false
      return isSenderUp && this.#views(at - delay, writtenAt).every(isReceived)
    })
  }

  #isSuppressed({ receiver: own, escalatedFrom: receiver = own, suppression, at }: Outcome): boolean {
    const { alert, answer } = this.#asked
    const time = at === undefined ? this.#asked.at : timeOf(at)
    if (answer.assumes !== undefined && this.#hasChanged()) return true
    // In the future, the alerts of the present keep firing.
    const when = suppression?.reason === 'inhibited' ? Math.min(time, this.#time) : time
    return this.#evidence.possibleViews(this.#asked.member, when - this.#lag - 1, when).some((view) => {
      if (suppression?.reason === 'silenced') return view.silenced.has(alert)
      if (suppression?.reason === 'inhibited')
        return (
          view.setup.inhibits &&
          alert === 'DiskFull' &&
          (view.firing.has('DatabaseDown') || view.waitForCause === 'an unconfirmed cause')
        )
      return routesOf(view.setup, alert).some((route) => route.receiver === receiver && isMuted(view, route))
    })
  }

  /** Whether anything has happened between the question and the later time that it is about. */
  #hasChanged(): boolean {
    const { askedAt, at } = this.#asked
    const { events, end } = this.#evidence.trace
    return at > end || events.some((event) => event.at > askedAt - this.#lag && event.at <= at)
  }

  #isRouted(row: Outcome): boolean {
    const until = Math.min(this.#episode?.to ?? Infinity, this.#time)
    return this.#views(until - this.#lag, until + this.#lag).every(
      ({ setup }) =>
        routesOf(setup, this.#asked.alert).some(({ receiver }) => receiver === row.receiver) &&
        integrationOf(setup, endpointOf(row)),
    )
  }

  #messages(row: Outcome): readonly Message[] {
    return this.#evidence.trace.messages.filter(
      ({ endpoint, escalatedFrom, isDigest }) =>
        (row.integration === undefined ? receiverOf(endpoint) === row.receiver : endpoint === endpointOf(row)) &&
        (isDigest || row.escalatedFrom === undefined || row.escalatedFrom === escalatedFrom),
    )
  }

  #views(from: number, to: number): readonly View[] {
    return this.#evidence.viewsDuring(this.#asked.member, from, to)
  }
}
