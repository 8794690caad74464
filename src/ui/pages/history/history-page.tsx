// The History page. It shows which alerts fired, which receivers were notified, and why others were not.

import { t } from '@lingui/core/macro'
import { useNavigate, useSearch } from '@tanstack/react-router'
import { useMemo, useRef, useState } from 'react'
import { Matcher } from '../../../model/matchers/matcher.ts'
import type { FilterBarHandle } from '../../components/filter-bar/filter-bar.tsx'
import { IfCurrent } from '../../components/frame/if-current.tsx'
import { PageTitle } from '../../components/frame/page-title.tsx'
import type { PickLabel } from '../../components/labels/label-button.tsx'
import { useShortcuts } from '../../components/shortcuts/use-shortcuts.ts'
import { addChip, chipOf } from '../../filter/chip.ts'
import type { SearchParams } from '../../url-search.ts'
import { EmptyState } from './empty-state.tsx'
import { HistoryFailure } from './history-failure.tsx'
import classes from './history-page.module.css'
import { HistoryTabs } from './history-tabs.tsx'
import { HistoryToolbar } from './history-toolbar.tsx'
import { HistoryList } from './list/history-list.tsx'
import { type HistoryView, readHistoryView, writeHistoryView } from './model/history-view.ts'
import { useHistory } from './model/use-history.ts'
import { useIsAtTop } from './model/use-is-at-top.ts'
import { HistoryOverview } from './overview/history-overview.tsx'

export function HistoryPage() {
  const params = useSearch({ strict: false }) as SearchParams // parseUrlSearch returns SearchParams
  const navigate = useNavigate()
  const view = useMemo(() => readHistoryView(params), [params])
  const [open, setOpen] = useState<ReadonlySet<number>>(new Set())
  const isAtTop = useIsAtTop()
  const history = useHistory(view, isAtTop && open.size === 0)
  const { entries, error, hasOlder } = history
  const searchField = useRef<FilterBarHandle>(null)
  const change = (part: Partial<HistoryView>): void => {
    setOpen(new Set())
    void navigate({
      to: '/history',
      search: writeHistoryView({ ...view, ...part }),
      resetScroll: true,
    })
  }
  const pickLabel: PickLabel = (name, value, isExcluded) =>
    change({ chips: addChip(view.chips, chipOf(new Matcher(isExcluded ? '!=' : '=', name, value))) })
  useShortcuts([{ key: '/', label: t`Search the history`, run: () => searchField.current?.focus() }])

  return (
    <>
      <PageTitle isHidden>{t`History`}</PageTitle>
      <HistoryTabs params={params} />
      <HistoryToolbar view={view} entries={entries ?? []} onChange={change} searchRef={searchField} />
      <HistoryOverview chips={view.chips} receiver={view.receiver} />
      {entries === undefined &&
        (error === null ? <p className="quiet">{t`Loading the history…`}</p> : <HistoryFailure error={error} />)}
      {entries?.length === 0 && !hasOlder && !history.isPrevious && (
        <IfCurrent query="latest-history" className={classes.message}>
          <EmptyState view={view} onChange={change} />
        </IfCurrent>
      )}
      {entries !== undefined && (
        <div className={classes.results} data-previous={history.isPrevious}>
          <HistoryList
            history={history}
            open={open}
            onToggle={(id) => setOpen(open.symmetricDifference(new Set([id])))}
            onPickLabel={pickLabel}
          />
        </div>
      )}
    </>
  )
}
