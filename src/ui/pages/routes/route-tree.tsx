// The route tree as an indented list with four columns. The routes that match the entered labels are highlighted.

import { t } from '@lingui/core/macro'
import { Link } from '@tanstack/react-router'
import type { CSSProperties } from 'react'
import { isActiveAt } from '../../../alerting/pipeline/time-intervals.ts'
import type { Route } from '../../../alerting/routing/route.ts'
import { quoteRegexp } from '../../../model/matchers/matcher-sets.ts'
import { MatcherTag } from '../../components/labels/matcher-tag.tsx'
import { alertCountText } from '../../i18n/terms.ts'
import type { ReceiverSummary } from './receiver-summary.ts'
import { RouteActivity, type Timing } from './route-activity.tsx'
import { RouteOrigin } from './route-origin.tsx'
import { type MatchedRoutes, ownOptions } from './route-text.ts'
import classes from './route-tree.module.css'

/** What is known about the routes of the configuration in force. */
interface LiveRoutes {
  /** The routes that match the entered labels. Undefined when the user has entered none. */
  readonly matched: MatchedRoutes | undefined
  /** The number of alerts of each route, by its id. */
  readonly counts: ReadonlyMap<string, number>
  readonly receivers: ReadonlyMap<string, ReceiverSummary>
  readonly timing: Timing
}

export function RouteTree({ root, live }: { readonly root: Route; readonly live?: LiveRoutes }) {
  return (
    <div className={classes.tree}>
      <div className={`${classes.route} ${classes.head}`} aria-hidden>
        <span>{t`Matchers`}</span>
        <span>{t`Receiver`}</span>
        <span>{t`Options of this route`}</span>
        {live && <span className={classes.count}>{t`Now`}</span>}
      </div>
      <ul aria-label={t`Routes`}>
        <RouteNode route={root} parent={undefined} depth={0} live={live} />
      </ul>
    </div>
  )
}

interface RouteNodeProps {
  readonly route: Route
  readonly parent: Route | undefined
  readonly depth: number
  readonly live: LiveRoutes | undefined
}

function RouteNode({ route, parent, depth, live }: RouteNodeProps) {
  const { matched, counts, receivers, timing } = live ?? {}
  const receiver = receivers?.get(route.receiver)
  const count = counts?.get(route.id)
  const isTarget = matched?.targets.some(({ id }) => id === route.id) ?? false
  const isNotified = isTarget && receiver?.notifies && timing && isActiveAt(route, timing.intervals, timing.at)
  const isTimed = route.activeTimeIntervals.length + route.muteTimeIntervals.length > 0
  const match = isTarget ? 'target' : matched?.path.has(route.id) ? 'path' : undefined
  const alerts = { receiver: [quoteRegexp(route.receiver)], silenced: ['true'], inhibited: ['true'], muted: ['true'] }
  return (
    <li>
      <div id={rowId(route)} className={classes.route} data-match={match} style={{ '--depth': depth } as CSSProperties}>
        <span className={classes.matchers}>
          {route.matchers.map((matcher) => (
            <MatcherTag key={matcher.toString()} matcher={matcher} />
          ))}
          {route.matchers.length === 0 && <span className="quiet">{t`all alerts`}</span>}
        </span>
        <span className={classes.receiver}>
          {live ? (
            <Link to="/alerts" search={alerts} title={t`Show the alerts of this receiver`}>
              {receiver?.notifies === false ? route.receiver : <strong>{route.receiver}</strong>}
            </Link>
          ) : (
            <strong>{route.receiver}</strong>
          )}{' '}
          <small className="quiet">
            {receiver?.text}
            {receiver?.isFailing && <Failing />}
            {isNotified && (
              <span className="visually-hidden">
                {' '}
                {t({ message: 'notified', context: 'a route that would be notified' })}
              </span>
            )}
          </small>
        </span>
        <span className={classes.options}>
          {timing !== undefined && isTimed && receiver?.notifies !== false && (
            <RouteActivity route={route} {...timing} />
          )}
          {ownOptions(route, parent).map((option) => (
            <span key={option}>{option}</span>
          ))}
          {route.part !== undefined && <RouteOrigin route={route} />}
        </span>
        {count !== undefined && <span className={classes.count}>{alertCountText(count)}</span>}
      </div>
      {route.routes.length > 0 && (
        <ul>
          {route.routes.map((child) => (
            <RouteNode key={child.id} route={child} parent={route} depth={depth + 1} live={live} />
          ))}
        </ul>
      )}
    </li>
  )
}

/** Follows the text beside a receiver. The Status page has the error. */
export function Failing() {
  return (
    <>
      {' · '}
      <Link to="/status" className="critical-text">{t`failing`}</Link>
    </>
  )
}

/** Returns the `id` attribute of the HTML element that shows the route. */
export function rowId({ index }: Route): string {
  return `route-${index}`
}
