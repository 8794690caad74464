// The Routes page. It shows the route tree, and which receivers an alert with the entered labels would notify.

import { t } from '@lingui/core/macro'
import { Link, useNavigate, useSearch } from '@tanstack/react-router'
import { useMemo, useRef, useState } from 'react'
import type { WireGroups } from '../../../api/tocsin/schema.ts'
import { minute } from '../../../model/time/instant.ts'
import { useAllGroups, useRoutes } from '../../api/queries.ts'
import { Button } from '../../components/button/button.tsx'
import card from '../../components/card/card.module.css'
import { FilterBar, type FilterBarHandle } from '../../components/filter-bar/filter-bar.tsx'
import { PageTitle } from '../../components/frame/page-title.tsx'
import { useShortcuts } from '../../components/shortcuts/use-shortcuts.ts'
import { useNow } from '../../components/time/times.tsx'
import { chipOf } from '../../filter/chip.ts'
import { matchersForLabels } from '../../filter/matchers-for-labels.ts'
import { LabelVocabulary } from '../../filter/vocabulary.ts'
import type { SearchParams } from '../../url-search.ts'
import { AlertPicker } from './alert-picker.tsx'
import { EvaluationTime } from './evaluation-time.tsx'
import { routeAlert } from './route-text.ts'
import { type RouteCount, RouteTree } from './route-tree.tsx'
import classes from './routes-page.module.css'
import {
  labelsOf,
  type RoutesView,
  readRoutesView,
  toLabelChip,
  withoutDuplicates,
  writeRoutesView,
} from './routes-view.ts'
import { RoutingResult } from './routing-result.tsx'
import { toRoutingTable } from './routing-table.ts'

export function RoutesPage() {
  const params = useSearch({ strict: false }) as SearchParams // parseUrlSearch returns SearchParams
  const navigate = useNavigate()
  const { data: routes, error } = useRoutes()
  const { data: groups } = useAllGroups()
  const view = useMemo(() => readRoutesView(params), [params])
  const table = useMemo(() => (routes === undefined ? undefined : toRoutingTable(routes)), [routes])
  const labels = useMemo(() => labelsOf(view.chips), [view])
  const hasLabels = view.chips.length > 0
  const matched = useMemo(
    () => (table === undefined || !hasLabels ? undefined : routeAlert(table, labels)),
    [table, labels, hasLabels],
  )
  const counts = useMemo(() => countByRoute(groups), [groups])
  const vocabulary = useMemo(
    () => new LabelVocabulary(() => (groups?.alerts ?? []).map(({ labels }) => labels)),
    [groups],
  )
  const currentMinute = Math.floor(useNow() / minute) * minute
  const at = view.at === undefined ? currentMinute : Date.parse(view.at)
  const [isPicking, setPicking] = useState(false)
  const filterBar = useRef<FilterBarHandle>(null)
  const change = (part: Partial<RoutesView>): void =>
    void navigate({ to: '/routes', search: writeRoutesView({ ...view, ...part }), replace: true, resetScroll: false })
  useShortcuts([{ key: '/', label: t`Enter labels`, run: () => filterBar.current?.focus() }])

  return (
    <>
      <PageTitle isHidden>{t`Routes`}</PageTitle>
      <div className={classes.toolbar} data-toolbar>
        <div className={classes.labels}>
          <FilterBar
            ref={filterBar}
            chips={view.chips}
            onChange={(chips) => change({ chips: withoutDuplicates(chips.map(toLabelChip)) })}
            vocabulary={vocabulary}
            label={t`Labels`}
            isOneAlert
            placeholder={hasLabels ? t`Add a label…` : t`Enter labels to test the routes…`}
          />
        </div>
        <Button onClick={() => setPicking(true)}>{t`Select an alert…`}</Button>
        <EvaluationTime at={view.at} onChange={(at) => change({ at })} />
        <Link to="/simulation" preload={false}>{t`Try a configuration`}</Link>
      </div>
      {table === undefined && (
        <p className="quiet">{error === null ? t`Loading routes…` : t`The routes could not be loaded yet.`}</p>
      )}
      {table !== undefined && matched !== undefined && (
        <RoutingResult table={table} matched={matched} labels={labels} at={at} isNow={view.at === undefined} />
      )}
      {table !== undefined && (
        <div className={`${card.box} ${card.ground} ${classes.card}`}>
          {' '}
          <RouteTree root={table.root} matched={matched} counts={counts} timing={{ intervals: table.intervals, at }} />
        </div>
      )}
      {isPicking && (
        <AlertPicker
          onClose={() => setPicking(false)}
          onPick={(alert) => change({ chips: matchersForLabels(alert.labels).map(chipOf) })}
        />
      )}
    </>
  )
}

function countByRoute(groups: WireGroups | undefined): ReadonlyMap<string, RouteCount> {
  const counts = new Map<string, RouteCount>()
  for (const { routeId, alerts } of groups?.groups ?? []) {
    const count = counts.get(routeId) ?? { groups: 0, alerts: 0 }
    counts.set(routeId, { groups: count.groups + 1, alerts: count.alerts + alerts.length })
  }
  return counts
}
