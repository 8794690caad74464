// Says whether the time intervals of a route let it notify, and until when.

import { t } from '@lingui/core/macro'
import { useMemo } from 'react'
import { activityOf, type TimeIntervals } from '../../../alerting/pipeline/time-intervals.ts'
import type { WireRoute } from '../../../api/tocsin/schema.ts'
import type { Instant } from '../../../model/time/instant.ts'
import { formatShortTime } from '../../components/time/format-time.ts'
import { useObservable } from '../../observable.ts'
import { useServices } from '../../services.tsx'

/** The time intervals, and the time at which the page evaluates them. */
export interface Timing {
  readonly intervals: TimeIntervals
  readonly at: Instant
}

export function RouteActivity({ route, intervals, at }: Timing & { readonly route: WireRoute }) {
  const zone = useObservable(useServices().settings.timeZone)
  const { isActive, until } = useMemo(() => activityOf(route, intervals, at), [route, intervals, at])
  const end = until === undefined ? t`for more than a week` : t`until ${formatShortTime(until, at, zone)}`
  return <span className={isActive ? undefined : 'warning-text'}>{isActive ? t`active ${end}` : t`muted ${end}`}</span>
}
