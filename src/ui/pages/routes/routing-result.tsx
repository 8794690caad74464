// Shows which receivers an alert with the entered labels would notify, when, and what would suppress it now.

import { t } from '@lingui/core/macro'
import { Trans } from '@lingui/react/macro'
import { useMemo } from 'react'
import { outcomeCells } from '../../../features/explain/outcome-text.ts'
import type { LabelSet } from '../../../model/labels/label-set.ts'
import type { Instant } from '../../../model/time/instant.ts'
import { useHypotheticalExplanation } from '../../api/queries.ts'
import { formatShortTime } from '../../components/time/format-time.ts'
import { TextWithTimes } from '../../components/time/text-with-times.tsx'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'
import { type MatchedRoutes, mutingText, routeText } from './route-text.ts'
import { rowId } from './route-tree.tsx'
import classes from './routing-result.module.css'
import type { RoutingTable } from './routing-table.ts'

interface RoutingResultProps {
  readonly table: RoutingTable
  readonly matched: MatchedRoutes
  readonly labels: LabelSet
  readonly at: Instant
  readonly isNow: boolean
}

export function RoutingResult({ table, matched, labels, at, isNow }: RoutingResultProps) {
  const zone = useObservable(useServices().settings.timeZone)
  const results = useMemo(() => {
    const evaluation = {
      intervals: table.intervals,
      at,
      formatTime: (time: Instant) => formatShortTime(time, at, zone),
    }
    return matched.targets.map((route) => ({
      route,
      text: routeText(route, labels),
      muting: mutingText(route, evaluation),
    }))
  }, [matched, labels, table, at, zone])
  return (
    <div className={classes.result} role="status">
      {results.map(({ route, text, muting }) => (
        <p key={route.id}>
          {t`Notifies`}{' '}
          <button
            type="button"
            className={classes.receiver}
            title={t`Show the route`}
            onClick={() => document.getElementById(rowId(route))?.scrollIntoView({ block: 'center' })}
          >
            {route.receiver}
          </button>
          {muting !== undefined && <span className={classes.muting}> · {muting}</span>}
          <span className={classes.options}>{text}</span>
          {muting === undefined && isNow && <Suppression labels={labels} routeId={route.id} />}
        </p>
      ))}
    </div>
  )
}

/** Says which silence or which other alert would suppress the alert. The server knows both. */
function Suppression({ labels, routeId }: { readonly labels: LabelSet; readonly routeId: string }) {
  const { data } = useHypotheticalExplanation(labels)
  const group = data?.groups.find((group) => group.routeId === routeId)
  const [suppression] = group?.suppressions ?? []
  if (group === undefined || suppression === undefined) return null
  const { receiver } = group
  const { state, details } = outcomeCells({ receiver, state: 'suppressed', suppression }, data?.config?.file)
  return (
    <span className={`${classes.options} ${classes.muting}`}>
      <Trans>
        At the moment, {receiver} is not notified: <TextWithTimes text={`${state} ${details.join('; ')}`} />
      </Trans>
    </span>
  )
}
