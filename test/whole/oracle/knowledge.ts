// What each member should know at each time, by the guides: what it has confirmed to clients, and what the members that
// it has reached knew. Nothing here depends on what the members have sent.

import { maxResendWait, maxUnconfirmedTime } from '../../../src/model/longest-waits.ts'
import { missingHeartbeat, quietTimes, type Route, type Setup, scheduleOf } from '../scenario.ts'
import type { AnswerRule, Fact, Trace, TraceEvent } from '../trace.ts'
import type { AllowanceName } from './allowances.ts'
import { routesOf } from './answers.ts'

/** What a member knows, and what is around it, from `from` until before `to`. */
export interface View {
  readonly from: number
  readonly to: number
  readonly isUp: boolean
  /** Whether it is up, and its start delay has passed. */
  readonly isActive: boolean
  readonly isPartitioned: boolean
  /** Whether a member that is up has another configuration. */
  readonly isRolling: boolean
  readonly setup: Setup
  readonly rules: readonly AnswerRule[]
  readonly isQuiet: boolean
  /** The alerts that certainly fire. */
  readonly firing: ReadonlySet<string>
  /**
   * Also those that may fire. The guide leaves some minutes open in which a heartbeat may count as missing or not, and
   * in which an alert is unconfirmed.
   */
  readonly mayFire: ReadonlySet<string>
  /** Whether a member has rejected a post so recently that alerts may still be extended for it. */
  readonly isRejecting: boolean
  /** Why DiskFull may wait although DatabaseDown, which inhibits it, does not certainly fire. */
  readonly waitForCause: AllowanceName | undefined
  readonly silenced: ReadonlySet<string>
  readonly acknowledged: ReadonlySet<string>
  /**
   * Also the alerts that Tocsin makes itself, whose episodes are not known, and those that may have dipped between two
   * flushes.
   */
  readonly mayBeAcknowledged: ReadonlySet<string>
  /** When the episodes of the posted alerts began. One may follow another in the same millisecond. */
  readonly episodes: ReadonlyMap<string, number>
  /** The ends of the active silences that clients have created, by their ids. */
  readonly silenceEnds: ReadonlyMap<string, number>
  /** The person who is on call, by the name of each rota. */
  readonly onCall: ReadonlyMap<string, string>
}

/**
 * `sinceDips` is `since` if short gaps do not count. `order` also orders the facts of one millisecond. `confirmedAt` is
 * when the alert was last posted while it was unconfirmed, or began while posts were rejected. `endedAt` is when a
 * resolution arrived while it was firing, or 0.
 */
type KnownFact = Fact & Readonly<Record<'at' | 'order' | 'since' | 'sinceDips' | 'confirmedAt' | 'endedAt', number>>

interface MemberState {
  facts: Map<string, KnownFact>
  isUp: boolean
  activeFrom: number
  /** Until when alerts may be extended. */
  extended: Map<KnownFact, number>
  /** The alerts that the member has only from another one. */
  copies: Set<KnownFact>
  startedAt: number
  stoppedAt: number
  setup: Setup
}

/** The longest `group_interval` of any scenario. */
const longestInterval = 300_000

/** How long the members may take to notice that one has joined or left. */
const detectionTime = 90_000

/** How long after a start, a receipt or a partition a heartbeat may be judged either way. */
const heartbeatUncertainty = 150_000

/** Returns the views of each member, in order. */
export function viewsOf(trace: Trace): readonly (readonly View[])[] {
  const members = Array.from(
    { length: trace.scenario.members },
    (): MemberState => ({
      facts: new Map(),
      isUp: false,
      activeFrom: 0,
      extended: new Map(),
      copies: new Set(),
      startedAt: 0,
      stoppedAt: 0,
      setup: trace.scenario.setup,
    }),
  )
  const views = members.map((): View[] => [])
  const around: Around = {
    setup: trace.scenario.setup,
    startDelay: (trace.scenario.startDelay ?? 0) * 1000,
    unconfirmedTime: unconfirmedTimeOf(trace),
    membersChangedAt: 0,
    rejectingUntil: 0,
    rules: [],
    isolated: undefined,
    facts: 0,
    uncertainUntil: 0,
    emptySince: trace.start,
  }
  const pending = trace.events.toSorted((one, other) => one.at - other.at)
  const times = changeTimes(trace)
  // In a cluster, a flush is followed by its message when it is the member's turn.
  const turn = members.length > 1 ? 1000 : 0
  const isSentAt = (time: number) => trace.messages.some(({ at }) => time <= at && at <= time + turn)
  const addViews = (from: number, to: number): void => {
    const isRolling = new Set(members.flatMap(({ isUp, setup }) => (isUp ? setup : []))).size > 1
    for (const [member, state] of members.entries())
      views[member]?.push({ ...viewOf(state, { trace, around, from, to }), isRolling })
  }
  for (const [index, from] of times.entries()) {
    while (pending[0] !== undefined && pending[0].at <= from) {
      // A message may have been sent between two changes of one millisecond, or an inhibition have paused.
      if (isSentAt(from) || endsDipOfSource(pending[0], members)) addViews(from, from)
      apply(pending.shift() as TraceEvent, members, around)
      const connected = members.filter(({ isUp }, member) => isUp && member !== around.isolated)
      share(connected, from, !!trace.scenario.prometheus)
      if (!trace.scenario.isUntimed) for (const state of members) extendCopies(state, around.membersChangedAt, from)
    }
    addViews(from, times[index + 1] ?? trace.end + 1)
  }
  return views
}

/**
 * Whether a flush of the receiver would leave the alert out. For a fallback or a receiver without a route, any route
 * that is not muted will do.
 */
export function isSuppressed(view: View, alert: string, receiver: string): boolean {
  const own = routesOf(view.setup, alert).filter((route) => route.receiver === receiver)
  return (own.length === 0 ? [{ receiver }] : own).every((route) => isSuppressedOn(view, alert, route))
}

/** Whether a flush of the route would leave the alert out. */
export function isSuppressedOn(view: View, alert: string, route: Omit<Route, 'team'>): boolean {
  const { setup, silenced, firing } = view
  if (silenced.has(alert) || (setup.inhibits && alert === 'DiskFull' && firing.has('DatabaseDown'))) return true
  return isMuted(view, route)
}

/** Like `isSuppressedOn`, but also if the cause is unconfirmed. */
export function mayBeSuppressedOn(view: View, alert: string, route: Omit<Route, 'team'>): boolean {
  return (alert === 'DiskFull' && view.waitForCause !== undefined) || isSuppressedOn(view, alert, route)
}

/** Whether the end of an alert is sent on a route although the alert is suppressed. */
export function sendsMutedEnds(
  { notifyResolvedWhenMuted, hasRota }: Setup,
  { isMuted, isNight }: Omit<Route, 'team'>,
): boolean {
  return notifyResolvedWhenMuted ?? (hasRota === true && (isMuted === true || isNight === true))
}

/** Whether a route sends the ends of suppressed alerts only once no alert of their group fires, as by default. */
export function closesWhenSuppressed(setup: Setup, route: Omit<Route, 'team'>): boolean {
  return setup.notifyResolvedWhenMuted === undefined && !sendsMutedEnds(setup, route)
}

/** Whether an integration gets such an end even in a mute time. */
export function keepsIncidents(endpoint: string): boolean {
  return endpoint.endsWith('/pagerduty')
}

/** Whether an alert may be waiting for its resend. Until that comes, the alert causes no notification. */
export function mayBeUnconfirmed({ firing, mayFire }: View, alert: string): boolean {
  return mayFire.has(alert) && !firing.has(alert)
}

export function isMuted({ isQuiet }: View, route: Omit<Route, 'team'>): boolean {
  return (isQuiet ? route.isMuted : route.isNight) === true
}

/** Returns the views that overlap a period. */
export function during(views: readonly View[], from: number, to: number): readonly View[] {
  const countWhile = (holds: (view: View) => boolean): number => {
    let low = 0
    let high = views.length
    while (low < high) {
      const middle = (low + high) >> 1
      ;[low, high] = holds(views[middle] as View) ? [middle + 1, high] : [low, middle]
    }
    return low
  }
  return views.slice(
    countWhile((view) => view.to <= from),
    countWhile((view) => view.from <= to),
  )
}

/** Returns the longest runs of views with the same configuration in which a condition holds. */
export function stretches(views: readonly View[], holds: (view: View) => boolean): readonly Stretch[] {
  const found: { from: number; to: number; setup: Setup }[] = []
  for (const view of views) {
    if (!holds(view)) continue
    const last = found.at(-1)
    if (last?.to === view.from && last.setup === view.setup) last.to = view.to
    else found.push({ from: view.from, to: view.to, setup: view.setup })
  }
  return found
}

export type Stretch = Pick<View, 'from' | 'to' | 'setup'>

interface Around {
  /** The latest configuration, which each start loads. */
  setup: Setup
  startDelay: number
  /** How long after a start an alert may wait for its resend. */
  unconfirmedTime: number
  /** When a member last started or stopped, or a partition began or ended. */
  membersChangedAt: number
  rejectingUntil: number
  rules: readonly AnswerRule[]
  isolated: number | undefined
  /** How many facts the members have accepted. */
  facts: number
  uncertainUntil: number
  /** When a member last started with an empty disk. */
  emptySince: number
}

function apply(event: TraceEvent, members: readonly MemberState[], around: Around): void {
  const state = 'member' in event ? members[event.member ?? -1] : undefined
  if (event.type === 'accepted')
    for (const member of event.members) learn(members[member] as MemberState, { ...event, order: around.facts }, around)
  if (event.type === 'accepted') around.facts++
  if (state && event.type === 'started') {
    Object.assign(state, {
      isUp: true,
      activeFrom: event.at + around.startDelay,
      setup: around.setup,
      startedAt: event.at,
    })
    // No flush may have seen the last ends before the stop.
    extend(state, state.stoppedAt - longestInterval, event.at + around.unconfirmedTime)
    if (event.hasEmptyDisk) state.facts = new Map()
    if (event.hasEmptyDisk) around.emptySince = event.at
  }
  if (state && event.type === 'refused') extend(state, event.at, event.at + 2 * maxResendWait)
  if (event.type === 'refused') around.rejectingUntil = event.at + 2 * maxResendWait
  if (changesMembers(event)) around.membersChangedAt = event.at
  if (state && event.type === 'stopped') Object.assign(state, { isUp: false, stoppedAt: event.at })
  if (event.type === 'isolated') around.isolated = event.member
  if (event.type === 'healed') around.isolated = undefined
  if (event.type === 'reloaded') around.setup = event.setup
  for (const each of members)
    if (!each.isUp || (event.type === 'reloaded' && (state ?? each) === each)) each.setup = around.setup
  if (event.type === 'answers') around.rules = [...around.rules, event.rule]
  if (causesUncertainty(event)) around.uncertainUntil = event.at + heartbeatUncertainty
}

/** Notes that the alerts which would time out in a period may fire until its end. */
function extend(
  { facts, extended }: MemberState,
  from: number,
  until: number,
  some: Iterable<KnownFact> = facts.values(),
): void {
  for (const fact of some) {
    const end = extended.get(fact) ?? fact.until
    if (fact.kind === 'alert' && fact.at < fact.until && from < end && end < until) extended.set(fact, until)
  }
}

/** The member that has passed a copy on may have left, or may have restarted together with Prometheus. */
function extendCopies(state: MemberState, changedAt: number, now: number): void {
  const older = [...state.facts.values()].filter(
    (fact) => state.copies.has(fact) && fact.at < changedAt + detectionTime,
  )
  if (state.isUp) extend(state, now, changedAt + detectionTime + maxUnconfirmedTime, older)
}

function unconfirmedTimeOf({ scenario: { startDelay = 0, isUntimed } }: Trace): number {
  return startDelay * 1000 || (isUntimed ? maxResendWait : maxUnconfirmedTime)
}

function changesMembers({ type }: TraceEvent): boolean {
  return ['started', 'stopped', 'isolated', 'healed'].includes(type)
}

/** Whether the alert that inhibits is posted in the millisecond in which it has ended. */
function endsDipOfSource(event: TraceEvent, members: readonly MemberState[]): boolean {
  if (event.type !== 'accepted' || event.kind !== 'alert' || event.alert !== 'DatabaseDown') return false
  return members.some(({ setup, facts }) => setup.inhibits && facts.get(`alert/${event.id}`)?.until === event.at)
}

function causesUncertainty({ type }: TraceEvent): boolean {
  return type === 'started' || type === 'healed'
}

function learn(
  { facts, setup, activeFrom, extended }: MemberState,
  fact: Fact & Pick<KnownFact, 'at' | 'order'>,
  { rejectingUntil }: Around,
): void {
  const key = `${fact.kind}/${fact.id}`
  const known = facts.get(key)
  const since = known !== undefined && known.until > fact.at ? known.since : fact.at
  const longestDip = Math.max(setup.groupWait, setup.groupInterval) * 1000
  // No flush reports an end during the start delay, and a client that posts it again moves it.
  const isMovedEnd = fact.until <= fact.at && fact.at < activeFrom
  const sinceDips =
    known !== undefined &&
    (isMovedEnd || Math.max(extended.get(known) ?? known.until, known.endedAt) + longestDip >= fact.at)
      ? known.sinceDips
      : fact.at
  const waitsForCause = since === fact.at && fact.at <= Math.max((known && extended.get(known)) ?? 0, rejectingUntil)
  const wasFiring = known !== undefined && (extended.get(known) ?? known.until) > fact.at
  const endedAt = fact.until > fact.at ? 0 : wasFiring ? fact.at : (known?.endedAt ?? 0)
  facts.set(key, {
    ...fact,
    since,
    sinceDips,
    endedAt,
    confirmedAt: waitsForCause ? fact.at : (known?.confirmedAt ?? 0),
  })
}

/** Of two facts about the same thing, the later one wins. */
function share(connected: readonly MemberState[], now: number, remembersEnds: boolean): void {
  for (const { facts: from } of connected)
    for (const { facts: to, extended, copies } of connected)
      for (const [key, fact] of from) {
        const known = to.get(key)
        if (fact.order <= (known?.order ?? -1)) continue
        // The others do not send an alert that has timed out, or that a script has long ended, so this member still
        // awaits its resend.
        const isSent =
          fact.until > now ||
          (fact.until <= fact.at && (remembersEnds || fact.until > now - maxUnconfirmedTime + 60_000))
        const until = known && extended.get(known)
        if (until !== undefined && fact.until < until && !isSent) extended.set(fact, until)
        // An unconfirmed alert is passed to a member that lacks it, by whichever member has extended it longest.
        const there = Math.max(...connected.map((member) => extensionOf(member, key, fact)))
        if (fact.until <= now && there > (extended.get(fact) ?? now)) extended.set(fact, there)
        copies.add(fact)
        to.set(key, fact)
      }
}

/** Returns until when a member has extended its own version of a fact, or 0. */
function extensionOf({ facts, extended }: MemberState, key: string, { order }: KnownFact): number {
  const own = facts.get(key)
  return (own?.order === order && extended.get(own)) || 0
}

function viewOf(
  { facts, isUp, activeFrom, setup, extended, startedAt }: MemberState,
  { trace, around, from, to }: { trace: Trace; around: Around; from: number; to: number },
): Omit<View, 'isRolling'> {
  const active = [...facts.values()].filter(({ until }) => until > from)
  const ofKind = (kind: Fact['kind']) => active.filter((fact) => fact.kind === kind)
  const alertsOf = (some: readonly Fact[]) => new Set(some.map(({ alert }) => alert))
  const { every, duration } = scheduleOf(trace.scenario)
  const occurrence = from - (from % (every * 1000))
  const isScheduled = from < occurrence + duration * 1000 && !facts.has(`expired occurrence/${occurrence}`)
  const firing = alertsOf(ofKind('alert'))
  const unconfirmed = [...facts.values()].filter((fact) => fact.until <= from && from < (extended.get(fact) ?? 0))
  const mayFire = firing.union(alertsOf(unconfirmed))
  const cause = unconfirmed.find(({ alert }) => alert === 'DatabaseDown')
  const target = facts.get('alert/DiskFull')
  // A confirmed target waits for an unconfirmed cause for `maxResendWait` at most.
  const isOld = (target?.startsAt ?? startedAt) < startedAt
  const arrivedAt = (isOld ? target?.since : target?.confirmedAt) ?? 0
  const waitsFrom = target && unconfirmed.includes(target) ? from : Math.max(cause?.until ?? 0, startedAt, arrivedAt)
  const waitForCause = cause ? 'an unconfirmed cause' : isOld ? 'its cause may yet arrive' : undefined
  const { rules, isolated, uncertainUntil, emptySince } = around
  if (setup.heartbeat !== undefined) {
    const beat = facts.get('alert/Watchdog')?.at
    const isOverdue = (since: number) => from >= since + (setup.heartbeat ?? 0) * 1000
    if (isOverdue(beat ?? trace.start) || (from < uncertainUntil && trace.scenario.members > 1))
      mayFire.add(missingHeartbeat)
    if (isOverdue(beat ?? emptySince) && from >= uncertainUntil) firing.add(missingHeartbeat)
  }
  const minuteOfDay = (from / 60_000) % 1440
  const isOfThisEpisode = ({ alert, at }: KnownFact) =>
    (facts.get(`alert/${alert}`)?.since ?? Number.POSITIVE_INFINITY) < at
  return {
    from,
    to,
    isUp,
    setup,
    rules,
    firing,
    mayFire,
    waitForCause: setup.inhibits && from < waitsFrom + maxResendWait ? waitForCause : undefined,
    isActive: isUp && from >= activeFrom,
    isRejecting: from < around.rejectingUntil,
    isPartitioned: isolated !== undefined,
    isQuiet: quietTimes.some(([first, last]) => first <= minuteOfDay && minuteOfDay < last),
    silenced: alertsOf([...ofKind('silence'), ...(isScheduled ? ofKind('schedule') : [])]),
    acknowledged: alertsOf(ofKind('acknowledgement').filter(isOfThisEpisode)),
    mayBeAcknowledged: alertsOf(
      ofKind('acknowledgement').filter(
        (fact) =>
          fact.alert === missingHeartbeat ||
          (facts.get(`alert/${fact.alert}`)?.sinceDips ?? Number.POSITIVE_INFINITY) <= fact.at,
      ),
    ),
    episodes: new Map(ofKind('alert').map(({ alert, since }) => [alert, since])),
    silenceEnds: new Map(ofKind('silence').map(({ id, until }) => [id, until])),
    onCall: onCallIn(setup, from, ofKind('override')),
  }
}

/** The latest override of a member applies, and so does one of the replacement. Both must be members. */
function onCallIn({ receivers }: Setup, at: number, overrides: readonly KnownFact[]): ReadonlyMap<string, string> {
  const latestFirst = overrides.toSorted((one, other) => other.order - one.order)
  const entries = receivers.flatMap(({ name, rota }) => {
    if (rota === undefined) return []
    const { every, members, form } = rota
    if (form === 'removed') return [[name, members[0] as string] as const]
    const chain = [members[Math.floor(at / (every * 1000)) % members.length] as string]
    // The loop also visits the people that it adds.
    for (const person of chain) {
      const [by] = latestFirst.flatMap(({ alert }) =>
        members.filter((by) => alert === `${name}-${person} ${name}-${by}`),
      )
      if (by !== undefined && !chain.includes(by)) chain.push(by)
    }
    return [[name, chain.at(-1) as string] as const]
  })
  return new Map(entries)
}

/** Returns all times at which a view may change. */
function changeTimes(trace: Trace): readonly number[] {
  const { scenario, events, start, end } = trace
  const expectEvery = (scenario.setup.heartbeat ?? 0) * 1000
  const times = [start]
  const hasGaps = !!scenario.prometheus || events.some(({ type }) => ['stopped', 'refused', 'isolated'].includes(type))
  for (const event of events) {
    times.push(event.at)
    if (event.type === 'accepted') times.push(event.until)
    if (event.type === 'accepted' && hasGaps && ['DatabaseDown', 'DiskFull'].includes(event.alert))
      times.push(event.at + maxResendWait, event.until + maxResendWait)
    if (event.type === 'started' && hasGaps) times.push(event.at + maxResendWait, event.at + unconfirmedTimeOf(trace))
    if (changesMembers(event) && hasGaps && scenario.members > 1)
      times.push(event.at + detectionTime + maxUnconfirmedTime)
    if (event.type === 'refused') times.push(event.at + 2 * maxResendWait)
    if (event.type === 'started') times.push(event.at + (scenario.startDelay ?? 0) * 1000)
    if (expectEvery > 0 && causesUncertainty(event)) times.push(event.at + heartbeatUncertainty, event.at + expectEvery)
    if (event.type === 'accepted' && event.alert === 'Watchdog') times.push(event.at + expectEvery)
  }
  const { every, duration } = scheduleOf(scenario)
  if (events.some((event) => event.type === 'accepted' && event.kind === 'schedule'))
    for (let at = start - (start % (every * 1000)); at < end; at += every * 1000) times.push(at, at + duration * 1000)
  for (const every of new Set(scenario.setup.receivers.flatMap(({ rota }) => (rota ? rota.every * 1000 : []))))
    for (let at = start - (start % every); at < end; at += every) times.push(at)
  for (let midnight = start - (start % 86_400_000); midnight < end; midnight += 86_400_000)
    times.push(...quietTimes.flat().map((minutes) => midnight + minutes * 60_000))
  return [...new Set(times)].filter((time) => start <= time && time <= end).sort((one, other) => one - other)
}
