// While a page is open, the title and the icon of the browser's tab and the desktop notifications are about the alerts
// of this page.

import { useEffect } from 'react'
import type { WireSeverityCounts } from '../../../api/tocsin/window/window-schema.ts'
import type { WireAlert } from '../../../api/v2/schema.ts'
import { useServices } from '../../services.tsx'

interface LoadedAlerts {
  /** '' if the server has sent all alerts. */
  readonly selection: string
  readonly active: readonly WireAlert[]
  readonly counts: { readonly active: number }
  readonly unanswered: WireSeverityCounts
  /** All alerts of the latest response. Undefined before the first response. */
  readonly received: readonly WireAlert[] | undefined
}

/**
 * @param isFaulty whether the filter has a fault
 * @param viewName undefined if the page shows no named view
 */
export function useViewAlerts(alerts: LoadedAlerts, isFaulty: boolean, viewName?: string): void {
  const { active, counts, unanswered, received, selection } = alerts
  const { viewAlerts } = useServices()
  const count = counts.active
  useEffect(
    () =>
      viewAlerts.set(
        received === undefined
          ? undefined
          : { active, count, unanswered, isFaulty, all: received, isWindow: selection !== '', viewName },
      ),
    [viewAlerts, active, count, unanswered, isFaulty, received, selection, viewName],
  )
  useEffect(() => () => viewAlerts.set(undefined), [viewAlerts])
}
