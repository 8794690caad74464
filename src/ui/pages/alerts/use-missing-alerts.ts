// Finds out whether alerts may be firing that the page does not have. An empty list then does not mean that all is
// quiet.

import { t } from '@lingui/core/macro'
import { useOperation } from '../../api/queries.ts'
import { useIsCurrent } from '../../api/use-is-current.ts'
import { useNow } from '../../components/time/times.tsx'
import { missingHeartbeats } from '../status/summarize-problems.ts'

export interface MissingAlerts {
  /** `start`: the server has just started without alerts, and its clients may not have sent theirs yet. */
  readonly cause: 'old data' | 'sender' | 'start'
  /** What an empty list says instead of "All quiet". */
  readonly title: string
}

/** Returns the most serious cause, or undefined if the page has all alerts, as far as the server knows. */
export function useMissingAlerts(): MissingAlerts | undefined {
  const { data, isFetched } = useOperation()
  const isCurrent = useIsCurrent('operation')
  const now = useNow()
  if (!isCurrent) return { cause: 'old data', title: t`No current data` }
  if (data === undefined) return { cause: 'old data', title: isFetched ? t`No current data` : t`Loading alerts` }
  if (data.problems?.some(({ rule }) => rule === 'TocsinAlertsRefused' || rule === 'TocsinAlertsArriveEnded'))
    return { cause: 'sender', title: t`Alerts are not reaching Tocsin` }
  if (missingHeartbeats(data).length > 0) return { cause: 'sender', title: t`A heartbeat is missing` }
  return now < Date.parse(data.awaitsAlertsUntil ?? '') ? { cause: 'start', title: t`Waiting for alerts` } : undefined
}
