// A card with a heading, and rows that thin lines divide.

import type { ReactNode } from 'react'
import card from './card.module.css'
import classes from './titled-card.module.css'

interface TitledCardProps {
  readonly title: string
  /** Follows the title in small print, such as "4 alerts". */
  readonly count?: string
  /** Links and buttons at the end of the heading. */
  readonly actions?: ReactNode
  readonly children?: ReactNode
}

/** The class of a row, which has a line above it. */
export const cardRow = classes.row

export function TitledCard({ title, count, actions, children }: TitledCardProps) {
  return (
    <section className={`${card.box} ${classes.card}`} aria-label={title}>
      <div className={classes.header}>
        <h2>
          {title} {count !== undefined && <small className="quiet">{count}</small>}
        </h2>
        {actions}
      </div>
      {children}
    </section>
  )
}
