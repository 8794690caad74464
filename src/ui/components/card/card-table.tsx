// A table that fills a card.

import type { ReactNode } from 'react'
import classes from './card-table.module.css'

interface CardTableProps {
  readonly label: string
  readonly columns: readonly string[]
  /** The heading of a last column that has no name. */
  readonly corner?: ReactNode
  /** Figures are aligned right, and scroll on a phone. Other cells are stacked there, after their `data-label`. */
  readonly hasFigures?: boolean
  readonly children: ReactNode
}

export function CardTable({ label, columns, corner, hasFigures = false, children }: CardTableProps) {
  return (
    // A table that scrolls must be reachable with the keyboard.
    <div className={hasFigures ? classes.figures : classes.stacked} tabIndex={hasFigures ? 0 : undefined}>
      <table className={classes.table} aria-label={label}>
        <thead>
          <tr>
            {columns.map((name) => (
              <th key={name} scope="col">
                {name}
              </th>
            ))}
            {corner !== undefined && <td>{corner}</td>}
          </tr>
        </thead>
        <tbody>{children}</tbody>
      </table>
    </div>
  )
}
