// The Alerts page. It shows which alerts fire, how severe they are, when they started, and which receivers were
// notified.

import { t } from '@lingui/core/macro'
import { useNavigate } from '@tanstack/react-router'
import { Suspense, useMemo, useRef, useState } from 'react'
import type { WireAlert } from '../../../api/v2/schema.ts'
import { Matcher } from '../../../model/matchers/matcher.ts'
import { second } from '../../../model/time/instant.ts'
import { useCommonLabels } from '../../alerts/use-common-labels.ts'
import { failureText } from '../../api/failure-text.ts'
import { fetchAllGroups, useGroups, useGroupsWindow, useSharedViews } from '../../api/queries.ts'
import { useViewAlerts } from '../../components/browser-tab/use-view-alerts.ts'
import { Button } from '../../components/button/button.tsx'
import card from '../../components/card/card.module.css'
import type { FilterBarHandle } from '../../components/filter-bar/filter-bar.tsx'
import { PageTitle } from '../../components/frame/page-title.tsx'
import { SelectionBar } from '../../components/selection-bar/selection-bar.tsx'
import { useShortcuts } from '../../components/shortcuts/use-shortcuts.ts'
import { silenceSearch } from '../../filter/alert-links.ts'
import { addChip, chipOf } from '../../filter/chip.ts'
import { useMaySilence } from '../../identity/use-identity.ts'
import { lazyPart } from '../../loading/lazy-part.ts'
import { useServices } from '../../services.tsx'
import { useAfterPaint } from '../../use-after-paint.ts'
import { useDebounced } from '../../use-debounced.ts'
import { useAcknowledge } from './acknowledge/use-acknowledge.tsx'
import classes from './alerts-page.module.css'
import { AlertsToolbar } from './alerts-toolbar.tsx'
import { writeAlertsView } from './alerts-view.ts'
import { AlertList } from './list/alert-list.tsx'
import { LoadingState } from './loading-state.tsx'
import { NewAlertsPill } from './new-alerts-pill.tsx'
import { uniqueAlerts } from './view-model/entries.ts'
import type { DisplayGroup } from './view-model/grouping.ts'
import { listedAlerts } from './view-model/listed-alerts.ts'
import { toRows } from './view-model/rows.ts'
import { useAlertsView } from './view-model/use-alerts-view.ts'
import { useAlertsViewModel } from './view-model/use-alerts-view-model.ts'
import { useExpansion } from './view-model/use-expansion.ts'
import { useSelection } from './view-model/use-selection.ts'
import { useStableOrder } from './view-model/use-stable-order.ts'
import { isOtherWindow, maxWindow, windowParameters } from './view-model/window-parameters.ts'
import { FilterNotice } from './views/filter-notice.tsx'
import { useCurrentView, useFilterFaults, useWallSearch } from './views/use-views.ts'

// The first download does not need it. It loads right after, so that it is there if the server fails later.
const EmptyState = lazyPart(async () => (await import('./empty-state.tsx')).EmptyState)

const noStyles = {}

const fingerprintsOf = (alerts: readonly WireAlert[]): readonly string[] => alerts.map(({ fingerprint }) => fingerprint)

export function AlertsPage() {
  const services = useServices()
  const { data } = useGroups()
  const control = useAlertsView()
  const { view, isLoading, change, setOpen } = control
  const viewKey = JSON.stringify(writeAlertsView({ ...view, open: [] }))
  const { expandedGroups, expandGroup, size, showMore } = useExpansion(viewKey)
  const parameters = windowParameters(view, { size, expanded: expandedGroups })
  const { data: ofView, isError } = useGroupsWindow(parameters)
  const model = useAlertsViewModel(isLoading ? undefined : ofView, view)
  const isOther = isOtherWindow(model.selection, parameters)
  // The previous list bridges a short wait, which needs no remark.
  const isOverdue = useDebounced(isOther, 2 * second) && isOther
  const currentView = useCurrentView(view)
  const wallSearch = useWallSearch(view)
  const { selected, ...selection } = useSelection()
  const isPainted = useAfterPaint(model.isLoaded || isError)
  const filter = useRef<FilterBarHandle>(null)
  const acknowledge = useAcknowledge()
  const maySilence = useMaySilence()
  const navigate = useNavigate()

  const isPinned = view.open.length > 0 || selected.size > 0
  const list = useRef<HTMLDivElement>(null)
  const current = model.isLoaded ? model.groups : undefined
  const { order, addedAt, update } = useStableOrder({
    current,
    viewKey: `${viewKey} ${model.selection}`,
    isPinned,
    list,
  })
  const faults = useFilterFaults(control, model.receivers)
  useViewAlerts(model, faults.isFaulty, currentView?.name)
  const { columns, hidden, isCompact } = view
  const styles = useSharedViews().data?.labels ?? noStyles
  const common = useCommonLabels(data?.alerts)
  const layout = useMemo(
    () => ({ columns, hidden, isCompact, styles, common }),
    [columns, hidden, isCompact, styles, common],
  )
  const open = useMemo(() => new Set(view.open), [view.open])
  const rows = useMemo(() => toRows(order, { groups: expandedGroups, alerts: open }), [order, expandedGroups, open])

  /** The alerts that the view has in addition to the loaded ones, as far as an action has asked for them. */
  const [fetched, setFetched] = useState({ viewKey, fingerprints: new Set<string>() })
  const unlisted = useMemo(() => {
    if (selected.size === 0) return 0
    const others = selected.difference(new Set(fingerprintsOf(model.alerts)))
    return (model.selection !== '' && fetched.viewKey === viewKey ? others.difference(fetched.fingerprints) : others)
      .size
  }, [selected, model, fetched, viewKey])

  const silence = (fingerprints: ReadonlySet<string>): void => {
    // The rows also have the alerts that have resolved since they were selected.
    const shown = order.groups.flatMap(({ entries }) => entries.map(({ entry }) => entry.alert))
    const known = new Map([...uniqueAlerts(model.all), ...shown].map((alert) => [alert.fingerprint, alert]))
    const alerts = [...fingerprints].map((fingerprint) => known.get(fingerprint) ?? { fingerprint, labels: {} })
    void navigate({ to: '/silences/new', search: silenceSearch(alerts) })
  }
  /** Acts on all alerts of a group, or of the whole list, including those that the server has not sent yet. */
  const withAll = (act: (fingerprints: readonly string[]) => void, group?: DisplayGroup): void => {
    const loaded = group?.entries.map(({ alert }) => alert) ?? model.alerts
    if ((group?.more ?? model.total - loaded.length) === 0) {
      act(fingerprintsOf(loaded))
      return
    }
    fetchAllGroups(services).then(
      (all) => {
        const found = fingerprintsOf(listedAlerts(all, view, group?.id).alerts)
        setFetched((last) => ({
          viewKey,
          fingerprints: new Set([...(last.viewKey === viewKey ? last.fingerprints : []), ...found]),
        }))
        act(found)
      },
      (error) => services.toasts.failed(failureText(error)),
    )
  }
  useShortcuts([
    { key: '/', label: t`Filter alerts`, run: () => filter.current?.focus() },
    {
      key: 'Escape',
      label: t`Close details and clear the selection`,
      run: () => {
        selection.clear()
        if (view.open.length > 0) setOpen([])
      },
    },
    { key: '.', label: t`Show new alerts`, run: update },
    {
      key: 'm',
      label: t`Show as a matrix`,
      run: () => void navigate({ to: '/matrix', search: writeAlertsView({ ...view, columns: [] }) }),
    },
    {
      key: 'w',
      label: t`Show on a wall display`,
      run: () => void navigate({ to: '/wall', search: wallSearch }),
    },
  ])

  const pickLabel = (name: string, value: string, isExcluded: boolean): void => {
    const chip = chipOf(new Matcher(isExcluded ? '!=' : '=', name, value))
    change({ chips: addChip(view.chips, chip), open: [] })
  }
  const isWaiting = !model.isLoaded || (rows.length === 0 && isOther)
  return (
    <>
      <PageTitle isHidden>{currentView?.name ?? t`Alerts`}</PageTitle>
      <AlertsToolbar control={control} model={model} selected={selected} filterRef={filter} isPainted={isPainted} />
      <FilterNotice faults={faults} isPending={isOverdue && !isWaiting} />
      <NewAlertsPill order={order} onUpdate={update} />
      {isWaiting && <LoadingState isError={isError} />}
      <Suspense>
        <EmptyState
          data={isWaiting || rows.length > 0 ? undefined : data}
          control={control}
          model={model}
          faults={faults}
        />
      </Suspense>
      <div ref={list} className={card.ground}>
        {rows.length > 0 && (
          <AlertList
            rows={rows}
            view={view}
            open={open}
            selected={selected}
            addedAt={addedAt}
            layout={layout}
            actions={{
              toggleOpen: (fingerprint) => setOpen([...open.symmetricDifference(new Set([fingerprint]))]),
              toggleSelected: (fingerprint, isRange) => selection.toggle(fingerprint, isRange ? rows : undefined),
              pickLabel,
              acknowledge,
              acknowledgeGroup: (group) => withAll(acknowledge, group),
              selectGroup: (group, isSelected) => withAll(isSelected ? selection.add : selection.remove, group),
            }}
            onExpandGroup={expandGroup}
            onSilence={(fingerprint) => {
              if (selected.size > 0) silence(selected)
              else if (fingerprint !== undefined) silence(new Set([fingerprint]))
            }}
          />
        )}
        {ofView?.window !== undefined && model.groupCount < ofView.window.groups && (
          <p className={classes.end}>
            {t`Showing the first ${model.groupCount} of ${ofView.window.groups} groups.`}{' '}
            {size < maxWindow ? <Button onClick={showMore}>{t`Show more`}</Button> : t`Use a filter to see the rest.`}
          </p>
        )}
      </div>
      <SelectionBar
        label={t`Selected alerts`}
        count={selected.size}
        total={model.total}
        onSelectAll={() => withAll(selection.add)}
        onClear={selection.clear}
      >
        {unlisted > 0 && <strong>{t`${unlisted} of them not in this list`}</strong>}
        <Button variant="primary" onClick={() => silence(selected)}>{t`Silence ${selected.size}`}</Button>
        {maySilence && <Button onClick={() => acknowledge([...selected])}>{t`Acknowledge`}</Button>}
      </SelectionBar>
    </>
  )
}
