// The Routes page. It shows the route tree, and which receivers an alert with the entered labels would notify.

import { t } from '@lingui/core/macro'
import { Link, useNavigate, useSearch } from '@tanstack/react-router'
import { useMemo, useRef, useState } from 'react'
import type { WireGroups } from '../../../api/tocsin/schema.ts'
import { minute } from '../../../model/time/instant.ts'
import { useAllGroups, useReceiverRecords, useRoutes } from '../../api/queries.ts'
import { Button } from '../../components/button/button.tsx'
import card from '../../components/card/card.module.css'
import { FilterBar, type FilterBarHandle } from '../../components/filter-bar/filter-bar.tsx'
import { PageTitle } from '../../components/frame/page-title.tsx'
import classes from '../../components/frame/toolbar.module.css'
import { useShortcuts } from '../../components/shortcuts/use-shortcuts.ts'
import { useNow } from '../../components/time/times.tsx'
import { chipOf } from '../../filter/chip.ts'
import { matchersForLabels } from '../../filter/matchers-for-labels.ts'
import { LabelVocabulary } from '../../filter/vocabulary.ts'
import type { SearchParams } from '../../url-search.ts'
import { AlertPicker } from './alert-picker.tsx'
import { EvaluationTime } from './evaluation-time.tsx'
import { summarizeReceivers } from './receiver-summary.ts'
import { routeAlert } from './route-text.ts'
import { RouteTree } from './route-tree.tsx'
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
  const isNow = view.at === undefined
  const { data: records, isPending } = useReceiverRecords()
  const receivers = useMemo(() => summarizeReceivers(records ?? [], isNow), [records, isNow])
  // Without the receivers, the page would briefly say that one without integrations is notified.
  const timing = isPending || table === undefined ? undefined : { intervals: table.intervals, at }
  const [isPicking, setPicking] = useState(false)
  const filterBar = useRef<FilterBarHandle>(null)
  const change = (part: Partial<RoutesView>): void =>
    void navigate({ to: '/routes', search: writeRoutesView({ ...view, ...part }), replace: true, resetScroll: false })
  useShortcuts([{ key: '/', label: t`Enter labels`, run: () => filterBar.current?.focus() }])

  return (
    <>
      <PageTitle isHidden>{t`Routes`}</PageTitle>
      <div className={classes.toolbar} data-toolbar>
        <div className={classes.filter}>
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
      {timing === undefined && (
        <p className="quiet">{error === null ? t`Loading routes…` : t`The routes could not be loaded yet.`}</p>
      )}
      <div role="status">
        {timing &&
          matched?.targets.map((route) => (
            <RoutingResult
              key={route.id}
              route={route}
              receiver={receivers.get(route.receiver)}
              labels={labels}
              timing={timing}
              isNow={isNow}
            />
          ))}
      </div>
      {table && timing && (
        <div className={`${card.box} ${card.ground}`}>
          <RouteTree root={table.root} live={{ matched, counts, receivers, timing }} />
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

function countByRoute(groups: WireGroups | undefined): ReadonlyMap<string, number> {
  const counts = new Map<string, number>()
  for (const { routeId, alerts } of groups?.groups ?? [])
    counts.set(routeId, (counts.get(routeId) ?? 0) + alerts.length)
  return counts
}
