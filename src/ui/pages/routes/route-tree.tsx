// The route tree as an indented list with four columns. The routes that match the entered labels are highlighted.

import { t } from '@lingui/core/macro'
import { Link } from '@tanstack/react-router'
import { type CSSProperties, useMemo } from 'react'
import type { WireRoute } from '../../../api/tocsin/schema.ts'
import { quoteRegexp } from '../../../model/matchers/matcher-sets.ts'
import { MatcherTag } from '../../components/labels/matcher-tag.tsx'
import { alertCountText } from '../../i18n/terms.ts'
import { fromWireMatcher } from '../../silences/wire-silence.ts'
import type { ReceiverSummary } from './receiver-summary.ts'
import { RouteActivity, type Timing } from './route-activity.tsx'
import { RouteOrigin } from './route-origin.tsx'
import { ownOptions } from './route-text.ts'
import classes from './route-tree.module.css'

/** What is known about the routes of the configuration in force. */
interface LiveRoutes {
  /** The ids of the routes that match the entered labels. A `path` leads to a `target`. */
  readonly matched: ReadonlyMap<string, 'path' | 'target'>
  /** The ids of the targets that notify someone. */
  readonly notifying: ReadonlySet<string>
  /** The number of alerts of each route, by its id. */
  readonly counts: ReadonlyMap<string, number>
  readonly receivers: ReadonlyMap<string, ReceiverSummary>
  readonly timing: Timing
  readonly isNow: boolean
}

export function RouteTree({ root, live }: { readonly root: WireRoute; readonly live?: LiveRoutes }) {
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
  readonly route: WireRoute
  readonly parent: WireRoute | undefined
  readonly depth: number
  readonly live: LiveRoutes | undefined
}

function RouteNode({ route, parent, depth, live }: RouteNodeProps) {
  const { matched, notifying, counts, receivers, timing } = live ?? {}
  const receiver = receivers?.get(route.receiver)
  const count = counts?.get(route.id)
  const matchers = useMemo(() => route.matchers.map(fromWireMatcher), [route])
  const isTimed = route.activeTimeIntervals.length + route.muteTimeIntervals.length > 0
  const match = matched?.get(route.id)
  const alerts = { receiver: [quoteRegexp(route.receiver)], silenced: ['true'], inhibited: ['true'], muted: ['true'] }
  return (
    <li>
      <div id={rowId(route)} className={classes.route} data-match={match} style={{ '--depth': depth } as CSSProperties}>
        <span className={classes.matchers}>
          {matchers.map((matcher) => (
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
            {receiver !== undefined && receiver.health !== 'working' && <Failing isOtherTime={!live?.isNow} />}
            {notifying?.has(route.id) && (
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
export function Failing({ isOtherTime }: { readonly isOtherTime: boolean }) {
  return (
    <>
      {' · '}
      <Link to="/status" className="critical-text">
        {isOtherTime ? t`failing now` : t`failing`}
      </Link>
    </>
  )
}

/** Returns the `id` attribute of the HTML element that shows the route. */
export function rowId({ index }: WireRoute): string {
  return `route-${index}`
}
