// Finds routes that escalate the same alert to the same receiver, which is then paged once for each of them.

import type { DecodeContext } from '../../../platform/schema/decode-context.ts'
import type { Finding } from '../../../platform/schema/diagnostics.ts'
import type { Route } from '../../routing/route.ts'
import type { RouteConfig } from '../../routing/route-schema.ts'
import type { CheckedConfig } from './config-check.ts'
import { contradictoryLabel } from './matcher-sets.ts'

export function* checkEscalations({ config, decoded, context }: CheckedConfig): Generator<Finding> {
  const notifying = new Set(config.receivers.flatMap(({ name, integrations }) => (integrations.length > 0 ? name : [])))
  if (decoded.route !== undefined) yield* checkChildren(config.route, decoded.route, { notifying, context })
}

function* checkChildren(
  { routes }: Route,
  decoded: RouteConfig,
  sources: { readonly notifying: ReadonlySet<string>; readonly context: DecodeContext },
): Generator<Finding> {
  const stepsOf = ({ receiver, escalate }: Route) => (sources.notifying.has(receiver) ? escalate : [])
  for (const [index, route] of routes.entries()) {
    const written = decoded.routes[index]
    if (written === undefined) continue
    yield* checkChildren(route, written, sources)
    const isSharedWith = (later: Route): boolean =>
      stepsOf(later).some((step) => route.escalate.some(({ receiver }) => receiver === step.receiver)) &&
      contradictoryLabel([...route.matchers, ...later.matchers]) === undefined
    if (!route.continue || stepsOf(route).length === 0 || !routes.slice(index + 1).some(isSharedWith)) continue
    yield {
      range: sources.context.positionOf(written, 'continue').range,
      message: 'an alert that also matches a later route is escalated twice to the same receiver',
      hint: 'Set escalate: [] on one of the two routes.',
    }
  }
}
