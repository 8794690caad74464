// The Silences page. It lists the silences, and lets the user search, sort, extend and expire them.

import { plural, t } from '@lingui/core/macro'
import { useNavigate, useSearch } from '@tanstack/react-router'
import { useDeferredValue, useMemo, useRef, useState } from 'react'
import { useAllGroups, useSilences } from '../../api/queries.ts'
import { Button } from '../../components/button/button.tsx'
import { IfCurrent } from '../../components/frame/if-current.tsx'
import { PageTitle } from '../../components/frame/page-title.tsx'
import { SelectionBar } from '../../components/selection-bar/selection-bar.tsx'
import { useSelectedIds } from '../../components/selection-bar/use-selected-ids.ts'
import { useShortcuts } from '../../components/shortcuts/use-shortcuts.ts'
import type { SearchParams } from '../../url-search.ts'
import { EmptyState } from './empty-state.tsx'
import { ExtendMenu } from './list/extend-menu.tsx'
import { SilenceList } from './list/silence-list.tsx'
import { collectHosts } from './model/alert-index.ts'
import type { SilenceItem } from './model/silence-item.ts'
import { findSilences } from './model/silence-item.ts'
import { readSilencesView, type SilencesView, writeSilencesView } from './model/silences-view.ts'
import { useSilenceActions } from './model/use-silence-actions.ts'
import { useSilenceItems, useStateTime } from './model/use-silence-items.ts'
import { SilencesToolbar } from './silences-toolbar.tsx'

export function SilencesPage() {
  const params = useSearch({ strict: false }) as SearchParams // parseUrlSearch returns SearchParams
  const navigate = useNavigate()
  const view = useMemo(() => readSilencesView(params), [params])
  const { error } = useSilences()
  const items = useSilenceItems()
  const now = useStateTime(items)
  const alerts = useAllGroups().data?.alerts
  const search = useDeferredValue(view.search)
  const { state, creator, order } = view
  // A silence keeps its place when it is extended, until the user sorts anew.
  // biome-ignore lint/correctness/useExhaustiveDependencies: another order or list forgets the places
  const sortedAs = useMemo(() => {
    const firstSeen = new Map<string, SilenceItem>()
    return (item: SilenceItem): SilenceItem => {
      const first = firstSeen.get(item.silence.id) ?? item
      firstSeen.set(item.silence.id, first)
      return first
    }
  }, [order, state])
  const [widenedSearch, setWidenedSearch] = useState<string>()
  if (widenedSearch !== undefined && widenedSearch !== search) setWidenedSearch(undefined)
  const hasPartial = widenedSearch === search
  const found = useMemo(
    () => findSilences(items ?? [], { state, creator, order, search, hasPartial, now, alerts, sortedAs }),
    [items, state, creator, order, search, hasPartial, now, alerts, sortedAs],
  )
  const [selectedIds, setSelectedIds] = useSelectedIds('/silences')
  // useState keeps the function the same in each rendering, so the memoized lines do not render again.
  const [select] = useState(() => (id: string) => setSelectedIds((ids) => ids.symmetricDifference(new Set([id]))))
  const selected = found.items.filter(({ silence }) => selectedIds.has(silence.id))
  const clearSelection = (): void => setSelectedIds(new Set())
  // After a failure the selection stays, so that the user can try again.
  const clearIfDone = (isDone: boolean): void => {
    if (isDone) clearSelection()
  }
  const actions = useSilenceActions()
  const searchField = useRef<HTMLInputElement>(null)
  const change = (part: Partial<SilencesView>): void => {
    if (part.state !== undefined) clearSelection()
    void navigate({
      to: '/silences',
      search: writeSilencesView({ ...view, ...part }),
      replace: true,
      resetScroll: part.state !== undefined,
    })
  }
  useShortcuts([
    { key: '/', label: t`Search silences`, run: () => searchField.current?.focus() },
    { key: 's', label: t`New silence`, run: () => void navigate({ to: '/silences/new' }) },
  ])

  return (
    <>
      <PageTitle isHidden>{t`Silences`}</PageTitle>
      <SilencesToolbar
        view={view}
        counts={items && found.counts}
        creators={found.creators}
        onChange={change}
        onSearchFocus={() => collectHosts(alerts ?? [])}
        searchRef={searchField}
      />
      {items === undefined && (
        <p className="quiet">{error === null ? t`Loading silences…` : t`The silences could not be loaded yet.`}</p>
      )}
      {items !== undefined && found.items.length + found.partialCount === 0 && (
        <IfCurrent query="silences">
          <EmptyState view={view} counts={found.counts} onChange={change} />
        </IfCurrent>
      )}
      {found.partialCount > 0 && (
        <p>
          {found.items.length === 0 && t`No exact match.`}{' '}
          <Button variant="text" onClick={() => setWidenedSearch(hasPartial ? undefined : search)}>
            {hasPartial
              ? t`Show only exact matches`
              : plural(found.partialCount, {
                  one: 'Show # more silence that contains this text',
                  other: 'Show # more silences that contain this text',
                })}
          </Button>
        </p>
      )}
      <SilenceList
        items={found.items}
        now={now}
        alerts={alerts}
        selected={selectedIds}
        actions={actions}
        onSelect={select}
      />
      <SelectionBar
        label={t`Selected silences`}
        count={selected.length}
        total={found.items.length}
        onSelectAll={() => setSelectedIds(new Set(found.items.map(({ silence }) => silence.id)))}
        onClear={clearSelection}
      >
        {state !== 'expired' && (
          <>
            <ExtendMenu
              items={selected}
              label={t`Extend`}
              variant="secondary"
              onExtend={(extension) => void actions.extend(selected, extension).then(clearIfDone)}
            />
            <Button
              onClick={() => void actions.expire(selected).then(clearIfDone)}
            >{t`Expire ${selected.length}`}</Button>
          </>
        )}
      </SelectionBar>
    </>
  )
}
