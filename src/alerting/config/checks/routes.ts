// Finds routes that no alert can reach.

import { formatMatchers, type Matcher } from '../../../model/matchers/matcher.ts'
import { MatcherIndex } from '../../../model/matchers/matcher-index.ts'
import { contradictoryLabel, exampleOf, impliedBy } from '../../../model/matchers/matcher-sets.ts'
import { nextIteration } from '../../../platform/event-loop/next-iteration.ts'
import type { DecodeContext } from '../../../platform/schema/decode-context.ts'
import type { Finding } from '../../../platform/schema/diagnostics.ts'
import type { Route } from '../../routing/route.ts'
import type { RouteConfig } from '../../routing/route-schema.ts'
import { type CheckedConfig, routesPerTurn } from './config-check.ts'

export async function* checkRoutes({ config, decoded, context }: CheckedConfig): AsyncGenerator<Finding> {
  if (decoded.route !== undefined) yield* checkChildren(config.route, decoded.route, config.route.matchers, context)
}

/**
 * Checks the child routes of a route, and their child routes.
 * @param route the route in the built tree, which has the same shape as the decoded tree
 * @param required the matchers of the route and its parents, all of which an alert has to match to reach the child
 * routes
 */
async function* checkChildren(
  route: Route,
  decoded: RouteConfig,
  required: readonly Matcher[],
  context: DecodeContext,
): AsyncGenerator<Finding> {
  // `exampleOf` has no value for a pattern, so the route's own index would not find a sibling with the same pattern.
  const siblings = new MatcherIndex<Route>({ fewItems: Number.POSITIVE_INFINITY })
  for (const [index, child] of route.routes.entries()) siblings.add(child, child.matchers, index)
  for (const [index, child] of route.routes.entries()) {
    if (index % routesPerTurn === routesPerTurn - 1) await nextIteration()
    const decodedChild = decoded.routes[index]
    if (decodedChild === undefined) continue
    const matchers = [...required, ...child.matchers]
    const problem = whyUnreachable({ routes: route.routes, routeIndex: siblings }, index, matchers, (at) =>
      context.diagnostics.lineOf(context.positionOf(decoded.routes[at] as RouteConfig)),
    )
    if (problem === undefined) yield* checkChildren(child, decodedChild, matchers, context)
    else yield { range: context.positionOf(decodedChild, 'matchers').range, ...problem }
  }
}

function whyUnreachable(
  parent: Pick<Route, 'routes' | 'routeIndex'>,
  index: number,
  matchers: readonly Matcher[],
  lineOfSibling: (index: number) => number,
): Omit<Finding, 'range'> | undefined {
  const label = contradictoryLabel(matchers)
  if (label !== undefined) {
    const ofLabel = matchers.filter(({ name }) => name === label)
    return {
      message: `no alert can reach this route, because the matchers for the label ${label} contradict each other`,
      hint: `An alert has to match ${formatMatchers(ofLabel)}, including the parent routes' matchers.`,
    }
  }
  const isImplied = impliedBy(matchers)
  const first = parent.routeIndex
    .candidates(exampleOf(matchers))
    .find((sibling) => sibling === parent.routes[index] || (!sibling.continue && sibling.matchers.every(isImplied)))
  const position = first === undefined ? index : parent.routes.indexOf(first)
  if (position >= index) return undefined
  return {
    message: `no alert can reach this route, because the route on line ${lineOfSibling(position)} matches all of its alerts first`,
    hint: 'Move this route before the other one, or set continue: true there to notify both.',
  }
}
