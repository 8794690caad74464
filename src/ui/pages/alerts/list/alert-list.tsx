// The list of alerts. It renders only the visible rows, so it stays fast with thousands of alerts.

import { t } from '@lingui/core/macro'
import { type CSSProperties, useCallback, useEffect, useRef, useState } from 'react'
import card from '../../../components/card/card.module.css'
import { useShortcuts } from '../../../components/shortcuts/use-shortcuts.ts'
import { moreText, showMoreText } from '../../../i18n/terms.ts'
import { useMaySilence } from '../../../identity/use-identity.ts'
import { useMediaQuery } from '../../../use-media-query.ts'
import { useWindowList } from '../../../use-window-list.ts'
import { useEscalations } from '../acknowledge/next-step.tsx'
import { useAcknowledgements } from '../acknowledge/use-acknowledgements.ts'
import type { AlertsView } from '../alerts-view.ts'
import type { Row } from '../view-model/rows.ts'
import type { AdditionTimes } from '../view-model/use-stable-order.ts'
import { AlertLine, type AlertLineActions } from './alert-line.tsx'
import classes from './alert-list.module.css'
import { ColumnHeadings, headingsHeight } from './column-headings.tsx'
import columnClasses from './columns.module.css'
import { type GroupActions, GroupHeader } from './group-header.tsx'
import type { LineLayout } from './line-layout.ts'
import { useColumns } from './use-columns.ts'
import { useGroupFacts } from './use-group-facts.ts'
import { useRowCursor } from './use-row-cursor.ts'

type ListActions = AlertLineActions & GroupActions

interface AlertListProps {
  readonly rows: readonly Row[]
  readonly view: AlertsView
  /** Fingerprints of the alerts whose details are shown. */
  readonly open: ReadonlySet<string>
  readonly selected: ReadonlySet<string>
  readonly addedAt: AdditionTimes
  readonly layout: LineLayout
  readonly actions: ListActions
  readonly onExpandGroup: (groupId: string) => void
  /** Silences the selected alerts. When none is selected, silences the alert with this fingerprint. */
  readonly onSilence: (fingerprint: string | undefined) => void
}

export function AlertList(props: AlertListProps) {
  const { rows, view, open, selected, addedAt, layout, actions, onExpandGroup, onSilence } = props

  const isNarrow = useMediaQuery('(max-width: 900px)')
  const { columns, fit, style } = useColumns(rows, layout.columns)
  const hasHeadings = fit === 'wide' || fit === 'tight'
  // In pixels, until a row has been measured.
  const estimateSize = (index: number): number =>
    (rows[index]?.kind === 'group' ? 38 : 28) + (isNarrow || fit === 'tight' ? 20 : 0)
  const { virtualizer, listProps, rowProps } = useWindowList({
    count: rows.length,
    estimateSize,
    // Takes the size only from the ResizeObserver, which reports it soon after the first rendering. Measuring each new
    // row immediately would force the browser to lay out the page for each of them.
    measureElement: (element, entry, { measurementsCache }) => {
      const index = Number(element.getAttribute('data-index'))
      return entry?.borderBoxSize[0]?.blockSize ?? measurementsCache[index]?.size ?? estimateSize(index)
    },
    getItemKey: useCallback((index: number) => rows[index]?.key ?? index, [rows]),
    overscan: 5,
    // Without a size, the first rendering would have no rows.
    initialRect: { width: window.innerWidth, height: window.innerHeight },
    scrollPaddingStart: hasHeadings ? headingsHeight : 0,
    scrollPaddingEnd: 64,
  })

  const cursor = useRowCursor(rows, (index) => virtualizer.scrollToIndex(index, { align: 'auto' }))
  const withCurrent = (act: (fingerprint: string) => void): void => {
    const fingerprint = cursor.currentAlert()
    if (fingerprint !== undefined) act(fingerprint)
  }
  const acknowledgements = useAcknowledgements()
  const escalations = useEscalations()
  const factsOf = useGroupFacts(rows, layout)
  const mayAcknowledge = useMaySilence()
  const acknowledge = (hasDialog: boolean): void => {
    if (selected.size > 0) actions.acknowledge([...selected], hasDialog)
    else withCurrent((fingerprint) => actions.acknowledge([fingerprint], hasDialog))
  }
  useShortcuts([
    { key: 'j', label: t`Next alert`, run: () => cursor.move(1) },
    { key: 'k', label: t`Previous alert`, run: () => cursor.move(-1) },
    { key: 'o', label: t`Show or hide details`, run: () => withCurrent(actions.toggleOpen) },
    { key: 'x', label: t`Select the alert`, run: () => withCurrent((alert) => actions.toggleSelected(alert, false)) },
    { key: 's', label: t`Silence the selection or the alert`, run: () => onSilence(cursor.currentAlert()) },
    { key: 'a', label: t`Acknowledge the selection or the alert`, run: () => acknowledge(false) },
    { key: 'A', label: t`Acknowledge with a note`, run: () => acknowledge(true) },
  ])

  const lineHeight = { '--line-height': layout.isCompact ? '24px' : undefined } as CSSProperties
  const stableActions = useStableActions(actions)
  return (
    <div className={columnClasses.table} data-fit={fit} style={style}>
      {hasHeadings && <ColumnHeadings columns={columns} />}
      <div {...listProps} className={classes.list} style={{ ...listProps.style, ...lineHeight }}>
        {virtualizer.getVirtualItems().map(({ index, key, start }) => {
          const row = rows[index]
          if (row === undefined) return null
          // The header of a single alert is a part of that alert.
          const isOfLone = row.kind === 'group' && factsOf(row.group).lone !== undefined
          const takeCursor = (): void => cursor.moveTo(((isOfLone && rows[index + 1]) || row).key)
          return (
            <div
              key={key}
              {...rowProps({ index, start })}
              className={classes.row}
              onFocusCapture={takeCursor}
              onClickCapture={takeCursor}
            >
              {row.kind === 'group' && (
                <GroupHeader
                  group={row.group.group}
                  facts={factsOf(row.group)}
                  view={view}
                  styles={layout.styles}
                  mayAcknowledge={mayAcknowledge}
                  selected={selected}
                  acknowledgement={acknowledgements?.get(factsOf(row.group).lone?.entry.alert.fingerprint ?? '')}
                  actions={stableActions}
                />
              )}
              {row.kind === 'alert' && (
                <AlertLine
                  line={row.line}
                  group={row.group.group}
                  facts={factsOf(row.group)}
                  isOpen={open.has(row.line.entry.alert.fingerprint)}
                  isSelected={selected.has(row.line.entry.alert.fingerprint)}
                  isFocused={cursor.target === row.key}
                  layout={layout}
                  fit={fit}
                  hasNameColumn={columns[0]?.name === 'alertname'}
                  addedAt={addedAt.get(row.line.entry.alert.fingerprint)}
                  acknowledgement={acknowledgements?.get(row.line.entry.alert.fingerprint)}
                  escalation={escalations?.get(row.line.entry.alert.fingerprint)}
                  isLast={rows[index + 1]?.group !== row.group}
                  actions={stableActions}
                />
              )}
              {row.kind === 'more' && (
                <div className={`${card.part} ${classes.more}`} data-severity={row.group.group.worst} data-last>
                  {row.available === 0 ? (
                    <span className="quiet">
                      {moreText(row.hidden)} · {t`Use a filter to see the rest.`}
                    </span>
                  ) : (
                    <button type="button" onClick={() => onExpandGroup(row.group.group.id)}>
                      {showMoreText(row.available, row.hidden)}
                    </button>
                  )}
                </div>
              )}
            </div>
          )
        })}
      </div>
    </div>
  )
}

/**
 * Returns functions that never change, so the memoized lines do not render again. They call the functions of the latest
 * `actions`.
 */
function useStableActions(actions: ListActions): ListActions {
  const latest = useRef(actions)
  useEffect(() => {
    latest.current = actions
  })
  const [stable] = useState<ListActions>(() => ({
    toggleOpen: (fingerprint) => latest.current.toggleOpen(fingerprint),
    toggleSelected: (fingerprint, isRange) => latest.current.toggleSelected(fingerprint, isRange),
    pickLabel: (name, value, isExcluded) => latest.current.pickLabel(name, value, isExcluded),
    acknowledge: (fingerprints, hasDialog) => latest.current.acknowledge(fingerprints, hasDialog),
    acknowledgeGroup: (group) => latest.current.acknowledgeGroup(group),
    selectGroup: (group, isSelected) => latest.current.selectGroup(group, isSelected),
  }))
  return stable
}
