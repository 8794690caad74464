// Decides whether the time intervals of a route mute the route at a given time.

import { day, type Instant, minute } from '../../model/time/instant.ts'
import { containsTime, nextBoundary, type TimeInterval } from '../../model/time/time-interval.ts'
import type { TimeSpan } from '../../model/time/zoned-time.ts'

/**
 * The time intervals of the configuration, by name. Several intervals can have one name. A point in time matches the
 * name if it is in any of these intervals.
 */
export type TimeIntervals = ReadonlyMap<string, readonly TimeInterval[]>

/** The time intervals of a route. */
export interface TimedRoute {
  readonly muteTimeIntervals: readonly string[]
  readonly activeTimeIntervals: readonly string[]
}

/**
 * Returns the names of the time intervals that mute a route at `now`: all its active intervals if none of them contains
 * `now`, and the mute intervals that contain `now`. Since 0.35, Alertmanager's API names both kinds together.
 */
export function mutedByTimes(route: TimedRoute, intervals: TimeIntervals, now: Instant): readonly string[] {
  const inactive = inactiveBy(route.activeTimeIntervals, intervals, now)
  const muting = mutedBy(route.muteTimeIntervals, intervals, now)
  return inactive.length === 0 ? muting : [...new Set([...inactive, ...muting])]
}

/**
 * Returns the first whole minute after `now` in which the route is not muted. Undefined if `activityOf` finds no such
 * minute, or if the route has no known time intervals.
 */
export function endOfMuting(route: TimedRoute, intervals: TimeIntervals, now: Instant): Instant | undefined {
  // A route from the history may lack its intervals, because the history does not store the overlay file.
  if (intervalsOf([route], intervals).length === 0) return undefined
  const next = (Math.floor(now / minute) + 1) * minute
  const { isActive, until } = activityOf(route, intervals, next)
  return isActive ? next : until
}

/** Whether the time intervals of a route let it notify. */
export interface Activity {
  readonly isActive: boolean
  /**
   * The time at which `isActive` changes. Undefined if the search finds no change. It covers 8 days, or up to 100 days
   * if an interval has a recurrence.
   */
  readonly until: Instant | undefined
}

/**
 * Beyond the first 8 days, the search stops once it has checked this many boundaries in total. Otherwise, short shifts
 * would block the event loop.
 */
const maxSteps = 300

/** Returns whether a route is active at `now`, and until when. */
export function activityOf(route: TimedRoute, intervals: TimeIntervals, now: Instant): Activity {
  const isActive = isActiveAt(route, intervals, now)
  const used = intervalsOf([route], intervals)
  // The next shift of a route in a rota is often weeks away, so the search looks further ahead.
  const lookahead = (used.some(({ recurrence }) => recurrence !== undefined) ? 100 : 8) * day
  let steps = 0
  for (const at of boundaries(used, { first: now, last: now + lookahead })) {
    if (isActiveAt(route, intervals, at) !== isActive) return { isActive, until: at }
    if (++steps >= maxSteps && at > now + 8 * day) break
  }
  return { isActive, until: undefined }
}

/** True if no time interval mutes the route at `now`. */
export function isActiveAt(route: TimedRoute, intervals: TimeIntervals, now: Instant): boolean {
  return mutedByTimes(route, intervals, now).length === 0
}

/** Returns the time intervals to which these routes refer. */
export function intervalsOf(routes: readonly TimedRoute[], intervals: TimeIntervals): readonly TimeInterval[] {
  const names = new Set(routes.flatMap((route) => [...route.muteTimeIntervals, ...route.activeTimeIntervals]))
  return [...names].flatMap((name) => intervals.get(name) ?? [])
}

/** Yields `first`, and then each time up to `last` at which one of the intervals may begin or end. */
export function* boundaries(intervals: readonly TimeInterval[], { first, last }: TimeSpan): Generator<Instant> {
  const cursors = intervals.map((interval) => ({ interval, next: first }))
  for (let at = first; at <= last; at = Math.min(...cursors.map(({ next }) => next))) {
    yield at
    for (const cursor of cursors) if (cursor.next === at) cursor.next = nextBoundary(cursor.interval, at)
  }
}

/**
 * Returns all active intervals if none of them contains `now`, and an empty list otherwise. Follows Alertmanager's
 * notify/mute.go (TimeActiveStage).
 */
export function inactiveBy(names: readonly string[], intervals: TimeIntervals, now: Instant): readonly string[] {
  return names.some((name) => holdsAt(name, intervals, now)) ? [] : names
}

/** Returns the mute intervals that contain `now`. Follows Alertmanager's timeinterval.go (Intervener.Mutes). */
export function mutedBy(names: readonly string[], intervals: TimeIntervals, now: Instant): readonly string[] {
  return names.filter((name) => holdsAt(name, intervals, now))
}

function holdsAt(name: string, intervals: TimeIntervals, now: Instant): boolean {
  return intervals.get(name)?.some((interval) => containsTime(interval, now)) ?? false
}
