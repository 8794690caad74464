// A card with a heading, and rows that thin lines divide.

import type { ReactNode } from 'react'
import card from './card.module.css'
import classes from './titled-card.module.css'

interface TitledCardProps {
  /** A plain title also names the card for screen readers, unless the card has a severity. */
  readonly title: ReactNode
  /** Follows the title in small print, such as "4 alerts". */
  readonly note?: ReactNode
  /** Links and buttons at the end of the heading. */
  readonly actions?: ReactNode
  /** Adds a bar in that colour. */
  readonly severity?: 'critical' | 'warning' | 'info' | undefined
  readonly children?: ReactNode
}

/** The class of a row, which has a line above it. */
export const cardRow = classes.row

/** The class of paragraphs that follow the heading without a line. */
export const cardBody = classes.body

export function TitledCard({ title, note, actions, severity, children }: TitledCardProps) {
  const label = typeof title === 'string' && severity === undefined ? title : undefined
  return (
    <section className={`${card.box} ${classes.card}`} aria-label={label} data-severity={severity}>
      <div className={classes.header}>
        <h2>
          {title} {note !== undefined && <small className="quiet">{note}</small>}
        </h2>
        {actions}
      </div>
      {children}
    </section>
  )
}
