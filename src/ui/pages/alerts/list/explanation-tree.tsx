// The way of an alert through the route tree: why it does or does not belong to each route.

import { t } from '@lingui/core/macro'
import type { WireExplanation, WireRouteTrace } from '../../../../features/explain/schema.ts'
import { formatOrigin } from '../../../../model/config-origin.ts'
import classes from './explanation-tree.module.css'

export function ExplanationTree({ explanation }: { readonly explanation: WireExplanation }) {
  const { routes, config } = explanation
  if (routes === undefined) return null
  return (
    <details className={classes.tree}>
      <summary>{t`Routing path`}</summary>
      <ul>
        <RouteLine route={routes} />
      </ul>
      {config !== undefined && <p className="quiet">{t`Lines of ${config.file}`}</p>}
    </details>
  )
}

const resultNames = {
  assigned: t`assigned`,
  'passed on': t`passed on`,
  'no match': t`no match`,
  'not reached': t`not reached`,
}

function RouteLine({ route }: { readonly route: WireRouteTrace }) {
  const { line, matchers, receiver, result, mismatch, routes } = route
  return (
    <li data-result={result}>
      <span className="quiet">{route.part === undefined ? t`line ${line}` : formatOrigin(route)}</span>{' '}
      <span className="mono">{matchers.join(', ') || t`all alerts`}</span> → {receiver}:{' '}
      <strong>{resultNames[result]}</strong>
      {mismatch !== undefined && <span className="mono"> {mismatch}</span>}
      {routes.length > 0 && (
        <ul>
          {routes.map((child) => (
            <RouteLine key={child.routeId} route={child} />
          ))}
        </ul>
      )}
    </li>
  )
}
