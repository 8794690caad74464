// A dialog above the page. The Escape key or a click outside of the dialog closes it.

import type { ReactNode } from 'react'
import { Dialog as AriaDialog, Modal, ModalOverlay } from 'react-aria-components'
import classes from './dialog.module.css'

interface DialogProps {
  readonly label: string
  readonly onClose: () => void
  readonly children: ReactNode
}

export function Dialog({ label, onClose, children }: DialogProps) {
  return (
    <ModalOverlay
      isOpen
      isDismissable
      data-dialog-overlay
      className={classes.overlay ?? ''}
      onOpenChange={(isOpen) => !isOpen && onClose()}
    >
      <Modal className={classes.modal ?? ''}>
        <AriaDialog aria-label={label} className={classes.dialog ?? ''}>
          {children}
        </AriaDialog>
      </Modal>
    </ModalOverlay>
  )
}
