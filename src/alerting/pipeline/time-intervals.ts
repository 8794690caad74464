// Decides whether the time intervals of a route mute the route at a given time.

import { type Instant, minute } from '../../model/time/instant.ts'
import { containsTime, type TimeInterval } from '../../model/time/time-interval.ts'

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
 * Returns the names of the time intervals that mute a route at `now`: all its active intervals if none of them contains `now`, and the
 * mute intervals that contain `now`. Since 0.35, Alertmanager's API names both kinds together.
 */
export function mutedByTimes(route: TimedRoute, intervals: TimeIntervals, now: Instant): readonly string[] {
  const inactive = inactiveBy(route.activeTimeIntervals, intervals, now)
  const muting = mutedBy(route.muteTimeIntervals, intervals, now)
  return inactive.length === 0 ? muting : [...new Set([...inactive, ...muting])]
}

/** How far ahead `endOfMuting` searches, in minutes. */
const maxLookahead = 8 * 24 * 60

/** Returns the first whole minute after `now` in which the route is not muted, or undefined if it is more than 8 days ahead. */
export function endOfMuting(route: TimedRoute, intervals: TimeIntervals, now: Instant): Instant | undefined {
  // Muting ends at midnight, or at a limit of `times`. Time zones differ by multiples of 15 minutes, so in UTC both keep their minute modulo
  // 15. The other minutes are skipped, because computing local times is slow.
  const names = [...route.muteTimeIntervals, ...route.activeTimeIntervals]
  const ranges = names.flatMap((name) => intervals.get(name) ?? []).flatMap(({ times }) => times ?? [])
  const ends = new Set([0, ...ranges.flatMap(({ startMinute, endMinute }) => [startMinute % 15, endMinute % 15])])
  const start = Math.floor(now / minute)
  for (let time = start + 1; time <= start + maxLookahead; time++) {
    if (ends.has(time % 15) && mutedByTimes(route, intervals, time * minute).length === 0) return time * minute
  }
  return undefined
}

/**
 * Returns all active intervals if none of them contains `now`, and an empty list otherwise. Follows Alertmanager's
 * notify/mute.go (TimeActiveStage).
 */
export function inactiveBy(names: readonly string[], intervals: TimeIntervals, now: Instant): readonly string[] {
  return names.some((name) => holdsAt(name, intervals, now)) ? [] : names
}

/**
 * Returns the mute intervals that contain `now`. Follows Alertmanager's timeinterval/timeinterval.go
 * (Intervener.Mutes).
 */
export function mutedBy(names: readonly string[], intervals: TimeIntervals, now: Instant): readonly string[] {
  return names.filter((name) => holdsAt(name, intervals, now))
}

function holdsAt(name: string, intervals: TimeIntervals, now: Instant): boolean {
  return intervals.get(name)?.some((interval) => containsTime(interval, now)) ?? false
}
