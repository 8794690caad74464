// When may a message about an earlier outage stand for the present one? Only if each gap between them has an allowance.

import { missingHeartbeat } from '../scenario.ts'
import { isAccepted, isInDoubt, type Message } from '../trace.ts'
import type { AllowanceName } from './allowances.ts'
import { areGrouped, chainOf, endpointsOf, integrationOf, receiverOf, wayOf } from './answers.ts'
import { accepts, type Evidence } from './evidence.ts'
import { type Stretch, stretches, type View } from './knowledge.ts'

/** A member that has yet to notify an integration of an alert. */
export interface Debt {
  readonly member: number
  readonly alert: string
  readonly endpoint: string
  /** In a rota: the one whose time on call counts. */
  readonly person?: string | undefined
}

type Span = Pick<Stretch, 'from' | 'to'>

/**
 * Returns the allowances by which a message counts for the outage at `at`: none if it is about that outage. Returns
 * undefined if it does not count.
 */
export function allowancesFor(
  evidence: Evidence,
  debt: Debt,
  message: Message,
  at: number,
): readonly AllowanceName[] | undefined {
  const names = gapsAfter(evidence, debt, { from: message.at, to: at }).map((gap) =>
    whyUnsent(evidence, debt, gap, message),
  )
  if (hasLearntEnd(evidence, debt, message, at))
    return decidesAlone(evidence, { from: message.at, to: at }) ? ['an instance decides alone'] : undefined
  return names.every((name) => name !== undefined) ? names : undefined
}

/** Whether members have been separated, have had different routes or have lost a disk. */
export function decidesAlone(evidence: Evidence, { from, to }: Span): boolean {
  const views = evidence.allDuring(from - evidence.lag, to)
  return (
    evidence.views.length > 1 &&
    (evidence.hasLostDisk(0, to) ||
      views.some(({ isPartitioned }) => isPartitioned) ||
      (views.some(({ isRolling }) => isRolling) && new Set(views.map(({ setup }) => wayOf(setup, true))).size > 1))
  )
}

/** Returns the times without the alert that end in a span. */
function gapsAfter({ views }: Evidence, { member, alert }: Debt, { from, to }: Span): readonly Span[] {
  const gaps: { from: number; to: number }[] = []
  for (const gap of stretches(views[member] ?? [], ({ mayFire }) => !mayFire.has(alert))) {
    const last = gaps.at(-1)
    if (last?.to === gap.from) last.to = gap.to
    else gaps.push({ ...gap })
  }
  return gaps.filter((gap) => from < gap.to && gap.to <= to)
}

/**
 * Whether the message has been followed by the end of its alert, at the same integration or under its key. An end that
 * may have been handled counts too, unless it was in a digest.
 */
function hasLearntEnd(evidence: Evidence, debt: Debt, message: Message, before: number): boolean {
  const { member, alert } = debt
  return evidence.trace.messages.some(
    (end) =>
      (isAccepted(end) || (isInDoubt(end) && !end.isDigest)) &&
      end.resolved.includes(alert) &&
      (end === message || end.at > message.at) &&
      end.at < before &&
      end.endpoint === message.endpoint &&
      end.person === message.person &&
      (end.key === message.key ||
        (end.endpoint === debt.endpoint && !evidence.hasSeveralWays(alert, receiverOf(end.endpoint)))) &&
      evidence.viewsDuring(member, end.at - evidence.lag, before).some((view) => view.isUp && !view.firing.has(alert)),
  )
}

function whyUnsent(evidence: Evidence, debt: Debt, gap: Span, message: Message): AllowanceName | undefined {
  const { member, alert, endpoint } = debt
  const views = evidence.viewsDuring(member, gap.from, gap.to - 1)
  /** Whether a flush has certainly come in the gap while a condition held. */
  const isFlushed = (holds: (view: View) => boolean, delay = 0): boolean =>
    stretches(views, (view) => view.isActive && holds(view)).some(
      ({ from, to, setup }) => to - Math.max(from, message.at) > evidence.flushTime(setup) + delay,
    )
  if (!isFlushed(() => true)) return 'back before a flush'

  const since = evidence.viewsDuring(member, message.at, gap.to)
  const sendsResolved = since.every(({ setup }) => integrationOf(setup, message.endpoint)?.sendResolved !== false)
  // An unconfirmed alert does not keep its group firing, unless its resends may have been rejected.
  const isAlone = ({ setup, firing, mayFire, isRejecting }: View) =>
    !mayFire
      .values()
      .some(
        (other) => areGrouped(setup, alert, other) && (firing.has(other) || isRejecting || other === missingHeartbeat),
      )
  const isSeen = (view: View) => sendsResolved || isAlone(view)
  if (!isFlushed(isSeen)) return 'back while others fire'

  const chain = chainOf(evidence.setupAt(gap.from, member), receiverOf(endpoint))
  const involved = message.isFallback ? chain.flatMap(endpointsOf) : [endpoint]
  const works = (view: View) => involved.every((each) => accepts(view, each, member))
  const backoff = Math.max(0, ...involved.map((each) => evidence.backoffOf(receiverOf(each), gap.from, gap.to)))
  if (!isFlushed((view) => isSeen(view) && works(view), backoff)) return 'back while the receiver fails'

  if (decidesAlone(evidence, { from: message.at, to: gap.to })) return 'an instance decides alone'
  const isRerouted = new Set(evidence.allDuring(message.at, gap.to).map(({ setup }) => wayOf(setup, true))).size > 1
  return isRerouted && evidence.hasEvent(['started'], gap.from, evidence.trace.end)
    ? 'route restored by a restart'
    : undefined
}
