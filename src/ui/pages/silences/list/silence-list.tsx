// The list of silences. It renders only the visible lines, so it stays fast with many silences.

import { t } from '@lingui/core/macro'
import { useState } from 'react'
import type { WireAlert } from '../../../../api/v2/schema.ts'
import type { Instant } from '../../../../model/time/instant.ts'
import card from '../../../components/card/card.module.css'
import { useShortcuts } from '../../../components/shortcuts/use-shortcuts.ts'
import { useMediaQuery } from '../../../use-media-query.ts'
import { useWindowList } from '../../../use-window-list.ts'
import type { SilenceItem } from '../model/silence-item.ts'
import { stateAt } from '../model/silence-item.ts'
import type { SilenceActions } from '../model/use-silence-actions.ts'
import { SilenceLine } from './silence-line.tsx'
import classes from './silence-list.module.css'

interface SilenceListProps {
  readonly items: readonly SilenceItem[]
  readonly now: Instant
  /** All alerts on the server. */
  readonly alerts: readonly WireAlert[] | undefined
  readonly selected: ReadonlySet<string>
  readonly actions: SilenceActions
  readonly onSelect: (id: string) => void
}

/** The height in pixels of a line without open details. */
const lineHeight = 63

export function SilenceList({ items, now, alerts, selected, actions, onSelect }: SilenceListProps) {
  const [open, setOpen] = useState<ReadonlySet<string>>(new Set())
  const isNarrow = useMediaQuery('(max-width: 900px)')
  const { list, virtualizer, listProps, rowProps } = useWindowList({
    count: items.length,
    estimateSize: () => lineHeight,
    getItemKey: (index) => items[index]?.silence.id ?? index,
    overscan: 12,
  })
  // useState keeps the function the same in each rendering, so the memoized lines do not render again.
  const [toggle] = useState(() => (id: string) => setOpen((open) => open.symmetricDifference(new Set([id]))))

  const currentIndex = (): number => {
    const index = document.activeElement?.closest('[data-index]')?.getAttribute('data-index')
    return index === null || index === undefined ? -1 : Number(index)
  }
  const focusLine = (id: string): boolean => {
    const line = list.current?.querySelector<HTMLElement>(`[data-silence="${CSS.escape(id)}"]`)
    line?.focus()
    return line !== null && line !== undefined
  }
  const goTo = (wanted: number): void => {
    const index = Math.min(Math.max(wanted, 0), items.length - 1)
    const item = items[index]
    if (item === undefined || focusLine(item.silence.id)) return
    // The list renders only the visible lines, so it must scroll to the line before the line can take the focus.
    virtualizer.scrollToIndex(index, { align: 'center' })
    requestAnimationFrame(() => focusLine(item.silence.id))
  }
  const withCurrent = (act: (item: SilenceItem) => void): void => {
    const item = items[currentIndex()]
    if (item !== undefined) act(item)
  }
  useShortcuts([
    { key: 'j', label: t`Next silence`, run: () => goTo(currentIndex() + 1) },
    { key: 'k', label: t`Previous silence`, run: () => goTo(currentIndex() - 1) },
    { key: 'x', label: t`Select the silence`, run: () => withCurrent((item) => onSelect(item.silence.id)) },
    {
      key: 'e',
      label: t`Extend the selection or the silence by 1 h`,
      ignoresRepeat: true,
      run: () => {
        const chosen = items.filter(({ silence }) => selected.has(silence.id))
        if (chosen.length > 0) void actions.extend(chosen, '1h')
        else withCurrent((item) => void actions.extend([item], '1h'))
      },
    },
  ])

  return (
    // biome-ignore lint/a11y/useSemanticElements: the lines are positioned by the virtualizer, which needs plain elements
    <div {...listProps} role="list" aria-label={t`Silences`} className={`${classes.list} ${card.ground}`}>
      {virtualizer.getVirtualItems().map(({ index, key, start }) => {
        const item = items[index]
        if (item === undefined) return null
        const { id } = item.silence
        const [before, state, after] = [-1, 0, 1]
          .map((offset) => items[index + offset])
          .map((each) => each && stateAt(each, now))
        return (
          // biome-ignore lint/a11y/useSemanticElements: the virtualizer needs plain elements
          <div
            key={key}
            {...rowProps({ index, start })}
            role="listitem"
            aria-setsize={items.length}
            aria-posinset={index + 1}
            className={classes.row}
          >
            {state === 'pending' && before !== state && <h2 className={classes.heading}>{t`Planned`}</h2>}
            <SilenceLine
              item={item}
              state={stateAt(item, now)}
              alerts={alerts}
              isFirst={before !== state}
              isLast={after !== state}
              isOpen={open.has(id)}
              isSelected={selected.has(id)}
              isNarrow={isNarrow}
              actions={actions}
              onToggle={toggle}
              onSelect={onSelect}
            />
          </div>
        )
      })}
    </div>
  )
}
