// How long a group has been unanswered, for its escalation steps: at least, and at most. The two differ where the trace
// leaves a flush or a dip open.

import { areGrouped, routesOf, stepsOf, wayOf } from './answers.ts'
import type { Evidence } from './evidence.ts'
import { isSuppressed, mayBeSuppressedOn, stretches, type View } from './knowledge.ts'

/** A period in which a wait runs, with the time at which it would have begun without its pauses. */
export interface Run {
  readonly from: number
  readonly to: number
  readonly since: number
}

interface GroupOnRoute {
  /** One of its alerts. */
  readonly alert: string
  readonly isUnanswered: (view: View, alert: string) => boolean
  /** The times by which the first notifications of unanswered alerts were certainly due, in order. */
  readonly starts: readonly { readonly alert: string; readonly at: number }[]
}

/** Returns the periods in which a group has certainly been waiting at a member. */
export function certainRuns(
  evidence: Evidence,
  member: number,
  { alert, isUnanswered, starts }: GroupOnRoute,
): readonly Run[] {
  const runs: Run[] = []
  const views = evidence.views[member] ?? []
  let last: Run | undefined
  for (const [index, view] of views.entries()) {
    const { setup, from, to } = view
    const before = views[index - 1] ?? view
    const alerts = evidence.alerts.filter((other) => areGrouped(setup, alert, other))
    const isAnswered = ({ silenced, mayBeAcknowledged }: View, each: string) =>
      silenced.has(each) || mayBeAcknowledged.has(each)
    const hasAnswer = alerts.some(
      (each) =>
        isAnswered(view, each) &&
        (!isAnswered(before, each) || (view.acknowledged.has(each) && !before.acknowledged.has(each))),
    )
    const isLost = setup !== before.setup || view.isPartitioned || evidence.hasLostDisk(from, from)
    const isLongGap = last !== undefined && from > last.to && from - last.to >= setup.groupInterval * 1000 - 2000
    if (hasAnswer || isLost || isLongGap) last = undefined
    if (!alerts.some((each) => isUnanswered(view, each))) continue
    // A gap is noticed within a second.
    const resumed = last && last.since + (from > last.to ? from - last.to + 1000 : 0)
    const since = resumed ?? starts.find((each) => alerts.includes(each.alert) && from <= each.at && each.at < to)?.at
    if (since === undefined) continue
    last = { from, to, since }
    runs.push(last)
  }
  return runs
}

interface Question {
  readonly alert: string
  /** The receiver of the route, if it is known. */
  readonly from: string | undefined
  /** No wait has begun before this time. */
  readonly earliest: number
  readonly at: number
}

/**
 * Returns the longest that the group of an alert may have waited at any member, at any time since the alert was last
 * answered or away for long.
 */
export function longestWait(evidence: Evidence, { alert, from, earliest, at }: Question): number {
  const { lag, setups, trace } = evidence
  const isGrouped = (other: string) => setups.some((setup) => areGrouped(setup, alert, other))
  const maxGap = Math.max(...setups.map(({ groupInterval }) => groupInterval)) * 1000 + lag
  const newWait = () => ({ waited: 0, gap: 0 })
  const group = newWait()
  const own = new Map(evidence.alerts.filter(isGrouped).map((each) => [each, newWait()]))
  let longest = 0
  for (const [index, { from: start, to }] of evidence.viewsDuring(0, 0, at).entries()) {
    const length = Math.min(to, at) - Math.max(start, earliest)
    const [views = [], before = []] = [index, index - 1].map((number) =>
      evidence.views.flatMap((each) => each[number] ?? []),
    )
    const isFree = (view: View, each: string) => !view.acknowledged.has(each) && !isSuppressed(view, each, from ?? '')
    const mayWait = (each: string) =>
      views.some((view) => !view.isActive || (view.mayFire.has(each) && isFree(view, each)))
    const isAnswered = (each: string) =>
      length > lag &&
      views.every(
        (view) => view.isActive && view.firing.has(each) && (view.acknowledged.has(each) || view.silenced.has(each)),
      )
    const pass = (wait: typeof group, isWaiting: boolean) => {
      wait.gap = isWaiting ? 0 : wait.gap + length
      wait.waited = isWaiting ? wait.waited + Math.max(0, length) : wait.gap >= maxGap ? 0 : wait.waited
    }
    const answered = [...own].filter(([each]) => isAnswered(each))
    const wasWaiting = (each: string) =>
      before.every(
        (view) => view.isActive && view.firing.has(each) && !view.mayBeAcknowledged.has(each) && isFree(view, each),
      )
    for (const [, wait] of answered) wait.waited = 0
    if (from && answered.some(([each]) => wasWaiting(each)))
      group.waited = Math.min(group.waited, Math.max(...own.values().map(({ waited }) => waited)))
    for (const event of trace.events) {
      const wait = event.type === 'escalated' && event.at === start && own.get(event.alert)
      if (wait) wait.waited = group.waited = Number.POSITIVE_INFINITY
      // An alert that fires and resolves in the same instant has no view, but it ends a gap.
      const isFired = event.type === 'accepted' && event.kind === 'alert' && event.at === start && event.until > start
      const fired = isFired && own.get(event.alert)
      if (fired) fired.gap = group.gap = 0
    }
    for (const [each, wait] of own) pass(wait, mayWait(each))
    pass(group, own.keys().some(mayWait))
    if (mayWait(alert)) longest = Math.max(longest, group.waited)
    else if (own.get(alert)?.waited === 0 && to < at - lag) longest = 0
  }
  return longest
}

/**
 * Whether a suppression on one of its routes may have kept an alert from waiting for `group_interval`, until some time
 * in a period.
 */
export function mayHaveLongGap(evidence: Evidence, alert: string, from: number, to: number): boolean {
  const shortest = Math.min(...evidence.setups.map(({ groupInterval }) => groupInterval)) * 1000 - evidence.lag
  return evidence.views.some((_, member) => {
    let gapFrom: number | undefined
    return evidence.viewsDuring(member, from - shortest - 2 * evidence.lag, to).some((view) => {
      if (routesOf(view.setup, alert).some((route) => mayBeSuppressedOn(view, alert, route))) gapFrom ??= view.from
      else if (view.isActive) gapFrom = undefined
      return gapFrom !== undefined && Math.min(view.to, to) - gapFrom >= shortest
    })
  })
}

/**
 * Returns when the last suppression began that has certainly lasted for `group_interval`, on all routes to a receiver.
 * 0 if there was none.
 */
export function lastLongGap(evidence: Evidence, { alert, from = '', at }: Omit<Question, 'earliest'>): number {
  const hasSteps = ({ setup }: View) =>
    routesOf(setup, alert).some((route) => route.receiver === from && stepsOf(setup, route).length > 0)
  const isGap = (view: View) => view.isActive && view.firing.has(alert) && isSuppressed(view, alert, from)
  const longest = Math.max(...evidence.setups.map(({ groupInterval }) => groupInterval)) * 1000 + 2 * evidence.lag
  const gap = stretches(evidence.viewsDuring(0, 0, at), isGap).findLast(
    (each) => each.to <= at && each.to - each.from > longest && evidence.allDuring(each.from, each.to - 1).every(isGap),
  )
  // Steps and groups that a reload adds know nothing of it.
  const views = gap === undefined ? [] : evidence.allDuring(0, at)
  const isUnchanged = views.every(hasSteps) && new Set(views.map(({ setup }) => wayOf(setup, true))).size === 1
  return gap && isUnchanged && !evidence.hasLostDisk(0, at) ? gap.from : 0
}
