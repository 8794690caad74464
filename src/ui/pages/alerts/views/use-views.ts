// The views with names: those that everyone sees, which the server has, and those that the user has saved in this
// browser.

import { useSearch } from '@tanstack/react-router'
import { useMemo } from 'react'
import type { WireView } from '../../../../api/tocsin/views-schema.ts'
import { useReceiverRecords, useSharedViews } from '../../../api/queries.ts'
import { useObservable } from '../../../observable.ts'
import { useServices } from '../../../services.tsx'
import type { SearchParams } from '../../../url-search.ts'
import { type AlertsView, readAlertsView, writeAlertsView } from '../alerts-view.ts'
import { type FilterFaults, findFilterFaults } from './filter-faults.ts'
import { findCurrentView, toAlertsView } from './named-view.ts'

const none: readonly WireView[] = []

export interface Views {
  readonly shared: readonly WireView[]
  readonly own: readonly WireView[]
  /** Whether the shared views are still being loaded. */
  readonly isLoading: boolean
}

export function useViews(): Views {
  const { data, isFetched } = useSharedViews()
  const own = useObservable(useServices().settings.views)
  return { shared: data?.views ?? none, own, isLoading: !isFetched }
}

/** Returns the named view that shows the same as the page. */
export function useCurrentView(view: AlertsView): WireView | undefined {
  const { shared, own } = useViews()
  return useMemo(() => findCurrentView([...shared, ...own], view), [shared, own, view])
}

/** Returns the parameters that show a view on a wall display. It then follows later changes of a shared view. */
export function useWallSearch(view: AlertsView): SearchParams {
  const shared = findCurrentView(useViews().shared, view)
  return shared === undefined ? writeAlertsView({ ...view, open: [] }) : { view: [shared.name] }
}

export interface UrlView {
  readonly view: AlertsView
  /** Whether the URL refers to a view that is still being loaded. `view` then has only default values. */
  readonly isLoading: boolean
  /** The view that the URL names, if it was not found. */
  readonly missingView: string | undefined
}

/**
 * Reads the state of the Alerts page from the URL. A URL such as `#/alerts?view=Databases` refers to a view by its
 * name. If there is no such view, the result is that of a URL without parameters.
 */
export function useUrlView(): UrlView {
  const search = useSearch({ strict: false }) as SearchParams // parseUrlSearch returns SearchParams
  const name = search.view?.at(-1)
  const { shared, own, isLoading } = useViews()
  const named = name === undefined ? undefined : [...shared, ...own].find((view) => view.name === name)
  const view = useMemo(() => {
    const fromUrl = readAlertsView(search)
    return named === undefined ? fromUrl : { ...toAlertsView(named), open: fromUrl.open }
  }, [search, named])
  const isAbsent = name !== undefined && named === undefined
  return { view, isLoading: isAbsent && isLoading, missingView: isAbsent && !isLoading ? name : undefined }
}

/**
 * Checks the view in the URL.
 * @param withAlerts the receivers that have alerts. They count even if a reload has just removed them
 */
export function useFilterFaults({ view, missingView }: UrlView, withAlerts: readonly string[]): FilterFaults {
  const hasSharedViews = useSharedViews().data !== undefined
  const { data } = useReceiverRecords({ isEnabled: view.receiver !== '' })
  return useMemo(() => {
    const receivers = data && [...data.map(({ name }) => name), ...withAlerts]
    return findFilterFaults(view, { missingView, hasSharedViews, receivers })
  }, [view, missingView, hasSharedViews, data, withAlerts])
}
