// A list of names with their values, one pair per line.

import type { ReactNode } from 'react'
import classes from './fact-list.module.css'

/** @param isRow puts the pairs side by side, each name above its value */
export function FactList({ children, isRow = false }: { readonly children: ReactNode; readonly isRow?: boolean }) {
  return <dl className={isRow ? classes.row : classes.list}>{children}</dl>
}

export function Fact({ name, children }: { readonly name: string; readonly children: ReactNode }) {
  return (
    <div className={classes.fact}>
      <dt className={classes.name}>{name}</dt>
      <dd className={classes.value}>{children}</dd>
    </div>
  )
}
