// The list of entries, with a heading for each day. It renders only the visible rows, and loads older entries while the
// user scrolls.

import { t } from '@lingui/core/macro'
import { useEffect, useMemo } from 'react'
import { Button } from '../../../components/button/button.tsx'
import card from '../../../components/card/card.module.css'
import type { PickLabel } from '../../../components/labels/label-button.tsx'
import { useShortcuts } from '../../../components/shortcuts/use-shortcuts.ts'
import { formatDay } from '../../../components/time/format-time.ts'
import { useNow } from '../../../components/time/times.tsx'
import { useObservable } from '../../../observable.ts'
import { useServices } from '../../../services.tsx'
import { useMediaQuery } from '../../../use-media-query.ts'
import { useWindowList } from '../../../use-window-list.ts'
import { toRows } from '../model/rows.ts'
import type { History } from '../model/use-history.ts'
import { HistoryEntry } from './history-entry.tsx'
import classes from './history-list.module.css'

/** Older entries are loaded when fewer rows than this follow the visible ones. */
const rowsAhead = 50

interface HistoryListProps {
  readonly history: History
  /** The ids of the entries whose alerts are all shown. */
  readonly open: ReadonlySet<number>
  readonly onToggle: (id: number) => void
  readonly onPickLabel: PickLabel
}

export function HistoryList({ history, open, onToggle, onPickLabel }: HistoryListProps) {
  const { entries = [], error, hasOlder, isLoading, loadOlder } = history
  const zone = useObservable(useServices().settings.timeZone)
  const rows = useMemo(() => toRows(entries, zone), [entries, zone])
  const isNarrow = useMediaQuery('(max-width: 900px)')
  const { list, virtualizer, listProps, rowProps } = useWindowList({
    count: rows.length,
    estimateSize: (index) => (rows[index]?.kind === 'day' ? 48 : isNarrow ? 93 : 33),
    getItemKey: (index) => rows[index]?.key ?? index,
    overscan: 15,
  })
  const items = virtualizer.getVirtualItems()
  const lastIndex = items.at(-1)?.index ?? 0
  // Runs after each rendering. A response without entries does not change `rows`, but there may still be older entries
  // to load.
  useEffect(() => {
    if (hasOlder && !isLoading && error === null && lastIndex + rowsAhead >= rows.length) loadOlder()
  })
  /** Moves the focus to the next or the previous entry. */
  const move = (by: 1 | -1): void => {
    const current = document.activeElement?.closest('[data-index]')?.getAttribute('data-index') ?? -1
    const next = Number(current) + by
    const index = rows[next]?.kind === 'day' ? next + by : next
    if (rows[index] === undefined) return
    virtualizer.scrollToIndex(index, { align: 'auto' })
    // A row outside the visible part is rendered only after the list has scrolled to it.
    requestAnimationFrame(() =>
      list.current?.querySelector<HTMLElement>(`[data-index="${index}"] button`)?.focus({ preventScroll: true }),
    )
  }
  useShortcuts([
    { key: 'j', label: t`Next entry`, run: () => move(1) },
    { key: 'k', label: t`Previous entry`, run: () => move(-1) },
  ])
  return (
    <>
      {/* biome-ignore lint/a11y/useSemanticElements: the entries are positioned by the virtualizer, which needs plain elements */}
      <div {...listProps} role="list" aria-label={t`History`} className={`${classes.list} ${card.ground}`}>
        {items.map(({ index, key, start }) => {
          const row = rows[index]
          if (row === undefined) return null
          return (
            // biome-ignore lint/a11y/useSemanticElements: the virtualizer needs plain elements
            <div key={key} {...rowProps({ index, start })} role="listitem" className={classes.row}>
              {row.kind === 'day' ? (
                <Day date={row.date} />
              ) : (
                <HistoryEntry
                  entry={row.entry}
                  instance={history.instance}
                  earlier={row.earlier}
                  zone={zone}
                  isOpen={open.has(row.entry.id)}
                  onToggle={onToggle}
                  onPickLabel={onPickLabel}
                />
              )}
            </div>
          )
        })}
      </div>
      {hasOlder && error === null && <p className={classes.end}>{t`Searching older entries…`}</p>}
      {error !== null && (
        <p className={classes.end} role="alert">
          {t`Older entries could not be loaded: ${error.message}`} <Button onClick={loadOlder}>{t`Try again`}</Button>
        </p>
      )}
    </>
  )
}

function Day({ date }: { readonly date: string }) {
  const zone = useObservable(useServices().settings.timeZone)
  return <h2 className={classes.day}>{formatDay(date, useNow(), zone)}</h2>
}
