// A rota is a receiver that stands for whichever of its members is on call. `onCallAt` says who that is, for delivery,
// explanations, tests and the web page. The functions are pure.

import type { Location } from '../formats/go/time/location.ts'
import type { Matcher } from './matchers/matcher.ts'
import type { Duration, Instant } from './time/instant.ts'
import { firstInstantOf, latestLocalTime } from './time/zoned-time.ts'

/** Members who are on call one after the other, from a time on. Each entry of the list has one slot. */
export interface Rotation {
  /** When the first member begins: a local time, read as if it were in UTC. */
  readonly from: number
  /** The length of a slot by the local clock. */
  readonly every: Duration
  readonly receivers: readonly string[]
}

export interface Rota {
  readonly location: Location
  /** Sorted by `from`. */
  readonly rotations: readonly [Rotation, ...Rotation[]]
  /**
   * How many members are ahead of the one that this rota pages: 0 for a rota with `rotations`, and one more for each
   * `next_in`.
   */
  readonly position: number
  /** The members whose receivers have been deleted. The last rotation has none of them. */
  readonly deleted?: ReadonlySet<string>
}

/** The matchers of each role binding of a silencer. */
export type Bounds = readonly (readonly Pick<Matcher, 'type' | 'name' | 'value'>[])[]

/** Replaces the member `receiver` by the member `by`, from `startsAt` until before `endsAt`. */
export interface Override {
  readonly id: string
  readonly receiver: string
  readonly by: string
  readonly startsAt: Instant
  readonly endsAt: Instant
  readonly createdBy: string
  readonly comment?: string
  /** Those of its creator. It applies only in the rotas that are within them, and without bounds in every rota. */
  readonly bounds?: Bounds
  /**
   * The rotas in which it put someone else on call when it was made. A later rotation may move the member's shift away
   * from it.
   */
  readonly madeFor?: readonly string[]
  /** For each of these rotas: what it covered then. */
  readonly covered?: readonly (Coverage & { readonly rota: string })[]
  readonly createdAt: Instant
}

export interface OnCall {
  readonly receiver: string
  /** The member whose slot it is, if an override has replaced that member. */
  readonly insteadOf: string | undefined
}

/** The end is not included. A time is infinite if no change is in sight. */
export interface Period {
  readonly startsAt: Instant
  readonly endsAt: Instant
}

export type Shift = OnCall & Period

/** How many slots in a row are searched for the start or the end of a shift, or for the effect of an override. */
const maxSlots = 200

/** Returns who is on call at a time. */
export function onCallAt(rota: Rota, overrides: readonly Override[], at: Instant): OnCall {
  const { receivers, index } = slotAt(rota, at)
  const active = overrides.filter((override) => isDuring(override, at))
  // Each person stands in line once, also if they replace someone who is ahead of them.
  const line: OnCall[] = []
  for (const own of [...receivers.slice(index), ...receivers.slice(0, index)]) {
    const receiver = replacementsOf(own, active).at(-1) ?? own
    if (!line.some((each) => each.receiver === receiver))
      line.push({ receiver, insteadOf: receiver === own ? undefined : own })
  }
  return line[Math.min(rota.position, line.length - 1)] as OnCall // A rotation has members.
}

/** Returns the whole time around `at` in which one member is on call, for whomever. */
export function dutyAt(rota: Rota, overrides: readonly Override[], at: Instant): Shift {
  return extend({ rota, overrides, at }, (one, other) => one.receiver === other.receiver)
}

/** Yields the shift at `from`, and all later ones. Unlike in `dutyAt`, replacing someone is a shift of its own. */
export function* shiftsFrom(rota: Rota, overrides: readonly Override[], from: Instant): Generator<Shift> {
  const isSame = (one: OnCall, other: OnCall) => one.receiver === other.receiver && one.insteadOf === other.insteadOf
  for (let at = from; Number.isFinite(at);) {
    const shift = extend({ rota, overrides, at }, isSame)
    yield shift
    at = shift.endsAt
  }
}

/** Returns the period around `at` in which no slot and no override begins or ends. */
export function periodAt(rota: Rota, overrides: readonly Override[], at: Instant): Period {
  let { startsAt, endsAt } = slotAt(rota, at)
  for (const edge of overrides.flatMap((override) => [override.startsAt, override.endsAt])) {
    if (edge <= at) startsAt = Math.max(startsAt, edge)
    else endsAt = Math.min(endsAt, edge)
  }
  return { startsAt, endsAt }
}

/** Returns the members of all rotations, in the order of their first mention. */
export function membersOf({ rotations }: { readonly rotations: readonly Rotation[] }): readonly string[] {
  return [...new Set(rotations.flatMap(({ receivers }) => receivers))]
}

/**
 * Returns the members of the rotation that applies at a time, and of all later ones. Whoever is only in earlier
 * rotations has left.
 */
export function membersFrom(rota: Rota, at: Instant): readonly string[] {
  const index = rota.rotations.findLastIndex(({ from }) => firstInstantOf(from, rota.location) <= at)
  return membersOf({ rotations: rota.rotations.slice(Math.max(index, 0)) })
}

/** Returns when the first rotation begins. */
export function firstRotationAt({ rotations, location }: Rota): Instant {
  return firstInstantOf(rotations[0].from, location)
}

/** Returns when the next rotation takes over from the one with this index. Infinite for the last. */
export function endOfRotation({ rotations, location }: Rota, index: number): Instant {
  const next = rotations[index + 1]
  return next === undefined ? Number.POSITIVE_INFINITY : firstInstantOf(next.from, location)
}

/**
 * Returns the rota with each slot of a deleted member given to the next member who exists, if need be of a later
 * rotation. No other slot moves.
 * @param now the rotations that have ended by this time stay as they are
 */
export function withoutDeleted(rota: Rota, now: Instant = Number.NEGATIVE_INFINITY): Rota {
  const { deleted, rotations } = rota
  if (deleted === undefined) return rota
  const exists = (name: string): boolean => !deleted.has(name)
  const staffed = rotations.map((rotation, index) => {
    const { receivers } = rotation
    if (receivers.every(exists) || endOfRotation(rota, index) <= now) return rotation
    const first = membersOf({ rotations: rotations.slice(index) }).find(exists) as string // See `deleted`.
    return { ...rotation, receivers: receivers.map((_, slot) => receivers.slice(slot).find(exists) ?? first) }
  })
  return { ...rota, rotations: staffed as [Rotation, ...Rotation[]] }
}

/**
 * Returns who replaces a member, who replaces that one, and so on. Of several overrides of one member, the latest
 * counts. The list ends before it would name someone twice.
 */
export function replacementsOf(member: string, active: readonly Override[]): readonly string[] {
  const chain = [member]
  for (;;) {
    const own = active.filter(({ receiver }) => receiver === chain.at(-1))
    const [latest] = own.sort((one, other) => (takesPriority(one, other) ? -1 : 1))
    if (latest === undefined || chain.includes(latest.by)) return chain.slice(1)
    chain.push(latest.by)
  }
}

/**
 * Returns the override of a member that applies in each part of a period, in order. Undefined stands for a part without
 * one.
 */
export function appliedOverrides(
  { receiver, ...period }: Pick<Override, 'receiver' | keyof Period>,
  all: readonly Override[],
): readonly (Override | undefined)[] {
  const own = all
    .filter((each) => each.receiver === receiver)
    .sort((one, other) => (takesPriority(one, other) ? -1 : 1))
  const edges = own.flatMap(({ startsAt, endsAt }) => [startsAt, endsAt])
  const starts = new Set([period.startsAt, ...edges].filter((at) => isDuring(period, at)).sort((a, b) => a - b))
  return Array.from(starts, (at) => own.find((each) => isDuring(each, at)))
}

/**
 * Whether later overrides give all that is left of an override at `now` to others. One that names the same replacement
 * takes nothing away.
 */
export function isSuperseded(override: Override, all: readonly Override[], now: Instant): boolean {
  const left = { ...override, startsAt: Math.max(override.startsAt, now) }
  return appliedOverrides(left, all).every((applied) => applied !== undefined && applied.by !== override.by)
}

function takesPriority(one: Override, other: Override): boolean {
  return one.createdAt === other.createdAt ? one.id > other.id : one.createdAt > other.createdAt
}

/** Overrides by the members that they replace. */
export type OverridesByMember = ReadonlyMap<string, readonly Override[]>

/** Groups overrides for `overridesOf`. */
export function groupByMember(overrides: readonly Override[]): OverridesByMember {
  return Map.groupBy(overrides, ({ receiver }) => receiver)
}

/**
 * Returns the overrides that can affect a rota with these members: theirs, those of their replacements in the same
 * time, and so on.
 */
export function overridesOf(members: readonly string[], byMember: OverridesByMember): readonly Override[] {
  const found = new Set(members.flatMap((member) => byMember.get(member) ?? []))
  // The loop also visits the overrides that it adds.
  for (const { by, startsAt, endsAt } of found)
    for (const next of members.includes(by) ? [] : (byMember.get(by) ?? []))
      if (next.startsAt < endsAt && startsAt < next.endsAt) found.add(next)
  return [...found]
}

/**
 * Whether an override puts someone else on call in a rota at any time, or would without the same member's later
 * overrides, or without all of them. After `maxSlots` without a change, the answer is yes.
 * @param rest all other overrides
 */
export function changesRota(override: Override, rota: Rota, rest: readonly Override[]): boolean {
  if (!overridesOf(membersOf(rota), groupByMember([...rest, override])).includes(override)) return false
  const ofOthers = rest.filter(({ receiver }) => receiver !== override.receiver)
  const earlier = rest.filter(
    ({ receiver, createdAt }) => receiver === override.receiver && createdAt < override.createdAt,
  )
  const differsFrom = (others: readonly Override[]): boolean => {
    const withIt = [...ofOthers, override]
    let at = override.startsAt
    for (let slots = 0; slots < maxSlots && at < override.endsAt; slots++) {
      if (onCallAt(rota, withIt, at).receiver !== onCallAt(rota, others, at).receiver) return true
      at = periodAt(rota, [...others, override], at).endsAt
    }
    return at < override.endsAt
  }
  return differsFrom(ofOthers) || (earlier.length > 0 && differsFrom([...ofOthers, ...earlier]))
}

/** How an override lies over the shifts that the rotations give its member. */
export interface Coverage {
  /** For how long the member would be on call during it. */
  readonly time: Duration
  /** At how many of its two ends a shift of the member goes on outside it. */
  readonly cuts: number
}

/** Returns undefined if the override is longer than `maxSlots`. */
export function coverageOf(rota: Rota, { receiver, startsAt, endsAt }: Override): Coverage | undefined {
  const isOnCall = (at: Instant): boolean => onCallAt(rota, [], at).receiver === receiver
  let time = 0
  for (let at = startsAt, slots = 0; at < endsAt; slots++) {
    if (slots === maxSlots) return undefined
    const end = Math.min(slotAt(rota, at).endsAt, endsAt)
    if (isOnCall(at)) time += end - at
    at = end
  }
  return { time, cuts: [startsAt, endsAt].filter((at) => isOnCall(at - 1) && isOnCall(at)).length }
}

/**
 * Whether two versions of a rota have someone else on call at any time of a period. Before its first rotation, a rota
 * counts as having no one, as it does for hours.
 */
export function differDuring(one: Rota, other: Rota, { startsAt, endsAt }: Period): boolean {
  const both = [one, other]
  const starts = both.flatMap(({ rotations, location }) => rotations.map(({ from }) => firstInstantOf(from, location)))
  const edges = [startsAt, ...new Set(starts.filter((at) => startsAt < at && at < endsAt))].sort((a, b) => a - b)
  return edges.some((start, index) => {
    const [first, second] = both.map((rota) => {
      const rotation = rota.rotations.findLast(({ from }) => firstInstantOf(from, rota.location) <= start)
      return (
        rotation &&
        JSON.stringify([rota.location.name, rota.position, rotation.from, rotation.every, rotation.receivers])
      )
    })
    if (first === second || !first || !second) return first !== second
    // Two lists of 100 members that agree for 200 slots agree forever.
    for (let at = start, slots = 0; at < (edges[index + 1] ?? endsAt) && slots < maxSlots; slots++) {
      if (onCallAt(one, [], at).receiver !== onCallAt(other, [], at).receiver) return true
      at = Math.min(slotAt(one, at).endsAt, slotAt(other, at).endsAt)
    }
    return false
  })
}

export function isDuring({ startsAt, endsAt }: Period, at: Instant): boolean {
  return startsAt <= at && at < endsAt
}

/** The latest rotation that has begun applies. Before the first, the first one counts backwards. */
function slotAt({ location, rotations }: Rota, at: Instant): Period & { receivers: readonly string[]; index: number } {
  const local = latestLocalTime(at, location)
  const current = rotations.findLast(({ from }) => from <= local) ?? rotations[0]
  const { from, every, receivers } = current
  const slot = Math.floor((local - from) / every)
  const next = rotations[rotations.indexOf(current) + 1]?.from ?? Number.POSITIVE_INFINITY
  return {
    receivers,
    index: ((slot % receivers.length) + receivers.length) % receivers.length,
    startsAt: firstInstantOf(from + slot * every, location),
    endsAt: firstInstantOf(Math.min(from + (slot + 1) * every, next), location),
  }
}

/** Joins the periods before and after `at` for as long as the same person is on call. */
function extend(
  { rota, overrides, at }: { readonly rota: Rota; readonly overrides: readonly Override[]; readonly at: Instant },
  isSame: (one: OnCall, other: OnCall) => boolean,
): Shift {
  const onCall = onCallAt(rota, overrides, at)
  const findEdge = (edge: keyof Period): Instant => {
    const ahead = overrides.filter(({ startsAt, endsAt }) => (edge === 'startsAt' ? startsAt <= at : endsAt > at))
    let time = at
    for (let slots = 0; slots < maxSlots + 2 * ahead.length; slots++) {
      const found = periodAt(rota, ahead, time)[edge]
      time = edge === 'startsAt' ? found - 1 : found
      if (!isSame(onCallAt(rota, ahead, time), onCall)) return found
    }
    return edge === 'startsAt' ? Number.NEGATIVE_INFINITY : Number.POSITIVE_INFINITY
  }
  return { ...onCall, startsAt: findEdge('startsAt'), endsAt: findEdge('endsAt') }
}
