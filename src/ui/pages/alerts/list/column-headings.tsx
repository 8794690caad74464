// The names of the labels that the list shows in columns. They stay in sight while the list scrolls.

import type { Column } from './column-widths.ts'
import classes from './columns.module.css'

/** In pixels, if no heading wraps. */
export const headingsHeight = 28

export function ColumnHeadings({ columns }: { readonly columns: readonly Column[] }) {
  return (
    <div className={classes.headings} data-headings>
      <div className={classes.cells}>
        {columns.map(({ name }) => (
          <span key={name}>{name}</span>
        ))}
      </div>
    </div>
  )
}
