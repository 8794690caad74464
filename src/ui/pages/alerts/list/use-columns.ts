// Lays out the columns that the user has chosen. Each row of the virtual list is a grid of its own, so the browser
// cannot line them up by their content as it does in a table.

import { type CSSProperties, useMemo, useState } from 'react'
import { cached } from '../../../cached.ts'
import { useMediaQuery } from '../../../use-media-query.ts'
import type { Row } from '../view-model/rows.ts'
import { type Column, columnWidths, type MeasureText } from './column-widths.ts'

/**
 * - `wide`: the alert's text follows the columns.
 * - `tight`: the columns take the whole line, and the widest wrap if they must. The text is below them.
 * - `narrow`: there is no room for columns, so the labels follow each other with their names.
 */
export type ColumnFit = 'wide' | 'tight' | 'narrow'

export interface Columns {
  readonly columns: readonly Column[]
  /** Undefined without columns. */
  readonly fit: ColumnFit | undefined
  /** The variables of columns.module.css. */
  readonly style: CSSProperties
}

// All in pixels.
const gap = 16
/** A value that was not measured may be a little wider. */
const slack = 8
const minColumn = 110
const minText = 240
/** The checkbox, the age, the action and the padding of a line. */
const restOfLine = 240
/** The padding of the page, and a scroll bar. */
const pageMargins = 48
/** Up to this width of the window, all lines have the layout for phones. */
const phone = 900

/** Returns the columns for the alerts of all groups, so that they stay in place when the user scrolls. */
export function useColumns(rows: readonly Row[], chosen: readonly string[]): Columns {
  const [measure] = useState(createMeasurer)
  const columns = useMemo(() => {
    if (chosen.length === 0) return []
    const groups = rows.flatMap(({ kind, group }) => (kind === 'group' ? group : []))
    return columnWidths(groups, chosen, measure)
  }, [rows, chosen, measure])
  const totalUpTo = (limit: number): number =>
    columns.reduce((sum, { width }) => sum + Math.min(width, limit) + gap, -gap)
  const total = totalUpTo(Number.POSITIVE_INFINITY)
  const isNarrow = useMediaQuery(`(max-width: ${Math.max(phone, totalUpTo(minColumn) + restOfLine + pageMargins)}px)`)
  const isWide = useMediaQuery(`(min-width: ${total + minText + restOfLine + pageMargins}px)`)
  if (columns.length === 0) return { columns, fit: undefined, style: {} }
  const style = {
    '--tracks': columns.map(({ width }) => `minmax(0, ${width}px)`).join(' '),
    '--gap': `${gap}px`,
    '--columns-width': `${total}px`,
    '--list-width': `min(${total + 2 * minText + restOfLine}px, 100vw - ${pageMargins}px)`,
  }
  return { columns, fit: isNarrow ? 'narrow' : isWide ? 'wide' : 'tight', style: style as CSSProperties }
}

/** The canvas is created at the first use, and then kept, because it remembers the widths of words. */
function createMeasurer(): MeasureText {
  const inWeight = cached((weight: string) => {
    const context = document.createElement('canvas').getContext('2d')
    const { fontSize, fontFamily } = getComputedStyle(document.body)
    if (context !== null) context.font = `${weight} ${fontSize} ${fontFamily}`
    return (text: string) => (context?.measureText(text).width ?? 8 * text.length) + slack
  })
  return (text, name) => inWeight(name === 'alertname' ? 'bold' : 'normal')(text)
}
