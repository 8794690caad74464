// A hook that reads the state of the Alerts page from the URL, and returns it with functions that change it.

import { useNavigate } from '@tanstack/react-router'
import { useCallback, useMemo } from 'react'
import { prefetchGroups } from '../../../api/queries.ts'
import { useServices } from '../../../services.tsx'
import { type AlertsView, writeAlertsView } from '../alerts-view.ts'
import { type UrlView, useUrlView } from '../views/use-views.ts'
import { windowParameters, windowStep } from './window-parameters.ts'

export interface ViewControl extends UrlView {
  /** Changes some properties of the view. The browser's Back button undoes the change. */
  readonly change: (change: Partial<AlertsView>) => void
  /** Shows the details of the alerts with these fingerprints. Adds no entry to the browser's history. */
  readonly setOpen: (open: readonly string[]) => void
}

export function useAlertsView(): ViewControl {
  const { view, isLoading, missingView } = useUrlView()
  const navigate = useNavigate()
  const services = useServices()
  const change = useCallback(
    (change: Partial<AlertsView>) => {
      const next = { ...view, ...change }
      prefetchGroups(services, windowParameters(next, { size: windowStep, expanded: new Set() }))
      void navigate({ to: '/alerts', search: writeAlertsView(next), resetScroll: true })
    },
    [navigate, services, view],
  )
  const setOpen = useCallback(
    (open: readonly string[]) =>
      void navigate({ to: '/alerts', search: writeAlertsView({ ...view, open }), replace: true, resetScroll: false }),
    [navigate, view],
  )
  return useMemo(
    () => ({ view, isLoading, missingView, change, setOpen }),
    [view, isLoading, missingView, change, setOpen],
  )
}
