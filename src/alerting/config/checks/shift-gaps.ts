// Finds routes whose time intervals do not cover the times that their authors may expect.

import { Location } from '../../../formats/go/time/location.ts'
import type { Instant } from '../../../model/time/instant.ts'
import { formatZonedTime } from '../../../model/time/zoned-time.ts'
import type { Finding } from '../../../platform/schema/diagnostics.ts'
import { isShift } from '../../pipeline/shifts.ts'
import { intervalsOf } from '../../pipeline/time-intervals.ts'
import type { Route } from '../../routing/route.ts'
import { shiftSetsOf, timingOf } from '../../routing/shift-routes.ts'
import type { CheckedConfig } from './config-check.ts'
import { RouteCalendar } from './route-calendar.ts'
import { writtenRoutes } from './written-routes.ts'

/** Yields a finding at the first route of each set of shifts that has a gap. */
export function checkShiftGaps(checked: CheckedConfig): AsyncGenerator<Finding> {
  return findGaps(checked, [...writtenRoutes(checked).keys()].flatMap(shiftSetsOf))
}

/**
 * Yields a finding for each shift that no other route with the same matchers relieves, as after the removal of a
 * person. It may be meant so.
 */
export function checkLoneShifts(checked: CheckedConfig): AsyncGenerator<Finding> {
  const lone = [...writtenRoutes(checked).keys()].flatMap(({ routes }) => {
    const inSets = new Set(shiftSetsOf({ routes }).flat())
    const isOnCall = (route: Route): boolean =>
      isShift({ ...route, muteTimeIntervals: [] }, checked.config.timeIntervals)
    return routes.filter((route) => isOnCall(route) && !inSets.has(route))
  })
  return findGaps(
    checked,
    lone.map((route) => [route]),
  )
}

/** Yields a finding for each route with time intervals whose child routes have none, and so notify at all times. */
export function* checkIgnoredIntervals(checked: CheckedConfig): Generator<Finding> {
  for (const [route, { written }] of writtenRoutes(checked)) {
    if (
      timingOf(route) === '' ||
      !route.routes.some((child) => timingOf(child) === '' || isShift(child, checked.config.timeIntervals))
    )
      continue
    const key = route.activeTimeIntervals.length > 0 ? 'active_time_intervals' : 'mute_time_intervals'
    yield {
      range: checked.context.positionOf(written, key).range,
      message: `the child routes do not inherit these ${key}, and notify regardless of them`,
      hint: 'Repeat them on each child route that needs them.',
    }
  }
}

async function* findGaps(checked: CheckedConfig, sets: readonly (readonly Route[])[]): AsyncGenerator<Finding> {
  if (checked.isBounded && checked.isForStart) return
  const routes = writtenRoutes(checked)
  const calendar = new RouteCalendar(checked)
  for (const shifts of sets) {
    const gap = await calendar.firstGap(shifts)
    const first = shifts[0] && routes.get(shifts[0])
    if (gap === undefined || first === undefined) continue
    const zone =
      intervalsOf(shifts, checked.config.timeIntervals).find(({ location }) => location)?.location ?? Location.utc
    const format = (at: Instant): string => formatZonedTime(at, zone).slice(0, 16).replace('T', ' ')
    const end = Number.isFinite(gap.end) ? `to ${format(gap.end)}` : 'on'
    const who =
      shifts.length === 1
        ? 'this is the only shift here, and it is not'
        : `${shifts.length} routes take turns here, but none is`
    yield {
      range: checked.context.positionOf(first.written).range,
      message: `${who} active from ${format(gap.start)} ${end} (${zone.name})`,
      hint: 'Extend a time interval. If no one should be notified during the gap, cover it with a route to a receiver without integrations.',
    }
  }
}
