// The route tree, which assigns alerts to receivers. It is built once for each configuration, and never changes.

import type { ConfigOrigin } from '../../model/config-origin.ts'
import type { EscalationStep } from '../../model/escalation.ts'
import { LabelSet } from '../../model/labels/label-set.ts'
import { compareMatchers, formatMatchers, type Matcher, matchAll } from '../../model/matchers/matcher.ts'
import { MatcherIndex } from '../../model/matchers/matcher-index.ts'
import { type Duration, hour, minute, second } from '../../model/time/instant.ts'
import type { RouteConfig } from './route-schema.ts'

/** A node of the tree, with the values that it inherits from its parents. */
export interface Route extends ConfigOrigin {
  /** The number of the route in its tree, from 0. Children have lower numbers than their parent. */
  readonly index: number
  /**
   * Unique in the tree. Consists of the matchers of all routes from the root to this one, each with its position among
   * its siblings.
   */
  readonly id: string
  /**
   * The matchers of all routes from the root to this one. The keys of the route's groups start with this text. Siblings
   * can have the same key.
   */
  readonly key: string
  readonly receiver: string
  /** True for the root, and for a route that inherits its receiver from the root. */
  readonly hasRootReceiver?: boolean
  readonly groupBy: readonly string[]
  readonly groupByAll: boolean
  readonly groupWait: Duration
  readonly groupInterval: Duration
  readonly repeatInterval: Duration
  /** Whether receivers are notified that alerts have resolved even if the alerts are suppressed. */
  readonly notifyResolvedWhenMuted: boolean
  /**
   * The default if `notify_resolved_when_muted` is not set: suppressed resolutions are sent once no alert of their
   * group fires.
   */
  readonly closesSuppressedIncidents?: boolean
  readonly escalate: readonly EscalationStep[]
  /** The names of the time intervals that mute the route. Unlike most values, they are not inherited. */
  readonly muteTimeIntervals: readonly string[]
  /** The names of the time intervals outside of which the route is muted. They are not inherited either. */
  readonly activeTimeIntervals: readonly string[]
  readonly labels: LabelSet
  readonly matchers: readonly Matcher[]
  readonly continue: boolean
  readonly routes: readonly Route[]
  /** The child routes, indexed by what their matchers require. */
  readonly routeIndex: MatcherIndex<Route>
}

type Inherited = Pick<
  Route,
  | 'receiver'
  | 'hasRootReceiver'
  | 'groupBy'
  | 'groupByAll'
  | 'groupWait'
  | 'groupInterval'
  | 'repeatInterval'
  | 'escalate'
  | 'labels'
> &
  Pick<RouteConfig, 'notifyResolvedWhenMuted'>

/** The defaults of the root route. They are `DefaultRouteOpts` in Alertmanager's dispatch/route.go. */
const rootDefaults: Inherited = {
  receiver: '',
  groupBy: [],
  groupByAll: false,
  groupWait: 30 * second,
  groupInterval: 5 * minute,
  repeatInterval: 4 * hour,
  notifyResolvedWhenMuted: undefined,
  escalate: [],
  labels: LabelSet.empty,
}

/**
 * Builds the tree from the root route of the configuration.
 * @param lineOf returns the line at which a route begins
 * @param isShift whether a route is a shift of a rota. By default, its incidents are closed after the handover too.
 */
export function buildRoute(
  config: RouteConfig,
  lineOf: (route: RouteConfig) => number,
  isShift?: (route: RouteConfig) => boolean,
): Route {
  let count = 0
  const childless = indexRoutes([])

  function build(
    config: RouteConfig,
    parent: { inherited: Inherited; id: string; key: string } | undefined,
    position: number,
  ): Route {
    const from = parent?.inherited ?? rootDefaults
    const matchers = [...config.matchers].sort(compareMatchers)
    const text = formatMatchers(matchers)
    const inherited: Inherited = {
      receiver: config.receiver || from.receiver,
      hasRootReceiver: parent === undefined || (!config.receiver && from.hasRootReceiver === true),
      ...grouping(config, from),
      groupWait: config.groupWait ?? from.groupWait,
      groupInterval: config.groupInterval ?? from.groupInterval,
      repeatInterval: config.repeatInterval ?? from.repeatInterval,
      notifyResolvedWhenMuted: config.notifyResolvedWhenMuted ?? from.notifyResolvedWhenMuted,
      escalate: config.escalate ?? from.escalate,
      labels:
        config.labels.size === 0
          ? from.labels
          : LabelSet.fromEntries([...from.labels.entries(), ...config.labels.entries()]),
    }
    const id = parent === undefined ? text : `${parent.id}/${text}/${position}`
    const key = parent === undefined ? text : `${parent.key}/${text}`
    const routes = config.routes.map((child, i) => build(child, { inherited, id, key }, i))
    const whenMuted = inherited.notifyResolvedWhenMuted ?? (isShift?.(config) ? true : undefined)
    return {
      ...inherited,
      notifyResolvedWhenMuted: whenMuted === true,
      closesSuppressedIncidents: whenMuted === undefined,
      index: count++,
      line: lineOf(config),
      ...config.origin,
      id,
      key,
      muteTimeIntervals: config.muteTimeIntervals,
      activeTimeIntervals: config.activeTimeIntervals,
      matchers,
      continue: config.continue,
      routes,
      routeIndex: routes.length === 0 ? childless : indexRoutes(routes),
    }
  }

  return build(config, undefined, 0)
}

/** Indexes sibling routes by what their matchers require. */
export function indexRoutes(routes: readonly Route[]): MatcherIndex<Route> {
  // The first match usually ends the search, so dozens of routes are tested faster than their patterns are looked up.
  const index = new MatcherIndex<Route>({ fewItems: 64 })
  for (const [position, route] of routes.entries()) index.add(route, route.matchers, position)
  return index
}

/**
 * Returns the grouping of a route. A list of labels replaces an inherited `...`. A `...` takes precedence over an
 * inherited list, although the list stays in `groupBy`. Alertmanager has the same rules (dispatch/route.go newRoute).
 */
function grouping(config: RouteConfig, from: Inherited): Pick<Inherited, 'groupBy' | 'groupByAll'> {
  if (config.groupBy !== undefined) return { groupBy: config.groupBy, groupByAll: false }
  return { groupBy: from.groupBy, groupByAll: from.groupByAll || config.groupByAll }
}

/**
 * Returns the routes that an alert is assigned to, which are the deepest matching routes. A matching route without
 * `continue` ends the search among its siblings. The list is empty if the root does not match.
 */
export function matchRoutes(root: Route, labels: LabelSet): readonly Route[] {
  const found: Route[] = []
  /** Searches sibling routes. Returns true if the alert is assigned to one of them, or to a descendant. */
  const search = (siblings: readonly Route[]): boolean => {
    const before = found.length
    for (const route of siblings) {
      if (!matchAll(route.matchers, labels)) continue
      if (!search(route.routeIndex.candidates(labels))) found.push(route)
      if (!route.continue) break
    }
    return found.length > before
  }
  search([root])
  return found
}

/** Returns the labels of an alert's group: those that the route groups by, as far as the alert has them. */
export function groupLabelsFor(route: Route, labels: LabelSet): LabelSet {
  if (route.groupByAll) return labels
  return labels.only(route.groupBy)
}

/**
 * Returns a key that identifies the alert's group within the route. Computing the key is faster than calling
 * `groupLabelsFor`. Two alerts have equal keys exactly when they belong to the same group of the route. The labels of a
 * group give the same key as the labels of its alerts.
 */
export function groupingKeyFor(route: Route, labels: LabelSet): string {
  return route.groupByAll ? labels.fingerprint : labels.valueKey(route.groupBy)
}

/** Iterates over all routes of the tree. Parents come before their children. */
export function* walkRoutes(root: Route): Generator<Route> {
  yield root
  for (const child of root.routes) yield* walkRoutes(child)
}
