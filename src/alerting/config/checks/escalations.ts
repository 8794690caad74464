// Finds escalations that page someone needlessly.

import { heartbeatNames } from '../../../model/heartbeat-name.ts'
import { formatMatchers, Matcher, matchAll } from '../../../model/matchers/matcher.ts'
import { contradictoryLabel, exampleOf, excludedBy, onlyValuesOf } from '../../../model/matchers/matcher-sets.ts'
import { membersOf } from '../../../model/rota.ts'
import { nextIteration } from '../../../platform/event-loop/next-iteration.ts'
import type { Finding } from '../../../platform/schema/diagnostics.ts'
import { matchRoutes, type Route } from '../../routing/route.ts'
import { timingOf } from '../../routing/shift-routes.ts'
import { type CheckedConfig, routesPerTurn } from './config-check.ts'
import { RouteCalendar } from './route-calendar.ts'
import { writtenRoutes } from './written-routes.ts'

/**
 * Finds routes that escalate the same alert to the same receiver at the same time. That receiver is paged once for each
 * of them.
 */
export async function* checkEscalations(checked: CheckedConfig): AsyncGenerator<Finding> {
  const all = writtenRoutes(checked)
  const escalates = escalatesIn(checked)
  const calendar = new RouteCalendar(checked)
  for (const parent of all.keys()) {
    const routes = parent.routes.filter(escalates)
    for (const [index, route] of routes.entries()) {
      const written = all.get(route)?.written
      if (!route.continue || written === undefined) continue
      if (index % routesPerTurn === routesPerTurn - 1) await nextIteration()
      const isExcluded = excludedBy(route.matchers)
      for (const later of routes.slice(index + 1)) {
        if (later.matchers.some(isExcluded) || !shareStep(route, later)) continue
        // Child routes do not inherit time intervals.
        if (route.routes.length + later.routes.length === 0 && !(await calendar.overlap(route, later))) continue
        yield {
          range: checked.context.positionOf(written, 'continue').range,
          message: 'an alert that also matches a later route is escalated twice to the same receiver',
          hint: [route, later].every((each) => timingOf(each) !== '')
            ? 'If the routes take turns, give them time intervals that do not overlap, and no child routes. Otherwise, set escalate: [] on one.'
            : 'Set escalate: [] on one of the two routes.',
        }
        break
      }
    }
  }
}

function shareStep(one: Route, other: Route): boolean {
  return (
    one.escalate.some((step) => other.escalate.some(({ receiver }) => receiver === step.receiver)) &&
    contradictoryLabel([...one.matchers, ...other.matchers]) === undefined
  )
}

/**
 * Finds routes that escalate an alert of `heartbeats`, or a heartbeat that a route names. No one acknowledges such an
 * alert.
 */
export function* checkEscalatedHeartbeats(checked: CheckedConfig): Generator<Finding> {
  const { config, decoded, context } = checked
  const all = writtenRoutes(checked)
  const escalates = escalatesIn(checked)
  if (![...all.keys()].some(escalates)) return
  const named = [...all.values()].flatMap(({ required }) =>
    heartbeatNames
      .filter((name) => onlyValuesOf('alertname', required)?.includes(name))
      .map((name) => [new Matcher('=', 'alertname', name), ...required.filter((each) => each.name !== 'alertname')]),
  )
  const reported = new Set<Route>()
  for (const matchers of [...decoded.heartbeats.map((each) => each.matchers), ...named]) {
    const labels = exampleOf(matchers)
    const route = matchAll(matchers, labels) ? matchRoutes(config.route, labels).find(escalates) : undefined
    const written = route && all.get(route)?.written
    if (route === undefined || written === undefined || reported.has(route)) continue
    reported.add(route)
    yield {
      range: context.positionOf(written, 'escalate').range,
      message: `this route escalates the heartbeat ${formatMatchers(matchers)} to "${route.escalate[0]?.receiver}", although heartbeats are meant to fire`,
      hint: 'Give the heartbeat its own route before the others, with escalate: [] and without continue.',
    }
  }
}

/**
 * Finds steps that name a member of a rota. An override does not apply there, so the member is paged while someone else
 * replaces them.
 */
export function* checkMembersAsSteps(checked: CheckedConfig): Generator<Finding> {
  const members = new Set(checked.config.rotas.values().flatMap(membersOf))
  for (const { written } of members.size === 0 ? [] : writtenRoutes(checked).values())
    for (const step of written?.escalate?.filter(({ receiver }) => members.has(receiver)) ?? [])
      yield {
        range: checked.context.positionOf(step, 'receiver').range,
        message: `this step pages "${step.receiver}" even while an override replaces that member`,
        hint: 'Point the step at a rota with only this member.',
      }
}

/** A route whose receiver has no integrations never escalates. */
function escalatesIn({ config }: CheckedConfig): (route: Route) => boolean {
  const notifying = new Set(config.receivers.flatMap(({ name, integrations }) => (integrations.length > 0 ? name : [])))
  return ({ receiver, escalate }) => escalate.length > 0 && (notifying.has(receiver) || config.rotas.has(receiver))
}
