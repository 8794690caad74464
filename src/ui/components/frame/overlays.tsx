// Everything that appears above the page: the toasts, the help dialog, and the command palette.

import { CommandPalette } from '../shortcuts/command-palette.tsx'
import { HelpDialog } from '../shortcuts/help-dialog.tsx'
import { ToastRegion } from '../toasts/toast-region.tsx'

interface OverlaysProps {
  readonly dialog: 'help' | 'palette' | undefined
  readonly onClose: () => void
}

export function Overlays({ dialog, onClose }: OverlaysProps) {
  return (
    <>
      <ToastRegion />
      {dialog === 'help' && <HelpDialog onClose={onClose} />}
      {dialog === 'palette' && <CommandPalette onClose={onClose} />}
    </>
  )
}
