// The labels that distinguish an alert from its neighbours. They take a further line rather than being cut off.

import type { CSSProperties } from 'react'
import { columnWidth, type LineLabel } from './alert-comparison.ts'
import { type LabelStyles, labelColor } from './label-styles.ts'
import classes from './line-labels.module.css'

/** One long value must not push the texts of all other lines aside. */
const maxColumn = 40

interface LineLabelsProps {
  readonly labels: readonly LineLabel[]
  readonly styles?: LabelStyles
  /** Whether the values of all lines are below each other. */
  readonly hasColumns?: boolean
}

/** Renders nothing without labels. The tooltip of each has its whole value. */
export function LineLabels({ labels, styles = {}, hasColumns = false }: LineLabelsProps) {
  if (labels.length === 0) return null
  return (
    <span className={classes.labels} data-columns={hasColumns}>
      {labels.map((label) => {
        const { name, value, short, isNameOptional } = label
        return (
          <span
            key={name}
            title={`${name}="${value}"`}
            data-color={labelColor(styles, name, value)}
            style={{ '--characters': Math.min(columnWidth(label), maxColumn) } as CSSProperties}
          >
            {!isNameOptional && <span className="quiet">{name} </span>}
            {short}
          </span>
        )
      })}
    </span>
  )
}
