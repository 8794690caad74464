// The Routes page. It shows the route tree, and the server's explanation for the entered labels and time.

import { t } from '@lingui/core/macro'
import { Link, useNavigate, useSearch } from '@tanstack/react-router'
import { useMemo, useRef, useState } from 'react'
import { readTimeIntervals } from '../../../api/tocsin/read-time-intervals.ts'
import type { WireGroups, WireRoute } from '../../../api/tocsin/schema.ts'
import { minute } from '../../../model/time/instant.ts'
import { useAllGroups, useExplanationOf, useReceiverRecords, useRoutes } from '../../api/queries.ts'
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
import { PastResult } from './past-result.tsx'
import { summarizeReceivers } from './receiver-summary.ts'
import { type Health, matchingRoutes, routeAnswers } from './route-answers.ts'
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

export function RoutesPage() {
  const params = useSearch({ strict: false }) as SearchParams // parseUrlSearch returns SearchParams
  const navigate = useNavigate()
  const { data: routes, error } = useRoutes()
  const { data: groups } = useAllGroups()
  const view = useMemo(() => readRoutesView(params), [params])
  const intervals = useMemo(() => routes && readTimeIntervals(routes), [routes])
  const byId = useMemo(() => new Map(routes && allRoutes(routes.route).map((route) => [route.id, route])), [routes])
  const hasLabels = view.chips.length > 0
  // Without a label that has a mistake, the answer would be about another alert.
  const labels = hasLabels && view.chips.every(({ matcher }) => matcher) ? labelsOf(view.chips) : undefined
  const counts = useMemo(() => countByRoute(groups), [groups])
  const vocabulary = useMemo(
    () => new LabelVocabulary(() => (groups?.alerts ?? []).map(({ labels }) => labels)),
    [groups],
  )
  const now = useNow()
  const currentMinute = Math.floor(now / minute) * minute
  const at = view.at === undefined ? currentMinute : Date.parse(view.at)
  const isPast = at < currentMinute
  const isNow = !isPast && at <= now
  // The tree has the routes of today, so a past time needs the present explanation too.
  const live = useExplanationOf(labels, isPast || isNow ? undefined : at)
  const past = useExplanationOf(isPast ? labels : undefined, at)
  const { data: records, isPending } = useReceiverRecords()
  const receivers = useMemo(() => summarizeReceivers(records ?? [], isNow), [records, isNow])
  // Without the receivers, the page would briefly say that one whose attempts all fail is notified.
  const explanation = labels && !isPending && !(isPast && past.isPending) ? live.data : undefined
  const healthOf = (receiver: string): Health => receivers.get(receiver)?.health ?? 'working'
  const answers = explanation && !isPast ? routeAnswers(explanation, isNow ? healthOf : undefined) : []
  const notifying = new Set(
    answers.flatMap(({ result, group }) => (result === 'notified' || result === 'held' ? group.routeId : [])),
  )
  const matched = new Map(
    matchingRoutes(explanation?.routes).map(
      ({ routeId, result }) => [routeId, result === 'assigned' ? 'target' : 'path'] as const,
    ),
  )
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
      <div role="status">
        {labels && explanation === undefined && (
          <p className="quiet">
            {live.error === null ? t`Asking the server…` : t`It is not known who is notified: ${live.error.message}`}
          </p>
        )}
        {explanation && isPast && <PastResult past={past.data} error={past.error} present={explanation.routes} />}
        {explanation && <RoutingResult {...{ explanation, answers, receivers, isNow }} routes={byId} />}
      </div>
      {routes && intervals && !isPending ? (
        <div className={`${card.box} ${card.ground}`}>
          <RouteTree
            root={routes.route}
            live={{ matched, notifying, counts, receivers, isNow, timing: { intervals, at } }}
          />
        </div>
      ) : (
        <p className="quiet">{error === null ? t`Loading routes…` : t`The routes could not be loaded yet.`}</p>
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

function allRoutes(route: WireRoute): readonly WireRoute[] {
  return [route, ...route.routes.flatMap(allRoutes)]
}

function countByRoute(groups: WireGroups | undefined): ReadonlyMap<string, number> {
  const counts = new Map<string, number>()
  for (const { routeId, alerts } of groups?.groups ?? [])
    counts.set(routeId, (counts.get(routeId) ?? 0) + alerts.length)
  return counts
}
