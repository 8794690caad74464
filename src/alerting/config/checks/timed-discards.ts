// Finds routes that are meant to discard alerts only at some times, such as at night. Time intervals do not affect
// which route matches, so such a route discards its alerts by day too.

import type { Finding } from '../../../platform/schema/diagnostics.ts'
import { shiftSetsOf, timingOf } from '../../routing/shift-routes.ts'
import { canNotify } from '../schema/receiver-schema.ts'
import type { CheckedConfig } from './config-check.ts'
import { writtenRoutes } from './written-routes.ts'

/** Yields a hint for each such route. Yields none if no receiver notifies anyone, as in a trial beside Alertmanager. */
export function* checkTimedDiscards(checked: CheckedConfig): Generator<Finding> {
  const { decoded, complete, context } = checked
  // For a part, `complete` is the main file, whose receivers it may use.
  const receivers = new Map([...complete.receivers, ...decoded.receivers].map((each) => [each.name, each]))
  if (!receivers.values().some(canNotify)) return
  const routes = writtenRoutes(checked)
  // `checkShiftGaps` recommends such a route after shifts that continue, to mark the time in which no one is on call.
  const gaps = new Set(
    [...routes.keys()].flatMap(shiftSetsOf).flatMap(([first, ...later]) => (first?.continue ? later : [])),
  )
  for (const [route, { written }] of routes) {
    const receiver = receivers.get(route.receiver)
    if (timingOf(route) === '' || receiver === undefined || canNotify(receiver) || gaps.has(route)) continue
    // It cannot escalate: steps of its own are an error, and inherited ones are ignored.
    if (route.continue || route.routes.length > 0) continue
    const key = route.activeTimeIntervals.length > 0 ? 'active_time_intervals' : 'mute_time_intervals'
    yield {
      range: context.positionOf(written, key).range,
      message: `this route discards its alerts at all times, despite its ${key}, because "${route.receiver}" has no integrations`,
      // The keys do not tell which times are meant to be quiet: people write `mute_time_intervals: [maintenance]` to
      // discard alerts during a maintenance, and `mute_time_intervals: [workdays]` to stop discarding them.
      hint: 'Time intervals do not pass alerts on to another route. Replace this route with one for each receiver that should get its alerts, with the quiet times in mute_time_intervals and no active_time_intervals.',
    }
  }
}
