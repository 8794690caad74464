// The table of the Matrix page. It renders only the visible rows, so it stays fast with hundreds of rows.

import { t } from '@lingui/core/macro'
import { useVirtualizer } from '@tanstack/react-virtual'
import { useRef } from 'react'
import { Matcher } from '../../../model/matchers/matcher.ts'
import { addChip, chipOf } from '../../filter/chip.ts'
import { formatUrlSearch } from '../../url-search.ts'
import { useOverscan } from '../../use-overscan.ts'
import { type AlertsView, writeAlertsView } from '../alerts/alerts-view.ts'
import { countsText, type Matrix, type MatrixLine } from './matrix.ts'
import classes from './matrix-table.module.css'

const rowHeight = 32

interface MatrixTableProps {
  readonly matrix: Matrix
  /** The names of the labels. */
  readonly labels: { readonly rows: string; readonly columns: string }
  readonly view: AlertsView
}

export function MatrixTable({ matrix: { rows, columns, cell }, labels, view }: MatrixTableProps) {
  const container = useRef<HTMLDivElement>(null)
  const virtualizer = useVirtualizer({
    count: rows.length,
    getScrollElement: () => container.current,
    estimateSize: () => rowHeight,
    overscan: useOverscan(10),
  })
  const visible = virtualizer.getVirtualItems()
  const above = visible[0]?.start ?? 0
  const below = virtualizer.getTotalSize() - (visible.at(-1)?.end ?? 0)
  /** Returns the URL of the alerts with these values. Plain links render faster than the router's. */
  const hrefOf = (values: Readonly<Record<string, string>>): string => {
    const chips = Object.entries(values).map(([name, value]) => chipOf(new Matcher('=', name, value)))
    return `#/alerts${formatUrlSearch(writeAlertsView({ ...view, chips: chips.reduce(addChip, view.chips), open: [] }))}`
  }
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: without a focus, the keyboard could not scroll the table
    <section ref={container} className={classes.container} aria-label={t`Matrix`} tabIndex={0}>
      <table className={classes.table} aria-rowcount={rows.length + 1}>
        <thead>
          <tr aria-rowindex={1}>
            <td />
            {columns.map((column) => (
              <th key={column.value} scope="col">
                <LineLink line={column} href={hrefOf({ [labels.columns]: column.value })} />
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {above > 0 && <tr style={{ height: above }} />}
          {visible.map(({ index }) => {
            const row = rows[index]
            if (row === undefined) return null
            return (
              <tr key={row.value} aria-rowindex={index + 2}>
                <th scope="row">
                  <LineLink line={row} href={hrefOf({ [labels.rows]: row.value })} />
                </th>
                {columns.map((column) => {
                  const found = cell(row.value, column.value)
                  if (found === undefined) return <td key={column.value} />
                  const href = hrefOf({ [labels.rows]: row.value, [labels.columns]: column.value })
                  return (
                    <td key={column.value} data-severity={found.worst}>
                      <a href={href} title={`${row.value}, ${column.value}: ${countsText(found)}`}>
                        {found.count}
                      </a>
                    </td>
                  )
                })}
              </tr>
            )
          })}
          {below > 0 && <tr style={{ height: below }} />}
        </tbody>
      </table>
    </section>
  )
}

function LineLink({ line: { value, short, count }, href }: { readonly line: MatrixLine; readonly href: string }) {
  return (
    <a href={href} title={`${value}: ${count}`}>
      {value === '' ? t`none` : short}
    </a>
  )
}
