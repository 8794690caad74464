// Finds shifts that are written as routes: siblings of which one is active at a time.

import { formatMatchers } from '../../model/matchers/matcher.ts'
import type { Route } from './route.ts'

/** Returns a text that is equal for routes with the same time intervals, and '' for a route without any. */
export function timingOf({ activeTimeIntervals: active, muteTimeIntervals: mute }: Route): string {
  return active.length + mute.length === 0 ? '' : JSON.stringify([active.toSorted(), mute.toSorted()])
}

/** Returns each set of child routes that have the same matchers, but different time intervals. */
export function shiftSetsOf({ routes }: Pick<Route, 'routes'>): readonly (readonly Route[])[] {
  const timed = routes.filter((route) => timingOf(route) !== '')
  const alike = Map.groupBy(timed, ({ matchers }) => formatMatchers(matchers))
  return [...alike.values()].filter((shifts) => new Set(shifts.map(timingOf)).size > 1)
}
