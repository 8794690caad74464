// Explains how an alert passes through the route tree: which routes were compared with it, and why it is or is not
// assigned to them.

import type { LabelSet } from '../../model/labels/label-set.ts'
import type { Matcher } from '../../model/matchers/matcher.ts'
import { matchRoutes, type Route } from './route.ts'

/**
 * `assigned`: the alert belongs to this route. `passed on`: the route matches, and the alert belongs to one of its
 * child routes. `no match`: a matcher of the route does not match. `not reached`: an earlier sibling without `continue`
 * matches.
 */
export type RouteResult = 'assigned' | 'passed on' | 'no match' | 'not reached'

export interface RouteTrace {
  readonly route: Route
  readonly result: RouteResult
  /** The first matcher that does not match, if the result is `no match`. */
  readonly mismatch?: Matcher
  /** The child routes, if the route matches. */
  readonly routes: readonly RouteTrace[]
}

/** Returns how an alert with these labels passes through the tree to the routes that `matchRoutes` returns. */
export function traceRoutes(root: Route, labels: LabelSet): RouteTrace {
  return trace(root, { labels, assigned: new Set(matchRoutes(root, labels)) })
}

function trace(route: Route, alert: { readonly labels: LabelSet; readonly assigned: ReadonlySet<Route> }): RouteTrace {
  const mismatch = route.matchers.find((matcher) => !matcher.matchesLabels(alert.labels))
  if (mismatch !== undefined) return { route, result: 'no match', mismatch, routes: [] }
  const routes: RouteTrace[] = []
  let isDecided = false
  for (const child of route.routes) {
    const traced: RouteTrace = isDecided ? { route: child, result: 'not reached', routes: [] } : trace(child, alert)
    routes.push(traced)
    if (traced.result !== 'no match' && !child.continue) isDecided = true
  }
  return { route, result: alert.assigned.has(route) ? 'assigned' : 'passed on', routes }
}
