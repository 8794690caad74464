// The route tree as an indented list. The routes that match the entered labels are highlighted.

import { plural, t } from '@lingui/core/macro'
import { Link } from '@tanstack/react-router'
import { isActiveAt } from '../../../alerting/pipeline/time-intervals.ts'
import type { Route } from '../../../alerting/routing/route.ts'
import { quoteRegexp } from '../../../model/matchers/matcher-sets.ts'
import { buttonClass } from '../../components/button/button.tsx'
import { MatcherChip } from '../../components/labels/matcher-chip.tsx'
import { alertCountText } from '../../i18n/terms.ts'
import { RouteActivity, type Timing } from './route-activity.tsx'
import { RouteOrigin } from './route-origin.tsx'
import { type MatchedRoutes, ownOptions } from './route-text.ts'
import classes from './route-tree.module.css'

/** The current number of groups and alerts of a route. */
export interface RouteCount {
  readonly groups: number
  readonly alerts: number
}

interface RouteTreeProps {
  readonly root: Route
  /** The routes that match the entered labels. Undefined when the user has entered none. */
  readonly matched: MatchedRoutes | undefined
  /**
   * The number of groups and alerts of each route, by the id of the route. Undefined for a configuration that is not in
   * force.
   */
  readonly counts: ReadonlyMap<string, RouteCount> | undefined
  /** If given, routes with time intervals say whether they are active. */
  readonly timing?: Timing | undefined
}

export function RouteTree({ root, matched, counts, timing }: RouteTreeProps) {
  return (
    <ul className={classes.tree} aria-label={t`Routes`} data-filtered={matched !== undefined}>
      <RouteNode route={root} parent={undefined} matched={matched} counts={counts} timing={timing} />
    </ul>
  )
}

interface RouteNodeProps extends Omit<RouteTreeProps, 'root'> {
  readonly route: Route
  readonly parent: Route | undefined
}

function RouteNode({ route, parent, matched, counts, timing }: RouteNodeProps) {
  const isTarget = matched?.targets.some(({ id }) => id === route.id) ?? false
  const isNotified = isTarget && (timing === undefined || isActiveAt(route, timing.intervals, timing.at))
  const isOnPath = matched?.path.has(route.id) ?? false
  return (
    <li>
      <div id={rowId(route)} className={classes.route} data-match={isTarget ? 'target' : isOnPath ? 'path' : undefined}>
        <span className={classes.matchers}>
          {route.matchers.map((matcher) => (
            <MatcherChip key={matcher.toString()} matcher={matcher} />
          ))}
          {route.matchers.length === 0 && <span className="quiet">{t`all alerts`}</span>}
        </span>
        <span>
          → <strong>{route.receiver}</strong>
          {isNotified && <span className={classes.target}> {t`notified`}</span>}
        </span>
        {timing !== undefined && route.activeTimeIntervals.length + route.muteTimeIntervals.length > 0 && (
          <RouteActivity route={route} {...timing} />
        )}
        <span className={classes.options}>{ownOptions(route, parent).join(' · ')}</span>
        {route.part !== undefined && <RouteOrigin route={route} />}
        {counts !== undefined && (
          <span className={classes.count}>
            <AlertsLink receiver={route.receiver} count={counts.get(route.id)} />
          </span>
        )}
      </div>
      {route.routes.length > 0 && (
        <ul>
          {route.routes.map((child) => (
            <RouteNode key={child.id} route={child} parent={route} matched={matched} counts={counts} timing={timing} />
          ))}
        </ul>
      )}
    </li>
  )
}

function AlertsLink({ receiver, count }: { readonly receiver: string; readonly count: RouteCount | undefined }) {
  if (count === undefined) return <span className="quiet">{t`no alerts`}</span>
  const { alerts, groups } = count
  return (
    <Link
      className={buttonClass('text')}
      to="/alerts"
      search={{ receiver: [quoteRegexp(receiver)], silenced: ['true'], inhibited: ['true'], muted: ['true'] }}
    >
      {t`${alertCountText(alerts)} in ${plural(groups, { one: '# group', other: '# groups' })}`}
    </Link>
  )
}

/** Returns the `id` attribute of the HTML element that shows the route. */
export function rowId({ index }: Route): string {
  return `route-${index}`
}
