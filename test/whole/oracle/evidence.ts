// What the checks of the invariants share: the trace, the views, and the times that the guides allow.

import type { Receiver, Setup } from '../scenario.ts'
import { describeMessage, describeTime, isAccepted, type Message, type Trace } from '../trace.ts'
import { answerFor } from './answers.ts'
import { during, type View, viewsOf } from './knowledge.ts'

/** The longest pause between two attempts, with its jitter. */
export const longestBackoff = 90_000

/** How often a digest or a notice is flushed while it is not delivered. */
export const noticeInterval = 300_000

export class Evidence {
  readonly trace: Trace
  /** By member. */
  readonly views: readonly (readonly View[])[]
  readonly accepted: readonly Message[]
  /** How long members may wait for each other's turns, and for each other's changes. */
  readonly lag: number

  constructor(trace: Trace) {
    this.trace = trace
    this.views = viewsOf(trace)
    this.accepted = trace.messages.filter(isAccepted)
    this.lag = trace.scenario.members === 1 ? 1000 : 50_000
  }

  viewsDuring(member: number, from: number, to: number): readonly View[] {
    return during(this.views[member] ?? [], from, to)
  }

  setupAt(at: number): Setup {
    return this.viewsDuring(0, at, at)[0]?.setup ?? this.trace.scenario.setup
  }

  /** The time within which a group is certainly flushed. */
  flushTime({ groupWait, groupInterval }: Setup): number {
    return Math.max(groupWait, groupInterval) * 1000 + this.lag + 1000
  }

  /** How much longer than a flush a receiver's rate limit may take, and the attempts and pauses that began before `from`. */
  delayOf({ name, limit }: Receiver, from: number): number {
    const hasFailed = this.trace.messages.some(
      ({ at, endpoint, answer }) =>
        answer !== 200 && endpoint.startsWith(`${name}/`) && Math.abs(at - from) < 2 * noticeInterval,
    )
    const hadLimit = this.viewsDuring(0, 0, from).some(({ setup }) => setup.receivers.some((each) => each.limit))
    const retry = noticeInterval + longestBackoff
    return (
      (limit ? limit.per * 1000 + this.lag : 0) +
      (hasFailed ? retry : 0) +
      (hadLimit && limit ? noticeInterval : 0) +
      15_000
    )
  }

  /** Whether a message may be a retry, which repeats what the last flush has found. */
  isRetry(message: Message): boolean {
    return this.trace.messages.some(
      (other) =>
        other !== message &&
        other.answer !== 200 &&
        other.endpoint === message.endpoint &&
        other.key === message.key &&
        other.at <= message.at &&
        other.at > message.at - noticeInterval - longestBackoff,
    )
  }

  /** Whether a member has started with an empty disk in a period. */
  hasLostDisk(from: number, to: number): boolean {
    return this.trace.events.some(
      (event) => event.type === 'started' && event.hasEmptyDisk && from <= event.at && event.at <= to,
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
