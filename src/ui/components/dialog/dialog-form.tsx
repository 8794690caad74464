// A dialog with a short form: a title, a sentence about what will happen, the fields, and the buttons.

import { t } from '@lingui/core/macro'
import type { ReactNode } from 'react'
import { Button } from '../button/button.tsx'
import { Dialog } from './dialog.tsx'
import classes from './dialog-form.module.css'

interface DialogFormProps {
  readonly title: string
  readonly description: string
  /** The button that submits the form. */
  readonly submit: ReactNode
  readonly onSubmit: () => void
  readonly onClose: () => void
  readonly children: ReactNode
}

export function DialogForm({ title, description, submit, onSubmit, onClose, children }: DialogFormProps) {
  return (
    <Dialog label={title} onClose={onClose}>
      <form
        className={classes.form}
        onSubmit={(event) => {
          event.preventDefault()
          onSubmit()
        }}
      >
        <div>
          <h2>{title}</h2>
          <span className="quiet">{description}</span>
        </div>
        {children}
        <div className={classes.buttons}>
          <Button onClick={onClose}>{t`Close`}</Button>
          {submit}
        </div>
      </form>
    </Dialog>
  )
}
