// Several inputs under one label.

import type { ReactNode } from 'react'
import classes from './field-group.module.css'

export function FieldGroup({ label, children }: { readonly label: string; readonly children: ReactNode }) {
  return (
    <fieldset className={classes.group}>
      <legend className={classes.label} data-field-name>
        {label}
      </legend>
      {children}
    </fieldset>
  )
}
