// No message calls an alert resolved while its fault lasts, unless Alertmanager would have timed the alert out too.
// Only scenarios with a model of Prometheus know the faults.

import { maxUnconfirmedTime } from '../../../src/model/longest-waits.ts'
import type { Message, TraceEvent } from '../trace.ts'
import type { AllowanceName } from './allowances.ts'
import type { Evidence } from './evidence.ts'
import { during, type View } from './knowledge.ts'

type Post = Extract<TraceEvent, { type: 'accepted' }>

/** The others declare a member dead after a failed probe and four more probe intervals, which world.ts sets to 10 s. */
const unnoticedAbsence = 50_000

export function* noFalseResolution(evidence: Evidence): Generator<string> {
  const { faults, events, messages } = evidence.trace
  for (const message of messages) {
    const flushedAt = message.at - evidence.flushTime(evidence.setupAt(message.at, message.member))
    for (const { alert, from, to } of faults) {
      if (!message.resolved.includes(alert) || to <= message.at) continue
      const posts = events.filter(
        (event): event is Post =>
          event.type === 'accepted' &&
          event.kind === 'alert' &&
          event.alert === alert &&
          event.members.length > 0 &&
          Math.max(from, event.at) < event.until &&
          from <= event.at &&
          event.at <= message.at,
      )
      // Until the fault has been reported, a message may be about the end of an earlier one.
      if (!posts.some(({ at }) => at < flushedAt) || posts.some((post) => timesOut(evidence, post, posts, message)))
        continue
      if (!evidence.allow(whyResolved(evidence, posts, message, flushedAt)))
        yield `${evidence.describe(message)} is sent although the fault of ${alert} has lasted since ${evidence.time(from)}`
    }
  }
}

function whyResolved(
  evidence: Evidence,
  posts: readonly Post[],
  message: Message,
  flushedAt: number,
): AllowanceName | undefined {
  if (isNotResentInTime(evidence, posts, message)) return 'not resent after a downtime'
  const beforeFlush = posts.filter(({ at }) => at < flushedAt)
  return followsUnnoticedRestart(evidence, beforeFlush, message) ? 'a restart that no one has noticed' : undefined
}

/**
 * Whether the sender had only a copy of the last post, which has timed out, and each member that got the post was
 * killed and came back under its name too soon to be missed.
 */
function followsUnnoticedRestart({ trace: { events } }: Evidence, posts: readonly Post[], message: Message): boolean {
  const last = posts.at(-1)
  if (last === undefined || last.until > message.at || last.members.includes(message.member)) return false
  const isBackSoon = (member: number, at: number): boolean =>
    events.some(
      (each) => each.type === 'started' && each.member === member && at <= each.at && each.at <= at + unnoticedAbsence,
    )
  return last.members.every((member) =>
    events.some(
      (each) =>
        each.type === 'stopped' &&
        each.isKilled &&
        each.member === member &&
        last.at < each.at &&
        each.at < last.until &&
        isBackSoon(member, each.at),
    ),
  )
}

/** Whether a member has got a post from Prometheus, has kept running, and has got no further one before its end. */
function timesOut(
  { trace }: Evidence,
  { at, until, members }: Post,
  posts: readonly Post[],
  message: Message,
): boolean {
  const isMeanwhile = (event: TraceEvent): boolean => at < event.at && event.at < until
  return (
    until <= message.at &&
    members.some(
      (member) =>
        !posts.some((later) => isMeanwhile(later) && later.members.includes(member)) &&
        !trace.events.some((event) => event.type === 'stopped' && event.member === member && isMeanwhile(event)),
    )
  )
}

/** Whether any member has been running for the whole wait since a member started or stopped, and no post has come. */
function isNotResentInTime({ trace, views }: Evidence, posts: readonly Post[], { at }: Message): boolean {
  const changes = trace.events.filter(({ type }) => type === 'started' || type === 'stopped')
  return changes.some(({ at: from }) => {
    const to = from + maxUnconfirmedTime
    const isMeanwhile = (event: TraceEvent) => from < event.at && event.at < to
    const keepsRunning = (own: readonly View[], member: number) =>
      during(own, from, from).at(-1)?.isUp &&
      !changes.some((other) => 'member' in other && other.member === member && isMeanwhile(other))
    return to <= at && posts.some((post) => post.at < from) && !posts.some(isMeanwhile) && views.some(keepsRunning)
  })
}
