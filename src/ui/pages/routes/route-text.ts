// Routes an alert with the same code as the server, and describes routes with the terms of the configuration. All
// functions are pure.

import { t } from '@lingui/core/macro'
import { endOfMuting, mutedByTimes, type TimeIntervals } from '../../../alerting/pipeline/time-intervals.ts'
import { matchRoutes, type Route } from '../../../alerting/routing/route.ts'
import type { LabelSet } from '../../../model/labels/label-set.ts'
import type { Instant } from '../../../model/time/instant.ts'
import { formatDuration } from '../../components/time/format-time.ts'
import { formatList } from '../../i18n/formats.ts'
import type { RoutingTable } from './routing-table.ts'

export interface MatchedRoutes {
  /** The routes whose receivers are notified. */
  readonly targets: readonly Route[]
  /** Ids of the targets and of all their ancestors in the route tree. */
  readonly path: ReadonlySet<string>
}

export function routeAlert({ root }: Pick<RoutingTable, 'root'>, labels: LabelSet): MatchedRoutes {
  const targets = matchRoutes(root, labels)
  const path = new Set<string>()
  addPath(root, new Set(targets.map(({ id }) => id)), path)
  return { targets, path }
}

/**
 * Adds to `path` the route and its descendants if they are targets or lead to one. Returns whether it has added the
 * route.
 */
function addPath(route: Route, targetIds: ReadonlySet<string>, path: Set<string>): boolean {
  let isOnPath = targetIds.has(route.id)
  for (const child of route.routes) if (addPath(child, targetIds, path)) isOnPath = true
  if (isOnPath) path.add(route.id)
  return isOnPath
}

interface Evaluation {
  readonly intervals: TimeIntervals
  readonly at: Instant
  readonly formatTime: (at: Instant) => string
}

/** Lists the steps of a route, as in `team-lead after 15 m`. Returns '' if it has none. */
export function stepsText({ escalate }: Route): string {
  return formatList(escalate.map(({ receiver, after }) => t`${receiver} after ${formatDuration(after)}`))
}

/** Explains why and until when the route is muted. Returns undefined when it is not muted. */
export function mutingText(route: Route, { intervals, at, formatTime }: Evaluation): string | undefined {
  const names = mutedByTimes(route, intervals, at)
  if (names.length === 0) return undefined
  const isInactive =
    route.activeTimeIntervals.length > 0 && names.every((name) => route.activeTimeIntervals.includes(name))
  const end = endOfMuting(route, intervals, at)
  const until = end === undefined ? t`for more than a week` : t`until ${formatTime(end)}`
  return isInactive
    ? t`Notifies only during ${formatList(names, 'disjunction')}: muted ${until}`
    : t`Muted by ${formatList(names)} ${until}`
}

/** Describes the options in which a route differs from its parent. For the root, describes all options. */
export function ownOptions(route: Route, parent: Route | undefined): readonly string[] {
  const inherited = parent === undefined ? [] : [groupByText(parent), ...timingTexts(parent)]
  const options = [groupByText(route), ...timingTexts(route)].filter((text) => !inherited.includes(text))
  if (route.muteTimeIntervals.length > 0) options.push(t`muted during ${formatList(route.muteTimeIntervals)}`)
  if (route.activeTimeIntervals.length > 0)
    options.push(t`active only during ${formatList(route.activeTimeIntervals, 'disjunction')}`)
  if (route.notifyResolvedWhenMuted && parent?.notifyResolvedWhenMuted !== true)
    options.push(t`notifies of resolved alerts even when muted`)
  const steps = stepsText(route)
  if (steps !== (parent === undefined ? '' : stepsText(parent)))
    options.push(steps === '' ? t`no escalation` : t`escalates to ${steps}`)
  if (route.continue) options.push(t`continue`)
  return options
}

function groupByText({ groupByAll, groupBy }: Route): string {
  if (groupByAll) return t`group by all labels`
  return groupBy.length === 0 ? t`one group` : t`group by ${groupBy.join(', ')}`
}

function timingTexts({ groupWait, groupInterval, repeatInterval }: Route): readonly string[] {
  return [
    t`group wait ${formatDuration(groupWait)}`,
    t`group interval ${formatDuration(groupInterval)}`,
    t`repeat interval ${formatDuration(repeatInterval)}`,
  ]
}
